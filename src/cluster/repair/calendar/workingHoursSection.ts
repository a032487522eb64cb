import { z } from "zod";
import type { ValidationFinding } from "../../../input/diagnostics/inputProblem.js";
import { durationSchema, strictObjectSchema } from "../../../input/document/quantityFieldSchemas.js";
import { forTerminal, say, toTypedText } from "../../../input/format/messages/message.js";
import { DAY } from "../../../input/units/timeConstants.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { defineScenarioSection } from "../../scenarioSection.js";
import {
  costWindowCoversPartOfWeek,
  type DowntimeCostProfile,
  type DowntimeCostScenarioFields,
} from "../../workload/downtimeCostProfile.js";
import { type CrewRepairSpecFields, listRepairsNeedingCrew, warnIfNoCrewNeeded } from "../repairsNeedingCrew.js";

/** When repair crews work. */
export interface CrewCalendarSpec {
  /** The number of consecutive working days per week, and the seconds of work in each. */
  readonly days: number;
  readonly hours: number;
  /** The probability that a working day is a holiday. */
  readonly holiday: number;
  /** True if the time of day matters even when nothing has failed. The week then starts on a Monday and never stops. */
  readonly runsAlways?: boolean;
  /** How the price of downtime varies; absent if it is the same throughout the week. */
  readonly prices?: DowntimeCostProfile;
}

const WEEKS_A_YEAR = 365.25 / 7;

const schema = strictObjectSchema({
  days: z.int().min(1).max(7).optional().describe("Working days per week. Default: {workingHours.days}."),
  hours: durationSchema.optional().describe("Length of a working day. Default: {workingHours.hours}."),
  holidays: z
    .int()
    .min(0)
    .max(100)
    .optional()
    .describe("Holidays per year that fall on working days. Default: {workingHours.holidays}."),
}).describe(
  "The working hours of repair crews. Repairs pause at night, on weekends and on holidays, unless the repair contract is 24/7. Optional.",
);

const NIGHTS_WARNING = say`the exact solver treats nights and weekends as ending at random times, so one repair may wait through several of them${forTerminal(". Use hasim run to simulate the real calendar")}`;

type SpecFields = { readonly workingHours?: CrewCalendarSpec | undefined };
type Document = DowntimeCostScenarioFields & {
  readonly workingHours?: z.output<typeof schema> | undefined;
  readonly objectives?: { readonly hours?: unknown; readonly days?: unknown } | undefined;
};

/** The `workingHours:` section of a scenario. */
export const workingHoursSection = defineScenarioSection({
  schema,
  spec({ workingHours: raw, objectives, downtimeCost }: Document, { defaults }): CrewCalendarSpec | undefined {
    if (raw === undefined) return undefined;
    const preset = (field: string) => `workingHours.${field}`;
    const days = raw.days ?? defaults.count(preset("days"));
    const holidays = raw.holidays ?? defaults.count(preset("holidays"));
    return {
      days,
      hours: raw.hours ?? defaults.seconds(preset("hours")),
      holiday: Math.min(1, holidays / (days * WEEKS_A_YEAR)),
      ...((objectives?.hours !== undefined || objectives?.days !== undefined) && { runsAlways: true }),
      ...(downtimeCost?.profile?.windows.some(costWindowCoversPartOfWeek) && { prices: downtimeCost.profile }),
    };
  },
  findings({ workingHours: raw }: Document): ValidationFinding[] {
    const { hours, days, holidays = 0 } = raw ?? {};
    const path = ["workingHours", "hours"];
    if (hours === 0) return [{ path, message: "must be greater than 0", example: "8h" }];
    if (hours !== undefined && hours > DAY) return [{ path, message: "must be at most 24h", example: "8h" }];
    if (days !== undefined && holidays >= days * WEEKS_A_YEAR)
      return [{ path: ["workingHours", "holidays"], message: "is so high that no working day remains" }];
    return [];
  },
  /** In a Markov chain, nights and weekends end at random times. */
  warnings(spec: SpecFields & CrewRepairSpecFields, { isSolved }) {
    if (!spec.workingHours) return [];
    if (!listRepairsNeedingCrew(spec).every(({ aroundTheClock }) => aroundTheClock))
      return isSolved ? [{ code: "nights-solved-as-random", ...toTypedText(NIGHTS_WARNING) }] : [];
    const text =
      "workingHours has no effect, because repairs are done around the clock. Remove it, or choose a repairContract that covers working hours only";
    return listRepairsNeedingCrew(spec).length > 0
      ? [{ code: "hours-not-kept", text }]
      : warnIfNoCrewNeeded(spec, "workingHours");
  },
  /** The longest break that a repair may have to wait through at least once. */
  delays: ({ workingHours: spec }: SpecFields) => (spec ? [deterministic({ value: (8 - spec.days) * DAY })] : []),
});
