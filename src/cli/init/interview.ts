import { complaintOf, fieldOf, scenarioText } from "../../api/init/answers.js";
import { AIMS, type Aim, type Option, STEPS, type Step } from "../../api/init/steps.js";
import type { Field } from "../../input/yaml/commentedYaml.js";

/** Asks the user questions. It is implemented by the terminal and by tests. */
export interface Asker {
  /** Asks a multiple-choice question and returns the chosen value. */
  choose(question: string, options: readonly Option[]): Promise<string>;
  /** Asks for text until `validate` returns no error. The text may be empty if `validate` allows it. */
  write(question: string, example: string, complaint: (text: string) => string | undefined): Promise<string>;
}

/** Asks for a scenario's fields one by one. Returns the scenario's text and the command that runs it. */
export async function interview(asker: Asker): Promise<{ readonly aim: Aim; readonly text: string }> {
  const aim = (await asker.choose("What do you want to know?", AIMS)) as Aim;
  const answers = new Map<string, string>();
  const fields: Field[] = [];
  for (const step of STEPS[aim]) {
    if (step.when && !step.when(answers)) continue;
    const answer = await answerTo(asker, step, (text) => complaintOf(aim, [...fields, fieldOf(step, text)]));
    if (answer === "") continue;
    answers.set(step.path.join("."), answer);
    fields.push(fieldOf(step, answer));
  }
  return { aim, text: scenarioText(aim, fields) };
}

function answerTo(asker: Asker, step: Step, complaint: (text: string) => string | undefined): Promise<string> {
  const { question, answer, needed } = step;
  if (typeof answer !== "string") return asker.choose(question, answer);
  return asker.write(needed ? question : `${question} (empty: not said)`, answer, (text) => {
    if (text.trim() === "") return needed ? `it takes an answer, such as ${answer}` : undefined;
    return complaint(text);
  });
}
