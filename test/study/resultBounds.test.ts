import { expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../src/study/method/solverRunOptions.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { seededStream } from "../kernel/statistics/coverageHelpers.js";
import { SEED, sampleCases } from "../sampling.js";
import { findImpossibleValues } from "./resultBounds.js";

includeVariedDefaults();

loadPresetCatalog();

const random = seededStream(SEED);
const oneOf = <T>(...of: readonly T[]): T => of[Math.floor(random.uniform() * of.length)]!;

/** Generates a cluster that is down often, seldom or never, or a job that is constantly interrupted. */
function scenario(): string {
  const life = oneOf("15min", "10h", "1000h", "3y", "100000y");
  const repair = oneOf("immediate", "{exponential: 10min}", "{lognormal: {mean: 8h, cv: 1.5}}", "30h");
  const lines = [
    `node: {failures: {hardware: {mtbf: {exponential: ${life}}, mttr: ${repair}}}}`,
    `coverage: ${oneOf("100%", "90%")}`,
    `downtimeCost: ${oneOf("$100/min", "$1/h")}`,
    "objectives: {rto: 1min, availability: 99%}",
  ];
  const [architecture, nodes] = oneOf(
    ["single", 1],
    ["active-passive", 2],
    ["n+1", 4],
    ["active-active", 3],
    ["training", 2],
  );
  if (architecture === "training") lines.push("checkpoints: {every: optimal, takes: 5min, restart: 10min, work: 500h}");
  return [`architecture: ${architecture}`, `nodes: ${nodes}`, ...lines].join("\n");
}

const OPTION_SETS: readonly Partial<SolverRunOptions>[] = [
  { method: "crude", replications: 2 },
  { method: "crude", replications: 7 },
  { method: "crude", maxEvents: 20_000 },
  { method: "accelerated", maxEvents: 20_000 },
  { maxEvents: 20_000 },
];

it("no metric or confidence bound of a result is outside its possible range", { tags: "deep" }, () => {
  const found: string[] = [];
  for (let i = 0; i < OPTION_SETS.length; i++) {
    const text = scenario();
    const { scenario: resolved, design } = parseScenarioWithDesign(text, { horizon: oneOf("3d", "1y", "10y") });
    const options = OPTION_SETS[i % OPTION_SETS.length]!;
    const wrong = findImpossibleValues(
      evaluateDesign(resolved, design, { ...DEFAULT_RUN_OPTIONS, mttfEvents: 2_000, ...options }),
    );
    if (wrong.length > 0) found.push([text, JSON.stringify(options), ...wrong].join("\n"));
  }
  expect(found.join("\n\n")).toBe("");
});

const OFTEN = "node: {failures: {hardware: {mtbf: {exponential: 20h}, mttr: {exponential: 30h}}}}";
const FILES = {
  "often.yaml": `architecture: active-passive\nnodes: 2\ncoverage: 50%\ndowntimeCost: $100/min\n${OFTEN}`,
  "seldom.yaml":
    "architecture: n+1\nnodes: 3\nservice: {need: 2}\nnode: {failures: {hardware: {mtbf: 100y, mttr: 1min}}}",
  "stack.yaml": `
stack:
  services:
    shop: {architecture: active-passive, nodes: 2, ${OFTEN}, dependsOn: [database, sign-in]}
    database: {architecture: single, ${OFTEN}}
    sign-in: {availability: 60%, outage: 10h}
`,
  "sites.yaml": `
stack:
  sites: [{name: a, kind: room}, {name: b, kind: room}]
  services:
    shop: {architecture: active-passive, nodes: 2, in: [a, b], ${OFTEN}, dependsOn: [database]}
    database: {architecture: active-passive, nodes: 2, in: [a, b]}
`,
  "experiment.yaml": `
architecture: active-active
nodes: 3
service: {demand: 2600/s, capacityPerNode: 1200/s, minimum: 50%}
experiment:
  lasts: 10min
  requests: {concurrency: 16, timeout: 10s}
  faults: [{at: 1min, kind: shutdown, target: one, for: 4min}]
`,
};

/** Commands other than `run` of one cluster, on clusters that are down half of the time or almost never. */
const OTHER_COMMANDS = [
  "compare often.yaml seldom.yaml --method monte-carlo --max-events 20000",
  "sweep often.yaml --vary nodes=2..3 --vary coverage=0%,100% --max-events 20000",
  "solve often.yaml",
  "run stack.yaml --max-events 20000",
  "run stack.yaml --method monte-carlo --max-events 20000",
  "solve stack.yaml",
  "run sites.yaml --max-events 20000",
  "plan --availability 99% --rto 1h",
  "capacity --demand 4000/s --capacity-per-node 500/s --growth 30% --horizon 3y --availability 99.9%",
  "drill --platform patroni --fault kill --trials 20",
  "drill experiment.yaml",
];

it.each(sampleCases(11, OTHER_COMMANDS, 2))(
  "no metric is outside its possible range in hasim %s",
  { tags: "deep" },
  async (command) => {
    const { stdout, stderr } = await runHasim([...command.split(" "), "--json"], FILES);
    expect(stdout, stderr).toMatch(/^\{/);
    expect(findImpossibleValues(JSON.parse(stdout))).toEqual([]);
  },
);

it("long replications are split into many short ones, and a job interrupted every 15 minutes is up for half of its ten years", () => {
  const { scenario: resolved, design } = parseScenarioWithDesign(
    `
architecture: training
nodes: 1
node: {failures: {hardware: {mtbf: {exponential: 15min}, mttr: immediate, crew: false, recovery: in-place}}}
detection: immediate
failover: immediate
coverage: 100%
checkpoints: {every: optimal, takes: 5min, restart: 10min, work: 500h}
`,
    {},
  );
  const result = evaluateDesign(resolved, design, { ...DEFAULT_RUN_OPTIONS, maxEvents: 500_000 });
  const { downtime, horizon } = result.mission!;
  expect(result.replications).toBeGreaterThanOrEqual(20);
  expect(horizon).toBe(10 * YEAR);
  expect(downtime.low / YEAR).toBeGreaterThan(4.8);
  expect(downtime.high / YEAR).toBeLessThan(4.95);
  expect(result.figures.lostTime!.high).toBeLessThan(0.25);
});
