import { backupInterval, backupPlace, shippedLogs, snapshots } from "./backups.js";
import { declaration } from "./declaration.js";
import { drills } from "./drills.js";
import type { Setting } from "./setting.js";
import { timeouts } from "./timeouts.js";

/** Every setting that a plan may tune, cheapest first. */
export const SETTINGS: readonly Setting[] = [
  backupInterval,
  backupPlace,
  timeouts,
  snapshots,
  shippedLogs,
  declaration,
  drills,
];
