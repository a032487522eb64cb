import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import type { PriceList } from "../resolvedScenarioTypes.js";
import { priceInstance } from "./instanceSizes.js";

/** The instance of the cloud's price list. */
export const USUAL_INSTANCE = { cores: 4, gigabytes: 16 };

/**
 * Returns the price of a host as a multiple of the server or instance in a price list. Smaller servers cost the same as
 * that. A cloud rents threads: if VMs overcommit the cores, these are physical and count as several.
 * @param host an amount that is not stated is 0.
 */
export function scaleHostPrice(
  {
    cores,
    memoryBytes,
    overcommit,
    dataBytes = 0,
  }: {
    /** The raw disks for the data of its VMs. */ readonly dataBytes?: number;
    readonly cores: number;
    readonly memoryBytes: number;
    readonly overcommit: number;
  },
  { items }: PriceList,
  catalog: PresetCatalog,
): number {
  const presets = createPresetDefaultsTracker(catalog);
  if (items.instance) {
    const threads = cores * (overcommit > 1 ? presets.count("hosts.threadsPerCore") : 1);
    const gigabytes = memoryBytes / 2 ** 30;
    const usual = USUAL_INSTANCE.gigabytes / USUAL_INSTANCE.cores;
    const size = { cores: threads || gigabytes / usual, gigabytes: gigabytes || threads * usual };
    const getRent = (shape: typeof size) => priceInstance(shape, { rate: "instance" }, "cloud", catalog).price.amount;
    return getRent(size) / getRent(USUAL_INSTANCE) || 1;
  }
  const moreCores = Math.max(0, cores - presets.count("hosts.price.cores"));
  const moreGiB = Math.max(0, memoryBytes - presets.data("hosts.price.memory")) / (1024 * 1024 * 1024);
  return (
    1 +
    moreCores * presets.fraction("hosts.price.perCore") +
    moreGiB * presets.fraction("hosts.price.perGiB") +
    (dataBytes / 1e12) * presets.fraction("hosts.price.perTerabyte")
  );
}
