// @module-tag deep

import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { applyPlatformFailoverTiming } from "../../../src/study/platform/applyPlatformTiming.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { listScenarioProblems, parseValidScenario } from "../../scenario/fixtures.js";

const WEEK = 7 * 86_400;
const PAIR = "architecture: active-passive\nnode: {failures: {os: {mtbf: 1000000y}}}\nhorizon: 10y";

/**
 * Checks the mean downtime per stall within four standard errors, over about 20,900 stalls with a coefficient of
 * variation of at most 1.5.
 */
function expectCostOfAStall(text: string, seconds: number): void {
  const { perService } = evaluateLongRun(text, { method: "crude", replications: 40, mttfEvents: 100 });
  const each = (perService.downtimePerYear.mean! * WEEK) / YEAR;
  expect(Math.abs(each / seconds - 1)).toBeLessThan(4 * Math.sqrt((1 + 1.5 ** 2) / 20_900));
}

describe("stalls once a week", () => {
  it.each(sampleCases(3, [1, 2, 3], 1))("of 5 s under keepalived with advertisements every %i s", (advert) => {
    // The backup's timer expires uniformly between two and three intervals plus its skew. One failover in five needs an
    // operator for 20 s.
    const first = 2 * advert + 156 / 256;
    const last = Math.max(first, Math.min(5, first + advert));
    const taken = (last - first) / advert;
    const text = `${PAIR}\nstalls: {lasts: 5s, every: 7d}\ncoverage: 80%\nmanualRecovery: 20s\nobjectives: {rtoAt: server}
platform: {name: keepalived, settings: {advert: ${advert}s}}`;
    expectCostOfAStall(text, (1 - taken) * 5 + taken * ((first + last) / 2 + 0.2 * 20));
  });

  it.each(sampleCases(3, [2, 10, 30]))(
    "of exponential length, without a platform and with a timeout of %i s",
    (timeout) => {
      const taken = Math.exp(-timeout / 5);
      const text = `${PAIR}\nstalls: {lasts: {exponential: 5s}, every: 7d}\ndetection: ${timeout}s\nfailover: 30s\ncoverage: 100%`;
      expectCostOfAStall(text, 5 * (1 - taken) + 30 * taken);
      const late = applyPlatformFailoverTiming(parseValidScenario(text)).spec.classes[0]!.modes.at(-1)!;
      expect(WEEK / late.life.mean / taken).toBeCloseTo(1, 2);
    },
  );

  it("that end before detection cause no log replay", () => {
    expectCostOfAStall(`${PAIR}\nstalls: {lasts: 5s, every: 7d}\ndetection: 9s\nvolume: {kind: san}`, 5);
  });

  it("cost a single server their length, in the exact solution", () => {
    const text = `${PAIR.replace("active-passive", "single")}\nstalls: {lasts: {exponential: 5s}, every: 7d}`;
    expect(evaluateLongRun(text, { method: "exact" }).perService.downtimePerYear.mean).toBeCloseTo(
      (5 * YEAR) / (WEEK + 5),
      2,
    );
  });

  it.each([
    ["{lasts: 7d, every: 5s}", "stalls.lasts: must be shorter than the time between two stalls"],
    ["{lasts: 5s, every: {deterministic: 7d}}", "stalls.every: stalls occur at random; give a mean time or a rate"],
    ["{lasts: 5s}", "stalls.every"],
  ])("rejects %s", (stalls, message) => {
    expect(listScenarioProblems(`${PAIR}\nstalls: ${stalls}`).join()).toContain(message);
  });
});
