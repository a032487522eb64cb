import type { InvalidInput } from "../input/diagnostics/problem.js";
import { task } from "../kernel/tasks/task.js";
import { plan } from "../planner/plan.js";
import type { Check } from "../results/verify.js";
import { readScenario } from "../scenario/readScenario.js";
import type { Ask } from "../study/method/ask.js";
import { checkExpectations } from "../study/verify/verify.js";
import { verifyDrill, verifyExperiment, verifyScenario, verifyStack } from "../study/verify/verifyScenario.js";
import { loadCatalogue } from "./catalogue.js";
import { inputProblem, problemsIn, requireValid } from "./inputProblems.js";
import { questionIn, stackIn } from "./question.js";

/** The text of a scenario, and the options for verifying it. */
interface Verifying {
  readonly text: string;
  readonly fileName: string;
  /** Undefined means the scenario's own seed. */
  readonly seeds: readonly string[] | undefined;
  readonly ask: Ask;
}

/**
 * The task that checks a scenario's expected values against its drill, plan, experiment or metrics. It returns the
 * checks, or the scenario's problems.
 */
export const verifying = task("verify", (about: Verifying): Check[] | InvalidInput => {
  try {
    return checksOf(about);
  } catch (error) {
    return { problems: problemsIn(error) };
  }
});

function checksOf({ text, fileName, seeds, ask }: Verifying): Check[] {
  const catalogue = loadCatalogue();
  const read = requireValid(readScenario(text, fileName, catalogue));
  const asked = read.scenario;
  const { drill, needs, expect, seed } = asked;
  if (expect.length === 0 && !needs)
    throw inputProblem(fileName, "has nothing to verify", "add expect: with figures and their values");
  if (drill) return verifyDrill(asked, drill, seeds ?? [seed]);
  if (needs) {
    const planned = requireValid(plan({ text, fileName, catalogue, overrides: {} }));
    return checkExpectations(expect, planned, null);
  }
  const stack = stackIn(read);
  if (stack) return verifyStack(stack, seeds ?? [seed], ask);
  const { scenario, design } = questionIn(read);
  if (scenario.experiment) return verifyExperiment(scenario, design, scenario.experiment, seeds ?? [scenario.seed]);
  return verifyScenario(scenario, design, seeds ?? [scenario.seed], ask);
}

/** Returns the run options for verification: a relative precision of 2%, within `maxEvents` events. */
export function verifyingAsk(ask: Ask, maxEvents: number): Ask {
  return { ...ask, precision: 0.02, maxEvents, mttfEvents: 3 * maxEvents };
}
