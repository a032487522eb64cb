import { getPoolScheduler, listHomeHosts, listVitalHosts } from "../../../cluster/stack/pools/homePlacement.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { maxBy, range, sum, sumBy, unique } from "../../../kernel/collections.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { bisect } from "../../../kernel/math/bisection.js";
import { expm1, log1p } from "../../../kernel/math/deterministicMath.js";
import { memoize } from "../../../kernel/memoize.js";
import type { Estimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { getOutageLengths } from "../faultTree/outageLengths.js";
import {
  type CauseResponse,
  createOutageSource,
  type SharedCause,
  WAITS_FOR_CAUSE,
} from "../faultTree/outageSources.js";
import { averageShortage, listWorkloadClasses, type Shortage } from "./capacityShortage.js";
import { groupHostFailures, type HostFailureGroup, isQueueApproximated, QUEUE_ERROR } from "./hostsDown.js";
import type { PoolAnalysis } from "./poolAnalysis.js";
import type { Downtime } from "./replicaOverlaps.js";
import { delayBy, withMean } from "./restartTimes.js";

/** The part of an interval in which a workload is down. */
export interface Span {
  readonly workload: number;
  readonly from: number;
  readonly to: number;
}

/** Ends of spans that are closer than this share of their position differ only by rounding. */
const ROUNDING = 1e-9;

/** Cuts overlapping spans into disjoint pieces, each with the workloads that are down in all of it. */
export function cutIntoPieces(spans: readonly Span[]): { readonly length: number; readonly workloads: number[] }[] {
  const ends = spans.flatMap(({ from, to }) => [from, to]).sort((a, b) => a - b);
  const cuts = ends.filter((end, i) => i === 0 || end - ends[i - 1]! > ROUNDING * end);
  return cuts.slice(1).flatMap((to, i) => {
    const middle = (cuts[i]! + to) / 2;
    const workloads = spans.filter((span) => span.from < middle && middle < span.to).map(({ workload }) => workload);
    return workloads.length > 0 ? [{ length: to - cuts[i]!, workloads }] : [];
  });
}

/** The waits for capacity that one group of host failures leads to. Shares of time are given as −ln(1 − share). */
interface Waits {
  readonly meanSeconds: number;
  /** By class: the time in which one workload waits, and in which any of the class does. */
  readonly each: readonly number[];
  readonly any: readonly number[];
}

const MAX_SHARE = 1 - 1e-12;

/** Computes the waits that repairs alone would cause, and those that reboots add. */
function computeWaits({ pool, failures, hostsDown, shortages }: PoolAnalysis): readonly [Waits, Waits] {
  const classes = listWorkloadClasses(pool);
  const [repairs, reboots] = groupHostFailures(failures);
  const countDown = (shortage: Shortage) => sumBy(classes, ({ copies }, c) => copies.length * shortage[c]!.down);
  const counts = shortages.map(countDown);
  const measure = (down: readonly number[], rate: number) => {
    const toHazards = (key: "down" | "anyDown") =>
      classes.map(
        (_, c) =>
          -log1p(
            -Math.min(
              MAX_SHARE,
              averageShortage(shortages, down, (s) => s[c]![key]),
            ),
          ),
      );
    const added = (k: number) => Math.max(0, (counts[k + 1] ?? 0) - counts[k]!);
    return {
      each: toHazards("down"),
      any: toHazards("anyDown"),
      waiting: averageShortage(shortages, down, countDown),
      arrivals: sumBy(down, (probability, k) => probability * (pool.hosts - k) * rate * added(k)),
    };
  };
  const broken = measure(hostsDown.broken, repairs.rate);
  const all = measure(hostsDown.all, repairs.rate + reboots.rate);
  // By Little's law, the mean wait is the number waiting over the rate at which they begin to.
  const toMean = (waiting: number, arrivals: number, { repair }: HostFailureGroup) =>
    waiting > 0 && arrivals > 0 ? waiting / arrivals : repair.mean;
  const beyond = (key: "each" | "any") => all[key].map((hazard, c) => Math.max(0, hazard - broken[key][c]!));
  return [
    { ...broken, meanSeconds: toMean(broken.waiting, broken.arrivals, repairs) },
    {
      each: beyond("each"),
      any: beyond("any"),
      meanSeconds: toMean(all.waiting - broken.waiting, all.arrivals - broken.arrivals, reboots),
    },
  ];
}

/** Returns, by class, the outages that begin with a wait for capacity, and the time that their restarts add to it. */
export function listRestartsOfWaits(analysis: PoolAnalysis): Downtime[] {
  const waits = computeWaits(analysis);
  return listWorkloadClasses(analysis.pool).map(({ copies }, c) => {
    const groups = groupHostFailures(analysis.byWorkload[copies[0]!]!);
    const rates = waits.map(({ each, meanSeconds }) => (meanSeconds > 0 ? each[c]! / meanSeconds : 0));
    return { rate: sum(rates), share: sumBy(groups, ({ restart }, group) => rates[group]! * restart.mean) };
  });
}

/** Waits that add less than this share to a workload's other downtime are left out. */
const NEGLIGIBLE = 1e-5;

/**
 * Decides, for each host, after which share of its failures each workload waits. Identical workloads wait equally often.
 * A workload waits after failures of its own hosts first, and beyond that after those of the next ones. The copies of a
 * class take turns, so that together they wait as often as any of them should.
 * @param unit the hazard of waiting after every failure of one host.
 */
function distributeWaits({ pool }: PoolAnalysis, waits: Waits, unit: number, baseline: readonly number[]): Span[][] {
  const scheduler = getPoolScheduler(pool);
  const spans: Span[][] = range(pool.hosts).map(() => []);
  for (const [c, { copies }] of listWorkloadClasses(pool).entries()) {
    const length = Math.min(pool.hosts, waits.each[c]! / unit);
    if (!(waits.each[c]! > NEGLIGIBLE * baseline[c]!)) continue;
    const homes = copies.map((workload) => unique(listHomeHosts(scheduler, workload)));
    const width = Math.min(1, Math.max(length / pool.hosts, waits.any[c]! / unit / new Set(homes.flat()).size));
    const turns = new Map<number, number>();
    for (const [copy, workload] of copies.entries()) {
      const own = homes[copy]!;
      const hosts =
        length > width * own.length
          ? unique([...own, ...range(pool.hosts).map((i) => (own[0]! + i) % pool.hosts)])
          : own;
      for (let i = 0, left = length; i < hosts.length && left > ROUNDING * length; i++, left -= width) {
        const host = hosts[i]!;
        const size = Math.min(width, left);
        const turn = turns.get(host) ?? 0;
        const from = Math.min(width - size, (turn % Math.ceil(width / size - ROUNDING)) * size);
        turns.set(host, turn + 1);
        spans[host]!.push({ workload, from, to: from + size });
      }
    }
  }
  return spans;
}

/** Returns the response of a service that is down for a fixed time, however long the cause lasts. */
export const restartAfter = (seconds: number, probability = 1): CauseResponse[] =>
  seconds > 0 && probability > 0 ? [{ probability, restart: seconds, limit: seconds }] : [];

const widen = (exact: Estimate): Estimate => ({
  ...{ mean: exact.mean, level: 0.95 },
  low: exact.low * (1 - QUEUE_ERROR),
  high: exact.high * (1 + QUEUE_ERROR),
});

/** Bisection steps that find a limit to well below a millisecond. */
const LIMIT_STEPS = 32;

/**
 * Returns the response that makes an outage last `seconds` on average: it is extended, or cut short. The workloads on a
 * host then come back in the order of their restart times, and the slowest one ends the outage.
 */
function adjustOutage(outage: Distribution, seconds: number): readonly CauseResponse[] {
  if (Math.abs(seconds - outage.mean) <= ROUNDING * seconds) return WAITS_FOR_CAUSE;
  if (seconds > outage.mean)
    return [{ probability: 1, restart: seconds - outage.mean, limit: Number.POSITIVE_INFINITY }];
  if (seconds === 0) return [];
  const { limitedMean } = getOutageLengths(outage);
  const longest = outage.mean + outage.variance / (outage.mean - seconds);
  const { high } = bisect([seconds, longest], (limit) => limitedMean(limit) >= seconds, { maxSteps: LIMIT_STEPS });
  return [{ probability: 1, restart: 0, limit: high }];
}

/**
 * Describes the failures of each host as causes for the fault tree, with workloads in place of services. The failures
 * of a host are divided by who has to wait after them, so each is one outage for everything that it takes down.
 * @param baseline by class, a workload's share of time down for other reasons than waiting.
 */
export function listHostFailureCauses(analysis: PoolAnalysis, baseline: readonly number[]): SharedCause[] {
  const { pool, failures, byWorkload } = analysis;
  const scheduler = getPoolScheduler(pool);
  /** Per host: the workloads that need their replica on it. */
  const dependents: number[][] = range(pool.hosts).map(() => []);
  for (const workload of pool.workloads.keys())
    for (const host of listVitalHosts(scheduler, workload)) dependents[host]!.push(workload);
  const waits = computeWaits(analysis);
  return groupHostFailures(failures).flatMap(({ rate, repair, restart, disruption }, group) => {
    if (rate === 0) return [];
    const { meanSeconds } = waits[group]!;
    const spans = meanSeconds > 0 ? distributeWaits(analysis, waits[group]!, log1p(rate * meanSeconds), baseline) : [];
    const wait = meanSeconds > 0 ? delayBy(withMean(repair, meanSeconds), restart.mean) : restart;
    const restarts = byWorkload.map((own) => groupHostFailures(own)[group]!.restart);
    const usual = restart.mean > 0 ? restart : maxBy(restarts, ({ mean }) => mean);
    const adjust = memoize((seconds: number) => adjustOutage(usual, seconds));
    const createCause = (
      share: number,
      outage: Distribution,
      affected: readonly number[],
      respond: (workload: number) => readonly CauseResponse[],
    ): SharedCause => ({
      ...createOutageSource(-expm1(-share * log1p(rate * outage.mean)), outage, disruption),
      exposures: affected
        .map((service) => ({ service, responses: respond(service) }))
        .filter(({ responses }) => responses.length > 0),
    });
    return dependents.flatMap((residents, host) => {
      const pieces = cutIntoPieces(spans[host] ?? []);
      const rest = 1 - sumBy(pieces, ({ length }) => length);
      const outcomeOf = { perYear: rate * YEAR };
      const hasRest = rest > ROUNDING && usual.mean > 0 && residents.length > 0;
      return [
        ...(hasRest ? [createCause(rest, usual, residents, (workload) => adjust(restarts[workload]!.mean))] : []),
        ...pieces.map(({ length, workloads }) => {
          const waiting = new Set(workloads);
          const cause = createCause(length, wait, unique([...workloads, ...residents]), (workload) =>
            waiting.has(workload) ? WAITS_FOR_CAUSE : restartAfter(restarts[workload]!.mean),
          );
          if (!isQueueApproximated(pool.hosts, failures)) return cause;
          const { unavailability, outagesPerYear } = cause;
          return {
            ...cause,
            unavailability: widen(unavailability),
            outagesPerYear: widen(outagesPerYear),
            approximation: analysis,
          };
        }),
      ].map((cause) => ({ ...cause, outcomeOf }));
    });
  });
}
