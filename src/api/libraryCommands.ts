import type { Problem } from "../input/diagnostics/inputProblem.js";
import { compareJob, createRequestForDesigns } from "../jobs/compare.js";
import { checkStackPlanRequest } from "../jobs/plan/checkStackPlanRequest.js";
import { planJob } from "../jobs/plan.js";
import { runJob } from "../jobs/run.js";
import { toAnsweredResult } from "../report/shortAnswer/summarizeOutcome.js";
import type { ExpectedMetricCheck } from "../results/verifyResultSchema.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { simulatePlatformDrill } from "../study/drill/simulatePlatformDrill.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../study/method/solverRunOptions.js";
import type {
  ComparisonResult,
  PlanResult,
  PlatformDrillResult,
  RunResult,
  StackPlanResult,
  StackResult,
} from "./answeredResults.js";
import type { SimulateOptions } from "./argumentValidation.js";
import {
  createArgumentError,
  parseScenarioInput,
  parseScenarioWithDesign,
  parseStackScenario,
  requireCluster,
  requireStack,
  resolveRunOptions,
  resolveSimulateOptions,
  ScenarioError,
  type ScenarioInput,
  selectForJob,
  throwAsScenarioError,
  toPlanRequest,
  toScenarioText,
  unwrapOrThrowScenarioError,
} from "./argumentValidation.js";
import { loadPresetCatalog } from "./presetCatalog.js";
import { createVerifyRunOptions, verifyScenarioTask } from "./verifyExpectationsTask.js";

/**
 * Simulates a cluster and returns its availability, downtime, recovery times and cost, as `hasim run` does. Small
 * Markov chains are also solved exactly. For services that depend on one another, use `stack`.
 * @param overrides scenario fields by path, as text in the notation of a scenario file. Default: none.
 * @param options by default, the method is chosen automatically, intervals have 95% confidence, and the run stops at a
 * relative precision of 5% or after 3,000,000 events. The defaults are varied only with `varyDefaults`.
 * @throws ScenarioError listing every problem.
 * @example
 * const { availability } = simulate({ architecture: "n+1", nodes: 6 }, { "objectives.rto": "60s" });
 */
export function simulate(
  scenario: ScenarioInput,
  overrides: ScenarioOverrides = {},
  options: SimulateOptions = {},
): RunResult {
  const { solver, varyDefaults } = resolveSimulateOptions(options);
  const parsed = parseScenarioInput(scenario, overrides);
  const request = { subject: requireCluster(parsed), parsed, catalog: loadPresetCatalog() };
  return toAnsweredResult(throwAsScenarioError(() => runJob(request, solver, { varyDefaults })));
}

/**
 * Solves a cluster exactly as a Markov chain, as `hasim solve` does. The result's `notes` name the distributions that
 * had to be approximated.
 * @param overrides scenario fields by path, as text. Default: none.
 * @param options the same defaults as for `simulate`, except that `method` is always "exact".
 * @throws ScenarioError listing every problem.
 * @example
 * const seconds = solve({ architecture: "active-passive" }).downtimePerYear.mean;
 */
export function solve(
  scenario: ScenarioInput,
  overrides: ScenarioOverrides = {},
  options: SimulateOptions = {},
): RunResult {
  return simulate(scenario, overrides, { ...options, method: "exact" });
}

/**
 * Evaluates a scenario of services that depend on one another (`stack:`). By default, each service is solved or
 * simulated separately and the results are combined exactly.
 * @param overrides scenario fields by path, as text. Default: none.
 * @param options the same defaults as for `simulate`. `method: "crude"` simulates the whole stack as one model.
 * @throws ScenarioError listing every problem, including a missing `stack:`.
 * @example
 * const db = { architecture: "active-passive" };
 * const web = { architecture: "active-active", dependsOn: ["db"] };
 * const { availability } = stack({ stack: { services: { db, web } } });
 */
export function stack(
  scenario: ScenarioInput,
  overrides: ScenarioOverrides = {},
  options: Partial<SolverRunOptions> = {},
): StackResult {
  const runOptions = resolveRunOptions(options);
  const parsed = parseScenarioInput(scenario, overrides);
  return toAnsweredResult(runJob({ subject: requireStack(parsed), parsed, catalog: loadPresetCatalog() }, runOptions));
}

/**
 * Compares two or more scenarios, each against the first, as `hasim compare` does. Each is solved where that is
 * possible, and a simulation adds what the solution lacks. With a `method` or `replications`, they are evaluated as by
 * `simulate`, with common random numbers. If any is a stack, use `compareStacks`.
 * @param overrides fields to set in every scenario, by path, as text. Default: none.
 * @param options the same defaults as for `simulate`.
 * @throws ScenarioError if a scenario is invalid, or there are fewer than two.
 * @example
 * const { differences } = compare([{ architecture: "single" }, { architecture: "active-passive" }]);
 */
export function compare(
  scenarios: readonly ScenarioInput[],
  overrides: ScenarioOverrides = {},
  options: Partial<SolverRunOptions> = {},
): ComparisonResult {
  const runOptions = resolveRunOptions(options);
  if (!Array.isArray(scenarios) || scenarios.length < 2)
    throw createArgumentError("scenarios", "must be a list of two or more");
  const clusters = scenarios.map((scenario) => parseScenarioWithDesign(scenario, overrides));
  return toAnsweredResult(compareJob(createRequestForDesigns(clusters, []), runOptions)) as ComparisonResult;
}

/**
 * Recommends a design for the `needs:` of a scenario and explains why, as `hasim plan` does. For a stack, use
 * `planStack`. An object may have `rto`, `rpo`, `availability`, `budget`, `survive`, `demand`, `capacityPerNode` and
 * `growth` at its top level.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem.
 * @example
 * const { recommendation } = plan({ rto: "15min", downtimeCost: "$500/h" });
 */
export function plan(scenario: ScenarioInput, overrides: ScenarioOverrides = {}): PlanResult {
  return toAnsweredResult(
    throwAsScenarioError(() => planJob({ kind: "plan", scenario: toPlanRequest(scenario, overrides) })),
  );
}

/**
 * Recommends the best set of changes to a stack of services, as `hasim plan` does for a scenario with `stack:`. It
 * weighs the upgrades under `needs.upgrades` and the designs that hasim knows for each service. For a single cluster,
 * use `plan`. If the stack must survive the loss of its site, the result has `disasterRecovery` and `overall` too.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem, including a missing `stack:`.
 * @example
 * const services = { web: { architecture: "single", dependsOn: ["db"] }, db: { architecture: "single" } };
 * const { recommendation } = planStack({ stack: { services }, needs: { budget: "$25k/y" } });
 */
export function planStack(scenario: ScenarioInput, overrides: ScenarioOverrides = {}): StackPlanResult {
  return toAnsweredResult(
    throwAsScenarioError(() => planJob({ kind: "stackPlan", scenario: toPlanRequest(scenario, overrides) })),
  );
}

/**
 * Validates a scenario and returns all its problems, including settings that do not fit its architecture. Returns an
 * empty list if it is valid, and does not throw for invalid input.
 * @param overrides scenario fields by path, as text. Default: none.
 * @example
 * check({ architecture: "n+1", nodes: 1 }).map(({ path }) => path); // ["nodes"]
 */
export function check(input: ScenarioInput, given: ScenarioOverrides = {}): Problem[] {
  try {
    const { text: scenario, overrides } = selectForJob(input, given, "check");
    const { scenario: parsed, isForPlan } = parseScenarioInput(scenario, overrides);
    if (parsed.stack && parsed.needs) return [...checkStackPlanRequest(toPlanRequest(scenario, overrides))];
    if (parsed.stack) parseStackScenario(scenario, overrides);
    else if (!parsed.drill?.alone && !isForPlan) parseScenarioWithDesign(scenario, overrides);
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return [...error.problems];
  }
}

/**
 * Checks a scenario's expected values (`expect:`) against the exact solver and against simulations, as `hasim verify`
 * does.
 * @param seeds one simulation is run per seed. Default: the scenario's own seed.
 * @param options the same defaults as for `simulate`, except that `precision` is always 2% and `mttfEvents` three times
 * `maxEvents`.
 * @throws ScenarioError listing every problem, including a missing `expect:`.
 * @example
 * const text = readFileSync("reference.yaml", "utf8");
 * const misses = verify(text, ["1", "2"]).filter(({ verdict }) => verdict === "miss");
 */
export function verify(
  scenario: ScenarioInput,
  seeds?: readonly string[],
  options: Partial<SolverRunOptions> = {},
): ExpectedMetricCheck[] {
  const runOptions = createVerifyRunOptions(
    resolveRunOptions(options),
    options.maxEvents ?? DEFAULT_RUN_OPTIONS.maxEvents,
  );
  const { scenario: parsed } = parseScenarioInput(scenario, {});
  if (parsed.expect.length === 0)
    throw createArgumentError("scenario", "has no expect section, so there is nothing to verify");
  return unwrapOrThrowScenarioError(
    verifyScenarioTask({ text: toScenarioText(scenario), fileName: "scenario", seeds, options: runOptions }).run(),
  );
}

/**
 * Injects the fault of a scenario's `drill:` into its platform and measures detection and recovery times, as
 * `hasim drill` does. By default it runs 1,000 trials with the platform's default settings.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem, including a missing `drill:`.
 * @example
 * const { p95 } = drill({ drill: { platform: "etcd", fault: "kill" } }).timeToRecover;
 */
export function drill(scenario: ScenarioInput, overrides: ScenarioOverrides = {}): PlatformDrillResult {
  const { scenario: parsed } = parseScenarioInput(scenario, overrides);
  if (!parsed.drill) throw createArgumentError("scenario", "has no drill section");
  try {
    const result = simulatePlatformDrill(parsed, parsed.drill);
    return toAnsweredResult({ kind: "drill", result, areTargetsMet: result.passed });
  } catch (error) {
    // The platform throws a `RangeError` for settings that contradict each other.
    if (error instanceof RangeError) throw createArgumentError("scenario", error.message);
    throw error;
  }
}
