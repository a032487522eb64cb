import { trainingArchitecture } from "../../architectures/training.js";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import { hostSchema } from "../prices/hostNotation.js";
import { convertCurrency, findOwnPrice, type PriceListNameOrOverrides } from "../prices/priceLists.js";
import type { PriceList } from "../resolvedScenarioTypes.js";
import type { RawScenario } from "../schema.js";

/** The failure rates and prices of GPU servers in the presets are those of a server with this many GPUs. */
export const GPUS_PER_SERVER = 8;

/** The keys of a scenario that can say that its nodes have GPUs. */
type GpuFields = Pick<RawScenario, "gpus" | "host">;

/** Returns the number of GPUs in each node; 0 for ordinary servers. */
export const countGpusPerServer = ({ gpus, host }: GpuFields): number =>
  host?.gpus || (gpus === undefined ? 0 : GPUS_PER_SERVER);

/** Returns the same for a document that is not validated yet. */
export function peekGpusPerServer(document: unknown): number {
  const { gpus, host } = Object(document);
  return countGpusPerServer({ gpus, host: host === undefined ? undefined : hostSchema.safeParse(host).data });
}

/** Whether a document, which need not be valid, states a load. Its GPUs then serve requests instead of training. */
export function statesLoad(document: unknown): boolean {
  const { service, needs } = Object(document);
  return [service, needs?.services].flat().some((one) => (one?.demand ?? one?.capacityPerNode) !== undefined);
}

/** Finds what contradicts a scenario's `gpus`. */
export function checkGpus(raw: RawScenario): ValidationFinding[] {
  const { gpus, architecture, nodes = 0, service, stack } = raw;
  if (gpus === undefined) return [];
  const reject = (message: string): ValidationFinding[] => [{ path: ["gpus"], message }];
  if (stack) return reject("describes one cluster, not a stack; evaluate it alone with hasim run");
  if (raw.host?.gpus === 0) return reject("needs servers with GPUs, but the host has none; remove gpus=0 from it");
  if (architecture !== trainingArchitecture.name && !statesLoad(raw))
    return reject(
      `describes a training job, but the architecture is ${architecture}; keep one of them, or give the demand and the capacity per node of inference`,
    );
  const each = countGpusPerServer(raw);
  const workers = Math.ceil(gpus / each);
  const spares = service?.spares ?? 0;
  if (nodes === workers + spares) return [];
  const message = `${gpus} GPUs are ${workers} servers with ${each} each, and there are ${spares} spares`;
  return [{ path: ["nodes"], message, suggestion: `${workers + spares}` }];
}

/** A rack is assumed to power this many GPUs. */
const GPUS_PER_RACK = 32;
/** A cluster in more racks than this has to outlast a rack's worth of broken servers in every bad week. */
const MANY_RACKS = 20;

/** Whether GPU servers fill so many racks that their spares or their headroom replace a lost one. */
export const outlastsLostRack = (raw: RawScenario, nodes: number): boolean =>
  nodes * countGpusPerServer(raw) > GPUS_PER_RACK * MANY_RACKS;

/** Returns the price list with the prices of a GPU server, except for those that the scenario states. */
export function withGpuServerPrices(
  list: PriceList,
  gpusPerServer: number,
  given: PriceListNameOrOverrides,
  catalog: PresetCatalog,
): PriceList {
  const items = Object.entries(list.items).map(([name, item]) => {
    const id = `training.prices.${name}`;
    const isReplaced = catalog.presets.has(id) && !findOwnPrice(given, name);
    if (!isReplaced) return [name, item];
    const price = convertCurrency(getPreset(catalog, id), given);
    if (gpusPerServer === GPUS_PER_SERVER) return [name, price];
    const source = `${gpusPerServer} of ${GPUS_PER_SERVER} GPUs, scaled from ${price.source}`;
    return [name, { ...price, amount: (price.amount * gpusPerServer) / GPUS_PER_SERVER, source }];
  });
  return { ...list, items: Object.fromEntries(items) };
}

/** Returns a scenario's prices with the server of a price list as its own, since the price of repairs rises with it. */
export function withServerPriceOf(
  { name, currency, items }: PriceList,
  given: PriceListNameOrOverrides,
): PriceListNameOrOverrides {
  if (!items.server) return given;
  return { like: name, server: { amount: items.server.amount, currency }, ...(typeof given === "object" && given) };
}
