/** So many of something: "1 node", "3 nodes". */
export const counted = (count: number, one: string): string => `${count} ${one}${count === 1 ? "" : "s"}`;

type Said<One> = One | readonly One[] | false | null | undefined | "";

/** What there is to say: each thing, or list of things, whose condition holds. */
export const said = <One extends string | object>(...things: readonly Said<One>[]): One[] =>
  things.flatMap((one) => (one ? (one as One | One[]) : []));

/** A key in words: manualRecovery as "manual recovery". */
export function phrase(name: string): string {
  return name.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
}
