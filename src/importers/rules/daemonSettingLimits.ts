import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { PlatformName } from "../../platforms/registry.js";
import { withSettingAt } from "../../platforms/shared/settings/applySettingRules.js";
import { resolvePlatformSettings } from "../../platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
import { checkStatedStartTime } from "../formats/kubernetes/probes.js";
import type { ConfigFinding, ImportedService, ImportedValueWithOrigin } from "../model/importedService.js";
import { importedValueToScenarioNotation, listImportedServiceFields } from "../scenario/toScenario.js";
import { createFinding } from "./findings.js";

const SETTINGS_PREFIX = "platform.settings.";

/** Returns a service's platform settings as a nested object, in scenario notation. */
export const getImportedPlatformSettings = (service: Pick<ImportedService, "fields">): object =>
  listImportedServiceFields(service)
    .filter(([path]) => path.startsWith(SETTINGS_PREFIX))
    .reduce(
      (result, [path, value]) =>
        withSettingAt(result, path.slice(SETTINGS_PREFIX.length).split("."), importedValueToScenarioNotation(value)),
      {},
    );

/**
 * Returns the service with a finding for each setting that its daemon rewrites or rejects. A rejected setting is
 * replaced by the nearest accepted value, which gives the figures after the fix.
 */
export function applyDaemonSettingLimits<S extends ImportedService>(service: S, catalog: PresetCatalog): S {
  const platform = service.fields["platform.name"]?.value as PlatformName | undefined;
  const settings = platform && PLATFORM_SETTING_SCHEMAS[platform].safeParse(getImportedPlatformSettings(service)).data;
  if (!settings) return service;
  const { changes, refusals, settings: resolved } = resolvePlatformSettings(platform, settings, catalog);
  const fields = { ...service.fields };
  const findings = [...changes, ...refusals].map((setting): ConfigFinding => {
    const inSeconds = setting.unit === "s" && { formatTime: (seconds: number) => `${seconds}s` };
    const field: ImportedValueWithOrigin = fields[SETTINGS_PREFIX + setting.name] ?? {
      value: setting.given,
      origin: setting.name,
      ...inSeconds,
    };
    const { origin: key, at = service.at, formatTime: format = String } = field;
    const effective = "used" in setting ? setting.used : setting.accepted;
    const fix = {
      at,
      change: `${key}: ${format(setting.given)} → ${format(effective)}`,
      effect: { metric: "failover" },
    } as const;
    const stated = `${key} is set to ${format(setting.given)}`;
    const because = `Reason: ${setting.why}. Source: ${setting.source}.`;
    if ("used" in setting) {
      const text = `${stated}, but the daemon uses ${format(effective)} instead. ${because}`;
      return createFinding("setting-rewritten", { text, ...fix });
    }
    fields[SETTINGS_PREFIX + setting.name] = {
      ...inSeconds,
      ...field,
      value: effective,
      origin: `${key} ${format(effective)}, because the daemon rejects ${format(setting.given)}`,
      isAssumed: true,
    };
    return createFinding("setting-refused", {
      isFatal: true,
      text: `${stated}, which the daemon rejects. ${because}`,
      ...fix,
      effect: {
        metric: "downtime",
        fixed: {
          fields: {
            [SETTINGS_PREFIX + setting.name]: importedValueToScenarioNotation(fields[SETTINGS_PREFIX + setting.name]!),
          },
        },
      },
    });
  });
  return checkStatedStartTime({ ...service, fields, findings: [...(service.findings ?? []), ...findings] }, resolved);
}
