// `--explain` for `plan`.

import { advice, flag, forTerminal, say } from "../../input/format/messages/message.js";
import { formatDataSize, formatMoneyAmount, formatNumber } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatJudgedDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import { isStretched } from "../../planner/recovery/recoveryObligations.js";
import { selectHosts } from "../../results/convertPlanFormats.js";
import type { BillOfMaterialsItem } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { StackPlanResult } from "../../results/stackPlanResultSchema.js";
import { formatSpending } from "../capacity/totalText.js";
import { heading, paragraph, type Section, table } from "../format/document.js";
import { formatPurchaseLabel } from "../plan/planCosts.js";
import { labelRecoveryItem } from "../recoveryPlan/recoveryTables.js";
import { covers } from "../recoveryPlan/recoveryWords.js";
import { addSteps, type BillLine, buildBill, describeServerSteps, formatTerm } from "./explainParts.js";
import { explainPurchase } from "./explainPurchase.js";

const TITLE = heading("Where the times and the cost come from");
const PERCENTILE_NOTE = "The answer gives percentiles of these sums, which cannot be added step by step.";

function toBillLine(
  { item, quantity, unitPrice, every, costPerYear }: Omit<BillOfMaterialsItem, "perNode">,
  currency: string,
): BillLine {
  const period = every === YEAR ? "" : ` ÷ ${formatNumber(every / YEAR)} years`;
  return {
    label: formatPurchaseLabel(item),
    arithmetic: `${formatNumber(quantity, 4)} × ${formatMoneyAmount(unitPrice, currency)}${period}`,
    cost: costPerYear,
  };
}

/** Names what a list of items leaves of a total, if that is a whole unit of money. */
const nameRest = (label: string, total: number, lines: readonly BillLine[]): BillLine[] => {
  const cost = total - sumBy(lines, (line) => line.cost);
  return Math.abs(cost) < 1 ? [...lines] : [...lines, { label, arithmetic: "", cost }];
};

export function explainClusterPlan({ recommendation, currency, assessment }: PlanSummary): Section[] {
  if (!recommendation) return [[paragraph("No design is recommended, so there is no bill to explain.")]];
  if (!assessment) return [[paragraph("The plan does not hold the terms of its annual cost.")]];
  const { serverSteps, disasterRecovery: recovery, purchases } = recommendation;
  const { annualCost, infrastructureCost } = assessment;
  const money = (amount: number): string => formatMoneyAmount(Math.round(amount), currency);
  const times = flattenAndDropFalsy(
    serverSteps && describeServerSteps(serverSteps),
    recovery?.steps && `A lost ${recovery.lostPlace} takes ${addSteps(recovery.steps)} on average.`,
    recovery?.strategy === "restore" &&
      recovery.data &&
      `Its restore reads ${formatDataSize(recovery.data.size)} at up to ${formatDataSize(recovery.data.restoreRate)}/s.`,
    PERCENTILE_NOTE,
  );
  const lines = nameRest(
    "servers owned or bought later",
    infrastructureCost,
    purchases.map((item) => toBillLine(item, currency)),
  );
  const losses =
    annualCost - infrastructureCost >= 1 &&
    `Expected losses add ${money(annualCost - infrastructureCost)}: ${money(annualCost)} a year in all.`;
  return [
    [TITLE, ...times.map((text) => paragraph(text, { hang: 2 }))],
    flattenAndDropFalsy(buildBill(lines, currency, lines.length), losses && paragraph(losses)),
  ];
}

const MAX_TIERS = 6;

function buildTierSteps({ tiers, lostPlace }: SiteRecovery): Section {
  const shown = tiers.filter(({ steps }) => steps).slice(-MAX_TIERS);
  const rows = shown.map(({ name, steps, recoveryTime, rto }) => [
    name,
    ...[...steps!.map(({ seconds }) => seconds), sumBy(steps!, ({ seconds }) => seconds)].map((seconds) =>
      formatTerm(Math.round(seconds)),
    ),
    formatJudgedDuration(recoveryTime, rto),
  ]);
  return [
    table(rows, {
      header: [
        tiers.length > MAX_TIERS ? `Last ${MAX_TIERS} tiers` : "Tier",
        "Servers",
        "+ Data",
        "+ Queue",
        "+ Start",
        "= Mean",
        "Answer",
      ],
    }),
    paragraph(
      `After the loss of the ${lostPlace}, a tier waits for the decision and its servers, for its data and all that is restored before it, and in a queue for other tiers and for people. ${PERCENTILE_NOTE}`,
      { hang: 2 },
    ),
  ];
}

const listRecoveryLines = (plan: SiteRecovery): BillLine[] =>
  plan.purchases.map(({ item, quantity, costPerYear }) => ({
    label: labelRecoveryItem(item),
    arithmetic:
      quantity > 0 ? `${formatNumber(quantity, 4)} × ${formatMoneyAmount(costPerYear / quantity, plan.currency)}` : "",
    cost: costPerYear,
  }));

/** Explains the changes to a stack, the recovery of a whole site, or both. */
export function explainSitePlan({
  recommendation,
  disasterRecovery: recovery,
  currency = recovery!.currency,
}: Partial<Pick<StackPlanResult, "recommendation" | "disasterRecovery" | "currency">>): Section[] {
  const bought = (recommendation?.purchases ?? []).map((item) => {
    const line = toBillLine(item, currency);
    return { ...line, label: `${item.for}: ${line.label}` };
  });
  const lines = [
    ...nameRest("other changes", recommendation?.extraCost ?? 0, bought),
    ...(recovery ? listRecoveryLines(recovery) : []),
  ];
  const local =
    recommendation !== undefined &&
    paragraph(
      say`This is what the plan adds to today's cost.${advice` For the times of one service, use hasim run with ${flag("--service")} and ${flag("--explain")}.`}`,
      { hang: 2 },
    );
  return [
    [TITLE, ...(recovery && covers(recovery, "site") ? buildTierSteps(recovery) : [])],
    flattenAndDropFalsy(buildBill(lines, currency, 12), local),
  ];
}

/** Explains the plan for an inventory: the count of its hosts, the steps of its recovery, and the sum. */
export function explainHostsAndRecovery(plan: RecoveryPlanResult): Section[] {
  const { disasterRecovery: recovery, total } = plan;
  const sum = say`The hosts cost ${formatSpending(total!, "hosts")}, and the recovery ${formatSpending(total!, "recovery")}.${forTerminal(" --buy lists each item.")}`;
  return [
    explainPurchase(selectHosts(plan)!)[0]!,
    covers(recovery, "site") && !isStretched(recovery) ? buildTierSteps(recovery) : [],
    [paragraph(sum, { hang: 2 })],
  ];
}
