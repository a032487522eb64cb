import { readSentShare, readStatedLinkSpeed } from "../../cluster/linkLoad.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { RawRecovery } from "../../cluster/siteRecovery/recoverySection.js";
import { keepsReplica, type RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import type { MeasuredRestores } from "../../importers/recovery/restoreTable.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { createPresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY, YEAR } from "../../input/units/timeConstants.js";
import { omitUndefined, sumBy, unique } from "../../kernel/collections.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { memoize } from "../../kernel/memoize.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { omitSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import { assumptionSchema, reportDefaults } from "../../results/assumptionSchemas.js";
import { CURRENT_RELEASE } from "../../results/formatVersions.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { listUncheckedRequirements } from "../../results/unusedInputWarnings.js";
import { formatExampleExchangeRate } from "../../scenario/prices/pricesSchema.js";
import type { SiteLossSpec } from "../../scenario/siteLoss/resolveSiteLoss.js";
import { listStatedInputs } from "../../scenario/statedInputs.js";
import { listAmbiguousInputWarnings } from "../../study/ambiguousInputWarnings.js";
import { listDefaultPrices } from "../../study/defaultPrices.js";
import { getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import type { RecoveryTier, TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listAwaitedTiers, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import { TierSimulator } from "../../study/siteLoss/tiers/tierSimulator.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import type { UnusedInput } from "../../study/unusedInputs/findUnusedInputs.js";
import { findUnusedInputs, warnOfUnusedInputs } from "../../study/unusedInputs/findUnusedInputs.js";
import type { PlanRequest } from "../request/planRequest.js";
import { asMappingOrEmpty, type RawScenarioFields } from "../request/rawScenarioFields.js";
import { listCurrencies } from "../sizing/purchase/purchaseDefaults.js";
import type { PurchaseRequest } from "../sizing/purchase/purchaseRequest.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import type { TieredSite } from "./buildTiers.js";
import { describeProtection } from "./describeProtection.js";
import { buildInventoryTiers } from "./inventoryTiers.js";
import type { DecisionOption, Protection } from "./recommendProtection.js";
import { recommendProtection } from "./recommendProtection.js";
import type { RecoveryTerms } from "./recoveryTerms.js";
import { createStrategyResolver, readVmLag, resolveRecoveryTerms } from "./recoveryTerms.js";
import { assessRestoreOnly } from "./restoreOnly.js";
import { countReplicas } from "./runningStandbys.js";
import { findShareOfLogs, type LinkTerms } from "./siteLink.js";
import { readServiceTargets } from "./splitStackRequest.js";
import { buildStackTiers } from "./stackTiers.js";

/** What a plan for a whole site takes besides its scenario flags. */
export interface RecoveryRequest {
  readonly tiers?: TierTable | undefined;
  readonly restores?: MeasuredRestores | undefined;
  /** The bits per second of a link that exists. */
  readonly link?: number | undefined;
  readonly purchase: PurchaseRequest;
  /** What local changes take of the annual budget. Absent if none are planned. */
  readonly spent?: number | undefined;
}

export type RecoveryPlan = Omit<RecoveryPlanResult, "read">;

/** Plans the recovery of an inventory's VMs after the loss of their site. */
export function planInventoryRecovery(
  inventory: Inventory,
  request: RecoveryRequest,
  scenario: Pick<PlanRequest, "catalog" | "overrides">,
): RecoveryPlan | InvalidInputResult {
  const [currency = "USD"] = listCurrencies(request.purchase);
  const prices =
    currency === "USD" ? undefined : { like: "own-hardware", exchange: formatExampleExchangeRate(currency) };
  const terms = resolveRecoveryTerms({ ...scenario, fileName: inventory.file }, { prices });
  if ("problems" in terms) return terms;
  const site = catchUnparsable(() => buildInventoryTiers(inventory, request.tiers, terms, request.purchase));
  if (site instanceof UnparsableFileError) return { problems: [site.problem] };
  if ("problems" in site) return site;
  const rate =
    prices &&
    !request.purchase.exchangeRate &&
    `Prices that your quotes do not give are converted at $1 = ${prices.exchange}. Give your rate with --exchange-rate.`;
  return planRecoveryOfSite({ ...site, notes: flattenAndDropFalsy(site.notes, rate) }, terms, request);
}

/**
 * Plans the recovery of a stack's services after the loss of their site.
 * @param asked the scenario of the request, with the targets for that loss.
 * @param stack its stack, with any local changes.
 */
export function planStackRecovery(
  input: PlanRequest,
  asked: RawScenarioFields,
  stack: ServiceStackWithDesigns,
  request: RecoveryRequest,
): RecoveryPlan | InvalidInputResult {
  const { objectives, prices, environment, backup, needs } = asked;
  const { survive, budget, constraints } = asMappingOrEmpty(needs);
  const { cloud, settings, automaticSiteFailover } = asMappingOrEmpty(constraints);
  const { rto, rpo, compliance, rtoFrom } = asMappingOrEmpty(objectives);
  const terms = resolveRecoveryTerms(input, {
    ...{ objectives: { rto, rpo, compliance, rtoFrom }, environment, backup },
    prices: prices ?? stack.scenario.prices.name,
    needs: omitUndefined({ survive, budget, constraints: { cloud, settings, automaticSiteFailover } }),
  });
  if ("problems" in terms) return terms;
  const targets = readServiceTargets(asked);
  const site = catchUnparsable(() => buildStackTiers(stack, targets, input.fileName, request.tiers, terms));
  return site instanceof UnparsableFileError ? { problems: [site.problem] } : planRecoveryOfSite(site, terms, request);
}

function findRestoreRate(
  site: TieredSite,
  { scenario }: RecoveryTerms,
  { restores }: RecoveryRequest,
): SiteRecovery["restoreRate"] {
  if (restores) {
    const { file, count, bytes, slowest, fastest, rate } = restores;
    return { bytesPerSecond: rate, source: "measured", measured: { file, count, bytes, slowest, fastest } };
  }
  const { restoreRate, isRateAssumed } = scenario.spec.backup.data;
  const stated = isRateAssumed ? site.restoreRate : restoreRate;
  return { bytesPerSecond: stated ?? restoreRate, source: stated === undefined ? "assumed" : "stated" };
}

function planRecoveryOfSite(site: TieredSite, terms: RecoveryTerms, request: RecoveryRequest): RecoveryPlan {
  const { tiers, hosts } = site;
  const { scenario, catalog, places, recovery, mayTune } = terms;
  const defaults = createPresetDefaultsTracker(catalog);
  const restoreRate = findRestoreRate(site, terms, request);
  const isRateAssumed = restoreRate.source === "assumed";
  if (isRateAssumed) defaults.dataRate("needs.data.restoreRate", "backup.restoreRate");
  const usualRestore = isRateAssumed
    ? buildDistribution(defaults.law("backup.restore.oneTerabyte", "backup.restore"))
    : undefined;
  const findLogShare = memoize((tier: RecoveryTier): number => findShareOfLogs(link, tier), new WeakMap());
  const createSimulator = (place: RecoveryPlace, declare?: RawRecovery["declare"]) => {
    const resolve = createStrategyResolver(terms, place, declare);
    const getStrategy = (strategy: TierStrategy) => resolve(strategy).recovery;
    return {
      resolve,
      simulator: new TierSimulator(tiers, {
        getStrategy,
        restoreRate: restoreRate.bytesPerSecond,
        usualRestore,
        findLogShare,
      }),
    };
  };
  const prepared = places[0] === "new-hardware" ? "second-site" : places[0]!;
  const today = createSimulator(prepared);
  const link = describeChanges(
    tiers,
    terms,
    today.resolve("pilot-light"),
    readStatedLinkSpeed(scenario) ?? request.link,
  );
  const presets = defaults.unrecorded;
  const mayDecideFaster = mayTune && recovery.declare === undefined && scenario.objectives.rtoFrom !== "declaration";
  const plain = places[0] === prepared ? today : createSimulator(places[0]!);
  const quick = mayDecideFaster ? createSimulator(places[0]!, presets.law("settings.declaration.takes")) : undefined;
  const decisions = flattenAndDropFalsy<DecisionOption>(
    { simulator: plain.simulator, decisionHours: 0 },
    quick && { simulator: quick.simulator, decisionHours: presets.count("settings.declaration.hours") },
  );
  const isAutomatic = recovery.declare === "automatic";
  const budget = scenario.needs?.budget ? scenario.needs.budget.perSecond * YEAR : null;
  const [usual, inCloud] = places.map((one) =>
    recommendProtection({ tiers, scenario, place: one, hosts, link, isAutomatic }, decisions),
  ) as [Protection, Protection?];
  const left = (budget ?? Number.POSITIVE_INFINITY) - (request.spent ?? 0);
  const protection = inCloud && usual.cost > Math.max(left, inCloud.cost) ? inCloud : usual;
  const { place } = protection.pricing;
  const decidesFaster = protection.pricing.decisionHours > 0;
  const fastDecisionTime = decidesFaster
    ? buildDistribution(defaults.law("declared after", "settings.declaration.takes")).mean
    : null;
  const used = unique([today.resolve("restore"), ...protection.strategies.map((one) => plain.resolve(one))]);
  const { isExhaustive, ...restoreOnly } = assessRestoreOnly(today.simulator, link);
  const { currency } = scenario.prices;
  const unused = listUnusedRecoveryInputs(terms, request);
  const warnings = [...warnOfUnusedInputs(unused), ...warnOfDoubts(request.restores?.warnings ?? []), ...site.warnings];
  const described = describeProtection(protection);
  const verdicts = described.tiers.map(({ verdict }) => verdict);
  const isUnchecked = verdicts.includes("inconclusive") || listUncheckedRequirements({ warnings }).length > 0;
  const isMissed = verdicts.includes("missed") || protection.cost > left;
  const { writeRate } = scenario.needs?.data ?? {};
  const replicas = tiers.flatMap((tier, i) =>
    sumTierBytes(tier) > 0 ? countReplicas(tier, protection.strategies[i]!) : [],
  );
  if (terms.vmLag !== undefined && replicas.some(({ off }) => off > 0)) readVmLag(defaults);
  const isUnused = (what: string): boolean =>
    what === "recovery.lag"
      ? !replicas.some(({ running }) => running > 0)
      : what === "needs.data.dailyChange" && !!writeRate;
  const assumptions = [
    ...defaults.assumptions,
    ...used.flatMap((spec) => spec.assumptions).filter(({ what }) => !isUnused(what)),
    ...scenario.assumptions.filter(({ what }) =>
      /^(?:backup\.(?:every|takes)|takeover|objectives\.compliance)$/.test(what),
    ),
    ...listDefaultPrices(protection.purchases, currency),
    ...(place === "second-site" ? site.assumptions : []),
  ];
  return {
    ...{ formatVersion: "1.0", release: CURRENT_RELEASE, scenario: site.title },
    disasterRecovery: {
      ...{
        lostPlace: terms.lostPlace,
        place,
        systemKind: site.systemKind,
        share: getRecoveryShare(scenario),
      },
      verdict: isMissed ? "missed" : isUnchecked ? "inconclusive" : "met",
      ...{
        ...described,
        fastDecisionTime,
        currency,
        budget,
        costPerYearInCloud: inCloud && inCloud !== protection ? inCloud.cost : null,
      },
      ...{ downtimeCurrency: site.downtimeCurrency ?? currency, restoreRate, restoreOnly },
      dailyChange: {
        share: link.bytes && (link.averageBitsPerSecond * DAY) / 8 / link.sentBytes,
        isAssumed: scenario.siteLoss.isDailyChangeAssumed && writeRate === undefined,
      },
      withoutSize: tiers.flatMap(({ systems }) => systems.flatMap(({ name, maxBytes }) => (maxBytes ? name : []))),
      withoutTier: site.withoutTier,
      isExhaustive: isExhaustive && protection.isExhaustive,
    },
    warnings: [...warnings, ...warnOfTighterTargets(tiers), ...listAmbiguousInputWarnings(scenario)],
    notes: flattenAndDropFalsy(
      site.notes,
      place === "cloud" &&
        replicas.length > 0 &&
        protection.strategies.some(keepsReplica) &&
        (tiers.some(({ systems }) => systems.some(({ provisionedBytes }) => provisionedBytes))
          ? "Replicas are priced at the provisioned size of their disks, as a cloud bills them."
          : "Replicas are priced at the stated sizes. A cloud bills the provisioned size of each disk, which may be more."),
    ),
    ...reportDefaults([
      ...new Map(assumptions.map((one) => [`${one.what} ${one.value}`, assumptionSchema.parse(one)])).values(),
    ]),
  };
}

function describeChanges(
  tiers: readonly RecoveryTier[],
  { scenario, mayTune }: RecoveryTerms,
  { recovery, dailyChange, linkUtilization, writePattern }: SiteLossSpec,
  stated: number | undefined,
): LinkTerms {
  const bytes = sumBy(tiers, sumTierBytes);
  return {
    ...{ bytes, stated, utilization: { max: linkUtilization, pattern: writePattern }, mayBackUpMoreOften: mayTune },
    sentBytes: bytes * readSentShare(scenario),
    averageBitsPerSecond:
      bytes && 8 * readSentShare(scenario) * (scenario.needs?.data?.writeRate ?? (bytes * dailyChange) / DAY),
    lag: recovery.lag!.inverseHazard(-log1p(-getRecoveryShare(scenario))),
  };
}

/** Lists the flags that cannot affect a plan for a whole site. */
function listUnusedRecoveryInputs(
  { scenario, otherOverrides }: RecoveryTerms,
  { restores, spent }: RecoveryRequest,
): UnusedInput[] {
  const isAlone = spent === undefined;
  const others = listStatedInputs({}, isAlone ? otherOverrides : {});
  const reason = "this plan covers only the loss of a site, and a failed host is a matter for hasim capacity";
  const ofClass = ([scenario.objectives.rto, scenario.objectives.rpo] as const).map((objective) =>
    listRtoRpoTargets(omitSiteLossTargets(objective, scenario.objectives)).some(({ of }) => of),
  );
  return findUnusedInputs(
    { ...scenario.statedInputs, ...others },
    {
      ...Object.fromEntries(Object.keys(others).map((field) => [field, reason])),
      "needs.data.restoreRate": restores && "the measured restores replace it",
    },
  ).concat(
    ["rto", "rpo"].flatMap((target, i) =>
      isAlone && ofClass[i]
        ? { field: `objectives.${target}`, name: `--${target} for other failures`, value: "", reason, target }
        : [],
    ),
  );
}

/** Warns of each tier that has a tighter RTO than one that it waits for. */
const warnOfTighterTargets = (tiers: readonly RecoveryTier[]): ScenarioWarning[] =>
  tiers.flatMap(({ name, rto }, tier) => {
    const looser = [...listAwaitedTiers(tiers)[tier]!]
      .map((other) => tiers[other]!)
      .filter((other) => rto !== undefined && other.rto !== undefined && other.rto > rto);
    if (!looser[0]) return [];
    const names = listSome(
      looser.map((other) => `${other.name} (${formatDuration(other.rto!)})`),
      2,
    );
    const text = `${name} cannot be back before ${names}, which it waits for, but its own RTO of ${formatDuration(rto!)} is tighter. The plan holds ${looser[1] ? "them" : "both"} to that.`;
    return { code: "rto-tighter-than-dependency", text };
  });
