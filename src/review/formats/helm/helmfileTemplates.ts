// Helmfiles and their `.gotmpl` values are Go templates. Without running them, hasim can evaluate only what depends on
// the name of the environment and on its state values.

import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";

const ACTION = /\{\{-?([^{}\n]{0,300}?)-?\}\}/g;
const ENVIRONMENT = /^\$?\.Environment\.Name$/;
const STATE_VALUE = /^\$?\.(?:StateValues|(?:Environment\.)?Values)\.([\w.]+)$/;

/** A state value is filled in only if it is one short line, without a template of its own. */
const SHORT_LINE = /^(?!.*\$‹).{0,200}$/;

/** A value of a template, or undefined if it is unknown. Numbers stay text. */
type Value = string | boolean | undefined;

type TermReader = (word: string) => Value;

function createTermReader(environment: string, stateValues: YamlConfigNode | undefined): TermReader {
  return (word) => {
    if (ENVIRONMENT.test(word)) return environment;
    const path = STATE_VALUE.exec(word)?.[1];
    const node = path ? stateValues?.get(...path.split(".")) : undefined;
    const text = path ? node?.text : word;
    if (/^(?:true|false)$/i.test(text ?? "") && !node?.isQuoted) return text!.toLowerCase() === "true";
    return path ? (text === undefined ? undefined : SHORT_LINE.exec(text)?.[0]) : /^"(.*)"$/.exec(word)?.[1];
  };
}

const isTruthy = (value: Value): boolean | undefined => (typeof value === "string" ? !/^0?$/.test(value) : value);

/** Applies `eq`, `ne`, `and`, `or` or `not`. As in Go, `and` and `or` return the operand that decides them. */
function apply(operator: string, operands: readonly Value[]): Value {
  if (operator === "and" || operator === "or") {
    const index = operands.findIndex((value) => isTruthy(value) === (operator === "or"));
    const isKnown = !operands.slice(0, index < 0 ? undefined : index).includes(undefined);
    return isKnown || typeof operands[index] === "boolean" ? operands.at(index) : undefined;
  }
  if (operands.includes(undefined)) return undefined;
  if (operator === "not") return !isTruthy(operands[0]);
  return /^(?:eq|ne)$/.test(operator) ? operands.includes(operands[0], 1) === (operator === "eq") : undefined;
}

function evaluate(expression: string, read: TermReader): Value {
  const tokens: string[] = expression.match(/"[^"]*"|[()|]|[^\s()|]+/g) ?? [];
  if (tokens.includes("|")) return undefined;
  /** Consumes the tokens up to the parenthesis that closes the current call. */
  const readCall = (): Value => {
    const [operator = ""] = tokens;
    const values: Value[] = [];
    for (let token = tokens.shift(); token && token !== ")"; token = tokens.shift())
      values.push(token === "(" ? readCall() : read(token));
    return values.length > 1 ? apply(operator, values.slice(1)) : values[0];
  };
  return readCall();
}

/** Returns what an action prints, or undefined if that is unknown. */
function print(action: string, read: TermReader): string | undefined {
  const [, expression = "", filter] = /^(.*?)(?:\| *(toYaml|quote))?$/.exec(action) ?? [];
  const value = evaluate(expression, read);
  return value === undefined ? undefined : filter === "quote" ? JSON.stringify(String(value)) : String(value);
}

/**
 * Fills in the environment's name and state values, and keeps the branches that apply to them. Loops and other
 * conditions are left out, and other expressions stay as they are. Every line keeps its number.
 */
export function resolveForEnvironment(
  template: string,
  environment: string,
  stateValues?: YamlConfigNode,
): { text: string; isComplete: boolean } {
  const read = createTermReader(environment, stateValues);
  const decide = (condition: string): boolean | undefined => isTruthy(evaluate(condition, read));
  /** For each open block: whether its current branch applies, and whether a later one still can. */
  const blocks: { isActive: boolean; isOpen: boolean }[] = [];
  let text = "";
  let position = 0;
  let isComplete = true;
  const emit = (part: string): void => {
    text += blocks.at(-1)?.isActive === false ? part.replace(/[^\n]+/g, "") : part;
  };
  const enter = (isOpen: boolean, decision: boolean | undefined): void => {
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
    else if (keyword?.startsWith("else")) enter(blocks.pop()?.isOpen ?? false, decide(rest || "true"));
    else if (keyword) enter(isActive, keyword === "if" ? decide(rest) : undefined);
    else if (!action.startsWith("/*")) emit(print(action, read) ?? whole);
  }
  emit(template.slice(position));
  return { text, isComplete };
}
