import type { ClusterSpec } from "../cluster/spec.js";
import { formatDuration } from "../input/units/duration.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { missOf } from "./bound.js";
import { NEAR, type Objective } from "./objective.js";
import type { Held } from "./results.js";
import { atLeast, ofAll, shareAsked } from "./verdict.js";
import { mostly, span } from "./words.js";

/**
 * The deadline objective: `batch:` work must finish, and `stream:` work must catch up, on time in the required fraction
 * of years.
 */
export const deadline = {
  label: "the deadline",
  elsewhere: ({ spec: { batch, stream } }) => (batch || stream?.caughtUp !== undefined ? true : undefined),
  held: (_, { figures }, { compliance }, spec) => workDone(spec, figures, shareAsked(compliance)),

  by: "years",
  judge(_, { scenario: { spec }, work, looks }, { compliance }) {
    let held: Held[] = [];
    for (let look = 0; look < looks; look++) {
      held = workDone(spec, work(look), shareAsked(compliance));
      if (held.every(({ verdict }) => verdict !== "undecided")) break;
    }
    const told = ({ asked, got }: Held) => `work is in time in ${got}; ${asked} is asked`;
    const late = held.filter(({ verdict }) => verdict !== "met").map((one) => missOf(told(one), one.verdict));
    const untold = missOf("nobody keeps account of work where several share spares", "undecided");
    return {
      verdict: held.length === 0 ? "undecided" : ofAll(held.map(({ verdict }) => verdict)),
      misses: held.length === 0 ? [untold] : late,
      held: () => held,
      reasons: () => held.map(told),
      isSimulated: true,
    };
  },
  gives: { to: "drop", text: "more time for the work" },
  limits: (_, { compliance }) => [
    {
      zone: NEAR.years,
      unseen: ({ year }) => year,
      ofWork: true,
      beyond: ({ inTime }) => shareAsked(compliance) - inTime(),
    },
  ],
} satisfies Objective<true>;

/** Returns a row for each deadline of the workload; none if work is not tracked. */
function workDone(
  { stream, batch }: Pick<ClusterSpec, "stream" | "batch">,
  { caughtUpYears, deadlineYears }: Readonly<Record<string, Interval>>,
  years: number,
): Held[] {
  const judged = (name: string, asked: string, inTime: Interval | undefined): Held[] => {
    if (inTime === undefined) return [];
    const got = span(inTime);
    return [
      {
        name,
        asked: mostly(asked, { years }),
        got: got === undefined ? "not known: simulate (hasim run)" : `${got} of years`,
        verdict: atLeast(inTime.mean === null && inTime.high > 1 ? { ...inTime, high: 1 } : inTime, years),
      },
    ];
  };
  return [
    ...(stream?.caughtUp === undefined
      ? []
      : judged("caught up", `within ${formatDuration(stream.caughtUp)}`, caughtUpYears)),
    ...(batch ? judged("deadline", `done ${formatDuration(batch.deadline)} after it begins`, deadlineYears) : []),
  ];
}
