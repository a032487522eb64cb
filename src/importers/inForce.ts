import type { Catalogue } from "../input/presets/presets.js";
import type { Platform } from "../platforms/registry.js";
import { settingsOf } from "../platforms/shared/settings/defaults.js";
import { withValue } from "../platforms/shared/settings/settingsInForce.js";
import { SETTINGS } from "../platforms/shared/settings/written.js";
import type { Finding, Service, Value } from "./description/service.js";
import { notated, valuesOf } from "./scenarioOf.js";

const ABOVE = "platform.settings.";

/** Returns a service's platform settings as a nested object, in scenario notation. */
export const settingsIn = (service: Service): object =>
  valuesOf(service)
    .filter(([path]) => path.startsWith(ABOVE))
    .reduce((all, [path, value]) => withValue(all, path.slice(ABOVE.length).split("."), notated(value)), {});

/**
 * Returns the service with a finding for each setting that its daemon rewrites or rejects. A rejected setting is
 * replaced by the nearest accepted value, so that the rest can still be analyzed.
 */
export function inForce<S extends Service>(service: S, catalogue: Catalogue): S {
  const platform = service.fields["platform.name"]?.value as Platform | undefined;
  const given = platform && SETTINGS[platform].safeParse(settingsIn(service)).data;
  if (!given) return service;
  const { changes, refusals } = settingsOf(platform, given, catalogue);
  const fields = { ...service.fields };
  const findings = [...changes, ...refusals].map((one): Finding => {
    const inSeconds = one.unit === "s" && { written: (seconds: number) => `${seconds}s` };
    const field: Value = fields[ABOVE + one.name] ?? { value: one.given, why: one.name, ...inSeconds };
    const { why: key, at = service.at, written = String } = field;
    const fitting = "used" in one ? one.used : one.accepted;
    const mend = { at, change: `set ${key} to ${written(fitting)}`, effect: { of: "failover" } } as const;
    const [stated, because] = [`${key} ${written(one.given)}`, `${one.why} (${one.source})`];
    if ("used" in one) {
      const text = `${stated} is used as ${written(fitting)}: ${because}`;
      return { code: "setting-rewritten", severity: "warning", text, ...mend };
    }
    fields[ABOVE + one.name] = {
      ...inSeconds,
      ...field,
      value: fitting,
      why: `${stated} is refused by the daemon`,
      isAssumed: true,
    };
    return { code: "setting-refused", severity: "error", text: `${stated} is refused: ${because}`, ...mend };
  });
  return { ...service, fields, findings: [...(service.findings ?? []), ...findings] };
}
