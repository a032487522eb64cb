import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

import { type RequestSettings, resolveRequestPolicy } from "../src/cluster/workload/requestPolicy.js";
import { range, sumBy } from "../src/kernel/collections.js";
import { RequestSimulator } from "../src/study/requests/requestSimulator.js";
import { ABSENT_BACKEND, HEALTHY_BACKEND } from "../src/study/requests/servingTimeline.js";
import { measureCpuSeconds, measureInRounds, measureNodeProcess, median, timeProcess } from "./measure.js";

/*
 * Measures the request simulator on ten cases of 20 runs each, and the CPU time of drills against that of
 * `run --arch n+1 --nodes 6`. `npm run bench -- overload PROGRAM ARGS…` also times another simulator of the same cases.
 */
const LONG = { demand: 200, outage: 600, lasts: 900 };
const CASES: readonly (RequestSettings & { nodes?: number; demand?: number; outage?: number; lasts?: number })[] = [
  { demand: 80 },
  { retries: 0 },
  {},
  { outage: 4 },
  { backoff: 1 },
  { retryBudget: 0.1 },
  { queueLimit: 25 },
  { dropExpired: true },
  { ...LONG, nodes: 5 },
  { ...LONG, nodes: 6 },
];
const RUNS = 20;

/** Returns the number of requests simulated. */
function simulateCase({
  nodes = 3,
  demand = 120,
  outage = 60,
  lasts = 300,
  ...settings
}: (typeof CASES)[number]): number {
  const states = [HEALTHY_BACKEND, { ...ABSENT_BACKEND, stream: 0 }, ABSENT_BACKEND, HEALTHY_BACKEND];
  const periods = [0, 30, 33, 30 + outage].map((from, i) => ({
    from,
    backends: range(nodes).map((node) => (node === 0 ? states[i]! : HEALTHY_BACKEND)),
  }));
  const policy = resolveRequestPolicy({ concurrency: 5, timeout: 2, retries: 2, ...settings }, 50);
  const simulator = new RequestSimulator(
    { streams: 1, periods, end: lasts },
    { demand, capacityPerNode: 50, policy },
    "1",
  );
  return sumBy(range(RUNS), (run) => {
    const log = simulator.simulate(run);
    log.summarize(0, lasts, policy.timeout);
    return log.countUntil(lasts);
  });
}

const [requests, seconds] = measureCpuSeconds(() => sumBy(CASES, simulateCase));
console.log(`${(requests / seconds / 1e6).toFixed(1)} million requests per CPU second, with their retries.`);
const [program, ...args] = process.argv.slice(2);
if (program) console.log(`${program} takes ${(timeProcess(program, args).cpu / seconds).toFixed(1)} times as long.`);

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hasim-overload-"));
const large = {
  architecture: "active-active",
  nodes: 3,
  service: { demand: "50000/s", capacityPerNode: "21000/s", minimum: "50%" },
  requests: { takes: "100ms", timeout: "2s", retries: 2 },
  experiment: { lasts: "5min", faults: [{ at: "30s", kind: "shutdown", for: "1min" }] },
};
writeFileSync(join(folder, "large.yaml"), JSON.stringify(large));
const COMMANDS = [
  ["run", "--arch", "n+1", "--nodes", "6"],
  ["drill", join(root, "scenarios/drills/retry-storm.yaml")],
  ["drill", "large.yaml"],
];
const [reference, ...drills] = measureInRounds(
  COMMANDS.map(
    (command) => () => measureNodeProcess([join(root, "dist/bin/hasim.js"), ...command, "--workers", "1"], folder).cpu,
  ),
  5,
);
rmSync(folder, { recursive: true });
for (const [i, name] of ["120 requests a second", "50,000 requests a second"].entries())
  console.log(
    `A retry storm at ${name}: ${median(drills[i]!.map((cpu, round) => cpu / reference![round]!)).toFixed(1)}x.`,
  );
