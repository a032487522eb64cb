// Explains unexpected figures of a comparison: tied totals, a total far above the bill, and a dearer design with more downtime.

import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { maxBy, sum } from "../../kernel/collections.js";
import type { StackComparisonResult } from "../../results/comparisonResultSchema.js";
import { areDowntimesPriced, type ComparedDesign, createCostGetter } from "../../results/comparisonRows.js";
import { NEGLIGIBLE_SHARE, relateDowntime } from "../../results/relateDowntime.js";
import { type DowntimeScope, isWithinScope } from "../../scenario/environment/scope.js";
import { formatScopeDowntime } from "../assessment/assessmentText.js";
import { formatCauseLabel } from "../format/labels.js";
import { listDowntimeScopes } from "./downtimeColumns.js";
import { splitTotal } from "./overviewGrid.js";

/** Lists the designs whose total, with downtime, differs from that of the choice by less than its error, or negligibly. */
export function listTiedDesigns(choice: ComparedDesign, others: readonly ComparedDesign[]): ComparedDesign[] {
  const getCost = createCostGetter([choice, ...others]);
  if (!getCost || !areDowntimesPriced([choice, ...others])) return [];
  const own = choice.purchase.cost.total!;
  return others.filter((other) => {
    const { low, high, mean } = other.purchase.cost.total!;
    if (mean === null || own.mean === null) return false;
    return (low <= own.high && own.low <= high) || Math.abs(mean - own.mean) < NEGLIGIBLE_SHARE * own.mean;
  });
}

/** Returns the downtime of one service in a scope by its cause. A simulation may have included causes of a wider one. */
function listCauses({ source, perService, assessment }: ComparedDesign, scope: DowntimeScope): Map<string, number> {
  const origins = Object.entries("downtimeByOrigin" in source ? source.downtimeByOrigin : {});
  const causes = new Map(origins.map(([origin, { mean }]) => [origin, (mean ?? 0) / perService.services]));
  for (const { cause, scope: from, downtimePerYear } of assessment.causes)
    if (isWithinScope(from, scope)) causes.set(cause, downtimePerYear);
    else causes.delete(cause);
  return causes;
}

const REASONS: Readonly<Record<string, string>> = {
  replication: "writes wait for a failed replica",
  hardware: "a failed server takes longer to replace",
  os: "a crashed server takes longer to replace",
  application: "a crashed process takes longer to replace",
  storage: "its storage can fail",
};

const SERVER_CAUSES: readonly string[] = ["hardware", "os", "application"];

const getServerTime = ({ purchase: { recovery } }: ComparedDesign): number =>
  recovery?.serverFailure?.recoveryTime ?? recovery?.failoverTime ?? Number.POSITIVE_INFINITY;

/** Describes the cause that adds most to the downtime of a design. The table may show that its usual failover is the quicker one. */
function explainCause(cause: string, design: ComparedDesign, choice: ComparedDesign): string {
  if (SERVER_CAUSES.includes(cause) && getServerTime(design) < getServerTime(choice))
    return "its failovers, although usually quicker, are more frequent or now and then slow";
  return REASONS[cause] ?? `of ${formatCauseLabel(cause).replace(/ outages$/, "")} outages`;
}

/** The most designs that one sentence explains. */
const MAX_EXPLAINED = 2;

/** Says why designs that cost more to run than the choice show more downtime. */
export function explainDearerButWorse(
  comparison: StackComparisonResult,
  choice: ComparedDesign,
  others: readonly ComparedDesign[],
): string | undefined {
  if (!createCostGetter([choice, ...others])) return undefined;
  const columns = listDowntimeScopes([choice, ...others]);
  const scopes = columns.map(({ scope }) => scope);
  const clauses = others.flatMap((other) => {
    const scope = scopes.find(
      (one) =>
        other.assessment.downtimePerYear[one] > choice.assessment.downtimePerYear[one] &&
        formatScopeDowntime(other.assessment, one) !== formatScopeDowntime(choice.assessment, one),
    );
    const isNoise = scope === other.assessment.scope && relateDowntime(comparison, other, choice) !== "more";
    if (!scope || isNoise || other.purchase.cost.infrastructure <= choice.purchase.cost.infrastructure) return [];
    const own = listCauses(choice, scope);
    const excesses = [...listCauses(other, scope)].map(([cause, seconds]) => ({
      cause,
      seconds: seconds - (own.get(cause) ?? 0),
    }));
    if (!excesses.some(({ seconds }) => seconds > 0)) return [];
    const { cause } = maxBy(excesses, ({ seconds }) => seconds);
    const widest = scopes.at(-1)!;
    const isOffset = other.assessment.downtimePerYear[widest] < choice.assessment.downtimePerYear[widest];
    return {
      name: other.name,
      column: scopes.indexOf(scope),
      isOffset,
      reason: explainCause(cause, other, choice),
    };
  });
  const shown = clauses.toSorted((a, b) => a.column - b.column).slice(0, MAX_EXPLAINED);
  const texts = shown.map(({ name, column, isOffset, reason }, i) => {
    const where = column === (shown[i - 1]?.column ?? 0) ? "" : ` ${columns[column]!.title.toLowerCase()}`;
    const finding = `${isOffset ? "has more downtime of its own" : "is down longer"} than ${choice.name}`;
    return `${name}${i === 0 ? ` ${finding}` : ""}${where} because ${reason}`;
  });
  return texts[0] && `${texts.join(", and ")}.`;
}

/** Says that most of a total is the price of having no copy of the data elsewhere. */
export function explainCostlySiteLoss(design: ComparedDesign): Message | undefined {
  const { cost, recovery } = design.purchase;
  const { strategy, lostPlace } = recovery?.disasterRecovery ?? {};
  if (!cost.total || strategy !== "none") return undefined;
  const parts = splitTotal(design);
  const [bill, , siteLoss] = parts as [number, number, number];
  if (2 * siteLoss < sum(parts)) return undefined;
  return say`${design.name} costs ${formatRoughMoney(bill, cost.currency)} a year to run. Most of its total is the lost ${lostPlace!}, as it has no copy elsewhere${advice`; add a backup with ${flag("--safeguards")}`}.`;
}
