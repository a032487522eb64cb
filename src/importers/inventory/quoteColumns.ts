import { type Column, isNumericCell } from "../tables/columns.js";
import type { Table } from "../tables/table.js";
import * as shared from "./machineColumns.js";

const PER_HOST = "(costs?|price|fees?|contract)?((per)?(host|node|server|unit))?";
const PER_PART = "(per)?(core|socket|cpu)(and)?";
const PERIOD = "((per|for)?(\\d*(y|yrs?|years?|mo|months?|quarters?)|yearly|monthly|quarterly|annual|pa))";
const CURRENCY =
  "((in)?(k|thousands?|000s?)?(t?eur|usd|eur|gbp|chf|s?fr|cad|aud|jpy|inr|rs|sek|nok|dkk|pln|kr)?((in)?(lakhs?|lacs|crores?))?)";
const EVERY = "(annual|yearly|monthly|quarterly|\\d+(y|yr|year))";
/** A price for each core or socket must state its period, since such licenses are also sold once. */
const recurring = (name: string): string =>
  [
    `${EVERY}?${name}${PER_HOST}${CURRENCY}(${PERIOD}|${PER_PART}${PERIOD}|${PERIOD}${PER_PART})?${CURRENCY}%?`,
    `${EVERY}${name}${PER_HOST}${CURRENCY}${PER_PART}${CURRENCY}`,
  ].join(" ");

const priced = (name: string): string => `(${name})${PER_HOST}(each)?${CURRENCY}`;
const LIST_PRICE = priced("listprice|listenpreis|msrp|rrp");

const ARRAY = "((storage|san|nas|disk)?array|san|nas|sharedstorage)";

export const QUOTE_COLUMNS = {
  name: "quote(name)? name (host|server)?model option offer config(uration)? host server instance(type)? sku description vendor",
  vendor: "vendor supplier manufacturer make brand hersteller",
  coresPerSocket: shared.CORES_PER_SOCKET_PATTERNS,
  cores: shared.defineCores(shared.TOTAL_CORE_PATTERNS),
  sockets: shared.SOCKET_PATTERNS,
  cpus: shared.CPU_PATTERNS,
  /** Read only if no column has the cores. */
  threads: "(#|num|numberof|total)?(v(cpu|core)|thread|logical(cpu|core|processor))s?(count)?",
  memory: shared.HOST_MEMORY_COLUMN,
  gpus: shared.defineAmount(shared.GPU_PATTERNS),
  storage: shared.defineStorage(shared.STORAGE_PATTERNS),
  clock: shared.CLOCK_PATTERNS,
  price: {
    headers: [
      priced("(quoted?|offer(ed)?|discounted|net|final|your|our|negotiated)(unit)?(price|preis)|priceafterdiscount"),
      priced("(unit|purchase|hardware|host)?(price|preis|prix)"),
      priced("(unit|purchase|hardware)?cost|capex"),
      `(hourly|monthly)(price|cost|rate|rent)${CURRENCY} (price|cost|rate|rent|usd|eur)${CURRENCY}(per|an?)?(h|hr|hour|hourly|mo|mth|month|monthly)${CURRENCY}`,
      `(yearly|annual|quarterly)(price|rent)${CURRENCY}|(price|rent)${CURRENCY}(per|an?)?(yr|year|yearly|annual|quarter|quarterly)${CURRENCY}`,
      `~(hourly|monthly)${CURRENCY}`,
    ].join(" "),
    ranks: { plain: 0, current: 0 },
    resembles: ({ key, sample }: Column) =>
      /price|preis/.test(key) &&
      !/array|^san|^nas|shared|per|support|licen|total|old|previous|last/.test(key) &&
      sample.some(isNumericCell),
  },
  arrayPrice: priced(`${ARRAY}(price|cost|preis)|(price|cost|preis)(of|for)?(the)?${ARRAY}`),
  listPrice: LIST_PRICE,
  discount: "(discount|rabatt)%?",
  /** The price of `count` hosts. */
  totalPrice: priced("(total|extended)(price|cost)|total|gesamtpreis"),
  count: "qty quantity count menge",
  billing: "billing(period|cycle)? period unit per term interval",
  currency: "currency",
  watts: "(avg|average|typical)?power(draw|consumption|usage)?(in)?([km]?w|(kilo|mega)?watts?)? watt(s|age)",
  support: recurring("(support|maintenance)"),
  license: recurring("(software)?licen[sc](es?|ing)"),
};

export type QuoteTable = Table<keyof typeof QUOTE_COLUMNS>;
