// The section `defaults:`, which replaces presets by their ids.

import { z } from "zod";
import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import type { ValidationFinding } from "../input/diagnostics/inputProblem.js";
import { findSchemasAtPath } from "../input/document/keyAliases.js";
import { moneyRateSchema, moneySchema } from "../input/document/quantityFieldSchemas.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { findPresetId, readStatedPreset, withStatedPresets } from "../input/presets/statedPresets.js";
import { YEAR } from "../input/units/timeConstants.js";
import { listEntries } from "../kernel/collections.js";
import type { PlatformName } from "../platforms/registry.js";
import { PLATFORM_SETTING_SCHEMAS } from "../platforms/shared/settings/schemasByPlatform.js";
import { withCustomRepairContracts } from "./prices/customRepairContracts.js";
import { findExchangeRate } from "./prices/priceLists.js";
import { pricesSchema } from "./prices/pricesSchema.js";

export const defaultsSectionSchema = z
  .record(z.string(), z.unknown())
  .describe(
    "Your own values for defaults, by the ids that hasim models lists, such as {failures.os.mtbf: 2y}. A key of the scenario wins over its default. Optional.",
  );

/** Returns the schema of a preset that is a platform's setting. */
function findSettingSchema(id: string): z.ZodType | undefined {
  const [, platform, path] = /^(?:settings\.)?platforms\.([^.]+)\.(.+)$/.exec(id) ?? [];
  if (path === undefined) return undefined;
  return findSchemasAtPath(PLATFORM_SETTING_SCHEMAS[platform as PlatformName], path.split("."))[0] as
    | z.ZodType
    | undefined;
}

/** Converts a price in the currency of a document's exchange rate to dollars, which all presets are in. */
function toDollars(stated: unknown, document: unknown): unknown {
  const rate = findExchangeRate(pricesSchema.safeParse(Object(document).prices).data ?? {});
  const price = moneySchema.safeParse(stated).data ?? moneyRateSchema.safeParse(stated).data;
  if (!rate || price?.currency !== rate.currency) return stated;
  const [amount, period] = "amount" in price ? [price.amount, ""] : [price.perSecond * YEAR, "/y"];
  return `$${(amount / rate.amount).toFixed(9)}${period}`;
}

/** An entry of `defaults:`. It has no findings if it is valid. */
interface StatedDefault {
  readonly id: string;
  readonly value: unknown;
  readonly findings: readonly ValidationFinding[];
}

function readStatedDefaults(document: unknown, catalog: PresetCatalog): StatedDefault[] {
  return listEntries(Object(document).defaults).map(([name, stated]): StatedDefault => {
    const id = findPresetId(catalog, name);
    const path = ["defaults", name];
    if (id === undefined) {
      const suggestion = findClosestMatch(name, [...catalog.presets.keys()]);
      const message = "unknown default (hasim models lists their ids)";
      return { id: name, value: stated, findings: [{ path, message, suggestion, at: "key" }] };
    }
    const { value, findings } = readStatedPreset(
      catalog.presets.get(id)!,
      stated,
      catalog,
      (price) => toDollars(price, document),
      findSettingSchema(id),
    );
    return { id, value, findings: findings.map((finding) => ({ ...finding, path: [...path, ...finding.path] })) };
  });
}

/** Finds the unknown ids and the invalid values in the `defaults:` of a normalized document. */
export const checkStatedDefaults = (document: unknown, catalog: PresetCatalog): ValidationFinding[] =>
  readStatedDefaults(document, catalog).flatMap(({ findings }) => findings);

/** Returns the catalog with the valid entries of a document's `defaults:`. */
export const withStatedDefaults = (catalog: PresetCatalog, document: unknown): PresetCatalog =>
  withStatedPresets(
    catalog,
    readStatedDefaults(document, catalog).flatMap(({ id, value, findings }) =>
      findings.length > 0 ? [] : [[id, value] as const],
    ),
  );

/** Returns the catalog with a document's own defaults and repair contracts. Validation reports the malformed ones. */
export const withOwnPresets = (catalog: PresetCatalog, document: unknown): PresetCatalog =>
  withCustomRepairContracts(withStatedDefaults(catalog, document), document);
