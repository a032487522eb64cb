// @module-tag deep
import { expect, it } from "vitest";
import { plan } from "../../src/index.js";
import { runHasim } from "../cli/runCli.js";

/**
 * A repair time uniform up to 100 min is within 90.25 min in 90.25% of cases, a quarter of a point more than required.
 */
const close = `
state: stateless
detection: immediate
node: {failures: {hardware: {mtbf: 1y, mttr: {uniform: [0s, 100min]}}}}
failover: immediate
needs: {objectives: {rto: 90.25min}, constraints: {architectures: [single, active-active], settings: false, maxNodes: 2}}
`;

it("reports an inconclusive verdict, and resolves it with --thorough", { tags: "release" }, async () => {
  expect((await runHasim(["plan", "s.yaml"], { "s.yaml": close })).stdout.replaceAll(/\s+/g, " ")).toMatch(
    /^Use DR: .* A cheaper option .* may be enough: the same design without a restore.* is inconclusive.*Use --thorough to simulate/,
  );
  expect((await runHasim(["plan", "s.yaml", "--thorough"], { "s.yaml": close })).stdout).toMatch(
    /^You need no redundancy: use a single server/,
  );
});

it("assumes that the current setup has the scenario's replication mode", { tags: "release" }, () => {
  const pair = { architecture: "active-passive", nodes: 2 };
  const { options } = plan({
    ...pair,
    environment: "none",
    replication: { mode: "async" },
    needs: { today: pair, constraints: { maxNodes: 2 } },
  });
  expect(options.find(({ is }) => is.includes("today")).settings).toBe("copy that lags");
});
