import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import type { HostQuote, Inventory, LoadHistory } from "../../../importers/inventory/inventoryTypes.js";
import {
  createInputError,
  extractInputProblems,
  InputError,
  runStepsCollectingProblems,
} from "../../../input/diagnostics/inputError.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { getPreset } from "../../../input/presets/defaultsTracker.js";
import type { Money } from "../../../input/units/money.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { parsePurchaseOptions } from "../../../jobs/requests/purchaseOptions.js";
import { sizeJob } from "../../../jobs/size.js";
import { formatBillOfMaterialsCsv } from "../../../report/capacity/billOfMaterialsCsv.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import { type Field, type Form, isProblemOf, listEntered, toArguments, toFlag } from "../../forms/field.js";
import { HOST_FIELDS, INVENTORY_FIELDS, LOAD_FIELDS, LOAD_UNIT, TABLE_FIELDS } from "../../forms/jobFields.js";
import { displayAnswer, type JobAnswer } from "./jobAnswer.js";
import { readOverrides } from "./readOverrides.js";
import type { ReadTables } from "./readTables.js";
import { listFileArguments, type TableNames, toOptions, toTableAccount } from "./tableArguments.js";

/** What to size, and with which hosts. */
export interface PurchaseQuestion {
  readonly form: Form;
  readonly tables: ReadTables;
  readonly names: TableNames;
  /** The one cluster of an inventory to size; "" for all. */
  readonly cluster: string;
  /** The index of the quote to buy, the model in the form, or whichever quote is the cheapest. */
  readonly model: number | "typed" | "cheapest";
}

/**
 * Writes the host in a form as `--host` takes it. A price without a currency is in dollars.
 * @throws InputError about the field of each bad part.
 */
function formatTypedHost(fields: readonly Field[], form: Form): string | undefined {
  const steps = listEntered(fields, form).map(([field, value]) => () => {
    const host = `${field.name}=${field.name === "price" ? value.replace(/^[\d.,]+[km]?$/i, "$$$&") : value}`;
    try {
      parsePurchaseOptions({ host });
      return host;
    } catch (error) {
      throw new InputError(extractInputProblems(error).map((problem) => ({ ...problem, file: toFlag(field) })));
    }
  });
  return runStepsCollectingProblems(...steps).join() || undefined;
}

const formatMoney = ({ amount, currency }: Money): string => `${formatForInput(amount)} ${currency}`;

/** Writes a quote as `--host` takes it, which has no rent and no license. */
function formatQuotedHost(quote: HostQuote): string {
  const { name, cores, memoryBytes, sockets, gigahertz, gpus, storageBytes, price, watts, supportPerYear } = quote;
  return flattenAndDropFalsy(
    `name=${name.replaceAll(",", "")},cores=${cores},memory=${formatForInput(memoryBytes / 2 ** 30)}GiB,price=${formatMoney(price)}`,
    sockets !== undefined && `sockets=${sockets}`,
    gigahertz !== undefined && `ghz=${gigahertz}`,
    gpus > 0 && `gpus=${gpus}`,
    storageBytes > 0 &&
      `storage=${quote.disks ? `${quote.disks}x` : ""}${formatForInput(storageBytes / (quote.disks ?? 1) / 1e9)}GB`,
    quote.arrayPrice && `array=${formatMoney(quote.arrayPrice)}`,
    watts !== undefined && `power=${formatForInput(watts)}W`,
    supportPerYear && `support=${formatMoney(supportPerYear)}/y`,
  ).join();
}

/** @throws InputError */
function describeHost({ form, tables, model }: PurchaseQuestion, fields: readonly Field[]): string | undefined {
  if (typeof model !== "number") return model === "typed" ? formatTypedHost(fields, form) : undefined;
  const quote = tables.quotes![model];
  if (!quote.rentPerYear && !quote.licensePerYear) return formatQuotedHost(quote);
  const remedy = tables.subject?.kind === "inventory" ? "remove the other rows from its file" : "enter its price";
  throw createInputError("--host", `this quote has a rent or a license, so it cannot be chosen here; ${remedy}`);
}

/**
 * Sizes an inventory. If that fails while nothing says how large a host is, the error asks for it in the page's terms.
 * @throws InputError
 */
function sizeOrAskForHost<Outcome>({ form, tables, names, model }: PurchaseQuestion, size: () => Outcome): Outcome {
  try {
    return size();
  } catch (error) {
    const [cores, memory, price] = HOST_FIELDS;
    const hosts = (tables.subject as Inventory).clusters.flatMap((cluster) => cluster.hosts);
    const isTyped = listEntered([cores, memory], form).length === 2;
    const isKnown = model !== "typed" || isTyped || hosts.some(({ memoryBytes }) => memoryBytes > 0);
    const isOfField = extractInputProblems(error).some((one) =>
      INVENTORY_FIELDS.some((field) => isProblemOf(field, one)),
    );
    if (isKnown || isOfField) throw error;
    throw createInputError(
      "",
      `${names.subject?.[0] ?? "The inventory"} does not say how large a host is. Open a file of quotes, or fill in “${cores.label}”, “${memory.label}” and “${price.label}”.`,
    );
  }
}

const HOST_MODEL = { name: "host", label: "Host model" };
const OTHER_FIELDS: readonly Field[] = [HOST_MODEL, { name: "cluster", label: "Cluster" }, ...TABLE_FIELDS];

/**
 * Plans the hosts for an inventory, as `hasim capacity` does.
 * @throws InputError
 */
export function answerInventoryPurchase(question: PurchaseQuestion): JobAnswer {
  const { tables, names, cluster, model } = question;
  const host = describeHost(question, HOST_FIELDS);
  const form = host ? { ...question.form, models: "" } : question.form;
  const quotes = model === "cheapest" ? tables.quotes : undefined;
  const fields = withStatedDefaults(INVENTORY_FIELDS, form);
  const outcome = sizeOrAskForHost(question, () =>
    sizeJob({
      kind: "inventoryCapacity",
      inventory: tables.subject as Inventory,
      scenario: { catalog: loadPresetCatalog(), overrides: readOverrides(fields, form) },
      purchase: { ...toOptions(fields, form), ...(host && { host }), quotes, cluster: cluster || undefined },
      account: toTableAccount(tables, quotes ? ["subject", "quotes"] : ["subject"]),
    }),
  );
  const { result } = outcome;
  // The page shows the totals beside each file, but not those of one cluster.
  const shown = cluster ? result : { ...result, read: [] };
  return {
    ...displayAnswer({ ...outcome, result: shown }, [...INVENTORY_FIELDS, ...OTHER_FIELDS]),
    source: outcome,
    ...(result.purchase && { csv: formatBillOfMaterialsCsv(result.purchase) }),
    command: [
      ...["capacity", ...listFileArguments({ ...names, quotes: quotes && names.quotes }, tables)],
      ...(cluster ? ["--cluster", cluster] : []),
      ...(host ? ["--host", host] : []),
      ...toArguments(fields, form),
    ],
    files: [],
  };
}

/**
 * Plans the hosts for a load that is typed or read from a history, as `hasim capacity` does.
 * @throws InputError
 */
export function answerLoadPurchase(question: PurchaseQuestion): JobAnswer {
  const { tables, names } = question;
  const history = tables.subject as LoadHistory | undefined;
  const catalog = loadPresetCatalog();
  const horizon = question.form.horizon?.trim() || String(getPreset(catalog, "hosts.horizon").value);
  const form: Form = { ...question.form, horizon };
  const missing = LOAD_FIELDS.filter(
    ({ name }) => (name === "capacity-per-node" || (name === "demand" && !history)) && !form[name]?.trim(),
  );
  if (missing.length > 0)
    throw new InputError(
      missing.map((field) => ({ file: toFlag(field), path: "", message: "is needed", suggestion: "900/s" })),
    );
  const host = describeHost(
    question,
    HOST_FIELDS.filter(({ name }) => name !== "memory"),
  );
  const fields = withStatedDefaults(LOAD_FIELDS, form).filter(({ name }) => !host || name !== "models");
  const options = toOptions(fields, form);
  const fileName = names.subject?.[0] ?? "capacity";
  const outcome = sizeJob({
    kind: "capacity",
    scenario: { text: "needs: {}", fileName, catalog, overrides: readOverrides(fields, form) },
    history,
    zones: parsePurchaseOptions({ zones: options.zones }).zones,
    purchase: { ...options, ...(host && { host }) },
    account: toTableAccount(tables, history ? ["subject"] : []),
  });
  const { result } = outcome;
  return {
    ...displayAnswer(outcome, [...LOAD_FIELDS, LOAD_UNIT, ...OTHER_FIELDS]),
    ...(result.purchase && { csv: formatBillOfMaterialsCsv(result.purchase) }),
    command: [
      ...["capacity", ...(history ? listFileArguments({ subject: names.subject }, tables) : [])],
      ...(host ? ["--host", host] : []),
      ...toArguments([...fields, ...(history ? [LOAD_UNIT] : [])], form),
    ],
    files: [],
  };
}
