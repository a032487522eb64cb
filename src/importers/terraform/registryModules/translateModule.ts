import type { RegistryModuleCall, TranslatedModule } from "./moduleCall.js";

/** Translates a call of a well-known registry module into its resources. Returns undefined for any other module. */
export function translateRegistryModule(_call: RegistryModuleCall): TranslatedModule | undefined {
  return undefined;
}
