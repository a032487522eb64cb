import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { range, unique } from "../../../kernel/collections.js";
import type { StackPoolSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { type PoolFields, readBlock } from "../../../scenario/scenarioFields.js";
import { MAX_POOL_HOSTS, POOL_HOST_KEYS } from "../../../scenario/stack/poolSchema.js";
import { countMinimumHosts } from "../../../scenario/stack/resolvePools.js";
import { buildDesignFromScenario } from "../../../study/design/buildDesignFromScenario.js";
import { getHostPatching } from "../../../study/stack/pools/hostMaintenance.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import { evaluatePoolSize } from "../evaluatePoolSize.js";
import { countSafeHosts, holdsClusters } from "../poolFloors.js";
import type { StackChange } from "../stackChange.js";
import type { ParsedStackPlanRequest } from "../stackPlanRequest.js";
import { isolateService } from "./serviceAlone.js";
import { formatChangeId, type ServiceOption } from "./serviceOption.js";
import { listRepairContractOptions, listSettingOptions } from "./settingOptions.js";

/** A change to a pool. */
type PoolOption = Omit<ServiceOption, "fields"> & { readonly fields: Omit<PoolFields, "in"> };

/** Lists other numbers of hosts for a pool, and the repair contracts and settings that its hosts can have. */
export function listPoolChanges(request: ParsedStackPlanRequest, pool: StackPoolSpec): StackChange[] {
  const { name } = pool;
  const entry = readBlock(request.document.stack?.pools?.[name]);
  return [...listHostCountOptions(request, pool), ...listHostOptions(request, pool, entry)].map(
    ({ label, fields, notes }) => ({
      id: formatChangeId(name, label),
      subject: name,
      label,
      source: "planner",
      notes,
      patch: { pools: { [name]: fields } },
    }),
  );
}

/** Every number of spare hosts up to this one is considered, and as many more than today's. */
const USUAL_SPARE_HOSTS = 3;

function listHostCountOptions(request: ParsedStackPlanRequest, spec: StackPoolSpec): PoolOption[] {
  const { today, needs } = request;
  const { name, pool } = spec;
  // A number would replace a list of unequal hosts.
  if (pool.sizes) return [];
  const fewest = Math.min(pool.hosts, countFewestHosts(request, spec));
  const needed = countMinimumHosts(today.stack, name);
  const { maxNodes = MAX_POOL_HOSTS } = needs.constraints ?? {};
  const sites = pool.sites.length;
  const counts = [
    ...range(USUAL_SPARE_HOSTS + 1, needed),
    ...range(USUAL_SPARE_HOSTS + 1, pool.hosts - 1),
    ...(sites > 1 ? range(2, minNodesToSurviveZoneLoss(needed, sites)) : []),
  ];
  return unique(counts)
    .filter((hosts) => hosts >= fewest && hosts <= maxNodes && hosts !== pool.hosts)
    .sort((a, b) => a - b)
    .map((hosts) => ({ label: `${hosts} hosts (N+${hosts - needed})`, fields: { hosts } }));
}

/** A pool keeps a spare, unless it costs more than the downtime that it prevents, with that from patching the hosts. */
function countFewestHosts({ today, request }: ParsedStackPlanRequest, spec: StackPoolSpec): number {
  const bare = countSafeHosts(spec.pool, 0);
  const safe = countSafeHosts(spec.pool);
  const index = today.stack.pools!.indexOf(spec);
  const isPriced = [today.scenario, ...today.stack.members].some(({ downtimeCost }) => downtimeCost);
  if (!isPriced || holdsClusters(today.stack, index)) return safe;
  const patching = getHostPatching(createPresetDefaultsTracker(request.catalog));
  const evaluate = (hosts: number) => evaluatePoolSize(today, index, hosts, patching).size;
  const without = evaluate(bare);
  const withSpare = evaluate(safe);
  return without.cost.total < withSpare.cost.total && without.missed.length <= withSpare.missed.length ? bare : safe;
}

/** Lists the options of a cluster of such hosts that a pool has keys for. */
function listHostOptions(request: ParsedStackPlanRequest, pool: StackPoolSpec, entry: PoolFields): PoolOption[] {
  const isHostKey = (key: string): boolean => (POOL_HOST_KEYS as readonly string[]).includes(key);
  const cluster = buildDesignFromScenario(pool.scenario);
  if ("validationErrors" in cluster) return [];
  const fields = Object.fromEntries(Object.entries(entry).filter(([key]) => isHostKey(key)));
  const member = { name: pool.name, price: pool.pricePerHost };
  const hosts = isolateService(request, member, { architecture: cluster.scenario.architecture, ...fields }, cluster);
  const options = hosts ? [...listRepairContractOptions(hosts), ...listSettingOptions(hosts)] : [];
  return options.filter((option) => Object.keys(option.fields).every(isHostKey));
}
