// A price of downtime alone makes the plan for a stack or an inventory weigh a lost site.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { migrateResult } from "../../../src/jobs/migration/migrateResult.js";
import { runHasim } from "../../cli/runCli.js";

const FILES = {
  "app.yaml": "stack: {services: {db: {architecture: single}}}\nneeds: {constraints: {architectures: [single]}}",
  "own-rate.yaml": `scope: infrastructure
stack: {sites: [{name: a, kind: site, mtbf: 20y, mttr: 10d}], services: {db: {architecture: single, in: {a: 1}}}}`,
  "vms.csv": readFileSync("scenarios/inventory/office.csv", "utf8"),
};
const PRICE = "--downtime-cost $9000/h";
const DEEP = { tags: "deep" };

async function plan(args) {
  const { code, stdout, stderr } = await runHasim(`plan ${args} --json`.split(" "), FILES);
  expect(stdout, stderr).not.toBe("");
  return { code, ...JSON.parse(stdout) };
}

it("buys a recovery that avoids more than it costs, and counts what is left in the total", {
  tags: "deep",
}, async () => {
  const { answer, recommendation, disasterRecovery } = await plan(`app.yaml ${PRICE}`);
  const { costPerYear, expectedLossPerYear, today } = disasterRecovery.portfolio;
  expect(disasterRecovery).toMatchObject({ isOnlyPriced: true, lostPlace: "site", place: "cloud" });
  expect(today.expectedLossPerYear - expectedLossPerYear).toBeGreaterThan(costPerYear);
  expect(answer.totalPerYear).toBeCloseTo(
    recommendation.extraCost + recommendation.loss + costPerYear + expectedLossPerYear,
  );
});

it("keeps an RTO for the hosts, and does not apply it to the lost site", DEEP, async () => {
  const { code, answer, disasterRecovery } = await plan(`vms.csv --growth 10% --rto 15m ${PRICE}`);
  expect([code, disasterRecovery.tiers[0].rto]).toEqual([0, null]);
  expect(answer.targets).toContainEqual(expect.objectContaining({ limit: 900, verdict: "met" }));
});

it.each([
  "app.yaml",
  `app.yaml ${PRICE} --survive none`,
  `app.yaml ${PRICE} --scope cluster`,
  `vms.csv ${PRICE} --growth 10% --survive none`,
  `vms.csv ${PRICE} --zones 2`,
])("plan %s has no recovery", DEEP, async (args) => {
  expect(await plan(args)).not.toHaveProperty("disasterRecovery");
});

it.each([
  ["stackPlan", "app.yaml"],
  ["inventoryCapacity", "vms.csv --growth 10%"],
])("a stored %s keeps the loss that it left out, as a warning", DEEP, async (kind, args) => {
  const loss = { lostPlace: "site", yearsBetweenLosses: 50, costPerLoss: 5e6, costPerYear: 1e5, currency: "USD" };
  const migrated = migrateResult(kind, { ...(await plan(args)), uncoveredSiteLoss: loss });
  expect(migrated).not.toHaveProperty("uncoveredSiteLoss");
  expect(migrated.warnings.at(-1).text).toMatch(/lost site.*\$5,000,000.*\$100,000 a year.*50 years/);
});
