// Helmfiles and their `.gotmpl` values are Go templates. Without running them, hasim can decide only the conditions that
// compare the name of the environment.

const ACTION = /\{\{-?([^{}\n]{0,300}?)-?\}\}/g;
const ENVIRONMENT = /^\$?\.Environment\.Name$/;

/** A condition's value, or undefined if it depends on more than the environment's name. */
type Decision = boolean | undefined;

/** Decides an expression of `eq`, `ne`, `and`, `or` and `not`, from its innermost parentheses outward. */
function decide(expression: string, environment: string): Decision {
  const reduced = expression.replace(/\(([^()]*)\)/g, (_, inner: string) => String(decide(inner, environment)));
  if (reduced !== expression) return decide(reduced, environment);
  const [operator, ...operands] = expression.trim().split(/\s+/);
  if (!operands[0]) return /^(?:true|false)$/.test(operator!) ? operator === "true" : undefined;
  if (operator === "eq" || operator === "ne") {
    const texts = operands.map((word) => (ENVIRONMENT.test(word) ? environment : /^"(.*)"$/.exec(word)?.[1]));
    return texts.includes(undefined) ? undefined : texts.includes(texts[0], 1) === (operator === "eq");
  }
  const values = operands.map((word) => decide(word, environment));
  if (operator === "or" && values.includes(true)) return true;
  if (operator === "and" && values.includes(false)) return false;
  if (values.includes(undefined)) return undefined;
  return operator === "not" ? !values[0] : operator === "or" ? false : operator === "and" || undefined;
}

/**
 * Fills in the environment's name and keeps the branches that apply to it. Loops and other conditions are left out, and
 * other expressions stay as they are. Every line keeps its number.
 */
export function resolveForEnvironment(template: string, environment: string): { text: string; isComplete: boolean } {
  /** For each open block: whether its current branch applies, and whether a later one still can. */
  const blocks: { isActive: boolean; isOpen: boolean }[] = [];
  let [text, position, isComplete] = ["", 0, true];
  const emit = (part: string): void => {
    text += blocks.at(-1)?.isActive === false ? part.replace(/[^\n]+/g, "") : part;
  };
  const enter = (isOpen: boolean, decision: Decision): void => {
    if (isOpen && decision === undefined) isComplete = false;
    blocks.push({ isActive: isOpen && decision === true, isOpen: isOpen && decision === false });
  };
  for (const { 0: whole, 1: inner, index } of template.matchAll(ACTION)) {
    emit(template.slice(position, index));
    position = index + whole.length;
    const action = inner!.trim();
    const [, keyword, rest = ""] = /^(if|else if|else|range|with|define|end)\b(.*)/.exec(action) ?? [];
    const isActive = blocks.at(-1)?.isActive ?? true;
    if (keyword === "end") blocks.pop();
    else if (keyword?.startsWith("else")) enter(blocks.pop()?.isOpen ?? false, decide(rest || "true", environment));
    else if (keyword) enter(isActive, keyword === "if" ? decide(rest, environment) : undefined);
    else if (!action.startsWith("/*")) {
      const expression = action.replace(/\| *toYaml$/, "").trim();
      emit(ENVIRONMENT.test(expression) ? environment : String(decide(expression, environment) ?? whole));
    }
  }
  emit(template.slice(position));
  return { text, isComplete };
}
