import { uniqueMessages } from "../../input/format/messages/combineMessages.js";
import { advice, say } from "../../input/format/messages/message.js";
import { storeMessages } from "../../input/format/messages/storedMessages.js";
import { formatInteger } from "../../input/format/numbers.js";
import type { Money } from "../../input/units/money.js";
import { findWattsPerUnit } from "../../input/units/power.js";
import { groupBy, omitUndefined } from "../../kernel/collections.js";
import { parseProcessorName } from "../tables/cellGrammar.js";
import { columnChoice } from "../tables/columnChoices.js";
import type { Column } from "../tables/columns.js";
import { nameColumns } from "../tables/columns.js";
import { MissingTableError } from "../tables/missingTables.js";
import type { Sheet, SheetRow } from "../tables/sheets.js";
import type { TableReading } from "../tables/tableReading.js";
import { isOnlyTotal, saysTotal } from "../tables/totalRows.js";
import { doubtCheapQuotes, type QuoteRow } from "./doubtfulPrices.js";
import { countDisks, readClock, readProcessors, settleHostSizes } from "./hostRows.js";
import { warnOfImplausibleSizes } from "./implausibleSizes.js";
import { rejectInstanceTypes } from "./instanceTypes.js";
import type { HostQuote } from "./inventoryTypes.js";
import * as shared from "./machineColumns.js";
import type { QuoteTable } from "./quoteColumns.js";
import { QUOTE_COLUMNS } from "./quoteColumns.js";
import {
  createMoneyReader,
  findBilledPart,
  findPriceColumn,
  readPrice,
  rejectUnnamedPrices,
  settlePrices,
} from "./quotePrices.js";

const MAX_QUOTES = 10_000;
const UNREAD_PRICE = { amount: 0, currency: "" };
/** With simultaneous multithreading, as on most x86 servers. */
const THREADS_PER_CORE = 2;

/**
 * Reads the host models in the sheet that has prices.
 * @throws UnparsableFileError
 */
export function readQuotes(file: string, sheets: readonly Sheet[], reading: TableReading): HostQuote[] {
  const table = reading.chooseTable(
    "quotes",
    sheets,
    QUOTE_COLUMNS,
    (one) => one.columns.memory && findPriceColumn(one),
  );
  if (!table?.rows[0])
    throw new MissingTableError(
      { file },
      "has no table of quotes, with a row for each host model below the header",
      "name,cores,memory,price",
    );
  const { columns } = table;
  settleHostSizes(table);
  settlePrices(table);
  const hasCores = columns.cores ?? columns.coresPerSocket ?? columns.cpus?.sample.some((cell) => Number(cell) > 4);
  if (hasCores && columns.threads) {
    table.explained.add(columns.threads.index);
    delete columns.threads;
  }
  const countsSockets = columns.cores ?? columns.coresPerSocket ?? columns.threads;
  const processors = table.header.find((column) => !table.findUse(column) && namesProcessors(column));
  if (!countsSockets && !columns.cpus && processors) columns.cpus = processors;
  if (!columns.memory && !countsSockets && !columns.cpus) rejectInstanceTypes([table.sheet]);
  if (columns.memory) rejectUnnamedPrices(table);
  table.require({
    ...(!countsSockets && !columns.cpus && { cores: "Cores" }),
    memory: "Memory (GB)",
    ...(!findPriceColumn(table) && { price: "Price" }),
  });
  // A price may be before or after the discount, and for one host or for all. Those columns then get a warning.
  if (!columns.listPrice && !table.isChosen("discount")) delete columns.discount;
  if (columns.count && !columns.totalPrice) {
    const count = columns.count;
    const price = findPriceColumn(table)!;
    if (count.sample.some((cell) => Number(cell) !== 1)) {
      table.accountedFor.add(count.index);
      table.warnings.push(
        say`${table.describeColumn(price)} was read as the price of one host.${advice` If it is for all under ${nameColumns([count])}, use ${columnChoice("totalPrice", table.identify(price))}.`}`,
      );
    }
    table.explained.add(count.index);
    delete columns.count;
  }
  const unread = table.header.find(
    (column) =>
      /support|licen[sc]/.test(column.key) &&
      !table.findUse(column) &&
      table.rows.some((row) => /^\W*\d[\d\W]*k?\W*$/.test(table.readText(row, column))),
  );
  if (unread)
    table.addProblem(
      table.createError(
        table.headerRow,
        unread,
        'is not understood; give the cost for one host as "Support per year" or "License per year", or remove the column',
      ),
    );
  const readMemory = table.createSizeReader(columns.memory, shared.HOST_MEMORY);
  // In any language, a first column that means nothing else names the quotes.
  const nameColumn = columns.name ?? table.header.slice(0, 1).find((first) => !table.findUse(first));
  if (nameColumn) columns.name = nameColumn;
  const filled = table.rows.filter(({ cells }) => cells.filter((cell) => cell !== "").length > 1);
  const rows = filled.filter((row) => {
    const label = String(row.cells.find((cell) => cell !== ""));
    return !isOnlyTotal(label) && !(saysTotal(label) && !table.readText(row, countsSockets ?? columns.cpus));
  });
  if (!rows[0]) throw table.createError(table.rows[0], undefined, "is no quote; add a row for each host model");
  if (rows.length > MAX_QUOTES)
    throw table.createError(
      rows[MAX_QUOTES]!,
      undefined,
      `is beyond the limit of ${formatInteger(MAX_QUOTES)} quotes; remove some`,
    );
  reading.skipped.totals += filled.length - rows.length;
  reading.skipped.remarks += table.rows.length - filled.length;
  const readStorage = table.createSizeReader(columns.storage, shared.HOST_STORAGE);
  const money = createMoneyReader(table);
  const priced = rows.flatMap((row) => {
    // The other cells of a row with a bad price are still checked.
    const cost = table.collect(() => readPrice(table, row, money) ?? false);
    return cost === false ? [] : { price: UNREAD_PRICE, ...cost, row };
  });
  if (!priced[0]) throw table.reject(rows[0], findPriceColumn(table)!, "is no price; write one, such as $34000");
  const quotes = priced.map(({ row, price, rent }): HostQuote => {
    const need = <T>(value: T | undefined, column: Column | undefined): T => {
      if (value) return value;
      throw table.createError(row, column, "needs a value above 0; add it, or remove the row");
    };
    const read = (column: Column | undefined) => table.readCount(row, column, shared.MAX_CORES);
    // A column "CPU" may name the processor's model.
    const cpus = countsSockets && /^\d+$/.test(table.readText(row, columns.cpus)) ? columns.cpus : undefined;
    const named = readProcessors(table, row, columns.cores ?? (countsSockets ? undefined : columns.cpus));
    const sockets =
      table.collect(() => table.readCount(row, columns.sockets ?? cpus, 64)) ||
      named?.sockets ||
      table.collect(() => (!named && read(columns.cores) ? table.readQuantity(row, columns.cores)?.factor : undefined));
    const readCores = (): number | undefined =>
      columns.threads
        ? Math.ceil((read(columns.threads) ?? 0) / THREADS_PER_CORE)
        : countsSockets
          ? (read(columns.cores) ??
            (read(columns.coresPerSocket) ?? 0) * need(sockets, columns.sockets ?? countsSockets))
          : read(columns.cpus);
    const cores =
      table.collect(() => need(named ? named.cores * (sockets ?? 1) : readCores(), countsSockets ?? columns.cpus)) ?? 0;
    const storageBytes = table.collect(() => readStorage(row)) ?? 0;
    const readCost = (column: Column | undefined): Money | undefined =>
      table.collect(() => {
        const cost = money.read(row, column, price);
        const unit = cost && findBilledPart(`${table.readText(row, column)} ${column!.header}`);
        const count = unit === "core" ? cores : unit ? need(sockets, columns.sockets ?? column) : 1;
        return cost && { ...cost, amount: cost.amount * count };
      });
    return {
      name: table.readText(row, nameColumn) || `row ${row.line}`,
      cores,
      sockets,
      memoryBytes: table.collect(() => need(readMemory(row), columns.memory)) ?? 0,
      gpus: table.collect(() => read(columns.gpus)) ?? 0,
      storageBytes,
      price,
      watts: table.collect(() => readWatts(table, row)),
      supportPerYear: readCost(columns.support),
      licensePerYear: readCost(columns.license),
      ...omitUndefined({
        rentPerYear: rent,
        disks: storageBytes ? countDisks(table, row, columns.storage) : undefined,
        arrayPrice: table.collect(() => money.read(row, columns.arrayPrice, price)),
        vendor: table.readText(row, columns.vendor) || undefined,
        gigahertz: readClock(table, row, columns.clock),
      }),
    };
  });
  table.throwProblems();
  if (columns.threads)
    table.warnings.push(
      say`${table.describeColumn(columns.threads)} counts threads, so ${table.readCount(priced[0].row, columns.threads, shared.MAX_CORES)!} were taken as ${quotes[0]!.cores} cores.${advice` If each is a whole core, use ${columnChoice("cores", table.identify(columns.threads))}.`}`,
    );
  warnOfImplausibleSizes(
    table,
    "host",
    priced.map(({ row }) => row),
    quotes,
  );
  const offers = doubtCheapQuotes(table, mergeEqualQuotes(quotes.map((quote, i) => ({ quote, row: priced[i]!.row }))));
  table.units.set(findPriceColumn(table)!.index, quotes[0]!.price.currency);
  reading.account([table]);
  const warnings = uniqueMessages(reading.warnings);
  return warnings[0] ? offers.with(0, { ...offers[0]!, ...storeMessages({ warnings }) }) : offers;
}

/** Keeps one of the quotes that are equal in all that was read, and tells the others of one name apart by their rows. */
function mergeEqualQuotes(quotes: readonly QuoteRow[]): QuoteRow[] {
  const distinct = [...groupBy(quotes, ({ quote }) => JSON.stringify(quote)).values()].map(([first]) => first);
  const byName = groupBy(distinct, ({ quote }) => quote.name);
  return distinct.map(({ quote, row }) => {
    const isRepeated = byName.get(quote.name)![0].row !== row;
    return { row, quote: isRepeated ? { ...quote, name: `${quote.name} (row ${row.line})` } : quote };
  });
}

const namesProcessors = ({ key, sample }: Column): boolean =>
  /cpu|processor|prozessor/.test(key) && sample.some((cell) => parseProcessorName(String(cell)));

function readWatts(table: QuoteTable, row: SheetRow): number | undefined {
  const column = table.columns.watts;
  const [ofColumn = "W"] = /(?:[km]w|(?:kilo|mega)watts?)$/.exec(column?.key ?? "") ?? [];
  const [unit = ofColumn] = /[a-z]*w[a-z]*/i.exec(table.readText(row, column)) ?? [];
  const watts = findWattsPerUnit(unit);
  const power = table.readQuantity(row, column, watts === 1);
  if (power && (power.before || !watts || !findWattsPerUnit(power.after || unit)))
    throw table.reject(row, column!, "is not a power such as 800 W or 0.8 kW; correct it");
  return power && power.number * watts!;
}
