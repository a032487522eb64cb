import { deterministic } from "../../kernel/distributions/deterministic.js";
import { restOf } from "../../kernel/distributions/uniform.js";
import type { Cluster } from "../cluster.js";
import type { ClusterPart } from "../clusterPart.js";
import type { LoadPeriods } from "../demands/loadPeriods.js";
import { Impact } from "../disruption/impact.js";
import { Role } from "../vocabulary.js";
import { isOut } from "./service.js";
import { markIncident, mostCharged } from "./work.js";

/** Does it change over day and year how many slots are needed? */
export const demandTurns = ({ periods }: Cluster): boolean =>
  periods !== null && periods.day.length * periods.year.length > 1;

/**
 * The hours and months of the demand. They run only while it depends on them whether the service is up: a failure comes at any
 * moment of them alike, and with slots enough for the busiest hour, or too few for the quietest, nothing turns. Planned work may
 * wait for the hours in which the fewest are needed, and begins with them.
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
          // If that takes the service down, it is lost to whatever took the slots that are missing.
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

/** The turn of the day that takes the fewest slots in its busiest month; the longest of those. */
function quietestOf({ day, year, periods }: LoadPeriods): number {
  const needed = day.map((_, hour) =>
    Math.max(...year.map((_, month) => periods[1 + hour * year.length + month]!.needed)),
  );
  const least = Math.min(...needed);
  const longest = Math.max(...day.filter((_, hour) => needed[hour] === least));
  return day.findIndex((length, hour) => needed[hour] === least && length === longest);
}

/** Of each turn: how likely it is to be met at any moment, how long it lasts, and what is left of it when it is met. */
function turnsOf(lengths: readonly number[]) {
  const all = lengths.reduce((sum, length) => sum + length, 0);
  const whole = lengths.map((value) => deterministic({ value }));
  return { weights: lengths.map((length) => length / all), whole, rest: whole.map(restOf) };
}
