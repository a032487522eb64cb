import type { FailureModeSpec } from "../../cluster/clusterSpec.js";
import type { TransientNodeStallSpec } from "../../cluster/node/stallsSection.js";
import { addStartTime, resolveFailoverTime } from "../../cluster/node/statedTimes.js";
import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import { getPlatform } from "../../platforms/registry.js";
import { createSequentialFailoverModel } from "../../platforms/shared/incident/sequentialFailoverModel.js";
import { resumeNodeIfFaultUndetected, withTransientFault } from "../../platforms/shared/incident/transientFault.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import {
  simulateTransientFaultOutcomes,
  type TransientFaultOutcomes,
} from "../../solvers/simulation/drill/transientFaultOutcomes.js";
import { findStatedRestart } from "./platformStatedTimes.js";
import { buildIncidentModels } from "./sampleNetworkFaultHandling.js";

/**
 * Adds a scenario's stalls to every node as two failure modes: stalls that end before the cluster reacts, and stalls
 * that cause a failover. Stalls are a Poisson process, so each kind is too, at its share of the rate.
 */
export function addStallFailureModes(scenario: Scenario): Scenario {
  const { spec } = scenario;
  if (!spec.stalls) return scenario;
  const modes = buildStallModes(scenario, spec.stalls);
  const classes = spec.classes.map((kind) => ({
    ...kind,
    modes: [...kind.modes.filter(({ passes }) => !passes), ...modes],
  }));
  return { ...scenario, spec: { ...spec, classes } };
}

function buildStallModes(scenario: Scenario, stalls: TransientNodeStallSpec): FailureModeSpec[] {
  const { platform, spec } = scenario;
  const { riddenOut, actedOn } = getDistilledStalls(scenario, stalls);
  const mode = (name: string, share: number) =>
    ({
      name,
      disruption: "application",
      life: exponential({ mean: stalls.every / share }),
      passes: true,
      needsCrew: false,
      recovery: "in-place",
      parts: { count: 1, need: 1, swap: immediate() },
    }) as const;
  // The stall goes undetected for its whole duration.
  const undetected = riddenOut
    ? [{ ...mode("stall", riddenOut.share), detection: riddenOut.outage, repair: immediate() }]
    : [];
  if (!actedOn) return undetected;
  const { share, detection, recovery, left } = actedOn;
  const acted = { ...mode("stallPastTimeout", share), detection };
  if (platform && getPlatform(platform.name).inPlace?.includes(stalls.kind))
    return [...undetected, { ...acted, repair: findStatedRestart(spec) ?? addStartTime(recovery, spec.takeover) }];
  const incidents = platform && [{ share: 1, detection, recovery: resolveFailoverTime(recovery, spec.takeover) }];
  return [
    ...undetected,
    { ...acted, recovery: "failover", incidents, repair: sumDistributions([left, stalls.rejoin]) },
  ];
}

const stallsCache = new BoundedCache<TransientFaultOutcomes>();

function getDistilledStalls(
  { platform, spec, objectives }: Scenario,
  { lasts, kind, detection }: TransientNodeStallSpec,
): TransientFaultOutcomes {
  if (spec.nodes < 2) return { riddenOut: { share: 1, outage: lasts } };
  return getOrCompute(
    stallsCache,
    JSON.stringify([platform?.name, platform?.settings, objectives.rtoAt, lasts, kind, detection]),
    () => {
      if (!platform) {
        const declared = createSequentialFailoverModel([{ name: "detection", law: detection!, ends: "both" }]);
        return simulateTransientFaultOutcomes(
          lasts,
          (seconds) => withTransientFault(seconds, declared, resumeNodeIfFaultUndetected),
          "restored",
        );
      }
      const { whole, end } = buildIncidentModels(platform, objectives.rtoAt, kind);
      return simulateTransientFaultOutcomes(lasts, whole, end);
    },
  );
}
