import type { Argv } from "yargs";
import { z } from "zod";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import type { InputError } from "../../input/diagnostics/inputError.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { getPlatform, PLATFORM_REGISTRY, type PlatformName } from "../../platforms/registry.js";
import { clientSettingsSchema } from "../../platforms/shared/clients/clientSettings.js";
import { renderDocument } from "../../report/format/renderDocument.js";
import { buildManagedCatalogSection, listManagedNames } from "../../report/managedCatalogText.js";
import { buildPresetListSections, type ListedPreset, type ListedRule } from "../../report/presetListText.js";
import { JSON_FLAG } from "../flags/formatFlag.js";
import { ExitCode } from "../terminal/exitCodes.js";
import { detectOutputStyle } from "../terminal/terminalStyle.js";

export const command = "models [prefix]";

export const builder = (yargs: Argv): Argv =>
  yargs
    .positional("prefix", {
      type: "string",
      describe: "List only the presets whose names begin with this, such as repair, managed or prices.cloud.",
    })
    .option("json", JSON_FLAG);

export async function handler(flags: Record<string, unknown>): Promise<number> {
  const prefix = (flags.prefix as string | undefined) ?? "";
  const catalog = loadPresetCatalog();
  const all = [...catalog.presets.values()];
  const presets = all
    .filter((preset) => preset.id.startsWith(prefix))
    .map((preset): ListedPreset => ({ ...preset, ...findRules(preset.id) }));
  if (presets.length === 0)
    throw createNoMatchError(
      prefix,
      all.map(({ id }) => id),
    );
  const sections = [
    buildManagedCatalogSection(listManagedNames(prefix), catalog),
    ...buildPresetListSections(presets, prefix, describeSetting),
  ];
  process.stdout.write(
    flags.json ? `${JSON.stringify(presets, null, 2)}\n` : renderDocument(sections, detectOutputStyle(flags)),
  );
  return ExitCode.DONE;
}

/** Creates the error for a prefix that matches nothing. It suggests `platforms.patroni` for "patroni". */
function createNoMatchError(prefix: string, ids: readonly string[]): InputError {
  const groups = [...new Set(ids.flatMap((id) => [1, 2].map((depth) => id.split(".", depth).join("."))))];
  const match = groups.find((group) => group.endsWith(`.${prefix}`)) ?? findClosestMatch(prefix, groups);
  const message = `no preset has a name that begins with ${quoteValueForMessage(prefix)}`;
  return createInputError("models", message, match ? `hasim models ${match}` : "hasim models");
}

/** Splits the id of a platform's preset into the platform and the path of the setting. */
function parseSettingId(id: string): { platform: PlatformName; setting: string } | undefined {
  const [, platform = "", setting = ""] = /^platforms\.([^.]+)\.(.+)$/.exec(id) ?? [];
  return Object.hasOwn(PLATFORM_REGISTRY, platform) ? { platform: platform as PlatformName, setting } : undefined;
}

function findRules(id: string): { rules?: ListedRule[] } {
  const parsed = parseSettingId(id);
  if (!parsed) return {};
  const rules = getPlatform(parsed.platform).rules.filter((rule) => rule.setting === parsed.setting);
  return { rules: rules.map(({ otherwise, why, source }) => ({ otherwise, why, source })) };
}

/** Returns the description of a platform setting, without the default that the list already shows. */
function describeSetting(id: string): string | undefined {
  const parsed = parseSettingId(id);
  if (!parsed) return undefined;
  let field: z.ZodType | undefined = getPlatform(parsed.platform).settings.extend({ clients: clientSettingsSchema });
  for (const name of parsed.setting.split(".")) field = field instanceof z.ZodObject ? field.shape[name] : undefined;
  const description =
    field?.description ?? (field instanceof z.ZodOptional ? (field.unwrap() as z.ZodType).description : undefined);
  return description && `Setting: ${description.replace(/ Default: .*/, "")}`;
}
