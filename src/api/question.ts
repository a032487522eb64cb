import type { Complaint } from "../architectures/architecture.js";
import type { ScenarioRead } from "../scenario/readScenario.js";
import type { Scenario } from "../scenario/scenario.js";
import { NOT_ONE_CLUSTER } from "../scenario/stack/stackChecks.js";
import { designOf, type Question } from "../study/answer.js";
import { type StackQuestion, stackQuestionOf } from "../study/stack/stackQuestion.js";
import { InputProblems } from "./inputProblems.js";

/** What a scenario without a design asks. */
const ASKED = {
  drill: "this is a drill; play it with hasim drill",
  plan: "this is a question for hasim plan; ask that",
};

export type Understood = Extract<ScenarioRead, { scenario: Scenario }>;

/** The question of a scenario that was read. @throws InputProblems with everything that does not fit its design. */
export function questionIn({ scenario, problemAt, isForPlan }: Understood): Question {
  if (scenario.stack) throw new InputProblems([problemAt(NOT_ONE_CLUSTER)]);
  const other = scenario.drill?.alone ? ASKED.drill : isForPlan ? ASKED.plan : undefined;
  if (other !== undefined) {
    const message = `is missing: ${other}, or name a design`;
    throw new InputProblems([problemAt({ path: ["architecture"], message, example: "architecture: n+1" })]);
  }
  return fitting(designOf(scenario), problemAt);
}

/** The stack of a scenario that was read; undefined when it is one of a cluster. @throws InputProblems */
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
