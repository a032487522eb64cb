import { DEFAULT_ARCHITECTURE } from "../../architectures/registry.js";
import type { RawRecovery } from "../../cluster/siteRecovery/recoverySection.js";
import { siteRecoverySection } from "../../cluster/siteRecovery/recoverySection.js";
import type { LostPlace, RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker, type PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../input/units/duration.js";
import { omitUndefined } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { RtoRpoObjective } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { withUsualStandby } from "../../scenario/prices/machinePrices.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { SiteLossSpec } from "../../scenario/siteLoss/resolveSiteLoss.js";
import { resolveSiteLoss, restateDailyChange } from "../../scenario/siteLoss/resolveSiteLoss.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { PlanRequest } from "../request/planRequest.js";
import type { RawScenarioFields } from "../request/rawScenarioFields.js";
import { asMappingOrEmpty } from "../request/rawScenarioFields.js";

/** What a plan for a whole site shares with that for one server: the steps, the backups, the targets and the prices. */
export interface RecoveryTerms {
  readonly catalog: PresetCatalog;
  /** One stateful server under the request's flags. */
  readonly scenario: Scenario;
  readonly lostPlace: LostPlace;
  /** The targets for the loss of the place, in seconds. */
  readonly rto: number | undefined;
  readonly rpo: number | undefined;
  readonly backup: RecoveryTier["backup"];
  /** The strategy of all tiers, if the request states one. */
  readonly strategy: TierStrategy | undefined;
  /** The lag of a replicated VM, unless the request states the lag of all replicas. */
  readonly vmLag: number | undefined;
  /** The first is the place to plan for. A second is an alternative to price. */
  readonly places: readonly RecoveryPlace[];
  /** False if backups and the way of deciding stay as they are. */
  readonly mayTune: boolean;
  /** The `recovery:` section. */
  readonly recovery: RawRecovery;
  /** The flags that these terms leave to a stack, or to no one. */
  readonly otherOverrides: ScenarioOverrides;
}

export const readVmLag = (defaults: PresetDefaultsTracker): number =>
  buildDistribution(defaults.law("recovery.lag", "hosts.replicaLag")).mean;

/** The fields that a plan for a whole site uses. */
const USED_FIELDS =
  /^(?:recovery\.|backup\.(?:every|takes|logs|success|dailyChange)|prices|defaults\b|takeover$|startTime$|downtimeCost$|environment$|objectives\.(?:rto|rpo|compliance|rtoFrom)$|needs\.(?:survive|budget|data\.|backup\.|sites\.max|constraints\.(?:cloud|settings|automaticSiteFailover)))/;

/**
 * Resolves the terms of a recovery.
 * @param base keys of a scenario that the flags override.
 */
export function resolveRecoveryTerms(
  { fileName, catalog, overrides = {} }: Omit<PlanRequest, "text">,
  base: RawScenarioFields,
): RecoveryTerms | InvalidInputResult {
  const used = filterOverrides(overrides, (path) => USED_FIELDS.test(path));
  const needs = { survive: "site", ...asMappingOrEmpty(base.needs) };
  const text = JSON.stringify({ ...base, architecture: DEFAULT_ARCHITECTURE.name, state: "stateful", needs });
  const parsed = parseScenario(text, fileName, catalog, used);
  if ("problems" in parsed) return { problems: parsed.problems.map((problem) => ({ ...problem, line: undefined })) };
  const scenario = { ...parsed.scenario, prices: withUsualStandby(parsed.scenario.prices) };
  const { objectives, prices, spec } = scenario;
  const stated = asMappingOrEmpty(parseAndNormalizeScenario(text, fileName, catalog, used).data).recovery;
  const recovery = siteRecoverySection.schema.parse(stated ?? {});
  const [lostPlace] = objectives.lostPlaces ?? [];
  const reject = (file: string, message: string, suggestion?: string) => ({
    problems: [{ file, path: "", message, suggestion }],
  });
  if (!lostPlace) return reject("--survive", "is none, but this plans for the loss of a site", "site");
  if (recovery.strategy === "none")
    return reject("--recovery-strategy", "is none, which recovers nothing; remove it", "restore");
  const { cloud, settings = true, automaticSiteFailover } = scenario.needs?.constraints ?? {};
  const findTarget = (objective: RtoRpoObjective | undefined) =>
    listSiteLossTargets(objective, objectives).find(({ place }) => place === lostPlace)?.seconds;
  const usual: RecoveryPlace[] =
    prices.name === "cloud" ? ["cloud"] : cloud === false ? ["second-site"] : ["second-site", "cloud"];
  const { every, takes, logs, success } = { ...spec.backup, ...omitUndefined(scenario.needs?.backup ?? {}) };
  if (takes > every)
    return reject(
      "--backup-every",
      `is less than the ${formatDuration(takes)} that a backup takes; add --backup-takes`,
    );
  return {
    ...{ catalog, scenario, lostPlace, rto: findTarget(objectives.rto), rpo: findTarget(objectives.rpo) },
    backup: { every, takes, logs, ...(success !== undefined && { success }) },
    strategy: recovery.strategy,
    vmLag: recovery.lag === undefined ? readVmLag(createPresetDefaultsTracker(catalog)) : undefined,
    places: recovery.place ? [recovery.place] : usual,
    mayTune: settings,
    recovery: automaticSiteFailover ? { declare: "automatic", ...recovery } : recovery,
    otherOverrides: filterOverrides(overrides, (path) => !USED_FIELDS.test(path)),
  };
}

/**
 * Creates the resolver of each strategy's steps at a place.
 * @param declare replaces the time to decide.
 */
export const createStrategyResolver = (
  { scenario, recovery, catalog }: RecoveryTerms,
  place: RecoveryPlace,
  declare = recovery.declare,
): ((strategy: TierStrategy) => SiteLossSpec) =>
  memoize((strategy: TierStrategy) => {
    const document = {
      ...restateDailyChange(scenario.siteLoss),
      recovery: { ...recovery, strategy, place, declare },
      needs: scenario.needs,
    };
    const spec = resolveSiteLoss(document, scenario.prices.name === "cloud", catalog);
    if (scenario.objectives.rtoFrom !== "declaration") return spec;
    const atOnce = buildDistribution("immediate");
    return { ...spec, recovery: { ...spec.recovery, detect: atOnce, declare: atOnce } };
  });
