import type { z } from "zod";
import { DEFAULT_ARCHITECTURE } from "../../architectures/registry.js";
import { ransomwareSection } from "../../cluster/disruption/dataThreatSections.js";
import type { RawRecovery } from "../../cluster/siteRecovery/recoverySection.js";
import { siteRecoverySection } from "../../cluster/siteRecovery/recoverySection.js";
import type { LostPlace, RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { overridePreset } from "../../input/presets/catalog.js";
import { formatDuration } from "../../input/units/duration.js";
import { omitUndefined } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { RtoRpoObjective } from "../../objectives/rtoRpoTargets.js";
import { listSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import type { ScenarioParseResult } from "../../scenario/parseScenario.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { withUsualStandby } from "../../scenario/prices/machinePrices.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { isMapping, readBlock, toScenarioFields } from "../../scenario/scenarioFields.js";
import type { SiteLossSpec } from "../../scenario/siteLoss/resolveSiteLoss.js";
import { resolveSiteLoss, restateDailyChange } from "../../scenario/siteLoss/resolveSiteLoss.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { PlanRequest } from "../request/planRequest.js";

/** What a plan for a whole site shares with that for one server: the steps, the backups, the targets and the prices. */
export interface RecoveryTerms {
  readonly catalog: PresetCatalog;
  /** One stateful server under the request's flags. */
  readonly scenario: Scenario;
  readonly lostPlace: LostPlace;
  /** The events that the targets cover. */
  readonly survive: readonly ("site" | "ransomware")[];
  /** True if the request asks to survive the loss of the place, or says where to recover, so that even a tier without targets gets a recovery. */
  readonly needsPlace: boolean;
  /** The targets for the loss of the place, in seconds. */
  readonly rto: number | undefined;
  readonly rpo: number | undefined;
  readonly backup: RecoveryTier["backup"];
  /** The strategy of all tiers, if the request states one. */
  readonly strategy: TierStrategy | undefined;
  /** The places to choose from. */
  readonly places: readonly RecoveryPlace[];
  /** False if backups and the way of deciding stay as they are. */
  readonly mayTune: boolean;
  /** The `recovery:` section. */
  readonly recovery: RawRecovery;
  /** The `ransomware:` section. */
  readonly ransomware: z.output<typeof ransomwareSection.schema>;
  /** Returns the terms with another value for one default; undefined if that contradicts the request. */
  withPreset(id: string, value: unknown): RecoveryTerms | undefined;
  /** The flags that these terms leave to a stack, or to no one. */
  readonly otherOverrides: ScenarioOverrides;
}

/** Returns the target of the class `corruption`. One without a class is for the site. */
export const findRansomwareTarget = (objective: RtoRpoObjective | undefined): number | undefined =>
  typeof objective === "object" ? objective.corruption : undefined;

/** The fields that a plan for a whole site uses. */
export const RECOVERY_FIELDS =
  /^(?:recovery\.|ransomware\b|data(?:Value|LossCost)$|backup\.(?:every|takes|logs|success|dailyChange|retention|reduction|in$|copy|immutable)|prices|defaults\b|failover$|startTime$|downtimeCost$|environment$|objectives\.(?:rto|rpo|compliance|rtoFrom)$|needs\.(?:survive|siteLossEvery|immutableCopy|dataValue|dataLossCost|budget|data\.|backup\.|sites\.max|constraints\.(?:cloud|settings|automaticSiteFailover)))/;

/** Selects those fields from a scenario, so that its keys count wherever their flags do. */
export const selectRecoveryFields = (fields: object, prefix = ""): ScenarioFields =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([key, value]) => {
      if (RECOVERY_FIELDS.test(prefix + key)) return [[key, value]];
      const inner = isMapping(value) ? selectRecoveryFields(value, `${prefix}${key}.`) : {};
      return Object.keys(inner).length > 0 ? [[key, inner]] : [];
    }),
  );

/**
 * Resolves the terms of a recovery.
 * @param base keys of a scenario that the flags override.
 * @param isOnlyPriced true to weigh the loss of the place by its price alone, without the targets of the request.
 */
export function resolveRecoveryTerms(
  { fileName, catalog, overrides = {} }: Omit<PlanRequest, "text">,
  base: ScenarioFields,
  isOnlyPriced = false,
): RecoveryTerms | InvalidInputResult {
  const used = filterOverrides(
    overrides,
    (path) => RECOVERY_FIELDS.test(path) && !(isOnlyPriced && path.startsWith("objectives.")),
  );
  const server = {
    ...base,
    ...(isOnlyPriced && { objectives: undefined }),
    architecture: DEFAULT_ARCHITECTURE.name,
    state: "stateful",
    ransomware: base.ransomware ?? {},
  };
  const text = JSON.stringify(server);
  const stated = toScenarioFields(parseAndNormalizeScenario(text, fileName, catalog, used).data);
  const { survive: place, surviveRansomware } = readBlock(stated.needs);
  const survive = flattenAndDropFalsy<RecoveryTerms["survive"][number]>(
    (place !== undefined || !surviveRansomware) && "site",
    surviveRansomware === true && "ransomware",
  );
  // The loss of the site is simulated even if it is no target.
  const parsed = parseScenario(
    text,
    fileName,
    catalog,
    place === undefined ? { ...used, "needs.survive": "site" } : used,
  );
  const otherOverrides = filterOverrides(overrides, (path) => !RECOVERY_FIELDS.test(path));
  return buildTerms(parsed, stated, {
    catalog,
    survive,
    otherOverrides,
    needsPlace: (place ?? stated.recovery?.place) !== undefined && !isOnlyPriced,
  });
}

function buildTerms(
  parsed: ScenarioParseResult,
  stated: ScenarioFields,
  given: Pick<RecoveryTerms, "catalog" | "survive" | "otherOverrides" | "needsPlace">,
): RecoveryTerms | InvalidInputResult {
  if ("problems" in parsed) return { problems: parsed.problems.map((problem) => ({ ...problem, line: undefined })) };
  const { catalog } = given;
  const scenario = { ...parsed.scenario, prices: withUsualStandby(parsed.scenario.prices) };
  const { objectives, prices, spec } = scenario;
  const recovery = siteRecoverySection.schema.parse(stated.recovery ?? {});
  const [lostPlace] = objectives.lostPlaces ?? [];
  const reject = (file: string, message: Message, suggestion?: string) => ({
    problems: [{ file, path: "", ...toProblemText(message, suggestion) }],
  });
  if (!lostPlace) return reject("--survive", "is none, but this plans for the loss of a site", "site");
  if (recovery.strategy === "none")
    return reject("--recovery-strategy", "is none, which recovers nothing; remove it", "restore");
  const { cloud, settings = true, automaticSiteFailover } = scenario.needs?.constraints ?? {};
  const findTarget = (objective: RtoRpoObjective | undefined) =>
    listSiteLossTargets(objective, objectives).find(({ place }) => place === lostPlace)?.seconds;
  const usual: RecoveryPlace[] =
    prices.name === "cloud" ? ["cloud"] : cloud === false ? ["second-site"] : ["second-site", "cloud"];
  const backup = { ...spec.backup, ...omitUndefined(scenario.needs?.backup ?? {}) };
  const { every, takes } = backup;
  if (takes > every)
    return reject(
      "--backup-every",
      say`is less than the ${formatDuration(takes)} that a backup takes${advice`; add ${flag("--backup-takes")}`}`,
    );
  return {
    ...given,
    scenario,
    lostPlace,
    rto: findTarget(objectives.rto),
    rpo: findTarget(objectives.rpo),
    backup,
    strategy: recovery.strategy,
    places: !given.survive.includes("site") ? ["new-hardware"] : recovery.place ? [recovery.place] : usual,
    mayTune: settings,
    recovery: automaticSiteFailover ? { declare: "automatic", ...recovery } : recovery,
    ransomware: ransomwareSection.schema.parse(stated.ransomware),
    withPreset(id, value) {
      const changed = overridePreset(catalog, id, value);
      const terms = buildTerms(parsed.withPresets(changed), stated, { ...given, catalog: changed });
      return "problems" in terms ? undefined : terms;
    },
  };
}

/**
 * Creates the resolver of each strategy's steps at a place. Without one, a restore waits for the servers that can be had soonest.
 * @param declare replaces the time to decide.
 * @param isManaged true for the steps of a managed database.
 */
export const createStrategyResolver = (
  { scenario, recovery, catalog }: RecoveryTerms,
  place: RecoveryPlace | undefined,
  declare = recovery.declare,
  isManaged = false,
): ((strategy: TierStrategy) => SiteLossSpec) =>
  memoize((strategy: TierStrategy) => {
    const document = {
      ...restateDailyChange(scenario.siteLoss),
      recovery: { ...recovery, strategy, place, declare },
      needs: scenario.needs,
      isManaged,
    };
    const spec = resolveSiteLoss(document, scenario.prices.name === "cloud", catalog);
    if (scenario.objectives.rtoFrom !== "declaration") return spec;
    const atOnce = buildDistribution("immediate");
    return { ...spec, recovery: { ...spec.recovery, detect: atOnce, declare: atOnce } };
  });
