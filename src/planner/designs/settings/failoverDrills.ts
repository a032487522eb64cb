import { findArchitecture } from "../../../architectures/registry.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { sumBy } from "../../../kernel/collections.js";
import { readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import { createPlanPresetReader } from "./planPresetReader.js";
import { addStaffHours, type CandidateBeingTuned, type TunableSetting } from "./tunableSetting.js";

/** Regular failover drills find some of the faults that would make a real failover fail. */
export const failoverDrillSetting: TunableSetting = {
  varies: "regular failover drills, which raise the failover success rate",
  costs: "`staffHour`: {settings.drill.hours} hours every {settings.drill.every}",
  helps: "downtime",
  limitEffect({ scenario: { spec } }) {
    if (spec.pods || spec.load) return undefined;
    const { recovery, takeover } = spec;
    const failing = recovery ? sumBy(recovery.steps, ({ success }) => 1 - success) : 1 - takeover.coverage;
    return { phase: "manualRecovery", incidentShare: failing };
  },
  apply(target) {
    const presets = createPlanPresetReader(target.context);
    const missed = 1 - presets.fraction("found by a drill", "settings.drill.finds");
    const changes = improveSuccessRates(target, (success) => 1 - (1 - success) * missed);
    if (!changes) return undefined;
    const perYear = Math.max(1, Math.round(YEAR / presets.seconds("a drill every", "settings.drill.every")));
    const hours = perYear * presets.count("hours of a drill", "settings.drill.hours");
    return {
      features: [{ kind: "failoverDrills", perYear }],
      changes: { ...changes, ...addStaffHours(target.document, hours) },
    };
  },
};

/** Returns the changes that raise the success rate of a cluster's failover, or of each step of a site failover. */
function improveSuccessRates(
  { candidate, document }: CandidateBeingTuned,
  improve: (success: number) => number,
): ScenarioFields | undefined {
  const { secondSite, failsOver, placesPods } = findArchitecture(candidate.architecture)!;
  const { takeover, recovery } = candidate.scenario.spec;
  if (secondSite && recovery) {
    const raw = readBlock(document.recovery);
    if (raw.tests !== undefined || recovery.steps.every(({ success, rush = 1 }) => success === 1 && rush === 1))
      return undefined;
    const steps = recovery.steps.map(({ name, success, rush }, i) => ({
      ...readBlock(raw.steps?.[i]),
      name,
      success: formatPercent(improve(success)),
      ...(rush !== undefined && { rush: formatPercent(rush) }),
    }));
    return { recovery: { ...raw, steps } };
  }
  if (!(failsOver || placesPods) || takeover.coverage === 1) return undefined;
  return { coverage: formatPercent(improve(takeover.coverage)) };
}

/** Formats a fraction as a scenario value: `98.95%`. */
const formatPercent = (value: number): string => `${Number((100 * value).toPrecision(6))}%`;
