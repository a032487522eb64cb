import type { z } from "zod";
import { getOrCompute } from "../kernel/memoize.js";
import { type RawScenario, scenarioSchema } from "./schema.js";

/** Applies the scenario schema to a normalized JSON document. Returns undefined if the document is malformed. */
export type SectionValidator = (document: unknown) => RawScenario | undefined;

/**
 * Creates a validator for many similar documents, which validates each distinct top-level section once. Its results
 * share those sections. It relies on the schema having no default, required key or check at its top level.
 */
export function createSectionValidator(): SectionValidator {
  const schemas: Readonly<Record<string, z.ZodType>> = scenarioSchema.shape;
  const order = Object.keys(schemas);
  const results = new Map<string, z.ZodSafeParseResult<unknown>>();
  return (document) => {
    if (typeof document !== "object" || document === null || Array.isArray(document)) return undefined;
    const raw: Record<string, unknown> = {};
    for (const [key, value] of Object.entries(document).sort(([a], [b]) => order.indexOf(a) - order.indexOf(b))) {
      if (!Object.hasOwn(schemas, key)) return undefined;
      const result = getOrCompute(results, `${key} ${JSON.stringify(value)}`, () => schemas[key]!.safeParse(value));
      if (!result.success) return undefined;
      raw[key] = result.data;
    }
    return raw as RawScenario;
  };
}
