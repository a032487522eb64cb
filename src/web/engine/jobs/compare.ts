import type { DividedQuestion } from "../../../api/ask/askedQuestion.js";
import { readCompareRequest } from "../../../api/ask/comparedDesigns.js";
import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import { type CompareRequest, compareJob } from "../../../jobs/compare.js";
import { parseMethodOptions } from "../../../jobs/question/methodOptions.js";
import { addSurvival } from "../../../jobs/survive.js";
import { formatPurchaseName } from "../../../report/comparison/comparedDesigns.js";
import { withShownName } from "../../../report/comparison/shownDesigns.js";
import type { DesignSplitBrain } from "../../../results/comparisonResultSchema.js";
import { listComparedDesigns } from "../../../results/comparisonRows.js";
import { parseAndNormalizeScenario } from "../../../scenario/parseNormalizedDocument.js";
import { findScenarioSource } from "../../../scenario/parseScenario.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import type { ComparisonExtent } from "../../../study/compare/comparisonExtent.js";
import { toPlainScenario } from "../parseScenarioText.js";
import { answerView } from "../question/blameFields.js";
import { displayAnswer, type JobAnswer, listNamedFields, reproduceView } from "./jobAnswer.js";

/** A cluster of a comparison, which can be played. */
export interface ComparedCluster {
  readonly name: string;
  /** Its name without the number of copies. Default: `name`. */
  readonly design?: string;
  readonly scenario: string;
  /** How many of it the design has. Default: 1. */
  readonly copies?: number;
  readonly splitBrain?: DesignSplitBrain | undefined;
  /** The time of "A server fails", in seconds. */
  readonly serverTime?: number | null | undefined;
}

export interface ComparisonAnswer extends JobAnswer {
  /** Stacks are left out. */
  readonly clusters: readonly ComparedCluster[];
}

/** Writes one of the compared designs as a scenario. The user's own come first, and may decline a safeguard. */
function writeContender({ split }: DividedQuestion, { contenders }: CompareRequest, index: number): string {
  const own = split.sections[index] ?? (index === 0 && split.subject === "design" ? split.text : "{}");
  const { document } = findScenarioSource(contenders[index]!.scenario)!;
  return serializeScenario(
    toPlainScenario({ ...parseAndNormalizeScenario(own, "", loadPresetCatalog()), data: document }),
    own,
  );
}

/**
 * Answers as `hasim compare` does.
 * @param extent "all" adds what only the report shows.
 * @param readClockMs returns the time that counts toward `simulation.maxTime`. Default: no time passes.
 * @throws InputError
 */
export const answerComparison = (
  text: string,
  view: "architectures" | "designs",
  extent: ComparisonExtent,
  readClockMs: () => number = () => 0,
): ComparisonAnswer =>
  answerView(text, view, (question) => {
    const request = readCompareRequest(question, extent);
    const method = parseMethodOptions(question.flags, { readClockMs });
    const outcome = compareJob(request, method, extent);
    const result = extent === "all" ? addSurvival(outcome.result, request) : outcome.result;
    const clusters = listComparedDesigns(result)
      .filter(({ services }) => !services)
      .map((design) => {
        const { copies, splitBrain, recovery } = design.purchase;
        return {
          name: formatPurchaseName(design),
          design: withShownName(design).name,
          scenario: writeContender(question, request, design.purchase.design),
          copies,
          splitBrain,
          serverTime: recovery?.serverFailure?.recoveryTime,
        };
      });
    return { ...displayAnswer({ ...outcome, result }, listNamedFields(view)), ...reproduceView(text, view), clusters };
  });
