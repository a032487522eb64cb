import { alike } from "../input/document/keys.js";
import { parseRate } from "../input/units/rate.js";
import { groupBy } from "../kernel/collections.js";
import { placeText } from "../results/rows.js";
import type { SloResult } from "../results/slo.js";
import type { Place } from "../results/sweep.js";
import { ALLOWED_MISSES } from "../study/slo/estimateSlo.js";
import { formatProbability, formatTarget, selectDeciding } from "./sloFormat.js";

/** The SLO result at one point of a sweep. */
interface Point {
  readonly at: Place;
  readonly slo: SloResult;
}

/** With more combinations of the other varied parameters than this, the table is clearer than sentences. */
const MAX_SENTENCES = 6;

/**
 * Describes how often a team can deploy and still meet its SLO in 95% of windows, with one sentence for each
 * combination of the other varied parameters. Returns no sentences unless `changes.deploys` is varied and there is a
 * target.
 */
export function describeReleasePace(varied: readonly string[], points: readonly Point[]): string[] {
  const name = varied.find((one) => [alike("changes.deploys"), "deploys"].includes(alike(one)));
  if (name === undefined) return [];
  const withTarget = points.filter(({ slo }) => slo.target !== null);
  const groups = groupBy(withTarget, ({ at: { [name]: _, ...others } }) => placeText(others));
  if (groups.size > MAX_SENTENCES) return [];
  return [...groups].map(([others, group]) => {
    const sentence = describeGroup(name, group);
    return others === "" ? sentence[0]!.toUpperCase() + sentence.slice(1) : `With ${others}: ${sentence}`;
  });
}

function describeGroup(name: string, group: readonly Point[]): string {
  const sorted = group.toSorted((a, b) => readRate(a.at[name]!) - readRate(b.at[name]!));
  const miss = ({ slo }: Point) => selectDeciding(slo).intervals.missProbability!;
  const failing = sorted.findIndex((point) => miss(point).mean! > ALLOWED_MISSES);
  const [allowed, tooMany] = failing < 0 ? [sorted.at(-1), undefined] : [sorted[failing - 1], sorted[failing]];
  const { target, inProduction } = sorted[0]!.slo;
  const goal = `${formatTarget(target!)} in ${100 * (1 - ALLOWED_MISSES)}% of windows${inProduction ? " in production" : ""}`;
  const missedAt = (point: Point) => `at ${point.at[name]} it is missed in ${formatProbability(miss(point))}`;
  if (!allowed) return `no deploy rate tried keeps ${goal}; even ${missedAt(tooMany!)}.`;
  if (!tooMany) return `every deploy rate tried keeps ${goal}; even ${missedAt(allowed)}.`;
  const caution = miss(allowed).high > ALLOWED_MISSES ? " (borderline)" : "";
  return `you can deploy up to ${allowed.at[name]}${caution} and keep ${goal}; ${missedAt(tooMany)}.`;
}

function readRate(text: string): number {
  const parsed = parseRate(text);
  return "value" in parsed ? parsed.value : Number.parseFloat(text);
}
