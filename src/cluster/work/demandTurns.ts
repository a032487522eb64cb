import { deterministic } from "../../kernel/distributions/deterministic.js";
import { restOf } from "../../kernel/distributions/uniform.js";
import type { Cluster } from "../cluster.js";
import type { ClusterPart } from "../clusterPart.js";
import type { LoadPeriods } from "../demands/loadPeriods.js";
import { Impact } from "../disruption/impact.js";
import { Role } from "../vocabulary.js";
import { isOut } from "./service.js";
import { markIncident, mostCharged } from "./work.js";

/** Returns whether the number of slots needed varies over the day or the year. */
export const demandTurns = ({ periods }: Cluster): boolean =>
  periods !== null && periods.day.length * periods.year.length > 1;

/**
 * The daily and yearly demand cycles. They run only while they determine whether the service is up: a failure is
 * equally likely at any point in them, and they are irrelevant with enough slots for the peak or too few for the
 * quietest hour. Maintenance may wait for the hours that need the fewest slots, and starts when they do.
 */
export const demand: ClusterPart = {
  name: "demand",
  build(cluster) {
    if (!demandTurns(cluster)) return undefined;
    const { needed, periods } = cluster;
    const cycles = [turnsOf(periods!.day), turnsOf(periods!.year)] as const;
    const months = periods!.year.length;
    const least = Math.min(...needed);
    const quiet = quietestOf(periods!);
    return {
      groups: [{ name: "demand", size: 1, fields: { period: "value" } }],
      activities: { hoursTurn: { of: "demand" }, monthsTurn: { of: "demand" } },
      choices: { hours: { of: "demand" }, months: { of: "demand" } },
      bind({ nodes, work, mark, gates, activity, choice }) {
        const { period } = work;
        const clocks = [activity("hoursTurn"), activity("monthsTurn")] as const;
        const met = [choice("hours"), choice("months")] as const;
        const turnTo = ([hour, month]: readonly number[]) => {
          period[0] = 1 + hour! * months + month!;
        };
        const begin = (atQuiet: boolean) => {
          const [day, year] = cycles;
          const hour = atQuiet ? quiet : met[0](0, day.weights);
          const month = met[1](0, year.weights);
          turnTo([hour, month]);
          if (day.whole.length > 1) clocks[0].start(0, (atQuiet ? day.whole : day.rest)[hour]!);
          if (year.whole.length > 1) clocks[1].start(0, year.rest[month]!);
        };
        const turns = (i: 0 | 1) => () => {
          const { whole } = cycles[i];
          const at = [Math.floor((period[0]! - 1) / months), (period[0]! - 1) % months];
          at[i] = (at[i]! + 1) % whole.length;
          const wasOut = isOut(cluster, nodes, work);
          turnTo(at);
          clocks[i].start(0, whole[at[i]!]!);
          // If the new period takes the service down, blame whatever took the missing slots.
          if (!wasOut && isOut(cluster, nodes, work))
            markIncident({ cluster, mark }, Impact.MEMBER_LOST, mostCharged(work));
        };
        return {
          ends: { hoursTurn: turns(0), monthsTurn: turns(1) },
          hears: {
            settled() {
              const serving = nodes.slotsIn[Role.ACTIVE]!;
              const atQuiet = gates.isQuietWork();
              const matters = atQuiet || (serving >= least && serving < needed[0]!);
              if (matters === period[0]! > 0) return;
              if (matters) return begin(atQuiet);
              for (const clock of clocks) clock.cancel(0);
              period[0] = 0;
            },
          },
        };
      },
    };
  },
};

/** Returns the segment of the day that needs the fewest slots in its busiest month. Ties go to the longest. */
function quietestOf({ day, year, periods }: LoadPeriods): number {
  const needed = day.map((_, hour) =>
    Math.max(...year.map((_, month) => periods[1 + hour * year.length + month]!.needed)),
  );
  const least = Math.min(...needed);
  const longest = Math.max(...day.filter((_, hour) => needed[hour] === least));
  return day.findIndex((length, hour) => needed[hour] === least && length === longest);
}

/**
 * Returns for each segment the probability that a random moment falls in it, its full duration, and its remaining
 * duration from such a moment.
 */
function turnsOf(lengths: readonly number[]) {
  const all = lengths.reduce((sum, length) => sum + length, 0);
  const whole = lengths.map((value) => deterministic({ value }));
  return { weights: lengths.map((length) => length / all), whole, rest: whole.map(restOf) };
}
