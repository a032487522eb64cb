import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";

it.each(["0s", "10s"])("a fault at %s is recovered from after its detection and failover", async (at) => {
  const s = `{architecture: active-passive, detection: 3s, failover: 5s, coverage: 100%,
    experiment: {faults: [{at: ${at}, kind: shutdown, target: primary, for: 1h}]}}`;
  const { faults } = JSON.parse((await runHasim(["drill", "s", "--json"], { s })).stdout);
  expect(faults).toMatchObject([{ detectedAfter: 3, recoveredAfter: 8 }]);
});
