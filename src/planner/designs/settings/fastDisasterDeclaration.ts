import { rebuildsServer } from "../../../architectures/architecture.js";
import { isPlacePrepared } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import { listRtoRpoTargets } from "../../../objectives/rtoRpoTargets.js";
import { withoutSiteLoss } from "../../../objectives/siteLoss/siteLossTargets.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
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
    const { spec, siteLoss } = candidate.scenario;
    const recovery = spec.recovery ?? (isPlacePrepared(siteLoss.recovery) ? siteLoss.recovery : undefined);
    // Deciding sooner does not help if the restore alone exceeds the RTO.
    const rtos = listRtoRpoTargets(withoutSiteLoss(requirements.objectives).rto).map(({ seconds }) => seconds);
    const rebuilds = rebuildsServer(candidate.design) && spec.backup.restore.mean <= Math.min(...rtos);
    const presets = createPlanPresetReader(context);
    const meanDelay = buildDistribution(presets.law("declared after", "settings.declaration.takes")).mean;
    const sections = [
      ...(recovery && recovery.declare.mean > meanDelay ? (["recovery"] as const) : []),
      ...(rebuilds && spec.backup.declare.mean > meanDelay ? (["backup"] as const) : []),
    ];
    if (sections.length === 0) return undefined;
    const declare = presets.rawValue("settings.declaration.takes");
    const hours = presets.count("hours for the rule", "settings.declaration.hours");
    return {
      features: [{ kind: "fastDeclaration", seconds: meanDelay }],
      changes: {
        ...Object.fromEntries(sections.map((name) => [name, { ...readBlock(document[name]), declare }])),
        ...addStaffHours(document, hours),
      },
    };
  },
};
