import { checkAnswerAlone } from "./answerAlone.js";
import { checkApplicationPrice, checkBudgets, checkOneApplication } from "./applications.js";
import { checkBillTotal } from "./billTotal.js";
import { checkComparedDesigns } from "./comparedDesign.js";
import { checkDenyingWarnings } from "./denyingWarnings.js";
import { checkDowntimePrice } from "./downtimePrice.js";
import { checkExportedPlan, checkExportedTable } from "./exportedPlan.js";
import { checkFaultTables } from "./faultTable.js";
import { checkForcedChoice } from "./forcedChoice.js";
import { checkAddedHazards, checkStatedRates } from "./hazards.js";
import type { Law } from "./law.js";
import { checkLaxerTarget } from "./laxerTarget.js";
import { checkLossCurve } from "./lossCurve.js";
import { checkOtherLayouts, checkSpellings } from "./oneSystem.js";
import { checkCloseCall, checkRelaxations, checkSeed, checkSharedSearch, checkTicks } from "./planScreen.js";
import { checkForcedPurchase, checkPlatformRows, checkPricedPurchase } from "./purchaseSearch.js";
import { checkContainedDesigns, checkDeadServer, checkIdleStandbys, checkSiteLoss } from "./recovery.js";
import { checkExportedPurchase, checkSavedQuestion } from "./reopenedAnswer.js";
import { checkShortAnswer } from "./shortAnswer.js";
import { checkStatedChoice } from "./statedChoice.js";
import { checkTickedFigures } from "./tickedFigures.js";
import { checkUnusedInputs } from "./unusedInput.js";

/** The laws that every system of the corpus is held to, by what they say. */
export const LAWS: Readonly<Record<string, Law>> = {
  "a laxer target never costs more": checkLaxerTarget,
  "a total is the sum of its bill": checkBillTotal,
  "each figure in `answer` equals the one on the screen": checkShortAnswer,
  "run confirms an exported plan": checkExportedPlan,
  "exported hosts get the same size, verdicts and downtime again": checkExportedPurchase,
  "a table of faults passes only if each single fault does": checkFaultTables,
  "two spellings of one system get one answer": checkSpellings,
  "a row for another layout is the row of that layout": checkOtherLayouts,
  "a higher price of downtime never buys more downtime, the lost site included": checkDowntimePrice,
  "a table with one application gets the plan of the plain question": checkOneApplication,
  "a higher price never raises an application's downtime plus lost writes": checkApplicationPrice,
  "no plan adds more than its budget, and a larger one for the same targets never raises the total": checkBudgets,
  "the area below the loss curve is the expected loss": checkLossCurve,
  "no forced quote, storage or number of spares beats the free purchase": checkForcedPurchase,
  "a platform's row in a purchase equals the purchase for that platform alone": checkPlatformRows,
  "a price of downtime removes no spare from a purchase, and loses no target": checkPricedPurchase,
  "a design that is named in run has the figures of its row in compare": checkComparedDesigns,
  "the shared search chooses what the command does": checkSharedSearch,
  "what a plan says to relax works": checkRelaxations,
  "another seed gets the same plan": checkSeed,
  "run confirms each tick in a plan's table": checkTicks,
  "a ✓ never stands beside a figure over its target": checkTickedFigures,
  "no warning denies a target that is met": checkDenyingWarnings,
  "an input without effect can be left out": checkUnusedInputs,
  "a close call is the last resort": checkCloseCall,
  "a drill confirms the time for a dead server": checkDeadServer,
  "a drill confirms the time and the loss for a lost site": checkSiteLoss,
  "a dead server can use the place of recovery": checkIdleStandbys,
  "a design costs no less than one that it contains": checkContainedDesigns,
};

/** These apply to most systems, and ask a question of their own for each case. So each is checked on a sample of the systems. */
export const COSTLY_LAWS: Readonly<Record<string, Law>> = {
  "--format answer prints the `answer` of --json": checkAnswerAlone,
  "a saved question gives the answer that wrote it": checkSavedQuestion,
  "an exported plan passes its table of faults": checkExportedTable,
  "stating a value that a plan chose changes nothing": checkStatedChoice,
  "no forced choice beats the free search": checkForcedChoice,
  "stating the default of a failure rate changes no answer": checkStatedRates,
  "adding a hazard never lowers a total": checkAddedHazards,
};
