import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../../src/kernel/random/namedStreams.js";
import type { PlatformName } from "../../../src/platforms/registry.js";
import {
  deriveFailoverTimeDistributions,
  type FailoverTimeDistributions,
} from "../../../src/solvers/simulation/drill/failoverTimeDistributions.js";
import { simulateFailoverIncident } from "../../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { getProtocol } from "../../platforms/getProtocol.js";
import { PLATFORMS } from "../../platforms/platformsWithDefaults.js";
import { sampleCases } from "../../sampling.js";

const INCIDENTS = 2000;

interface Pair {
  readonly ttd: number;
  readonly rest: number;
}

/** Simulates incidents of the protocol itself, with a separate seed. */
function simulateProtocol(
  platform: PlatformName,
  fault: Parameters<ReturnType<typeof getProtocol>["incident"]>[1],
): Pair[] {
  const platformWithDefaults = getProtocol(platform);
  const simulation = new StepwiseSimulation(
    platformWithDefaults.incident(platformWithDefaults.defaults, fault),
    deriveRngKeyFromSeed("held together"),
  );
  return Array.from({ length: INCIDENTS }, (_, i) => {
    const { detected, restored } = simulateFailoverIncident(simulation, i);
    return { ttd: detected, rest: restored - detected };
  });
}

function sampleTiming({ classes }: FailoverTimeDistributions): Pair[] {
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed("drawn"), ["class", "ttd", "held", "rest"]);
  return Array.from({ length: INCIDENTS }, (_, i) => {
    streams.startReplication(i);
    // All classes of a derived timing are equally likely.
    const of = classes[Math.floor(classes.length * streams.stream(0).uniform())]!;
    const held = of.held?.sample(streams.stream(2)) ?? 0;
    return { ttd: of.detection.sample(streams.stream(1)), rest: held + of.recovery.sample(streams.stream(3)) };
  });
}

/** Returns the two-sample Kolmogorov–Smirnov distance, ignoring differences from rounding. */
function ksDistance(one: readonly number[], other: readonly number[]): number {
  const rounded = (times: readonly number[]) => times.map((time) => Math.round(time * 1e6)).sort((a, b) => a - b);
  const a = rounded(one);
  const b = rounded(other);
  const below = (times: readonly number[], value: number) => {
    let low = 0;
    let high = times.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (times[middle]! <= value) low = middle + 1;
      else high = middle;
    }
    return low / times.length;
  };
  return Math.max(...[...a, ...b].map((value) => Math.abs(below(a, value) - below(b, value))));
}

/**
 * The critical distance at the 0.0001 level for samples of this size, so that none of about 200 comparisons exceeds it
 * by chance.
 */
const CRITICAL = 2.23 * Math.sqrt(2 / INCIDENTS);

function correlation(pairs: readonly Pair[]): number {
  const n = pairs.length;
  const mx = pairs.reduce((s, p) => s + p.ttd, 0) / n;
  const my = pairs.reduce((s, p) => s + p.rest, 0) / n;
  const sum = (of: (p: Pair) => number) => pairs.reduce((s, p) => s + of(p), 0);
  const spread = Math.sqrt(sum((p) => (p.ttd - mx) ** 2) * sum((p) => (p.rest - my) ** 2));
  return spread < 1e-9 ? 0 : sum((p) => (p.ttd - mx) * (p.rest - my)) / spread;
}

/** `npm test` checks the first fault of these platforms, whose distributions are partly exact and partly sampled. */
const QUICK_PLATFORMS: readonly PlatformName[] = [
  "keepalived",
  "corosync",
  "pacemaker",
  "patroni",
  "kubernetes",
  "etcd",
];

const cases = (Object.keys(PLATFORMS) as PlatformName[]).flatMap((platform) =>
  getProtocol(platform).faults.map((fault, i) => ({
    platform,
    fault,
    isQuick: i === 0 && QUICK_PLATFORMS.includes(platform),
  })),
);
const quickCases = cases.filter(({ isQuick }) => isQuick);
const deepCases = cases.filter(({ isQuick }) => !isQuick);

describe.each([...quickCases, ...sampleCases(25, deepCases)])(
  "$platform with the fault $fault",
  ({ platform, fault, isQuick }) => {
    it("matches its derived timing in each time, their sum and their correlation", {
      tags: isQuick ? [] : "deep",
    }, () => {
      const platformWithDefaults = getProtocol(platform);
      const timing = deriveFailoverTimeDistributions(
        platformWithDefaults.incident(platformWithDefaults.defaults, fault),
      );
      const pairs = simulateProtocol(platform, fault);
      if (typeof timing === "string" || timing.classes.length === 0) {
        const last = typeof timing === "string" ? ("ttd" as const) : ("rest" as const);
        expect(pairs.every((pair) => Number.isNaN(pair[last]))).toBe(true);
        return;
      }
      const distribution = sampleTiming(timing);
      for (const of of [(p: Pair) => p.ttd, (p: Pair) => p.rest, (p: Pair) => p.ttd + p.rest]) {
        expect(ksDistance(pairs.map(of), distribution.map(of))).toBeLessThan(CRITICAL);
      }
      // A correlation's standard error is 0.022 here. Allow for two such errors, and for the loss from dividing into
      // classes.
      expect(Math.abs(correlation(pairs) - correlation(distribution))).toBeLessThan(0.12);
    });
  },
);

describe("exactly derived timings", () => {
  it("keepalived: three advertisement intervals plus the skew, minus the time since the last advertisement", () => {
    const { detection, classes, sampled } = deriveFailoverTimeDistributions(
      PLATFORMS.keepalived.incident(PLATFORMS.keepalived.defaults, "kill"),
    ) as FailoverTimeDistributions;
    const skew = 156 / 256;
    expect(sampled).toBe(0);
    expect(detection.mean).toBeCloseTo(2.5 + skew, 12);
    expect(detection.inverseHazard(0)).toBeCloseTo(2 + skew, 12);
    expect(classes).toEqual([expect.objectContaining({ share: 1 })]);
    expect(classes[0]!.recovery.mean).toBe(0);
  });

  it("corosync: the consensus timeout, plus an extra join in one case in ten", () => {
    const { classes } = deriveFailoverTimeDistributions(
      PLATFORMS.corosync.incident(PLATFORMS.corosync.defaults, "kill"),
    ) as FailoverTimeDistributions;
    // 1.2 × (3 s + 650 ms), 4 ms, and 50 ms × 0.1.
    expect(classes[0]!.recovery.mean).toBeCloseTo(1.2 * 3.65 + 0.004 + 0.005, 12);
  });
});
