import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { CommentedYamlField } from "../../input/yaml/commentedYaml.js";
import { BoundedCache, memoize } from "../../kernel/memoize.js";
import { summarizeDurations } from "../../metrics/durationStatistics.js";
import type { FaultKind } from "../../platforms/platformFailoverModel.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { DurationQuantiles, Estimate } from "../../results/runResult.js";
import { NO_HOSTING_ENVIRONMENT } from "../../scenario/environment/hostingEnvironment.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { buildDesignFromScenario } from "../../study/design/buildDesignFromScenario.js";
import { simulatePlatformDrill } from "../../study/drill/simulatePlatformDrill.js";
import { evaluateDesign } from "../../study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS, type SolverRunOptions } from "../../study/method/solverRunOptions.js";
import { withRoughPlatformTiming } from "../../study/platform/platformFaultTiming.js";
import type { ImportedService } from "../model/importedService.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { getImportedPlatformSettings } from "../rules/daemonSettingLimits.js";
import { survivesNoLoss } from "../rules/writeCopyFindings.js";
import { isImportedWorkload, toStandaloneService } from "../scenario/pooledServices.js";
import { serviceToScenarioValues } from "../scenario/toScenario.js";
import { computeIfFeasible } from "./attemptComputation.js";
import { scaleDownFleet } from "./scaleDownFleet.js";
import { createStackServiceEstimator, withoutProbeSettings } from "./stackServiceEstimator.js";
import { getStatedScope } from "./systemScope.js";

/** Rough run options: a finding needs only two digits, and there may be dozens of findings. */
const QUICK_OPTIONS: SolverRunOptions = { ...DEFAULT_RUN_OPTIONS, precision: 0.1, maxEvents: 250_000, mttfEvents: 1 };

/** The failover time if every failover waits for an operator. */
const NO_AUTOMATIC_FAILOVER = summarizeDurations(Float64Array.of(Number.POSITIVE_INFINITY), DEFAULT_RUN_OPTIONS.level);

/**
 * Evaluates services in isolation, caching identical ones. Each method returns undefined if the service cannot be
 * evaluated.
 */
export interface ImportedServiceEvaluator {
  /** Returns the downtime in seconds per year. `splitBrains` returns incidents per year. */
  downtime(service: ImportedService): Estimate | undefined;
  splitBrains(service: ImportedService): Estimate | undefined;
  /** Assesses a cluster with these keys at the top level of its scenario. Undefined for any other service. */
  assess(service: ImportedService, topFields: readonly CommentedYamlField[]): Assessment | undefined;
  /** Returns the seconds until the clients recover. */
  failover(service: ImportedService, fault?: FaultKind): DurationQuantiles | undefined;
}

/**
 * In a system with more services than this, clusters use plain Monte Carlo, because choosing a method would take longer,
 * and rough failover times. More clusters than this also share the event budget.
 */
const MANY_SERVICES = 8;

export function createImportedServiceEvaluator(
  catalog: PresetCatalog,
  system: Pick<ImportedSystem, "services" | "scenarioFields">,
): ImportedServiceEvaluator {
  const { services } = system;
  // In a cloud, the provider replaces failed nodes, which changes a service's own downtime too.
  const isRented = getStatedScope(system).environment === "cloud";
  const toScenario = (service: ImportedService): object => ({
    ...(isRented && { environment: "cloud", scope: "cluster" }),
    ...serviceToScenarioValues(scaleDownFleet(service)),
  });
  const clusters = services.filter((service) => service.design && !isImportedWorkload(service)).length;
  const isLarge = services.length > MANY_SERVICES;
  const shared: SolverRunOptions = {
    ...QUICK_OPTIONS,
    method: "crude",
    maxEvents: (QUICK_OPTIONS.maxEvents * MANY_SERVICES) / Math.max(MANY_SERVICES, clusters),
  };
  const cached = <T>(find: (scenario: Scenario) => T | undefined) => {
    const evaluate = memoize((text: string) => {
      const parsed = parseScenario(text, "service", catalog);
      return "problems" in parsed ? undefined : computeIfFeasible(() => find(parsed.scenario));
    }, new BoundedCache());
    return (raw: object): T | undefined => evaluate(JSON.stringify(raw));
  };
  const createEvaluation = (options: SolverRunOptions, hasEnvironment = false) =>
    cached((given) => {
      const scenario = isLarge ? withRoughPlatformTiming(given) : given;
      const query = buildDesignFromScenario(
        hasEnvironment ? scenario : { ...scenario, environment: NO_HOSTING_ENVIRONMENT },
      );
      return "validationErrors" in query ? undefined : evaluateDesign(query.scenario, query.design, options);
    });
  // Rare-event simulation favors only what leads to downtime, so split-brain incidents are counted at their natural
  // rate.
  const split = createEvaluation({ ...shared, maxEvents: 100_000 });
  const down = createEvaluation(isLarge ? shared : QUICK_OPTIONS);
  const inEnvironment = createEvaluation(QUICK_OPTIONS, true);
  const needsStack = (service: ImportedService): boolean =>
    isImportedWorkload(service) || (service.fields.managed ?? service.fields.availability) !== undefined;
  const drill = cached((scenario) => simulatePlatformDrill(scenario, scenario.drill!));
  const estimateInStack = createStackServiceEstimator(catalog, services, isRented);
  return {
    downtime: (service) =>
      needsStack(service) ? estimateInStack(service) : down(toScenario(service))?.downtimePerYear,
    assess(service, topFields) {
      const top = Object.fromEntries(topFields.map(({ path, value }) => [path[0], value]));
      return needsStack(service)
        ? undefined
        : inEnvironment({ ...serviceToScenarioValues(scaleDownFleet(service)), ...top })?.assessment;
    },
    splitBrains: (service) => split(toScenario(service))?.splitBrain.incidentsPerYear,
    failover(given, fault = "hostLoss") {
      const service = toStandaloneService(fault === "hostLoss" ? withoutProbeSettings(given) : given);
      const { fields, othersServe } = service;
      if (fields.coverage?.value === "0%" || survivesNoLoss(service, catalog)) return NO_AUTOMATIC_FAILOVER;
      const platform = fields["platform.name"]?.value;
      const result = drill({ drill: { platform, fault, settings: getImportedPlatformSettings(service) } });
      return othersServe ? result?.timeToDetect : result?.timeToClients;
    },
  };
}
