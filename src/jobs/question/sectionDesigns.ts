import type { PresetCatalog } from "../../input/presets/catalog.js";
import { applyQuestion, isOptionOfRun } from "../../scenario/question/applyQuestion.js";
import type { StatedScenario } from "./statedScenario.js";

/**
 * Opens the designs under `run` or `compare.designs` of a file. There must be at least one.
 * @throws InputError
 */
export function openSectionDesigns(
  sections: readonly string[],
  file: string,
  catalog: PresetCatalog,
): [StatedScenario, ...StatedScenario[]] {
  const [first, ...others] = sections.map((section): StatedScenario => {
    const { text, overrides: own } = applyQuestion(section, file, "run", {}, isOptionOfRun);
    return { file, read: (_, overrides) => ({ text, fileName: file, catalog, overrides: { ...own, ...overrides } }) };
  });
  return [first!, ...others];
}
