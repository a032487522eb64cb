import type { MechanismDispatchOrder, MechanismHandlers } from "./modelMechanism.js";

export interface NamedMechanismHandlers<S, G> {
  readonly name: string;
  readonly does: MechanismHandlers<S, G>;
}

/**
 * Connects bound mechanisms: each signal gets its listeners and each gate its responders, in the order given by the
 * wiring.
 */
export function connectSignalsAndGates<S, G>(
  wiring: MechanismDispatchOrder<S, G>,
  bound: readonly NamedMechanismHandlers<S, G>[],
  signals: S,
  gates: G,
): void {
  for (const name of typedKeys(wiring.signals)) {
    signals[name] = broadcast(
      orderHandlers(bound, wiring.signals[name], ({ onSignal }) => onSignal?.[name]),
    ) as S[typeof name];
  }
  for (const name of typedKeys(wiring.gates)) {
    const { responders, fallback } = wiring.gates[name];
    gates[name] = firstResponder(
      orderHandlers(bound, responders, ({ onGate }) => onGate?.[name]),
      fallback,
    ) as G[typeof name];
  }
}

const typedKeys = <T extends object>(object: T): (keyof T)[] => Object.keys(object) as (keyof T)[];

type Call = (...args: readonly number[]) => unknown;

/**
 * Returns the mechanisms' handlers for a signal or gate: first those named in the wiring, in its order, then the rest
 * in their own order.
 */
function orderHandlers<S, G>(
  bound: readonly NamedMechanismHandlers<S, G>[],
  order: readonly string[],
  pick: (handlers: MechanismHandlers<S, G>) => unknown,
): Call[] {
  const rank = ({ name }: NamedMechanismHandlers<S, G>) => (order.includes(name) ? order.indexOf(name) : order.length);
  const listening = bound.filter(({ does: handlers }) => pick(handlers) !== undefined);
  return listening.sort((a, b) => rank(a) - rank(b)).map(({ does: handlers }) => pick(handlers) as Call);
}

const noop = () => {};

/** Returns one function that calls all listeners. Most signals have a single listener, which is returned directly. */
function broadcast(calls: readonly Call[]): unknown {
  const [first, second, ...more] = calls;
  if (!first) return noop;
  if (!second) return first;
  if (more.length === 0) {
    return (a: number, b: number, c: number, d: number) => {
      first(a, b, c, d);
      second(a, b, c, d);
    };
  }
  return (a: number, b: number, c: number, d: number) => {
    for (const call of calls) call(a, b, c, d);
  };
}

/** Returns one function that calls the responders in order until one returns a value. */
function firstResponder(calls: readonly Call[], otherwise: unknown): unknown {
  const [first, ...more] = calls;
  if (!first) return otherwise;
  if (more.length === 0) {
    return (a: number, b: number, c: number, d: number) => first(a, b, c, d) ?? (otherwise as Call)(a, b, c, d);
  }
  return (a: number, b: number, c: number, d: number) => {
    for (const call of calls) {
      const result = call(a, b, c, d);
      if (result !== undefined) return result;
    }
    return (otherwise as Call)(a, b, c, d);
  };
}
