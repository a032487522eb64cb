import { DAY } from "../../input/units/time.js";
import { sumBy } from "../../kernel/collections.js";
import type { ClusterSpec, FailureModeSpec } from "../spec.js";
import type { CalendarSpec } from "./calendar/calendarSection.js";

const WEEK = 7;

/**
 * How many nodes the crews that all share would repair at a time, on average, if none had to wait for one: by Little's law how often one
 * fails × how long its repair takes. With fewer crews, broken nodes become more and more.
 */
export function repairsAtATime({ classes, workingHours }: ClusterSpec): number {
  const worked = workingHours ? shareWorked(workingHours) : 1;
  const ofMode = ({ life, repair, aroundTheClock }: FailureModeSpec) =>
    repair.mean / (aroundTheClock ? 1 : worked) / life.mean;
  const ofNode = (modes: readonly FailureModeSpec[]) => sumBy(modes.filter(comesToThem), ofMode);
  return sumBy(classes, ({ count, modes }) => count * ofNode(modes));
}

/** Does each failure take a crew? Of redundant parts, and where a restart may help, it is not known how often it comes to that. */
const comesToThem = ({ needsCrew, crews, parts, restarts }: FailureModeSpec): boolean =>
  needsCrew && crews === undefined && parts.count === 1 && !restarts;

/** The share of all time in which crews work. */
export const shareWorked = ({ days, hours, holiday }: CalendarSpec): number =>
  (days / WEEK) * (hours / DAY) * (1 - holiday);
