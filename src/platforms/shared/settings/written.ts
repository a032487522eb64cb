import { z } from "zod";
import { block } from "../../../input/document/fields.js";
import { remembered } from "../../../kernel/remembered.js";
import { PLATFORMS, type Platform } from "../../registry.js";
import { clientsSettings } from "../clients/clientsSettings.js";

/**
 * How the settings of each platform are written, those of its clients among them; what is left out is as its presets have it, which
 * the texts quote by their names.
 */
export const SETTINGS = {} as Readonly<Record<Platform, z.ZodObject>>;

// Each is made when it is first asked for: to make all would slow every start.
const schemaOf = remembered((name: Platform) =>
  block({ ...anyOf(PLATFORMS[name].settings, `platforms.${name}`), clients: clientsSettings.optional() }),
);
for (const { name } of Object.values(PLATFORMS)) {
  Object.defineProperty(SETTINGS, name, { enumerable: true, get: () => schemaOf(name) });
}

/** The fields of a block, of which any may be left out. */
function anyOf({ shape }: z.ZodObject, above: string): Record<string, z.ZodType> {
  return Object.fromEntries(
    Object.entries(shape).map(([name, field]) => [name, anyField(field as z.ZodType, `${above}.${name}`)]),
  );
}

function anyField(field: z.ZodType, preset: string): z.ZodType {
  if (field instanceof z.ZodOptional) return field;
  const meaning = field.description ?? "";
  if (field instanceof z.ZodObject) return block(anyOf(field, preset)).describe(meaning).optional();
  return field.describe(meaning.replace("{default}", `{${preset}}`)).optional();
}
