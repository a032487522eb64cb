import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { assignTiers } from "../../importers/recovery/assignTiers.js";
import type { TierCandidate } from "../../importers/recovery/ruleTests.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import type { RansomwareTargets, RecoveryTargets } from "../../importers/tables/targetColumns.js";
import type { UnreadTargets } from "../../importers/tables/unreadTargets.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { mapOpening } from "../../input/format/messages/combineMessages.js";
import { forTerminal, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy, formatCountWithNoun, listSome } from "../../input/format/wordingHelpers.js";
import { groupBy, sumBy, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { UNCHECKED_REQUIREMENT_CODE } from "../../results/unusedInputWarnings.js";
import { toOutagePrice } from "../../scenario/prices/outagePrice.js";
import type { Purchase } from "../../scenario/resolvedScenarioTypes.js";
import { getRecoveryShare } from "../../study/siteLoss/assessSiteLoss.js";
import type { RecoveredSystem, RecoveryTier } from "../../study/siteLoss/tiers/recoveryTier.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import type { ApplicationOffers, RecoveryKind } from "./applicationOffers.js";
import type { RecoveryHosts } from "./protectionCosts.js";
import type { RecoveryTerms } from "./recoveryTerms.js";

/** A tier before it has its place in a list. It names the tiers that it waits for, and may have no systems. */
export interface DraftTier extends Omit<RecoveryTier, "after"> {
  readonly after: readonly string[];
}

/** The tiers of an inventory or a stack, with the hosts that they need. */
export interface TieredSite {
  /** With growth, the seconds from now whose sizes it has. */
  readonly sizedFor?: number;
  readonly title: string;
  readonly systemKind: SiteRecovery["systemKind"];
  readonly tiers: readonly RecoveryTier[];
  readonly hosts: RecoveryHosts;
  /** The bill of a stack as it is, which may already include a link or a place for its recovery. */
  readonly paidToday?: readonly Purchase[];
  readonly downtimeCurrency: string | undefined;
  /** The restore rate that its services state, in bytes per second. */
  readonly restoreRate?: number | undefined;
  readonly withoutTier: readonly string[];
  readonly warnings: readonly ScenarioWarning[];
  readonly notes: readonly Message[];
  readonly assumptions: RecoveryPlanResult["assumptions"];
  /** The tiers that the plan for a failed server spreads over both sites, by name. The recovery pays for what they share. */
  readonly spanning?: ReadonlyMap<string, RecoveryKind> | undefined;
  /** Present if the plan chooses the servers of each tier too. */
  readonly applications?: ApplicationOffers;
}

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Sorts tiers so that each follows those that it waits for, whatever the order of the file. A tier without systems is left
 * out, and whatever waits for it waits for its dependencies.
 */
export function sortTiers(drafts: readonly DraftTier[]): RecoveryTier[] {
  const byName = new Map(drafts.map((draft) => [draft.name, draft]));
  const listAwaited: (name: string) => string[] = memoize((name: string) =>
    unique(byName.get(name)!.after.flatMap((other) => (byName.get(other)!.systems[0] ? other : listAwaited(other)))),
  );
  const findDepth: (name: string) => number = memoize((name: string) =>
    Math.max(0, ...listAwaited(name).map((other) => findDepth(other) + 1)),
  );
  const sorted = drafts
    .filter(({ systems }) => systems[0])
    .sort(
      (a, b) =>
        findDepth(a.name) - findDepth(b.name) || (a.rto ?? NEVER) - (b.rto ?? NEVER) || (a.name < b.name ? -1 : 1),
    );
  const indices = new Map(sorted.map(({ name }, i) => [name, i]));
  return sorted.map((draft) => ({
    ...draft,
    after: listAwaited(draft.name)
      .map((name) => indices.get(name)!)
      .sort((a, b) => a - b),
    // The smallest come first, so that as many as possible are back early.
    systems: draft.systems.toSorted((a, b) => a.bytes - b.bytes),
  }));
}

/** Returns what a tier is like unless it says otherwise. */
export const createDefaultTier = (terms: RecoveryTerms, name: string): DraftTier => ({
  ...{ name, rto: terms.rto, rpo: terms.rpo, share: getRecoveryShare(terms.scenario), downtimeCost: 0 },
  ...{ after: [], systems: [], start: terms.scenario.spec.takeover.law, backup: terms.backup },
  strategy: terms.strategy,
});

/** Names a few systems in a sentence. */
export const nameSystems = (names: readonly string[]): string =>
  listSome(
    names.map((name) => quoteValueForMessage(name)),
    3,
  );

/**
 * Warns of the targets in a table that were not read. They make a plan inconclusive, unless another table replaces them or it does not cover them.
 * @param others the targets that the other table states.
 */
export const warnOfUnreadTargets = (
  unread: readonly UnreadTargets[],
  others: readonly (RecoveryTargets & RansomwareTargets)[],
  { survive }: RecoveryTerms,
): ScenarioWarning[] =>
  unread.flatMap(({ kinds, ...message }) =>
    kinds.every(
      (kind) =>
        (kind.startsWith("ransomware") && !survive.includes("ransomware")) ||
        others.some((targets) => targets[kind] !== undefined),
    )
      ? warnOfDoubts([say`${message}.`])
      : {
          code: UNCHECKED_REQUIREMENT_CODE,
          ...toTypedText(mapOpening(message, (words) => words.replace(/^./, (letter) => letter.toLowerCase()))),
        },
  );

/**
 * Puts systems into the tiers of a table. Those that no tier takes form a tier of their own.
 * @throws UnparsableFileError
 */
export function fillTiers(
  members: readonly (TierCandidate & { readonly system: RecoveredSystem })[],
  table: TierTable,
  terms: RecoveryTerms,
  noun: TieredSite["systemKind"],
): Pick<TieredSite, "withoutTier" | "warnings" | "downtimeCurrency"> & {
  readonly drafts: DraftTier[];
  /** The tier of each member. */
  readonly assigned: string[];
} {
  const found = assignTiers(members, table, noun);
  let rest = "No tier";
  while (table.tiers.some(({ name }) => name === rest)) rest += "*";
  const assigned = found.assigned.map((name = rest) => name);
  const groups = groupBy(members.keys(), (i) => assigned[i]!);
  const listSystems = (name: string) => groups.get(name)?.map((i) => members[i]!.system) ?? [];
  const drafts = table.tiers.map((tier) => ({
    ...createDefaultTier(terms, tier.name),
    rto: tier.rto ?? terms.rto,
    rpo: tier.rpo ?? terms.rpo,
    ransomwareRto: tier.ransomwareRto,
    ransomwareRpo: tier.ransomwareRpo,
    after: tier.after,
    systems: listSystems(tier.name),
    ...toOutagePrice(tier.downtimeCost),
    runsTwice: tier.runsTwice,
  }));
  const left = members
    .filter(({ rto, rpo }, i) => assigned[i] === rest && (rto ?? rpo) === undefined)
    .map(({ system }) => system);
  const count = sumBy(left, (system) => system.count);
  const withoutTier = left.map(({ name }) => name);
  const targets =
    (terms.rto ?? terms.rpo) === undefined
      ? "without targets"
      : say`with ${forTerminal("the targets of --rto and --rpo", "the general targets")}`;
  const doubts = flattenAndDropFalsy(
    restoreMessages(table, table.warnings),
    found.warnings,
    count > 0 &&
      say`${formatCountWithNoun(count, noun)} ${count === 1 ? "is" : "are"} in no tier, and recovered ${targets}: ${nameSystems(withoutTier)}. A rule * takes all that are left.`,
  );
  // Those that are left may well be the ones that an empty tier was meant for.
  const empty = table.tiers.filter(
    ({ name, rto, rpo, ransomwareRto, ransomwareRpo }) =>
      count > 0 && !groups.has(name) && (rto ?? rpo ?? ransomwareRto ?? ransomwareRpo) !== undefined,
  );
  const unchecked = empty[0] && {
    code: UNCHECKED_REQUIREMENT_CODE,
    text: `the targets of ${nameSystems(empty.map(({ name }) => name))} apply to no ${noun}, while some ${noun}s are in no tier. Give each tier a rule such as Name=erp* in a column Match`,
  };
  return {
    ...{
      drafts: [...drafts, { ...createDefaultTier(terms, rest), systems: listSystems(rest) }],
      assigned,
      withoutTier,
    },
    warnings: flattenAndDropFalsy(
      warnOfDoubts(doubts),
      warnOfUnreadTargets(table.unreadTargets ?? [], members, terms),
      unchecked,
    ),
    downtimeCurrency: table.tiers.find(({ downtimeCost }) => downtimeCost)?.downtimeCost?.currency,
  };
}
