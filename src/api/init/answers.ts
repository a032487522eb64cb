import { type Problem, pathText } from "../../input/diagnostics/problem.js";
import { commentedYaml, type Field } from "../../input/yaml/commentedYaml.js";
import { readScenario } from "../../scenario/readScenario.js";
import { loadCatalogue } from "../catalogue.js";
import { InputProblems } from "../inputProblems.js";
import { questionIn } from "../question.js";
import type { Aim, Step } from "./steps.js";

export const fieldOf = ({ path, comment }: Step, text: string): Field => ({ path, value: typed(text.trim()), comment });

/** Converts whole numbers, "true" and "false" to their types, and leaves anything else as text. */
function typed(text: string): unknown {
  if (text === "true" || text === "false") return text === "true";
  return /^\d+$/.test(text) ? Number(text) : text;
}

export function scenarioText(aim: Aim, fields: readonly Field[]): string {
  const goal =
    aim === "plan" ? "What has to be kept; hasim plan says what to build for it." : "A design and what it is held to.";
  const heading = [
    goal,
    "",
    "What is not said here has a default, which the answer lists: hasim models has them with their sources.",
    "Everything that may stand in a scenario: hasim schema. Is it right: hasim check.",
  ];
  return commentedYaml(aim === "plan" && fields.length === 0 ? [{ path: ["needs"], value: {} }] : fields, heading);
}

/**
 * Validates the answers so far with the parser that will later read them. Returns the first problem as a message, or
 * undefined.
 */
export function complaintOf(aim: Aim, fields: readonly Field[]): string | undefined {
  const read = readScenario(scenarioText(aim, fields), "", loadCatalogue());
  const asked = pathText(fields.at(-1)!.path);
  if ("problems" in read) return inWords(read.problems, asked);
  if (aim === "plan") return undefined;
  try {
    questionIn(read);
    return undefined;
  } catch (error) {
    if (error instanceof InputProblems) return inWords(error.problems, asked);
    throw error;
  }
}

function inWords([problem]: readonly Problem[], asked: string): string | undefined {
  if (!problem) return undefined;
  const { path, message, suggestion } = problem;
  const about = path === asked ? "" : `${path} `;
  return `${about}${message}${suggestion === undefined ? "" : `; try ${suggestion}`}`;
}
