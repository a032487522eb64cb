// @module-tag deep
import { describe, expect, it } from "vitest";
import { deterministic } from "../../../../src/kernel/distributions/deterministic.js";
import { deriveRngKeyFromSeed, NamedRandomStreams } from "../../../../src/kernel/random/namedStreams.js";
import type { PlatformName } from "../../../../src/platforms/registry.js";
import { buildClientRecoverySpec } from "../../../../src/platforms/shared/clients/clientRecovery.js";
import {
  composeServerAndClientModel,
  createFailoverModelWithClients,
  withClientRecoveryPhase,
} from "../../../../src/platforms/shared/clients/failoverWithClients.js";
import { createSequentialFailoverModel } from "../../../../src/platforms/shared/incident/sequentialFailoverModel.js";
import {
  deriveFailoverTimeDistributions,
  type FailoverTimeDistributions,
} from "../../../../src/solvers/simulation/drill/failoverTimeDistributions.js";
import { simulateFailoverIncident } from "../../../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../../../src/solvers/simulation/stepwiseSimulation.js";
import { getProtocol } from "../../getProtocol.js";
import { PLATFORMS } from "../../platformsWithDefaults.js";
import {
  createFixedRecovery,
  mean,
  sampleClientRecovery,
  simulateClientIncidents,
  simulatePlatformClients,
} from "./clientIncidents.js";

const COUNT = 4000;
/** Critical value of the one-sample Kolmogorov-Smirnov test at the 0.0001 level. The two-sample test scales it. */
const CRITICAL = 2.23 / Math.sqrt(COUNT);

function distance(values: readonly number[], distribution: (value: number) => number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return Math.max(
    ...sorted.map((value, i) =>
      Math.max((i + 1) / values.length - distribution(value), distribution(value) - i / values.length),
    ),
  );
}

const uniform = (from: number, to: number) => (value: number) => Math.min(1, Math.max(0, (value - from) / (to - from)));

/** Samples a reference implementation that draws plain uniforms. */
function sampleReference(draw: (uniform: () => number) => number): number[] {
  const streams = new NamedRandomStreams(deriveRngKeyFromSeed("twin"), ["all"]);
  return Array.from({ length: COUNT }, (_, i) => {
    streams.startReplication(i);
    return draw(() => streams.stream(0).uniform());
  });
}

function expectSameDistribution(values: readonly number[], other: readonly number[]): void {
  const sorted = [...other].sort((a, b) => a - b);
  const below = (value: number) => sorted.filter((time) => time <= value).length / sorted.length;
  const max = Math.max(
    ...values
      .filter((_, i) => i % 10 === 0)
      .map((value) => Math.abs(values.filter((time) => time <= value).length / values.length - below(value))),
  );
  expect(max).toBeLessThan(CRITICAL * Math.SQRT2);
}

describe("client recovery in closed form", () => {
  it("a DNS TTL of 60 s adds a uniform delay of up to 60 s", () => {
    expect(distance(sampleClientRecovery(5, { ttl: 60 }), uniform(5, 65))).toBeLessThan(CRITICAL);
  });

  it("a driver's refresh adds a uniform delay of up to its interval", () => {
    expect(distance(sampleClientRecovery(5, { refresh: 3 }), uniform(5, 8))).toBeLessThan(CRITICAL);
  });

  it("a load balancer's first check falls uniformly in its interval, and the remaining checks follow", () => {
    expect(distance(sampleClientRecovery(5, { checkEvery: 3, checksPassed: 2 }), uniform(8, 11))).toBeLessThan(
      CRITICAL,
    );
    expect(distance(sampleClientRecovery(5, { checkEvery: 3, checksPassed: 5 }), uniform(17, 20))).toBeLessThan(
      CRITICAL,
    );
  });

  it("retries at a fixed interval add a uniform delay of up to that interval, whenever the service recovers", () => {
    for (const after of [0.3, 5, 7.7]) {
      expect(distance(sampleClientRecovery(after, { retry: 2 }), uniform(after, after + 2))).toBeLessThan(CRITICAL);
    }
  });

  it("the delays of several steps add up", () => {
    const times = sampleClientRecovery(5, { ttl: 60, checkEvery: 10, checksPassed: 3, retry: 2 });
    // U(0, 60) + U(0, 10) + 20 + U(0, 2), all independent.
    expect(Math.min(...times)).toBeGreaterThanOrEqual(25);
    expect(Math.max(...times)).toBeLessThanOrEqual(97);
    const deviation = Math.sqrt((60 ** 2 + 10 ** 2 + 2 ** 2) / 12);
    expect(Math.abs(mean(times) - (25 + 36))).toBeLessThan((5 * deviation) / Math.sqrt(COUNT));
  });

  it("without any steps, clients recover with the service", () => {
    expect(new Set(sampleClientRecovery(5, {}))).toEqual(new Set([5]));
    expect(new Set(sampleClientRecovery(5, { retry: 0, ttl: 0 }, true))).toEqual(new Set([5]));
  });
});

describe("a client whose request gets no reply", () => {
  /** TCP retransmits 0.2, 0.6, 1.4, 3, 6.2… s after the first send: 0.2 × (2ᵏ − 1), and at most 120 s apart. */
  const nextRetransmission = (after: number): number => {
    let at = 0;
    for (let wait = 0.2; ; wait = Math.min(120, 2 * wait)) {
      at += wait;
      if (at >= after) return at;
    }
  };

  it.each([0.1, 0.5, 2.6, 3.1, 40, 250, 500])(
    "is refused by the address's new owner at the first TCP retransmission after %s s",
    (after) => {
      const times = new Set(sampleClientRecovery(after, { resend: 0.2 }, true, 3));
      expect(times.size).toBe(1);
      expect([...times][0]).toBeCloseTo(nextRetransmission(after), 9);
    },
  );

  it("gives up at its own timeout, and then retries", () => {
    expect(new Set(sampleClientRecovery(5, { silenceTo: 30 }, true, 9))).toEqual(new Set([30]));
    expect(new Set(sampleClientRecovery(45, { silenceTo: 30 }, true, 9))).toEqual(new Set([45]));
    // Attempts come 30, 33, 36, 39, 42, 45 and 48 s after the fault. Each takes 2 s to fail and is followed by a wait
    // of 1 s.
    const tries = { silenceTo: 30, connect: 2, retry: 1 };
    expect(sampleClientRecovery(46, tries, true, 1)[0]).toBeCloseTo(48, 9);
    expect(sampleClientRecovery(29, tries, true, 1)[0]).toBe(30);
    // With doubling: 30, 31, 33, 37, 41, 45 and 49 s.
    expect(sampleClientRecovery(46, { silenceTo: 30, retry: 1, retryMost: 4 }, true, 1)[0]).toBeCloseTo(49, 9);
  });

  it("times out uniformly within a range", () => {
    expect(distance(sampleClientRecovery(5, { silenceFrom: 10, silenceTo: 20 }, true), uniform(10, 20))).toBeLessThan(
      CRITICAL,
    );
  });

  it("times out or is refused, whichever comes first", () => {
    expect(sampleClientRecovery(3.1, { resend: 0.2, silenceTo: 4 }, true, 1)[0]).toBe(4);
    expect(sampleClientRecovery(3.1, { resend: 0.2, silenceTo: 7 }, true, 1)[0]).toBeCloseTo(6.2, 9);
  });

  it("is one that was connected to the failed node, and the others do not wait", () => {
    const times = sampleClientRecovery(5, { attached: 0.25, silenceTo: 30 }, true);
    expect(new Set(times)).toEqual(new Set([5, 30]));
    const held = times.filter((time) => time === 30).length / COUNT;
    expect(Math.abs(held - 0.25)).toBeLessThan(4 * Math.sqrt((0.25 * 0.75) / COUNT));
  });

  it("does not wait if the node refuses connections", () => {
    expect(new Set(sampleClientRecovery(5, { resend: 0.2, silenceTo: 30 }, false, 9))).toEqual(new Set([5]));
  });
});

describe("exponential backoff", () => {
  it("matches a reference implementation that doubles up to a cap, with 20% jitter", () => {
    const settings = { retry: 0.1, retryMost: 1, jitter: 0.2 };
    for (const after of [0.05, 1.3, 8]) {
      const expected = sampleReference((u) => {
        let at = 0.1 * u();
        for (let wait = 0.1; at < after; wait = Math.min(1, 2 * wait)) at += wait * (0.8 + 0.4 * u());
        return at;
      });
      expectSameDistribution(sampleClientRecovery(after, settings), expected);
    }
  });
});

describe("servers and clients together", () => {
  it("the sequential and the concurrent model give the same distribution, and the sequential one is exact", () => {
    const recovery = buildClientRecoverySpec({ checkEvery: 3, checksPassed: 2 });
    const sequential = withClientRecoveryPhase(createFixedRecovery(5), recovery);
    expect("steps" in sequential).toBe(true);
    const { classes, sampled } = deriveFailoverTimeDistributions(sequential, "reached") as FailoverTimeDistributions;
    expect(sampled).toBe(0);
    expect(classes[0]!.recovery.mean).toBeCloseTo(4.5, 12);
    const concurrent = simulateClientIncidents(
      composeServerAndClientModel(createFixedRecovery(5), recovery),
      COUNT,
    ).map(({ reached }) => reached);
    expect(distance(concurrent, uniform(8, 11))).toBeLessThan(CRITICAL);
    const tries = simulateClientIncidents(
      composeServerAndClientModel(createFixedRecovery(5), buildClientRecoverySpec({ retry: 2 })),
      COUNT,
    );
    expect(
      distance(
        tries.map(({ reached }) => reached),
        uniform(5, 7),
      ),
    ).toBeLessThan(CRITICAL);
  });

  it("clients never recover if the servers never do", () => {
    for (const silent of [false, true]) {
      const never = withClientRecoveryPhase(
        createSequentialFailoverModel([{ name: "seen", law: deterministic({ value: 1 }), ends: "detected" }]),
        buildClientRecoverySpec({ retry: 1, silenceTo: 3, resend: 0.2, ttl: 5 }, silent),
      );
      const simulation = new StepwiseSimulation(never, deriveRngKeyFromSeed("never"));
      expect(simulateFailoverIncident(simulation, 0, "reached")).toMatchObject({
        detected: 1,
        restored: Number.NaN,
        reached: Number.NaN,
      });
      // The clients stop retrying.
      expect(simulation.due).toBe(Number.POSITIVE_INFINITY);
    }
  });

  it("clients see no outage if the service tolerates the fault", () => {
    const timeouts = { ttl: 60, loopWait: 10, retryTimeout: 20 };
    const { patroni } = PLATFORMS;
    const cut = (seconds: number) =>
      simulateClientIncidents(
        createFailoverModelWithClients(patroni, { ...patroni.defaults, ...timeouts }, "dcsCut", seconds),
        20,
      );
    for (const { down, restored, reached } of cut(5))
      expect({ down, restored, reached }).toEqual({ down: 0, restored: 0, reached: 0 });
    for (const { down, restored, reached } of cut(600)) {
      expect(down).toBeGreaterThan(0);
      expect(reached - restored).toBeGreaterThanOrEqual(3);
      expect(reached - restored).toBeLessThanOrEqual(7);
    }
  });

  const cases = (Object.keys(PLATFORMS) as PlatformName[]).flatMap((platform) =>
    getProtocol(platform).faults.map((fault) => [platform, fault] as const),
  );
  it.each(cases)(
    "%s, %s: clients leave the servers' random draws unchanged, and recover after them",
    (platform, fault) => {
      const platformWithDefaults = getProtocol(platform);
      const alone = new StepwiseSimulation(
        platformWithDefaults.incident(platformWithDefaults.defaults, fault),
        deriveRngKeyFromSeed("clients"),
      );
      for (const [i, { detected, restored, reached }] of simulatePlatformClients(platform, fault, {}, 30).entries()) {
        expect({ detected, restored }).toEqual({
          detected: simulateFailoverIncident(alone, i).detected,
          restored: simulateFailoverIncident(alone, i).restored,
        });
        expect(Number.isNaN(reached)).toBe(Number.isNaN(restored));
        if (!Number.isNaN(restored)) expect(reached).toBeGreaterThanOrEqual(restored);
      }
    },
  );
});

it.each([
  [{ silenceFrom: 5, silenceTo: 3 }, "clients.silenceFrom (5s) exceeds clients.silenceTo (3s)"],
  [{ retry: 5, retryMost: 3 }, "clients.retry (5s) exceeds clients.retryMost (3s)"],
])("rejects contradictory client settings: %j", (settings, message) => {
  expect(() => buildClientRecoverySpec(settings)).toThrow(message);
});
