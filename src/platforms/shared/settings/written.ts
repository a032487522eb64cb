import { z } from "zod";
import { block } from "../../../input/document/fields.js";
import { remembered } from "../../../kernel/remembered.js";
import { PLATFORMS, type Platform } from "../../registry.js";
import { clientsSettings } from "../clients/clientsSettings.js";

/**
 * Input schema of each platform's settings, including its client settings. Omitted settings default to the presets,
 * which the descriptions reference by name.
 */
export const SETTINGS = {} as Readonly<Record<Platform, z.ZodObject>>;

// Builds a platform's schema on first use, because building all of them would slow down startup.
const schemaOf = remembered((name: Platform) =>
  block({ ...anyOf(PLATFORMS[name].settings, `platforms.${name}`), clients: clientsSettings.optional() }),
);
for (const { name } of Object.values(PLATFORMS)) {
  Object.defineProperty(SETTINGS, name, { enumerable: true, get: () => schemaOf(name) });
}

/** Returns the fields of a block, all made optional. */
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
