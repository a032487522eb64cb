import type { PresetCatalog } from "../../input/presets/catalog.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { PlatformName } from "../../platforms/registry.js";
import { type ContainerStart, computeStartSuccess } from "../../platforms/shared/incident/containerStart.js";
import { withSettingAt } from "../../platforms/shared/settings/applySettingRules.js";
import { resolvePlatformSettings } from "../../platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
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

/** Builds the advice to let a container start for twice as long as it is expected to take. */
export const adviseStartupProbe = (startSeconds: number): string =>
  `Give it a \`startupProbe\` with \`periodSeconds: 10\` and \`failureThreshold: ${Math.max(30, Math.ceil(startSeconds / 5))}\`.`;

/**
 * Reports a probe that allows less than the start time that hasim.yaml or `--set` states.
 * @param settings the effective settings of the service's platform.
 */
function checkStatedStartTime<Service extends ImportedService>(service: Service, settings: object): Service {
  const path = "platform.settings.startupBudget";
  const { name, fields, findings = [] } = service;
  const budget = fields[path];
  const start = settings as ContainerStart;
  const success = budget ? computeStartSuccess(start) : 1;
  if (!budget || success === 1) return service;
  const outcome =
    success === 0 ? "It never starts." : `It is killed and restarted in ${formatPercent(1 - success)} of its starts.`;
  const finding = createFinding("killed-while-starting", {
    severity: success === 0 ? "error" : "warning",
    isFatal: success === 0,
    at: budget.at ?? service.at,
    text: `${name} takes ${formatDuration(start.startFrom)} to ${formatDuration(start.startTo)} to start, but a probe kills it after ${formatDuration(start.startupBudget!)}. ${outcome}`,
    change: adviseStartupProbe(start.startTo),
    effect: { metric: "downtime", fixed: { fields: { [path]: undefined } } },
  });
  return {
    ...service,
    findings: [finding, ...findings.filter(({ code }) => code !== "killed-while-starting")],
  };
}
