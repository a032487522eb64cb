import type { ClusterSpec } from "../cluster/spec.js";
import type { Law } from "../kernel/distributions/law.js";
import { masterKey, Streams } from "../kernel/random/streams.js";
import { quantiles } from "../metrics/quantiles.js";
import type { Layout, Place, StepDone } from "../results/result.js";
import type { Scenario } from "../scenario/scenario.js";

/**
 * Describes the failure domains that a cluster's nodes are in and the links between racks; null if the scenario
 * specifies none.
 */
export function layoutOf({ sites = [], network, nodes }: ClusterSpec): Layout | null {
  if (sites.length === 0 && (network?.racks.length ?? 1) === 1) return null;
  const places: Place[] = sites.map(({ name, kind, first, end, within }) => ({
    name,
    kind,
    first: first + 1,
    last: end,
    within: within < 0 ? null : sites[within]!.name,
  }));
  let next = 1;
  const racks = (network?.racks ?? []).map(({ name, nodes: count }) => {
    const [first, last] = [next, next + count - 1];
    next += count;
    const same = places.find((place) => place.first === first && place.last === last);
    if (same) return same.name;
    const around = places.findLast((place) => place.first <= first && place.last >= last);
    places.push({ name, kind: "rack", first, last, within: around?.name ?? null });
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

interface Step {
  readonly name: string;
  readonly takes: Law;
  /** The probability that the step succeeds without an operator. */
  readonly works: number;
}

/**
 * Simulates when each step of a failover to another site completes, in seconds from the loss of the active site; null
 * if no site takes over from another. An operator finishes a step that fails. It covers one disaster in isolation;
 * concurrent failures are in the overall metrics.
 */
export function siteFailover({ spec: { recovery }, seed }: Scenario, level: number): StepDone[] | null {
  if (!recovery) return null;
  const steps: readonly Step[] = [
    { name: "detect", takes: recovery.detect, works: 1 },
    { name: "declare", takes: recovery.declare, works: 1 },
    ...recovery.steps.map(({ name, takes, success, rush = success }) => ({ name, takes, works: rush })),
  ];
  const purposes = steps.flatMap((_, i) => [`site failover/${i}/takes`, `site failover/${i}/works`]);
  const streams = new Streams(masterKey(seed), purposes);
  const done = steps.map(() => new Float64Array(TRIALS));
  for (let trial = 0; trial < TRIALS; trial++) {
    streams.replication(trial);
    let now = 0;
    for (const [i, { takes, works }] of steps.entries()) {
      now += takes.sample(streams.of(2 * i));
      const luck = streams.of(2 * i + 1);
      if (works < 1 && luck.uniform() >= works) now += recovery.manual.sample(luck);
      done[i]![trial] = now;
    }
  }
  return steps.map(({ name }, i) => ({ step: name, done: quantiles(done[i]!, level) }));
}
