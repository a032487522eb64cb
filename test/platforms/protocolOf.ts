import { PLATFORMS, type Protocol } from "../../src/api/platforms.js";
import type { Platform } from "../../src/platforms/registry.js";

/** A platform with its defaults, whatever its settings are; they must be its own. */
export const protocolOf = (platform: Platform): Protocol<object> => PLATFORMS[platform];
