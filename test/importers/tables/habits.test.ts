// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import { parseCapacityFile, parseTiersFile, planSiteRecovery } from "../../../src/index.js";
import { GIB, read, sumUp, toCsv, toFile } from "../inventory/readerHelpers.js";
import { createWorkbook } from "../inventory/workbook.js";
import { HOUR, planTables } from "./tableHelpers.js";

const TIERS = [
  { label: "Tier 1 - Vital", rto: 4, rpo: 1 },
  { label: "Tier 2 - Ordinary", rto: 48, rpo: 24 },
];

const inventories = fc
  .array(
    fc.record({
      cores: fc.integer({ min: 1, max: 16 }),
      gib: fc.integer({ min: 2, max: 32 }),
      disks: fc.tuple(fc.integer({ min: 40, max: 100 }), fc.integer({ min: 60, max: 4000 })),
      tier: fc.nat(1),
    }),
    { minLength: 2, maxLength: 6 },
  )
  .map((vms) => vms.map((vm, i) => ({ ...vm, name: `srv-${i}` })));

const habits = fc.record({
  cores: fc.constantFrom("vCPUs", "VM CPU", "No. of vCPUs", "Required cores", "config.numCPU"),
  memory: fc.constantFrom("Memory (GB)", "vMem (GB)", "VM MEM (GB)", "RAM assigned (MB)", "GuestMemoryMB"),
  rival: fc.constantFrom(undefined, "Current RAM (GB)", "Old memory (GB)"),
  disks: fc.constantFrom(
    "one",
    "two columns",
    "parts and total",
    "used and provisioned",
    "rows",
    "MB as GB",
    "sum",
    "worded",
    "unit column",
    "range",
  ),
  targets: fc.constantFrom("own", "tiers", "labels", "two tier columns", "systems"),
  rto: fc.constantFrom("RTO", "Required RTO", "RTO (target)", "DR RTO", "MTPD"),
  rpo: fc.constantFrom("RPO", "Required RPO", "Acceptable data loss"),
  hasCurrentRto: fc.boolean(),
  isPastedTwice: fc.boolean(),
  isReversed: fc.boolean(),
  container: fc.constantFrom("csv", "workbook", "merged", "more sheets", "markdown"),
});

const writeTargets = ({ rto, rpo }, form) => ({
  ...(form.hasCurrentRto && { "RTO (current)": "30d" }),
  ...(form.rto === "MTPD" ? { MTPD: `${rto + 3}h`, WRT: "3h" } : { [form.rto]: `${rto}h` }),
  [form.rpo]: `${rpo}h`,
});

function writeVm({ name, cores, gib, disks: [os, data], tier }, form) {
  const disks = {
    one: [{ "Disk (GB)": os + data }],
    "two columns": [{ "Disk (GB)": os, "Data (GB)": data }],
    "parts and total": [{ "OS disk (GB)": os, "Data disk (GB)": data, "Total disk (GB)": os + data }],
    "used and provisioned": [{ "Provisioned (GB)": 9000, "Used (GB)": os + data }],
    rows: [os, data].map((size, i) => ({ Path: `${name}-${i}.vhdx`, "Disk (GB)": size })),
    sum: [{ "Disk (GB)": `${os}+${data}` }],
    worded: [{ "Boot disk": `${os} GB SSD`, "Data disks": `2x ${data / 2} GB NVMe` }],
    "unit column": [{ Disk: 1024 * (os + data), "Disk unit": "MB" }],
    range: [{ Disk: `${os}-${os + data} GB` }],
    "odd column": [{ "Disk (GB)": os, [form.odd]: form.odd?.includes("(") ? data : `${data} GB` }],
    "MB as GB": [{ "Disk (GB)": 1024 * (os + data) }],
  }[form.disks];
  const targets = {
    own: writeTargets(TIERS[tier], form),
    tiers: { Tier: `Tier ${tier + 1}` },
    labels: { Tier: tier + 1 },
    "two tier columns": { Tier: 2 - tier, "DR Tier": tier + 1 },
  }[form.targets];
  return disks.map((disk) => ({
    Name: name,
    [form.cores]: cores,
    ...(form.rival && { [form.rival]: gib / 2 }),
    [form.memory]: form.memory.includes("MB") ? 1024 * gib : gib,
    ...disk,
    ...targets,
  }));
}

/** Merges each run of equal cells in the columns of tiers and targets, and leaves the value only in its first cell. */
function mergeRuns(rows) {
  const merges: string[] = [];
  const cells = rows.map((row) => [...row]);
  for (const [j, header] of rows[1].entries())
    for (let start = 2, end = 2; /Tier|R[TP]O/.test(header) && start < rows.length; start = ++end) {
      while (rows[end + 1]?.[j] === rows[start][j]) cells[++end][j] = "";
      const letter = String.fromCharCode(65 + j);
      if (end > start) merges.push(`${letter}${start + 1}:${letter}${end + 1}`);
    }
  return { rows: cells, merges: ["A1:C1", ...merges] };
}

function save(records, { container, isReversed }) {
  const rows = [Object.keys(records[0]), ...records.map(Object.values)].map((row) =>
    isReversed ? row.toReversed() : row,
  );
  if (container === "csv") return toCsv(rows);
  if (container === "markdown")
    return rows
      .toSpliced(
        1,
        0,
        rows[0].map(() => "---"),
      )
      .map((row) => `| ${row.join(" | ")} |`)
      .join("\n");
  if (container === "merged") return createWorkbook({ List: mergeRuns([["Overview"], ...rows]) });
  const others = {
    Summary: [
      ["Cluster", "vCPUs", "Memory (GB)"],
      ["prod", 99, 999],
    ],
    Draft: { rows: [rows[0], rows[1].map((cell) => (typeof cell === "number" ? 2 * cell : cell))], state: "hidden" },
  };
  return createWorkbook({ ...(container === "more sheets" && others), List: rows });
}

it("gives the true totals and targets under any mix of habits, and names what was in doubt", async () => {
  const property = fc.asyncProperty(inventories, habits, async (vms, form) => {
    const listed = form.isPastedTwice ? [...vms, vms[0]] : vms;
    const file = save(
      listed.flatMap((vm) => writeVm(vm, form)),
      form,
    );
    const tiers =
      form.targets === "systems"
        ? vms.map(({ name, tier }) => ({ System: name, ...writeTargets(TIERS[tier], form) }))
        : TIERS.map((tier, i) => ({
            Tier: form.targets === "labels" ? tier.label : i + 1,
            ...writeTargets(tier, form),
          }));
    const { tierOf, storageBytes, answer } = await planTables(file, form.targets !== "own" && save(tiers, form));
    const sum = (get) => vms.reduce((total, vm) => total + get(vm), 0);
    expect(sumUp(await read(file))).toMatchObject({
      count: vms.length,
      cores: sum((vm) => vm.cores),
      memoryBytes: GIB * sum((vm) => vm.gib),
    });
    for (const { name, tier } of vms)
      expect(tierOf[name]).toMatchObject({ rto: TIERS[tier].rto * HOUR, rpo: TIERS[tier].rpo * HOUR });
    if (form.disks === "MB as GB") expect(answer).toMatch(/"Disk \(GB\)".* are MB/);
    else expect(storageBytes).toBe(GIB * sum(({ disks }) => disks[0] + disks[1]));
    const doubts = [
      form.rival,
      form.hasCurrentRto && "RTO (current)",
      form.disks === "two columns" && "Data (GB)",
      form.targets === "two tier columns" && "DR Tier",
      (form.isPastedTwice || form.disks === "rows") && "srv-0",
      form.container === "more sheets" && "List",
    ];
    for (const name of doubts.filter(Boolean)) expect(answer).toContain(`"${name}"`);
    expect(answer).not.toMatch(/"Provisioned/);
    expect(answer.includes('"OS disk')).toBe(form.disks === "parts and total");
  });
  await fc.assert(property, { numRuns: 10 });
});

const doubtfulHabits = fc.record({
  disks: fc.constantFrom("one", "sum", "odd column"),
  odd: fc.constantFrom("RDM (GB)", "iSCSI", "Archiv (GB)", "Attached"),
  count: fc.constantFrom("Count", "Antal", "Scale"),
  times: fc.integer({ min: 1, max: 6 }),
  layout: fc.constantFrom("plain", "once for each group", "side by side", "one name"),
  rate: fc.constantFrom("30MB/s", "200MB/s", "2GB/s"),
});

function layOut(records, layout) {
  if (layout === "once for each group")
    return records.map((record, i) => (record.Tier === records[i - 1]?.Tier ? { ...record, Tier: "" } : record));
  if (layout === "one name") return records.map((record) => ({ ...record, Name: "server", Application: record.Name }));
  return records;
}

function saveSideBySide(records) {
  const [left, right] = [0, 1].map((side) => records.filter((_, i) => i % 2 === side).map(Object.values));
  const header = Object.keys(records[0]);
  return toCsv([[...header, "", ...header], ...left.map((row, i) => [...row, "", ...(right[i] ?? [])])]);
}

it("passes only a plan that is right for the true table, and otherwise names its doubt", async () => {
  const tiers = await parseTiersFile(toFile("Tier,Match,RTO,RPO\nTier 1,,4h,1h\nTier 2,*,48h,48h"));
  const property = fc.asyncProperty(inventories, doubtfulHabits, async (listed, habit) => {
    const vms = listed.toSorted((a, b) => a.tier - b.tier);
    const write = (form) =>
      vms
        .flatMap((vm) => writeVm(vm, { cores: "vCPUs", memory: "Memory (GB)", targets: "tiers", ...form }))
        .map((record, i) => ({ ...record, [form.count]: i === 0 ? habit.times + 1 : 1 }));
    const plan = async (text, overrides = {}, options = {}) =>
      planSiteRecovery(
        await parseCapacityFile(toFile(text)),
        { "needs.data.restoreRate": habit.rate, ...overrides },
        { tiers, varyDefaults: false, ...options },
      );
    const records = layOut(write(habit), habit.layout);
    const { disasterRecovery: given, warnings } = await plan(
      habit.layout === "side by side" ? saveSideBySide(records) : save(records, { container: "csv" }),
    );
    const truth = save(write({ disks: "one", count: "Count" }), { container: "csv" });
    const { disasterRecovery: needed } = await plan(truth, { "recovery.place": given.place });
    if (given.verdict !== "met") {
      if (needed.verdict === "met") expect(warnings[0].text).toMatch(/does not hold if .*--columns/);
      return;
    }
    expect(needed.verdict).toBe("met");
    expect(needed.link.bitsPerSecond).toBeLessThanOrEqual(given.link.bitsPerSecond);
    const listReplicated = (one) => one.tiers.flatMap(({ name, strategy }) => (strategy === "restore" ? [] : name));
    expect(listReplicated(given)).toEqual(expect.arrayContaining(listReplicated(needed)));
    const countStrict = (one) => one.tiers.find(({ name }) => name === "Tier 1")?.systems;
    const isTrue = given.storageBytes === needed.storageBytes && countStrict(given) === countStrict(needed);
    if (!isTrue) expect(warnings[0].code).toBe("assumed-reading");
  });
  await fc.assert(property, { numRuns: 4 });
});
