/** The factory call that created an object. Repeating it on any thread or machine creates an equal object. */
interface Recipe {
  readonly name: string;
  readonly args: readonly unknown[];
}

const factories = new Map<string, (...args: never) => object>();
const recipes = new WeakMap<object, Recipe>();

/**
 * Wraps a pure factory so that its results remember the call that created them. Distributions and models contain
 * functions and cannot be serialized, but their recipes can.
 */
export function defineReplayableFactory<Given extends unknown[], Made extends object>(
  name: string,
  create: (...args: Given) => Made,
): (...args: Given) => Made {
  const factory = (...args: Given): Made => {
    const result = create(...args);
    if (!recipes.has(result)) recipes.set(result, { name, args });
    return result;
  };
  if (factories.has(name)) throw new Error(`two recipes are called "${name}"`);
  factories.set(name, factory);
  return factory;
}

/** Returns the factory call that created an object, if the factory was wrapped by `defineReplayableFactory`. */
export const getRecordedFactoryCall = (result: object): Recipe | undefined => recipes.get(result);

/**
 * Recreates an object by repeating its factory call.
 * @throws Error if the factory's module is not loaded.
 */
export function replayFactoryCall({ name, args }: Recipe): object {
  const factory = factories.get(name);
  if (!factory) throw new Error(`no recipe is called "${name}"`);
  return factory(...(args as never));
}
