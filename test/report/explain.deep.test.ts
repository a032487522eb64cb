// @module-tag deep

import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { sumBy } from "../../src/kernel/collections.js";
import { explainResult } from "../../src/report/explain/explanations.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { ROOT } from "../repository/pageParts.js";
import { sampleCases } from "../sampling.js";
import { ask } from "../study/survival/survivalHelpers.js";
import { readStoredPlan } from "./storedPlans.js";

includeVariedDefaults();

/** A bill leaves out no item, so its rows come on top of the 30 lines. */
function expectShort(kind: string, result: object, billRows = 0) {
  const text = renderDocument(explainResult(kind, result), { color: false, width: 80 });
  expect(text.split("\n").length, text).toBeLessThanOrEqual(30 + billRows);
  expect(text).not.toMatch(/NaN|undefined|Infinity/);
}

const addSteps = (steps) => sumBy(steps, ({ seconds }) => seconds);

it("the causes add up to the downtime of a run", () =>
  fc.assert(
    fc.asyncProperty(
      fc.constantFrom("active-passive", "n+1", "active-active", "quorum"),
      fc.subarray(["--storage san", "--partitions 2/y,5m", "--scope production", "--zones 2"]),
      async (arch, more) => {
        const result = await ask(["run --arch", arch, ...more].join(" "));
        const { downtimePerYear, scope } = result.assessment;
        expect(sumBy(result.downtimeTerms, (term) => term.downtimePerYear) / downtimePerYear[scope]).toBeCloseTo(1, 2);
        expectShort("result", result);
      },
    ),
    { numRuns: 1 },
  ));

it("gives each of several services the whole outage of their storage", async () => {
  const { downtimeTerms } = await ask(
    "solve --arch n+1 --nodes 3 --mtbf 1y --mttr 1m --detection 5s --failover-time 25s --failover-success 100% --storage nas --set storage.head={mtbf:\t2y,mttr:\t1h}",
  );
  const [storage, node] = downtimeTerms;
  expect([storage.perYear, node.perYear]).toEqual([0.5, 1]);
  expect(storage.downtimePerYear / 1800).toBeCloseTo(1, 1);
  expect(node.downtimePerYear).toBeCloseTo(30, 0);
});

it.each(
  sampleCases(11, [
    "--arch single",
    "--arch backup-and-restore",
    "--arch active-passive --fencing action=10s,success=100%",
    "--arch active-active",
    "--arch active-passive --quorum majority",
    "--platform patroni",
    "--platform vsphere",
    "--platform kubernetes",
    "--arch multi-site --nodes 2",
    "--arch active-passive --sites 2 --witness cloud",
    "--arch hot-standby --nodes 2 --mttr 1y",
  ]),
)("the steps of %s add up to the mean of a drill", async (design) => {
  const flags = `${design} --failover-success 100%`;
  const { serverSteps } = await ask(`run ${flags} --runs 2`);
  const { timeToRecover } = await ask(
    `drill ${flags} --trials 400 --set`,
    "experiment={faults: [{at: 1min, kind: shutdown, target: primary}]}",
  );
  const { mean, low, high } = timeToRecover.mean;
  expect(Math.abs(addSteps(serverSteps.steps) - mean)).toBeLessThan(high - low);
});

it("the bill of a plan adds up to its cost", () => {
  const plan = readStoredPlan("lost-site");
  const { purchases, disasterRecovery } = plan.recommendation;
  const bill = sumBy(purchases, ({ quantity, unitPrice, every }) => (quantity * unitPrice * 31557600) / every);
  expect(bill).toBeCloseTo(plan.assessment.infrastructureCost, 0);
  expect(addSteps(disasterRecovery.steps)).toBeLessThan(disasterRecovery.recoveryTime);
  expectShort("plan", plan, purchases.length);
});

it("the steps of a lost site add up to the mean of a drill", async () => {
  const flags = "--arch single --survive site --recovery-strategy pilot-light --recovery-place cloud";
  const { mean, low, high } = (await ask(`drill ${flags}`)).timeToRecover.mean;
  expect(Math.abs(addSteps((await ask(`run ${flags}`)).disasterRecovery.steps) - mean)).toBeLessThan(high - low);
});

it("a restored tier waits for its bytes at the restore rate", async () => {
  const plan = await ask(
    "plan --survive site --rto 30d --restore-rate 1GB/s",
    join(ROOT, "scenarios/recovery/vms.csv"),
  );
  const [{ steps, bytes }] = plan.disasterRecovery.tiers;
  expect(steps[1].seconds).toBeCloseTo(bytes / 1e9, 0);
  expectShort("recoveryPlan", plan);
});

it("the resource that needs most hosts, with a spare, gives the purchase", () =>
  fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 32, max: 96 }),
      fc.integer({ min: 512, max: 1500 }),
      async (cores, gibibytes) => {
        const result = await ask(
          `capacity --host cores=${cores},memory=${gibibytes}GiB,price=$20k`,
          join(ROOT, "scenarios/inventory/vms.csv"),
        );
        const { needs, spares, hosts } = result.purchase;
        expect(needs[0].hosts).toBeCloseTo(726 / (cores * 0.94 * 4 * 0.9));
        expect(Math.ceil(Math.max(...needs.map((need) => need.hosts))) + spares).toBe(hosts);
        expectShort("inventoryCapacity", result);
      },
    ),
    { numRuns: 1 },
  ));

it.each(
  sampleCases(4, [
    "capacity --demand 900/s --capacity-per-node 500/s",
    "run --arch n+1",
    "compare --arch single,backup-and-restore,active-passive,n+1,n+m,quorum,active-active,orchestrated",
    "plan --rto 5m",
  ]),
)("%s --explain adds at most 30 lines to the same answer", async (command) => {
  const { stdout: plain } = await runHasim(command.split(" "));
  const { stdout } = await runHasim([...command.split(" "), "--explain"]);
  expect(stdout.startsWith(plain)).toBe(true);
  expect(stdout.slice(plain.length)).toMatch(/^(.*\n){5,30}$/);
});
