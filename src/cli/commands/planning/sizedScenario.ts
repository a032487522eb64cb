// `--out` of a purchase: the recommended size as a scenario, with the rules that lead to it.

import { stringify } from "yaml";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import { toFlagName } from "../../../jobs/requests/purchaseOptions.js";
import { omitUndefined } from "../../../kernel/collections.js";
import type { InventoryCapacityResult } from "../../../results/inventoryCapacityResultSchema.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { writeOutputFile } from "../../outputs/outputFiles.js";

type Purchase = NonNullable<InventoryCapacityResult["purchase"]>;

/** The options that still apply to the hosts of each kind of scenario. Those of a pool are written after their overhead. */
const KEPT_OPTIONS = {
  load: ["host", "license", "powerPrice", "budget", "spares", "zones", "delivery", "orderEvery"],
  pools: ["spares", "maxUtilization", "delivery", "orderEvery"],
  inventory: ["zones", "delivery", "orderEvery"],
};

const toPercent = (share: number): string => `${Number((100 * share).toPrecision(12))}%`;

/** Writes a scenario for `run`, from which `capacity` gets the same size again. */
export function writeSizedScenario(
  file: string,
  document: ScenarioFields,
  kind: keyof typeof KEPT_OPTIONS,
  { flags, purchase }: { readonly flags: Flags; readonly purchase: Purchase | null | undefined },
): void {
  const rules = omitUndefined({
    ...(purchase?.growth && { growth: toPercent(purchase.growth), horizon: `${purchase.horizon / YEAR}y` }),
    ...(kind === "inventory" && purchase && findPoolRules(purchase)),
    ...Object.fromEntries(KEPT_OPTIONS[kind].map((name) => [name, flags[toFlagName(name)]])),
  });
  const whole = { ...document, ...(Object.keys(rules).length > 0 && { purchase: rules }) };
  writeOutputFile(file, stringify(JSON.parse(JSON.stringify(whole))));
}

/** A pool has no disks and no smallest size, so the hosts that an inventory needs for those count as its spares. */
function findPoolRules({ needs = [], hosts, hostsForGrowth = 0, minimumHosts, spares = 0, limit, split }: Purchase) {
  const ofPool = needs.filter(({ resource }) => resource !== "storage");
  const loaded = Math.max(limit === "storage" ? 1 : minimumHosts, ...ofPool.map((need) => Math.ceil(need.hosts)));
  return {
    maxUtilization: ofPool[0] && toPercent(ofPool[0].maxUtilization),
    spares: Math.max(spares, Math.floor((hosts - hostsForGrowth - loaded) / (split?.clusters ?? 1))),
  };
}
