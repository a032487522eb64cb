// Answers a question a second time, for the most demanding reading of its tables. An answer that does not hold there is inconclusive.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { HostQuote, Inventory } from "../../importers/inventory/inventoryTypes.js";
import { testsColumn } from "../../importers/recovery/ruleTests.js";
import type { TierTable } from "../../importers/recovery/tierTable.js";
import type { Doubt } from "../../importers/tables/doubts.js";
import { catchInputProblems } from "../../input/diagnostics/inputError.js";
import { toTypedText } from "../../input/format/messages/message.js";
import { describeHeldReading, describeOpenReading } from "../../report/capacity/otherReadingText.js";
import { HELD_DOUBT_CODE, UNCHECKED_REQUIREMENT_CODE } from "../../results/unusedInputWarnings.js";
import { compareFigures } from "./compareFigures.js";
import { openVerdicts } from "./openVerdicts.js";
import { doHostsHold } from "./purchaseHolds.js";
import { listFailingTiers } from "./recoveryHolds.js";
import { type SiteResult, splitSiteResult } from "./siteResult.js";

interface Outcome {
  readonly result: SiteResult;
  readonly areTargetsMet: boolean;
}

/** The tables of a question that can have a second reading. */
interface Tables {
  readonly inventory?: Inventory | undefined;
  readonly tiers?: TierTable | undefined;
}

/** Keeps only the quote that a result has chosen, if it has chosen one. The others need no second sizing. */
export function selectChosenQuotes(
  quotes: readonly HostQuote[] | undefined,
  { purchase }: Pick<SiteResult, "purchase">,
): readonly HostQuote[] | undefined {
  const chosen = quotes?.filter(({ name }) => name === purchase?.model);
  return chosen?.[0] ? chosen : quotes;
}

/**
 * Checks an outcome against the other reading of its tables. Without a doubt that matters to it, the outcome stays as it is.
 * @param answer answers the same question for other tables, and may throw `InputError`.
 */
export function judgeOtherReading<Given extends Outcome>(
  outcome: Given,
  { inventory, tiers }: Tables,
  answer: (tables: Tables) => Outcome,
): Given {
  const { result } = outcome;
  if (!inventory?.otherReading && !tiers?.otherReading) return outcome;
  const { hosts, recovery } = splitSiteResult(result);
  const doesMatter = ({ matters }: Doubt): boolean =>
    typeof matters === "object"
      ? Boolean(recovery && tiers && testsColumn(tiers, matters.column))
      : matters === undefined || recovery !== undefined;
  const [ofVms = [], ofTiers = []] = [inventory, tiers].map((one) => one?.otherReading?.doubts.filter(doesMatter));
  const doubts = [...ofVms, ...ofTiers];
  if (!doubts[0]) return outcome;
  const tables = {
    inventory: ofVms[0] ? inventory!.otherReading!.contents : inventory,
    tiers: ofTiers[0] ? tiers!.otherReading!.contents : tiers,
  };
  const isRead = (!inventory || tables.inventory) && (!tiers || tables.tiers);
  const attempt = isRead ? catchInputProblems(() => answer(tables)) : undefined;
  const other = attempt && !("problems" in attempt) ? attempt : undefined;
  const needed = other ? splitSiteResult(other.result) : {};
  const failing =
    recovery &&
    (needed.recovery ? listFailingTiers(recovery, needed.recovery) : recovery.tiers.map(({ name }) => name));
  const areHostsOpen = hosts !== undefined && !(needed.hosts && doHostsHold(hosts, needed.hosts));
  const holds = other !== undefined && (other.areTargetsMet || !outcome.areTargetsMet) && !failing && !areHostsOpen;
  const figures = compareFigures(result, other?.result, [inventory, tables.inventory]);
  const warning: ScenarioWarning = holds
    ? { code: HELD_DOUBT_CODE, ...toTypedText(describeHeldReading(doubts, figures)) }
    : { code: UNCHECKED_REQUIREMENT_CODE, ...toTypedText(describeOpenReading(doubts, figures, other !== undefined)) };
  const isKept = (text: string): boolean => !doubts.some((doubt) => doubt.warning === text);
  const warned = {
    ...result,
    read: result.read.filter(isKept),
    ...("hosts" in result && { hosts: { ...result.hosts, read: result.hosts!.read.filter(isKept) } }),
    warnings: [warning, ...(result.warnings ?? []).filter(({ text }) => isKept(text))],
  };
  if (holds) return { ...outcome, result: warned };
  const open = { hosts: areHostsOpen, tiers: failing, other: needed.recovery };
  return { ...outcome, result: openVerdicts(warned, open), areTargetsMet: false };
}
