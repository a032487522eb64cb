// Tells which currency the symbol in a number format stands for.

/** Whether the text of a workbook, such as a header, matches a pattern. */
export type TextSearch = (pattern: RegExp) => boolean;

export const ISO_CODES =
  `AED ARS AUD BDT BGN BHD BRL CAD CHF CLP CNY COP CZK DKK EGP EUR GBP HKD HUF IDR ILS INR ISK JPY KES KRW KWD
  KZT MAD MXN MYR NGN NOK NZD OMR PEN PHP PKR PLN QAR RON RSD RUB SAR SEK SGD THB TRY TWD UAH USD VND ZAR`.split(/\s+/);

/** The symbols that stand for one currency, in lower case and without a final point. */
const SYMBOLS: Readonly<Record<string, string>> = {
  AUD: "a$ au$",
  BRL: "r$",
  CAD: "c$ ca$",
  CHF: "fr sfr",
  CNY: "rmb cn¥",
  CZK: "kč",
  DKK: "dkr",
  EUR: "€ euro euros",
  GBP: "£",
  HKD: "hk$",
  HUF: "ft",
  ILS: "₪",
  INR: "₹",
  JPY: "円",
  KRW: "₩ ￦ 원",
  NOK: "nkr",
  NZD: "nz$",
  PLN: "zł zl",
  RUB: "₽ руб",
  SEK: "skr",
  THB: "฿",
  TRY: "₺ tl",
  UAH: "₴ грн",
  USD: "us$",
};

const CODE_BY_SYMBOL: ReadonlyMap<string, string> = new Map(
  ISO_CODES.flatMap((code) => [code.toLowerCase(), ...(SYMBOLS[code]?.split(" ") ?? [])].map((name) => [name, code])),
);

/** The symbols that currencies share. Each currency has its Windows locale ids in hexadecimal, and its country. */
const SHARED_SYMBOLS: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map(
  Object.entries({
    kr: {
      SEK: "41d se",
      NOK: "414 814 no",
      DKK: "406 438 dk fo",
      ISK: "40f is",
    },
    $: {
      AUD: "c09 au",
      CAD: "1009 c0c ca",
      NZD: "1409 nz",
      SGD: "1004 4809 sg",
      MXN: "80a mx",
      ARS: "2c0a ar",
      CLP: "340a cl",
      COP: "240a co",
    },
    "¥": {
      JPY: "411 jp",
      CNY: "804 cn",
    },
    元: {
      CNY: "804 cn",
      TWD: "404 tw",
    },
    rs: {
      INR: "439 4009 in",
      PKR: "420 pk",
    },
  }),
);

const OTHER_SYMBOL = /^(?:(?:[A-Z]{2}|S)\$|\p{Sc}|R|RM|Rp|lei|kn|din|лв|р)\.?$/u;
const NOT_DOLLARS = new RegExp(`[€£¥₹]|(?<![A-Z])(?:${ISO_CODES.filter((code) => code !== "USD").join("|")})\\b`);

/**
 * Returns the ISO 4217 code for a symbol, the symbol itself if that stays open, or undefined if it is no currency.
 * @param locale as in `[$kr-41D]` or `[$kr-sv-SE]`. Without one, "kr" is SEK if the workbook names no other crown than that.
 */
export function identifyCurrency(symbol: string, locale: string, hasText: TextSearch): string | undefined {
  const name = symbol.toLowerCase().replace(/\.$/, "").replace("￥", "¥");
  const shared = SHARED_SYMBOLS.get(name);
  if (!shared) return CODE_BY_SYMBOL.get(name) ?? (OTHER_SYMBOL.test(symbol) ? symbol : undefined);
  const place = locale.toLowerCase().replace(/^.*-|^0+/, "");
  const local = Object.keys(shared).find((code) => shared[code]!.split(" ").includes(place));
  // The readers of amounts know these two signs, and let a header say which currency is meant.
  if (local || name === "$" || name === "¥") return local ?? name;
  const named = Object.keys(shared).filter((code) => hasText(new RegExp(`(?<![A-Z])${code}\\b`)));
  return named.length === 1 ? named[0] : symbol;
}

/** A built-in format shows the currency of whoever opens the workbook. That is taken as dollars, unless the text names another. */
export const guessBuiltInCurrency = (hasText: TextSearch): string => (hasText(NOT_DOLLARS) ? "" : "$");
