import { madeBy, recipeOf } from "../kernel/tasks/recipes.js";

/**
 * Serializes a task's input as JSON, giving the same text for equal inputs. Each array starts with a type tag. An
 * object that occurs again is written as a reference, because solvers distinguish distributions by identity.
 * @throws TypeError for a function or class instance that is not inside an object with a recipe.
 */
export function packed(about: object): string {
  const met = new Map<object, number>();
  const flat = (value: unknown): unknown => {
    if (value === undefined) return ["nothing"];
    if (Object.is(value, -0)) return ["number", "-0"];
    if (typeof value === "number" && !Number.isFinite(value)) return ["number", String(value)];
    if (!(value instanceof Object)) return value;
    if (met.has(value)) return ["again", met.get(value)];
    const found = taken(value);
    met.set(value, met.size);
    return found;
  };
  const taken = (value: object): unknown => {
    const recipe = recipeOf(value);
    if (recipe) return ["made", recipe.name, ...recipe.given.map(flat)];
    if (Array.isArray(value)) return ["list", ...Array.from(value, flat)];
    if (Object.getPrototypeOf(value) === Object.prototype) return withValues(value, flat);
    throw new TypeError(`a task holds a ${value.constructor.name} without a recipe`);
  };
  return JSON.stringify(flat(about));
}

/** Rebuilds a task's input from the output of `serializeTaskInput`. */
export function unpacked(text: string): object {
  const met: object[] = [];
  const noted = (made: object): object => met[met.push(made) - 1]!;
  const whole = (flat: unknown): unknown => {
    if (!(flat instanceof Object)) return flat;
    if (!Array.isArray(flat)) return noted(withValues(flat, whole));
    const [kind, first] = flat;
    if (kind === "number") return Number(first);
    if (kind === "again") return met[first];
    if (kind === "list") return noted(flat.slice(1).map(whole));
    return kind === "made" ? noted(madeBy({ name: first, given: flat.slice(2).map(whole) })) : undefined;
  };
  return whole(JSON.parse(text)) as object;
}

const withValues = (block: object, change: (value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(block).map(([key, value]) => [key, change(value)]));
