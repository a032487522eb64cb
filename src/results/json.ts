import { z } from "zod";

/** Any value as JSON with two spaces; numbers JSON has no words for (an infinite bound) are null. */
export const jsonText = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/** An answer as plain data: the keys of its schema, in their order. @throws Error when it does not fit, which is a fault of the program. */
export const published = <Schema extends z.ZodType>(schema: Schema, answer: object): z.output<Schema> =>
  schema.parse(JSON.parse(JSON.stringify({ formatVersion: "1.0", ...answer })));

/** How `--json` prints answers of such a schema. */
export const inJson =
  (schema: z.ZodType) =>
  (answer: object): string =>
    jsonText(published(schema, answer));

/** What is published of the form of an answer: JSON Schema 2020-12. Further keys may be added with a minor version: `formats.ts`. */
export function jsonSchema(of: string, schema: z.ZodType): object {
  return { title: `hasim ${of}`, ...z.toJSONSchema(schema, { io: "input", target: "draft-2020-12" }) };
}
