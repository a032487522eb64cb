/** One way to read digits: the number, and the same as a plain decimal, "5000". */
export interface Digits {
  readonly number: number;
  readonly digits: string;
}

/** A number at the start of a text, in each way that it can be read, and what stands after it and any blanks. */
export interface LeadingNumber {
  readonly readings: readonly Digits[];
  readonly rest: string;
}

/** No quantity a person writes is longer; longer texts are refused unread, so reading takes no time worth naming. */
export const LONGEST_QUANTITY = 100;

const BLANKS = /[\u00a0\u2000-\u200a\u202f\u205f\u3000\t]/g;
const FULL_WIDTH = /[\uff01-\uff5e]/g;

/** A quantity as one would type it on a plain keyboard: blanks of all widths, dashes, apostrophes and a stop at the end. */
export function plain(text: string): string {
  const typed = /^[ -~]*$/.test(text)
    ? text
    : text
        .replace(BLANKS, " ")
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
      // No cents: `5.000,- €`.
      .replace(/(?<=\d),-+(?!\d)/, ",00")
      .replace(/ *[.,;]$/, "")
  );
}

/** Digits with marks between them; a blank counts where three digits follow. */
const RUN = /^(?=[.,]?\d)(?:\d|[.,'_](?=\d)| (?=\d{3}(?!\d)))+\.?/;
/** Most numbers: no mark that could divide thousands. */
const UNMARKED = /^\d+(?:\.(?!\d{3}$)\d+)?$/;
const EXPONENT = /^[eE][+-]?\d+/;
/** Thousands, as most write them, and as India does: 5,00,000. */
const GROUPED = /^[1-9]\d{0,2}(?:([ '_.,])\d{3})(?:\1\d{3})*$|^[1-9]\d?(?:,\d\d)+,\d{3}$/;

/**
 * Reads an unsigned number: `5`, `0.25`, `1e-3`, `1,5`, `1.234,56`, `1 500`. A mark before exactly three digits divides thousands for some
 * and is the decimal point for others. Where `thousands` are usual a comma divides them and a point may do either; elsewhere a point is
 * what it is to programs, and a comma may be either, but that nobody writes out zeros after it. Undefined when there is no finite number.
 */
export function leadingNumber(text: string, thousands = false): LeadingNumber | undefined {
  const run = text.length > LONGEST_QUANTITY ? undefined : RUN.exec(text)?.[0];
  if (run === undefined) return undefined;
  const exponent = EXPONENT.exec(text.slice(run.length))?.[0] ?? "";
  const readings = UNMARKED.test(run) ? [run] : waysOf(run.replace(/\.$/, ""), thousands && exponent === "");
  const numbers = readings.map((digits) => ({ number: Number(digits + exponent), digits: digits + exponent }));
  if (numbers.length === 0 || !numbers.every(({ number }) => Number.isFinite(number))) return undefined;
  return { readings: numbers, rest: text.slice(run.length + exponent.length).trimStart() };
}

function waysOf(run: string, thousands: boolean): string[] {
  const decimal = decimalOf(run);
  const whole = GROUPED.test(run) ? run.replace(/\D/g, "") : undefined;
  if (decimal === undefined || whole === undefined) return [decimal ?? whole ?? []].flat();
  if (run.includes(",")) return thousands || run.endsWith("0") ? [whole] : [decimal, whole];
  return thousands ? [decimal, whole] : [decimal];
}

/** With its last mark, a point or a comma unlike those before, as the decimal point. */
function decimalOf(run: string): string | undefined {
  const [, before = "", mark, after = ""] = /^(.*?)(?:([.,])(\d+))?$/.exec(run) ?? [];
  if (/^\d*$/.test(before)) return mark === undefined ? before : `${before || "0"}.${after}`;
  return mark !== undefined && !before.includes(mark) && GROUPED.test(before)
    ? `${before.replace(/\D/g, "")}.${after}`
    : undefined;
}

/** The same number as nobody can take for thousands: "5.000" → "5", "1.536" → "1.5360". */
export function unmistakable(digits: string): string {
  const [, whole, after = ""] = /^(\d+)\.(\d*?)0*$/.exec(digits) ?? [];
  if (whole === undefined) return digits;
  return after === "" ? whole : `${whole}.${after}${after.length === 3 && whole !== "0" ? "0" : ""}`;
}

/** A percentage's digits as a share, rounded once: "99.95" → 0.9995 exactly as the literal 0.9995 would be. */
export function hundredth(digits: string): number {
  return /[eE]/.test(digits) ? Number(digits) / 100 : Number(`${digits}e-2`);
}
