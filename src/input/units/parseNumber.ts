/** One interpretation of a digit string: the number, and its text as a plain decimal ("5000"). */
export interface NumberInterpretation {
  readonly number: number;
  readonly digits: string;
  /** True for a reading of a mark that few people mean: `1,500` as a decimal, or `1.234` as thousands. */
  readonly isUnusual?: boolean;
}

/** Every interpretation of the number at the start of a text, and the rest of the text after any spaces. */
export interface ParsedLeadingNumber {
  readonly variants: readonly NumberInterpretation[];
  readonly rest: string;
}

/** The longest text accepted as a quantity. Longer ones are rejected without parsing, which bounds parse time. */
export const MAX_QUANTITY_TEXT_LENGTH = 100;

const UNICODE_SPACES = /[\u00a0\u2000-\u200a\u202f\u205f\u3000\t]/g;
const FULL_WIDTH = /[\uff01-\uff5e]/g;

/**
 * Converts Unicode spaces, full-width characters, dashes and apostrophes to their plain forms, and removes trailing
 * punctuation.
 */
export function normalizeQuantityText(text: string): string {
  const typed = /^[ -~]*$/.test(text)
    ? text
    : text
        .replace(UNICODE_SPACES, " ")
        .replace(/[\u200b\u2060\ufeff]/g, "")
        .replace(FULL_WIDTH, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
        .replace(/[‘’ʼ´]/g, "'")
        .replace(/[−–—]/g, "-")
        .replace(/µ/g, "μ")
        .replace(/≈/g, "~");
  return (
    typed
      .trim()
      .replace(/^[~+] *(?=[^-+~ ])/, "")
      // A dash stands for zero cents: `5.000,- €`.
      .replace(/(?<=\d),-+(?!\d)/, ",00")
      .replace(/ *[.,;]$/, "")
  );
}

/** Matches digits with separators between them. A space is a separator only before three digits. */
const DIGIT_RUN = /^(?=[.,]?\d)(?:\d|[.,'_](?=\d)| (?=\d{3}(?!\d)))+\.?/;
/** Matches the common case: a number without a possible thousands separator. */
const PLAIN_NUMBER = /^\d+(?:\.(?!\d{3}$)\d+)?$/;
const EXPONENT = /^[eE][+-]?\d+/;
/** Matches digits grouped in thousands, or in the Indian style (5,00,000). */
const GROUPED = /^[1-9]\d{0,2}(?:([ '_.,])\d{3})(?:\1\d{3})*$|^[1-9]\d?(?:,\d\d)+,\d{3}$/;

/**
 * Parses an unsigned number: `5`, `0.25`, `1e-3`, `1,5`, `1.234,56`, `1 500`. Returns undefined if there is no finite
 * number.
 * A single mark before exactly three digits has two interpretations, of which the English one is first.
 */
export function parseLeadingNumber(text: string): ParsedLeadingNumber | undefined {
  const run = text.length > MAX_QUANTITY_TEXT_LENGTH ? undefined : DIGIT_RUN.exec(text)?.[0];
  if (run === undefined) return undefined;
  const exponent = EXPONENT.exec(text.slice(run.length))?.[0] ?? "";
  const spellings = PLAIN_NUMBER.test(run)
    ? [{ digits: run }]
    : interpretSeparators(run.replace(/\.$/, ""), exponent !== "");
  const variants = spellings.map((spelling) => ({
    ...spelling,
    digits: spelling.digits + exponent,
    number: Number(spelling.digits + exponent),
  }));
  if (variants.length === 0 || !variants.every(({ number }) => Number.isFinite(number))) return undefined;
  return { variants, rest: text.slice(run.length + exponent.length).trimStart() };
}

/** People round large numbers and drop the last zeros of decimals, so a final zero speaks for thousands. */
function interpretSeparators(run: string, hasExponent: boolean): Omit<NumberInterpretation, "number">[] {
  const decimal = readAsDecimal(run);
  const whole = GROUPED.test(run) && !(hasExponent && decimal) ? run.replace(/\D/g, "") : undefined;
  if (decimal === undefined || whole === undefined)
    return [decimal ?? whole ?? []].flat().map((digits) => ({ digits }));
  const isRound = run.endsWith("0");
  const fraction = disambiguateDecimalPoint(decimal);
  return run.includes(",")
    ? [{ digits: whole }, { digits: fraction, isUnusual: isRound }]
    : [{ digits: fraction }, { digits: whole, isUnusual: !isRound }];
}

/** Lists the interpretations of a quantity that people state to the unit, such as `1.024 GB`: a point may always separate thousands. */
export const allowExactThousands = ({ variants }: ParsedLeadingNumber): readonly NumberInterpretation[] =>
  variants.map((variant) => (variant.number >= 1000 ? { ...variant, isUnusual: false } : variant));

/** Interprets the last mark as the decimal point, if it is a point or comma that differs from the earlier marks. */
function readAsDecimal(run: string): string | undefined {
  const [, before = "", mark, after = ""] = /^(.*?)(?:([.,])(\d+))?$/.exec(run) ?? [];
  if (/^\d*$/.test(before)) return mark === undefined ? before : `${before || "0"}.${after}`;
  return mark !== undefined && !before.includes(mark) && GROUPED.test(before)
    ? `${before.replace(/\D/g, "")}.${after}`
    : undefined;
}

/**
 * Rewrites a decimal so that its point cannot be taken for a thousands separator: "5.000" → "5", "1.536" → "1.5360".
 */
export function disambiguateDecimalPoint(digits: string): string {
  const [, whole, after = ""] = /^(\d+)\.(\d*?)0*$/.exec(digits) ?? [];
  if (whole === undefined) return digits;
  return after === "" ? whole : `${whole}.${after}${after.length === 3 && /^[1-9]\d{0,2}$/.test(whole) ? "0" : ""}`;
}

/** Writes a number for a scenario or a flag, with all its digits and only one interpretation. */
export const formatForInput = (value: number): string => disambiguateDecimalPoint(String(value));

/**
 * Converts the digits of a percentage to a fraction with a single rounding, so that "99.95" equals the literal 0.9995.
 */
export function percentToFraction(digits: string): number {
  return /[eE]/.test(digits) ? Number(digits) / 100 : Number(`${digits}e-2`);
}
