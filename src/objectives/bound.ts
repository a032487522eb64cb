import type { Interval } from "../kernel/statistics/interval.js";
import type { Answer, Figures, Judged, Known, Miss } from "./objective.js";
import type { Held, Verdict } from "./results.js";
import { atMost } from "./verdict.js";

/** The texts for an objective's outcome: the cells of its row, and sentences for missing and for meeting it. */
interface Told {
  readonly asked: string;
  readonly got: string;
  readonly miss: string;
  readonly reason?: string;
}

/** An objective that is an upper limit on one metric. */
interface Bound {
  readonly name: string;
  /** Selects the metric; lower is better. */
  figure(figures: Figures): Interval;
  /** If a larger target is stricter, converts between the target and the limit on the metric, in both directions. */
  turned?(value: number): number;
  told(value: number, figure: Interval): Told;
  /** Describes a relaxed target: "an availability of 99.5 %". */
  eased(value: number): string;
}

/**
 * Defines an objective that limits one metric. Results and plans judge it the same way, and it relaxes to the best
 * attainable value.
 */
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

/** Builds the assessment of one metric against one target. Its texts are produced on demand. */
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

/** Creates the shortfall for a verdict other than "met", marking an inconclusive one as such. */
export const missOf = (text: string, verdict: Verdict): Miss =>
  verdict === "missed" ? { text } : { text: `${text}: too close to tell`, unclear: true };
