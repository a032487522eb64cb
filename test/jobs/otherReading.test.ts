import { describe, expect, it } from "vitest";
import { sumResources } from "../../src/importers/inventory/inventoryTotals.js";
import { parseCapacityFile } from "../../src/index.js";
import { sumBy } from "../../src/kernel/collections.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { askPage, dropFiles, showWork } from "../web/askPage.js";

const VM = "VM,vCPUs,Memory (GB),Disk (GB)";
const TIERS = "Tier,Match,RTO,RPO\n1,,2h,15m\n2,*,96h,48h";
const SITE = ["--survive", "site", "--restore-rate", "200MB/s"];
const HOST = ["--host", "cores=32,memory=256GB,storage=4TB,price=$20k"];
const LUN = `${VM},LUN (GB)\nerp,8,64,100,8000\nwww,2,8,60,`;
const GROUPED = `Tier,${VM}\n1,erp,8,32,200\n,sql,8,64,3000\n2,www,2,8,60\n,dev,2,8,60`;

const ask = async (args: readonly string[], vms: string, tiers = TIERS) => {
  const { code, stdout } = await runHasim([args[0]!, "vms.csv", ...args.slice(1), "--json"], {
    "vms.csv": vms,
    "tiers.csv": tiers,
  });
  return { code, ...JSON.parse(stdout) };
};

const listChoices = ({ parts }) =>
  parts
    .flatMap((part) => part.parts ?? [])
    .flatMap(({ kind, role, header }) => (kind === "column" ? `${role}=${header}` : []));

describe("a doubt that changes the answer", () => {
  const plan = ["plan", ...SITE, "--rto", "8h"];
  const tiered = ["plan", ...SITE, "--tiers", "tiers.csv"];

  it("is inconclusive, with both figures, and passes no tier", { tags: "deep" }, async () => {
    const { code, warnings, disasterRecovery, failureTable } = await ask(plan, LUN);
    expect(code).toBe(1);
    expect(warnings[0]).toMatchObject({
      code: "requirement-not-checked",
      text: expect.stringContaining("7.97 TiB instead of 160 GiB"),
    });
    const judged = [
      disasterRecovery,
      ...disasterRecovery.tiers,
      ...disasterRecovery.restoreOnly.tiers,
      ...failureTable,
    ];
    expect(new Set(judged.map(({ verdict }) => verdict))).toEqual(new Set(["inconclusive"]));
  });

  const DOUBTS = [
    ["further disks", ["capacity", ...HOST], LUN],
    ["disks in a remark", plan, `${VM},Notes\nerp,8,64,100,plus an 8 TB LUN\nwww,2,8,60,public`],
    ["disks without a unit", plan, `${VM},NAS\nerp,8,64,100,8000\nwww,2,8,60,0`],
    ["a second disk", plan, `${VM},Storage (GB)\nerp,8,64,2500,2400\nwww,2,8,60,20`],
    ["the number of disks", plan, "VM,vCPUs,RAM (GB),Disk size (GB),Disks\nerp,8,64,1000,8\nwww,2,8,60,1"],
    ["a count", ["capacity", ...HOST], `${VM},Antal\nerp,8,64,100,3\nwww,2,8,60,90`],
    ["a count with a sign", ["capacity", ...HOST], `${VM},HA\nerp,8,64,100,x3\nwww,2,8,60,x90`],
    ["a column for each group", tiered, GROUPED],
    [
      "a column that a rule tests",
      tiered,
      GROUPED.replace("Tier", "Team").replace(/^\d/gm, "team $&"),
      TIERS.replace("1,,", "1,Team=team 1,"),
    ],
    ["targets for each group", tiered, `${VM}\nerp,8,32,200\nsql,8,64,3000`, "System,RTO\nerp,4h\nsql,"],
    ["a second list", plan, `${VM},,${VM}\nerp,8,64,100,,sql,4,16,8000\nwww,2,8,60,,,,,`],
  ];

  it.each(DOUBTS.filter(([, args]) => args !== tiered))(
    "about %s gives the table another reading",
    async (_, __, vms) => {
      expect(await parseCapacityFile({ name: "vms.csv", bytes: Buffer.from(vms) })).toHaveProperty(
        "otherReading.contents",
      );
    },
  );

  it.each(sampleCases(DOUBTS.length, DOUBTS))(
    "about %s is settled by either of its flags",
    { tags: "deep" },
    async (_, args, vms, tiers?) => {
      const { code, warnings } = await ask(args, vms, tiers);
      expect([code, warnings[0].code]).toEqual([1, "requirement-not-checked"]);
      const settled = await Promise.all(
        listChoices(warnings[0]).map((choice) => ask([...args, "--columns", choice], vms, tiers)),
      );
      expect(new Set(settled.map((one) => one.code))).toEqual(new Set([0]));
      const costs = settled.map((one) => one.purchase?.totalCost ?? one.disasterRecovery.costPerYear);
      expect(costs[0]).toBeGreaterThan(costs.at(-1));
    },
  );

  it.each([
    ["large counts", `${VM},Headcount\na,2,8,60,400\nb,4,16,80,650`, [1050, 13_600, 76_000]],
    ["a count for each stage", `${VM},Prod,Test\na,2,8,60,10,4\nb,4,16,80,3,`, [17, 160, 1080]],
    ["further memory", `${VM},Extra RAM (GB)\na,2,8,60,200`, [1, 208, 60]],
    ["disks in some rows", `${VM},Redo\na,2,8,60,2000\nb,2,8,60,`, [2, 16, 2120]],
    ["namesakes with other disks", `${VM}\nsql,2,8,60\nsql,2,8,500`, [2, 16, 560]],
    ["an empty row", `${VM}\na,2,8,60\nb,,,`, [2, 16, 120]],
  ])("about %s has the true totals in its other reading", async (_, text, [count, memory, disk]) => {
    const { contents } = (await parseCapacityFile({ name: "vms.csv", bytes: Buffer.from(text) })).otherReading;
    const totals = { count, memoryBytes: memory * 2 ** 30, storageBytes: disk * 2 ** 30 };
    expect(sumResources(contents.clusters[0].workloads)).toMatchObject(totals);
    expect(sumBy(contents.listedVms, (vm) => vm.count * vm.storageBytes)).toBe(totals.storageBytes);
  });

  it("passes no availability target, in a purchase or a simulation", { tags: "deep" }, async () => {
    const vms = `${VM},Antal\nwww,2,8,60,90`;
    for (const job of [["capacity", ...HOST], ["run"]]) {
      const { code, assessment } = await ask([...job, "--availability", "99%"], vms);
      expect([code, assessment.targets[0].verdict]).toEqual([1, "inconclusive"]);
      expect((await ask([...job, "--availability", "99%", "--columns", "ignore=Antal"], vms)).code).toBe(0);
    }
  });

  it.each([
    ["an empty disk", `${VM}\nerp,8,64,3000\nsql,8,64,\nwww,2,8,`],
    ["a disk that is no clear size", `${VM},Data\nerp,8,64,50,1 TB / 8 TB\nwww,2,8,60,10 GB`],
    ["the name of a group", `${VM}\nerp,8,64,100\nwww[01-90],2,8,60`],
    ["equal rows", `${VM}\n${"sql,8,200,100\n".repeat(5)}`],
  ])("about %s is inconclusive", { tags: "deep" }, async (_, vms) => {
    const { code, warnings } = await ask(["capacity", ...HOST], vms);
    expect([code, warnings[0].code]).toEqual([1, "requirement-not-checked"]);
  });

  it("is inconclusive on the page too", { tags: "deep" }, async () => {
    const recover = (vms: string, tiers: string) =>
      askPage("site", { "restore-rate": "200MB/s" }, { "vms.csv": vms, "tiers.csv": tiers });
    const form = { cores: "32", memory: "256GB", price: "$20k" };
    const answers = [
      await recover(`${VM}\nerp,8,32,200\nsql,8,64,3000`, "System,RTO\nerp,4h\nsql,"),
      await askPage("inventory", form, { "vms.csv": `${VM},Antal\nwww,2,8,60,90` }),
    ];
    for (const { source } of answers) expect(source.result.warnings[0].code).toBe("requirement-not-checked");
  });
});

it("passes with one line if the plan holds for both readings", { tags: "deep" }, async () => {
  const { code, warnings } = await ask(["plan", ...SITE, "--rto", "3d"], LUN);
  expect(code).toBe(0);
  expect(warnings.filter(({ text }) => text.includes("LUN"))).toMatchObject([{ code: "assumed-reading" }]);
});

it.each(["Free (GB)", "Backup size (GB)", "Planned disk (GB)", "VMID", "Users"])(
  "has no doubt about a column %j",
  async (header) => {
    const opened = await dropFiles({ "vms.csv": `${VM},${header}\nerp,8,64,100,120` });
    const { inventory } = (await showWork(opened, "inventory")).read.tables;
    expect(inventory.listedVms).toHaveLength(1);
    expect(inventory).not.toHaveProperty("otherReading");
  },
);

it("takes the provisioned space of a VM without any use in every command", { tags: "deep" }, async () => {
  const vms = "VM,vCPUs,RAM (GB),Provisioned (GB),In use (GB)\nerp,8,64,8000,0\nwww,2,8,60,20";
  const sized = await ask(["capacity", ...HOST], vms);
  const planned = await ask(["plan", ...SITE], vms);
  expect([sized.clusters[0].workloads.storageBytes, planned.disasterRecovery.storageBytes]).toEqual([
    8020 * 2 ** 30,
    8020 * 2 ** 30,
  ]);
});

it("names a column that would exempt some VMs as not used", { tags: "deep" }, async () => {
  const { warnings } = await ask(["plan", ...SITE], `${VM},Needs DR\nerp,8,64,100,yes\ndev,2,8,60,no`);
  expect(warnings.map(({ text }) => text)).toContainEqual(expect.stringMatching(/"Needs DR" .* was not used/));
});

it("reports each kind of problem in all tables once, with a count", async () => {
  const { code, stderr } = await runHasim(["plan", "vms.csv", "--tiers", "tiers.csv", ...SITE], {
    "vms.csv": `${VM},RTO\na,two,8,50,4h\nb,three,#REF!,50,soon\nc,four,8,50,4h`,
    "tiers.csv": "Tier,RTO,RPO\nA,soon,1h",
  });
  expect(code).toBe(2);
  expect(stderr.trim().split("\n")).toEqual([
    expect.stringMatching(/^tiers.csv: row 2, column B/),
    expect.stringMatching(/^vms.csv: row 2, column B.* 2 more rows$/),
    expect.stringMatching(/^vms.csv: row 3, column C.* formula/),
    expect.stringMatching(/^vms.csv: row 3, column E/),
  ]);
});
