import type { HostQuote } from "../../importers/inventory/inventoryTypes.js";
import type { Money } from "../../input/units/money.js";
import { formatForInput } from "../../input/units/parseNumber.js";

const formatMoney = ({ amount, currency }: Money): string => `${formatForInput(amount)} ${currency}`;

/** Writes what a load needs of a quote as `--host` takes it. Returns undefined for one with a rent or a license, which that cannot state. */
export function formatQuotedHost(quote: HostQuote): string | undefined {
  const { name, cores, memoryBytes, sockets, price, watts, supportPerYear, rentPerYear, licensePerYear } = quote;
  if (rentPerYear || licensePerYear) return undefined;
  return [
    `name=${name.replace(/[,;=]/g, "")},cores=${cores},memory=${formatForInput(memoryBytes / 2 ** 30)}GiB,price=${formatMoney(price)}`,
    sockets !== undefined && `sockets=${sockets}`,
    quote.gpus > 0 && `gpus=${quote.gpus}`,
    watts !== undefined && `power=${formatForInput(watts)}W`,
    supportPerYear && `support=${formatMoney(supportPerYear)}/y`,
  ]
    .filter(Boolean)
    .join();
}
