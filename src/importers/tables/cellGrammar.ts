// The one grammar for amounts in the cells of any table. It splits text; the reader of each kind of amount knows the units.
//
//   cell = [bound] (sum | term "-" term) ["+"]
//   sum  = term {"+" term}
//   term = [factor "x"] number [unit] [words] ["x" factor]

import { respellAmounts } from "../../input/units/localAmounts.js";
import { MAX_QUANTITY_TEXT_LENGTH } from "../../input/units/parseNumber.js";

/** The end of a range that asks for more: the upper one of a demand, and the lower one of a capacity or a target. */
export type RangeEnd = "lower" | "upper";

/** A cell as the amounts to add up. */
export interface CellTerms {
  readonly terms: readonly string[];
  /** Present if the cell states no single amount, as `4-8` and `2+` do. */
  readonly vagueness?: "range" | "open";
}

const ABOUT =
  /^(?:about|around|approx(?:imately|\.)?|ca\.?|up to|within|under|less than|max(?:imum|\.)?|<=?|≤) ?(?=\W?\d)/i;
const AT_LEAST = /^(?:at least|from|over|more than|min(?:imum|\.)?|>=?|≥) ?(?=\W?\d)|(?<=\w)\+(?! ?\W?\d)| or more\b/i;
const RANGE = /^(\D{0,4}?)(\d[\d.,]*) ?([a-z%]*) ?(?:-|~|\.\.\.?|…| to | bis ) ?(\D{0,4}?)(\d[\d.,]*)(.*)$/i;
const PLUS = /(?:(?<!\de) ?\(?\+| &| and| plus|(?<=[a-z)])[,;](?= )) ?(?=[$€£]?\d)/i;

/** Names a part of a sum, as in "OS: 50 GB, Data: 2 TB". */
const PART_NAME = /(?<=^|[,;+] )(?!.{0,12}(?:total|free|used|avail|max|min))[a-z/][\w/ ]{0,15}: ?(?=\d)/gi;

const toNumber = (digits: string): number => Number(digits.replace(/[.,](?=\d{3}\b)/g, "").replace(",", "."));

/** Splits a cell into the amounts to add up. Of a range, it keeps one end. */
export function splitTerms(cell: string, end: RangeEnd): CellTerms {
  if (cell.length > MAX_QUANTITY_TEXT_LENGTH) return { terms: [cell] };
  const bounded = respellAmounts(cell).replace(ABOUT, "");
  const text = bounded.replace(AT_LEAST, "");
  const [, sign = "", low, unit = "", otherSign = "", high = "", rest = ""] = RANGE.exec(text) ?? [];
  const hasOtherUnit = unit !== "" && unit !== rest.trim();
  if (
    low &&
    !/e$/i.test(`${low}${unit}`.slice(0, low.length + 1)) &&
    (hasOtherUnit || toNumber(low) < toNumber(high))
  ) {
    const lower = `${sign}${low}${unit ? ` ${unit}` : rest}`;
    return { terms: [end === "lower" ? lower : `${otherSign || sign}${high}${rest || unit}`], vagueness: "range" };
  }
  return { terms: text.replace(PART_NAME, "").split(PLUS), ...(text !== bounded && { vagueness: "open" }) };
}

/** A term without its factor. */
export interface Term {
  /** What precedes the number, such as a currency. */
  readonly before: string;
  readonly factor: number | undefined;
  /** The number, and all that follows it. */
  readonly amount: string;
}

const TERM = /^([^\d.,-]{0,4}?) ?(?:(\d+) ?[x×*] ?)?([\d.,].*)$/i;
/** The sign of a count such as `x6`. */
const LONE_FACTOR = /^[x×] ?(?!86$|64$)(?=\d+$)/i;
const LATE_FACTOR = /(?<=[a-z)])(?<!pcie|gen ?\d) \(?[x×*] ?(?!86\b|64\b)(\d+)\b\)?|(?<=[gt]b)[x×*](\d+)\b/i;

/** Takes the factor out of `2 x 4 TB` or `4 TB x 2`. Returns undefined for a text without a number. */
export function parseTerm(text: string): Term | undefined {
  const [, before = "", early, amount] = TERM.exec(text.replace(LONE_FACTOR, "")) ?? [];
  if (amount === undefined) return undefined;
  const [late = "", spaced, attached] = (!early && LATE_FACTOR.exec(amount)) || [];
  const factor = early ?? spaced ?? attached;
  return { before, factor: factor === undefined ? undefined : Number(factor), amount: amount.replace(late, "") };
}

/** Numbers that describe a part, and are no amounts: "RAID 10", "DDR5-4800", "10k rpm", "32 threads". */
const DESCRIPTIVE_NUMBER =
  /\b(?:raid|gen|pcie|tier|sata|sas)[ -]?\d[\d.]*|\b(?!x\d)[a-z]+\.?\d[\w.-]*|\d[\d.,]* ?(?:k? ?rpm|k\b|[gm]hz|mt\/s|gbps|gb\/s|threads?|t\b|"|inch)/gi;
const CHANGES_AMOUNT =
  /[\d%]|\/ ?(?:s|h|d|day|week|mo|month|y|yr|year|core|v?cpu|disk|socket|user)\b|\b(?:per(?! (?:vm|node|host|server|machine|instance)\b)|free|twice|double|times|two|three|four|thousand|million|threads)\b/i;

/** Whether the words after an amount only describe it, as "NVMe (data)" does. */
export const isDescription = (words: string): boolean => !CHANGES_AMOUNT.test(words.replace(DESCRIPTIVE_NUMBER, " "));

const RATE = /\b(?:daily|weekly|monthly)\b/i;

const PER_TIME = /(?:\/ ?|\bper )(?:s|secs?|seconds?|min|minute|h|hr|hour|d|day|week|mo|month|y|yr|year)(?![a-z])/i;
const RATE_UNIT = /(?<![a-z])(?:[kmgt]?i?b(?:its?|ytes?)?ps|[kmg]?(?:io|[prqt])ps)(?![a-z])/i;

/** Whether a header or a cell has the unit of a rate, such as "KBps", "MB/s", "IOPS" or "per day". */
export function statesRate(text: string): boolean {
  const spaced = text.replaceAll("_", " ").replace(/(?<=[a-z]{2})(?=[KMGT]i?[Bb]|Per|IOPS)|(?<=Per)(?=[A-Z])/g, " ");
  return PER_TIME.test(spaced) || RATE_UNIT.test(spaced);
}

const CORES_IN_NAME = /(?<![\w.-])(\d{1,3})[ -]?(?:c(?:\d+t)?|cores?|kerne)(?![a-z\d])/gi;
const SOCKETS_IN_NAME =
  /(?<![a-z\d.-])(\d)(?:[x×*]| [x×*](?![a-z])|p\b| (?=xeon|epyc|intel|amd)(?<=^\d ))|[ (][x×*] ?(\d)\b|\b(dual|two|quad|four)\b(?![ -]?core)/i;
const SOCKET_WORDS: Readonly<Record<string, number>> = { dual: 2, two: 2, quad: 4, four: 4 };

/** The processors that a cell names. */
export interface Processors {
  /** The cores of one. */
  readonly cores: number;
  readonly sockets: number | undefined;
}

/** Reads the name of a processor that states its cores once, such as "2 x EPYC 7302 (16c/32t)". */
export function parseProcessorName(cell: string): Processors | undefined {
  const [found, another] = cell.length > MAX_QUANTITY_TEXT_LENGTH ? [] : cell.matchAll(CORES_IN_NAME);
  if (!found || another || !/\p{L}{3}/u.test(cell.replace(found[0], ""))) return undefined;
  const [, early, late, word] = SOCKETS_IN_NAME.exec(cell) ?? [];
  const sockets = word ? SOCKET_WORDS[word.toLowerCase()] : Number(early ?? late) || undefined;
  // Beside several processors, a number in total is no longer that of one.
  const cores = Number(found[1]) / (/\btotal\b/i.test(cell) ? (sockets ?? 1) : 1);
  return { cores, sockets };
}

/** The units of one kind of amount. */
export interface UnitSyntax {
  /** Matches a whole unit. */
  readonly unit: RegExp;
  /** Matches the words that may follow a number without a unit. Any other may be a unit that hasim does not know. */
  readonly adjective: RegExp;
}

export const SIZE_SYNTAX: UnitSyntax = {
  unit: /^(?:[kmgtp]i?(?:b|o|bytes?)?|b|o|bytes?|(?:kilo|mega|giga|tera|peta)bytes?|gigs?)$/i,
  adjective: /^(?:ssds?|hdds?|nvme|sas|sata|ram|ddr|ecc|disks?|os|boot|root|data|thin|thick|local)$/i,
};

export const COUNT_SYNTAX: UnitSyntax = {
  unit: /^(?:m|c|x|v?cpus?|v?cores?|gpus?|sockets?|vms?|hosts?|servers?|nodes?|instances?|replicas?|pcs|masters?|workers?|machines?|units?)$/i,
  adjective: /^(?:physical|dedicated|shared|virtual|reserved|total|each)$/i,
};

/** Finds the unit in what follows a number. It is "" if there is none, and undefined if the words could change the amount. */
export function findUnit(after: string, { unit, adjective }: UnitSyntax): string | undefined {
  if (after === "") return "";
  const [, bracket, word = "", words = ""] = /^(\(?)(\p{L}*)(.*)$/su.exec(after)!;
  if (RATE.test(after)) return undefined;
  if (unit.test(word)) return isDescription(words) ? word : undefined;
  const [, glued, rest = ""] = /^([gt]b)((?:ssd|hdd|nvme|sas|sata|ddr|ram).*)$/i.exec(after) ?? [];
  if (glued) return isDescription(rest) ? glued : undefined;
  const isOtherUnit = /^(?:[kmgtp](?:i?b|hz)?|threads?)$/i.test(word);
  const isPlain = bracket ? !isOtherUnit : adjective.test(word) || /^\/ ?\d+ ?t(?:hreads)?$/i.test(after);
  return isPlain && isDescription(after) ? "" : undefined;
}

/** Lists the unit of each amount in a cell. Returns undefined unless all are of one kind. */
export function listUnits(cell: string, syntax: UnitSyntax): string[] | undefined {
  if (!/^\D{0,14}\d/.test(cell)) return undefined;
  const units = splitTerms(cell, "upper").terms.map((text) => {
    const term = parseTerm(text);
    const after = term?.before === "" ? /^\d+(?:[.,]\d+)? ?(.*)$/.exec(term.amount)?.[1] : undefined;
    return after === undefined ? undefined : findUnit(dropBreakdown(after), syntax);
  });
  return units.every((unit) => unit !== undefined) ? units : undefined;
}

/** Matches the parts that follow a total, as in "512 GB (16 x 32 GB)". */
export const BREAKDOWN = / ?\((\d+ ?[x×*] ?\d[^()]*)\)/i;

const dropBreakdown = (after: string): string => after.replace(BREAKDOWN, "");
