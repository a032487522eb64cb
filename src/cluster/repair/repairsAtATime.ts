import { DAY } from "../../input/units/time.js";
import { sumBy } from "../../kernel/collections.js";
import type { ClusterSpec, FailureModeSpec } from "../spec.js";
import type { CalendarSpec } from "./calendar/calendarSection.js";

const WEEK = 7;

/**
 * Returns how many nodes the shared crews would be repairing on average if none had to wait. By Little's law this is
 * the failure rate times the repair time. With fewer crews, the backlog of failed nodes grows.
 */
export function repairsAtATime({ classes, workingHours }: ClusterSpec): number {
  const worked = workingHours ? shareWorked(workingHours) : 1;
  const ofMode = ({ life, repair, aroundTheClock }: FailureModeSpec) =>
    repair.mean / (aroundTheClock ? 1 : worked) / life.mean;
  const ofNode = (modes: readonly FailureModeSpec[]) => sumBy(modes.filter(comesToThem), ofMode);
  return sumBy(classes, ({ count, modes }) => count * ofNode(modes));
}

/**
 * Returns whether every failure of a mode needs a shared crew. With redundant components or restarts, it is unknown how
 * often one is needed.
 */
const comesToThem = ({ needsCrew, crews, parts, restarts }: FailureModeSpec): boolean =>
  needsCrew && crews === undefined && parts.count === 1 && !restarts;

/** Returns the fraction of all time during which crews work. */
export const shareWorked = ({ days, hours, holiday }: CalendarSpec): number =>
  (days / WEEK) * (hours / DAY) * (1 - holiday);
