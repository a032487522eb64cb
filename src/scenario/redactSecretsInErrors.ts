import { type Problem, quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { maskSecrets } from "../input/diagnostics/maskSecrets.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { resemblesScenario } from "./recognizeScenario.js";
import { findSchemaPathsForKey } from "./schemaKeyPaths.js";

const NOT_A_SCENARIO = "this is not a scenario; expected a mapping with keys such as architecture, nodes or needs";
const WITHHELD = "is not valid here; the value is not shown because it may contain a password";

const SECRET_KEY = /(password|passwd|passphrase|pwd|secret|api[-_]?key)$/i;

/**
 * Makes the problems of a scenario text safe to show in a CI log. A text that does not resemble a scenario gets one
 * problem that quotes nothing of it. Otherwise a problem keeps its position and key, and quotes at most a single value
 * that does not look like a credential. Problems with flags are unchanged.
 */
export function redactSecretsInProblems(
  problems: readonly Problem[],
  text: string,
  fileName: string,
  catalog: PresetCatalog,
): readonly Problem[] {
  if (!problems.some(({ file }) => file === fileName)) return problems;
  if (!resemblesScenario(text, fileName, catalog))
    return [{ file: fileName, line: 1, column: 1, path: "", message: NOT_A_SCENARIO }];
  return problems.map((problem) => (problem.file === fileName ? redact(problem) : problem));
}

/** The parts of a message repeat it, so one that is redacted loses them. */
function redact(problem: Problem): Problem {
  const { parts, ...redacted } = redactKey(redactValue(problem));
  return parts && redacted.message === problem.message ? { ...redacted, parts } : redacted;
}

function redactValue(problem: Problem): Problem {
  const { value, ...rest } = problem;
  const { path, message, suggestion } = problem;
  if (value === undefined) return redactSuggestedLine(problem);
  if (value === null) return problem;
  // The value of a plainly misspelled key is scenario content; any other unknown key may belong to another program.
  const isSecret = SECRET_KEY.test(path) || (typeof value === "string" && maskSecrets(value) !== value);
  if (message.startsWith("unknown key"))
    return suggestion === undefined || isSecret || typeof value === "object" ? rest : problem;
  if (typeof value === "object" || path === "") {
    if (!message.includes(quoteValueForMessage(value))) return rest;
    const kind = Array.isArray(value) ? "a list" : typeof value === "object" ? "a mapping" : "a single value";
    return { ...rest, message: message.replaceAll(quoteValueForMessage(value), () => kind), suggestion: undefined };
  }
  return isSecret ? { ...rest, message: WITHHELD, suggestion: undefined } : problem;
}

/** The fix for a YAML syntax error repeats the whole line, which is safe only if the line sets a scenario key. */
function redactSuggestedLine(problem: Problem): Problem {
  const { path, suggestion } = problem;
  if (path !== "" || suggestion === undefined) return problem;
  const isSafe = findSchemaPathsForKey(suggestion.split(":")[0]!).length > 0 && maskSecrets(suggestion) === suggestion;
  return isSafe ? problem : { ...problem, suggestion: undefined };
}

/** In braces, YAML reads a stray `password=…` as a key. */
function redactKey(problem: Problem): Problem {
  const path = maskSecrets(problem.path);
  if (path === problem.path) return problem;
  return { ...problem, path, message: problem.message.replace(/(?<!\\)"(?:[^"\\]|\\.)*"/g, '"***"') };
}
