import { formatSourceLocation, type SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { sumBy } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import { toBoolean, toJson, toKeysAndElements, toList, toText } from "./conversions.js";
import { findResultType } from "./functions/resultTypes.js";
import { MAX_NESTING_DEPTH, MAX_STRING_LENGTH } from "./limits.js";
import { applyOperator, explainUnknown, getElement } from "./operators.js";
import { bindName, type Scope } from "./scope.js";
import { type Expression, type ForExpression, SPLAT_ELEMENT } from "./syntax/ast.js";
import {
  addAssumption,
  addAssumptionsOf,
  addProvenance,
  containsMarker,
  createUnknown,
  createValue,
  deriveUnknown,
  EvaluationError,
  isList,
  isMap,
  isUnknown,
  LazyObject,
  listMarkerReferences,
  listNestedValues,
  listVariables,
  nameValue,
  TOO_LARGE,
  UNKNOWN_OPERAND,
  type Value,
} from "./values.js";
import { ANY, convertValue, createCollectionType, getType, unifyTypes } from "./valueTypes.js";

type ExpressionOf<Kind> = Expression & { readonly kind: Kind };

/** How many elements of its operands an operation handles in one step. */
const ELEMENTS_PER_STEP = 4;
/** Functions whose time does not depend on the size of their arguments. */
const CONSTANT_TIME_FUNCTIONS = new Set(["element", "length", "lookup"]);

/**
 * Evaluates an expression. A mistake in it makes it unknown, so that the rest of a module can still be evaluated.
 * @throws UnparsableFileError beyond the limits.
 */
export const evaluateOrUnknown = (expression: Expression, scope: Scope): Value =>
  unknownIfInvalid(expression.at, () => evaluate(expression, scope));

export function unknownIfInvalid(at: SourceLocation, compute: () => Value): Value {
  const result = attempt(compute);
  return result instanceof EvaluationError
    ? createUnknown(`${result.message} at ${formatSourceLocation(at)}`, at)
    : result;
}

function attempt(compute: () => Value): Value | EvaluationError {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError) return error;
    throw error;
  }
}

/** Computes a result from operands, or derives an unknown one if they are not known well enough. */
function computeIfKnown(operands: readonly Value[], compute: () => Value): Value {
  try {
    return compute();
  } catch (error) {
    if (error === UNKNOWN_OPERAND) return deriveUnknown(operands);
    throw error;
  }
}

/** @throws EvaluationError where Terraform would report an error, and UnparsableFileError beyond the limits. */
export function evaluate(expression: Expression, scope: Scope): Value {
  const { budget } = scope;
  const { at } = expression;
  if (budget.depth >= MAX_NESTING_DEPTH) return createUnknown("references are nested too deeply", at);
  budget.depth++;
  try {
    const value = evaluateByKind(expression, scope);
    budget.spendSteps(typeof value.data === "string" ? 1 + value.size / 16 : 1, at);
    return value.at ? value : { ...value, at };
  } finally {
    budget.depth--;
  }
}

const spendOnValues = (values: readonly Value[], { budget }: Scope, at: SourceLocation): void =>
  budget.spendSteps(sumBy(values, ({ size }) => size) / ELEMENTS_PER_STEP, at);

function evaluateByKind(expression: Expression, scope: Scope): Value {
  const evaluateAll = (expressions: readonly Expression[]): Value[] => expressions.map((one) => evaluate(one, scope));
  switch (expression.kind) {
    case "literal":
      return createValue(expression.value, expression.at);
    case "variable": {
      const value = scope.lookup(expression.name);
      if (!value) throw new EvaluationError("a name is not defined");
      return value;
    }
    case "template": {
      const parts = evaluateAll(expression.parts);
      const texts = parts.map(toText);
      if (sumBy(texts, ({ length }) => length) > MAX_STRING_LENGTH) return TOO_LARGE;
      return addProvenance(createValue(texts.join("")), parts);
    }
    case "tuple":
      return createValue(evaluateAll(expression.items));
    case "object": {
      const entries = expression.entries.map(evaluateAll);
      return createValue(new Map(entries.map(([key, value]) => [toText(key), nameValue(value!, toText(key))])));
    }
    case "index":
      return evaluateIndex(expression, scope);
    case "splat": {
      const target = evaluate(expression.target, scope);
      const evaluateEach = (item: Value): Value => evaluate(expression.each, bindName(scope, SPLAT_ELEMENT, item));
      if (isUnknown(target)) return evaluateEach(target);
      const items = isList(target.data) ? target.data : target.data === null ? [] : [target];
      const element = expression.each.kind === "variable" ? target.type?.element : ANY;
      const type = isList(target.data) && target.type ? createCollectionType("list", element) : ANY;
      return convertValue(addProvenance(createValue(items.map(evaluateEach)), [target]), type);
    }
    case "operation": {
      const {
        operator,
        operands: [first, ...rest],
      } = expression;
      const left = evaluate(first!, scope);
      if ((operator === "&&" && left.data === false) || (operator === "||" && left.data === true)) return left;
      const operands = [left, ...evaluateAll(rest)];
      spendOnValues(operands, scope, expression.at);
      return addAssumptionsOf(
        computeIfKnown(operands, () => applyOperator(operator, operands)),
        operands,
      );
    }
    case "conditional":
      return evaluateConditional(expression, scope);
    case "for":
      return evaluateFor(expression, scope);
    case "call":
      return expression.name === "try" || expression.name === "can"
        ? evaluateTry(expression, scope)
        : evaluateCall(expression, scope);
  }
}

/** What is read from a resource or module is evidence of a dependency at this line, and not where it is defined. */
function evaluateIndex({ target, key, at }: ExpressionOf<"index">, scope: Scope): Value {
  const container = evaluate(target, scope);
  const index = evaluate(key, scope);
  if (!isUnknown(container) && isUnknown(index)) spendOnValues([container], scope, at);
  const element = getElement(container, index);
  if (!(container.data instanceof LazyObject && container.data.address)) return element;
  const isComputed = typeof element.data === "string" && listMarkerReferences(element).length > 0;
  const references = element.references?.map((reference) => ({ ...reference, at }));
  return { ...element, references, at: isComputed ? at : element.at };
}

const isEmpty = ({ data }: Value): boolean =>
  !data || (isList(data) && data.length === 0) || (data instanceof Map && data.size === 0);

/** If the condition is unknown, the branch that creates something is assumed; if both do, the first. */
function evaluateConditional({ condition, ifTrue, ifFalse, at }: ExpressionOf<"conditional">, scope: Scope): Value {
  const test = evaluate(condition, scope);
  if (typeof test.data !== "string" || !containsMarker(test.data)) {
    const [chosen, other] = toBoolean(test) ? [ifTrue, ifFalse] : [ifFalse, ifTrue];
    const value = addAssumptionsOf(evaluate(chosen, scope), [test]);
    // The result has the type that both branches share, which leaves a string as it is.
    const rival = typeof value.data === "string" ? value : attempt(() => evaluate(other, scope));
    if (rival === value || rival instanceof EvaluationError) return value;
    spendOnValues([value, rival], scope, at);
    return convertValue(value, unifyTypes([value, rival].map(getType)), true);
  }
  const first = attempt(() => evaluate(ifTrue, scope));
  const second = attempt(() => evaluate(ifFalse, scope));
  const assume = (value: Value | EvaluationError, outcome: boolean): Value => {
    if (value instanceof EvaluationError) throw value;
    const place = formatSourceLocation(at);
    return addAssumption(
      value,
      `The condition at ${place} is assumed to be ${outcome}, because ${explainUnknown(test)}`,
    );
  };
  if (first instanceof EvaluationError) return assume(second, false);
  if (second instanceof EvaluationError) return assume(first, true);
  spendOnValues([first, second], scope, at);
  if (toJson(first) === toJson(second)) return first;
  // An unknown flag stays unknown, so that whoever reads it can choose the cautious value.
  if (typeof first.data === "boolean" && typeof second.data === "boolean") return deriveUnknown([test]);
  return isEmpty(first) && !isEmpty(second) ? assume(second, false) : assume(first, true);
}

function evaluateFor(expression: ForExpression, scope: Scope): Value {
  const collection = evaluate(expression.collection, scope);
  if (isUnknown(collection)) return collection;
  const groups = new Map<string, Value[]>();
  const selectors = [collection];
  for (const [key, element] of toKeysAndElements(collection)) {
    const at = element.references?.at(-1)?.at ?? element.at;
    const inner = bindName(bindName(scope, expression.keyName, { ...key, at }), expression.valueName, element);
    if (expression.condition) {
      const test = evaluate(expression.condition, inner);
      const place = formatSourceLocation(expression.at);
      const isKnown = !isUnknown(test);
      selectors.push(
        isKnown
          ? test
          : addAssumption(test, `The filter at ${place} is assumed to pass, because ${explainUnknown(test)}`),
      );
      if (isKnown && !toBoolean(test)) continue;
    }
    let name = expression.key ? toText(evaluate(expression.key, inner)) : "";
    if (expression.key && !expression.isGrouped && groups.has(name)) {
      if (!containsMarker(name)) throw new EvaluationError("two elements have the same key");
      name += groups.size;
    }
    getOrCompute(groups, name, () => []).push(evaluate(expression.value, inner));
  }
  const data = expression.key
    ? new Map([...groups].map(([name, items]) => [name, expression.isGrouped ? createValue(items) : items[0]!]))
    : (groups.get("") ?? []);
  return addAssumptionsOf(createValue(data), selectors);
}

function evaluateTry({ name, args }: ExpressionOf<"call">, scope: Scope): Value {
  for (const argument of args) {
    const result = attempt(() => evaluate(argument, scope));
    if (result instanceof EvaluationError) continue;
    if (name === "try" || (isUnknown(result) && toText(result).startsWith("⟦|"))) return result;
    return addAssumptionsOf(createValue(true), [result]);
  }
  if (name === "can") return createValue(false);
  throw new EvaluationError("no argument of try() is valid");
}

function evaluateCall({ name, args, expandsLast, at }: ExpressionOf<"call">, scope: Scope): Value {
  const given = args.map((argument) => evaluate(argument, scope));
  const isConstantTime = CONSTANT_TIME_FUNCTIONS.has(name) && !expandsLast && !given.some(isUnknown);
  if (!isConstantTime) spendOnValues(given, scope, at);
  const implementation = scope.functions.get(name.replace(/^core::/, ""));
  if (!implementation) return deriveUnknown(given, `hasim does not evaluate ${name}()`);
  return computeIfKnown(given, () => {
    const values = expandsLast
      ? [...given.slice(0, -1), ...toList(given.at(-1)).map((item) => ({ ...item, at: item.at ?? at }))]
      : given;
    const result = implementation(values, scope);
    const type = findResultType(name.replace(/^core::/, ""), values) ?? ANY;
    // An argument or element that is passed through has its own references.
    if (typeof result === "object" && result !== null && "data" in result) {
      const collections = given.filter(({ data }) => isList(data) || isMap(data));
      return addAssumptionsOf(addProvenance(convertValue(result, type), collections), given);
    }
    const value = convertValue(createValue(result), type);
    spendOnValues([value], scope, at);
    if (typeof result === "object") return addProvenance(value, given);
    const inputs = isConstantTime ? given : listNestedValues(given);
    const variables = name === "jsonencode" ? listVariables(inputs) : undefined;
    return typeof result === "string"
      ? addProvenance(value, [...inputs, { variables }])
      : addAssumptionsOf(value, inputs);
  });
}
