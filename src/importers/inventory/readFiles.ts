// Recognizes what a file holds by its content, and hands it to that reader.

import {
  catchUnparsable,
  createImportedTextFile,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import { decodeLeniently, detectEncoding } from "../../input/configFiles/decodeText.js";
import { advice, flag, forTerminal, say } from "../../input/format/messages/message.js";
import { kubernetesImporter } from "../formats/kubernetes/importer.js";
import type { InputFile, Sheet } from "../tables/sheets.js";
import { isWorkbook, readCsv, readWorkbook } from "../tables/sheets.js";
import type { TableReading } from "../tables/tableReading.js";
import type { Inventory, LoadHistory } from "./inventoryTypes.js";
import { readKubernetesDump } from "./kubernetesDump.js";
import { readLoadTable } from "./loadTable.js";
import type { LoadUnit } from "./loadUnits.js";
import { readMachineTables, rejectListOfDisks } from "./machineTables.js";
import { isPrometheusText, readPrometheusLoad } from "./prometheusLoad.js";
import { isProxmoxResources, readProxmoxResources } from "./proxmox.js";

const TABLE_FILE = /\.(?:csv|tsv|xls[xm]?)$/i;
/** A pipe has no extension. */
const MAYBE_TABLE_FILE = /(?:^|[\\/])[^.]*$|\.(?:txt|tab|dat)$/i;

/** Decodes text. Excel saves CSV in the Windows code page, where the euro sign is 0x80, unless it is told otherwise. */
function decode({ name, bytes }: InputFile): ImportedTextFile {
  const text = decodeLeniently(bytes);
  const isLegacy = text.includes("\uFFFD") && detectEncoding(bytes) === "utf-8" && bytes[0] !== 0xef;
  return createImportedTextFile(
    name,
    isLegacy ? new TextDecoder("windows-1252").decode(bytes).replaceAll("\x80", "€") : text,
  );
}

/**
 * Reads the sheets of a file. Text that is not named like a table and does not parse as one has none.
 * @param wanted the sheets to read even from an export whose other sheets are skipped.
 */
export async function readSheets(file: InputFile, wanted: readonly string[] = []): Promise<Sheet[]> {
  if (isWorkbook(file.bytes)) return readWorkbook(file, wanted);
  if (!TABLE_FILE.test(file.name) && !MAYBE_TABLE_FILE.test(file.name)) return [];
  const sheet = catchUnparsable(() => readCsv(decode(file)));
  if (!(sheet instanceof UnparsableFileError)) return [sheet];
  if (TABLE_FILE.test(file.name)) throw sheet;
  return [];
}

/**
 * Reads the machines or the load in one file, or in several of one kind, such as the CSV files of RVTools. Returns undefined
 * if they hold neither.
 * @param options `onlyMachines` skips Kubernetes objects and histories, which other importers also read.
 * @throws UnparsableFileError
 */
export async function readInventoryOrLoad(
  files: readonly InputFile[],
  options: {
    readonly loadUnit?: LoadUnit | undefined;
    readonly onlyMachines?: boolean;
    readonly reading: TableReading;
  },
): Promise<Inventory | LoadHistory | undefined> {
  const { reading } = options;
  const name = files.map((file) => file.name).join(", ");
  const texts = files.filter(({ bytes }) => !isWorkbook(bytes)).map(decode);
  const only = files.length === 1 ? texts[0] : undefined;
  if (only && isProxmoxResources(only)) return readProxmoxResources(only);
  if (texts.length === files.length && texts.every((text) => kubernetesImporter.recognizes(text)))
    return options.onlyMachines ? undefined : readKubernetesDump(name, texts);
  if (only && isPrometheusText(only))
    return options.onlyMachines ? undefined : readPrometheusLoad(only, options.loadUnit);
  const perFile = await Promise.all(files.map((file) => readSheets(file, reading.sheets.names)));
  if (perFile.some((sheets) => sheets.length === 0)) return undefined;
  const sheets = perFile.flat();
  const inventory = readMachineTables(name, sheets, reading);
  if (inventory) return inventory;
  const history = !options.onlyMachines && files.length === 1 && readLoadTable(sheets, options.loadUnit, reading);
  if (history) return history;
  if (files.every((file) => TABLE_FILE.test(file.name))) rejectListOfDisks(sheets, reading.choices);
  const isOnlyTable =
    texts.length < files.length || (!options.onlyMachines && files.every((file) => TABLE_FILE.test(file.name)));
  if (!isOnlyTable) return undefined;
  throw new UnparsableFileError(
    { file: name },
    say`has no table of VMs, hosts or load; for VMs, name the columns in a header${advice`, or with ${flag("--columns", "cores=HEADER,memory=HEADER")}${forTerminal(" (totalCores and totalMemory for sums)")}`}`,
    "name,vcpus,memory_gb",
  );
}
