import type { RecoveryPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { keepsReplica } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { getLagPreset } from "../../cluster/siteRecovery/replicaKind.js";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { InvalidInputResult } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { advice, flag, say } from "../../input/format/messages/message.js";
import { storeMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { unique } from "../../kernel/collections.js";
import type { FailureTableRow } from "../../objectives/failures/failureTable.js";
import { identifyLostPlace } from "../../objectives/siteLoss/judgeSiteLoss.js";
import { assumptionSchema, reportDefaults } from "../../results/assumptionSchemas.js";
import { exceedsBudget } from "../../results/budgetSchema.js";
import { CURRENT_RELEASE } from "../../results/formatVersions.js";
import type { OmittedCost, RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { listUncheckedRequirements } from "../../results/unusedInputWarnings.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { listDefaultPrices } from "../../study/cost/defaultPrices.js";
import { getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import type { TierStrategy } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import type { PlanRequest } from "../request/planRequest.js";
import { buildPricesIn } from "../sizing/purchase/poolScenario.js";
import { listCurrencies } from "../sizing/purchase/purchaseDefaults.js";
import { findBottleneck } from "./bottlenecks.js";
import {
  countOwnedHosts,
  decideRecovery,
  findRestoreRate,
  findSiteProtections,
  findUnpreparedPlace,
  hasHostsElsewhere,
  type RecoveryDecision,
  type RecoveryQuestion,
  type RecoveryRequest,
  type SiteProtections,
} from "./decideRecovery.js";
import { describePortfolio } from "./describePortfolio.js";
import { describeProtection, judgeProtection } from "./describeProtection.js";
import { findFixes, toLimitedRecovery } from "./findFixes.js";
import { buildInventoryTiers } from "./inventoryTiers.js";
import { listProtectionCaveats } from "./protectionCaveats.js";
import { describeRansomware, judgeAttackedTiers } from "./ransomwareRecovery.js";
import { compareTargets, type Protection } from "./recommendProtection.js";
import { listRecoveryObligations, warnOfReplacedInterval } from "./recoveryObligations.js";
import { createStrategyResolver, resolveRecoveryTerms, selectRecoveryFields } from "./recoveryTerms.js";
import { listRecoveryWarnings } from "./recoveryWarnings.js";
import { findTierDataLoss } from "./siteLink.js";
import { findSiteLossCurve } from "./siteLosses.js";
import { readServiceTargets, readSiteRansomware } from "./splitStackRequest.js";
import { buildStackTiers } from "./stackTiers.js";
import { findWhatToMeasure } from "./whatToMeasure.js";

export type RecoveryPlan = Omit<RecoveryPlanResult, "read">;

/** Plans the recovery of a site, or passes on the problems of its question. */
export const planRecovery = (question: RecoveryQuestion | InvalidInputResult): RecoveryPlan | InvalidInputResult =>
  "problems" in question ? question : planRecoveryOfSite(question);

/** Builds the question of how to recover an inventory's VMs after the loss of their site. */
export function askInventoryRecovery(
  inventory: Inventory,
  request: RecoveryRequest,
  scenario: Pick<PlanRequest, "catalog" | "overrides">,
): RecoveryQuestion | InvalidInputResult {
  const [currency = "USD"] = listCurrencies(request.purchase);
  const prices = buildPricesIn(currency);
  const terms = resolveRecoveryTerms({ ...scenario, fileName: inventory.file }, { prices }, request.isOnlyPriced);
  if ("problems" in terms) return terms;
  const site = catchUnparsable(() => buildInventoryTiers(inventory, terms, request));
  if (site instanceof UnparsableFileError) return { problems: [site.problem] };
  if ("problems" in site) return site;
  const rate =
    prices &&
    !request.purchase.exchangeRate &&
    say`Prices that your quotes do not give are converted at $1 = ${prices.exchange}.${advice` Give your rate with ${flag("--exchange-rate")}.`}`;
  return { site: { ...site, notes: flattenAndDropFalsy(!request.stretched && site.notes, rate) }, terms, request };
}

/**
 * Builds the question of how to recover a stack's services after the loss of their site.
 * @param asked the scenario of the request, with the targets for that loss.
 * @param stack its stack, with any local changes.
 */
export function askStackRecovery(
  input: PlanRequest,
  asked: ScenarioFields,
  stack: ServiceStackWithDesigns,
  request: RecoveryRequest,
): RecoveryQuestion | InvalidInputResult {
  const terms = resolveRecoveryTerms(
    input,
    {
      ...selectRecoveryFields(asked),
      backup: asked.backup,
      ransomware: readSiteRansomware(asked),
      prices: asked.prices ?? stack.scenario.prices.name,
    },
    request.isOnlyPriced,
  );
  if ("problems" in terms) return terms;
  const targets = request.isOnlyPriced ? new Map() : readServiceTargets(asked);
  const site = catchUnparsable(() => buildStackTiers(stack, targets, input.fileName, terms, request));
  return site instanceof UnparsableFileError ? { problems: [site.problem] } : { site, terms, request };
}

/**
 * Plans the recovery of a site.
 * @param protections those of this question, or of one that differs only in its budget.
 */
export function planRecoveryOfSite(
  question: RecoveryQuestion,
  protections: SiteProtections = findSiteProtections(question),
): RecoveryPlan {
  const { site, terms, request } = question;
  const { scenario } = terms;
  const decision = decideRecovery(question, {}, protections);
  const { protection, copies, cost, defaults } = decision;
  const { tiers, place, link, decisionHours } = protection.pricing;
  const { people, startRate, restoreRate } = protection.simulator.timing;
  const { currency } = scenario.prices;
  const purchases = [...protection.purchases, ...copies.chosen.purchases];
  const described = describeProtection({ ...protection, purchases, cost });
  const ransomware = describeRansomware(decision.ransomware, copies, getRecoveryShare(scenario));
  const ownedHosts = countOwnedHosts(question);
  const hasHosts = hasHostsElsewhere(question);
  const { restoreOnly, today, isExhaustive } = protections.getRestoreOnly();
  const fastDecisionTime =
    decisionHours > 0 ? buildDistribution(defaults.law("declared after", "settings.declaration.takes")).mean : null;
  const inputs = listAssumedInputs(question, decision);
  const warnings = [
    ...listRecoveryWarnings(question),
    ...listProtectionCaveats(question, decision),
    ...warnOfReplacedInterval(terms.scenario, described.tiers),
  ];
  const isDecision =
    site.applications ?? site.spanning ?? scenario.needs?.budget ?? tiers.some(({ downtimeCost }) => downtimeCost > 0);
  const portfolio =
    isDecision && !request.stretched && (site.applications ?? terms.survive.includes("site"))
      ? describePortfolio(decision, request)
      : undefined;
  const losses = request.isTrial ? undefined : findSiteLossCurve(question, decision);
  const ofServers = portfolio?.applications.flatMap(({ serverFails }) => serverFails ?? []) ?? [];
  const verdicts = [...described.tiers, ...ransomware.tiers, ...ofServers].map(({ verdict }) => verdict);
  const isUnchecked = verdicts.includes("inconclusive") || listUncheckedRequirements({ warnings }).length > 0;
  const isLinkTooSlow = described.tiers.some(({ obstacles }) =>
    obstacles.some((one) => one === "link" || one === "firstCopy"),
  );
  const assumptions = [
    ...inputs,
    ...(!hasHosts
      ? createStrategyResolver(
          terms,
          findUnpreparedPlace(question),
        )("restore").assumptions.filter(({ what }) => what === "recovery.leadTime")
      : []),
    ...listDefaultPrices(purchases, currency),
    ...(place === "second-site" ? site.assumptions : []),
  ];
  const recovery: Omit<SiteRecovery, "obligations"> = {
    survive: terms.survive,
    lostPlace: terms.lostPlace,
    place,
    systemKind: site.systemKind,
    share: getRecoveryShare(scenario),
    verdict:
      verdicts.includes("missed") || exceedsBudget(cost, decision.budget)
        ? "missed"
        : isUnchecked
          ? "inconclusive"
          : "met",
    ...described,
    fastDecisionTime,
    currency,
    budget: scenario.needs?.budget ? scenario.needs.budget.perSecond * YEAR : null,
    costPerYearInCloud: priceOtherPlace(question, decision, "cloud"),
    costPerYearAtSecondSite: priceOtherPlace(question, decision, "second-site"),
    ...(site.sizedFor !== undefined && { sizedFor: site.sizedFor }),
    ...(decision.placeKeptFor && { placeKeptFor: decision.placeKeptFor }),
    ...(request.isOnlyPriced && { isOnlyPriced: true }),
    movesToCloud: place === "cloud" && scenario.prices.name !== "cloud",
    costLeavesOut: listOmittedCosts(question, protection),
    downtimeCurrency: site.downtimeCurrency ?? currency,
    restoreRate: { ...findRestoreRate(question), ...(restoreRate < link.restoreRate && { overLink: restoreRate }) },
    startRate,
    people,
    bottleneck: isLinkTooSlow ? "link" : findBottleneck(toLimitedRecovery(protection)),
    restoreOnly,
    today: { ...today, ...(ownedHosts > 0 && !hasHosts && { missingHosts: site.hosts.minimum! - ownedHosts }) },
    ransomware,
    ...(request.varyDefaults !== false && {
      fixes: findFixes(question, decision),
      ...findWhatToMeasure(question, decision, inputs),
    }),
    dailyChange: {
      share: decision.dailyChange,
      isAssumed: scenario.siteLoss.isDailyChangeAssumed && scenario.needs?.data?.writeRate === undefined,
    },
    ...(portfolio && { portfolio }),
    ...(losses && { losses }),
    withoutSize: tiers.flatMap(({ systems }) => systems.flatMap(({ name, maxBytes }) => (maxBytes ? name : []))),
    withoutTier: site.withoutTier,
    isExhaustive: isExhaustive && protection.isExhaustive,
  };
  return {
    formatVersion: "1.0",
    release: CURRENT_RELEASE,
    scenario: site.title,
    failureTable: tabulateTiers(question, decision),
    disasterRecovery: { ...recovery, obligations: listRecoveryObligations(recovery, ownedHosts) },
    warnings,
    ...storeMessages({
      notes: flattenAndDropFalsy(
        site.notes,
        place === "cloud" &&
          link.bytes > 0 &&
          protection.strategies.some(keepsReplica) &&
          (tiers.some(({ systems }) => systems.some(({ provisionedBytes }) => provisionedBytes))
            ? "Replicas are priced at the provisioned size of their disks, as a cloud bills them."
            : "Replicas are priced at the stated sizes. A cloud bills the provisioned size of each disk, which may be more."),
      ),
    }),
    ...reportDefaults([
      ...new Map(assumptions.map((one) => [`${one.what} ${one.value}`, assumptionSchema.parse(one)])).values(),
    ]),
  };
}

/** Returns the cost of the best protection at a place. Null if it meets fewer targets, or is cheaper only because it avoids less. */
function priceOtherPlace(
  { terms }: RecoveryQuestion,
  { byPlace, protection, copies, placeKeptFor }: RecoveryDecision,
  place: RecoveryPlace,
): number | null {
  const other = byPlace[place];
  if (!terms.places[1] || other?.pricing.place !== place || other.dropped.size > 0) return null;
  const doesLess = compareTargets(other, protection) > 0 || (!placeKeptFor && other.cost < protection.cost);
  return doesLess ? null : other.cost + copies.chosen.cost;
}

function tabulateTiers(
  { terms }: RecoveryQuestion,
  { protection, ransomware, copies }: RecoveryDecision,
): FailureTableRow[] {
  const lost = terms.survive.includes("site") ? judgeProtection(protection) : [];
  const attacked = ransomware.isTarget ? judgeAttackedTiers(ransomware, copies.chosen) : [];
  const place = identifyLostPlace(terms.lostPlace);
  return [
    ...lost.map(({ row }) => ({ ...row, cause: place.cause, class: place.class })),
    ...attacked.map(({ row }) => row),
  ];
}

function listOmittedCosts({ request }: RecoveryQuestion, { pricing: { place }, purchases }: Protection): OmittedCost[] {
  const isLicensed =
    (place === "second-site" && request.purchase.license?.stated[0]) ||
    purchases.some(({ name }) => name === "softwareLicence" || /, by core of the/.test(name));
  return purchases[0]
    ? flattenAndDropFalsy<OmittedCost>(
        !isLicensed && "licenses",
        place === "cloud" && "rent",
        place === "new-hardware" && "hardware",
      )
    : [];
}

/** Lists the defaults that the times and the lost data of a plan rest on. */
function listAssumedInputs(
  { terms }: RecoveryQuestion,
  { protection, defaults, ransomware }: RecoveryDecision,
): AssumedDefault[] {
  const { scenario } = terms;
  const { strategies, pricing } = protection;
  const ofLag = defaults.unrecorded;
  for (const kind of unique(
    pricing.tiers.flatMap((tier, i) => findTierDataLoss(pricing.link, tier, strategies[i]!).replica ?? []),
  ))
    if (terms.recovery.lag === undefined) ofLag.law("recovery.lag", getLagPreset(kind));

  const specs = unique<TierStrategy>(["restore", ...strategies]).map(createStrategyResolver(terms, pricing.place));
  return [
    ...defaults.assumptions,
    ...ofLag.assumptions,
    ...specs.flatMap((spec) => spec.assumptions).filter(({ what }) => what !== "recovery.lag"),
    ...scenario.assumptions.filter(
      ({ what }) =>
        /^(?:backup\.(?:every|takes|retention|reduction|immutable.*)|takeover|objectives\.compliance|ransomware\.(?:dwell|destroysBackups))$/.test(
          what,
        ) ||
        (ransomware.isTarget && /^ransomware\.(?:every|rebuild)$/.test(what)),
    ),
  ];
}
