// Reads inventories, quotes and histories of load. Their readers are loaded only when such a file may have been given.

import type { Inventory } from "../importers/inventory/inventoryTypes.js";
import type { InputFile } from "../importers/tables/sheets.js";
import { createImportedTextFile } from "../input/configFiles/configFileText.js";
import { decodeText } from "../input/configFiles/decodeText.js";
import { catchInputProblems, InputError, runStepsCollectingProblemsAsync } from "../input/diagnostics/inputError.js";
import type { Flags } from "../jobs/question/flagValues.js";
import { listRepeatedFlagValues } from "../jobs/question/flagValues.js";
import type { QuestionTables } from "../jobs/question/questionTables.js";
import { NO_TABLES } from "../jobs/question/questionTables.js";
import { textHasScenarioMarkerKey } from "../scenario/recognizeScenario.js";
import type { CapacityFileReader } from "./capacityInputs.js";

/** The files of RVTools' export to CSV that hasim reads. */
const RVTOOLS_TAB = /(?:^|[\\/])RVTools_tabv(?:Info|Host|CPU|Memory)\.csv$/i;

const createReader = async (flags: Flags): Promise<CapacityFileReader> =>
  new (await import("./capacityInputs.js")).CapacityFileReader({
    columns: listRepeatedFlagValues(flags.columns).join(),
    sheet: listRepeatedFlagValues(flags.sheet),
  });

/** Where a front end has its tables. */
export interface TableStore {
  /** @throws InputError */
  readFile(path: string): InputFile;
  /** Lists the paths of the files in a folder, in order. Returns undefined for anything else. */
  listFolder(path: string): readonly string[] | undefined;
}

const openQuotes = (store: TableStore, flags: Flags): InputFile[] =>
  listRepeatedFlagValues(flags.quotes).map((path) => store.readFile(path));

/** Returns the files that these paths stand for, unless they cannot be an inventory or a history. */
export function openFiles(store: TableStore, paths: readonly string[]): InputFile[] | undefined {
  const expanded = paths.map((path) => store.listFolder(path)?.filter((file) => RVTOOLS_TAB.test(file)) ?? [path]);
  const files = expanded.flat();
  if (!files[0] || expanded.some((found) => found.length === 0)) return undefined;
  const mayBeScenario = !/\.(csv|xlsx)$/i.test(files[0]);
  if (
    mayBeScenario &&
    textHasScenarioMarkerKey(createImportedTextFile(files[0], decodeText(store.readFile(files[0]).bytes)).text)
  )
    return undefined;
  return files.map(store.readFile);
}

/**
 * Reads the VMs and hosts in files, or in a folder that RVTools exported. Returns undefined for any other input.
 * @throws InputError
 */
export async function readMachineFiles(
  store: TableStore,
  paths: readonly string[],
  flags: Flags,
): Promise<Inventory | undefined> {
  const files = openFiles(store, paths);
  if (!files) return undefined;
  // With a history of outages, the flag names its columns.
  const reader = await createReader(flags.history === undefined ? flags : { sheet: flags.sheet });
  const read = await reader.read(files, { onlyMachines: true });
  reader.finish(flags.hasOtherTables === true);
  return read?.kind === "inventory" ? read : undefined;
}

/** Finds out whether files hold an inventory or a history of load. A table that cannot be read is taken for `fallback`. */
export async function findSubjectKind(
  store: TableStore,
  paths: readonly string[],
  { fallback = "inventory" as "inventory" | "load" | null, onlyMachines = false } = {},
): Promise<"inventory" | "load" | undefined> {
  const files = openFiles(store, paths);
  if (!files) return undefined;
  try {
    return (await (await createReader({})).read(files, { onlyMachines }))?.kind;
  } catch (error) {
    if (error instanceof InputError) return fallback ?? undefined;
    throw error;
  }
}

/**
 * Reads the inventory or the history of load, if that is what the job was given, and the quotes. With a stated demand,
 * Kubernetes objects are config files, which describe the service to size.
 * @throws InputError
 */
export async function readCapacityTables(store: TableStore, flags: Flags): Promise<QuestionTables> {
  const files = openFiles(store, [...listRepeatedFlagValues(flags.scenario), ...listRepeatedFlagValues(flags.files)]);
  if ((files ?? flags.quotes ?? flags.columns ?? flags.sheet) === undefined) return NO_TABLES;
  const reader = await createReader(flags);
  const loadUnit = flags["load-unit"] as string | undefined;
  const onlyMachines =
    (flags.demand ?? flags.service) !== undefined ||
    listRepeatedFlagValues(flags.set).some((one) => /demand/.test(one));
  const [read, quoted] = await runStepsCollectingProblemsAsync(
    async () => files && reader.read(files, { loadUnit, onlyMachines }),
    async () => (flags.quotes ? reader.readQuotes(openQuotes(store, flags)) : undefined),
  );
  return {
    ...(read?.kind === "load" ? { history: read } : { inventory: read }),
    quotes: quoted?.quotes,
    account: { columns: reader.finish(flags.hasOtherTables === true), skippedQuoteRows: quoted?.skipped },
    replacesScenario: read !== undefined,
  };
}

/** A table of at most 200 applications is smaller than this, also as a workbook. */
const MAX_TIER_FILE_BYTES = 1_000_000;

/** Finds the table of tiers or applications among some files, by its header. One that cannot be opened is none. */
export async function findTierFile(store: TableStore, paths: readonly string[]): Promise<string | undefined> {
  const files = paths
    .filter((path) => /\.(?:csv|tsv|xls[xm]?|md)$/i.test(path) && !RVTOOLS_TAB.test(path))
    .map((path) => catchInputProblems(() => store.readFile(path)))
    .filter((file): file is InputFile => "bytes" in file && file.bytes.length <= MAX_TIER_FILE_BYTES);
  if (files.length === 0) return undefined;
  const kinds = await (await import("./recognizeTables.js")).recognizeTables(files);
  return files[kinds.indexOf("tiers")]?.name;
}

/**
 * Reads the inventory, if that is what the job was given, and the tables of tiers, restores and quotes.
 * @param hasStack true if the tiers may group the services of a stack. Without those or an inventory, they are applications.
 * @throws InputError
 */
export async function readRecoveryTables(store: TableStore, flags: Flags, hasStack: boolean): Promise<QuestionTables> {
  const files = openFiles(store, [...listRepeatedFlagValues(flags.scenario), ...listRepeatedFlagValues(flags.files)]);
  if ((files ?? flags.tiers ?? flags.restores ?? flags.quotes) === undefined) return NO_TABLES;
  const [reader, { readApplicationTable, readTierTable }, { readRestoreTable }] = await Promise.all([
    // With a history of outages, the flag names its columns.
    createReader(flags.history === undefined ? flags : { sheet: flags.sheet }),
    import("../importers/recovery/tierTable.js"),
    import("../importers/recovery/restoreTable.js"),
  ]);
  const open = (flag: string): InputFile | undefined =>
    flags[flag] === undefined ? undefined : store.readFile(String(flags[flag]));
  const [tierFile, restoreFile] = ["tiers", "restores"].map(open);
  const quoteFiles = openQuotes(store, flags);
  const [tiers, restores, quoted, read] = await runStepsCollectingProblemsAsync(
    async () => tierFile && reader.readTable(tierFile, files || hasStack ? readTierTable : readApplicationTable),
    async () => restoreFile && reader.readTable(restoreFile, readRestoreTable),
    async () => (quoteFiles.length > 0 ? reader.readQuotes(quoteFiles) : undefined),
    async () => files && reader.read(files, { onlyMachines: true }),
  );
  const inventory = read?.kind === "inventory" ? read : undefined;
  return {
    inventory,
    tiers,
    restores,
    quotes: quoted?.quotes,
    account: { columns: reader.finish(flags.hasOtherTables === true), skippedQuoteRows: quoted?.skipped },
    replacesScenario: inventory !== undefined,
  };
}
