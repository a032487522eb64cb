import { isObject } from "../kernel/collections.js";
import { getValueAtPath, withField } from "../scenario/commandLineOverrides.js";

const within = (block: string, keys: readonly string[]) => keys.map((key) => [key, `${block}.${key}`] as const);

/** The requirements that an object may have at its top level, with their paths in a scenario. */
const SHORTHAND_PATHS: ReadonlyMap<string, string> = new Map([
  ...within("needs.objectives", ["rto", "rpo", "availability"]),
  ...within("needs", ["budget", "survive"]),
  ...within("needs.services.0", ["demand", "capacityPerNode", "growth"]),
]);

/**
 * Expands `{ rto, rpo }` to a scenario with `needs`. A key that the scenario also has in its proper place stays, so
 * that it is reported.
 */
export function expandPlanShorthand(input: string | object): string | object {
  if (!isObject(input) || Array.isArray(input)) return input;
  const fields: Readonly<Record<string, unknown>> = { ...input };
  const moved = [...SHORTHAND_PATHS].filter(
    ([key, path]) => fields[key] !== undefined && getValueAtPath(input, path.split(".")) === undefined,
  );
  const hasSubject = ["needs", "architecture", "stack", "drill"].some((key) => fields[key] !== undefined);
  if (hasSubject && moved.length === 0) return input;
  const rest = Object.fromEntries(Object.entries(fields).filter(([key]) => moved.every(([other]) => other !== key)));
  return moved.reduce((scenario, [key, path]) => withField(scenario, path.split("."), fields[key]) as object, {
    ...rest,
    needs: rest.needs ?? {},
  } as object);
}
