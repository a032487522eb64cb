import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { parseDateTimeAnyOrder } from "../../input/dates/parseDateTime.js";
import { DAY } from "../../input/units/timeConstants.js";
import {
  enclosingTimeSpan,
  type OutageHistory,
  type OutageIncident,
  stripSecretsFromServiceUrl,
} from "./historyTypes.js";
import { toLabelComparisonKey } from "./normalizeLabels.js";

/**
 * How far back Upptime's daily data and `uptimeYear` go. Source: src/helpers/calculate-uptime.ts in
 * upptime/uptime-monitor.
 */
const RETENTION = 365 * DAY;

export const isUpptimeSummary = (sites: readonly YamlConfigNode[]): boolean =>
  sites.some((site) => site.get("dailyMinutesDown").exists);

/**
 * Parses Upptime's `history/summary.json`, which has the minutes that each site was down on each day.
 * @throws UnparsableFileError
 */
export function parseUpptimeSummary(file: string, sites: readonly YamlConfigNode[]): OutageHistory {
  const names = sites.map((site) => stripSecretsFromServiceUrl(site.get("name").text ?? "site"));
  const keys = names.map(toLabelComparisonKey);
  const all = sites.map((site, i) => {
    const name = keys.indexOf(keys[i]!) === i ? names[i]! : `${names[i]} (${i + 1})`;
    const days = parseDailyOutages(site, name);
    return { name, days, age: estimateAge(site, days), isDown: site.get("status").text === "down" };
  });
  const { to } = enclosingTimeSpan(all.flatMap(({ days }) => days));
  const oldest = all.reduce((max, { age = 0 }) => Math.max(max, age), 0) || RETENTION;
  const monitoredSince = new Map(
    all.map(({ name, days, age = oldest }) => [name, Math.min(to - age, enclosingTimeSpan(days).from)]),
  );
  const first = Math.min(to - RETENTION, enclosingTimeSpan(all.flatMap(({ days }) => days)).from);
  const reason = "contains only the last 365 days (the Upptime limit)";
  return {
    file,
    description: "Upptime (dailyMinutesDown, uptimeYear)",
    incidents: all.flatMap(({ days, isDown }) => days.map((day) => ({ ...day, isOpen: isDown && day.to === to }))),
    isFleet: true,
    observed: Number.isFinite(to) ? [...monitoredSince.values()].map((from) => ({ from, to })) : [],
    monitoredSince,
    truncations: Number.isFinite(to) ? [{ missing: "earlier", at: first, reason, isEdge: true }] : [],
    notes: [
      "Upptime records only the minutes of downtime per day. Outages on the same day count as one, and an outage that spans midnight may count as two.",
      "The file states no period. By default it ends with the last outage, and its length is inferred from each site's uptime. Set it with --since and --until.",
    ],
  };
}

/**
 * Converts daily minutes to outages. They are placed at the start of their day, or at its end if the next day is
 * entirely down.
 */
function parseDailyOutages(site: YamlConfigNode, name: string): OutageIncident[] {
  const days = new Map(
    site.get("dailyMinutesDown").entries.map(({ key, text, at }) => {
      const day = parseDateTimeAnyOrder(key)?.day;
      if (day === undefined || !(Number(text) >= 0))
        throw new UnparsableFileError(
          at,
          'each dailyMinutesDown entry must be a date and a number of minutes, such as "2024-01-31": 12',
        );
      return [day, Math.min(DAY, 60 * Number(text))];
    }),
  );
  return [...days].map(([day, down]) => {
    const from = days.get(day + DAY) === DAY ? day + DAY - down : day;
    return { from, to: from + down, services: [name], isOpen: false, hasTimeOfDay: false };
  });
}

/**
 * Estimates how long a site has been monitored: its downtime divided by its unavailability. Returns undefined at 100%
 * uptime.
 */
function estimateAge(site: YamlConfigNode, days: readonly OutageIncident[]): number | undefined {
  const ever = site.get("uptime").text;
  const inYear = site.get("uptimeYear").text ?? "";
  if (ever !== inYear) return RETENTION;
  const age = days.reduce((sum, { from, to }) => sum + to - from, 0) / (1 - Number.parseFloat(inYear) / 100);
  return age > 0 && Number.isFinite(age) ? Math.min(RETENTION, Math.round(age)) : undefined;
}
