import type { PresetCatalog } from "../../input/presets/catalog.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { type Estimate, exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { buildStackClusterDesigns } from "../../study/stack/buildStackClusterDesigns.js";
import { buildEstimatedDiagram } from "../../study/stack/estimateStack.js";
import type { ImportedService } from "../model/importedService.js";
import { isImportedWorkload } from "../scenario/pooledServices.js";
import { buildStackDocument, getServiceNodeCount, patchImportedService } from "../scenario/toScenario.js";
import { computeIfFeasible } from "./attemptComputation.js";

/** Returns a service that takes the same room on its pool, and needs no simulation. */
function toPlaceholder(service: ImportedService): ImportedService {
  if (!service.pool || isImportedWorkload(service)) return service;
  const count = getServiceNodeCount(service);
  const fields = { platform: undefined, pods: { count, need: 1, perNode: 1 }, "pool.replicas": count };
  return patchImportedService(service, { design: "placesPods", fields });
}

/** The settings of a pod that matter only if its process hangs or is stopped. */
const PROBE_AND_STOP_SETTINGS = ["livenessProbe", "probePeriod", "probeTimeout", "probeFailures", "termination"];

const UNSET_PROBES = Object.fromEntries(PROBE_AND_STOP_SETTINGS.map((key) => [`platform.settings.${key}`, undefined]));

/** Drops the settings of a pod that do not affect a crash or the loss of its node, so that more results can be shared. */
export const withoutProbeSettings = (service: ImportedService): ImportedService =>
  service.fields["platform.name"]?.value === "kubernetes"
    ? patchImportedService(service, { fields: UNSET_PROBES })
    : service;

/**
 * Creates a function that estimates the annual downtime of a managed service or of a workload on a pool, without its
 * dependencies, from the fault tree. It returns undefined if the service is invalid. Outages of a whole region are left
 * out, because they would hide the service's own share; the end-to-end figure counts them once.
 *
 * A workload of the system gets the figure that it has in the stack. Evaluating that stack again for each patch would take
 * too long, so a patch adds the difference that it makes to the workload alone on its pool, unless it changes the pool.
 */
export function createStackServiceEstimator(
  catalog: PresetCatalog,
  services: readonly ImportedService[],
  isRented: boolean,
): (service: ImportedService) => Estimate | undefined {
  const evaluate = memoize((text: string): ((name: string) => number) | undefined => {
    const parsed = parseScenario(text, "service", catalog);
    if ("problems" in parsed) return undefined;
    const stack = parsed.scenario.stack!;
    const sites = stack.sites.map((site) => (site.kind === "region" ? { ...site, fails: undefined } : site));
    const query = buildStackClusterDesigns(parsed.scenario, { ...stack, sites });
    if ("validationErrors" in query) return undefined;
    const diagram = buildEstimatedDiagram(query, Number.POSITIVE_INFINITY);
    const indexes = new Map(query.stack.members.map(({ name }, member) => [name, member]));
    return (name) => YEAR * diagram.getMeans({ service: indexes.get(name)!, part: "own" }).share;
  });
  // The system has one price list, which also decides how quickly the hosts of its pools are replaced.
  const prices = services.find(({ fields }) => fields.prices)?.fields.prices?.value ?? (isRented ? "cloud" : undefined);
  const evaluateStack = (members: readonly ImportedService[]) =>
    evaluate(JSON.stringify({ environment: "none", prices, ...buildStackDocument(members) }));
  const simplify = (service: ImportedService): ImportedService =>
    withoutProbeSettings({ ...service, dependsOn: [], findings: [] });
  const evaluateAlone = (service: ImportedService): number | undefined => {
    const { pool } = service;
    const unlimited = pool && { ...pool, fields: { ...pool.fields, cores: undefined, memory: undefined } };
    const fields = { "pool.cores": undefined, "pool.memory": undefined };
    const alone = patchImportedService({ ...simplify(service), name: "service", pool: unlimited }, { fields });
    return evaluateStack([alone])?.(alone.name);
  };
  const neighbors = memoize(() =>
    services
      .filter(({ pool }) => pool)
      .map(toPlaceholder)
      .map(simplify),
  );
  const stacks = new Map<string, ReturnType<typeof evaluate>>();
  const originals = new Map(services.map((service) => [service.name, service]));
  function evaluateOnPool(service: ImportedService): number | undefined {
    const { name, pool } = service;
    const original = originals.get(name);
    if (!original || !pool || original.pool?.name !== pool.name || !isImportedWorkload(original))
      return evaluateAlone(service);
    const key = JSON.stringify([pool.name, pool.fields.hosts?.value, pool.domains]);
    const latest = { ...pool, revision: 1 };
    const inStack = getOrCompute(stacks, key, () =>
      evaluateStack(neighbors(undefined).map((other) => (other.name === name ? { ...other, pool: latest } : other))),
    )?.(name);
    if (service === original && inStack !== undefined) return inStack;
    const before = evaluateAlone({ ...original, pool });
    const after = evaluateAlone(service);
    if (before === undefined || after === undefined || inStack === undefined) return after;
    // Identical workloads share the risks of their zones, so the stack's figure can be the lower one.
    return inStack < before ? (after * inStack) / before : after + inStack - before;
  }
  return (service) => {
    const seconds = computeIfFeasible(() => evaluateOnPool(service));
    return seconds === undefined ? undefined : exactEstimate(seconds);
  };
}
