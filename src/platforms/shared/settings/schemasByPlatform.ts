import { z } from "zod";
import { strictObjectSchema } from "../../../input/document/quantityFieldSchemas.js";
import { memoize } from "../../../kernel/memoize.js";
import { PLATFORM_REGISTRY, type PlatformName } from "../../registry.js";
import { clientSettingsSchema } from "../clients/clientSettings.js";

/**
 * Input schema of each platform's settings, including its client settings. Omitted settings default to the presets,
 * which the descriptions reference by name.
 */
export const PLATFORM_SETTING_SCHEMAS = {} as Readonly<Record<PlatformName, z.ZodObject>>;

// Builds a platform's schema on first use, because building all of them would slow down startup.
const getSchema = memoize((name: PlatformName) =>
  strictObjectSchema({
    ...makeFieldsOptional(PLATFORM_REGISTRY[name].settings, `platforms.${name}`),
    clients: clientSettingsSchema.optional(),
  }),
);
for (const { name } of Object.values(PLATFORM_REGISTRY)) {
  Object.defineProperty(PLATFORM_SETTING_SCHEMAS, name, { enumerable: true, get: () => getSchema(name) });
}

/** Returns the fields of a block, all made optional. */
function makeFieldsOptional({ shape }: z.ZodObject, prefix: string): Record<string, z.ZodType> {
  return Object.fromEntries(
    Object.entries(shape).map(([name, field]) => [name, makeOptional(field as z.ZodType, `${prefix}.${name}`)]),
  );
}

function makeOptional(field: z.ZodType, preset: string): z.ZodType {
  if (field instanceof z.ZodOptional) return field;
  const description = field.description ?? "";
  if (field instanceof z.ZodObject)
    return strictObjectSchema(makeFieldsOptional(field, preset)).describe(description).optional();
  return field.describe(description.replace("{default}", `{${preset}}`)).optional();
}
