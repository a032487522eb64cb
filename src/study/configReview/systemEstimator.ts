import {
  bypassUnmodeledServices,
  findNeededServiceThatIsDown,
  type ServiceGraph,
} from "../../importers/graph/modeledSystem.js";
import type { ImportedSystem } from "../../importers/importSystem.js";
import { buildStackDocument } from "../../importers/toScenario.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { EndToEndReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import { STATED_STAFF_HOURS } from "../../scenario/managed/resolveManagedService.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ClusterService, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../annualCost.js";
import { withRoughPlatformTiming } from "../platformFaultTiming.js";
import { buildStackClusterDesigns, type ServiceStackWithDesigns } from "../stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../stack/estimateStack.js";
import { listStackCosts } from "../stack/stackCost.js";
import type { StackEstimate } from "../stack/stackEstimate.js";
import { describeFailureDomains } from "../stack/stackStructure.js";
import { attemptComputation } from "./attemptComputation.js";

/** The long-run figures of an imported system. Times are in seconds per year. */
export interface SystemEstimate {
  /** Null if no entry point needs a modeled service. */
  readonly downtime: number | null;
  readonly costPerYear: number;
  /** The part of `costPerYear` that is staff time. */
  readonly staffCostPerYear: number;
  readonly currency: string;
  priceDowntime(): number | null;
  listTargets(): ReviewedTarget[];
  assess(): Assessment;
  listSharedCauses(): EndToEndReview["sharedCauses"];
  /** Returns the downtime of a service, including what its dependencies cause. */
  getDowntime(name: string): number;
}

/** What an estimate needs of a system. */
export type EstimatedSystem = ServiceGraph & Pick<ImportedSystem, "scenarioFields">;

/** Estimates a system, or says why it cannot. */
export type SystemEstimator = (system: EstimatedSystem) => SystemEstimate | { readonly failure: string };

/**
 * Creates a function that estimates systems from their fault trees. A service that is the same in two systems gets the
 * same figures in both (common random numbers), so their difference is only what changed.
 */
export function createSystemEstimator(catalog: PresetCatalog): SystemEstimator {
  const estimateStack = createStackEstimator();
  const clusters = new Map<string, Pick<ClusterService, "scenario" | "withPartitions">>();
  /** Gives equal clusters of all systems the same scenario, so that each is simulated once. */
  function shareCluster(member: StackServiceSpec): StackServiceSpec {
    const { own } = member;
    if (own?.kind !== "cluster") return member;
    const shared = getOrCompute(clusters, own.definition, () => ({
      scenario: withRoughPlatformTiming(own.scenario),
      withPartitions: own.withPartitions && withRoughPlatformTiming(own.withPartitions),
    }));
    return { ...member, own: { ...own, ...shared } };
  }
  const estimateDocument = memoize((text: string): ReturnType<SystemEstimator> => {
    const parsed = parseScenario(text, "the system", catalog);
    if ("problems" in parsed) return describeFailure(parsed.problems[0]!);
    const stack = parsed.scenario.stack!;
    const query = buildStackClusterDesigns(parsed.scenario, { ...stack, members: stack.members.map(shareCluster) });
    if ("validationErrors" in query) return describeFailure(query.validationErrors[0]!);
    return attemptComputation(() => readEstimate(query, estimateStack(query)));
  });
  return (system) => {
    const down = findNeededServiceThatIsDown(system);
    if (down) return { failure: down.whyDown! };
    const { services, entryPoints } = bypassUnmodeledServices(system);
    if (services.length === 0) return { failure: "no service could be modeled" };
    const document = buildStackDocument(services, { entryPoints }, system.scenarioFields);
    const estimate = estimateDocument(JSON.stringify(document));
    return "failure" in estimate || entryPoints.length > 0 ? estimate : { ...estimate, downtime: null };
  };
}

const describeFailure = ({ path, message }: { readonly path: string; readonly message: string }) => ({
  failure: `${path.replace(/^stack\.(services\.)?/, "")} ${message}`,
});

function readEstimate(query: ServiceStackWithDesigns, estimate: StackEstimate): SystemEstimate {
  const { scenario, stack } = query;
  const indexes = new Map(stack.members.map(({ name }, member) => [name, member]));
  const costs = listStackCosts(query);
  const staffTime = costs
    .flatMap(({ items }) => items)
    .filter(({ name }) => name === "staffHour" || name === STATED_STAFF_HOURS);
  return {
    downtime: estimate.whole.unavailability * YEAR,
    costPerYear: sumBy(costs, ({ perYear }) => perYear),
    staffCostPerYear: sumBy(staffTime, annualize),
    currency: scenario.prices.currency,
    priceDowntime: () => estimate.priceLosses().outage?.mean ?? null,
    listTargets: estimate.listTargets,
    assess: () => estimate.assess(),
    listSharedCauses: () =>
      (
        describeFailureDomains(query, estimate.whole.unavailability * YEAR, () => estimate.diagram).failureDomains ?? []
      ).flatMap(({ name, kind, wouldSave }) => (wouldSave ? { name, kind, downtimePerYear: wouldSave } : [])),
    getDowntime: (name) => estimate.getService(indexes.get(name)!).unavailability * YEAR,
  };
}
