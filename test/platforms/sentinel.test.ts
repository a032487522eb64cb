// @module-tag deep
import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { compareWithMeasurements, MEASURED_SENTINEL } from "./measuredSystems.js";
import { PLATFORMS } from "./platformsWithDefaults.js";

const INCIDENTS = 2000;
/** The timer periods are 1000/hz ms for hz from 10 to 19: 100, 90, 83, 76, 71, 66, 62, 58, 55 and 52 ms. */
const LONGEST_TICK = 0.1;
const SHORTEST_TICK = 0.052;
const MEAN_TICK = 0.0713;
/** Mean time from a random instant to the next tick: the sum of squares, 53,099 ms², over twice the sum, 713 ms. */
const TO_NEXT_TICK = 53.099 / (2 * 713);
const PROMOTION = 0.016;

const times = (fault: FaultKind, changes: Partial<PlatformSettings<"sentinel">> = {}) =>
  sampleIncidentTimes(
    PLATFORMS.sentinel.incident({ ...PLATFORMS.sentinel.defaults, downAfter: 1, ...changes }, fault),
    INCIDENTS,
  );

describe("sentinels", () => {
  it("mark a killed master SDOWN after one tick, down-after and another tick", () => {
    for (const downAfter of [1, 5, 30]) {
      const { ttd } = times("kill", { downAfter });
      expect(ttd[0]).toBeGreaterThanOrEqual(downAfter);
      expect(ttd.at(-1)).toBeLessThanOrEqual(downAfter + 2 * LONGEST_TICK);
    }
  });

  it("detect an unresponsive master later, by the time until the next PING", () => {
    const { ttd } = times("partition", { quorum: 1 });
    expect(ttd[0]).toBeGreaterThanOrEqual(1);
    expect(ttd.at(-1)).toBeLessThanOrEqual(1 + 1 + 2 * LONGEST_TICK);
    expect(mean(ttd)).toBeGreaterThan(mean(times("kill", { quorum: 1 }).ttd) + 0.2);
  });

  it("need four ticks from ODOWN to a promoted replica", () => {
    const { ttd, ttr } = times("kill");
    expect(ttr[0] - ttd[0]).toBeGreaterThan(4 * SHORTEST_TICK);
    expect(ttr.at(-1)).toBeLessThan(1 + 2 * LONGEST_TICK + 4 * LONGEST_TICK + PROMOTION);
  });

  it("take longer with a larger quorum", () => {
    const [value, two, three] = [1, 2, 3].map((quorum) => mean(times("freeze", { quorum }).ttr));
    expect(value).toBeLessThan(two);
    expect(two).toBeLessThan(three);
  });

  it("elect no leader without a majority, whatever the quorum", () => {
    const pair = { sentinels: 2, quorum: 1 };
    const cutOff = times("partition", pair);
    expect(cutOff.ttd.at(-1)).toBeLessThan(3);
    expect(cutOff.ttr[0]).toBe(Number.POSITIVE_INFINITY);
    expect(times("partition", { ...pair, oneOnMaster: false }).ttr.at(-1)).toBeLessThan(4);
    expect(times("kill", pair).ttr.at(-1)).toBeLessThan(4);
  });
});

it("a single sentinel matches the means of its timer within five standard errors", () => {
  const { ttd, ttr } = times("kill", { sentinels: 1, quorum: 1, downAfter: 5 });
  // Each of the two waits for a tick has a standard deviation below 29 ms, and a tick has 15 ms.
  expect(Math.abs(mean(ttd) - (5 + 2 * TO_NEXT_TICK))).toBeLessThan((5 * 0.041) / Math.sqrt(INCIDENTS));
  // Its own vote elects it in the tick that detects the failure. Selecting the replica and sending the command take one
  // tick each.
  expect(Math.abs(mean(ttr) - mean(ttd) - (2 * MEAN_TICK + PROMOTION))).toBeLessThan(
    (5 * 0.021) / Math.sqrt(INCIDENTS),
  );
});

it("matches the measurements of Redis Sentinel", () => {
  const comparisons = compareWithMeasurements(MEASURED_SENTINEL);
  expect(comparisons).toHaveLength(3);
  expect(findMismatches(comparisons)).toEqual([]);
});

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

it("skipping ticks while a PING is unanswered does not change the distribution (Kolmogorov-Smirnov at 0.001)", () => {
  // With 0.01 s more, all ticks but those of the last second are skipped.
  const [simulated, skipped] = [1.99, 2].map((downAfter) => {
    const { ttr } = times("partition", { downAfter });
    return ttr.map((time) => time - downAfter);
  });
  const below = (values: readonly number[], time: number) => values.filter((value) => value <= time).length / INCIDENTS;
  for (let time = 0.2; time < 2; time += 0.01) {
    expect(Math.abs(below(simulated, time) - below(skipped, time))).toBeLessThan(1.95 * Math.sqrt(2 / INCIDENTS));
  }
});
