import { normalizeColumnHeader } from "../../importers/outages/columnPatterns.js";
import type { OutageHistory, OutageIncident } from "../../importers/outages/historyTypes.js";
import { formatTruncatedLabelList, toLabelComparisonKey } from "../../importers/outages/normalizeLabels.js";
import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { editDistance, findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";

const UNNAMED = "(not named)";
const EVERY_SERVICE = /^(all( ?(services|systems|components|sites|nodes|hosts))?|everything|\*)$/i;

/** Each service's incidents under its most common spelling, with notes on how they were grouped. */
export interface IncidentsByService {
  readonly incidents: ReadonlyMap<string, readonly OutageIncident[]>;
  readonly notes: readonly string[];
}

/**
 * Groups incidents by service, ignoring case and spacing. If only some incidents name a service, the others form one
 * more group.
 * @param known services that exist even without an incident.
 * @param selected keeps only this service.
 * @throws UnparsableFileError if the history does not have it.
 */
export function groupIncidentsByService(
  incidents: readonly OutageIncident[],
  known: readonly string[],
  selected: string | undefined,
  history: OutageHistory,
): IncidentsByService {
  const groups = new Map<string, { spellings: Map<string, number>; incidents: Set<OutageIncident> }>();
  const add = (name: string, incident?: OutageIncident): void => {
    const key = toLabelComparisonKey(name);
    const group = groups.get(key) ?? { spellings: new Map<string, number>(), incidents: new Set<OutageIncident>() };
    group.spellings.set(name, (group.spellings.get(name) ?? 0) + 1);
    if (incident) group.incidents.add(incident);
    groups.set(key, group);
  };
  const wanted = selected === undefined ? undefined : toLabelComparisonKey(selected);
  const cells = new Set([...known, ...incidents.flatMap(({ services }) => services)].map(toLabelComparisonKey));
  // "shop, api" is a list if one of its parts is a service by itself; "Frankfurt, Germany" is one name.
  const split = (name: string): string[] => {
    const parts = name.split(/[,;|&+]| \/ | and /).map((part) => part.trim());
    const isList =
      parts.every(Boolean) && parts.map(toLabelComparisonKey).some((key) => cells.has(key) || key === wanted);
    return isList && toLabelComparisonKey(name) !== wanted ? parts : [name];
  };
  for (const name of known) add(name);
  const isGlobal = ({ services }: OutageIncident): boolean =>
    known.length === 0 && services.some((name) => EVERY_SERVICE.test(name) && toLabelComparisonKey(name) !== wanted);
  const hasNames = incidents.some((incident) => incident.services.length > 0 && !isGlobal(incident));
  const global = incidents.filter(isGlobal);
  const unnamed = incidents.filter(({ services }) => services.length === 0);
  for (const incident of incidents) {
    if (hasNames && isGlobal(incident)) continue;
    const names = incident.services.length === 0 && cells.size > 0 ? [UNNAMED] : incident.services.flatMap(split);
    for (const name of names) add(name, incident);
  }

  const entries = [...groups].map(([key, group]) => ({
    key,
    spellings: [...group.spellings].sort((a, b) => b[1] - a[1]).map(([name]) => name),
    incidents: [...group.incidents, ...(hasNames ? global : [])],
  }));
  const names = entries.map(({ spellings }) => spellings[0]!);
  const kept = wanted === undefined ? entries : entries.filter(({ key }) => key === wanted);
  if (selected !== undefined && kept.length === 0) {
    const list =
      names.length > 0
        ? `its services are ${formatTruncatedLabelList(names, 20)}`
        : "name the service column with --columns service=NAME";
    throw new UnparsableFileError(
      history,
      `has no service ${quoteValueForMessage(selected)}; ${list}`,
      findClosestMatch(selected, names),
    );
  }
  const merged = kept
    .filter(({ spellings }) => spellings.length > 1)
    .map(({ spellings }) => spellings.map(quoteValueForMessage).join(" = "));
  const similar = selected === undefined ? [] : names.filter((name) => isSimilar(name, selected));
  return {
    incidents: new Map(kept.map(({ spellings, incidents: own }) => [spellings[0]!, own])),
    notes: flattenAndDropFalsy(
      merged.length > 0 &&
        `Names that differ only in case or spacing count as one service: ${formatTruncatedLabelList(merged)}.`,
      hasNames &&
        global.length > 0 &&
        `${formatCountWithNoun(global.length, "incident")} affected all services and counted against each one.`,
      names.some((name) => name.includes("\ufffd")) &&
        "Some service names are not valid UTF-8, so different names may count as one. Save the file as UTF-8.",
      similar.length > 0 &&
        `Excluded services with similar names: ${formatTruncatedLabelList(similar.map(quoteValueForMessage))}.`,
      selected !== undefined &&
        wanted !== toLabelComparisonKey(UNNAMED) &&
        unnamed.length > 0 &&
        `Did not count ${formatCountWithNoun(unnamed.length, "incident")} without a service name against ${quoteValueForMessage(selected)}.`,
    ),
  };
}

/** Checks whether another service's name contains the selected one, or is a likely typo of it. */
function isSimilar(name: string, selected: string): boolean {
  const key = toLabelComparisonKey(name);
  const wanted = toLabelComparisonKey(selected);
  if (key === wanted) return false;
  const isTypo = wanted.length > 3 && editDistance(key, wanted) === 1 && !/\d/.test(key + wanted);
  return isTypo || ` ${normalizeColumnHeader(name)} `.includes(` ${normalizeColumnHeader(selected)} `);
}
