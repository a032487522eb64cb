import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { formatDuration } from "../input/units/duration.js";
import { formatFewObservations } from "./evidence.js";
import { findStaleCopy, formatStaleCopy } from "./loss/schedule.js";
import type { Held, OfClass, RpoResult, RtoResult } from "./results.js";
import type { Compliance } from "./verdict.js";
import { absentText, mostly, span } from "./words.js";

/** The wording of the rows for an RTO or RPO. */
export interface Told {
  readonly name: string;
  /** The suffix after each time. */
  readonly until: string;
  /** The text for an unknown result. */
  readonly unknown: string;
  /** What one value of an empirical distribution is called. Default: "drill". */
  readonly observation?: string;
}

/** Builds the rows for an RTO or RPO: one row, or one per stated class. */
export function rowsOfTimes(result: RtoResult | RpoResult | null, compliance: Compliance, told: Told): Held[] {
  if (!result) return [];
  const { objective, byClass, verdict } = result;
  const row = (one: Judged, seconds: number, wording: typeof ALONE): Pick<Held, "asked" | "got"> => {
    const stale = typeof compliance === "number" && findStaleCopy({ objective: seconds, causes: one.causes ?? {} });
    if (stale) return { asked: `at most ${formatDuration(seconds)}`, got: formatStaleCopy(stale) };
    const got =
      keptText(one, compliance, told.unknown, wording) + formatFewObservations(one.fewObservations, told.observation);
    return { asked: mostly(`${formatDuration(seconds)}${told.until}`, compliance), got };
  };
  if (objective !== null) return [{ name: told.name, ...row(result, objective, ALONE), verdict }];
  const classes = Object.entries(byClass ?? {}) as [DisruptionClass, OfClass][];
  return classes.map(([of, one]) => ({
    name: `${told.name} ${of}`,
    ...row(one, one.objective, AMONG_OTHERS),
    ...(!one.inModel && { got: absentText(of) }),
    verdict: one.verdict,
  }));
}

/** Rows per class use shorter wording. */
const ALONE = { never: "no incident that loses more, by the assumptions", years: "of years without a violation" };
const AMONG_OTHERS: typeof ALONE = { never: "no loss, by the assumptions", years: "of years" };

type Judged = Pick<RtoResult, "yearWithout" | "kept" | "least" | "fewObservations"> &
  Partial<Pick<RpoResult, "causes">>;

function keptText(
  { yearWithout, kept, least, causes = {} }: Judged,
  compliance: Compliance,
  unknown: string,
  { never, years }: typeof ALONE,
): string {
  if (yearWithout.low === 1 && kept.low === (kept.mean ?? kept.low)) {
    // A loss within the RPO is still reported.
    const most = Math.max(0, ...Object.values(causes).map(({ longest }) => longest ?? 0));
    return most > 0 ? `at most ${formatDuration(most)} lost` : never;
  }
  const isByYears = typeof compliance !== "number";
  const share = span(isByYears ? yearWithout : kept);
  if (share === undefined) return unknown;
  return isByYears ? `${share} ${years}` : `${share}${least === undefined ? "" : ` (${least})`}`;
}
