import { anyMoment } from "../../input/dates/moment.js";
import { Unreadable } from "../../input/source/source.js";
import type { Tree } from "../../input/source/tree.js";
import { DAY } from "../../input/units/time.js";
import { around, type History, type Incident, serviceName } from "./history.js";
import { normalizeLabel } from "./labels.js";

/**
 * How far back Upptime's daily data and `uptimeYear` go. Source: src/helpers/calculate-uptime.ts in
 * upptime/uptime-monitor.
 */
const KEPT = 365 * DAY;

export const isUpptime = (sites: readonly Tree[]): boolean => sites.some((site) => site.get("dailyMinutesDown").exists);

/**
 * Parses Upptime's `history/summary.json`, which has the minutes that each site was down on each day.
 * @throws UnreadableFileError
 */
export function upptimeHistory(file: string, sites: readonly Tree[]): History {
  const names = sites.map((site) => serviceName(site.get("name").text ?? "site"));
  const keys = names.map(normalizeLabel);
  const all = sites.map((site, i) => {
    const name = keys.indexOf(keys[i]!) === i ? names[i]! : `${names[i]} (${i + 1})`;
    const days = daysOf(site, name);
    return { name, days, age: ageOf(site, days), isDown: site.get("status").text === "down" };
  });
  const { to } = around(all.flatMap(({ days }) => days));
  const oldest = all.reduce((most, { age = 0 }) => Math.max(most, age), 0) || KEPT;
  const added = new Map(all.map(({ name, days, age = oldest }) => [name, Math.min(to - age, around(days).from)]));
  const first = Math.min(to - KEPT, around(all.flatMap(({ days }) => days)).from);
  const reason = "holds only the last 365 days, as Upptime keeps no more";
  return {
    file,
    understood: "Upptime (dailyMinutesDown, uptimeYear)",
    incidents: all.flatMap(({ days, isDown }) => days.map((day) => ({ ...day, isOpen: isDown && day.to === to }))),
    isFleet: true,
    watched: Number.isFinite(to) ? [...added.values()].map((from) => ({ from, to })) : [],
    added,
    truncations: Number.isFinite(to) ? [{ missing: "earlier", at: first, reason, isEdge: true }] : [],
    notes: [
      "it has only the minutes of each day: outages of one day count as one, and one over midnight may count as two",
      "it names no period: that ends with the last outage and is as long as each site's uptime implies (--since, --until)",
    ],
  };
}

/**
 * Converts daily minutes to outages. They are placed at the start of their day, or at its end if the next day is
 * entirely down.
 */
function daysOf(site: Tree, name: string): Incident[] {
  const days = new Map(
    site.get("dailyMinutesDown").entries.map(({ key, text, at }) => {
      const day = anyMoment(key)?.day;
      if (day === undefined || !(Number(text) >= 0))
        throw new Unreadable(
          at,
          'dailyMinutesDown holds something else here than a day and its minutes, as "2024-01-31": 12',
        );
      return [day, Math.min(DAY, 60 * Number(text))];
    }),
  );
  return [...days].map(([day, down]) => {
    const from = days.get(day + DAY) === DAY ? day + DAY - down : day;
    return { from, to: from + down, services: [name], isOpen: false, hasClock: false };
  });
}

/**
 * Estimates how long a site has been monitored: its downtime divided by its unavailability. Returns undefined at 100%
 * uptime.
 */
function ageOf(site: Tree, days: readonly Incident[]): number | undefined {
  const [ever, inYear = ""] = [site.get("uptime").text, site.get("uptimeYear").text];
  if (ever !== inYear) return KEPT;
  const age = days.reduce((sum, { from, to }) => sum + to - from, 0) / (1 - Number.parseFloat(inYear) / 100);
  return age > 0 && Number.isFinite(age) ? Math.min(KEPT, Math.round(age)) : undefined;
}
