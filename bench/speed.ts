import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { maxBy } from "../src/kernel/collections.js";
import { splitCommand } from "../test/corpus/questions.js";
import { samplePlanCommands } from "../test/corpus/systems.js";
import { MAIN_JOB, measureNodeProcess, median } from "./measure.js";

/*
 * `npm run bench -- speed` measures the CPU time of default screens as multiples of the main job. Every command runs in a fresh
 * process, between two runs of the main job.
 *
 *   --baseline FILE   the bin/hasim.js of another build, whose main job is the unit. Each command then runs in both builds
 *   --count N         the number of plans from the corpus. Default: 16
 *   --rounds N        the runs of each named command. Default: 3
 */
const { values: flags } = parseArgs({
  options: {
    baseline: { type: "string" },
    count: { type: "string", default: "16" },
    rounds: { type: "string", default: "3" },
  },
});

const FLEET = "plan --prices cloud --state stateless --demand 8000/s --capacity-per-node 500/s";
const COMMANDS = [
  MAIN_JOB,
  "compare --arch single,backup-and-restore,active-passive,n+1 --services 5",
  "plan --rto node=1m,site=4h --rpo 5m --survive site --data-size 4TB",
  "plan --rto 5m --rpo 1m --downtime-cost $8000/h",
  "plan --environment cloud --max-sites 3 --availability 99.95% --rto 5m --rpo 1m --downtime-cost $12000/h",
  `${FLEET} --rto 4h`,
  `${FLEET} --availability 99.99%`,
  `${FLEET} --rto 5m --max-sites 2`,
  "plan --survive site,ransomware --rto 1h --rpo 15m --data-size 4TB",
  "plan --gpus 1024 --mtbf 1y",
  "drill --arch backup-and-restore --data-size 51TB",
  "run --arch active-active --nodes 300 --state stateful",
  // The slowest of ordinary commands.
  "drill --arch n+1 --nodes 6 --sites 2 --fencing yes --quorum none --partitions 4/y,2h --fault all",
  "run --arch active-active --nodes 500 --need 450 --state stateless --zones 3",
  "run --gpus 8192 --mtbf 1y",
  "capacity --demand 3600/s --capacity-per-node 1000/s --growth 20% --horizon 3y --availability 99.99% --zones 3",
  "plan --gpus 8192 --mtbf 1y",
  "plan --rto 4h --downtime-cost $12000/h --draw map --chart m.svg",
  "plan --survive site,ransomware --rto node=5m,site=4h,ransomware=14d --rpo 15m --data-size 4TB",
  "plan --survive ransomware --rto 20d --availability 99.5% --budget $60k/y --json",
];

const hasim = resolve(import.meta.dirname, "../../../bin/hasim.js");
const baseline = resolve(flags.baseline ?? hasim);
const scratch = mkdtempSync(join(tmpdir(), "hasim-speed-"));

function run(program: string, command: string) {
  const usage = measureNodeProcess([program, ...splitCommand(command)], scratch);
  if (usage.status !== 0 && usage.status !== 1)
    throw new Error(`${command} ended with ${usage.status}:\n${usage.stderr}`);
  return { ...usage, total: usage.cpu + usage.systemCpu };
}

const units: number[] = [];

function measure(command: string) {
  units.push(run(baseline, MAIN_JOB).total);
  const { total, cpuToFirstOutput, peakMegabytes } = run(hasim, command);
  units.push(run(baseline, MAIN_JOB).total);
  const unit = (units.at(-2)! + units.at(-1)!) / 2;
  const ratio = flags.baseline ? total / run(baseline, command).total : 1;
  return { table: cpuToFirstOutput / unit, screen: total / unit, ratio, peakMegabytes };
}

type Measurement = ReturnType<typeof measure>;

function printRow(name: string, measurements: readonly Measurement[], summarize: (values: number[]) => number): void {
  const read = (key: keyof Measurement) => summarize(measurements.map((one) => one[key]));
  console.log(
    `| ${name} | ${read("table").toFixed(1)} | ${read("screen").toFixed(1)} | ${read("ratio").toFixed(2)} | ${read("peakMegabytes").toFixed(0)} MB |`,
  );
}

console.log("| `hasim` | To the table | To the end | Ratio to the baseline | Peak memory |\n|---|--:|--:|--:|--:|");
for (const command of COMMANDS)
  printRow(
    `\`${command}\``,
    Array.from({ length: Number(flags.rounds) }, () => measure(command)),
    median,
  );

const plans = samplePlanCommands(Number(flags.count)).map((command) => {
  const measurement = measure(command);
  console.error(`${measurement.table.toFixed(1)} ${measurement.screen.toFixed(1)} ${command}`);
  return measurement;
});
printRow(`The median of ${plans.length} plans of the corpus`, plans, median);
printRow("The slowest", [maxBy(plans, ({ screen }) => screen)], median);
console.log(`\nNo question takes more than ${Math.max(...plans.map((one) => one.peakMegabytes)).toFixed(0)} MB.`);
console.log(
  `\nThe unit is ${median(units).toFixed(2)}s (${Math.min(...units).toFixed(2)}s to ${Math.max(...units).toFixed(2)}s).`,
);
rmSync(scratch, { recursive: true });
