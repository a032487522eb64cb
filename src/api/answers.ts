import type { Problem } from "../input/diagnostics/problem.js";
import { plan as planFor } from "../planner/plan.js";
import type { Comparison } from "../results/comparison.js";
import type { DrillResult } from "../results/drill.js";
import type { PlanResult } from "../results/plan.js";
import type { Result } from "../results/result.js";
import type { StackResult } from "../results/stack.js";
import type { Check } from "../results/verify.js";
import type { Overrides } from "../scenario/overrides.js";
import { answer } from "../study/answer.js";
import { compare as compareDesigns } from "../study/compare/compare.js";
import { playDrill } from "../study/drill/drill.js";
import { type Ask, DEFAULT_ASK } from "../study/method/ask.js";
import { addSlo, addStackSlo } from "../study/slo/assessSlo.js";
import { answerStack } from "../study/stack/stackAnswer.js";
import { loadCatalogue } from "./catalogue.js";
import {
  askFrom,
  type Given,
  questionFrom,
  requireAccepted,
  ScenarioError,
  stackFrom,
  textOf,
  textsIn,
  understood,
  wrongArgument,
} from "./given.js";
import { verifying, verifyingAsk } from "./verifying.js";

/**
 * Simulates a cluster and returns its availability, downtime, recovery times and cost, as `hasim run` does. Small
 * Markov chains are also solved exactly. For services that depend on one another, use `stack`.
 * @param overrides scenario fields by path, as text in the notation of a scenario file. Default: none.
 * @param options by default, the method is chosen automatically, intervals have 95% confidence, and the run stops at a
 * relative precision of 5% or after 3,000,000 events.
 * @throws ScenarioError listing every problem.
 * @example
 * const { availability } = simulate({ architecture: "n+1", nodes: 6 }, { "objectives.rto": "60s" });
 */
export function simulate(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): Result {
  const how = askFrom(ask);
  const question = questionFrom(scenario, overrides);
  return addSlo(answer(question.scenario, question.design, how), question, how);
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
export function solve(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): Result {
  return simulate(scenario, overrides, { ...ask, method: "exact" });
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
export function stack(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): StackResult {
  const how = askFrom(ask);
  const question = stackFrom(scenario, overrides);
  return addStackSlo(answerStack(question, how), question, how);
}

/**
 * Compares two or more scenarios, each against the first, as `hasim compare` does. They use common random numbers, so
 * all see the same failures.
 * @param overrides fields to set in every scenario, by path, as text. Default: none.
 * @param options the same defaults as for `simulate`.
 * @throws ScenarioError if a scenario is invalid, or there are fewer than two.
 * @example
 * const { differences } = compare([{ architecture: "single" }, { architecture: "active-passive" }]);
 */
export function compare(scenarios: readonly Given[], overrides: Overrides = {}, ask: Partial<Ask> = {}): Comparison {
  const how = askFrom(ask);
  if (!Array.isArray(scenarios) || scenarios.length < 2) throw wrongArgument("scenarios", "give a list of two or more");
  return compareDesigns(
    scenarios.map((one) => questionFrom(one, overrides)),
    how,
  );
}

/**
 * Recommends a design for the `needs:` of a scenario and explains why, as `hasim plan` does.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem.
 * @example
 * const { recommendation } = plan({ needs: { objectives: { rto: "15min" }, downtimeCost: "$500/h" } });
 */
export function plan(scenario: Given, overrides: Overrides = {}): PlanResult {
  const text = textOf(scenario);
  return requireAccepted(
    planFor({ text, fileName: "scenario", catalogue: loadCatalogue(), overrides: textsIn(overrides) }),
  );
}

/**
 * Validates a scenario and returns all its problems, including settings that do not fit its architecture. Returns an
 * empty list if it is valid, and does not throw for invalid input.
 * @param overrides scenario fields by path, as text. Default: none.
 * @example
 * check({ architecture: "n+1", nodes: 1 }).map(({ path }) => path); // ["nodes"]
 */
export function check(scenario: Given, overrides: Overrides = {}): Problem[] {
  try {
    const { scenario: asked, isForPlan } = understood(scenario, overrides);
    if (asked.stack) stackFrom(scenario, overrides);
    else if (!asked.drill?.alone && !isForPlan) questionFrom(scenario, overrides);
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
export function verify(scenario: Given, seeds?: readonly string[], ask: Partial<Ask> = {}): Check[] {
  const how = verifyingAsk(askFrom(ask), ask.maxEvents ?? DEFAULT_ASK.maxEvents);
  const { scenario: asked } = understood(scenario, {});
  if (asked.expect.length === 0) throw wrongArgument("scenario", "has nothing to verify (expect:)");
  return requireAccepted(verifying({ text: textOf(scenario), fileName: "scenario", seeds, ask: how }).run());
}

/**
 * Injects the fault of a scenario's `drill:` into its platform and measures detection and recovery times, as
 * `hasim drill` does. By default it runs 1,000 trials with the platform's default settings.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem, including a missing `drill:`.
 * @example
 * const { p95 } = drill({ drill: { platform: "etcd", fault: "kill" } }).timeToRecover;
 */
export function drill(scenario: Given, overrides: Overrides = {}): DrillResult {
  const { scenario: asked } = understood(scenario, overrides);
  if (!asked.drill) throw wrongArgument("scenario", "has no drill: block");
  try {
    return playDrill(asked, asked.drill);
  } catch (error) {
    // The platform throws a `RangeError` for settings that contradict each other.
    if (error instanceof RangeError) throw wrongArgument("scenario", error.message);
    throw error;
  }
}
