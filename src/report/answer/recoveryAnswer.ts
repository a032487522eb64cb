import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { type PlanWithRecovery, toStackPlan } from "../../results/convertPlanFormats.js";
import type { RecoveryPlanResult, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { titledSection } from "../format/document.js";
import { describeUncheckedRequirements, listOtherWarnings } from "../format/uncheckedRequirements.js";
import {
  describeNeeds,
  describeRecommendation,
  describeRecoveryAssumptions,
  describeToday,
  formatRate,
  HOST_FAILURE_NOTE,
  listObstacles,
} from "../recoveryPlan/recoverySentences.js";
import { buildTierTable } from "../recoveryPlan/recoveryTables.js";
import { describeBothHalves } from "../stackPlan/bothHalvesSentences.js";
import { buildStackTargetsSection } from "../stackPlan/stackPlanTables.js";
import { type Answer, type Caveat, createAnswerFormatter, essential } from "./answer.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** The most tiers in the table. Those that miss a target come first. */
const MAX_TIERS = 10;

/** The most targets for a failed server. */
const MAX_TARGETS = 3;

const listRecoveryCaveats = (plan: SiteRecovery): Caveat[] => [
  ...essential(describeNeeds(plan, false), describeCheaperCloud(plan), describeLossWithoutRpo(plan)),
  { text: describeRecoveryAssumptions(plan), isEssential: false, setWith: listArgumentsForAssumptions(plan) },
];

const listArgumentsForAssumptions = ({ restoreRate, dailyChange, storageBytes }: SiteRecovery): string[] =>
  flattenAndDropFalsy<string>(
    storageBytes > 0 &&
      restoreRate.source === "assumed" && ["--restore-rate", formatRate(restoreRate.bytesPerSecond).replace(" ", "")],
    storageBytes > 0 && dailyChange.isAssumed && ["--daily-change", formatPercent(dailyChange.share)],
  );

/** Names the cloud, which a budget would make the plan choose, if that is cheaper. */
const describeCheaperCloud = ({ costPerYearInCloud: cost, costPerYear, currency }: SiteRecovery): string | false =>
  cost !== null &&
  cost < costPerYear &&
  `A cloud costs ${formatRoughMoney(cost, currency)} instead, if everything can run there.`;

/** Says how much data the tiers without an RPO lose, which the table does not show. */
function describeLossWithoutRpo({ tiers }: SiteRecovery): string | undefined {
  const loss = Math.max(0, ...tiers.map(({ rpo, dataLoss }) => (rpo === null ? (dataLoss ?? 0) : 0)));
  return loss > 0 ? `Where no RPO is set, up to ${formatRoughDuration(loss)} of data is lost.` : undefined;
}

/** Builds the answer of `plan` for a stack that must survive both a failed server and the loss of its site. */
export function buildBothHalvesAnswer(plan: PlanWithRecovery): Answer {
  const { disasterRecovery: recovery, today, changes } = plan;
  return {
    conclusion: [...describeUncheckedRequirements(plan), ...describeBothHalves(plan)],
    tables: [
      today.targets[0] ? titledSection("If a server fails", ...buildStackTargetsSection(plan, MAX_TARGETS)) : [],
      titledSection(`If the ${recovery.lostPlace} is lost`, ...buildTierTable(recovery, MAX_TIERS)),
    ],
    caveats: [
      ...listRecoveryCaveats(recovery),
      ...listWarningCaveats(listOtherWarnings(plan), true),
      ...essential(
        changes.flatMap(({ recommended, name, notes }) =>
          recommended && notes[0] ? `"${name}": ${notes.join(" ")}` : [],
        ),
      ),
    ],
  };
}

/** Builds the answer of `plan` for the loss of a whole site. */
export function buildRecoveryAnswer(result: RecoveryPlanResult): Answer {
  const both = toStackPlan(result);
  if (both) return buildBothHalvesAnswer(both);
  const { disasterRecovery: plan } = result;
  return {
    conclusion: [
      ...describeUncheckedRequirements(result),
      describeToday(plan),
      describeRecommendation(plan),
      ...listObstacles(plan),
    ],
    tables: [buildTierTable(plan, MAX_TIERS)],
    caveats: [
      ...listRecoveryCaveats(plan),
      ...essential(plan.systemKind === "VM" && HOST_FAILURE_NOTE),
      ...listWarningCaveats(listOtherWarnings(result)),
    ],
  };
}

export const formatRecoveryAnswer = createAnswerFormatter(buildRecoveryAnswer);
