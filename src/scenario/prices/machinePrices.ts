import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { flagAside, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";
import { formatNumber } from "../../input/format/numbers.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker, getPreset } from "../../input/presets/defaultsTracker.js";
import { HOUR, YEAR } from "../../input/units/timeConstants.js";
import type { PriceList } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";
import type { StatedHost } from "./hostNotation.js";
import { scaleHostPrice, USUAL_INSTANCE } from "./hostPrice.js";
import { priceInstance, withInstanceSize } from "./instanceSizes.js";
import { convertCurrency, findOwnPrice, getPriceListCurrency, type PriceListNameOrOverrides } from "./priceLists.js";

const GIBIBYTE = 1024 * 1024 * 1024;

/** The keys of a scenario that say how large its machines are. */
type MachineFields = Pick<RawScenario, "host" | "size" | "license">;

/** Returns a scenario's prices with those of its host, which take precedence. */
export function withHostPrices(
  given: PriceListNameOrOverrides,
  host: StatedHost | undefined,
  catalog: PresetCatalog,
): PriceListNameOrOverrides {
  if (!host) return given;
  const { price, rentPerYear, watts } = host;
  const currency = getPriceListCurrency(catalog, given);
  const perKilowattHour = convertCurrency(getPreset(catalog, "hosts.powerPrice"), given).amount;
  return {
    ...(typeof given === "string" ? { like: given } : given),
    ...(rentPerYear
      ? { instance: { perSecond: rentPerYear.amount / YEAR, currency: rentPerYear.currency } }
      : price && { server: price }),
    ...(watts !== undefined && { power: { perSecond: ((watts / 1000) * perKilowattHour) / HOUR, currency } }),
  };
}

/** Returns the price list for machines of the scenario's size: its instances, or the standby of its servers in a cloud. */
export function withMachineSize(
  list: PriceList,
  fields: MachineFields,
  given: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): PriceList {
  if (list.items.server) return withServerSize(withStandbySize(list, fields, given, catalog), fields, catalog);
  const { host, size } = fields;
  const { cores, memoryBytes } = host ?? {};
  if ((cores ?? memoryBytes) === undefined || findOwnPrice(given, "instance"))
    return withInstanceSize(list, size, given, catalog);
  const bytesPerCore = (USUAL_INSTANCE.gigabytes * GIBIBYTE) / USUAL_INSTANCE.cores;
  const shape = { cores: cores ?? memoryBytes! / bytesPerCore, memory: memoryBytes ?? cores! * bytesPerCore };
  return withInstanceSize(list, shape, given, catalog);
}

/** Prices a server without a stated price by its cores and memory, like the host of a pool. */
function withServerSize(list: PriceList, { host }: MachineFields, catalog: PresetCatalog): PriceList {
  const server = list.items.server!;
  if (!host || server.grade === "given") return list;
  const factor = scaleHostPrice(
    { cores: host.cores ?? 0, memoryBytes: host.memoryBytes ?? 0, overcommit: 1 },
    list,
    catalog,
  );
  return { ...list, items: { ...list.items, server: { ...server, amount: factor * server.amount } } };
}

/**
 * Prices a standby in a cloud for the cores and memory of a server. The cores are those of the host, or else of the
 * license, or else in proportion to the host's memory or to the price of the server.
 */
function withStandbySize(
  list: PriceList,
  { host, license }: MachineFields,
  given: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): PriceList {
  const { server, cloudInstance } = list.items;
  if (!server || !cloudInstance) return list;
  const presets = createPresetDefaultsTracker(catalog);
  const usualCores = presets.count("hosts.price.cores");
  const bytesPerCore = presets.data("hosts.price.memory") / usualCores;
  const usualPrice = convertCurrency(getPreset(catalog, `prices.${list.name}.server`), given).amount;
  // A price of 0 is that of a server which is already owned.
  const share = host?.memoryBytes ? host.memoryBytes / bytesPerCore / usualCores : server.amount / usualPrice || 1;
  const cores = host?.cores ?? license?.cores ?? Math.max(1, Math.round(share * usualCores));
  const gigabytes = (host?.memoryBytes ?? cores * bytesPerCore) / GIBIBYTE;
  const threads = presets.count("hosts.threadsPerCore");
  const shape = { cores: cores * threads, gigabytes };
  const usual = { cores: usualCores * threads, gigabytes: (usualCores * bytesPerCore) / GIBIBYTE };
  const getRent = (one: typeof shape) => priceInstance(one, { rate: "instance" }, "cloud", catalog).price.amount;
  const memory = `${formatNumber(gigabytes, 4)} GB`;
  const size = `${formatNumber(shape.cores, 5)} vCPUs, ${memory}`;
  const standby = {
    ...cloudInstance,
    amount: (cloudInstance.amount * getRent(shape)) / getRent(usual),
    usualInstances: getRent(shape) / getRent(USUAL_INSTANCE),
    size,
    source: getRent(shape) === getRent(usual) ? cloudInstance.source : `${size}, scaled from ${cloudInstance.source}`,
  };
  const isStated = (host?.cores ?? license?.cores) !== undefined;
  return {
    ...list,
    items: {
      ...list.items,
      ...(isStated && {
        server: { ...server, size: `${formatNumber(cores, 5)} cores${host?.memoryBytes ? `, ${memory}` : ""}` },
      }),
      ...(!findOwnPrice(given, "cloudInstance") && { cloudInstance: standby }),
    },
  };
}

/** Returns a price list whose standby is the cloud's usual instance, for systems whose sizes are counted in those. */
export function withUsualStandby(list: PriceList): PriceList {
  if (!list.items.cloudInstance?.usualInstances) return list;
  const { usualInstances, size: _, ...item } = list.items.cloudInstance;
  const source = `${USUAL_INSTANCE.cores} vCPUs and ${USUAL_INSTANCE.gigabytes} GB, in proportion to the standby of a server`;
  return {
    ...list,
    items: { ...list.items, cloudInstance: { ...item, amount: item.amount / usualInstances, source } },
  };
}

/**
 * Finds what contradicts a scenario's `host`.
 * @param lists the names of the price lists that may apply.
 */
export function checkHost({ host, size }: RawScenario, lists: readonly string[]): ValidationFinding[] {
  if (!host) return [];
  const reject = (message: Message): ValidationFinding[] => [
    { path: ["host"], ...toProblemText(message), dependsOn: ["prices"] },
  ];
  const isRented = lists.includes("cloud");
  const isOwned = lists.some((list) => list !== "cloud");
  if (size !== undefined) return reject("describes the same machine as size; keep one of them");
  if (host.price && isRented && isOwned)
    return reject("has a price that fits only one of the price lists; remove it, or keep one list");
  if (host.rentPerYear && isOwned)
    return reject(
      say`has a rent, but the servers are your own; add prices: cloud${flagAside("--prices", "cloud")}, or give a price to buy`,
    );
  if (host.price && !host.rentPerYear && isRented)
    return reject("has a price to buy, but the machines are rented; give a rent such as price=$2.10/h, or remove it");
  return [];
}

/** Warns of the keys of `host` that do not count for a cluster. */
export function warnOfUnusedHostKeys({ host, needs, recovery, prices }: RawScenario): ValidationFinding[] {
  const { unusedKeys = [], gpus } = host ?? {};
  const hasUnpricedStandby =
    Boolean(gpus && (needs?.survive ?? recovery)) && !(prices && findOwnPrice(prices, "cloudInstance"));
  return [
    ...(unusedKeys.length > 0
      ? [say`only ${forTerminal("hasim capacity", "the sizing of a purchase")} counts ${joinWithAnd(unusedKeys)}`]
      : []),
    ...(hasUnpricedStandby
      ? ["a standby in a cloud is priced without gpus; give its price as prices.cloudInstance"]
      : []),
  ].map((message) => ({ path: ["host"], ...toProblemText(message) }));
}
