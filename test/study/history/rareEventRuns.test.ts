// @module-tag deep

import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

const history = fileURLToPath(new URL("../../../scenarios/files/outages.csv", import.meta.url));

async function predict(arch: string, method: string, events: string) {
  const flags = ["--arch", arch, "--method", method, "--max-events", events];
  return JSON.parse((await runHasim(["run", ...flags, "--history", history, "--json"])).stdout).history.model;
}

it.each(sampleCases(2, ["single", "active-passive"]))(
  "rare-event sampling predicts a similar range of downtime for %s as Monte Carlo",
  async (arch) => {
    const weighted = await predict(arch, "rare-event", "20000");
    const plain = await predict(arch, "monte-carlo", "1000000");
    expect(weighted.high).toBeGreaterThan(weighted.downtimePerYear);
    // The tail beyond p99 is interpolated up to each sample's longest outage, so the two agree only roughly.
    expect(weighted.high / plain.high).toBeGreaterThan(1 / 2);
    expect(weighted.high / plain.high).toBeLessThan(2);
  },
);
