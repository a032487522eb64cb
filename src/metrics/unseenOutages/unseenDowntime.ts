import { isClusterModel } from "../../cluster/clusterModel.js";
import type { CompiledCluster } from "../../cluster/compiledCluster.js";
import { isMultiServiceModel } from "../../cluster/stack/multiServiceModel.js";
import { isPoolModel, type PoolModel } from "../../cluster/stack/pools/poolModel.js";
import { sumBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { ConfidenceInterval } from "../../kernel/statistics/confidenceInterval.js";
import { zeroEventRateBound } from "../../kernel/statistics/means/poissonRate.js";
import type { Model } from "../../kernel/stochasticModel.js";
import type { PredictedOutages } from "./overlappingRepairs.js";
import {
  predictFailedFailovers,
  predictOverlapOutages,
  predictSharedCauses,
  predictSingleRepairOutages,
} from "./predictClusterOutages.js";
import { predictPoolOutages } from "./predictPoolOutages.js";

/** The unavailability that a sample may lack: of the whole system, and of the average service. */
export interface UnseenDowntime {
  readonly system: number;
  readonly perService: number;
}

/** Lists a model's outages, longest first. A stack is taken to need all its clusters and pools. */
function createOutageLister(
  predict: (cluster: CompiledCluster) => PredictedOutages[],
  predictPool: (pool: PoolModel) => PredictedOutages[] = () => [],
): (model: Model) => readonly PredictedOutages[] {
  const list = memoize((model: Model): readonly PredictedOutages[] => {
    const members = isMultiServiceModel(model) ? model.members : [];
    return (
      isClusterModel(model) ? predict(model.cluster) : isPoolModel(model) ? predictPool(model) : members.flatMap(list)
    )
      .filter(({ perSecond, seconds }) => perSecond > 0 && Number.isFinite(perSecond * seconds))
      .sort((a, b) => b.seconds - a.seconds);
  }, new WeakMap());
  return list;
}

const getOverlapOutages = memoize(predictOverlapOutages, new WeakMap());
const listOverlapOutages = createOutageLister(getOverlapOutages);

/** Bounds the share of time for which overlapping failures keep a system down. */
export const boundOverlapDowntime = (model: Model): number =>
  sumBy(listOverlapOutages(model), ({ perSecond, seconds }) => perSecond * seconds);

/** The outages that each kind of simulation samples only at their natural rate. */
const UNFORCED_OUTAGES = {
  "monte-carlo": createOutageLister(
    (cluster) => [
      ...predictSingleRepairOutages(cluster),
      ...getOverlapOutages(cluster),
      ...predictFailedFailovers(cluster),
      ...predictSharedCauses(cluster),
    ],
    predictPoolOutages,
  ),
  "rare-event": createOutageLister(predictSingleRepairOutages),
};

/**
 * Bounds the downtime from outages that a simulation of this many seconds may never have met. By the rule of three, it
 * can miss all outages up to a total rate of −ln(1 − level)/seconds, and at worst these are the longest that the model has.
 */
export function boundUnseenDowntime(
  model: Model,
  seconds: number,
  level: number,
  solver: keyof typeof UNFORCED_OUTAGES = "monte-carlo",
): UnseenDowntime {
  let left = zeroEventRateBound(seconds, level);
  let system = 0;
  let perService = 0;
  for (const outages of UNFORCED_OUTAGES[solver](model)) {
    const missed = Math.min(left, outages.perSecond);
    system += missed * outages.seconds;
    perService += missed * outages.seconds * outages.serviceShare;
    left -= missed;
    if (left <= 0) break;
  }
  return { system, perService: model.services.count > 1 ? perService : system };
}

/**
 * Raises the upper bound of a sampled unavailability to allow for unseen downtime, plus half the margin of what was seen.
 * An interval that already has that much room stays as it is.
 */
export function allowForUnseen(sampled: ConfidenceInterval, unseen: number): ConfidenceInterval {
  const mean = sampled.mean ?? 0;
  const high = Math.min(1, mean + unseen + (mean - sampled.low) / 2);
  return high > sampled.high ? { ...sampled, high } : sampled;
}
