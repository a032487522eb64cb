// Makes each row of a table of applications a tier of a site, with the designs that it can have.

import type { StatedTier, TierTable } from "../../importers/recovery/tierTable.js";
import { createInputError, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { advice, flag, say } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { formatDataSize } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import { getRecoveryTargetForDisruption } from "../../objectives/rtoRpoTargets.js";
import { findProduct } from "../../platforms/products.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { toOutagePrice } from "../../scenario/prices/outagePrice.js";
import { formatExampleExchangeRate } from "../../scenario/prices/pricesSchema.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import { findPriceForData } from "../../study/siteLoss/tiers/recoveryTier.js";
import { findUnusedInputs, warnOfUnusedInputs } from "../../study/unusedInputs/findUnusedInputs.js";
import {
  createDefaultTier,
  type DraftTier,
  nameSystems,
  sortTiers,
  warnOfUnreadTargets,
} from "../recovery/buildTiers.js";
import type { RecoveryQuestion, RecoveryRequest } from "../recovery/decideRecovery.js";
import { readDocument } from "../recovery/recoverySelection.js";
import { type RecoveryTerms, resolveRecoveryTerms } from "../recovery/recoveryTerms.js";
import { hasOwnCost, shareDowntimeCost } from "../recovery/shareDowntimeCost.js";
import { describeReplicas } from "../recovery/stackTiers.js";
import type { PlanRequest } from "../request/planRequest.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import { createDesignCatalog } from "./designCatalog.js";
import type { ApplicationNeeds } from "./localDesigns.js";

/** With more sizes than this, the figures of a server are those of the next power of two, so that fewer models are solved. */
const MAX_EXACT_SIZES = 12;
/** A restore of less data than this takes as long. */
const LEAST_MODELED_BYTES = 1e9;

/** Creates the function that gives the size whose figures a server gets. It is never less than its own. */
function createSizeRounder(sizes: readonly number[]): (bytes: number) => number {
  if (unique(sizes).length <= MAX_EXACT_SIZES) return (bytes) => Math.max(LEAST_MODELED_BYTES, bytes);
  return (bytes) => {
    let size = LEAST_MODELED_BYTES;
    while (size < bytes) size *= 2;
    return size;
  };
}

/**
 * Resolves the terms of a site whose applications have a daily backup off site.
 * @throws InputError
 */
export function resolveApplicationTerms(request: PlanRequest): RecoveryTerms {
  const document = readDocument({ ...request, overrides: {} });
  const leavesSiteOut = readDocument(request).needs?.survive === "none";
  const overrides = filterOverrides(request.overrides ?? {}, (path) => !(leavesSiteOut && path === "needs.survive"));
  const needs = readBlock(document.needs);
  const base = {
    ...document,
    // A plan prefers the targets and the price under `needs`, where `--save` writes them.
    objectives: { ...readBlock(document.objectives), ...readBlock(needs.objectives) },
    downtimeCost: needs.downtimeCost ?? document.downtimeCost,
    backup: { in: "on-and-off-site", ...Object(document.backup) },
    needs: { ...needs, objectives: undefined, downtimeCost: undefined, ...(leavesSiteOut && { survive: undefined }) },
  };
  const terms = unwrapOrThrowInputError(resolveRecoveryTerms({ ...request, overrides }, base));
  return leavesSiteOut ? { ...terms, survive: [], places: ["new-hardware"] } : terms;
}

/** @throws InputError unless each row has a price or a target, or another depends on it. */
function rejectIdleRows({ file, tiers }: TierTable, hasTargets: boolean): void {
  const awaited = new Set(tiers.flatMap(({ after }) => after));
  const idle = tiers.filter(
    ({ name, isPriced, rto, rpo }) => !isPriced && (rto ?? rpo) === undefined && !awaited.has(name),
  );
  if (idle[0] && !hasTargets)
    throw createInputError(
      file,
      `row ${idle[0].line}: ${nameSystems(idle.map(({ name }) => name))} ${idle[1] ? "have" : "has"} no cost of downtime, RTO or RPO; ${tiers.some(({ isPriced }) => isPriced) ? "add one, such as a cost of 0" : 'add one, and call the column of costs "Cost per hour"'}`,
    );
}

/**
 * Builds the question of how to protect the applications of a table.
 * @throws InputError
 */
export function askApplicationPlan(
  request: PlanRequest,
  terms: RecoveryTerms,
  stated: TierTable,
  recovery: RecoveryRequest,
): RecoveryQuestion {
  const { scenario } = terms;
  const unpriced = stated.tiers.filter((row) => !hasOwnCost(row));
  const share = shareDowntimeCost(scenario.downtimeCost, unpriced.length, stated);
  const withShare = (row: StatedTier): StatedTier =>
    share && unpriced.includes(row) ? { ...row, downtimeCost: share, isPriced: true } : row;
  const table = { ...stated, tiers: stated.tiers.map(withShare) };
  const prices = table.tiers.flatMap(({ downtimeCost }) => downtimeCost ?? []);
  const { currency } = scenario.prices;
  if (prices[0] && prices[0].currency !== currency)
    throw createInputError(
      table.file,
      say`has its costs in ${prices[0].currency}, but the prices are in ${currency}; use one currency${advice`, with ${flag("--exchange-rate", formatExampleExchangeRate(prices[0].currency).replace(" ", ""))}`}`,
    );
  const [rto, rpo] = [scenario.objectives.rto, scenario.objectives.rpo].map((target) =>
    getRecoveryTargetForDisruption(target, "node"),
  );
  const hasGeneralTargets = (rto ?? rpo ?? terms.rto ?? terms.rpo) !== undefined;
  rejectIdleRows(table, hasGeneralTargets);
  const hasTargets = hasGeneralTargets || table.tiers.some((row) => (row.rto ?? row.rpo) !== undefined);
  const price = { perSecond: Math.max(0, ...prices.map((one) => toOutagePrice(one).downtimeCost)), currency };
  const catalog = createDesignCatalog({ request, price, hasTargets }, terms);

  const findPlatform = ({ platform }: StatedTier) => {
    const product = platform === undefined ? undefined : findProduct(platform);
    return product && catalog.hasCluster(product.name) ? product : undefined;
  };
  const { size, isSizeAssumed } = scenario.spec.backup.data;
  const findBytes = ({ bytes = size, servers = 1 }: StatedTier): number => bytes / servers;
  const roundSize = createSizeRounder(table.tiers.map(findBytes));
  const { items } = catalog.today.scenario.prices;
  // A standby is as large as the server. Only that of one server runs the licensed platform.
  const priceStandbys = (servers: number): typeof items =>
    items.softwareLicence
      ? { ...items, softwareLicence: { ...items.softwareLicence, amount: items.softwareLicence.amount / servers } }
      : items;
  const drafts = table.tiers.map((row): DraftTier => {
    const { name, after, servers = 1, runsTwice = true, downtimeCost, ransomwareRto, ransomwareRpo } = row;
    const isGuessed = row.bytes === undefined && isSizeAssumed;
    return {
      ...createDefaultTier(terms, name),
      ...describeReplicas(findPlatform(row)?.platforms[0], terms),
      rto: row.rto ?? terms.rto,
      rpo: row.rpo ?? terms.rpo,
      ransomwareRto,
      ransomwareRpo,
      after,
      runsTwice,
      ...toOutagePrice(downtimeCost),
      systems: [
        {
          name,
          count: servers,
          bytes: findBytes(row),
          machines: 1,
          prices: priceStandbys(servers),
          ...(isGuessed && { maxBytes: findBytes(row) }),
        },
      ],
    };
  });
  const tiers = sortTiers(drafts);
  const rows = tiers.map(({ name }) => table.tiers.find((row) => row.name === name)!);
  const nameRows = (test: (row: StatedTier) => boolean): string =>
    nameSystems(table.tiers.filter(test).map(({ name }) => name));
  const unknown = unique(
    table.tiers.flatMap((row) => (row.platform !== undefined && !findPlatform(row) ? row.platform : [])),
  );
  const isUnsized = (row: StatedTier): boolean => row.bytes === undefined && isSizeAssumed;
  const needs = rows.map((row, i): ApplicationNeeds => {
    const bytes = isUnsized(row) ? undefined : findBytes(row);
    return {
      servers: row.servers ?? 1,
      bytes,
      modeledBytes: bytes === undefined ? bytes : roundSize(bytes),
      price: findPriceForData(tiers, tiers[i]!),
    };
  });
  const site: RecoveryQuestion["site"] = {
    title: table.file,
    systemKind: "server",
    tiers,
    hosts: { count: 0, purchases: [], storeData: true, areOff: true },
    downtimeCurrency: currency,
    withoutTier: [],
    assumptions: [],
    warnings: [
      ...warnOfDoubts(restoreMessages(table, table.warnings)),
      ...warnOfUnreadTargets(table.unreadTargets ?? [], [], terms),
      ...warnOfUnusedInputs(
        findUnusedInputs(scenario.statedInputs, {
          downtimeCost: !share && "each application has its own, in the table",
        }),
      ),
      ...flattenAndDropFalsy(
        table.tiers.some(isUnsized) && {
          code: "assumed-data-size",
          text: `assumes ${formatDataSize(size)} of data for ${nameRows(isUnsized)}. Give yours in a column Data size`,
        },
      ),
    ],
    notes: [],
    applications: {
      today: rows.map((row) => row.today ?? "neither"),
      serverTargets: rows.map((row) => ({ rto: row.rto ?? rto, rpo: row.rpo ?? rpo })),
      commonOutages: catalog.commonOutages,
      countsSiteLoss: catalog.countsSiteLoss,
      needsLinkToday: hasTargets && terms.survive.includes("site"),
      assumed: {
        genericPlatforms: unknown,
        withoutToday: table.tiers.filter((row) => row.today === undefined).map(({ name }) => name),
        runTwice: table.tiers.filter((row) => row.runsTwice === undefined).map(({ name }) => name),
      },
      listKinds: (i, place) => catalog.listKinds(tiers[i]!, needs[i]!, findPlatform(rows[i]!)?.name, place),
    },
  };
  return { site, terms, request: { ...recovery, spent: 0, varyDefaults: false } };
}
