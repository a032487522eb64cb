import type { Table } from "../tables/table.js";
import type { UnusedColumnRules } from "../tables/tableReading.js";
import * as shared from "./machineColumns.js";

const PER_HOST = "(costs?|price|fees?|contract)?((per)?(host|node|server|unit))?";
const PERIOD = "((per|for)?(\\d*(y|yrs?|years?|mo|months?)|yearly|monthly|annual|pa))?";
const CURRENCY = "((in)?(k|thousands?|000s?)?(t?eur|usd|eur|gbp|chf|cad|aud|jpy|inr|sek|nok|dkk|pln)?)";
const recurring = (name: string): string =>
  `(annual|yearly|monthly|\\d+(y|yr|year))?${name}${PER_HOST}${CURRENCY}${PERIOD}${CURRENCY}%?`;

const priced = (name: string): string => `(${name})${PER_HOST}(each)?${CURRENCY}`;
const LIST_PRICE = priced("listprice|listenpreis|msrp|rrp");

export const QUOTE_COLUMNS = {
  name: "quote(name)? name (host|server)?model option offer config(uration)? host server instance(type)? sku description vendor",
  vendor: "vendor supplier manufacturer make brand hersteller",
  coresPerSocket: shared.CORES_PER_SOCKET_PATTERNS,
  cores: shared.TOTAL_CORE_PATTERNS,
  sockets: shared.SOCKET_PATTERNS,
  cpus: shared.CPU_PATTERNS,
  memory: shared.MEMORY_PATTERNS,
  gpus: shared.GPU_PATTERNS,
  storage: shared.STORAGE_PATTERNS,
  clock: shared.CLOCK_PATTERNS,
  price: [
    priced("(quoted?|offer(ed)?|discounted|net|final|your|our|negotiated)(unit)?(price|preis)|priceafterdiscount"),
    priced("(unit|purchase|hardware|host)?(price|preis|prix)"),
    priced("(unit|purchase|hardware)?cost|capex"),
    `(hourly|monthly)(price|cost|rate|rent)${CURRENCY} (price|cost|rate|rent|usd|eur)${CURRENCY}(per|an?)?(h|hr|hour|mo|month)${CURRENCY}`,
  ].join(" "),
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

export const UNUSED_QUOTE_COLUMNS: UnusedColumnRules = {
  harmless: ".*(warranty|delivery|leadtime|weight|height|units|threads|valid).* u",
  suggestRole: ({ key }) =>
    /cpu|core/.test(key) ? "cores" : /mem|ram/.test(key) ? "memory" : /price|preis/.test(key) ? "price" : undefined,
};
