// Builds and runs one benchmark: `npm run bench -- NAME [ARGS…]`. Without a name, it lists them.
import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";
import { join } from "node:path";

/** The file of each benchmark, and what it measures. */
const BENCHMARKS = {
  speed: ["speed.ts", "CPU time of the default screens, in main jobs"],
  questions: ["questions/main.ts", "CPU time, refusals and contradictions of generated questions"],
  simulators: ["simulators.ts", "Speed against other simulators"],
  scale: ["scale.ts", "Time and memory for large clusters"],
  stack: ["stack.ts", "Time and memory for large stacks and repositories"],
  purchase: ["purchase.ts", "Time to size an inventory, and to plan its recovery"],
  portfolio: ["portfolio.ts", "Time and memory to plan a table of applications"],
  map: ["map.ts", "Time that the decision map adds to a plan"],
  exact: ["exact.ts", "Time and memory for large Markov chains"],
  rare: ["rare.ts", "Time and accuracy of rare-event simulation"],
  overload: ["overload.ts", "Simulated requests a second"],
  cores: ["cores.mjs", "Time on one core and on all"],
  queue: ["queue.mjs", "Overhead of a queue"],
  page: ["page.mjs", "Response times of the web page"],
  coverage: ["coverage.ts", "How often confidence intervals contain the true value"],
  backtest: ["backtest/main.ts", "Forecasts against real outage records"],
  applications: ["applications/main.ts", "Inferred dependencies against the true ones"],
  recoveries: ["recoveries.ts", "Recovery from ransomware against public cases"],
  simulations: ["simulations.ts", "Rewrites the long simulations that the episode solver is tested against"],
};
const OUT = ".cache/bench";
const ENGINE = "solvers/simulation/engine/compiled.js";

function runNode(...args) {
  const { status } = spawnSync(process.execPath, args, { stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

/** Compiles a benchmark with the sources that it imports, and returns its path. They need the built presets and engine. */
function compile(file) {
  runNode("node_modules/@typescript/native/bin/tsc", "-p", "tsconfig.bench.json", "--noCheck");
  cpSync("dist", join(OUT, "dist"), { recursive: true });
  cpSync(join("dist", ENGINE), join(OUT, "src", ENGINE));
  return join(OUT, "bench", file.replace(/ts$/, "js"));
}

const rows = Object.entries(BENCHMARKS).map(([name, [, summary]]) => `  ${name.padEnd(14)}${summary}`);
const usage = `Usage: npm run bench -- NAME [ARGS…]\n\n${rows.join("\n")}`;
const [name = "--help", ...args] = process.argv.slice(2);

if (name === "--help") {
  console.log(usage);
} else if (Object.hasOwn(BENCHMARKS, name)) {
  const [file] = BENCHMARKS[name];
  process.chdir(join(import.meta.dirname, ".."));
  // Only the full build gives the page its example answers.
  runNode("build.mjs", ...(name === "page" ? ["--types"] : []));
  runNode(file.endsWith(".ts") ? compile(file) : join("bench", file), ...args);
} else {
  console.error(`There is no benchmark "${name}".\n${usage}`);
  process.exitCode = 2;
}
