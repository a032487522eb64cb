import type { Design } from "../../architectures/architecture.js";
import { approximates } from "../../metrics/exact.js";
import type { Result } from "../../results/result.js";
import type { StackResult } from "../../results/stack.js";
import type { Check } from "../../results/verify.js";
import type { ExperimentAsked } from "../../scenario/drill/experiment.js";
import type { Drill, Scenario } from "../../scenario/scenario.js";
import { orTooLarge } from "../../solvers/markov/stateSpace/enumerate.js";
import { answer } from "../answer.js";
import { playDrill } from "../drill/drill.js";
import { playExperiment } from "../drill/experiment.js";
import type { Ask } from "../method/ask.js";
import { worthTrying } from "../method/wide.js";
import { answerStack } from "../stack/stackAnswer.js";
import type { StackQuestion } from "../stack/stackQuestion.js";
import { checkExpectations } from "./verify.js";

/** The confidence level at which a simulated interval must contain the expected value. */
const LEVEL = 0.999;

/** Larger chains are only simulated, to keep verification fast. */
const SOLVED = 20_000;

/** Solves a scenario, simulates it with each seed, and checks its expectations against all results. */
export const verifyScenario = (scenario: Scenario, design: Design, seeds: readonly string[], ask: Ask): Check[] =>
  held(
    scenario,
    () =>
      answer(scenario, design, { ...ask, method: "exact", exact: { maxStates: worthTrying(design.model, SOLVED) } }),
    seeds.map((seed) => answer({ ...scenario, seed }, design, { ...ask, method: "crude", level: LEVEL })),
  );

/** Verifies the expectations of a stack, which is simulated as a whole. */
export const verifyStack = (question: StackQuestion, seeds: readonly string[], ask: Ask): Check[] =>
  held(
    question.scenario,
    () => answerStack(question, { ...ask, method: "exact", exact: { maxStates: SOLVED } }),
    seeds.map((seed) => answerStack(seeded(question, seed), { ...ask, method: "crude", level: LEVEL })),
  );

/** Sets the seed of a stack and of each of its services. */
function seeded(question: StackQuestion, seed: string): StackQuestion {
  const clusters = question.clusters.map((one) => one && { ...one, scenario: { ...one.scenario, seed } });
  return { ...question, clusters, scenario: { ...question.scenario, seed } };
}

/** Checks expectations against the exact solution, unless its chain is too large, and against the simulations. */
function held(
  { expect }: Scenario,
  solve: () => Result | StackResult,
  [first, ...others]: readonly (Result | StackResult)[],
): Check[] {
  const exact = orTooLarge(solve);
  return [
    ...checkExpectations(expect, exact, first ?? null, exact !== null && approximates(exact.notes)),
    ...others.flatMap((simulated) => checkExpectations(expect, null, simulated)),
  ];
}

/**
 * Runs an experiment on the scenario's own cluster with each seed, and checks the scenario's expectations against it.
 */
export function verifyExperiment(
  scenario: Scenario,
  design: Design,
  experiment: ExperimentAsked,
  seeds: readonly string[],
): Check[] {
  return seeds.flatMap((seed) => {
    const result = playExperiment({ ...scenario, seed }, design, experiment, LEVEL);
    return checkExpectations(scenario.expect, null, result);
  });
}

/** Runs a drill with each seed, and checks the scenario's expectations against it. */
export function verifyDrill(scenario: Scenario, drill: Drill, seeds: readonly string[]): Check[] {
  return seeds.flatMap((seed) =>
    checkExpectations(scenario.expect, null, playDrill({ ...scenario, seed }, drill, LEVEL)),
  );
}
