import { getOrCompute, lazily } from "../../kernel/memoize.js";
import { exactEstimate, scaleEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ModelMetrics } from "../../metrics/solverMetricsResult.js";
import type { FailureRow, Failures } from "../../objectives/failures/failureRow.js";
import type { ObjectiveRow, RpoResult, RtoResult } from "../../objectives/objectiveResultSchemas.js";
import { listObjectiveRows } from "../../objectives/registry.js";
import type { Estimate } from "../../results/runResult.js";
import type { StackServiceResult } from "../../results/serviceStackResult.js";
import type { StackServiceSpec } from "../../scenario/resolvedScenarioTypes.js";
import type { EvaluatedService } from "../assessment/evaluatedSystem.js";
import { addFailedRequests, computeOutageCosts } from "../cost/outageCost.js";
import { listSimulatedStackCauses } from "../forecast/stackForecast.js";
import type { SolverRunOptions } from "../method/solverRunOptions.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { computeEndToEndMetrics, type StackDecompositionResult } from "./endToEndMetrics.js";
import { estimateFailedStackRequests } from "./estimateStack.js";
import type { StackCondition } from "./faultTree/singleFailureOutages.js";
import type { ServiceEntry } from "./serviceResult.js";
import { canStackSplit } from "./stackDoubts.js";
import { tabulateStackFailures } from "./stackFailureTable.js";
import { judgeStackRpo, type StackRpoVerdict } from "./stackRpo.js";
import { judgeStackRto, withRtoForStackAlone } from "./stackRto.js";
import { judgeRtoAfterSiteLoss, withRtoAfterSiteLoss } from "./stackSiteLoss.js";
import { createStackSteadyStateMetrics } from "./steadyState.js";

/** How one entry of a stack does against its own targets, and what its downtime costs. */
export interface ServiceAssessment {
  /** Absent if it has neither targets nor a downtime cost. */
  readonly evaluated?: EvaluatedService & { readonly service: string };
  readonly recovery: Pick<StackServiceResult, "rto" | "rpo" | "failureTable">;
  /** For all copies; null if the service has no downtime cost of its own. */
  readonly outageCost: Estimate | null;
}

/** Up to this many services that need a simulation of their own each get the whole event budget. More share it. */
const FULL_BUDGET_SERVICES = 4;

/** Lists the failures that take down one service or, for a negative index, the whole stack. */
export type ListFailures = (service: number, withEnvironment: boolean) => readonly FailureRow[];

const UNASSESSED: ServiceAssessment = { recovery: {}, outageCost: null };

/**
 * Checks the targets and prices the downtime of each service that has its own. Outage lengths, for an RTO or a cost
 * that escalates, come from a simulation of the stack in which users see only that service.
 */
export function assessServices(
  query: ServiceStackWithDesigns,
  analysis: StackDecompositionResult,
  entries: readonly ServiceEntry[],
  options: SolverRunOptions,
  listFailures: ListFailures,
): ServiceAssessment[] {
  const { members } = query.stack;
  const describe = ({ alike, members: [first] }: ServiceEntry): string =>
    JSON.stringify([alike, members[first]!.objectives, members[first]!.downtimeCost]);
  const simulations = new Set(entries.filter((entry) => needsOutageLengths(members[entry.members[0]]!)).map(describe));
  const maxEvents = options.maxEvents * Math.min(1, FULL_BUDGET_SERVICES / simulations.size);
  const reduced = { ...options, maxEvents, mttfEvents: 1, progress: undefined };
  const known = new Map<string, ServiceAssessment>();
  return entries.map((entry) => {
    const { name: service, members: copies } = entry;
    const { objectives, downtimeCost } = members[copies[0]]!;
    if (!objectives && !downtimeCost) return UNASSESSED;
    const one = getOrCompute(known, describe(entry), () =>
      assessOneCopy(query, analysis, entry, reduced, listFailures),
    );
    return {
      evaluated: { ...one.evaluated!, service },
      recovery: one.recovery,
      outageCost: one.outageCost && scaleEstimate(one.outageCost, copies.length),
    };
  });
}

const needsOutageLengths = ({ objectives, downtimeCost }: Pick<StackServiceSpec, "objectives" | "downtimeCost">) =>
  objectives?.rto !== undefined || (downtimeCost?.later?.length ?? 0) > 0;

function assessOneCopy(
  whole: ServiceStackWithDesigns,
  analysis: StackDecompositionResult,
  { name, members: [service], result }: ServiceEntry,
  options: SolverRunOptions,
  listFailures: ListFailures,
): ServiceAssessment {
  const query = focusOnService(whole, service);
  const { scenario } = query;
  const longRun = createStackSteadyStateMetrics(result.unavailability, result.outagesPerYear, exactEstimate(0));
  const known = { ...analysis, longRun };
  const method = needsOutageLengths(scenario) ? options.method : "exact";
  const metrics: ModelMetrics = { ...computeEndToEndMetrics(query, known, { ...options, method }), ...longRun };
  const { evaluated, rpo, getFailures } = judgeSimulatedStack(query, known, metrics, options, listFailures, service);
  const { rto } = evaluated;
  return {
    evaluated: { ...evaluated, service: name },
    recovery: {
      ...(rto && { rto }),
      ...(rpo && { rpo }),
      ...(rto && options.tabulatesFailures && { failureTable: tabulateStackFailures(query, getFailures(), service) }),
    },
    outageCost: priceStackOutages(query, analysis, metrics, service).outage,
  };
}

/** Returns the condition that one service is down or, without one, that the whole stack is. */
const selectCondition = ({ diagram }: StackDecompositionResult, service: number): StackCondition =>
  (diagram.services[service] ?? diagram.whole).down;

/** Judges the targets of a stack, or of the one `service` that its users see, on the metrics of a run. */
export function judgeSimulatedStack(
  query: ServiceStackWithDesigns,
  analysis: StackDecompositionResult,
  metrics: ModelMetrics,
  options: SolverRunOptions,
  listFailures: ListFailures,
  service = -1,
): { readonly evaluated: EvaluatedService; readonly rpo: RpoResult | undefined; getFailures(): Failures } {
  const { scenario, stack } = query;
  const { objectives } = scenario;
  const stored = judgeStackRpo(query, service, objectives);
  const listRows = (rto: RtoResult | null, { rows }: StackRpoVerdict): ObjectiveRow[] => [
    ...withRtoAfterSiteLoss(
      listObjectiveRows(
        { ...metrics, rto, rpo: null, inputs: stack.members },
        { objectives: { ...objectives, rpo: undefined }, spec: scenario.spec },
      ),
      judgeRtoAfterSiteLoss(query, service, objectives),
    ),
    ...rows,
  ];
  const judgeRto = (subject: ServiceStackWithDesigns) =>
    judgeStackRto(subject, analysis, metrics, options, (withEnvironment) => listFailures(service, withEnvironment));
  const { rto, getFailures } = judgeRto(query);
  const of = selectCondition(analysis, service);
  const evaluated: EvaluatedService = {
    objectives,
    rows: listRows(rto, stored),
    unavailability: metrics.unavailability,
    simulatedCauses: listSimulatedStackCauses(stack, (member) => analysis.diagram.getImportance(of, member)),
    inputs: stack.members,
    rto,
    canSplit: () => canStackSplit(query),
    judgeClusterAlone: lazily(() => {
      const alone = withRtoForStackAlone(query);
      return listRows(judgeRto(alone).rto, judgeStackRpo(alone, service, alone.scenario.objectives, true));
    }),
  };
  return { evaluated, rpo: stored.rpo, getFailures };
}

/** Prices the outages and failed requests of a stack, or of the one `service` that its users see. */
export function priceStackOutages(
  query: ServiceStackWithDesigns,
  analysis: StackDecompositionResult,
  metrics: ModelMetrics,
  service = -1,
): ReturnType<typeof computeOutageCosts> {
  const { scenario } = query;
  const { unavailability } = metrics;
  const failed = scenario.downtimeCost
    ? estimateFailedStackRequests(query, analysis.diagram, selectCondition(analysis, service))
    : 0;
  return computeOutageCosts(scenario, addFailedRequests(unavailability, failed), metrics);
}

/**
 * Returns the stack in which users see one service, with that service's targets and downtime cost. Clusters and
 * external services that it does not need never fail, which saves simulating them.
 */
function focusOnService(
  { scenario, stack, clusters }: ServiceStackWithDesigns,
  service: number,
): ServiceStackWithDesigns {
  const needed = new Set([service]);
  for (const member of needed)
    for (const { of } of stack.services[member]!) for (const target of of) needed.add(target);
  const { objectives, downtimeCost } = stack.members[service]!;
  const { rtoFrom, rtoAt, compliance, covers, lostPlaces } = scenario.objectives;
  const members = stack.members.map((member, s) =>
    needed.has(s) || (member.own?.kind !== "cluster" && member.own?.kind !== "external")
      ? member
      : { ...member, own: null },
  );
  return {
    scenario: {
      ...scenario,
      objectives: { rtoFrom, rtoAt, compliance, covers, lostPlaces, ...objectives },
      downtimeCost,
      slaCredit: undefined,
    },
    stack: {
      ...stack,
      members,
      seen: [service],
      services: stack.services.map((list, s) => (needed.has(s) ? list : [])),
    },
    clusters: clusters.map((cluster, s) => (needed.has(s) ? cluster : null)),
  };
}
