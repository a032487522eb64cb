import type { FailureDomainFields } from "../../../cluster/failureDomains/sitesSection.js";
import type { Resources } from "../../../cluster/stack/pools/hostPool.js";
import type { SharedStorageSpec } from "../../../cluster/storage/storageSection.js";
import { HOUR } from "../../../input/units/timeConstants.js";
import { groupBy, range, sumBy } from "../../../kernel/collections.js";
import { buildVoteSettings } from "../../../platforms/clusterRules/clusterSize.js";
import { formatExampleExchangeRate } from "../../../scenario/prices/pricesSchema.js";
import type { PoolFields, ScenarioFields, ServiceFields } from "../../../scenario/scenarioFields.js";
import { toScenarioFields } from "../../../scenario/scenarioFields.js";
import type { HostFleet } from "./hostFleet.js";

/** Where the hosts of an inventory run, and the currency of their prices. */
export interface PoolSetting {
  readonly platform: string | undefined;
  readonly zones: number | undefined;
  readonly currency: string | undefined;
  /** Set if a witness votes beside the hosts. */
  readonly hasWitness?: boolean;
  /** The outages of the one array that all workloads need, if they count. */
  readonly array?: SharedStorageSpec["head"];
}

const POOL = "hosts";
/** The name of the array, as a service and on a bill. */
export const ARRAY = "storage array";

export const listZoneSites = (zones: number): FailureDomainFields[] =>
  range(zones, 1).map((zone) => ({ name: `zone-${zone}`, kind: "zone" }));

/** Builds the document of a stack with one pool, on which all its services run unless they say `pool: undefined`. */
export function buildPoolDocument(
  { platform: name, zones, currency = "USD", hasWitness, array }: PoolSetting,
  pool: PoolFields,
  services: Readonly<Record<string, ServiceFields>>,
): ScenarioFields {
  const sites = zones ? listZoneSites(zones) : undefined;
  const hosts = Array.isArray(pool.hosts) ? sumBy(pool.hosts, ({ count }) => count) : Number(pool.hosts);
  const settings = name && hasWitness && hosts % 2 === 0 && buildVoteSettings(name, hosts + 1);
  // The name is as the user typed it, so only the parser can check it.
  const { platform } = toScenarioFields({ platform: settings ? { name, settings } : name });
  const place = (service: ServiceFields): ServiceFields => ({
    pool: POOL,
    ...service,
    ...(array && !("pool" in service) && { dependsOn: [ARRAY, ...(service.dependsOn ?? [])] }),
  });
  return {
    prices: buildPricesIn(currency),
    stack: {
      sites,
      pools: { [POOL]: { ...pool, platform, in: sites?.map(({ name }) => name) } },
      services: {
        ...Object.fromEntries(Object.entries(services).map(([key, service]) => [key, place(service)])),
        ...(array && {
          [ARRAY]: {
            availability: `${round((100 * array.life.mean) / (array.life.mean + array.repair.mean))}%`,
            outage: `${round(array.repair.mean)}s`,
          },
        }),
      },
    },
  };
}

const MEBIBYTE = 1024 * 1024;
const formatMebibytes = (count: number): string => (count % 1024 === 0 ? `${count / 1024}GiB` : `${count}MiB`);
const round = (value: number): number => Number(value.toPrecision(9));

const toFields = (cores: number, mebibytes: number) => ({
  cores: cores > 0 ? round(cores) : undefined,
  memory: mebibytes > 0 ? formatMebibytes(mebibytes) : undefined,
});

/** Builds the keys of a pool that give the number and size of its hosts, from the room that each has. */
export function buildHostFields(hosts: readonly Resources[], overcommit: number): PoolFields {
  const sizes = hosts.map(({ cores = 0, memory = 0 }) => toFields(cores / overcommit, Math.ceil(memory / MEBIBYTE)));
  const kinds = [...groupBy(sizes, (size) => JSON.stringify(size)).values()];
  return {
    ...(kinds.length > 1
      ? { hosts: kinds.map((alike) => ({ count: alike.length, ...alike[0] })), cores: undefined, memory: undefined }
      : { hosts: hosts.length, ...sizes[0] }),
    overcommit: overcommit > 1 && sizes[0]!.cores ? overcommit : undefined,
  };
}

/**
 * Builds the scenario of a fleet: the room of its hosts after their overhead, and one service for each size of workload.
 * Each workload has the target, and an equal share of the cost of downtime. Of several equal clusters, it is the fullest.
 */
export function buildFleetDocument(
  setting: PoolSetting & { readonly currency: string },
  fleet: HostFleet,
  size: { readonly hosts: number; readonly overcommit: number; readonly costPerYear: number },
  goals: { readonly availability: number | undefined; readonly costPerSecond: number | undefined },
): ScenarioFields {
  const { demand, groups, listHosts } = fleet.fullest;
  const money = (amount: number, period: string) => `${round(amount)} ${setting.currency}/${period}`;
  const hosts = listHosts(size.hosts / fleet.clusters).map(({ cores, memoryBytes }) => ({
    cores: demand.cores && cores,
    memory: demand.memoryBytes && memoryBytes,
  }));
  const pool = { ...buildHostFields(hosts, size.overcommit), price: money(size.costPerYear / size.hosts, "y") };
  const { availability, costPerSecond } = goals;
  // Pods without requests take no room that a scenario can describe.
  const services = groups
    .filter(({ size: [cores, bytes] }) => cores || bytes || !(demand.cores || demand.memoryBytes))
    .map(({ size: [cores, bytes], count }, i) => [
      `size-${i + 1}`,
      {
        ...{ count, ...toFields(cores!, Math.floor(bytes! / MEBIBYTE)) },
        objectives: availability && { availability: `${Number((100 * availability).toPrecision(13))}%` },
        downtimeCost: costPerSecond && money((costPerSecond * HOUR) / fleet.demand.count, "h"),
      },
    ]);
  return buildPoolDocument(setting, pool, Object.fromEntries(services));
}

/** Returns the `prices:` of a scenario in a currency. The rough rate matters only for what has no stated price. */
export const buildPricesIn = (currency: string): { like: string; exchange: string } | undefined =>
  currency === "USD" ? undefined : { like: "own-hardware", exchange: formatExampleExchangeRate(currency) };
