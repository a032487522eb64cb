import type { PresetCatalog } from "../../input/presets/catalog.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { EndToEndReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import { STATED_STAFF_HOURS } from "../../scenario/managed/resolveManagedService.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ClusterService, StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import { annualize } from "../../study/cost/annualCost.js";
import { withRoughPlatformTiming } from "../../study/platform/platformFaultTiming.js";
import { buildStackClusterDesigns } from "../../study/stack/buildStackClusterDesigns.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { createStackEstimator } from "../../study/stack/estimateStack.js";
import { buildPoolResults } from "../../study/stack/pools/poolResult.js";
import { findSinglePointsOfFailure } from "../../study/stack/singlePointsOfFailure.js";
import { listStackCosts } from "../../study/stack/stackCost.js";
import type { StackEstimate } from "../../study/stack/stackEstimate.js";
import { describeFailureDomains } from "../../study/stack/stackStructure.js";
import { bypassUnmodeledServices, findNeededServiceThatIsDown, type ServiceGraph } from "../inference/modeledSystem.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { buildStackDocument } from "../scenario/toScenario.js";
import { attemptComputation } from "./attemptComputation.js";
import { scaleDownFleet } from "./scaleDownFleet.js";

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
  /** Returns the end-to-end downtime if the system's other services never failed. */
  getDowntimeCausedBy(names: ReadonlySet<string>): number;
  /** Returns a service's impact on users and its downtime without dependencies. Undefined if it is not in the stack. */
  measureService(name: string): { readonly impactPerYear: number; readonly ownDowntimePerYear: number } | undefined;
  /** Lists the services and the sites that `run` reports as single points of failure. */
  listSinglePoints(): { readonly services: readonly string[]; readonly sites: readonly string[] };
}

/** What an estimate needs of a system. */
export type EstimatedSystem = ServiceGraph & Pick<ImportedSystem, "scenarioFields">;

type Query = ServiceStackWithDesigns | { readonly failure: string };

/** Estimates a system, or says why it cannot. */
export type SystemEstimator = (system: EstimatedSystem) => SystemEstimate | { readonly failure: string };

/**
 * Creates a function that estimates systems from their fault trees. A service that is the same in two systems gets the
 * same figures in both (common random numbers), so their difference is only what changed.
 */
export function createSystemEstimator(catalog: PresetCatalog): SystemEstimator {
  const estimateStack = createStackEstimator();
  const clusters = new Map<string, Pick<ClusterService, "scenario" | "inEnvironment">>();
  /** Gives equal clusters of all systems the same scenario, so that each is simulated once. */
  function shareCluster(member: StackServiceSpec): StackServiceSpec {
    const { own } = member;
    if (own?.kind !== "cluster") return member;
    const shared = getOrCompute(clusters, own.definition, () => ({
      scenario: withRoughPlatformTiming(own.scenario),
      inEnvironment: own.inEnvironment && withRoughPlatformTiming(own.inEnvironment),
    }));
    return { ...member, own: { ...own, ...shared } };
  }
  const buildQuery = memoize((text: string): Query => {
    const parsed = parseScenario(text, "the system", catalog);
    if ("problems" in parsed) return describeFailure(parsed.problems[0]!);
    const stack = parsed.scenario.stack!;
    const query = buildStackClusterDesigns(parsed.scenario, { ...stack, members: stack.members.map(shareCluster) });
    return "validationErrors" in query ? describeFailure(query.validationErrors[0]!) : query;
  });
  /** Estimates a stack from the document with its fleets scaled down, and prices it from the one without. */
  const estimateDocuments = memoize((texts: string): ReturnType<SystemEstimator> => {
    const [names, ...documents] = texts.split("\n");
    const [query, priced] = documents.map((text) => buildQuery(text)) as [Query, Query];
    if ("failure" in query) return query;
    if ("failure" in priced) return priced;
    return attemptComputation(() => readEstimate(query, estimateStack(query), priced, new Set(JSON.parse(names!))));
  });
  return (system) => {
    const down = findNeededServiceThatIsDown(system);
    if (down) return { failure: down.whyDown! };
    const { services, entryPoints } = bypassUnmodeledServices(system);
    if (services.length === 0) return { failure: "no service could be modeled" };
    const write = (members: typeof services): string =>
      JSON.stringify(buildStackDocument(members, { entryPoints }, system.scenarioFields));
    const names = JSON.stringify(services.map(({ name }) => name));
    const estimate = estimateDocuments(`${names}\n${write(services.map(scaleDownFleet))}\n${write(services)}`);
    return "failure" in estimate || entryPoints.length > 0 ? estimate : { ...estimate, downtime: null };
  };
}

const describeFailure = ({ path, message }: { readonly path: string; readonly message: string }) => ({
  failure: `${path.replace(/^stack\.(services\.)?/, "")} ${message}`,
});

function readEstimate(
  query: ServiceStackWithDesigns,
  estimate: StackEstimate,
  priced: ServiceStackWithDesigns,
  imported: ReadonlySet<string>,
): SystemEstimate {
  const { scenario, stack } = query;
  const { diagram } = estimate;
  const copies = groupBy(stack.members.keys(), (member) => stack.members[member]!.name);
  const costs = listStackCosts(priced);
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
      (describeFailureDomains(query, estimate.whole.unavailability * YEAR, () => diagram).failureDomains ?? []).flatMap(
        ({ name, kind, wouldSave }) => (wouldSave ? { name, kind, downtimePerYear: wouldSave } : []),
      ),
    getDowntime: (name) => estimate.getService(copies.get(name)![0]).unavailability * YEAR,
    getDowntimeCausedBy(names) {
      const failing = new Set([...names].flatMap((name) => copies.get(name) ?? []));
      // The stack has members of its own for the environment, and for the platforms that services share.
      for (const member of failing)
        for (const { of } of stack.services[member]!)
          for (const other of of) if (!imported.has(stack.members[other]!.name)) failing.add(other);
      return YEAR * diagram.shareIfPerfect(diagram.whole.down, (member) => member >= 0 && !failing.has(member));
    },
    measureService(name) {
      const members = copies.get(name);
      if (!members) return undefined;
      const [service] = members;
      const impact =
        members.length > 1 ? estimate.getImpact(members) : diagram.improvementPotential(diagram.whole.down, service);
      return {
        impactPerYear: YEAR * impact,
        ownDowntimePerYear: YEAR * diagram.getMeans({ service, part: "own" }).share,
      };
    },
    listSinglePoints() {
      const { points } = findSinglePointsOfFailure(query, diagram, buildPoolResults(stack));
      const sites = stack.sites.map(({ name }) => name);
      const causes = points.flatMap((point) => ("site" in point ? point.site : point.faults));
      const isOwn = (faults: readonly string[]): boolean =>
        faults.length === 0 || faults.some((fault) => !sites.includes(fault));
      return {
        services: points.flatMap((point) => ("service" in point && isOwn(point.faults) ? point.service : [])),
        sites: sites.filter((name) => causes.includes(name)),
      };
    },
  };
}
