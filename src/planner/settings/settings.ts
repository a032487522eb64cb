import { backupIntervalSetting, logShippingSetting, offsiteBackupSetting, snapshotSetting } from "./backups.js";
import { fastDisasterDeclarationSetting } from "./declaration.js";
import { failoverDrillSetting } from "./drills.js";
import type { TunableSetting } from "./setting.js";
import { shortTimeoutsSetting } from "./timeouts.js";

/** Every setting that a plan may tune, cheapest first. */
export const TUNABLE_SETTINGS: readonly TunableSetting[] = [
  backupIntervalSetting,
  offsiteBackupSetting,
  shortTimeoutsSetting,
  snapshotSetting,
  logShippingSetting,
  fastDisasterDeclarationSetting,
  failoverDrillSetting,
];
