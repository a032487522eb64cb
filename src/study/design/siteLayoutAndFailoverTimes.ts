import type { ClusterSpec } from "../../cluster/clusterSpec.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../kernel/random/namedStreams.js";
import { summarizeDurations } from "../../metrics/durationStatistics.js";
import type { ClusterLayout, LayoutFailureDomain, SiteFailoverStep } from "../../results/runResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/**
 * Describes the failure domains that a cluster's nodes are in and the links between racks; null if the scenario
 * specifies none.
 */
export function summarizeClusterLayout({ sites = [], network, nodes }: ClusterSpec): ClusterLayout | null {
  if (sites.length === 0 && (network?.racks.length ?? 1) === 1) return null;
  const places: LayoutFailureDomain[] = sites.map(({ name, kind, first, end, within }) => ({
    name,
    kind,
    first: first + 1,
    last: end,
    within: within < 0 ? null : sites[within]!.name,
  }));
  let next = 1;
  const racks = (network?.racks ?? []).map(({ name, nodes: count }) => {
    const first = next;
    const last = next + count - 1;
    next += count;
    const same = places.find((place) => place.first === first && place.last === last);
    if (same) return same.name;
    const parent = places.findLast((place) => place.first <= first && place.last >= last);
    places.push({ name, kind: "rack", first, last, within: parent?.name ?? null });
    return name;
  });
  const links = (network?.links ?? []).map(({ between: [a, b], paths }) => ({
    from: racks[a]!,
    to: racks[b]!,
    lines: paths * network!.rings,
  }));
  return { nodes, places, links };
}

const TRIALS = 1000;

interface FailoverStep {
  readonly name: string;
  readonly duration: Distribution;
  /** The probability that the step succeeds without an operator. */
  readonly success: number;
}

/**
 * Simulates when each step of a failover to another site completes, in seconds from the loss of the active site; null
 * if no site takes over from another. An operator finishes a step that fails. It covers one disaster in isolation;
 * concurrent failures are in the overall metrics.
 */
export function simulateSiteFailover({ spec: { recovery }, seed }: Scenario, level: number): SiteFailoverStep[] | null {
  if (!recovery) return null;
  const steps: readonly FailoverStep[] = [
    { name: "detect", duration: recovery.detect, success: 1 },
    { name: "declare", duration: recovery.declare, success: 1 },
    ...recovery.steps.map(({ name, takes: duration, success, rush = success }) => ({ name, duration, success: rush })),
  ];
  const purposes = steps.flatMap((_, i) => [`site failover/${i}/takes`, `site failover/${i}/works`]);
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed(seed), purposes);
  const done = steps.map(() => new Float64Array(TRIALS));
  for (let trial = 0; trial < TRIALS; trial++) {
    streams.startReplication(trial);
    let now = 0;
    for (const [i, { duration, success }] of steps.entries()) {
      now += duration.sample(streams.stream(2 * i));
      const stream = streams.stream(2 * i + 1);
      if (success < 1 && stream.uniform() >= success) now += recovery.manual.sample(stream);
      done[i]![trial] = now;
    }
  }
  return steps.map(({ name }, i) => ({ step: name, done: summarizeDurations(done[i]!, level) }));
}
