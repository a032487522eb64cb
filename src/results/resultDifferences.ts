// Differences between two results that were evaluated separately, and the services that account for them.

import { sumBy, unique } from "../kernel/collections.js";
import { getOrCompute } from "../kernel/memoize.js";
import { exactEstimate, square, subtractIndependentEstimates } from "../kernel/statistics/estimateArithmetic.js";
import type { ComparableResult } from "./comparableResult.js";
import type { ServiceImpactDifference } from "./comparisonResultSchema.js";
import type { Estimate } from "./runResult.js";

type Metric = "downtimePerYear" | "outagesPerYear";

/**
 * Subtracts the downtime or the outage count of `other` from that of `result`, per service.
 *
 * A cluster that two stacks have in common has the same estimate in both, so its sampling error cancels as far as both
 * depend on it equally. By the delta method, each distinct estimate contributes its margin times the difference of its
 * Birnbaum importances. Any error that the services do not explain is treated as independent, as are two clusters.
 */
export function subtractResults(result: ComparableResult, other: ComparableResult, metric: Metric): Estimate {
  const a = result.perService[metric];
  const b = other.perService[metric];
  const independent = subtractIndependentEstimates(a, b);
  const { mean, level } = independent;
  if (!result.services || !other.services || mean === null) return independent;
  if (isSameEstimate(a, b)) return exactEstimate(0);
  if (!result.importances || !other.importances) return independent;
  const ours = listErrorSources(result, metric);
  const theirs = listErrorSources(other, metric);
  const computeMargin = (side: Side, opposite: Side): number => {
    const explained = sumBy(unique([...ours.keys(), ...theirs.keys()]), (key) => {
      const weight = (ours.get(key)?.importance ?? 0) - (theirs.get(key)?.importance ?? 0);
      return square(weight * getMargin((ours.get(key) ?? theirs.get(key))!.estimate, weight > 0 ? side : opposite));
    });
    return Math.sqrt(explained + computeUnexplained(a, ours, side) + computeUnexplained(b, theirs, opposite));
  };
  return { mean, low: mean - computeMargin("low", "high"), high: mean + computeMargin("high", "low"), level };
}

type Side = "low" | "high";

/** An estimate of one or more identical services, and how much the stack's figure changes per unit of it. */
interface ErrorSource {
  readonly estimate: Estimate;
  importance: number;
}

const getMargin = (estimate: Estimate, side: Side): number => Math.abs(estimate[side] - (estimate.mean ?? 0));

const identify = ({ mean, low, high }: Estimate): string => `${mean} ${low} ${high}`;
const isSameEstimate = (a: Estimate, b: Estimate): boolean => identify(a) === identify(b);

function listErrorSources({ services, importances }: ComparableResult, metric: Metric): Map<string, ErrorSource> {
  const sources = new Map<string, ErrorSource>();
  for (const [name, importance] of Object.entries(importances!)) {
    const estimate = services![name]!.own![metric];
    if (Number.isFinite(estimate.high))
      getOrCompute(sources, identify(estimate), () => ({ estimate, importance: 0 })).importance += importance;
  }
  return sources;
}

/** Returns the part of the squared margin of a stack's figure that does not come from its services' own estimates. */
const computeUnexplained = (whole: Estimate, sources: ReadonlyMap<string, ErrorSource>, side: Side): number =>
  Math.max(
    0,
    square(getMargin(whole, side)) -
      sumBy([...sources.values()], ({ estimate, importance }) => square(importance * getMargin(estimate, side))),
  );

/**
 * Lists each service of two stacks with the change of its impact from `other` to `result`, the largest change first.
 * Returns undefined unless both are stacks.
 */
export function listServiceImpactDifferences(
  { services, fingerprints }: ComparableResult,
  { services: others, fingerprints: otherFingerprints }: ComparableResult,
): ServiceImpactDifference[] | undefined {
  if (!services || !others) return undefined;
  const after = new Map(Object.entries(services));
  const before = new Map(Object.entries(others));
  return unique([...before.keys(), ...after.keys()])
    .map((name): ServiceImpactDifference => {
      const now = after.get(name);
      const then = before.get(name);
      const isSame = JSON.stringify(fingerprints?.[name]) === JSON.stringify(otherFingerprints?.[name]);
      return {
        name,
        status: !then ? "added" : !now ? "removed" : isSame ? "unchanged" : "changed",
        downtimePerYear: (now?.wouldSave ?? 0) - (then?.wouldSave ?? 0),
      };
    })
    .sort((a, b) => Math.abs(b.downtimePerYear) - Math.abs(a.downtimePerYear));
}
