import type { Finding } from "./service.js";

/** Things in groups, each with the first that it belongs to. */
export function grouped<T>(things: readonly T[], belongs: (one: T, first: T) => boolean): [T, ...T[]][] {
  const groups: [T, ...T[]][] = [];
  for (const one of things) {
    const group = groups.find(([first]) => belongs(one, first));
    if (group) group.push(one);
    else groups.push([one]);
  }
  return groups;
}

/** "a, b, c and 4 more". */
export const firstFew = (names: readonly string[]): string =>
  names.length > 4 ? `${names.slice(0, 3).join(", ")} and ${names.length - 3} more` : names.join(", ");

/** For a finding about something that is not in the scenario. */
export const withoutEffect = (finding: Finding): Finding => ({ ...finding, effect: undefined });

/** The first item whose key an earlier one has. */
export function findDuplicate<T>(items: readonly T[], keyOf: (item: T) => unknown): T | undefined {
  const seen = new Set<unknown>();
  return items.find((item) => seen.size === seen.add(keyOf(item)).size);
}
