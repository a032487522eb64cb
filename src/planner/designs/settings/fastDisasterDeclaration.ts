import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import { asMappingOrEmpty } from "../../request/rawScenarioFields.js";
import { createPlanPresetReader } from "./planPresetReader.js";
import { addStaffHours, type TunableSetting } from "./tunableSetting.js";

/**
 * A written rule lets the on-call operator declare a site lost, or a server in need of a rebuild, without escalating.
 */
export const fastDisasterDeclarationSetting: TunableSetting = {
  varies: "a runbook that lets the on-call operator declare a site failover or a server rebuild sooner",
  costs: "`staffHour`: {settings.declaration.hours} hours a year",
  helps: "downtime",
  apply({ context, requirements, candidate, document }) {
    const { recovery, backup } = candidate.scenario.spec;
    // Deciding sooner does not help if the restore alone exceeds the RTO.
    const shortestRto = Math.min(...listRtoRpoTargets(requirements.objectives.rto).map(({ seconds }) => seconds));
    if (!recovery && backup.restore.mean > shortestRto) return undefined;
    const section = recovery ? "recovery" : candidate.design.recoveryPoint === "backup" ? "backup" : undefined;
    if (!section || recovery?.automatic) return undefined;
    const presets = createPlanPresetReader(context);
    const declare = presets.law("declared after", "settings.declaration.takes");
    const meanDelay = buildDistribution(declare).mean;
    if (meanDelay >= (recovery ?? backup).declare.mean) return undefined;
    const hours = presets.count("hours for the rule", "settings.declaration.hours");
    return {
      features: [{ kind: "fastDeclaration", seconds: meanDelay }],
      changes: {
        [section]: { ...asMappingOrEmpty(document[section]), declare: presets.rawValue("settings.declaration.takes") },
        ...addStaffHours(document, hours),
      },
    };
  },
};
