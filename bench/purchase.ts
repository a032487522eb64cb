import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

import { range } from "../src/kernel/collections.js";
import { createWorkbook } from "../test/importers/inventory/workbook.js";
import { measureInRounds, measureNodeProcess, median } from "./measure.js";

/*
 * Measures the CPU time of `capacity` on RVTools workbooks, with five quotes over five years, and on a year of load, and
 * that of their recovery in five tiers, against that of `run --arch n+1 --nodes 6`. `npm run bench -- purchase FILE FLAGS…` also measures `capacity` and `run` on an inventory of your own.
 */
const QUOTES = `Name,Sockets,Cores,Memory (GB),Price,Power (W),Support per year
a,2,32,512,$18000,450,$1200
b,1,64,768,$27500,560,$1800
c,2,64,1024,$34000,700,$2200
d,2,96,1536,$52000,950,$3300
e,2,128,2048,$71000,1200,$4400
`;
const TIERS = `Tier,Match,RTO,RPO,Downtime cost,After
Core,Name=*01,1h,15m,,
ERP,Name=*2,4h,15m,$9000/h,Core
Web,Name=*3,12h,24h,$1000/h,Core
Apps,Name=*4;*5,2d,24h,$500/h,ERP
Other,*,5d,48h,$200/h,Core
`;
const VCPUS = [1, 2, 2, 2, 2, 4, 4, 4, 4, 6, 8, 8, 16];
const GIB_PER_VCPU = [1, 2, 2, 3, 4, 4, 4, 5, 6, 8, 12];

/** Generates an export of one cluster. Its VMs have dozens of sizes, and no two have the same disk. */
function generateWorkbook(vms: number): Uint8Array {
  const unread = range(16).map((i) => `Column ${i}`);
  const describeVm = (i: number) => {
    const vcpus = VCPUS[i % VCPUS.length]!;
    const sizes = [vcpus, 1024 * vcpus * GIB_PER_VCPU[i % GIB_PER_VCPU.length]!, 20_000 + ((i * 7919) % 300_007)];
    return [`vm-${i}`, i % 20 === 0 ? "poweredOff" : "poweredOn", "False", ...sizes, "Prod", ...unread];
  };
  return createWorkbook({
    vInfo: [
      ["VM", "Powerstate", "Template", "CPUs", "Memory", "In Use MiB", "Cluster", ...unread],
      ...range(vms).map(describeVm),
    ],
    vHost: [
      ["Host", "Cluster", "# CPU", "Cores per CPU", "# Cores", "# Memory"],
      ...range(Math.ceil(vms / 24)).map((i) => [`esx-${i}`, "Prod", 2, 16, 32, 524_288]),
    ],
  });
}

const hasim = resolve(import.meta.dirname, "../../../dist/bin/hasim.js");
const folder = mkdtempSync(join(tmpdir(), "hasim-purchase-"));
writeFileSync(join(folder, "quotes.csv"), QUOTES);
for (const vms of [805, 8050]) writeFileSync(join(folder, `${vms}-vms.xlsx`), generateWorkbook(vms));
writeFileSync(join(folder, "tiers.csv"), TIERS);
const [own, ...flags] = process.argv.slice(2);
const inputs = [["805-vms.xlsx"], ["805-vms.xlsx", "--report", "purchase.html"], ["8050-vms.xlsx"]];
if (own) inputs.push([resolve(own), ...flags]);
const PLAN = ["--quotes", "quotes.csv", "--growth", "10%", "--horizon", "5y"];
const minutes = range(365 * 1440).map(
  (i) => `${new Date(6e4 * i + 1.8e12).toISOString()},${1000 + (i % 1440) + i / 2000}`,
);
writeFileSync(join(folder, "year.csv"), `Time,requests/s\n${minutes.join("\n")}`);
const commands = [
  ["run", "--arch", "n+1", "--nodes", "6"],
  ...inputs.map((input) => ["capacity", ...input, ...PLAN]),
  ["capacity", "year.csv", "--capacity-per-node", "500/s", "--availability", "99.5%"],
  ...inputs
    .filter((input) => !input.includes("--report"))
    .map(([file]) => ["plan", file!, "--tiers", "tiers.csv", "--restore-rate", "500MB/s"]),
  ...(own ? [["run", resolve(own), ...flags]] : []),
];

const peaks = commands.map(() => 0);
const [reference, ...plans] = measureInRounds(
  commands.map((command, i) => () => {
    const { status, stderr, cpu, peakMegabytes } = measureNodeProcess([hasim, ...command, "--workers", "1"], folder);
    if (status !== 0 && status !== 1) throw new Error(`hasim ${command.join(" ")} ended with ${status}:\n${stderr}`);
    peaks[i] = Math.max(peaks[i]!, peakMegabytes);
    return cpu;
  }),
  3,
);
rmSync(folder, { recursive: true });
console.log(`The reference takes ${median(reference!).toFixed(2)} CPU seconds.`);
for (const [i, seconds] of plans.entries()) {
  const multiple = median(seconds!.map((cpu, round) => cpu / reference![round]!));
  console.log(`${commands[i + 1]!.join(" ")}: ${multiple.toFixed(1)}x, ${peaks[i + 1]!.toFixed(0)} MB`);
}
