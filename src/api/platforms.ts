import type { Protocol as Played } from "../platforms/protocol.js";
import { PLATFORMS as DECLARED, type Platform } from "../platforms/registry.js";
import type { HasClients } from "../platforms/shared/clients/clientsSettings.js";
import { defaultsOf, type SettingsOf } from "../platforms/shared/settings/defaults.js";
import { loadCatalogue } from "./catalogue.js";

/**
 * A platform's failover model, which describes what happens between a fault and restored service, together with its
 * default settings.
 */
export interface Protocol<Settings> extends Played<Settings> {
  readonly name: string;
  readonly defaults: Settings & HasClients;
}

type Known = typeof DECLARED;

/** All platforms by name. Each one's `defaults` come from its presets in `models/`. */
export const PLATFORMS = Object.fromEntries(
  Object.values(DECLARED).map((declared) => {
    const { name } = declared;
    return [
      name,
      Object.defineProperty({ ...declared }, "defaults", {
        enumerable: true,
        get: () => defaultsOf(name, loadCatalogue()),
      }),
    ];
  }),
) as unknown as { readonly [Name in Platform]: Known[Name] & { readonly defaults: SettingsOf<Name> } };
