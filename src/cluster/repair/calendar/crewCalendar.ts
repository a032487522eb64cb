import { DAY } from "../../../input/units/timeConstants.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { ClusterMechanism } from "../../clusterMechanism.js";
import type { CompiledCluster } from "../../compiledCluster.js";
import { repairWaitsForWorkingHours } from "../../node/faultDefinitions.js";
import { NodeRole } from "../../nodeRolesAndEventKinds.js";
import { listCostWindowWeeklySpans } from "../../workload/downtimeCostProfile.js";
import type { CrewCalendarSpec } from "./workingHoursSection.js";

/**
 * The seconds by which crews stay late, so that a repair that takes exactly the rest of the day finishes that day
 * despite rounding.
 */
const END_OF_DAY_GRACE = 0.01;

/** Returns whether any repair in the cluster waits for working hours. */
export const usesCrewCalendar = ({ config, faults }: CompiledCluster): boolean =>
  config.workingHours !== undefined && faults.some(repairWaitsForWorkingHours);

/**
 * The working week of the repair crews. It runs only while something needs repair: a failure is equally likely at any
 * time of the week, and from then on all repairs share the same nights and weekends. If a repaired component may fail
 * again soon, it runs for another week.
 */
export const crewCalendarMechanism: ClusterMechanism = {
  name: "calendar",
  build(cluster) {
    const { config, components } = cluster;
    const { workingHours: spec } = config;
    if (!spec || !usesCrewCalendar(cluster)) return undefined;
    const phases = listCrewWorkweekPhases(spec);
    const times = buildPhaseTimes(phases);
    const extraDays = components.some(({ mode }) => mode.repeats) ? spec.days : 0;
    return {
      /**
       * "turn" is 0 while the calendar is stopped, otherwise 1 + the phase of the week. "more" is how many working days
       * it keeps running after the last repair.
       */
      groups: [{ name: "week", size: 1, fields: { turn: "value", more: "value" } }],
      activities: { weekTurns: { of: "week" } },
      choices: { weekday: { of: "week" }, holiday: { of: "week" } },
      bind(context) {
        const now = context.view("week", "turn");
        const daysLeft = context.view("week", "more");
        const busy = context.view("pool", "busy");
        const clock = context.activity("weekTurns");
        const weekday = context.choice("weekday");
        const holiday = context.choice("holiday");
        const crewSpeed = () => (now[0] === 0 || phases[now[0]! - 1]!.isWorking ? 1 : 0);
        // The hour still matters while an outage goes on after its repair, if its price depends on the hour.
        const isPricedOutage = () =>
          spec.prices !== undefined &&
          (context.nodes.slotsByRole[NodeRole.ACTIVE]! < config.slots || context.work.halted[0]! > 0);
        const enterPhase = (phase: number, distribution: Distribution) => {
          const before = crewSpeed();
          now[0] = 1 + phase;
          clock.start(0, distribution);
          if (crewSpeed() !== before) context.signals.crewSpeedChanged(crewSpeed());
        };
        return {
          onGate: { crewSpeed },
          onSignal: {
            begin() {
              if (spec.runsAlways) enterPhase(0, times.full[0]!);
            },
            settled() {
              if (spec.runsAlways) return;
              const isNeeded = busy.some((crews) => crews > 0) || (now[0]! > 0 && isPricedOutage());
              if (isNeeded) daysLeft[0] = extraDays;
              if ((isNeeded || daysLeft[0]! > 0) === now[0]! > 0) return;
              if (!isNeeded) {
                clock.cancel(0);
                now[0] = 0;
                return;
              }
              const phase = weekday(0, times.weights);
              enterPhase(phase, times.residual[phase]!);
            },
          },
          onComplete: {
            weekTurns() {
              const { next: choices } = phases[now[0]! - 1]!;
              const isNewDay = choices.length > 1;
              if (isNewDay && daysLeft[0]! > 0) daysLeft[0]!--;
              const next = choices[isNewDay ? holiday(0, [1 - spec.holiday, spec.holiday]) : 0]!;
              enterPhase(next, times.full[next]!);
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

/**
 * Lists for each working day its working hours, the holiday that may replace them, and the time until the next working
 * day.
 */
export function listCrewWorkweekPhases({ days, hours, holiday, prices }: CrewCalendarSpec): WeekPhase[] {
  const changes = [...new Set(prices?.windows.flatMap(listCostWindowWeeklySpans).flat())].sort((a, b) => a - b);
  const split = (from: number, length: number) => {
    const inside = changes.map((at) => at - from).filter((at) => at > SAME_MOMENT && at < length - SAME_MOMENT);
    return [0, ...inside].map((at, i) => ({ from: from + at, length: (inside[i] ?? length) - at }));
  };
  const spans = Array.from({ length: days }, (_, day) => {
    const between = DAY - hours + (day === days - 1 ? (7 - days) * DAY : 0);
    const later = Math.min(END_OF_DAY_GRACE, between / 2);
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
function buildPhaseTimes(phases: readonly WeekPhase[]) {
  return {
    weights: phases.map(({ length, probability }) => (length * probability) / (7 * DAY)),
    full: phases.map(({ length }) => (length > 0 ? deterministic({ value: length }) : immediate())),
    residual: phases.map(({ length }) => (length > 0 ? uniform({ from: 0, to: length }) : immediate())),
  };
}
