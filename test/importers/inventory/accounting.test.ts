// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { planPurchase } from "../../../src/api/capacityAndTrace.js";
import { parseCapacityFile, parseQuotesFile } from "../../../src/api/capacityInputs.js";
import { runHasim } from "../../cli/runCli.js";
import { DAY, explain, GIB, MIB, read, sumUp, toCsv, toFile } from "./readerHelpers.js";
import { createWorkbook, RVTOOLS_SHEETS } from "./workbook.js";

const listWarnings = ({ warnings, rowWarnings = [] }) => [...warnings, ...rowWarnings].join("\n");
const readWith = (text: string, columns: string) => read(text, undefined, undefined, columns);

describe("an inventory", () => {
  it("has the same totals however it is written, or a warning that names the column", async () => {
    const groups = fc.array(
      fc.tuple(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 1, max: 32 }), fc.integer({ min: 1, max: 1500 })),
      { minLength: 2, maxLength: 6 },
    );
    const form = fc.record({
      count: fc.constantFrom(
        undefined,
        "Qty",
        "Number of VMs",
        "# VMs",
        "VM count",
        "Servers",
        "Stückzahl",
        "How many",
      ),
      hasTotalColumns: fc.boolean(),
      total: fc.constantFrom(undefined, "", "Total", "Total (all)", "Sum", "Production total"),
      isTotalFirst: fc.boolean(),
      container: fc.constantFrom("en-US", "de-DE", "xlsx"),
    });
    const property = fc.asyncProperty(
      groups,
      form,
      async (sizes, { count, hasTotalColumns, total, isTotalFirst, container }) => {
        const [vms, cores, gib] = [() => 1, ([, c]) => c, ([, , m]) => m].map((get) =>
          sizes.reduce((sum, size) => sum + size[0] * get(size), 0),
        );
        const isSummed = hasTotalColumns && count !== undefined;
        const toRow = (name: string, n: number, c: number, m: number) => [
          name,
          ...(count ? [n] : []),
          c,
          container === "xlsx"
            ? { value: m, format: '#,##0\\ "GB"' }
            : `"${m.toLocaleString(container, { minimumFractionDigits: 1 })} GB"`,
        ];
        const body = sizes.flatMap(([n, c, m], i) =>
          count
            ? [toRow(`app ${i}`, n, isSummed ? n * c : c, isSummed ? n * m : m)]
            : Array.from({ length: n }, (_, j) => toRow(`app ${i}.${j}`, 1, c, m)),
        );
        const footer = total === undefined ? [] : [toRow(total, vms, cores, gib)];
        const header = [
          "Name",
          ...(count ? [count] : []),
          ...(isSummed ? ["Total vCPUs", "Total RAM"] : ["vCPUs", "RAM"]),
        ];
        const rows = [header, ...(isTotalFirst ? [...footer, ...body] : [...body, ...footer])];
        const content =
          container === "xlsx" ? createWorkbook({ List: rows }) : toCsv(rows, container === "de-DE" ? ";" : ",");
        const isUnknown = ["Stückzahl", "How many"].includes(count);
        if (isUnknown && sizes.some(([n]) => n > 3)) expect(listWarnings(await read(content))).toContain(`"${count}"`);
        const inventory = await read(content, undefined, undefined, isUnknown ? `count=${count}` : undefined);
        expect(sumUp(inventory)).toMatchObject({ count: vms, cores, memoryBytes: gib * GIB });
        expect(inventory.skippedRows.totals).toBe(footer.length);
      },
    );
    await fc.assert(property, { numRuns: 40 });
  });

  it.each([
    ["a,2,8\nsum,4,16\nBilling Total,4,16", 10, 0, ""],
    ["a,2,8\nb,4,16\nWeb Total,6,24\nc,1,4\nd,2,4\nDB Total,3,8\nGrand Total,9,32", 9, 3, ""],
    ["Web total,6,24\na,2,8\nb,4,16\nDB total,3,8\nc,1,4\nd,2,4", 9, 2, ""],
    ["a,2,8\nb,4,16\nestate,6,24", 12, 0, 'Row 4 of list.csv ("estate") was counted, but is the sum'],
    ["a,2,8\nb,4,16\nTotal,60,240", 6, 1, "do not add up to it"],
    ["a,2,8\nb,4,16\n,60,240", 66, 0, "Row 4 of list.csv was counted, but looks like a total"],
    ["a,2,8\nb,4,16\na,2,8\nb,4,16", 6, 0, 'Rows 2 and 4 of list.csv list "a", and 1 more VM'],
  ])("with the rows %j has %i vCPUs and %i totals", async (rows, cores, totals, warning) => {
    const inventory = await read(`Name,vCPUs,RAM GB\n${rows}`);
    expect([sumUp(inventory).cores, inventory.skippedRows.totals]).toEqual([cores, totals]);
    expect(listWarnings(inventory)).toEqual(warning && expect.stringContaining(warning));
  });

  it("names a rival apart from the other unused columns, and none that an export always has", async () => {
    const text =
      "No.,Name,vCPUs,RAM GB,VLAN ID,IP,Cost,Planned RAM\n1,a,2,8,40,10.100.100.101,90,16\n2,b,3,8,41,10.0.0.2,95,32";
    const unused = expect.stringMatching(/^Columns "No.", "VLAN ID", "IP" and "Cost" of/);
    expect((await read(text)).warnings).toEqual([expect.stringContaining("--columns memory='Planned RAM'"), unused]);
    expect((await readWith(text, "ignore=Planned RAM")).warnings).toEqual([unused]);
    expect(sumUp(await readWith(text, "memory=planned ram (MB)")).memoryBytes).toBe(48 * MIB);
    expect(await explain(readWith(text, "memory=Planed RAM"))).toMatch(/--columns.*Planned RAM/s);
    expect((await read(createWorkbook(RVTOOLS_SHEETS))).warnings).toEqual([]);
  });

  it.each([
    [{ value: 0.5, format: "0%" }, 24, false],
    ["50%", 24, false],
    [50, { value: 24576, format: '0 "MB"' }, false],
    [0.5, "24 GB", true],
  ])("reads a use of %j and %j as half of the CPUs and 24 GiB", async (cpu, memory, isInDoubt) => {
    const rows = [
      ["Name", "vCPUs", "Memory", "CPU %", "Used memory"],
      ["a", 8, "32 GB", cpu, memory],
    ];
    const inventory = await read(createWorkbook({ List: rows }));
    expect(inventory.clusters[0].workloads[0]).toMatchObject({ usedCores: 4, usedMemoryBytes: 24 * GIB });
    expect(listWarnings(inventory).includes('"CPU %"')).toBe(isInDoubt);
  });

  it.each([[{ error: "#REF!" }], [{ formula: "B2*4" }]])("rejects the cell %j", async (cell) => {
    const workbook = createWorkbook({
      List: [
        ["Name", "vCPUs", "RAM GB"],
        ["a", 2, 8],
        ["b", 2, cell],
      ],
    });
    expect(await explain(read(workbook))).toMatch(/row 3, column C/);
  });

  it("reads RVTools' database names, and keeps the clusters of two vCenters apart", async () => {
    const inventory = await read(
      createWorkbook({
        vInfo: [
          [
            "vInfoVMName",
            "vInfoPowerstate",
            "vInfoCPUs",
            "vInfoMemory",
            "vInfoCluster",
            "vInfoHost",
            "vInfoVISDKServer",
          ],
          ["a", "poweredOn", 4, 16384, "Prod", "h1", "east"],
          ["b", "poweredOn", 2, 8192, "Prod", "h2", "west"],
        ],
        vHost: [
          ["vHostName", "vHostCluster", "vHostNumCpu", "vHostNumCpuCores", "vHostMemorySize", "vHostVISDKServer"],
          ["h1", "Prod", 2, 16, 262144, "east"],
          ["h2", "Prod", 2, 32, 262144, "west"],
        ],
      }),
    );
    expect(inventory.clusters).toMatchObject([
      {
        name: "east/Prod",
        hosts: [{ cores: 16, sockets: 2, memoryBytes: 256 * GIB }],
        workloads: [{ memoryBytes: 16 * GIB }],
      },
      { name: "west/Prod", hosts: [{ cores: 32 }], workloads: [{ cores: 2 }] },
    ]);
  });

  it("divides sums, leaves out what is retired, and names a state that it does not know", async () => {
    const inventory = await read(
      "Name,VMs,vCPU (sum),RAM GB (sum),Status\na,10,40,160,Planned\nb,5,10,20,Decommissioned",
    );
    expect(sumUp(inventory)).toMatchObject({ count: 10, cores: 40, memoryBytes: 160 * GIB });
    expect(inventory.warnings).toEqual([expect.stringContaining('"Planned"')]);
  });

  it("says that a row without a count counts once", async () => {
    const inventory = await read("Name,Qty,vCPUs,RAM GB\na,10,4,16\nb,tbd,2,8");
    expect([sumUp(inventory).count, inventory.warnings]).toEqual([11, [expect.stringContaining("Row 3")]]);
  });

  it("counts shares of GPUs", async () => {
    expect(
      sumUp(await read("name,cpu_milli,memory_mib,num_gpu,gpu_milli,count\na,500,1024,1,500,6\nb,500,1024,2,1000,1"))
        .gpus,
    ).toBe(5);
  });

  it("shares --columns with the quotes, and shows each column with --details", async () => {
    const files = {
      "vms.csv": "App,Seats,vCPUs,RAM GB\nweb,200,8,32",
      "q.csv": "Vendor,Model,Cores,RAM GB,Ours\nAcme,R1,64,1024,34000",
    };
    const args = [
      "capacity",
      "vms.csv",
      "--quotes",
      "q.csv",
      "--columns",
      "count=Seats",
      "--columns",
      "price=Ours",
      "--details",
    ];
    const { stdout } = await runHasim(args, files);
    // 1,600 vCPUs at 64 × 0.94 × 4 × 90% a host are 7.4 hosts, and one is spare.
    expect(stdout).toContain('Buy 9 hosts of "Acme R1" now for $306,000');
    expect(stdout).toMatch(/Seats +count.*RAM GB +memory +GB.*Ours +price +USD/s);
  });
});

describe("a quote", () => {
  const readQuote = async (content) => (await parseQuotesFile(toFile(content)))[0];

  it.each([
    [{ value: 24000, format: '#,##0\\ "€"' }, "EUR"],
    [{ value: 24000, format: "[$£-809]#,##0" }, "GBP"],
    [{ value: 24000, format: '_("$"* #,##0_);_("$"* \\(#,##0\\)' }, "USD"],
    [{ value: 24000, format: '0.0,"k"' }, "USD"],
  ])("takes its currency from the format of %j", async (price, currency) => {
    const rows = [
      ["Name", "Cores", "RAM GB", "Price", "Support per year"],
      ["A", 48, 768, price, { value: 0.18, format: "0%" }],
    ];
    expect(await readQuote(createWorkbook({ Quotes: rows }))).toMatchObject({
      price: { amount: 24000, currency },
      supportPerYear: { amount: 4320, currency },
    });
  });

  it("decides the decimal mark by column", async () => {
    const text = "Name;Cores;RAM GB;SSD TB;Price\nA;48;1.024;7.68;24.000 €";
    expect(await readQuote(text)).toMatchObject({
      price: { amount: 24000 },
      storageBytes: 7.68e12,
      warnings: [expect.stringMatching(/"RAM GB".*just over 1/), expect.stringMatching(/"RAM GB".*far less/)],
    });
  });

  it.each([
    ["List price,Quoted price", "40000,24000", undefined],
    ["List price,Discount", "40000,40%", undefined],
    ["Qty,Total price", "4,96000", undefined],
    ["Price (kEUR)", "24", undefined],
    ["List price,Net price", "24000,", "only a list price"],
    ["Price,Discount", "24000,40%", '"Discount"'],
  ])("costs 24,000 with %s of %s", async (header, cells, warning) => {
    const { price, warnings } = await readQuote(`Name,Cores,RAM GB,${header}\nA,48,768,${cells}`);
    expect(price).toEqual({ amount: 24000, currency: header.includes("EUR") ? "EUR" : "USD" });
    expect(warnings).toEqual(warning && [expect.stringContaining(warning)]);
  });

  it("is in doubt if no server is that cheap", async () => {
    expect((await readQuote("Name,Cores,RAM GB,Price\nA,48,768,420")).warnings[0]).toContain("rent");
  });

  it.each(["Price\nA,48,768,$2.125/h", "USD per hour\nA,48,768,2.125", "Price,Billing\nA,48,768,2.125,per hour"])(
    "is rented if it says %j",
    async (text) => {
      expect(await readQuote(`Name,Cores,RAM GB,${text}`)).toMatchObject({
        price: { amount: 0 },
        rentPerYear: { amount: 2.125 * 8766 },
      });
    },
  );
});

describe("a load", () => {
  const START = 1_800_000_000;
  const formatTime = (seconds: number) =>
    new Date(1000 * (START + seconds)).toISOString().slice(0, 19).replace("T", " ");

  it("has the same peak long or wide, in any unit, with a total and with uneven times", async () => {
    const loads = fc.integer({ min: 1, max: 4 }).chain((servers) =>
      fc.array(fc.array(fc.integer({ min: 1, max: 2000 }), { minLength: servers, maxLength: servers }), {
        minLength: 3,
        maxLength: 12,
      }),
    );
    const form = fc.record({
      isWide: fc.boolean(),
      hasTotal: fc.boolean(),
      offset: fc.constantFrom(0, 2, 45),
      label: fc.constantFrom("api-", "10.0.0.", "10.100.100.10", ""),
      unit: fc.constantFrom(
        ["rps", 1, ""],
        ["requests", 300, ""],
        ["requests", 1, " req/s"],
        ["requests/min", 60, ""],
        ["rps", 60, " rpm"],
      ),
    });
    const property = fc.asyncProperty(
      loads,
      form,
      async (samples, { isWide, hasTotal, offset, label, unit: [header, scale, suffix] }) => {
        const totals = samples.map((row) => row.reduce((sum, value) => sum + value));
        const names = [...samples[0].map((_, i) => `${label}${i + 1}`), ...(hasTotal ? ["Total"] : [])];
        const cells = samples.map((row, t) =>
          [...row, ...(hasTotal ? [totals[t]] : [])].map((value) => `${value * scale}${suffix}`),
        );
        const rows = isWide
          ? [
              ["Time", ...names.map((name) => `${name} ${header === "requests" ? "count" : header}`)],
              ...cells.map((row, t) => [formatTime(300 * t), ...row]),
            ]
          : [
              ["time", "server", header],
              ...cells.flatMap((row, t) => row.map((cell, i) => [formatTime(300 * t + offset * i), names[i], cell])),
            ];
        expect((await read(toCsv(rows))).peak).toBeCloseTo(Math.max(...totals), 6);
      },
    );
    await fc.assert(property, { numRuns: 50 });
  });

  it("matches whole words, and reads Grafana's prefixes", async () => {
    const history = (header: string, value: string) =>
      `"Time","${header}"\n${formatTime(0)},600 req/s\n${formatTime(60)},${value}`;
    expect((await read(history("Requests", "1.03K req/s"))).peak).toBe(1030);
    expect(await explain(read(history("account-service", "5").replace(" req/s", "")))).toMatch(
      /"account-service".*--load-unit/,
    );
  });

  it("counts the rows that are no samples", async () => {
    const text = `time,rps\n${formatTime(0)},5\n# restarted\n${formatTime(60)},6\nTotal,11`;
    expect(await read(text)).toMatchObject({ samples: 2, peak: 6, skippedRows: { totals: 1, remarks: 1 } });
  });

  it("asks which of several statistics is meant", async () => {
    const text = `time,avg rps,max rps\n${formatTime(0)},5,9\n${formatTime(60)},6,12`;
    expect(await explain(read(text))).toContain("--columns load='max rps'");
    expect((await readWith(text, "load=max rps")).peak).toBe(12);
  });

  it("takes the rate of a counter that sum() has left without a name", async () => {
    const values = [0, 30_000, 90_000].map((count, i) => [START + 60 * i, `${1e9 + count}`]);
    const text = JSON.stringify({ data: { resultType: "matrix", result: [{ metric: {}, values }] } });
    expect(await read(text, "range.json")).toMatchObject({ peak: 1000, doubts: [expect.stringContaining("counter")] });
  });

  it("can cover a year by the minute", async () => {
    const rows = Array.from({ length: 365 * 1440 }, (_, i) => `${START + 60 * i},${i === 400_000 ? 900 : 100}`);
    expect(await read(`time,rps\n${rows.join("\n")}`)).toMatchObject({
      samples: 525_600,
      peak: 900,
      end: START + 365 * DAY - 60,
    });
  });
});

describe("what a file says about today", () => {
  const exportOf = (vms: number, hosts: (string | number)[][]) =>
    createWorkbook({
      vInfo: RVTOOLS_SHEETS.vInfo.slice(0, vms + 1),
      vHost: [
        ["Host", "Cluster", "# Cores", "# Memory", "in Maintenance Mode", "CPU usage %", "Memory usage %", "# VMs"],
        ...hosts.map((row, i) => [`esx-${i + 1}`, "Prod", 32, 524288, ...row]),
      ],
    });
  const plan = async (content, ...flags: string[]) => {
    return planPurchase(
      await parseCapacityFile(toFile(content)),
      {},
      Object.fromEntries(flags.map((flag) => [flag, true])),
    );
  };

  it("counts the VMs that only the hosts report", async () => {
    const { clusters, warnings } = await plan(exportOf(2, Array(6).fill(["False", 20, 90, 15])));
    // 5.4 hosts are in use, and each offers 94% × 90%.
    expect(clusters[0].today).toMatchObject({ hasSpare: false, hostsNeeded: 7 + 1, limit: "memory" });
    expect(warnings[0].text).toContain("report 90 VMs");
  });

  it("leaves out a host in maintenance", async () => {
    const hosts = (state: string) => [
      ["False", 20, 70, 12],
      ["False", 20, 70, 12],
      [state, 0, 1, 0],
    ];
    const checks = await Promise.all(["False", "True"].map((state) => plan(exportOf(24, hosts(state)))));
    expect(checks.map(({ clusters }) => clusters[0].today.hasSpare)).toEqual([true, false]);
  });

  it("lowers the assumed ratio if the hosts' CPUs are busier", async () => {
    // 96 vCPUs keep 72 of 96 cores busy.
    const { density, clusters } = await plan(exportOf(24, Array(3).fill(["False", 75, 50, 8])));
    expect([density.assumed, clusters[0].today.hasSpare]).toEqual([1.33, false]);
  });

  it("does not add up peaks beyond what the hosts delivered", async () => {
    const text = "Type,Count,vCPUs,RAM GB,Peak CPU %,Average CPU %\nhost,5,32,512,,\nvm,150,4,8,70,10";
    // Five full hosts take 5 / (94% × 90%) = 5.9, and one is spare.
    expect((await plan(text, "measuredUse")).purchase.hosts).toBe(7);
  });

  const node = (name: string, ready = "True") => ({
    kind: "Node",
    metadata: { name },
    status: { allocatable: { cpu: "16", memory: "64Gi", pods: "30" }, conditions: [{ type: "Ready", status: ready }] },
  });
  const podSpec = (cpu?: string) => ({ containers: [{ name: "c", resources: cpu && { requests: { cpu } } }] });
  const deployment = (replicas: number, cpu?: string) => ({
    kind: "Deployment",
    metadata: { name: "web" },
    spec: { replicas, template: { spec: podSpec(cpu) } },
  });
  const dump = (...items: object[]) => JSON.stringify({ apiVersion: "v1", kind: "List", items });

  it("takes the requests of live pods, and no node that is not ready", async () => {
    const pod = {
      kind: "Pod",
      metadata: { name: "web-1a-x", ownerReferences: [{ kind: "ReplicaSet", name: "web-1a" }] },
      spec: { ...podSpec("2"), nodeName: "a" },
      status: { phase: "Running" },
    };
    const inventory = await read(dump(node("a"), node("b", "Unknown"), deployment(3, "100m"), pod), "dump.json");
    expect([sumUp(inventory).cores, sumUp(inventory, "hosts").count]).toEqual([6, 1]);
  });

  it.each([
    [60, "10m", 3],
    [61, "10m", 4],
    [61, undefined, 4],
  ])("fits %i pods of %s CPU on %i nodes of 30, without a ceiling", async (pods, cpu, hosts) => {
    const { purchase } = planPurchase(
      await read(dump(node("a"), node("b"), node("c"), deployment(pods, cpu)), "dump.json"),
    );
    expect(purchase).toMatchObject({ hosts, isLimitedByPods: true });
  });

  it("leaves out a Proxmox node that is offline", async () => {
    const data = ["online", "offline"].map((status) => ({
      id: `node/${status}`,
      type: "node",
      node: status,
      status,
      maxcpu: 8,
      maxmem: GIB,
    }));
    expect(sumUp(await read(JSON.stringify(data), "resources.json"), "hosts").count).toBe(1);
  });
});
