import { listPresetNames } from "../../../input/presets/catalog.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import type { TunableSetting } from "./tunableSetting.js";

/** Shortens a platform's timeouts to the values that its vendor or its operators recommend. */
export const shortTimeoutsSetting: TunableSetting = {
  varies: "platform timeouts and tolerations, down to the values that the vendor recommends (`settings.platforms`)",
  costs: "none, but a brief stall is more likely to trigger a failover",
  drawback: "With shorter timeouts, a brief stall is more likely to trigger a failover.",
  helps: "downtime",
  apply({ context, candidate, document }) {
    const { platform } = candidate.scenario;
    if (!platform) return undefined;
    const { catalog } = context.request;
    const prefix = `settings.platforms.${platform.name}`;
    const shorter = listPresetNames(catalog, prefix).map((name) => [
      name,
      catalog.presets.get(`${prefix}.${name}`)!.value,
    ]);
    const raw = readBlock(document.platform);
    const given = readBlock(raw.settings);
    if (shorter.length === 0 || shorter.every(([name]) => given[String(name)] !== undefined)) return undefined;
    return {
      features: [{ kind: "shortTimeouts", platform: platform.name }],
      changes: { platform: { ...raw, settings: { ...Object.fromEntries(shorter), ...given } } },
    };
  },
};
