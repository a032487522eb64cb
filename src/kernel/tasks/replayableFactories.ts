/** The factory call that created an object. Repeating it on any thread or machine creates an equal object. */
interface FactoryCall {
  readonly name: string;
  readonly args: readonly unknown[];
}

const factories = new Map<string, (...args: never) => object>();
const recordedCalls = new WeakMap<object, FactoryCall>();

/**
 * Wraps a pure factory so that its results remember the call that created them. Distributions and models contain
 * functions and cannot be serialized, but the calls that created them can.
 */
export function defineReplayableFactory<Given extends unknown[], Made extends object>(
  name: string,
  create: (...args: Given) => Made,
): (...args: Given) => Made {
  const factory = (...args: Given): Made => {
    const result = create(...args);
    if (!recordedCalls.has(result)) recordedCalls.set(result, { name, args });
    return result;
  };
  if (factories.has(name)) throw new Error(`duplicate replayable factory name "${name}"`);
  factories.set(name, factory);
  return factory;
}

/** Returns the factory call that created an object, if the factory was wrapped by `defineReplayableFactory`. */
export const getRecordedFactoryCall = (result: object): FactoryCall | undefined => recordedCalls.get(result);

/**
 * Recreates an object by repeating its factory call.
 * @throws Error if the factory's module is not loaded.
 */
export function replayFactoryCall({ name, args }: FactoryCall): object {
  const factory = factories.get(name);
  if (!factory) throw new Error(`unknown replayable factory "${name}"`);
  return factory(...(args as never));
}
