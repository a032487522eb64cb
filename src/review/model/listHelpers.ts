import { unique } from "../../kernel/collections.js";
import type { ConfigFinding } from "./importedService.js";

/** Groups items, adding each to the first group whose first item it matches. */
export function groupByMatch<T>(items: readonly T[], matches: (item: T, first: T) => boolean): [T, ...T[]][] {
  const groups: [T, ...T[]][] = [];
  for (const item of items) {
    const group = groups.find(([first]) => matches(item, first));
    if (group) group.push(item);
    else groups.push([item]);
  }
  return groups;
}

/** Joins all distinct names. */
export const joinDistinctNames = (items: readonly string[]): string => unique(items).join(", ");

/** Formats up to five distinct names, or four and a count: "a, b, c, d and 3 more". */
export function formatDistinctNames(items: readonly string[]): string {
  const names = unique(items);
  return names.length > 5 ? `${names.slice(0, 4).join(", ")} and ${names.length - 4} more` : names.join(", ");
}

/** Removes the effect from a finding about something that is not in the scenario. */
export const withoutBeforeAfterSpec = (finding: ConfigFinding): ConfigFinding => ({ ...finding, effect: undefined });

/** Returns the first item whose key equals that of an earlier item. */
export function findDuplicate<T>(items: readonly T[], getKey: (item: T) => unknown): T | undefined {
  const seen = new Set<unknown>();
  return items.find((item) => seen.size === seen.add(getKey(item)).size);
}
