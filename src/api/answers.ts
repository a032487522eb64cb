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
 * Simulates a scenario, in the way that fits it unless `ask.method` says how; small chains are solved besides.
 * @param overrides fields by path in the notation of the file: `{ nodes: "6", "objectives.rto": "60s" }`.
 * @throws ScenarioError naming every problem.
 */
export function simulate(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): Result {
  const how = askFrom(ask);
  const question = questionFrom(scenario, overrides);
  return addSlo(answer(question.scenario, question.design, how), question, how);
}

/** Solves a scenario exactly as a Markov chain; `notes` name the laws that had to be replaced. @throws ScenarioError */
export function solve(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): Result {
  return simulate(scenario, overrides, { ...ask, method: "exact" });
}

/**
 * Answers a scenario of services that depend on one another (`stack:`): each solved or simulated by itself, and put together exactly;
 * `ask.method: "crude"` simulates the whole in one.
 * @throws ScenarioError naming every problem, a missing stack included.
 */
export function stack(scenario: Given, overrides: Overrides = {}, ask: Partial<Ask> = {}): StackResult {
  const how = askFrom(ask);
  const question = stackFrom(scenario, overrides);
  return addStackSlo(answerStack(question, how), question, how);
}

/**
 * Compares scenarios on the same failures, each with the first; to compare
 * designs, give `{ architecture, … }` of each. @throws ScenarioError
 */
export function compare(scenarios: readonly Given[], overrides: Overrides = {}, ask: Partial<Ask> = {}): Comparison {
  const how = askFrom(ask);
  if (!Array.isArray(scenarios) || scenarios.length < 2) throw wrongArgument("scenarios", "give a list of two or more");
  return compareDesigns(
    scenarios.map((one) => questionFrom(one, overrides)),
    how,
  );
}

/** Recommends what to buy for the `needs:` of a scenario, and says why. @throws ScenarioError */
export function plan(scenario: Given, overrides: Overrides = {}): PlanResult {
  const text = textOf(scenario);
  return requireAccepted(
    planFor({ text, fileName: "scenario", catalogue: loadCatalogue(), overrides: textsIn(overrides) }),
  );
}

/** Everything that is wrong with a scenario, what does not fit its design included; empty when it can be answered. Never throws. */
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

/** Holds what a scenario expects (`expect:`) against its readings, simulated with each of the seeds. @throws ScenarioError */
export function verify(scenario: Given, seeds?: readonly string[], ask: Partial<Ask> = {}): Check[] {
  const how = verifyingAsk(askFrom(ask), ask.maxEvents ?? DEFAULT_ASK.maxEvents);
  const { scenario: asked } = understood(scenario, {});
  if (asked.expect.length === 0) throw wrongArgument("scenario", "has nothing to verify (expect:)");
  return requireAccepted(verifying({ text: textOf(scenario), fileName: "scenario", seeds, ask: how }).run());
}

/**
 * Strikes the platform of a scenario's `drill:` with its fault, trial by trial; `{ drill: { platform, fault } }` is enough.
 * @throws ScenarioError naming every problem, a missing drill included.
 */
export function drill(scenario: Given, overrides: Overrides = {}): DrillResult {
  const { scenario: asked } = understood(scenario, overrides);
  if (!asked.drill) throw wrongArgument("scenario", "has no drill: block");
  try {
    return playDrill(asked, asked.drill);
  } catch (error) {
    // Settings that make no sense together, as the platform finds.
    if (error instanceof RangeError) throw wrongArgument("scenario", error.message);
    throw error;
  }
}
