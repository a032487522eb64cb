// @module-tag deep
// SLA credits count the scope that decides.

import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const TERMS = `slo: {target: 99.95%, window: month}
slaCredit: {fee: $1000/month, below: {99.95%: 100%}}`;

describe.each([
  // The credits of a split brain rest on an approximate length, so the pair is one that cannot split.
  ["cluster", "architecture: active-passive\nsafeguards: true"],
  ["stack", "stack: {services: {db: {architecture: active-passive}}}"],
])("the SLA credits of a %s", (_, design) => {
  const files = {
    "x.yaml": `${design}
${TERMS}`,
  };
  const run = async (...flags: string[]) =>
    (await runHasim(["run", "x.yaml", ...flags], files)).stdout.replace(/\s+/g, " ");

  it.each(sampleCases(3, ["infrastructure", "cluster", "production"]))(
    "are a fee for each missed month in the %s scope",
    async (scope) => {
      const { cost, slo } = JSON.parse(await run("--scope", scope, "--json"));
      const { low, high } = slo.intervals.missProbability;
      expect(cost.credits.high).toBeGreaterThan(12 * 1000 * low);
      expect(cost.credits.low).toBeLessThan(12 * 1000 * high);
    },
  );
});
