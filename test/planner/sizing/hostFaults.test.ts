// What a purchase survives, its own lines, and its cash by year.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { sumBy } from "../../../src/kernel/collections.js";
import { buildCashByYear } from "../../../src/report/capacity/cashByYear.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";

const FILES = { "vms.csv": "Name,Count,vCPUs,Memory (GB),Disk (GB)\nweb,60,4,16,100" };
const HOST = "--host cores=32,memory=512GB,storage=20TB,price=$20k";

async function ask(command, folder = createTempFolder(), files = FILES) {
  const { stdout, stderr, code } = await runHasim([...command.split(" "), "--json"], files, folder);
  expect(stdout, stderr).not.toBe("");
  return { ...JSON.parse(stdout), code };
}

const listOutcomes = (rows) => Object.fromEntries(rows.map(({ fault, outcome }) => [fault, outcome]));

it.each(["proxmox", "hyper-v --storage san"])(
  "two rooms on %s survive the link or the witness, and not both",
  async (platform) => {
    const { failureTable, nodes } = await ask(`drill vms.csv ${HOST} --platform ${platform} --rooms 2 --fault all`);
    expect(listOutcomes(failureTable)).toMatchObject({
      server: "fails-over",
      witness: "stays-up",
      heartbeat: "fails-over",
      domain: "fails-over",
      "witness-and-link": "stops",
      site: "lost",
    });
    expect(failureTable.find(({ fault }) => fault === "heartbeat").reason).toBe(
      `${nodes / 2 + 1} of ${nodes + 1} votes remain`,
    );
  },
);

it("a pair stops without its witness and a host", async () => {
  const host = "--host cores=96,memory=2TB,storage=40TB,price=$40k";
  const { failureTable, nodes } = await ask(`drill vms.csv ${host} --platform vsphere --witness node --fault all`);
  expect([nodes, listOutcomes(failureTable)]).toEqual([
    2,
    expect.objectContaining({ server: "fails-over", "witness-then-server": "stops", "two-at-once": "stops" }),
  ]);
});

it.each(["5m", "1h"])("the drill has the rows and the verdict of the purchase, with an RTO of %s", async (rto) => {
  const question = `vms.csv ${HOST} --platform proxmox --zones 2 --rto ${rto}`;
  const bought = await ask(`capacity ${question}`);
  const drilled = await ask(`drill ${question} --fault all`);
  expect([drilled.failureTable, drilled.code]).toEqual([bought.purchase.faults, bought.code]);
  expect(drilled.code).toBe(rto === "5m" ? 1 : 0);
});

it("the exported hosts have the same outcomes and times, apart from their storage", { tags: "deep" }, async () => {
  const folder = createTempFolder();
  const { purchase } = await ask(`capacity vms.csv ${HOST} --platform proxmox --zones 2 --out p.yaml`, folder);
  const { failureTable } = await ask("drill p.yaml --fault all", undefined, {
    "p.yaml": readFileSync(join(folder, "p.yaml"), "utf8"),
  });
  expect(listOutcomes(failureTable)).toEqual({ ...listOutcomes(purchase.faults), storage: "not-modeled" });
  for (const [i, { fault, recoveryTime }] of failureTable.entries())
    if (fault === "server" || fault === "domain")
      expect(recoveryTime / purchase.faults[i].recoveryTime).toBeCloseTo(1, 1);
});

it("the user's own lines count once or yearly, and in the cash of their year", async () => {
  const question = `capacity vms.csv ${HOST} --license none --horizon 3y`;
  const plain = (await ask(question)).purchase;
  const { purchase } = await ask(`${question} --extra-cost switches=$12k --extra-cost monitoring=$3,000/y`);
  expect([purchase.totalCost - plain.totalCost, purchase.leavesOut]).toEqual([12_000 + 3 * 3000, plain.leavesOut]);
  const [{ rows }] = buildCashByYear(purchase);
  expect(rows.slice(0, 3).map((row) => row.at(-2))).toEqual(["$15,000", "$3,000", "$3,000"]);
  expect(sumBy(purchase.billOfMaterials, ({ cost }) => cost)).toBe(purchase.totalCost);
});

it.each([
  [`capacity vms.csv ${HOST} --extra-cost $12k`, /a name and a price/],
  [`capacity vms.csv ${HOST} --extra-cost switches=€12k`, /USD and EUR/],
  ["capacity --demand 900/s --capacity-per-node 600/s --extra-cost a=$1", /not supported when sizing a load/],
  [`drill vms.csv ${HOST} --fault all --out p.yaml`, /applies to the purchase/],
])("rejects %s", async (command, message) => {
  const { stderr, code } = await runHasim(command.split(" "), FILES);
  expect([stderr, code]).toEqual([expect.stringMatching(message), 2]);
});
