import { complaintOf, fieldOf, scenarioText } from "../../api/init/answers.js";
import { AIMS, type Aim, type Option, STEPS, type Step } from "../../api/init/steps.js";
import type { Field } from "../../input/yaml/commentedYaml.js";

/** Whoever puts the questions: a terminal, or a test. */
export interface Asker {
  /** The value of the option chosen. */
  choose(question: string, options: readonly Option[]): Promise<string>;
  /** A text of which `complaint` says nothing; one that is left empty as well, where that will do. */
  write(question: string, example: string, complaint: (text: string) => string | undefined): Promise<string>;
}

/** Asks for what a scenario needs, one field after the other, and gives its text and the command that answers it. */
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
