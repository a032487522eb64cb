// @module-tag deep
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { parseCapacityFile, parseQuotesFile } from "../../../src/api/capacityInputs.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { DAY, explain, GIB, MIB, read, sumUp, toCsv, toFile } from "./readerHelpers.js";
import { createWorkbook, RVTOOLS_SHEETS } from "./workbook.js";

describe("a table of VMs", () => {
  it("gives the same totals however a spreadsheet saves it", async () => {
    const vms = fc.array(fc.tuple(fc.integer({ min: 1, max: 64 }), fc.integer({ min: 1, max: 400 })), {
      minLength: 1,
      maxLength: 8,
    });
    const form = fc.record({
      locale: fc.constantFrom("en-US", "de-DE", "fr-FR", "de-CH"),
      unit: fc.constantFrom("MB", "MiB", "GB", "GiB"),
      isUnitInCell: fc.boolean(),
      order: fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
      hasTitleAndTotal: fc.boolean(),
      container: fc.constantFrom("utf8", "utf16le", "xlsx"),
    });
    const property = fc.asyncProperty(
      vms,
      form,
      async (sizes, { locale, unit, isUnitInCell, order, hasTitleAndTotal, container }) => {
        const formatMemory = (halves: number) =>
          `${(unit[0] === "M" ? halves * 512 : halves / 2).toLocaleString(locale)}${isUnitInCell ? ` ${unit}` : ""}`;
        const table = [
          ["VM name", "vCPUs", isUnitInCell ? "RAM" : `RAM (${unit})`, "Notes"],
          ...sizes.map(([cores, halves], i) => [`vm ${i}`, `${cores}`, formatMemory(halves), "a, b; c"]),
        ].map((row) => order.map((i) => row[i]));
        const rows = hasTitleAndTotal ? [["VMs, as of March"], [], ...table, [], ["Total", "9", "9", "9"]] : table;
        const text = toCsv(
          rows.map((row) => row.map((cell) => `"${cell}"`)),
          locale === "en-US" ? "," : ";",
        );
        const content =
          container === "xlsx"
            ? createWorkbook({ Sheet1: rows })
            : Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, container);
        expect(sumUp(await read(content, "list.csv"))).toMatchObject({
          count: sizes.length,
          cores: sizes.reduce((sum, [cores]) => sum + cores, 0),
          memoryBytes: sizes.reduce((sum, [, halves]) => sum + halves * 512 * MIB, 0),
        });
      },
    );
    await fc.assert(property, { numRuns: 60 });
  });

  it("reads the example's hosts, VMs and counts, and what is off", async () => {
    const inventory = await read(readFileSync("scenarios/inventory/vms.csv", "utf8"));
    expect(sumUp(inventory)).toMatchObject({ count: 130, cores: 726, memoryBytes: 2444 * GIB });
    expect(sumUp(inventory, "hosts")).toMatchObject({ count: 6, cores: 192, memoryBytes: 3072 * GIB });
    expect(inventory.leftOut).toMatchObject([{ reason: "poweredOff", count: 3 }]);
  });

  it.each([
    ["list.csv", "Name,PowerState,NumCpu,CoresPerSocket,MemoryGB,VMHost\na,PoweredOn,8,2,1.600E+01,esx", "workloads"],
    ["list.csv", "Hostname,CPU,RAM\na,8,16 GB", "workloads"],
    ["list.csv", "Host,Sockets,Cores per socket,RAM\na,2,4,16 GB", "hosts"],
    ["nodes.csv", "Name,vCPUs,Memory\na,8000m,16Gi", "hosts"],
  ])("tells VMs from hosts in %s: %j", async (name, text, kind) => {
    expect(sumUp(await read(text, name), kind)).toMatchObject({ count: 1, cores: 8, memoryBytes: 16 * GIB });
  });

  it("says which unit it took for a column without one, and counts rows without a size", async () => {
    const inventory = await read("name,cpu,memory\na,2,8192\nb,,\nc,4,16384\n,6,24576");
    expect(sumUp(inventory)).toMatchObject({ count: 2, memoryBytes: 24 * GIB });
    expect(inventory).toMatchObject({
      leftOut: [{ reason: "noSize", count: 1 }],
      warnings: [expect.stringContaining("read as MB")],
    });
  });

  it.each(
    [
      ["name,vcpus,ram gb\na,four,8", /row 2, column B \("vcpus"\): "four" is not a number/],
      ["name,vcpus,ram gb\na,4,-8", /row 2, column C .*"-8" is not a number of 0 or more/],
      ["name;vcpus;ram gb\na;4;1.536", /row 2, column C .*can mean 1536 or 1.5360/],
      ["name,vcpus,ram gb\na,4,1,5", /row 2: has more cells than the header/],
      ["name,vcpus\na,4", /row 1: the header has no column such as "Memory/],
      ["name,cores,memory,price\na,64,1TB,$5", /--quotes/],
      ["name,vcpus,ram gb\n".repeat(200_001), /has 200,001 rows, but the limit is 200,000/],
    ].map(([text, message]) => ({ text, message })),
  )("is rejected with $message", async ({ text, message }) => {
    expect(await explain(read(text))).toMatch(message);
  });
});

describe("an export", () => {
  it("of RVTools reads alike as a workbook and as CSV files", async () => {
    const sheets = {
      ...RVTOOLS_SHEETS,
      vMemory: [
        ["VM", "Size MiB", "Consumed"],
        ["payroll-0", 32768, 1024],
      ],
      vCPU: [
        ["VM", "CPUs", "Overall"],
        ["payroll-0", 4, 3000],
      ],
    };
    const workbook = await read(createWorkbook(sheets));
    const files = Object.entries(sheets).map(([name, rows]) => toFile(toCsv(rows, ";"), `RVTools_tab${name}.csv`));
    // Each VM keeps its row for the rules of tiers, which read its cells as text.
    const withoutSource = ({ file: _, listedVms, ...inventory }) => ({
      ...inventory,
      listedVms: listedVms.map(({ row, ...vm }) => ({ ...vm, line: row.line, cells: row.cells.map(String) })),
    });
    expect(withoutSource(await parseCapacityFile(files))).toEqual(withoutSource(workbook));
    expect(sumUp(workbook)).toMatchObject({ count: 24, cores: 96, memoryBytes: 768 * GIB, storageBytes: 48 * GIB });
    expect(workbook).toMatchObject({ format: "RVTools", leftOut: [{ reason: "poweredOff" }, { reason: "template" }] });
    const [{ name, platform, hosts, workloads }] = workbook.clusters;
    expect([name, platform, hosts.length]).toEqual(["Prod", "vsphere", 3]);
    expect(hosts[0]).toMatchObject({ cores: 16, sockets: 2, memoryBytes: 512 * GIB });
    expect(workloads[0]).toMatchObject({ usedCores: 1.5, usedMemoryBytes: GIB });
    expect(workloads[1]).not.toHaveProperty("usedCores");
  });

  it("of Live Optics gives peaks, and keeps a host outside the clusters apart", async () => {
    const inventory = await read(
      createWorkbook({
        "ESX Hosts": [
          ["Host Name", "Cluster", "CPU Sockets", "CPU Cores", "Memory (KiB)"],
          ["h1", "A", 2, 32, 2 ** 28],
          ["h2", "", 1, 8, 2 ** 26],
        ],
        VMs: [
          ["VM Name", "Power State", "Virtual CPU", "Provisioned Memory (MiB)", "Host", "Cluster"],
          ["a", "poweredOn", 8, 4096, "h1", "A"],
          ["b", "poweredOn", 2, 2048, "h2", ""],
        ],
        "VM Performance": [
          ["VM Name", "Peak vCPU %", "Peak Memory (MiB)"],
          ["a", 25, 1024],
        ],
      }),
    );
    expect(inventory).toMatchObject({
      format: "Live Optics",
      clusters: [
        {
          name: "A",
          hosts: [{ cores: 32, memoryBytes: 256 * GIB }],
          workloads: [{ cores: 8, usedCores: 2, usedMemoryBytes: GIB }],
        },
        { name: "standalone h2", hosts: [{ cores: 8 }], workloads: [{ cores: 2 }] },
      ],
    });
  });

  it("is rejected with the sheet, row and column of a bad cell", async () => {
    const vHost = [...RVTOOLS_SHEETS.vHost, ["esx-4", "Prod", 2000, 2, 8, 16, "lots"]];
    expect(await explain(read(createWorkbook({ ...RVTOOLS_SHEETS, vHost })))).toMatch(
      /sheet "vHost", row 5, column G \("# Memory"\): "lots"/,
    );
  });

  it("is rejected if it is damaged or too large", async () => {
    const workbook = Buffer.from(createWorkbook(RVTOOLS_SHEETS));
    expect(await explain(read(workbook.subarray(0, 500)))).toMatch(/is damaged/);
    expect(await explain(read(createWorkbook({ a: '<row r="150000"><c r="XFD150000"><v>1</v></c></row>' })))).toMatch(
      /cells, but the limit/,
    );
    // The unpacked size of the first entry in the archive's directory.
    workbook.writeUInt32LE(300 * MIB, workbook.indexOf("PK\x01\x02") + 24);
    expect(await explain(read(workbook))).toMatch(/unpacks to 300 MiB, but the limit is 256 MiB|is damaged/);
  });

  it("of Proxmox counts a container without a CPU limit by its use", async () => {
    const guest = { node: "a", status: "running", maxmem: GIB, mem: MIB };
    const data = [
      { id: "node/a", type: "node", node: "a", maxcpu: 64, maxmem: 256 * GIB },
      { id: "node/b", type: "node", node: "b", status: "offline" },
      { ...guest, id: "qemu/1", type: "qemu", maxcpu: 4 },
      { ...guest, id: "lxc/2", type: "lxc", maxcpu: 64, cpu: 0.04 },
      { ...guest, id: "qemu/3", type: "qemu", maxcpu: 4, template: 1 },
    ];
    const inventory = await read(JSON.stringify(data), "resources.json");
    expect(sumUp(inventory)).toMatchObject({ count: 2, cores: 7 });
    expect(inventory.leftOut).toMatchObject([{ kind: "host", reason: "noSize" }, { reason: "template" }]);
  });

  it("of Kubernetes gives the same demand from controllers, from their pods, and from both", async () => {
    const spec = (cpu: string) => ({ containers: [{ name: "c", resources: { requests: { cpu, memory: "1Gi" } } }] });
    const node = (name: string, extra = {}) => ({
      kind: "Node",
      metadata: { name },
      spec: extra,
      status: { allocatable: { cpu: "8", memory: "32Gi", "nvidia.com/gpu": "2" } },
    });
    const pod = (name: string, kind: string, owner: string, cpu: string, nodeName: string) => ({
      kind: "Pod",
      metadata: { name, ownerReferences: [{ kind, name: owner }] },
      spec: { ...spec(cpu), nodeName },
    });
    const controllers = [
      { kind: "Deployment", metadata: { name: "web" }, spec: { replicas: 2, template: { spec: spec("1500m") } } },
      { kind: "DaemonSet", metadata: { name: "logs" }, spec: { template: { spec: spec("1") } } },
    ];
    const pods = ["a", "b"].flatMap((on) => [
      pod(`web-5d-${on}`, "ReplicaSet", "web-5d", "1500m", on),
      pod(`logs-${on}`, "DaemonSet", "logs", "1", on),
    ]);
    for (const objects of [controllers, pods, [...controllers, ...pods]]) {
      const items = [node("a"), node("b"), node("c", { unschedulable: true }), ...objects];
      const inventory = await read(JSON.stringify({ apiVersion: "v1", kind: "List", items }), "dump.json");
      expect(sumUp(inventory)).toMatchObject({ count: 2, cores: 3, memoryBytes: 2 * GIB });
      expect(sumUp(inventory, "hosts")).toMatchObject({ count: 2, cores: 16, gpus: 4 });
      expect(inventory.clusters[0].hostOverhead).toMatchObject({ cores: 1, memoryBytes: GIB });
    }
  });

  it("keeps unequal hosts unequal in its scenario, and has nothing for check", async () => {
    const files = { "a.csv": "type,count,cores,memory gb\nhost,2,16,128\nhost,1,32,256\nvm,4,2,8" };
    const { stdout } = await runHasim(["import", "a.csv", "--json"], files);
    expect(parse(JSON.parse(stdout).scenario).stack.pools.cluster.hosts).toEqual([
      { count: 2, cores: 16, memory: "128GiB" },
      { count: 1, cores: 32, memory: "256GiB" },
    ]);
    expect(await runHasim(["check", "a.csv"], files)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("hasim capacity a.csv"),
    });
  });

  it("is a stack for run and import, without the names of its VMs", async () => {
    const folder = createTempFolder();
    writeFileSync(join(folder, "export.xlsx"), createWorkbook(RVTOOLS_SHEETS));
    const imported = await runHasim(["import", "export.xlsx"], {}, folder);
    expect(imported.stdout).toMatch(/hosts: 3\n.*memory: 512GiB.*count: 24/s);
    expect(imported.stdout).not.toMatch(/payroll|esx-/);
    const { code, stderr } = await runHasim(["run", "export.xlsx", "--cluster", "prod", "--json"], {}, folder);
    expect([code, stderr]).toEqual([0, expect.stringContaining("Read 24 VMs")]);
  });
});

describe("a table of quotes", () => {
  it.each([
    ["Support per quarter", "300"],
    ["Quarterly support", "300"],
    ["Support", "$100 per month"],
    ["Support", "$300/quarter"],
    ["Support (3 years)", "3600"],
  ])("converts %s of %s to a year", async (header, cell) => {
    const [quote] = await parseQuotesFile(toFile(`Model,Cores,RAM (GB),Price,${header}\nbig,32,512,$20000,${cell}`));
    expect(quote.supportPerYear.amount).toBe(1200);
  });

  it("reads the same hosts in American and in European notation", async () => {
    const american =
      'Model,Cores,RAM,Storage,Price,Power,Support (3 years)\nbig,2x32,1TB,8 x 3.84TB,"$34,500",0.8 kW,"6,000"';
    const european =
      "Angebot 2026\nPreis (€);Name;CPUs;Cores per CPU;RAM GB;SSD TB;Watts;Support\n34.500;big;2;32;1024;30,72;800;2k/y";
    for (const [text, currency] of [
      [american, "USD"],
      [european, "EUR"],
    ])
      expect(await parseQuotesFile(toFile(text))).toEqual([
        {
          name: "big",
          cores: 64,
          sockets: 2,
          memoryBytes: 1024 * GIB,
          gpus: 0,
          storageBytes: 30.72e12,
          disks: text === american ? 8 : undefined,
          watts: 800,
          price: { amount: 34500, currency },
          supportPerYear: { amount: 2000, currency },
        },
      ]);
  });

  it.each([
    ["name,cores,memory,price\na,8,64GB,$5\nb,8,64GB,€5", /row 3, column D .*is not in USD/],
    ["name,cores,memory,price\na,8,64GB,", /row 2, column D .*is no price/],
    ["name,cores,memory,price,license per core\na,8,64GB,5,350", /column E .*is not understood/],
  ])("rejects %j", async (text, message) => {
    expect(await explain(parseQuotesFile(toFile(text)))).toMatch(message);
  });
});

describe("a history of load", () => {
  const START = 1704067200;
  const createHistory = (header: string, days: number, load: (day: number) => number) =>
    toCsv([["time", header], ...Array.from({ length: days }, (_, day) => [START + day * DAY, load(day)])]);

  it("takes its unit from the header or the flag, and otherwise asks", async () => {
    const history = (header: string) => createHistory(header, 3, (day) => 43200 * day);
    expect((await read(history("requests"))).peak).toBe(1);
    expect((await read(history("requests/min"))).peak).toBe(1440);
    expect((await read(history("value"), undefined, "/s")).peak).toBe(86400);
    expect(await explain(read(history("value")))).toMatch(/peak of 1\/s, or rates.*--load-unit count/);
  });

  it("finds the growth despite seasons and spikes, and none in a short history", async () => {
    const seasonal = (day: number) =>
      100 * 1.3 ** (day / 365.25) * (2 + Math.sin((day / 365.25) * 2 * Math.PI)) * (day === 400 ? 9 : 1);
    expect((await read(createHistory("rps", 730, seasonal))).growthPerYear).toBeCloseTo(0.3, 1.5);
    expect((await read(createHistory("rps", 200, (day) => 1.5 ** (day / 365.25)))).growthPerYear).toBeCloseTo(0.5, 6);
    expect((await read(createHistory("rps", 60, seasonal))).growthPerYear).toBeUndefined();
  });

  it("adds up the series of a Prometheus counter, across a restart", async () => {
    const series = (...counts: number[]) => ({
      metric: { __name__: "http_requests_total" },
      values: counts.map((count, i) => [START + 60 * i, `${count}`]),
    });
    const text = JSON.stringify({
      data: { resultType: "matrix", result: [series(0, 600, 1200), series(9000, 9060, 300)] },
    });
    expect(await read(text, "range.json")).toMatchObject({ peak: 15, mean: 13, samples: 2 });
  });
});

describe("a real file", { tags: "samples" }, () => {
  const readSample = (name: string, unit?: string) =>
    read(readFileSync(join(process.env.HASIM_SAMPLES!, "inventory", name)), name, unit);

  it.each([
    [
      "rvtools-805-vms.xlsx",
      { count: 763, cores: 2629, memoryBytes: 10420492 * MIB, storageBytes: 124354895 * MIB },
      { count: 34, cores: 528, memoryBytes: 15006368 * MIB },
    ],
    [
      "rvtools-three-vms.xlsx",
      { count: 2, cores: 6, memoryBytes: 24576 * MIB },
      { count: 2, cores: 32, memoryBytes: 0 },
    ],
    [
      "proxmox-cluster-resources.json",
      { count: 1, cores: 2, memoryBytes: 2 * GIB },
      { count: 1, cores: 72, memoryBytes: 540883783680 },
    ],
    ["gpu-cluster-nodes.csv", { count: 0 }, { count: 1523, cores: 125514, memoryBytes: 612028416 * MIB, gpus: 6212 }],
  ])("%s has its known totals", async (name, workloads, hosts) => {
    const inventory = await readSample(name);
    expect([sumUp(inventory), sumUp(inventory, "hosts")]).toMatchObject([workloads, hosts]);
  });

  it("of request counts has its known peak", async () => {
    expect(await readSample("load-balancer-requests.csv", "count")).toMatchObject({
      samples: 4032,
      peak: 656 / 300,
      p95: 170 / 300,
    });
  });
});
