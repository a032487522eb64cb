import { z } from "zod";
import { availabilityShare, dayHours } from "../input/document/fields.js";
import { share } from "../input/format/numbers.js";
import { counted } from "../input/format/said.js";
import { type DayHours, formatDayHours } from "../input/units/dayHours.js";
import { formatShare } from "../input/units/share.js";
import { DAY } from "../input/units/time.js";
import { complement, exactly } from "../kernel/statistics/estimates.js";
import { bound } from "./bound.js";
import { formatFewObservations, weighUnavailability } from "./evidence.js";
import { type Answer, type Common, type Judged, type Known, NEAR, type Objective } from "./objective.js";
import { NOT_FOLLOWED, span } from "./words.js";

const BOUND = bound({
  name: "availability",
  figure: ({ perService }) => perService.unavailability,
  turned: (up) => 1 - up,
  told(least, unavailability) {
    const up = complement(unavailability);
    const [got, asked] = [up, exactly(least)].map(share);
    return {
      asked: formatShare(least),
      got: span(up) ?? "not known",
      miss: `available ${got} of the time, ${asked} is asked`,
      reason: `it is available ${got} of the time; ${asked} is asked`,
    };
  },
  eased: (up) => `an availability of ${share(exactly(up))}`,
});

/** The availability objective: the minimum fraction of time up, over all hours or within service hours. */
export const availability = {
  label: "the availability",
  fields: {
    availability: availabilityShare
      .optional()
      .describe("Minimum long-run share of time up: 99.95%, four nines, or the downtime allowed, 43 min/month."),
    hours: dayHours
      .optional()
      .describe(
        "Hours of a day in which it has to be up: 08:00-20:00. An outage at night does not count for availability.",
      ),
    days: z.int().min(1).max(7).optional().describe("Days of a week on which it has to be up, from Monday on."),
  },
  flags: {
    availability: "objective: 99.95%",
    hours: "the availability is asked for in these hours: 08:00-20:00",
    days: "and on so many days of a week, from Monday on: 5",
  },
  ofOneCluster: ["hours", "days"],
  impossible: (least) =>
    least === 1 ? { message: '"100%" is more than anything can promise', example: "99.99%" } : undefined,
  ...BOUND,
  judge(least: number, known: Known): Judged {
    const { figures, scenario } = known;
    const { estimate, fewObservations } = weighUnavailability(
      figures.perService.unavailability,
      1 - least,
      scenario.spec,
    );
    const perService = { ...figures.perService, unavailability: estimate };
    const judged = BOUND.judge(least, { ...known, figures: { ...figures, perService } });
    if (!fewObservations) return judged;
    const text = `available ${span(complement(estimate))} of the time${formatFewObservations(fewObservations, "measurement")}`;
    return { ...judged, misses: [{ text, unclear: true }] };
  },
  held(least: number, { perService, figures, inputs }: Answer, asked: Common & Hours, spec: object) {
    const hours = serviceHoursOf(asked);
    const computed = (hours && figures.availabilityInHours) ?? complement(perService.unavailability);
    const { estimate, verdict, fewObservations } = weighUnavailability(complement(computed), 1 - least, inputs ?? spec);
    const up = fewObservations ? complement(estimate) : computed;
    return [
      {
        name: "availability",
        asked: `${formatShare(least)}${hours ? ` (${hoursText(hours)})` : ""}`,
        got: (span(up) ?? (hours ? NOT_FOLLOWED : "not known")) + formatFewObservations(fewObservations, "measurement"),
        verdict,
      },
    ];
  },
  limits: (least) => [
    {
      zone: NEAR.time * (1 - least),
      unseen: ({ down }) => down,
      beyond: ({ down }) => down - (1 - least),
    },
  ],
} satisfies Objective<number>;

type Hours = {
  readonly hours?: DayHours | undefined;
  readonly days?: number | undefined;
};

/** The hours in which a service must be up, on the first `days` days of each week from Monday. */
export interface ServiceHours {
  readonly hours: DayHours;
  readonly days: number;
}

const WHOLE_DAY: DayHours = { from: 0, to: DAY };

/** Returns the service hours that the objectives specify; undefined if the service must always be up. */
export const serviceHoursOf = ({ hours, days }: Hours): ServiceHours | undefined =>
  hours || days ? { hours: hours ?? WHOLE_DAY, days: days ?? 7 } : undefined;

const hoursText = ({ hours, days }: ServiceHours): string =>
  `${formatDayHours(hours)}, ${days === 7 ? "every day" : `${counted(days, "day")} a week`}`;
