import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import type { PlatformFailoverModel } from "../../src/platforms/platformFailoverModel.js";
import { PLATFORM_REGISTRY, type PlatformName } from "../../src/platforms/registry.js";
import type { WithClientSettings } from "../../src/platforms/shared/clients/clientSettings.js";
import { getPlatformDefaults, type PlatformSettings } from "../../src/platforms/shared/settings/platformDefaults.js";

/**
 * A platform's failover model, which describes what happens between a fault and restored service, together with its
 * default settings.
 */
export interface PlatformWithDefaults<Settings> extends PlatformFailoverModel<Settings> {
  readonly name: string;
  readonly defaults: Settings & WithClientSettings;
}

type DeclaredPlatforms = typeof PLATFORM_REGISTRY;

/** All platforms by name. Each one's `defaults` come from its presets in `models/`. */
export const PLATFORMS = Object.fromEntries(
  Object.values(PLATFORM_REGISTRY).map((declared) => {
    const { name } = declared;
    return [
      name,
      Object.defineProperty({ ...declared }, "defaults", {
        enumerable: true,
        get: () => getPlatformDefaults(name, loadPresetCatalog()),
      }),
    ];
  }),
) as unknown as {
  readonly [Name in PlatformName]: DeclaredPlatforms[Name] & { readonly defaults: PlatformSettings<Name> };
};
