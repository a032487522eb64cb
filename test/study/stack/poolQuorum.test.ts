import { expect, it } from "vitest";
import { DAY, YEAR } from "../../../src/input/units/timeConstants.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { evaluateStack } from "../../../src/study/stack/evaluateStack.js";
import { parseStackQuery } from "./parseStack.js";

const FAILURES = "mtbf: 100d, mttr: {exponential: 10d}, crews: unlimited, coverage: 100%";
const DOWN = 10 / 110;
const evaluate = (pool: string, method = "exact") =>
  evaluateStack(
    parseStackQuery(
      `environment: none\nstack: {pools: {p: {cores: 64, ${FAILURES}, ${pool}}}, services: {vm: {pool: p, cores: 4}}}`,
    ),
    { ...DEFAULT_RUN_OPTIONS, method, mttfEvents: 0, precision: 0.03 },
  );

it.each([
  ["hosts: 2, platform: proxmox", 1 - (1 - DOWN) ** 2],
  ["hosts: 3, platform: proxmox", 3 * DOWN ** 2 - 2 * DOWN ** 3],
  ["hosts: 2, platform: {name: proxmox, settings: {nodes: 3}}", DOWN ** 2],
  ["hosts: 2, platform: vsphere", DOWN ** 2],
])("a pool with %s is down while it has no quorum or no host", { tags: "deep" }, (pool, share) => {
  // The restart of the guest after a host failure adds at most ten minutes to each of them.
  const restarts = (3 * 600) / (100 * DAY);
  const solved = evaluate(pool).services.vm.downtimePerYear.mean / YEAR;
  expect(Math.abs(solved - share)).toBeLessThan(restarts);
  const { mean, low, high } = evaluate(pool, "crude").downtimePerYear;
  expect(Math.abs(mean / YEAR - share)).toBeLessThan((high - low) / YEAR + restarts);
});

it("warns of a Proxmox pair, and gives a pool of unstated size three hosts", () => {
  expect(evaluate("hosts: 2, platform: proxmox").warnings.map(({ code }) => code)).toContain("survives-no-loss");
  expect(evaluate("platform: proxmox").pools.p).toMatchObject({ hosts: 3, toleratedFailures: 1 });
});
