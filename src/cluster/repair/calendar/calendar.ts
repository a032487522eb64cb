import { DAY } from "../../../input/units/time.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { Cluster } from "../../cluster.js";
import type { ClusterPart } from "../../clusterPart.js";
import { listWeeklySpans } from "../../demands/priceProfile.js";
import { keepsHours } from "../../node/fault.js";
import { Role } from "../../vocabulary.js";
import type { CalendarSpec } from "./calendarSection.js";

/**
 * The seconds by which crews stay late, so that a repair that takes exactly the rest of the day finishes that day
 * despite rounding.
 */
const LAST_MOMENT = 0.01;

/** Returns whether any repair in the cluster waits for working hours. */
export const usesCalendar = ({ plant, faults }: Cluster): boolean =>
  plant.workingHours !== undefined && faults.some(keepsHours);

/**
 * The working week of the repair crews. It runs only while something needs repair: a failure is equally likely at any
 * time of the week, and from then on all repairs share the same nights and weekends. If a repaired component may fail
 * again soon, it runs for another week.
 */
export const calendar: ClusterPart = {
  name: "calendar",
  build(cluster) {
    const { plant, parts } = cluster;
    const { workingHours: spec } = plant;
    if (!spec || !usesCalendar(cluster)) return undefined;
    const phases = listWeekPhases(spec);
    const turns = turnsOf(phases);
    const runsOn = parts.some(({ mode }) => mode.repeats) ? spec.days : 0;
    return {
      /**
       * "turn" is 0 while the calendar is stopped, otherwise 1 + the phase of the week. "more" is how many working days
       * it keeps running after the last repair.
       */
      groups: [{ name: "week", size: 1, fields: { turn: "value", more: "value" } }],
      activities: { weekTurns: { of: "week" } },
      choices: { weekday: { of: "week" }, holiday: { of: "week" } },
      bind(bench) {
        const now = bench.view("week", "turn");
        const more = bench.view("week", "more");
        const busy = bench.view("pool", "busy");
        const clock = bench.activity("weekTurns");
        const weekday = bench.choice("weekday");
        const holiday = bench.choice("holiday");
        const pace = () => (now[0] === 0 || phases[now[0]! - 1]!.isWorking ? 1 : 0);
        // The hour still matters while an outage goes on after its repair, if its price depends on the hour.
        const isPricedOutage = () =>
          spec.prices !== undefined && (bench.nodes.slotsIn[Role.ACTIVE]! < plant.slots || bench.work.halted[0]! > 0);
        const turnTo = (turn: number, law: Law) => {
          const before = pace();
          now[0] = 1 + turn;
          clock.start(0, law);
          if (pace() !== before) bench.signals.paceTurned(pace());
        };
        return {
          answers: { pace },
          hears: {
            begin() {
              if (spec.runsAlways) turnTo(0, turns.whole[0]!);
            },
            settled() {
              if (spec.runsAlways) return;
              const isWanted = busy.some((crews) => crews > 0) || (now[0]! > 0 && isPricedOutage());
              if (isWanted) more[0] = runsOn;
              if ((isWanted || more[0]! > 0) === now[0]! > 0) return;
              if (!isWanted) {
                clock.cancel(0);
                now[0] = 0;
                return;
              }
              const turn = weekday(0, turns.weights);
              turnTo(turn, turns.rest[turn]!);
            },
          },
          ends: {
            weekTurns() {
              const { next: choices } = phases[now[0]! - 1]!;
              const isNewDay = choices.length > 1;
              if (isNewDay && more[0]! > 0) more[0]!--;
              const next = choices[isNewDay ? holiday(0, [1 - spec.holiday, spec.holiday]) : 0]!;
              turnTo(next, turns.whole[next]!);
            },
          },
        };
      },
    };
  },
};

/** A span of the week in which neither the speed of repairs nor the price of downtime changes. */
interface WeekPhase {
  /** Seconds since the start of work on Monday, and duration in seconds. */
  readonly from: number;
  readonly length: number;
  readonly isWorking: boolean;
  /** Probability that a given week has this phase: a working day and the holiday in its place exclude each other. */
  readonly probability: number;
  /** The index of the next phase. Before a new day there are two: that of the working day and that of the holiday. */
  readonly next: readonly number[];
}

/** Seconds within which a change of price is taken to coincide with the start or end of work. */
const SAME_MOMENT = 1;

/** Lists for each working day its working hours, the holiday that may replace them, and the time until the next working day. */
export function listWeekPhases({ days, hours, holiday, prices }: CalendarSpec): WeekPhase[] {
  const changes = [...new Set(prices?.windows.flatMap(listWeeklySpans).flat())].sort((a, b) => a - b);
  const split = (from: number, length: number) => {
    const inside = changes.map((at) => at - from).filter((at) => at > SAME_MOMENT && at < length - SAME_MOMENT);
    return [0, ...inside].map((at, i) => ({ from: from + at, length: (inside[i] ?? length) - at }));
  };
  const spans = Array.from({ length: days }, (_, day) => {
    const between = DAY - hours + (day === days - 1 ? (7 - days) * DAY : 0);
    const later = Math.min(LAST_MOMENT, between / 2);
    const open = split(day * DAY, hours + later);
    return [open, open, split(day * DAY + hours + later, between - later)];
  }).flat();
  const firstPhase = (span: number): number => spans.slice(0, span % spans.length).flat().length;
  const probabilities = [1 - holiday, holiday, 1];
  return spans.flatMap((pieces, span) => {
    const kind = span % probabilities.length;
    const following = [[span + 2], [span + 1], [span + 1, span + 2]][kind]!;
    return pieces.map((piece, i) => ({
      ...piece,
      isWorking: kind === 0,
      probability: probabilities[kind]!,
      next: i + 1 < pieces.length ? [firstPhase(span) + i + 1] : following.map(firstPhase),
    }));
  });
}

/**
 * Returns for each phase of the week the probability that a random moment falls in it, its full duration, and its
 * remaining duration from such a moment.
 */
function turnsOf(phases: readonly WeekPhase[]) {
  return {
    weights: phases.map(({ length, probability }) => (length * probability) / (7 * DAY)),
    whole: phases.map(({ length }) => (length > 0 ? deterministic({ value: length }) : immediate())),
    rest: phases.map(({ length }) => (length > 0 ? uniform({ from: 0, to: length }) : immediate())),
  };
}
