/** Formats a count with its noun: "1 node", "3 nodes". */
export const counted = (count: number, one: string): string => `${count} ${one}${count === 1 ? "" : "s"}`;

type Said<One> = One | readonly One[] | false | null | undefined | "";

/**
 * Flattens items and lists of items into one list, dropping falsy ones. Use it as
 * `flattenAndDropFalsy(condition && item, …)`.
 */
export const said = <One extends string | object>(...things: readonly Said<One>[]): One[] =>
  things.flatMap((one) => (one ? (one as One | One[]) : []));

/** Converts a key such as `manualRecovery` to "manual recovery". */
export function phrase(name: string): string {
  return name.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
}
