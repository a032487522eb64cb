import { BoundedCache, getOrCompute } from "../../kernel/memoize.js";
import type { MonteCarloSample } from "../../metrics/monteCarloSample.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../evaluateDesign.js";
import { buildRunResult } from "../evaluateDesign.js";
import { identifyBehavior } from "../identifyBehavior.js";
import type { Measurement } from "../measureDesign.js";
import { measureDesign, measureFromMonteCarlo, resolveSolverMethod } from "../measureDesign.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import { type evaluateClusters, simulatePaired } from "./evaluateClusters.js";

/** It keeps few comparisons, because each sample takes several megabytes. */
const cache = new BoundedCache<ReturnType<typeof measureClusters>>(4);

/**
 * Creates a replacement for `evaluateClusters` for a caller that compares the same designs again and again. It simulates
 * only if a change can affect the sample: that of a price or of the availability target cannot, but that of the RTO can,
 * because the simulation counts violations. It runs in this thread, and takes no time limit.
 * @param needsBadYears whether the results need the cost of a bad year, which is sampled. Any new price of downtime then
 * takes a new simulation. In all else, the results are always those of `evaluateClusters`.
 */
export function createCachingEvaluator(needsBadYears: boolean): typeof evaluateClusters {
  return (clusters, options) => {
    const measured = needsBadYears ? clusters : clusters.map(withoutConstantPrice);
    const key = JSON.stringify([options, measured.map(({ scenario }) => listMeasuredInputs(scenario))]);
    return getOrCompute(cache, key, () => measureClusters(measured, options)).map(({ measurement, sample }, i) => ({
      result: buildRunResult(clusters[i]!.scenario, clusters[i]!.design, measurement, options),
      sample,
    }));
  };
}

/** Removes a price of downtime that is the same for every second, which can be applied to the mean downtime afterwards. */
function withoutConstantPrice({ scenario, design }: ScenarioWithDesign): ScenarioWithDesign {
  const varies = scenario.downtimeCost?.later ?? scenario.downtimeCost?.profile ?? scenario.slaCredit;
  return { scenario: varies ? scenario : { ...scenario, downtimeCost: undefined }, design };
}

function listMeasuredInputs(scenario: Scenario): unknown[] {
  const { objectives, downtimeCost, slaCredit } = scenario;
  return [identifyBehavior(scenario), objectives.rto, objectives.rpo, downtimeCost, slaCredit];
}

function measureClusters(
  clusters: readonly ScenarioWithDesign[],
  options: SolverRunOptions,
): { readonly measurement: Measurement; readonly sample: MonteCarloSample | null }[] {
  const choices = clusters.map(({ scenario, design }) => resolveSolverMethod(scenario, design, options));
  return simulatePaired(clusters, choices, options).map((sample, i) => {
    const [{ scenario, design }, choice] = [clusters[i]!, choices[i]!];
    const measurement = sample
      ? measureFromMonteCarlo(choice, sample, scenario, design, options)
      : measureDesign(choice, scenario, design, options);
    return { measurement, sample };
  });
}
