// Compares run times on all cores, on one core and on one thread: `npm run bench -- cores`. Arguments select cases.
// All three must print identical output.
import { spawnSync } from "node:child_process";
import { availableParallelism } from "node:os";

const ROUNDS = Number(process.env.ROUNDS ?? 3);

const CASES = {
  short: "run --arch n+1 --nodes 6",
  run: "run scenarios/bench/problem-b.yaml --method monte-carlo --runs 150000",
  long: "run scenarios/bench/problem-b.yaml --method monte-carlo --runs 500000",
  rare: "run --arch n+1 --nodes 6 --method rare-event --runs 15000",
  stack: "run scenarios/bench/ten-services.yaml",
  compare: "compare --arch single,active-passive,n+1 --method monte-carlo --runs 30000",
  sweep: "sweep --arch n+1 --vary nodes=3..22 --vary mttr=4h,8h,12h,24h",
  drill: "drill --platform etcd --fault kill --trials 500000",
  verify: `verify ${["L1", "L2", "L3", "L4"].map((name) => `scenarios/reference/${name}.yaml`).join(" ")} --seeds 1,2,3`,
  capacity: "capacity --demand 4000/s --capacity-per-node 200/s --growth 100%/y --horizon 3y --availability 99.9%",
  plan: "plan --rto region=15min --third-site false --environment none",
  flips: "plan scenarios/decisions/one-similar-service.yaml --environment none",
  training: "plan scenarios/decisions/training-job.yaml --environment none",
  large:
    "plan --state stateless --demand 40000/s --capacity-per-node 1000/s --availability 99.99% --rto zone=5min --environment none",
  sites: "plan scenarios/bench/six-data-centres.yaml --environment none",
  thorough: "plan scenarios/decisions/training-job.yaml --thorough --environment none",
};

/** Command prefixes and `--workers` values. One thread is not one core: Node compiles and collects garbage on the others. */
const CONFIGURATIONS = [
  [["taskset", "--cpu-list", "0"], "1"],
  [[], "1"],
  [[], "auto"],
];
const canPin = spawnSync("taskset", ["--cpu-list", "0", "true"]).status === 0;

function timeCommand(command, [prefix, workers]) {
  if (prefix.length > 0 && !canPin) return { seconds: Number.NaN };
  const [program, ...args] = [
    ...prefix,
    process.execPath,
    "bin/hasim.js",
    ...command.split(" "),
    "--json",
    "--workers",
    workers,
  ];
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8", maxBuffer: 1 << 28 });
  if (status !== 0 && status !== 1) throw new Error(stderr);
  return { seconds: (performance.now() - start) / 1000, stdout };
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

const selected = process.argv.slice(2);
console.log(
  `| \`hasim\` | one core | one thread | ${availableParallelism()} cores | times one core | times one thread |`,
);
console.log("|---|---|---|---|---|---|");
for (const [name, command] of Object.entries(CASES)) {
  if (selected.length > 0 && !selected.includes(name)) continue;
  const rounds = Array.from({ length: ROUNDS }, (_, round) => {
    const alternate = (items) => (round % 2 === 0 ? items : items.toReversed());
    const runs = alternate(alternate(CONFIGURATIONS).map((configuration) => timeCommand(command, configuration)));
    if (new Set(runs.flatMap(({ stdout }) => stdout ?? [])).size > 1) throw new Error(`${command}: the answers differ`);
    const [core, thread, all] = runs.map(({ seconds }) => seconds);
    return [core, thread, all, core / all, thread / all];
  });
  const cells = rounds[0].map((_, i) => median(rounds.map((round) => round[i])));
  const formatted = cells.map((cell, i) =>
    Number.isNaN(cell) ? "no taskset" : i < CONFIGURATIONS.length ? `${cell.toFixed(1)} s` : cell.toFixed(2),
  );
  console.log(`| \`${command}\` | ${formatted.join(" | ")} |`);
}
