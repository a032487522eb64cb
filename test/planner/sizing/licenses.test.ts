// The licenses of a purchase, counted by hand.
import { describe, expect, it } from "vitest";
import { sumBy } from "../../../src/kernel/collections.js";
import { runHasim } from "../../cli/runCli.js";

const HEADER = "Name,Count,vCPUs,Memory (GB),OS,SQL edition";
const LINUX = "web,60,4,16,Ubuntu,";
const HOST = "cores=32,sockets=2,memory=512GB,price=$20k";

const ask = (rows, args, host = HOST) =>
  runHasim(["capacity", "vms.csv", "--host", host, ...args], { "vms.csv": [HEADER, ...rows].join("\n") });

async function buy(rows, args, host = HOST) {
  const { stdout, stderr } = await ask(rows, [...args, "--json"], host);
  expect(stdout, stderr).not.toBe("");
  const result = JSON.parse(stdout);
  const lines = result.purchase.billOfMaterials.filter(({ kind }) => kind === "licenses");
  const count = (pattern) => sumBy(lines, ({ item, quantity }) => (pattern.test(item) ? quantity : 0));
  return { ...result, ...result.purchase, lines, count };
}

describe("a host", () => {
  // From Broadcom's KB 313548, and from Redress Compliance's guide to Windows Server licensing of 2026.
  it.each([
    ["vsphere", 2, 16, 32],
    ["vsphere", 2, 48, 48],
    ["hyper-v", 1, 8, 16],
    ["hyper-v", 2, 48, 48],
  ])("of %s with %d sockets and %d cores licenses %d", async (platform, sockets, cores, licensed) => {
    const host = `cores=${cores},sockets=${sockets},memory=512GB,price=$20k`;
    const { hosts, count } = await buy([LINUX], ["--platform", platform], host);
    expect(count(/by core/)).toBe(hosts * licensed);
  });

  it("pays for the capacity of vSAN beyond a quarter of a TiB for each core", async () => {
    const { hosts, count } = await buy([LINUX], ["--storage", "vsan"], `${HOST},storage=20TiB`);
    expect(count(/vSAN/)).toBe(hosts * (20 - 32 / 4));
  });

  it("of Hyper-V covers its guests", async () => {
    const { lines } = await buy(["ad,9,4,8,Windows Server 2022,"], ["--platform", "hyper-v"]);
    expect(lines.map(({ item }) => item)).toEqual(["Windows Server Datacenter, by core"]);
  });

  it("that stays is licensed", async () => {
    const { hosts, count } = await buy([LINUX], ["--platform", "vsphere", "--owned", "2"]);
    expect(count(/vSphere/)).toBe((hosts - 2) * 32);
  });
});

describe("the guests", () => {
  it("are licensed by VM if they are few, in pairs and with their minimum", async () => {
    const rows = [
      LINUX,
      "a,1,2,8,Windows Server 2019,Standard",
      "b,1,9,8,Win2022,Enterprise",
      "c,3,2,8,Windows 11,Express",
    ];
    const { count } = await buy(rows, ["--platform", "proxmox"]);
    expect([/^Windows Server Standard/, /^SQL Server Standard/, /^SQL Server Ent/].map(count)).toEqual([8 + 10, 4, 10]);
  });

  it("are kept on as few hosts as hold them after a failure, if they are many", async () => {
    const { hosts, count, obligations } = await buy(
      [LINUX, "w,40,1,4,Windows Server 2022,"],
      ["--platform", "proxmox"],
    );
    expect(hosts).toBeGreaterThan(2);
    expect(count(/Datacenter/)).toBe(2 * 32);
    expect(obligations).toContainEqual({
      kind: "keepOnLicensedHosts",
      license: "Windows Server Datacenter",
      vms: 40,
      hosts: 2,
    });
  });

  it("buy more as they grow, and the bill adds up", async () => {
    const { count, totalCost, billOfMaterials, orders } = await buy(
      [LINUX, "s,5,4,8,Linux,Standard"],
      ["--growth", "10%"],
    );
    const last = Math.max(4, orders.at(-1).arrivesAfter / (365.25 * 86_400));
    expect(count(/^SQL/)).toBe(2 * Math.ceil((20 * 1.1 ** last) / 2));
    expect(sumBy(billOfMaterials, ({ cost }) => cost)).toBeCloseTo(totalCost);
  });

  it("pay in the currency of the quotes", async () => {
    const find = async (...args) =>
      (await buy(["s,1,4,8,Linux,Standard"], args, HOST.replace("$", "€"))).lines.find(({ years }) => !years).unitPrice;
    expect(await find()).toBeCloseTo(1973 / 1.0585, 0);
    expect(await find("--exchange-rate", "0.5EUR")).toBeCloseTo(1973 / 2);
  });
});

describe("--license", () => {
  const rows = [LINUX, "db,3,2,8,Windows Server 2022,Enterprise"];

  it("adds, replaces and drops licenses", async () => {
    const stated = ["backup=$90/vm/y,owned=10,for=OS=ubuntu", "windows=$100/vcpu,min=4", "sql-enterprise=none"];
    const { lines } = await buy(
      rows,
      stated.flatMap((one) => ["--license", one]),
    );
    expect(lines.map(({ item, cost }) => [item, Math.round(cost)])).toEqual([
      ["backup, by VM", (60 - 10) * 90 * 5],
      ["Windows Server, by vCPU", 3 * 4 * 100],
      ["Software Assurance for Windows Server", 3 * 4 * 100 * 0.25 * 5],
    ]);
  });

  it("none leaves all out", async () => {
    const { lines, leavesOut } = await buy(rows, ["--platform", "vsphere", "--license", "none"]);
    expect([lines, leavesOut]).toEqual([[], expect.arrayContaining(["licenses"])]);
  });

  it.each([
    ["a=$9/user", /not a price per core/],
    ["a=$9/vm,owned=few", /whole number after owned=/],
    ["a=$9/vm,for=nothing*", /selects no running VM/],
    ["a=$9/vm,for=Color=red", /column "Color"/],
    ["a=$9/vm; a=$8/vm", /two licenses named "a"/],
    ["oracle=none", /no default license/],
  ])("rejects %s", async (license, message) => {
    const { stderr, code } = await ask(rows, ["--license", license]);
    expect([stderr, code]).toEqual([expect.stringMatching(message), 2]);
  });
});

describe("a list of platforms", { tags: "deep" }, () => {
  const rows = [LINUX, "w,40,2,4,Windows Server 2022,"];

  it("gives each the purchase that it gets by itself, the cheapest first", async () => {
    const { platforms, totalCost } = await buy(rows, ["--platform", "vsphere,hyper-v,proxmox"]);
    const totals = platforms.rows.map(({ design }) => design.totalCost);
    expect(totals).toEqual(totals.toSorted((a, b) => a - b));
    expect(totalCost).toBe(totals[0]);
    for (const { platform, design, costs } of platforms.rows) {
      expect((await buy(rows, ["--platform", platform])).totalCost).toBe(design.totalCost);
      expect(sumBy(Object.values(costs), Number)).toBeCloseTo(design.totalCost);
    }
  });

  it("draws level at the price that it names", async () => {
    const list = (vsphere, windows) =>
      buy(
        [LINUX],
        ["--platform", "vsphere,hyper-v", "--license", `vsphere=$${vsphere}/core/y; windows=$${windows}/core`],
      );
    const { item, factor } = (await list(100, 400)).platforms.turningPrice;
    const level = await (/vSphere/.test(item) ? list(100 * factor, 400) : list(100, 400 * factor));
    expect(level.platforms.lead).toBeLessThan(1);
  });

  it("names no price at which the winner would save as much", async () => {
    const { turningPrice } = (await buy(["app,60,4,16,Windows Server 2022,"], ["--platform", "proxmox,hyper-v"]))
      .platforms;
    expect(turningPrice).toBeUndefined();
  });

  it("charges a platform's subscription to that platform alone", async () => {
    const list = async (...args) =>
      Object.fromEntries(
        (await buy([LINUX], ["--platform", "proxmox,hyper-v,vsphere", ...args])).platforms.rows.map((row) => [
          row.platform,
          row.costs.licenses,
        ]),
      );
    const subscribed = await list("--license", "proxmox=$550/socket/y");
    expect(subscribed).toEqual({ ...(await list()), proxmox: subscribed.proxmox });
    expect(subscribed.proxmox % (2 * 550 * 5)).toBe(0);
    expect(subscribed.proxmox).toBeGreaterThan(0);
  });

  it.each([
    ["$150/core/y", "needs a name"],
    ["sql=$1900/vcpu", "sql-enterprise or sql-standard"],
  ])("refuses the license %s", async (license, message) => {
    const { code, stderr } = await ask([LINUX], ["--platform", "proxmox,hyper-v", "--license", license]);
    expect([code, stderr.replace(/\s+/g, " ")]).toEqual([2, expect.stringContaining(message)]);
  });
});

it("counts a Microsoft license alike at the list price and at a stated one", async () => {
  const rows = ["db,1,3,16,Windows Server 2022,Standard", "web,10,2,4,Ubuntu,"];
  const host = "cores=8,sockets=1,memory=128GB,price=$5k";
  const prices = ["--license", "windows=$423/core; sql-standard=$1973/vcpu"];
  const listed = await buy(rows, ["--platform", "hyper-v"], host);
  const stated = await buy(rows, ["--platform", "hyper-v", ...prices], host);
  expect(stated.totalCost).toBeCloseTo(listed.totalCost);
  expect(stated.count(/^Windows/)).toBe(16 * stated.hosts);
});

it.each([
  ["SQL 2019 Std", 4, 0],
  ["SQL 2019 Ent", 0, 4],
  ["MSSQL 2017 EE", 0, 4],
  ["SQL2019", 4, 0],
  ["2016", 4, 0],
  ["n/a", 0, 0],
  ["not installed", 0, 0],
  ["PostgreSQL 16", 0, 0],
  ["SQL 2019 Express", 0, 0],
])("reads %j in a column for SQL Server", async (cell, standard, enterprise) => {
  const { count } = await buy([LINUX, `db,1,4,16,Ubuntu,${cell}`], ["--platform", "proxmox"]);
  expect([count(/^SQL Server Standard/), count(/^SQL Server Enterprise/)]).toEqual([standard, enterprise]);
});
