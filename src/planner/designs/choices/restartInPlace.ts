import type { ArchitectureTraits } from "../../../cluster/architectureTraits.js";
import type { ClusterSpec, FailureModeSpec } from "../../../cluster/clusterSpec.js";
import { resolveRepairInPlace } from "../../../cluster/node/statedTimes.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { type DesignChoice, NO_CHANGE_DESIGN_CHOICE } from "./designChoice.js";
import type { DesignFeature } from "./designFeature.js";

/**
 * Offers restarting in place instead of failing over, for self-healing failure modes whose mean restart time is shorter
 * than the mean failover time, failed failovers included.
 */
export function listRestartInPlaceChoices(
  { document, base, needs }: ParsedPlanRequest,
  design: ArchitectureTraits,
): readonly DesignChoice[] {
  const [only, ...others] = base.spec.classes;
  if (!only || others.length > 0 || document.nodeClasses) return [NO_CHANGE_DESIGN_CHOICE];
  if (base.platform || needs.constraints?.platforms) return [NO_CHANGE_DESIGN_CHOICE];
  // The choice applies only where a service has its own node, which it either leaves or waits for.
  if (!design.failsOver && design.strategy !== "none") return [NO_CHANGE_DESIGN_CHOICE];
  const quicker = listFailuresFasterToRestart(base.spec);
  if (quicker.length === 0) return [NO_CHANGE_DESIGN_CHOICE];
  const { node } = document;
  const failures = Object.fromEntries(
    only.modes.map((mode) => [
      mode.name,
      { ...node?.failures?.[mode.name], ...(quicker.includes(mode) && { recovery: "in-place" as const }) },
    ]),
  );
  const feature: DesignFeature = { kind: "restartInPlace", failureModes: quicker.map(({ name }) => name) };
  return [NO_CHANGE_DESIGN_CHOICE, { features: [feature], changes: { node: { ...node, failures } } }];
}

/** Lists the failure modes that fail over now but would on average recover sooner by restarting in place. */
export function listFailuresFasterToRestart({ classes, takeover }: ClusterSpec): readonly FailureModeSpec[] {
  const { law: distribution, coverage, manual, waitsForPerson } = takeover;
  const manualDelay = ({ repair }: FailureModeSpec) =>
    waitsForPerson ? manual.mean : Math.min(manual.mean, repair.mean + distribution.mean);
  return (classes[0]?.modes ?? []).filter(
    (mode) =>
      canRestartInPlace(mode) &&
      resolveRepairInPlace(mode, takeover).mean < distribution.mean + (1 - coverage) * manualDelay(mode),
  );
}

const canRestartInPlace = ({ recovery, needsCrew, restarts }: FailureModeSpec): boolean =>
  recovery === "failover" && !needsCrew && !restarts;
