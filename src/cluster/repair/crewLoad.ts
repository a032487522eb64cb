import { DAY } from "../../input/units/timeConstants.js";
import { sumBy } from "../../kernel/collections.js";
import type { ClusterSpec, FailureModeSpec } from "../clusterSpec.js";
import type { CrewCalendarSpec } from "./calendar/workingHoursSection.js";

const DAYS_PER_WEEK = 7;

/**
 * Returns how many nodes the shared crews would be repairing on average if none had to wait. By Little's law this is
 * the failure rate times the repair time. With fewer crews, the backlog of failed nodes grows.
 */
export function meanConcurrentRepairs({ classes, workingHours }: ClusterSpec): number {
  const worked = workingHours ? workingTimeFraction(workingHours) : 1;
  const modeLoad = ({ life, repair, aroundTheClock }: FailureModeSpec) =>
    repair.mean / (aroundTheClock ? 1 : worked) / life.mean;
  const nodeLoad = (modes: readonly FailureModeSpec[]) => sumBy(modes.filter(alwaysNeedsSharedCrew), modeLoad);
  return sumBy(classes, ({ count, modes }) => count * nodeLoad(modes));
}

/**
 * Returns whether every failure of a mode needs a shared crew. With redundant components or restarts, it is unknown how
 * often one is needed.
 */
const alwaysNeedsSharedCrew = ({ needsCrew, crews, parts, restarts }: FailureModeSpec): boolean =>
  needsCrew && crews === undefined && parts.count === 1 && !restarts;

/** Returns the fraction of all time during which crews work. */
export const workingTimeFraction = ({ days, hours, holiday }: CrewCalendarSpec): number =>
  (days / DAYS_PER_WEEK) * (hours / DAY) * (1 - holiday);
