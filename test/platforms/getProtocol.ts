import type { PlatformName } from "../../src/platforms/registry.js";
import { PLATFORMS, type PlatformWithDefaults } from "./platformsWithDefaults.js";

/**
 * Returns a platform with its defaults, without the type of its settings. The caller must pass that platform's own
 * settings.
 */
export const getProtocol = (platform: PlatformName): PlatformWithDefaults<object> => PLATFORMS[platform];
