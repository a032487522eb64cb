import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { measureNodeProcess } from "./measure.js";
import {
  DEPENDENCY_SHAPES,
  EXPONENTIAL_SERVERS,
  EXTERNAL_SERVICE,
  expectationsScenario,
  generateList,
  quorumClusterScenario,
  rackClusterScenario,
  stackScenario,
} from "./sizes.js";

/*
 * Measures how time and memory grow with the size of a request, and how quickly an oversized one is refused.
 * `npm run bench -- scale` takes about five minutes; `npm run bench -- scale chain sweep` runs selected cases. Each line
 * is one whole process, including start-up. A busy machine increases the wall time, so the CPU seconds of all threads
 * are shown next to it.
 */
const root = resolve(import.meta.dirname, "../../..");
const hasim = join(root, "dist/bin/hasim.js");

interface Case {
  readonly sizes: readonly number[];
  /** Returns the command line, and the scenario whose file is passed after its first word. */
  readonly invocation: (size: number) => readonly [words: string, scenario?: string];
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
const everyTenth = (own: string) => (s: number) => (s % 10 === 0 ? own : EXTERNAL_SERVICE);
const right = (i: number): string => `figure: availability, between: [0.8${i}, 1]`;

const sweep: Case["invocation"] = (cells) => [
  `sweep --method exact --vary coverage=${generateList(100, (i) => `${i + 1}%`)} --vary crews=${generateList(cells / 100, (i) => i + 1)}`,
  `architecture: single\n${EXPONENTIAL_SERVERS}`,
];

const refusal = (size: number, says: string, invocation: Case["invocation"]): Case => ({
  sizes: [size],
  invocation,
  exit: 2,
  says,
});

const CASES: Readonly<Record<string, Case>> = {
  "n+1": { sizes: NODES, invocation: (n) => [`run --arch n+1 --nodes ${n} --years 1`] },
  "active-active": { sizes: NODES, invocation: (n) => [`run --arch active-active --nodes ${n} --years 1`] },
  network: { sizes: NODES, invocation: (n) => ["run", quorumClusterScenario(n)] },
  racks: { sizes: NODES, invocation: (n) => ["run", rackClusterScenario(n)] },
  shop: { sizes: [10], invocation: () => ["run scenarios/bench/ten-services.yaml"] },
  chain: { sizes: SERVICES, invocation: (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.chain)] },
  star: { sizes: SERVICES, invocation: (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.star)] },
  layers: { sizes: SERVICES, invocation: (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.layers)] },
  clusters: {
    sizes: SERVICES,
    invocation: (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.layers, () => PAIR) + EXPONENTIAL_SERVERS],
  },
  sites: {
    sizes: SERVICES,
    invocation: (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.chain, everyTenth(`${PAIR}, in: [a, b]`)) + ZONES],
  },
  verify: { sizes: EXPECTED, invocation: (n) => ["verify", expectationsScenario(n, right)] },
  check: { sizes: EXPECTED, invocation: (n) => ["check", expectationsScenario(n, right)] },
  missed: {
    sizes: EXPECTED,
    invocation: (n) => ["verify", expectationsScenario(n, (i) => `figure: uptime${i}, value: 1`)],
    exit: 1,
  },
  sweep: { sizes: [1_000, 10_000], invocation: sweep },
  years: {
    sizes: [1_000, 10_000],
    invocation: (n) => [`run scenarios/bench/problem-b.yaml --method monte-carlo --runs 2 --years ${n}`],
  },
  "too-many-nodes": refusal(20_001, "at most", (n) => ["run", quorumClusterScenario(n)]),
  "too-many-services": refusal(2_001, "at most", (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.chain)]),
  "too-entangled": refusal(1_000, "too complex", (n) => ["run", stackScenario(n, DEPENDENCY_SHAPES.tangle)]),
  "too-many-expectations": refusal(100_001, "more than", (n) => ["verify", expectationsScenario(n, right)]),
  "too-many-cells": refusal(1_000_000, "combinations", sweep),
};

/** Returns wall seconds, CPU seconds and peak megabytes, or a description of what went wrong. */
function measureCase({ invocation, exit = 0, says = "" }: Case, size: number, file: string): number[] | string {
  const [commandLine, scenario] = invocation(size);
  const [command, ...flags] = commandLine.split(" ");
  if (scenario) writeFileSync(file, scenario);
  const run = measureNodeProcess([hasim, command, ...(scenario ? [file] : []), ...flags], root);
  if (run.status !== exit || !run.stderr.includes(says))
    return `ended with ${run.status}: ${run.stderr.slice(0, 200).trim()}`;
  return [run.wall, run.cpu, run.peakMegabytes];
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
    const found = measureCase(CASES[name], size, join(folder, "scenario.yaml"));
    if (typeof found === "string") process.exitCode = 1;
    line(name, String(size), ...(typeof found === "string" ? [found] : found.map((one) => one.toFixed(1))));
  }
}
rmSync(folder, { recursive: true });
