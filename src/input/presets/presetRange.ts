import type { z } from "zod";
import { quote } from "../diagnostics/problem.js";
import { lawOf, lifeOf } from "../distributions/law.js";
import { law, life } from "../distributions/lawNotation.js";
import { data, dataRate, money, moneyRate, share, workRate } from "../document/fields.js";

/** The fields of a preset that the range check needs. */
interface Ranged {
  readonly value: unknown;
  readonly low?: unknown;
  readonly high?: unknown;
}

/** The kind and size of a value. The size of a distribution is its mean. */
interface Amount {
  readonly kind: string;
  readonly amount: number;
}

const read = <T>(schema: z.ZodType<T>, kind: string, amountOf: (value: T) => number) =>
  [
    kind,
    (value: unknown): number | undefined => {
      const { success, data: parsed } = schema.safeParse(value);
      return success ? amountOf(parsed) : undefined;
    },
  ] as const;

/** The kinds of quantity, in the order in which they are tried. */
const KINDS = [
  read(law, "a time", (notation) => lawOf(notation).mean),
  read(life, "a time", (notation) => lifeOf(notation).mean),
  read(share, "a share", Number),
  read(money, "a sum of money", ({ amount }) => amount),
  read(moneyRate, "a sum of money per time", ({ perSecond }) => perSecond),
  read(data, "an amount of data", Number),
  read(dataRate, "a flow of data", Number),
  read(workRate, "a rate of work", Number),
];

/** Returns the kind and size of a value, or undefined for a word. */
function amountOf(value: unknown): Amount | undefined {
  if (typeof value === "number") return { kind: "a number", amount: value };
  if (typeof value !== "string" && typeof value !== "object") return undefined;
  for (const [kind, amount] of KINDS) {
    const found = amount(value);
    if (found !== undefined) return { kind, amount: found };
  }
  return undefined;
}

/**
 * Returns an error message if a preset's value is not the same kind of quantity as its `low` and `high`, or is not
 * between them.
 */
export function rangeProblem({ value, low, high }: Ranged): string | undefined {
  if (low === undefined && high === undefined) return undefined;
  if (low === undefined || high === undefined)
    return low === undefined ? "has a high and no low" : "has a low and no high";
  const [at, ...ends] = [value, low, high].map(amountOf);
  // A choice between two words has those words as its range.
  if (!at && ends.every((end) => !end) && (value === low || value === high)) return undefined;
  const range = `its range, ${quote(low)} to ${quote(high)}`;
  if (!at || ends.some((end) => end?.kind !== at.kind))
    return `${quote(value)} is ${at?.kind ?? "no quantity"}, unlike ${range}`;
  // `low` is the favorable end, which for a lifetime is the larger value.
  const [least, most] = ends.map((end) => end!.amount).sort((a, b) => a - b);
  return at.amount >= least! && at.amount <= most! ? undefined : `${quote(value)} lies outside ${range}`;
}
