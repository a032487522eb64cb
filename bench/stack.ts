import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { measureNodeProcess, median, type ProcessUsage } from "./measure.js";
import { type RepositoryKind, repositoryFiles } from "./repositoryInputs.js";
import {
  distinctClustersStack,
  fiveKindsStack,
  fiveKindsTerraformPlan,
  kubernetesManifests,
  TWO_SPREAD_PODS,
  tenServicesPlan,
} from "./stackInputs.js";

/*
 * Measures whole applications and other slow commands against `hasim run --arch n+1 --nodes 6`, in CPU time (user and system, all threads).
 * Each case runs between two runs of that baseline, so that a machine whose speed changes affects both alike.
 * `npm run bench -- stack` takes about five minutes; `npm run bench -- stack zones terraform` runs selected cases. It fails
 * if a case misses its target.
 */
const root = resolve(import.meta.dirname, "../../..");
const BASELINE = "run --arch n+1 --nodes 6";
const MAX_MEGABYTES = 1024;

interface Case {
  /** Returns the text of a file, or the files of a folder by path. */
  readonly createInput?: () => string | Record<string, string>;
  /** The commands, which run in a folder where the input is the file or folder `input`. Only the last one is measured. */
  readonly commands?: readonly string[];
  /** The most CPU time allowed, as a multiple of the baseline's. */
  readonly maxRatio?: number;
  /** The most wall-clock seconds allowed. */
  readonly maxSeconds?: number;
  /** The exit codes that count as an answer. The default is 0 alone. */
  readonly exits?: readonly number[];
  /** For a command that is slow by nature, the advice on stderr that ends the measurement. */
  readonly advises?: string;
}

const deployments = (kinds: number, nodes: number): Case => ({
  createInput: () => kubernetesManifests(1500, kinds, nodes),
  maxRatio: 30,
});

const withTimeLimit = (createInput: () => string): Case => ({
  createInput,
  commands: ["run input --max-time 5s"],
  maxSeconds: 6,
  // A slow machine may reach the limit before it has an answer, and must say so in time.
  exits: [0, 2],
});

const repository = (services: number, maxRatio: number, kind?: RepositoryKind): Case => ({
  createInput: () => repositoryFiles(services, kind),
  commands: ["check input --fail-on never"],
  maxRatio,
});

const FENCING_WITHOUT_QUORUM = "{architecture: n+1, nodes: 12, fencing: {success: 90%}}";
const PAIR_WITH_PARTITIONS =
  "{architecture: active-passive, nodes: 2, network: {racks: [{name: a, nodes: 1}, {name: b, nodes: 1}]}, fencing: {action: 10s}}";
const PAIR_IN_TWO_SITES =
  "{architecture: active-passive, nodes: 2, repairContract: next-business-day, sites: [{name: a, nodes: 1}, {name: b, nodes: 1}], replication: {mode: sync}, quorum: {witness: cloud}, environment: none}";

const slowExactSolution = (command: string, input = ""): Case => ({
  createInput: () => input,
  commands: [command],
  advises: "use hasim run",
  maxRatio: 3,
});

const SWEEP_POINTS = "--vary nodes=3,8,14,22 --vary mttr=4h,8h,12h,24h";
const GROWING_DEMAND = "--demand 4000/s --capacity-per-node 200/s --growth 100%/y --horizon 3y";

const CASES: Readonly<Record<string, Case>> = {
  written: { createInput: () => fiveKindsStack(40, false), maxRatio: 4 },
  zones: { createInput: () => fiveKindsStack(40, true), maxRatio: 4 },
  terraform: { createInput: () => fiveKindsTerraformPlan(40), maxRatio: 4 },
  "k8s-alike": deployments(1, 0),
  "k8s-alike-zones": deployments(1, 60),
  "k8s-kinds": deployments(36, 0),
  "k8s-kinds-zones": deployments(36, 60),
  "k8s-imported": { ...deployments(36, 60), commands: ["import input --out imported.yaml", "run imported.yaml"] },
  plan: { createInput: () => tenServicesPlan(false), commands: ["plan input"], maxRatio: 15 },
  "plan-upgrades": { createInput: () => tenServicesPlan(true), commands: ["plan input"], maxRatio: 15 },
  "max-time": withTimeLimit(() => fiveKindsStack(400, false)),
  "max-time-zones": withTimeLimit(() => fiveKindsStack(400, true)),
  "max-time-distinct": withTimeLimit(() => distinctClustersStack(400)),
  repository: repository(40, 10),
  "repository-k8s": repository(40, 10, "kubernetes"),
  "repository-tf": repository(40, 10, "terraform"),
  "repository-10x": repository(400, 100),
  "repository-run": { ...repository(40, 15), commands: ["run input"] },
  "plan-cluster": { commands: ["plan --rto 60s --downtime-cost $200/min"], maxRatio: 2 },
  "rare-event": { commands: ["run --arch n+1 --nodes 6 --method rare-event --runs 4000 --workers 1"], maxRatio: 3 },
  "rare-pods": { createInput: () => TWO_SPREAD_PODS, commands: ["run input --workers 1"] },
  sweep: { commands: [`sweep --arch n+1 ${SWEEP_POINTS} --workers 1`] },
  capacity: { commands: [`capacity ${GROWING_DEMAND} --availability 99.9% --workers 1`] },
  fencing: { createInput: () => FENCING_WITHOUT_QUORUM, maxRatio: 10 },
  "solve-sites": slowExactSolution("solve input", PAIR_IN_TWO_SITES),
  "solve-partitions": slowExactSolution("solve input", PAIR_WITH_PARTITIONS),
  "sweep-exact": slowExactSolution("sweep --arch quorum --nodes 5 --vary zones=1,2,3,5 --method exact"),
  "too-many": { createInput: () => kubernetesManifests(10_000, 1, 0), maxRatio: 1, exits: [2] },
};

const picked = process.argv.slice(2);
const unknown = picked.filter((name) => !Object.hasOwn(CASES, name));
if (unknown.length > 0) {
  console.error(`no case is called ${unknown.join(", ")}; there are ${Object.keys(CASES).join(", ")}`);
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), "hasim-stack-"));

/** Returns the Node arguments that end a process as soon as it writes a text to stderr. */
const exitOnMessage = (text: string): string[] => [
  "--import",
  `data:text/javascript,process.stderr.write=(line)=>String(line).includes(${JSON.stringify(text)})&&process.exit(0)`,
];

function runHasim(command: string, exits: Case["exits"] = [0], advises?: string): ProcessUsage {
  const args = [join(root, "dist/bin/hasim.js"), ...command.split(" ")];
  const run = measureNodeProcess([...(advises ? exitOnMessage(advises) : []), ...args], folder);
  if (!exits.some((exit) => exit === run.status))
    throw new Error(`hasim ${command} ended with ${run.status}:\n${run.stderr}`);
  return run;
}

function writeInput(input: string | Record<string, string>): void {
  rmSync(join(folder, "input"), { recursive: true, force: true });
  for (const [name, text] of Object.entries(typeof input === "string" ? { "": input } : input)) {
    const file = join(folder, "input", name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

const getTotalCpu = ({ cpu, systemCpu }: ProcessUsage): number => cpu + systemCpu;
const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(18) + cells.map((cell) => cell.padStart(11)).join(""));

try {
  printRow("", "baseline s", "CPU s", "ratio", "waited s", "peak MB", "target", "");
  let before = getTotalCpu(runHasim(BASELINE));
  for (const name of picked.length > 0 ? picked : Object.keys(CASES)) {
    const { createInput, commands = ["run input"], maxRatio, maxSeconds, exits, advises } = CASES[name]!;
    writeInput(createInput?.() ?? {});
    const run = commands.map((command) => runHasim(command, exits, advises)).at(-1)!;
    const after = getTotalCpu(runHasim(BASELINE));
    const baseline = median([before, after]);
    const ratio = getTotalCpu(run) / baseline;
    const isMet =
      ratio <= (maxRatio ?? ratio) && run.wall <= (maxSeconds ?? run.wall) && run.peakMegabytes < MAX_MEGABYTES;
    if (!isMet) process.exitCode = 1;
    printRow(
      name,
      ...[baseline, getTotalCpu(run), ratio, run.wall].map((value) => value.toFixed(1)),
      run.peakMegabytes.toFixed(0),
      maxRatio ? `ratio ${maxRatio}` : maxSeconds ? `${maxSeconds} s` : "none",
      isMet ? "met" : "MISSED",
    );
    before = after;
  }
} finally {
  rmSync(folder, { recursive: true });
}
