import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { EXTERNAL, expectations, network, racks, SERVERS, SHAPES, stack, times } from "./sizes.js";

/*
 * Measures how time and memory grow with the size of a request, and how quickly an oversized one is refused.
 * `npm run bench:scale` takes about five minutes; `npm run bench:scale -- chain sweep` runs selected cases. Each line
 * is one whole process, including start-up. A busy machine increases the wall time, so the CPU seconds of all threads
 * are shown next to it.
 */
const root = resolve(import.meta.dirname, "../../..");
const hasim = join(root, "dist/bin/hasim.js");

interface Case {
  readonly sizes: readonly number[];
  /** Returns the command line, and the scenario whose file is passed after its first word. */
  readonly asked: (size: number) => readonly [words: string, scenario?: string];
  /** The expected exit code; 0 by default. */
  readonly exit?: number;
  /** Text that the error output must contain. */
  readonly says?: string;
}

const NODES = [1_000, 10_000];
const SERVICES = [100, 1_000];
const EXPECTED = [10_000, 100_000];

const PAIR = "architecture: active-passive, nodes: 2";
const ZONES = "  sites: [{name: a, kind: zone}, {name: b, kind: zone}]\n";
const everyTenth = (own: string) => (s: number) => (s % 10 === 0 ? own : EXTERNAL);
const right = (i: number): string => `figure: availability, between: [0.8${i}, 1]`;

const sweep: Case["asked"] = (cells) => [
  `sweep --method exact --vary coverage=${times(100, (i) => `${i + 1}%`)} --vary crews=${times(cells / 100, (i) => i + 1)}`,
  `architecture: single\n${SERVERS}`,
];

const refusal = (size: number, says: string, asked: Case["asked"]): Case => ({ sizes: [size], asked, exit: 2, says });

const CASES: Readonly<Record<string, Case>> = {
  "n+1": { sizes: NODES, asked: (n) => [`run --arch n+1 --nodes ${n} --years 1`] },
  "active-active": { sizes: NODES, asked: (n) => [`run --arch active-active --nodes ${n} --years 1`] },
  network: { sizes: NODES, asked: (n) => ["run", network(n)] },
  racks: { sizes: NODES, asked: (n) => ["run", racks(n)] },
  shop: { sizes: [10], asked: () => ["run scenarios/bench/ten-services.yaml"] },
  chain: { sizes: SERVICES, asked: (n) => ["run", stack(n, SHAPES.chain)] },
  star: { sizes: SERVICES, asked: (n) => ["run", stack(n, SHAPES.star)] },
  layers: { sizes: SERVICES, asked: (n) => ["run", stack(n, SHAPES.layers)] },
  clusters: { sizes: SERVICES, asked: (n) => ["run", stack(n, SHAPES.layers, () => PAIR) + SERVERS] },
  sites: { sizes: SERVICES, asked: (n) => ["run", stack(n, SHAPES.chain, everyTenth(`${PAIR}, in: [a, b]`)) + ZONES] },
  verify: { sizes: EXPECTED, asked: (n) => ["verify", expectations(n, right)] },
  check: { sizes: EXPECTED, asked: (n) => ["check", expectations(n, right)] },
  missed: {
    sizes: EXPECTED,
    asked: (n) => ["verify", expectations(n, (i) => `figure: uptime${i}, value: 1`)],
    exit: 1,
  },
  sweep: { sizes: [1_000, 10_000], asked: sweep },
  years: {
    sizes: [1_000, 10_000],
    asked: (n) => [`run scenarios/bench/problem-b.yaml --method crude --replications 2 --years ${n}`],
  },
  "too-many-nodes": refusal(20_001, "at most", (n) => ["run", network(n)]),
  "too-many-services": refusal(2_001, "at most", (n) => ["run", stack(n, SHAPES.chain)]),
  "too-entangled": refusal(1_000, "too many ways", (n) => ["run", stack(n, SHAPES.tangle)]),
  "too-many-expectations": refusal(100_001, "more than", (n) => ["verify", expectations(n, right)]),
  "too-many-cells": refusal(1_000_000, "combinations", sweep),
};

/**
 * A preloaded module that reports the process's resource usage at exit. Worker threads load it too, and stay silent.
 */
const TELLS_USAGE = `data:text/javascript,import{writeSync}from"node:fs";import{isMainThread}from"node:worker_threads";
  if(isMainThread)process.on("exit",()=>writeSync(3,JSON.stringify(process.resourceUsage())))`;

/** Returns wall seconds, CPU seconds and peak megabytes, or a description of what went wrong. */
function measured({ asked, exit = 0, says = "" }: Case, size: number, file: string): number[] | string {
  const [words, scenario] = asked(size);
  const [command, ...flags] = words.split(" ");
  if (scenario) writeFileSync(file, scenario);
  const args = ["--import", TELLS_USAGE, hasim, command, ...(scenario ? [file] : []), ...flags];
  const start = performance.now();
  const run = spawnSync(process.execPath, args, {
    cwd: root,
    encoding: "utf8",
    stdio: ["ignore", "ignore", "pipe", "pipe"],
  });
  const waited = (performance.now() - start) / 1000;
  if (run.status !== exit || !run.stderr.includes(says))
    return `ended with ${run.status}: ${run.stderr.slice(0, 200).trim()}`;
  const { userCPUTime, maxRSS } = JSON.parse(run.output[3]!) as NodeJS.ResourceUsage;
  return [waited, userCPUTime / 1e6, maxRSS / 1024];
}

const line = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(22) + cells.map((cell) => ` ${cell.padStart(9)}`).join(""));

const picked = process.argv.slice(2);
const unknown = picked.filter((name) => !Object.hasOwn(CASES, name));
if (unknown.length > 0) {
  console.error(`no case is called ${unknown.join(", ")}; there are ${Object.keys(CASES).join(", ")}`);
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "hasim-scale-"));
line("", "size", "waited s", "CPU s", "peak MB");
for (const name of picked.length > 0 ? picked : Object.keys(CASES)) {
  for (const size of CASES[name].sizes) {
    const found = measured(CASES[name], size, join(folder, "scenario.yaml"));
    if (typeof found === "string") process.exitCode = 1;
    line(name, String(size), ...(typeof found === "string" ? [found] : found.map((one) => one.toFixed(1))));
  }
}
rmSync(folder, { recursive: true });
