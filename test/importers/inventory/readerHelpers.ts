import { parseCapacityFile } from "../../../src/api/capacityInputs.js";
import { sumResources } from "../../../src/importers/inventory/inventoryTotals.js";
import { extractInputProblems } from "../../../src/input/diagnostics/inputError.js";
import { formatInputError } from "../../../src/input/diagnostics/inputProblem.js";
import type { Rows } from "./workbook.js";

export const MIB = 2 ** 20;
export const GIB = 2 ** 30;
export const DAY = 86400;
export const toFile = (
  content: string | Uint8Array,
  name = typeof content === "string" ? "list.csv" : "list.xlsx",
) => ({
  name,
  bytes: typeof content === "string" ? Buffer.from(content) : content,
});
export const read = (content: string | Uint8Array, name?: string, loadUnit?: string, columns?: string) =>
  parseCapacityFile(toFile(content, name), { loadUnit, columns });
export const explain = (reading: Promise<unknown>) =>
  reading.then(
    () => "accepted",
    (error) => formatInputError((error.problems ?? extractInputProblems(error))[0]),
  );
export const toCsv = (rows: Rows, delimiter = ",") => rows.map((row) => row.join(delimiter)).join("\n");
export const sumUp = ({ clusters }, key = "workloads") => sumResources(clusters.flatMap((cluster) => cluster[key]));
