import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";
import type { FailureDomainSpec } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { isOutageConfinedTo } from "../../scenario/environment/failureDomainPlacement.js";
import { drawShares, drawTimes, RECOVERIES, sampleJointRecovery, toDistribution } from "./sampleRecovery.js";
import type { Standby } from "./standby.js";

/** The outages of one cause, if a standby ends the long ones. */
interface ShortenedOutage {
  readonly duration: Distribution;
  readonly movedShare: number;
}

const quantiles = new BoundedCache<Float64Array>();

/** Draws one time for each recovery, from a slice of its own, because a few long outages make up much of the mean. */
const drawStratified = (time: Distribution): Float64Array =>
  getOrCompute(quantiles, JSON.stringify(time), () =>
    drawShares("outage").map((share) => time.inverseHazard(-log1p(-share))),
  );

const results = memoize((_: Float64Array) => new Map<string, ShortenedOutage | undefined>(), new WeakMap());

/**
 * Lets a standby end those outages of the environment that it does not share. The recovery starts with the outage, and
 * is abandoned if the site returns first. Otherwise the service moves, loses its last writes, and has to move back,
 * which counts as part of the same outage. Returns any other outage as it is.
 * @param standbys one for each service that has to move.
 */
export function shortenOutage<Outage extends DisruptionSpec>(outage: Outage, ...standbys: Standby[]): Outage {
  const { isOfEnvironment, origin, found, mended, failovers } = outage;
  const isShared = standbys.some(({ separatedBy }) => !isOutageConfinedTo(origin, separatedBy));
  if (!isOfEnvironment || failovers || isShared) return outage;
  const shortened = raceStandbys({ found, mended }, standbys);
  if (!shortened) return outage;
  const { duration, movedShare } = shortened;
  return {
    ...outage,
    found: immediate(),
    mended: duration,
    failovers: { share: movedShare, meanDataLoss: Math.max(...standbys.map((one) => one.meanDataLoss)) },
  };
}

/**
 * Does the same for a failure domain that a scenario describes. Its nodes start the service once they run again, so the
 * last step of the recovery is left to them.
 */
export function shortenDomainOutages(domain: FailureDomainSpec, standby: Standby): FailureDomainSpec {
  const fails = domain.fails!;
  const phases = { ...standby.phases, steps: standby.phases.steps.slice(0, -1) };
  const wait = { found: fails.restart, mended: fails.repair, destroys: fails.destroys };
  const shortened = raceStandbys(wait, [{ ...standby, phases }]);
  if (!shortened) return domain;
  return { ...domain, fails: { ...fails, repair: shortened.duration, restart: immediate(), destroys: false } };
}

/** The two parts of an outage that nothing shortens. If it destroys the data, its end does not spare the recovery. */
type Wait = Pick<DisruptionSpec, "found" | "mended"> & { readonly destroys?: boolean };

function raceStandbys(wait: Wait, standbys: readonly Standby[]): ShortenedOutage | undefined {
  const recoveries = sampleJointRecovery(standbys.map(({ phases }) => phases));
  const failback = Math.max(...standbys.map((standby) => standby.failback?.takes.mean ?? 0));
  return getOrCompute(results(recoveries), JSON.stringify([wait, failback]), () =>
    raceRecoveries(wait, recoveries, failback),
  );
}

/** Returns undefined if moving saves no time on average. */
function raceRecoveries(
  { found, mended, destroys }: Wait,
  recoveries: Float64Array,
  failback: number,
): ShortenedOutage | undefined {
  const detections = drawTimes("outage found", found);
  const repairs = drawStratified(mended);
  const lengths = new Float64Array(RECOVERIES);
  let moved = 0;
  let sumOfLengths = 0;
  let sumOfWaits = 0;
  // The recoveries are sorted, and the waits are in a random order.
  for (let i = 0; i < RECOVERIES; i++) {
    const wait = repairs[i]! + detections[i]!;
    const isMoved = destroys || recoveries[i]! < wait;
    lengths[i] = isMoved ? recoveries[i]! + failback : wait;
    if (isMoved) moved++;
    sumOfLengths += lengths[i]!;
    sumOfWaits += wait;
  }
  if (sumOfLengths >= sumOfWaits) return undefined;
  return { duration: toDistribution(lengths.sort()), movedShare: moved / RECOVERIES };
}
