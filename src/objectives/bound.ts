import type { Interval } from "../kernel/statistics/interval.js";
import type { Answer, Figures, Judged, Known, Miss } from "./objective.js";
import type { Held, Verdict } from "./results.js";
import { atMost } from "./verdict.js";

/** What an objective comes to, in words: as a row, and in a sentence on what misses it, or on what keeps it. */
interface Told {
  readonly asked: string;
  readonly got: string;
  readonly miss: string;
  readonly reason?: string;
}

/** A limit on one figure. */
interface Bound {
  readonly name: string;
  /** The less, the better. */
  figure(figures: Figures): Interval;
  /** Where more is asked by a larger value: from it to what is allowed of the figure, and back. */
  turned?(value: number): number;
  told(value: number, figure: Interval): Told;
  /** What would be asked if it gave: "an availability of 99.5 %". */
  eased(value: number): string;
}

/** An objective that limits one figure: answers and plans judge it alike, and it gives as far as the best there is. */
export function bound({ name, figure, turned = (value) => value, told, eased }: Bound) {
  const judged = (value: number, figures: Figures) => {
    const found = figure(figures);
    return oneFigure(name, atMost(found, turned(value)), () => told(value, found));
  };
  return {
    held: (value: number, answer: Answer): Held[] => judged(value, answer).held(),
    by: "figures",
    judge: (value: number, { figures }: Known): Judged => judged(value, figures),
    gives: { to: "reach", reach: ({ figures }: Known): number => figure(figures).high, turned, text: eased },
  } as const;
}

/** One figure held against one value. */
export function oneFigure(name: string, verdict: Verdict, told: () => Told): Judged {
  return {
    verdict,
    misses: verdict === "met" ? [] : [missOf(told().miss, verdict)],
    held() {
      const { asked, got } = told();
      return [{ name, asked, got, verdict }];
    },
    reasons: () => [told().reason ?? []].flat(),
  };
}

export const missOf = (text: string, verdict: Verdict): Miss =>
  verdict === "missed" ? { text } : { text: `${text}: too close to tell`, unclear: true };
