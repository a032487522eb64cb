const SYMBOLS: Readonly<Record<string, string>> = {
  $: "USD",
  "€": "EUR",
  "£": "GBP",
  "¥": "JPY",
  "₹": "INR",
  US$: "USD",
  A$: "AUD",
  C$: "CAD",
  NZ$: "NZD",
  R$: "BRL",
  dollar: "USD",
  dollars: "USD",
  euro: "EUR",
  euros: "EUR",
};
const CODES = "USD EUR GBP JPY INR CHF CAD AUD NZD CNY KRW BRL SEK NOK DKK PLN".split(" ");

const BY_NAME: ReadonlyMap<string, string> = new Map(
  [...Object.entries(SYMBOLS), ...CODES.map((code) => [code, code] as const)].map(([name, code]) => [
    name.toLowerCase(),
    code,
  ]),
);

/** Words and signs of currencies, those that begin with others first. */
export const CURRENCY_NAMES = [...BY_NAME.keys()].sort((a, b) => b.length - a.length);

/** The ISO 4217 code behind the names before and after a sum: one of them, or two for the same, `$5000 CAD`. */
export function currencyNamed(before: string, after: string): string | undefined {
  const [one, other] = [before, after].map((name) => BY_NAME.get(name.toLowerCase()));
  if (one === undefined || other === undefined || one === other) return one ?? other;
  return before === "$" && other.endsWith("D") ? other : undefined;
}
