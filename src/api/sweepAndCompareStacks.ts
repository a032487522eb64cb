import { unwrapOrThrowInputError } from "../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { MAX_SWEEP_POINTS, resolveSweepPoints, sweepDesigns } from "../jobs/compare/sweep.js";
import { compareJob, createRequestForDesigns } from "../jobs/compare.js";
import { resolveClusterOrStackOrThrow } from "../jobs/requests/resolveScenarioDesigns.js";
import { listEntries, unique } from "../kernel/collections.js";
import { toAnsweredResult } from "../report/shortAnswer/summarizeOutcome.js";
import { stackComparisonResultSchema } from "../results/comparisonResultSchema.js";
import { toPublicResult } from "../results/json.js";
import { getSweepResultSchema, type SweepAxis, type SweepResult } from "../results/sweepResultSchema.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import { parseScenario } from "../scenario/parseScenario.js";
import type { ComparedScenario } from "../study/compare/comparedScenario.js";
import type { SolverRunOptions } from "../study/method/solverRunOptions.js";
import { SWEEP_EVENT_BUDGETS } from "../study/method/solverRunOptions.js";
import type { StackComparisonResult } from "./answeredResults.js";
import {
  createArgumentError,
  requireStringOverrides,
  resolveRunOptions,
  type ScenarioInput,
  throwAsScenarioError,
  toScenarioText,
} from "./argumentValidation.js";
import { loadPresetCatalog } from "./presetCatalog.js";

const load = (text: string, name: string, overrides: ScenarioOverrides): ComparedScenario =>
  resolveClusterOrStackOrThrow(unwrapOrThrowInputError(parseScenario(text, name, loadPresetCatalog(), overrides)));

/**
 * Compares two or more stacks, each against the first, as `hasim compare` does. Single clusters may be among them. A
 * service that two stacks have in common gets identical figures, and each difference lists the services behind it.
 * @param overrides fields to set in every scenario, by path, as text. Default: none.
 * @param options the same defaults as for `simulate`.
 * @throws ScenarioError if a scenario is invalid, or there are fewer than two.
 * @example
 * const shop = (architecture: string) => ({
 *   stack: { services: { db: { architecture }, web: { availability: "99.99%", dependsOn: ["db"] } } },
 * });
 * const [{ downtimePerYear, services }] = compareStacks([shop("single"), shop("active-passive")]).differences;
 */
export function compareStacks(
  scenarios: readonly ScenarioInput[],
  overrides: ScenarioOverrides = {},
  options: Partial<SolverRunOptions> = {},
): StackComparisonResult {
  const runOptions = resolveRunOptions(options);
  if (!Array.isArray(scenarios) || scenarios.length < 2)
    throw createArgumentError("scenarios", "must be a list of two or more");
  const names = scenarios.map((_, i) => `scenario ${i + 1}`);
  const contenders = throwAsScenarioError(() =>
    scenarios.map((scenario, i) => load(toScenarioText(scenario), names[i]!, requireStringOverrides(overrides))),
  );
  const outcome = compareJob(createRequestForDesigns(contenders, names), runOptions);
  return toAnsweredResult({ ...outcome, result: toPublicResult(stackComparisonResultSchema, outcome.result) });
}

/** The values to try for each path of a scenario: `{ nodes: [3, 4], mttr: ["4h", "24h"] }`. */
export type SweepValues = Readonly<Record<string, readonly (string | number | boolean)[]>>;

/**
 * Evaluates a cluster or a stack with every combination of the given values, as `hasim sweep` does. An invalid
 * combination has no result, and says why.
 * @param vary values by path, in the notation of a scenario file. In a stack, a path may begin with the name of a
 * service, pool or site.
 * @param overrides fields to set in every combination, by path, as text. Default: none.
 * @param options the same defaults as for `simulate`, except that each combination stops after 200,000 events.
 * @throws ScenarioError if no combination is valid.
 * @example
 * const { points } = sweep(readFileSync("shop.yaml", "utf8"), { "database.nodes": [2, 3] });
 * for (const { at, result } of points) console.log(at, result?.downtimePerYear.mean);
 */
export function sweep(
  scenario: ScenarioInput,
  vary: SweepValues,
  overrides: ScenarioOverrides = {},
  options: Partial<SolverRunOptions> = {},
): SweepResult {
  const runOptions = resolveRunOptions(options, SWEEP_EVENT_BUDGETS);
  const text = toScenarioText(scenario);
  const axes = toSweepAxes(vary);
  const fixed = requireStringOverrides(overrides);
  const queries = throwAsScenarioError(() =>
    resolveSweepPoints(axes, "vary", (point) => load(text, "scenario", { ...fixed, ...point })),
  );
  const { result } = sweepDesigns(axes, queries, runOptions);
  return toPublicResult(getSweepResultSchema(result), result);
}

const EXAMPLE = "{ nodes: [3, 4] }";

/**
 * Validates the values of a sweep and converts them to text.
 * @throws ScenarioError
 */
export function toSweepAxes(vary: SweepValues): SweepAxis[] {
  const entries = Array.isArray(vary) ? [] : listEntries(vary);
  if (entries.length === 0) throw createArgumentError("vary", "must give at least one path and its values", EXAMPLE);
  const axes = entries.map(([name, values]): SweepAxis => {
    const isScalar = (value: unknown) => ["string", "number", "boolean"].includes(typeof value);
    if (Array.isArray(values) && values.length > 0 && values.every(isScalar))
      return { name, values: unique(values.map(String)) };
    const message = `${name} must be a list of strings or numbers, not ${quoteValueForMessage(values ?? null)}`;
    throw createArgumentError("vary", message, EXAMPLE);
  });
  const points = axes.reduce((product, { values }) => product * values.length, 1);
  if (points <= MAX_SWEEP_POINTS) return axes;
  throw createArgumentError("vary", `gives ${points} combinations; the limit is ${MAX_SWEEP_POINTS}`);
}
