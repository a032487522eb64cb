import {
  type ReferenceChain,
  referenceAccumulatedReward,
  referenceRewardUntil,
  referenceSteadyStateMean,
} from "../../solvers/markov/steadyState/referenceSolver.js";
import type { Command, Expression, ParsedModel, ParsedProperties, RewardItem } from "./prismParser.js";

type Value = number | boolean;
type Lookup = (name: string) => Value;

/** The Markov chain of a PRISM model: its reachable states, with labels and rewards evaluated in each. */
export interface BuiltChain extends ReferenceChain {
  readonly labels: ReadonlyMap<string, Uint8Array>;
  /** Reward structures as rates per hour in each state, including transition rewards. */
  readonly rewards: ReadonlyMap<string, Float64Array>;
}

/**
 * Builds the Markov chain of a parsed model.
 * @throws Error where PRISM would: on wrong types, values out of range or rates that are not positive.
 */
export function buildPrismChain(model: ParsedModel): BuiltChain {
  const constants = evaluateConstants(model);
  const fixed = (name: string): Value => constants.get(name) ?? fail(`"${name}" is not defined`);
  const variables = model.variables.map(({ name, low, high, start }) => ({
    name,
    low: asInteger(evaluate(low, fixed)),
    high: asInteger(evaluate(high, fixed)),
    start: asInteger(evaluate(start, fixed)),
  }));
  const indexes = new Map(variables.map(({ name }, i) => [name, i]));
  let state: readonly number[] = [];
  const lookup: Lookup = (name) => {
    const at = indexes.get(name);
    if (at !== undefined) return state[at];
    const formula = model.formulas.get(name);
    return formula ? evaluate(formula, lookup) : fixed(name);
  };
  const inState = <T>(here: readonly number[], action: () => T): T => {
    state = here;
    return action();
  };
  const leave = (here: readonly number[], command: Command): { rate: number; to: readonly number[] }[] =>
    inState(here, () => {
      if (!asBoolean(evaluate(command.guard, lookup))) return [];
      return command.updates.map(({ rate, sets }) => {
        const to = [...here];
        for (const [name, value] of sets)
          to[indexes.get(name) ?? fail(`no variable ${name}`)] = asInteger(evaluate(value, lookup));
        return { rate: asPositive(evaluate(rate, lookup)), to: inRange(to) };
      });
    });
  const inRange = (values: readonly number[]) => {
    for (const [i, { name, low, high }] of variables.entries()) {
      if (values[i] < low || values[i] > high) fail(`${name} = ${values[i]} is out of range`);
    }
    return values;
  };
  for (const command of model.commands) {
    for (const here of listBoundaryStates(variables, listUsedVariables(command, model, indexes))) leave(here, command);
  }

  const ids = new Map<string, number>();
  const states: (readonly number[])[] = [];
  const internState = (values: readonly number[]): number => {
    const key = values.join();
    if (!ids.has(key)) ids.set(key, states.push(values) - 1);
    return ids.get(key) as number;
  };
  internState(inRange(variables.map(({ start }) => start)));
  const edges: { from: number; to: number; rate: number; action: string }[] = [];
  for (let s = 0; s < states.length; s++) {
    for (const command of model.commands) {
      for (const { rate, to } of leave(states[s], command))
        edges.push({ from: s, to: internState(to), rate, action: command.action });
    }
  }
  const earned = (items: readonly RewardItem[]) => {
    const rates = new Float64Array(states.length);
    const rewardIn = ({ guard, reward }: RewardItem, s: number) =>
      inState(states[s], () => (asBoolean(evaluate(guard, lookup)) ? asNumber(evaluate(reward, lookup)) : 0));
    for (const item of items) {
      if (item.action === undefined) for (const s of states.keys()) rates[s] += rewardIn(item, s);
      else if (edges.every(({ action }) => action !== item.action)) fail(`no transition is called [${item.action}]`);
      else
        for (const { from, rate, action } of edges)
          if (action === item.action) rates[from] += rate * rewardIn(item, from);
    }
    return rates;
  };
  const holds = (label: Expression) =>
    Uint8Array.from(states, (here) => inState(here, () => (asBoolean(evaluate(label, lookup)) ? 1 : 0)));
  return {
    states: states.length,
    edges: edges.filter(({ from, to }) => from !== to),
    labels: new Map([...model.labels].map(([name, label]) => [name, holds(label)])),
    rewards: new Map([...model.rewards].map(([name, items]) => [name, earned(items)])),
  };
}

/** Returns the value of each property, with times in hours. */
export function evaluatePrismProperties(chain: BuiltChain, properties: ParsedProperties): Map<string, number> {
  const bound = (of: number | null) => of ?? fail("no bound");
  const label = (name: string) => chain.labels.get(name) ?? fail(`no label "${name}"`);
  const reward = (name: string) => chain.rewards.get(name) ?? fail(`no rewards "${name}"`);
  const entering = (name: string) => {
    const inside = label(name);
    const rates = new Float64Array(chain.states);
    for (const { from, to, rate } of chain.edges) if (!inside[from] && inside[to]) rates[from] += rate;
    return { inside, rates, edges: chain.edges.filter(({ from }) => !inside[from]) };
  };
  const values = new Map<string, number>();
  for (const [name, query] of properties) {
    switch (query.asks) {
      case "S label":
        values.set(name, referenceSteadyStateMean(chain, Float64Array.from(label(query.label))));
        break;
      case "S reward":
        values.set(name, referenceSteadyStateMean(chain, reward(query.reward)));
        break;
      case "C reward":
        values.set(name, referenceAccumulatedReward(chain, reward(query.reward), bound(query.bound)));
        break;
      case "F label": {
        const { rates, edges } = entering(query.label);
        values.set(name, referenceAccumulatedReward({ states: chain.states, edges }, rates, bound(query.bound)));
        break;
      }
      case "F reward":
        values.set(name, referenceRewardUntil(chain, label(query.label), reward(query.reward)));
    }
  }
  return values;
}

function evaluateConstants({ constants }: Pick<ParsedModel, "constants">): Map<string, Value> {
  const values = new Map<string, Value>();
  for (const [name, { type, value }] of constants) {
    const result = asNumber(evaluate(value, (other) => values.get(other) ?? fail(`"${other}" is not defined`)));
    values.set(name, type === "int" ? asInteger(result) : result);
  }
  return values;
}

function evaluate(expression: Expression, lookup: Lookup): Value {
  if (expression.is === "value") return expression.value;
  if (expression.is === "name") return lookup(expression.name);
  const { operator, to } = expression;
  if (operator === "?") return evaluate(asBoolean(evaluate(to[0], lookup)) ? to[1] : to[2], lookup);
  const values = to.map((part) => evaluate(part, lookup));
  if (operator === "!") return !asBoolean(values[0]);
  if (operator === "&") return asBoolean(values[0]) && asBoolean(values[1]);
  if (operator === "|") return asBoolean(values[0]) || asBoolean(values[1]);
  const [a, b] = values.map(asNumber);
  switch (operator) {
    case "negative":
      return -a;
    case "+":
      return a + b;
    case "-":
      return a - b;
    case "*":
      return a * b;
    case "/":
      return b === 0 ? fail("divides by zero") : a / b;
    case "=":
      return a === b;
    case "!=":
      return a !== b;
    case "<":
      return a < b;
    case "<=":
      return a <= b;
    case ">":
      return a > b;
    case ">=":
      return a >= b;
    case "min":
      return Math.min(...values.map(asNumber));
    case "max":
      return Math.max(...values.map(asNumber));
  }
  return fail(`no operator "${operator}"`);
}

/** Returns the indexes of the variables that a command reads or sets. */
function listUsedVariables(
  { guard, updates }: Command,
  { formulas }: ParsedModel,
  indexes: ReadonlyMap<string, number>,
): Set<number> {
  const used = new Set<number>();
  const visit = (expression: Expression): void => {
    if (expression.is === "apply") expression.to.forEach(visit);
    if (expression.is !== "name") return;
    const formula = formulas.get(expression.name);
    if (formula) visit(formula);
    const at = indexes.get(expression.name);
    if (at !== undefined) used.add(at);
  };
  visit(guard);
  for (const { rate, sets } of updates) {
    visit(rate);
    for (const [name, value] of sets) {
      visit({ is: "name", name });
      visit(value);
    }
  }
  return used;
}

/**
 * Returns all combinations of values of the given variables or, if there are too many, those near the ends of their
 * ranges.
 */
function listBoundaryStates(
  variables: readonly { low: number; high: number; start: number }[],
  indexes: ReadonlySet<number>,
): number[][] {
  const few = [...indexes].reduce((count, i) => count * (variables[i].high - variables[i].low + 1), 1) < 3_000;
  let all: number[][] = [variables.map(({ start }) => start)];
  for (const i of indexes) {
    const { low, high } = variables[i];
    const values = few ? Array.from({ length: high - low + 1 }, (_, k) => low + k) : [...new Set([low, low + 1, high])];
    all = all.flatMap((here) => values.map((value) => here.with(i, value)));
  }
  return all;
}

function fail(message: string): never {
  throw new Error(message);
}

const asBoolean = (value: Value): boolean => (typeof value === "boolean" ? value : fail(`${value} is no truth value`));
const asNumber = (value: Value): number =>
  typeof value === "number" && Number.isFinite(value) ? value : fail(`${value} is no number`);
const asInteger = (value: Value): number =>
  Number.isInteger(value) ? (value as number) : fail(`${value} is not whole`);
const asPositive = (value: Value): number => (asNumber(value) > 0 ? (value as number) : fail(`a rate of ${value}`));
