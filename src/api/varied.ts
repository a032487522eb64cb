import { atBothEnds, worstOf } from "../input/presets/presetEnds.js";
import type { Catalogue } from "../input/presets/presets.js";
import { assumptionsOf, type Question } from "../study/answer.js";
import type { Varied } from "../study/inputUncertainty.js";
import { loadCatalogue } from "./catalogue.js";
import { requireValid } from "./inputProblems.js";
import { questionIn, type Understood } from "./question.js";

/**
 * Creates variants of a query with its presets at the ends of their ranges: all at their best, all at their worst, and
 * each alone at its worst.
 */
export function varied(question: Question, read: Understood): Varied {
  const uncertain = uncertainOf(question);
  const catalogue = loadCatalogue();
  const { good, bad } = atBothEnds(catalogue, uncertain);
  const withPresets = (presets: Catalogue) => questionIn(requireValid(read.withPresets(presets)));
  return {
    asked: question,
    ends: uncertain.length === 0 ? null : { good: withPresets(good), bad: withPresets(bad) },
    worse: uncertain.map((one) => ({
      what: one.what,
      value: one.value,
      worst: worstOf(one),
      contender: () => withPresets(atBothEnds(catalogue, [one]).bad),
    })),
  };
}

/** Lists the presets in use that have a range, except prices, which do not affect downtime. */
const uncertainOf = ({ scenario, design }: Question) =>
  assumptionsOf(scenario, design).filter(({ low, preset }) => low !== undefined && !isMoney(preset));

const isMoney = (preset: string): boolean => /^prices\.|\.price$/.test(preset);
