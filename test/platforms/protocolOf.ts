import { PLATFORMS, type Protocol } from "../../src/api/platforms.js";
import type { Platform } from "../../src/platforms/registry.js";

/**
 * Returns a platform with its defaults, without the type of its settings. The caller must pass that platform's own
 * settings.
 */
export const protocolOf = (platform: Platform): Protocol<object> => PLATFORMS[platform];
