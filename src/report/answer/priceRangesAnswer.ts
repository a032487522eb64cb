// The answer of a plan that has neither a target nor a price: the choice for each range of prices.

import { flag, forTerminal, say } from "../../input/format/messages/message.js";
import { formatMoneyAmount } from "../../input/format/numbers.js";
import { lazily } from "../../kernel/memoize.js";
import type { PriceRange } from "../../results/planChoiceSchemas.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { quoteShellWord } from "../format/assumptionsAndProvenance.js";
import { describeUncheckedRequirements } from "../format/uncheckedRequirements.js";
import { describeTodaysAssumptions } from "../plan/currentSetupText.js";
import { describeIgnoredDesign } from "../plan/planText.js";
import { buildPriceRangesTable } from "../plan/priceRangesTable.js";
import { describeRecoveryWithoutDr } from "../plan/recoveryText.js";
import { describeWaivers } from "../plan/safeguardsText.js";
import { type Caveat, essential } from "./answer.js";
import { DEPENDS_ON_PRICE } from "./planConclusion.js";
import type { StagedAnswer } from "./stagedAnswer.js";

/** Builds that answer. Its first line needs none of the searches that the table does. */
export function stagePriceRangesAnswer(
  plan: PlanSummary,
  findRanges: () => readonly PriceRange[],
  listWarnings: () => Caveat[],
): StagedAnswer {
  const getTables = lazily(() => [buildPriceRangesTable(plan, findRanges())]);
  const price = `${formatMoneyAmount(5000, plan.currency).replace(",", "")}/h`;
  return {
    opening: {
      conclusion: [...describeUncheckedRequirements(plan), DEPENDS_ON_PRICE],
      get tables() {
        return getTables();
      },
    },
    listFirstCaveats: () => [
      ...essential(describeTodaysAssumptions(plan), describeWaivers(plan.recommendation), describeIgnoredDesign(plan)),
      ...essential(describeRecoveryWithoutDr(plan)),
      ...listWarnings(),
      ...essential(
        say`Give yours with ${flag("--downtime-cost")}${forTerminal(` ${quoteShellWord(price)}`)}, or set targets with ${flag("--rto")} and ${flag("--rpo")}.`,
      ),
    ],
    laterCaveats: [],
  };
}
