import type { Complaint } from "../architectures/architecture.js";
import type { ScenarioRead } from "../scenario/readScenario.js";
import type { Scenario } from "../scenario/scenario.js";
import { NOT_ONE_CLUSTER } from "../scenario/stack/stackChecks.js";
import { designOf, type Question } from "../study/answer.js";
import { type StackQuestion, stackQuestionOf } from "../study/stack/stackQuestion.js";
import { InputProblems } from "./inputProblems.js";

/** Hints for scenarios that have no design because they are meant for another command. */
const ASKED = {
  drill: "this is a drill; play it with hasim drill",
  plan: "this is a question for hasim plan; ask that",
};

/** A successfully parsed scenario. */
export type Understood = Extract<ScenarioRead, { scenario: Scenario }>;

/**
 * Resolves the design of a parsed scenario.
 * @throws InputError with every setting that does not fit the design.
 */
export function questionIn({ scenario, problemAt, isForPlan }: Understood): Question {
  if (scenario.stack) throw new InputProblems([problemAt(NOT_ONE_CLUSTER)]);
  const other = scenario.drill?.alone ? ASKED.drill : isForPlan ? ASKED.plan : undefined;
  if (other !== undefined) {
    const message = `is missing: ${other}, or name a design`;
    throw new InputProblems([problemAt({ path: ["architecture"], message, example: "architecture: n+1" })]);
  }
  return fitting(designOf(scenario), problemAt);
}

/**
 * Resolves the stack of a parsed scenario. Returns undefined if the scenario describes a single cluster.
 * @throws InputError with every setting that does not fit a service's design.
 */
export function stackIn({ scenario, problemAt }: Understood): StackQuestion | undefined {
  return scenario.stack && fitting(stackQuestionOf(scenario, scenario.stack), problemAt);
}

function fitting<Q extends object>(found: Q | { complaints: Complaint[] }, problemAt: Understood["problemAt"]): Q {
  if (!("complaints" in found)) return found;
  throw new InputProblems(
    found.complaints.map(({ path, service, message, suggestion }) => {
      const within = service === undefined ? [] : ["stack", "services", service];
      return problemAt({ path: [...within, ...path.split(".")], message, suggestion });
    }),
  );
}
