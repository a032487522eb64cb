import { dailyTimeRangeSeconds } from "../../input/units/dailyTimeRange.js";
import { DAY } from "../../input/units/timeConstants.js";
import type { ServiceHours } from "../../objectives/availability.js";

/** Returns the share of all time that lies within service hours; 1 if none are given. */
export const serviceHoursShare = (service: ServiceHours | undefined): number =>
  service ? (dailyTimeRangeSeconds(service.hours) * service.days) / (7 * DAY) : 1;
