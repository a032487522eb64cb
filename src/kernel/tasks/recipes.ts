/** The factory call that created an object. Repeating it on any thread or machine creates an equal object. */
interface Recipe {
  readonly name: string;
  readonly given: readonly unknown[];
}

const makers = new Map<string, (...given: never) => object>();
const recipes = new WeakMap<object, Recipe>();

/**
 * Wraps a pure factory so that its results remember the call that created them. Distributions and models contain
 * functions and cannot be serialized, but their recipes can.
 */
export function withRecipe<Given extends unknown[], Made extends object>(
  name: string,
  make: (...given: Given) => Made,
): (...given: Given) => Made {
  const maker = (...given: Given): Made => {
    const made = make(...given);
    if (!recipes.has(made)) recipes.set(made, { name, given });
    return made;
  };
  if (makers.has(name)) throw new Error(`two recipes are called "${name}"`);
  makers.set(name, maker);
  return maker;
}

/** Returns the factory call that created an object, if the factory was wrapped by `defineReplayableFactory`. */
export const recipeOf = (made: object): Recipe | undefined => recipes.get(made);

/**
 * Recreates an object by repeating its factory call.
 * @throws Error if the factory's module is not loaded.
 */
export function madeBy({ name, given }: Recipe): object {
  const maker = makers.get(name);
  if (!maker) throw new Error(`no recipe is called "${name}"`);
  return maker(...(given as never));
}
