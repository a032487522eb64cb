// Recognizes what a file holds by its content, and hands it to that reader.

import type { Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import { readLoadTable } from "../importers/inventory/loadTable.js";
import type { LoadUnit } from "../importers/inventory/loadUnits.js";
import { readMachineTables, rejectUnsizedList } from "../importers/inventory/machineTables.js";
import { isPrometheusText, readPrometheusLoad } from "../importers/inventory/prometheusLoad.js";
import { isProxmoxResources, readProxmoxResources } from "../importers/inventory/proxmox.js";
import { readMarkdownTables } from "../importers/tables/markdownTables.js";
import { decode, MARKDOWN_FILE, readSheets, TABLE_FILE } from "../importers/tables/readSheets.js";
import type { InputFile } from "../importers/tables/sheets.js";
import { isWorkbook } from "../importers/tables/sheets.js";
import type { TableReading } from "../importers/tables/tableReading.js";
import { rejectOtherFormat } from "../importers/unread/otherFormats.js";
import {
  createImportedTextFile,
  type ImportedTextFile,
  UnparsableFileError,
} from "../input/configFiles/configFileText.js";
import { advice, flag, forTerminal, say } from "../input/format/messages/message.js";
import { kubernetesImporter } from "../review/formats/kubernetes/importer.js";
import { readKubernetesDump } from "../review/inventory/kubernetesDump.js";

/** Whether a file is meant as a table, but cannot be one. */
function isNoTable(source: ImportedTextFile): boolean {
  if (MARKDOWN_FILE.test(source.file)) return readMarkdownTables(source).length === 0;
  return TABLE_FILE.test(source.file) ? /^\s*</.test(source.text) : /\.(?:html?|pdf)$/i.test(source.file);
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
  const manifests = texts.map(({ file, text }) => createImportedTextFile(file, text));
  if (texts.length === files.length && manifests.every((text) => kubernetesImporter.recognizes(text)))
    return options.onlyMachines ? undefined : readKubernetesDump(name, manifests);
  if (only && isPrometheusText(only))
    return options.onlyMachines ? undefined : readPrometheusLoad(only, options.loadUnit);
  if (only && isNoTable(only)) rejectOtherFormat(only);
  const perFile = await Promise.all(files.map((file) => readSheets(file, reading.sheets.names)));
  if (perFile.some((sheets) => sheets.length === 0)) return undefined;
  const sheets = perFile.flat();
  const inventory = readMachineTables(name, sheets, reading);
  if (inventory) return inventory;
  const history = !options.onlyMachines && files.length === 1 && readLoadTable(sheets, options.loadUnit, reading);
  if (history) return history;
  if (files.every((file) => TABLE_FILE.test(file.name) || MARKDOWN_FILE.test(file.name)))
    rejectUnsizedList(sheets, reading.choices);
  const isOnlyTable =
    texts.length < files.length || (!options.onlyMachines && files.every((file) => TABLE_FILE.test(file.name)));
  if (!isOnlyTable) return undefined;
  throw new UnparsableFileError(
    { file: name },
    say`has no table of VMs, hosts or load; for VMs, name the columns in a header${advice`, or with ${flag("--columns", "cores=HEADER,memory=HEADER")}${forTerminal(" (totalCores and totalMemory for sums)")}`}`,
    "name,vcpus,memory_gb",
  );
}
