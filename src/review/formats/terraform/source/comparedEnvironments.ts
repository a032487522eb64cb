import { groupBy } from "../../../../kernel/collections.js";
import { inferEnvironment } from "../../../catalog/environments.js";

const NAME = "(?:env|environment|stage)(?:_name)?";
const DECLARATION = new RegExp(`^variable[ \\t]+"?${NAME}"?[ \\t]*\\{`, "im");
const ASSIGNMENT = new RegExp(`^[ \\t]{0,8}"?${NAME}"?[ \\t]*[=:]`, "im");
const COMPARISON = new RegExp(`\\bvar\\.${NAME}\\)? ?[=!]= ?"([\\w-]{1,30})"`, "gi");
const LOOKUP = new RegExp(`\\[var\\.${NAME}\\]|lookup\\([\\w.]{1,80}, ?var\\.${NAME}\\b`, "i");
const PRODUCTION_KEY = /^[ \t]{1,20}"?(prod|production|prd)"?[ \t]{0,20}=/m;

/**
 * Finds the environments of a root module that has no variable files for them: the values that the code compares its
 * variable `environment` with. If there are any, production is one of them.
 * @param code the text of all modules.
 * @param assignments the text of the root module's variable files.
 * @returns the code's spelling of each environment, by its usual name.
 */
export function findComparedEnvironments(root: string, code: string, assignments: string): Map<string, string> {
  if (!DECLARATION.test(root) || ASSIGNMENT.test(assignments)) return new Map();
  const values = [...code.matchAll(COMPARISON)].map(([, value]) => value!).sort();
  const key = LOOKUP.test(code) ? PRODUCTION_KEY.exec(code)?.[1] : undefined;
  const known = [...(key ? [key] : []), ...values].filter((value) => inferEnvironment([value]));
  const production = known.includes("development") ? "production" : "prod";
  const byName = groupBy(known[0] ? [...known, production] : [], (value) => inferEnvironment([value])!);
  return new Map([...byName].map(([name, [value]]) => [name, value]));
}
