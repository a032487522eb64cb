// @module-tag deep
import { describe, expect, it } from "vitest";
import { estimateRareEventUnavailability, ImportanceSamplingRun } from "../../../src/study/method/rareEventRun.js";
import { sampleCases } from "../../sampling.js";
import { RARE_EVENT_ORACLES } from "./rareOracles.js";

/**
 * Runs trials until Wald's sequential probability ratio test decides between 95% and 88% coverage (A. Wald, Annals of
 * Mathematical Statistics 16, 1945). A method with 95% is rejected once in a thousand, and one with 88% accepted once
 * in twenty; about a hundred runs decide. `npm run bench -- rare` uses a thousand or more.
 */
function covers(hold: (run: number) => boolean): { accepted: boolean; runs: number } {
  const good = 0.95;
  const bad = 0.88;
  let evidence = 0;
  for (let runs = 0; ; runs++) {
    if (evidence > Math.log(1 / 0.001)) return { accepted: false, runs };
    if (evidence < Math.log(0.05)) return { accepted: true, runs };
    evidence += hold(runs) ? Math.log(bad / good) : Math.log((1 - bad) / (1 - good));
  }
}

describe("95% intervals of sequentially stopped runs have nominal coverage", () => {
  // Each model takes about a hundred full runs.
  it.each(sampleCases(3, ["2 of 3, 8760/1 h", "cold standby, gamma repair", "L2"]))("%s", (name) => {
    const { model, exact, warmup } = RARE_EVENT_ORACLES.find((oracle) => oracle.name === name)!;
    const observation = { warmup, horizon: 1, rto: Number.POSITIVE_INFINITY, rtoFrom: "disruption" as const };
    const found = covers((run) => {
      const plan = {
        seed: `run ${run}`,
        replications: "auto" as const,
        precision: 0.1,
        maxEvents: 2e7,
        level: 0.95,
      };
      const sample = new ImportanceSamplingRun(model, observation, plan.seed).runUntil(plan);
      if ("refused" in sample) throw new Error(sample.refused);
      const { low, high } = estimateRareEventUnavailability(sample, 0.95);
      return low <= exact && exact <= high;
    });
    expect(found.accepted).toBe(true);
  });

  it("the test itself rejects 85% coverage", () => {
    expect(covers((run) => run % 20 >= 3).accepted).toBe(false);
  });
});
