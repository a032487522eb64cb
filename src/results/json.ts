import { z } from "zod";

/** Formats a value as JSON indented by two spaces. Non-finite numbers, such as an infinite bound, become null. */
export const jsonText = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/**
 * Converts a result to plain data with the keys of its schema, in schema order.
 * @throws Error if the result does not match the schema, which is an internal error.
 */
export const published = <Schema extends z.ZodType>(schema: Schema, answer: object): z.output<Schema> =>
  schema.parse(JSON.parse(JSON.stringify({ formatVersion: "1.0", ...answer })));

/** Returns the function that formats results of this schema for `--json`. */
export const inJson =
  (schema: z.ZodType) =>
  (answer: object): string =>
    jsonText(published(schema, answer));

/** Builds the published JSON Schema (2020-12) of a result. Minor versions may add keys; see `formatVersions.ts`. */
export function jsonSchema(of: string, schema: z.ZodType): object {
  return { title: `hasim ${of}`, ...z.toJSONSchema(schema, { io: "input", target: "draft-2020-12" }) };
}
