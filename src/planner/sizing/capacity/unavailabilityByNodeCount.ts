import { DEFAULT_ARCHITECTURE, findArchitecture, listArchitectureNames } from "../../../architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../../cluster/architectureTraits.js";
import { unwrapOrThrowInputError } from "../../../input/diagnostics/inputError.js";
import type { InvalidInputResult, Problem } from "../../../input/diagnostics/inputProblem.js";
import { omitUndefined } from "../../../kernel/collections.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { currentTaskPool, registerTaskFunction, type SubmittedTaskHandle } from "../../../kernel/tasks/taskPool.js";
import { computeExactMetrics } from "../../../metrics/fromMarkovChain.js";
import { findNodeRequirement } from "../../../platforms/clusterRules/nodesNeeded.js";
import type { LoadSharingMode } from "../../../results/capacityResultSchema.js";
import type { RunResult } from "../../../results/runResult.js";
import type { DowntimeScope } from "../../../scenario/environment/scope.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../../scenario/scenarioFields.js";
import { toScenarioFields } from "../../../scenario/scenarioFields.js";
import { spreadOverFailureDomains } from "../../../scenario/spreadOverFailureDomains.js";
import { sumCostOfClusters } from "../../../study/cost/annualCost.js";
import { buildValidatedDesign, validateDesign } from "../../../study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { listDefaultsUsedByDesign } from "../../../study/design/usedDefaults.js";
import type { ProgressCallback } from "../../../study/method/solverRunOptions.js";
import { withoutPlatformMeans, withRoughPlatformTiming } from "../../../study/platform/platformFaultTiming.js";
import { toPlatformCluster } from "../../../study/platform/platformQuorum.js";
import { kOutOfNUnavailability, meanFractionOfServicesDown } from "../../designs/kOutOfN.js";
import { addRequiredSafeguards } from "../../designs/safeguards/requiredSafeguards.js";
import { getArchitectureDefaultServices } from "../../designs/servicesPerArchitecture.js";
import { deriveCandidateScenario, type ParsedPlanRequest } from "../../request/planRequest.js";
import type { EvaluatedSize } from "./assessSize.js";
import { boundUnavailability } from "./assessSize.js";
import { evaluateSize } from "./evaluateSize.js";

/** The default architecture: all nodes serve, and some may fail. */
const DEFAULT_DESIGN = listArchitectureNames(({ sharesLoad }) => sharesLoad)[0]!;

const unavailabilityTask = registerTaskFunction("size", evaluateSize);

export const getCapacityPlanArchitectureName = ({ document }: ParsedPlanRequest): string =>
  String(document.architecture ?? DEFAULT_DESIGN);

/**
 * One design at any size, given as the number of serving nodes and of spares. If each shard has its own cluster, spares
 * are per shard.
 */
export interface DesignSizingModel {
  readonly spread: LoadSharingMode;
  /** Lists the problems that the design has at any size. */
  listProblems(need: number): readonly Problem[];
  /**
   * Returns the total node count, which may be `need` + `spares` + 1 because some designs require two nodes. Undefined
   * if the design cannot have that many spares.
   */
  nodes(need: number, spares: number): number | undefined;
  /** Returns how many of its nodes the platform of a size needs, for its quorum or the copies of a write. */
  countNeededByPlatform(need: number, spares: number): number;
  /** Builds a size that the design supports, for its bill and its defaults. The times of its platform are only rough. */
  build(need: number, spares: number): SizedDesign;
  /** Evaluates a size in the cluster scope. Results are cached. */
  evaluate(need: number, spares: number): EvaluatedSize;
  /** Returns a lower bound on the unavailability of one service in a scope, which takes no evaluation. */
  bound(need: number, spares: number, scope: DowntimeScope): number;
  /** Starts evaluating a size that may be requested soon. */
  prefetch(need: number, spares: number): void;
  /**
   * Returns the unavailability if each node is down independently with probability `down` and nothing else causes
   * downtime.
   */
  closedForm(need: number, spares: number, down: number): number;
  /** Lists the defaults used at this size. */
  assumptions(need: number, spares: number): RunResult["assumptions"];
  /** Returns the annual infrastructure cost. */
  infrastructure(need: number, spares: number): number;
}

/** A design at one size, with the number of copies bought. */
export interface SizedDesign extends ScenarioWithDesign {
  readonly copies: number;
  /** The fields in which it differs from the request. */
  readonly changes: ScenarioFields;
}

/** A size that the design supports. It is not built yet, since that samples a platform's protocol for each size anew. */
type ValidSize = Omit<SizedDesign, "design">;

type SizingResult = ValidSize | InvalidInputResult;

/**
 * Returns the requested design as a function of its size, or the reasons why capacity planning does not apply to it.
 * @param zones the number of zones to spread the nodes over, as `run --zones` does.
 */
export function createDesignSizingModel(
  context: ParsedPlanRequest,
  zones: number | undefined,
  progress: ProgressCallback = () => {},
): DesignSizingModel | InvalidInputResult {
  const architecture = getCapacityPlanArchitectureName(context);
  const spread = findLoadSharingMode(context, architecture);
  if (typeof spread === "object") return { problems: [spread] };
  // The default design takes two nodes. Unless it was asked for, one node is a single server.
  const mayBeSingle =
    context.document.architecture === undefined &&
    (context.needs.constraints?.architectures?.includes(DEFAULT_ARCHITECTURE.name) ?? true);
  const resolve = (need: number, requested: number): SizingResult => {
    // A pool has at least one spare.
    const spares = spread === "pooled" ? Math.max(1, requested) : requested;
    const [copies, nodes] = spread === "own" ? [need, 1 + spares] : [1, need + spares];
    const service = { shared: { need }, pooled: { spares }, own: undefined }[spread];
    const { staffHours } = context.document;
    const unplaced = { nodes, prices: context.base.prices.name, staffHours };
    const isPlaced = zones !== undefined && spread !== "own";
    const { data } = spreadOverFailureDomains(unplaced, isPlaced ? { zones: `${zones}` } : {}, context.request.catalog);
    const { prices: _, ...placed } = toScenarioFields(data);
    const isAlone = nodes === 1 && !isPlaced && mayBeSingle;
    const pair = isAlone ? resolve(1, 1) : undefined;
    const design =
      pair && "scenario" in pair
        ? { architecture: DEFAULT_ARCHITECTURE.name, state: pair.scenario.state, service: undefined }
        : { architecture, service };
    const bare = { ...design, ...omitUndefined(placed) };
    const changes = context.hasSafeguardsToday
      ? addRequiredSafeguards(context, findArchitecture(design.architecture)!, nodes, bare).changes
      : bare;
    const result = resolveVariant(context, changes);
    return "problems" in result ? result : { scenario: result, copies, changes };
  };
  const resolved = new Map<string, SizingResult>();
  const resolveValid = (need: number, spares: number): SizingResult =>
    getOrCompute(resolved, `${need} ${spares}`, () => {
      const result = resolve(need, spares);
      const larger = "problems" in result ? resolve(need, spares + 1) : result;
      return "problems" in larger ? result : larger;
    });
  const createBuilder = (setSample: (scenario: Scenario) => Scenario) => {
    const buildOnce = memoize(
      (size: ValidSize): SizedDesign => ({ ...size, ...buildValidatedDesign(setSample(size.scenario)) }),
    );
    return (need: number, spares: number) => buildOnce(unwrapOrThrowInputError(resolveValid(need, spares)));
  };
  const build = createBuilder(withRoughPlatformTiming);
  const buildToEvaluate = createBuilder(withoutPlatformMeans);
  const cache = new Map<string, EvaluatedSize["result"]>();
  const pending = new Map<string, SubmittedTaskHandle<EvaluatedSize["result"]>>();
  const submit = (need: number, { scenario, design }: SizedDesign): string => {
    // If each shard has its own cluster, all of them are identical.
    const size = `${spread === "own" ? 1 : need} of ${scenario.spec.nodes}`;
    if (!pending.has(size)) pending.set(size, currentTaskPool.submit(unavailabilityTask({ scenario, design })));
    return size;
  };
  return {
    spread,
    listProblems(need) {
      const result = resolveValid(need, 0);
      return "problems" in result ? result.problems : [];
    },
    nodes(need, spares) {
      const result = resolveValid(need, spares);
      return "problems" in result ? undefined : result.copies * result.scenario.spec.nodes;
    },
    countNeededByPlatform(need, spares) {
      const result = resolveValid(need, spares);
      if ("problems" in result || !result.scenario.platform) return 1;
      return findNodeRequirement(toPlatformCluster(result.scenario, result.scenario.platform)).needed;
    },
    build,
    evaluate(need, spares) {
      const sized = buildToEvaluate(need, spares);
      const size = submit(need, sized);
      progress(cache.size, null);
      return { ...sized, result: getOrCompute(cache, size, () => pending.get(size)!.result()) };
    },
    bound: (need, spares, scope) => boundUnavailability(build(need, spares).scenario, need, spread, scope),
    prefetch(need, spares) {
      submit(need, buildToEvaluate(need, spares));
    },
    closedForm(need, spares, down) {
      const { nodes } = unwrapOrThrowInputError(resolveValid(need, spares)).scenario.spec;
      if (spread === "shared") return kOutOfNUnavailability(nodes, need, down);
      if (spread === "pooled") return meanFractionOfServicesDown(nodes, need, down);
      return kOutOfNUnavailability(
        nodes,
        findArchitecture(architecture)?.majorityDecides ? Math.floor(nodes / 2) + 1 : 1,
        down,
      );
    },
    assumptions(need, spares) {
      const { scenario, design } = build(need, spares);
      const used = listDefaultsUsedByDesign(scenario, design).filter((assumed) => !isAboutLoad(assumed));
      return [...used, ...context.base.assumptions.filter(isAboutLoad)];
    },
    infrastructure(need, spares) {
      const { scenario, design, copies } = build(need, spares);
      return sumCostOfClusters(copies, scenario, design);
    },
  };
}

/**
 * Returns how a design scales beyond one node or, if capacity planning does not apply to it, a problem that suggests an
 * alternative.
 */
function findLoadSharingMode({ base, document }: ParsedPlanRequest, name: string): LoadSharingMode | Problem {
  const architecture = findArchitecture(name);
  const reject = (message: string, suggestion: string): Problem => ({ file: "--arch", path: "", message, suggestion });
  if (!architecture || isMultiSiteArchitecture(architecture))
    return reject(
      `${name} spans several sites, whose sizes the scenario sets; size one site at a time`,
      DEFAULT_DESIGN,
    );
  if (runsSingleJob(architecture))
    return reject(`${name} runs a single job, which has no request rate to size for`, DEFAULT_DESIGN);
  if (architecture.placesPods && document.pods !== undefined)
    return reject(
      "capacity cannot size a cluster of pods; sweep over the node count instead",
      "hasim sweep --vary nodes=3..12",
    );
  const { count, marked } = getArchitectureDefaultServices(architecture, base);
  if (!marked) return "shared";
  return count > 1 ? "pooled" : "own";
}

/** Returns the steady-state unavailability of a single node. */
export function solveNodeUnavailability(context: ParsedPlanRequest): number {
  const ofSeveralNodes = ["sites", "service", "network", "quorum", "fencing", "replication"].map((key) => [
    key,
    undefined,
  ]);
  const changes = { architecture: DEFAULT_ARCHITECTURE.name, nodes: 1, ...Object.fromEntries(ofSeveralNodes) };
  const { design } = buildValidatedDesign(unwrapOrThrowInputError(resolveVariant(context, changes)));
  return computeExactMetrics(design.model, 0, { insight: false }).unavailability.mean ?? 0;
}

/** Whether a default concerns the load, which the evaluated sizes lack. */
const isAboutLoad = ({ what }: { readonly what: string }): boolean => /^(service|requests)\./.test(what);

/** Removes the sections that depend on a load; only the number of serving nodes matters here. */
const NO_WORKLOAD: ScenarioFields = {
  stream: undefined,
  requests: undefined,
  pattern: undefined,
  experiment: undefined,
};

function resolveVariant(context: ParsedPlanRequest, changes: ScenarioFields): Scenario | InvalidInputResult {
  const derived = deriveCandidateScenario(context, { ...NO_WORKLOAD, ...changes });
  // The document was generated here, so its line numbers mean nothing to the user.
  if ("problems" in derived) return { problems: derived.problems.map((problem) => ({ ...problem, line: undefined })) };
  const scenario = { ...derived, spec: { ...derived.spec, load: undefined } };
  const errors = validateDesign(scenario);
  if (errors.length === 0) return scenario;
  return {
    problems: errors.map(({ path, ...details }) => ({
      file: context.request.fileName,
      path,
      ...details,
    })),
  };
}
