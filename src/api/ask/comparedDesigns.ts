import type { CompareRequest } from "../../jobs/compare.js";
import { createCompareRequest } from "../../jobs/question/compareRequest.js";
import { openSectionDesigns } from "../../jobs/question/sectionDesigns.js";
import type { StatedScenario } from "../../jobs/question/statedScenario.js";
import { findProduct } from "../../platforms/products.js";
import type { ComparisonExtent } from "../../study/compare/comparisonExtent.js";
import { loadPresetCatalog } from "../presetCatalog.js";
import { type DividedQuestion, listOverrides, toStatedScenario } from "./askedQuestion.js";

/**
 * Builds the designs that a question compares.
 * @throws InputError
 */
export function readCompareRequest(
  question: DividedQuestion,
  extent: ComparisonExtent,
  scenario: StatedScenario = toStatedScenario(question, question.split.text),
): CompareRequest {
  const { flags, split } = question;
  return createCompareRequest({
    scenarios:
      split.sections.length > 0
        ? openSectionDesigns(split.sections, String(flags.scenario), loadPresetCatalog())
        : [scenario],
    overrides: listOverrides(question),
    services: flags.services,
    peak: flags.peak,
    extent,
    choosePlatform: (name) => findProduct(name)?.name,
  });
}
