// The names of defaults that are not simply the id of a preset.

type Renaming = readonly [pattern: RegExp, replacement: string];

/** The presets that stand for a key of the scenario. Stating one is stating that key, with all that follows from it. */
const KEYS_OF_PRESETS: readonly Renaming[] = [
  [/^operations\.(detection|takeover|failover|takeoverFailed|state|prices|horizon)$/, "$1"],
  [/^operations\.repairContract\.[^.]+$/, "repairContract"],
  [/^operations\.compliance$/, "objectives.compliance"],
  [/^standby\.kind$/, "standby"],
  [/^prices\.own-hardware\.server$/, "prices.server"],
  [/^backup\.restoreRate$/, "needs.data.restoreRate"],
  [/^backup\.dataSize$/, "dataSize"],
];

/** The names under which results list a default that has no key, with the id of its preset. */
const PRESETS_OF_LISTED_NAMES: readonly Renaming[] = [
  [/^site\.destroys$/, "operations.siteDestroys"],
  [/^site\.redirect$/, "recovery.steps.redirect.takes"],
  [/^maintenance\.[^.]+\.atOnce$/, "operations.maintenanceAtOnce"],
  [/^autoscaling\.whileDomainLost$/, "operations.$&"],
  [/^(.+)\.oneTerabyte$/, "$1"],
  [/^(delivery|overcommit|maxUtilization|powerPrice)$/, "hosts.$1"],
  [/^hostOverhead$/, "hosts.overhead"],
  [/^license\.min$/, "hosts.licensedCores"],
  [/^license\.sockets$/, "hosts.sockets"],
  [/^license\.writtenOff$/, "prices.own-hardware.writtenOff"],
  [/^patching\.every$/, "maintenance.$&"],
  [/^patching\.takes$/, "hosts.patchTime"],
  [/^zone\.\w+$/, "site.$&"],
];

function rename(table: readonly Renaming[], name: string): string {
  const match = table.find(([pattern]) => pattern.test(name));
  return match ? name.replace(...match) : name;
}

/** Returns the key of the scenario that a preset stands for, and any other name unchanged. */
export const toScenarioKey = (name: string): string => rename(KEYS_OF_PRESETS, name);

/** Returns the preset behind a name in a result's list of defaults, and any other name unchanged. */
export const toPresetName = (name: string): string => rename(PRESETS_OF_LISTED_NAMES, name);
