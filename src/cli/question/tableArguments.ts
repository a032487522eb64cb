// Tells the tables that are given without a flag apart by their headers, as the page does.

import { existsSync } from "node:fs";
import { findSubjectKind } from "../../api/readQuestionTables.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { type Command, takesOneScenario } from "../command.js";
import { isFolder, readInputBytes, STDIN_PATH, TABLE_FILE } from "../inputFiles.js";
import { TABLE_FILES } from "../tableFiles.js";
import { REPEATABLE } from "../terminal/normalizeArgs.js";
import { isScenarioFile } from "../thirdPartyConfigDetection.js";
import type { SortedArguments } from "./commandInput.js";

/** @throws InputError if two tables are of a kind that the command takes once. */
export async function sortTableArguments(command: Command, argv: readonly string[]): Promise<SortedArguments> {
  const unchanged = { argv, subject: [], unused: [] };
  const isFile = (arg: string, i: number): boolean =>
    i > 0 && (arg === "-" || (!arg.startsWith("-") && existsSync(arg)));
  const isSeveral = argv.filter(isFile).length > 1;
  if (!takesOneScenario(command) || !isSeveral) return unchanged;
  const flags = (await import("../help/flagCatalog.js")).describeCommandFlags(command);
  const isSwitch = (arg: string): boolean => flags.some(({ key, takesValue }) => !takesValue && arg === `--${key}`);
  const isValue = (i: number): boolean => /^-[^=]+$/.test(argv[i - 1]!) && !isSwitch(argv[i - 1]!);
  const places = [...argv.keys()].filter((i) => isFile(argv[i]!, i) && !isValue(i));
  const files = places.map((i) => argv[i]!);
  if (files.length < 2) return unchanged;
  const tables = files.filter((file) => TABLE_FILE.test(file) && !isFolder(file));
  const kinds = await recognize(tables);
  const flagged = tables.flatMap((file, i) => (kinds[i] === "subject" ? [] : { file, flag: kinds[i]! }));
  const others = files.filter((file) => flagged.every((table) => table.file !== file));
  const scenarios = await filterAsync(others, (file) => isScenarioFile(file === "-" ? STDIN_PATH : file));
  const rest = others.filter((file) => !scenarios.includes(file));
  const subject = scenarios.length === 1 && (await isSubject(rest, tables)) ? rest : [];
  if (flagged.length + subject.length === 0 && tables.length === 0) return unchanged;
  const used = flagged.filter(({ flag }) => flags.some(({ key }) => key === flag));
  for (const { file, flag } of used.filter((table) => !REPEATABLE.has(table.flag))) {
    const other = used.find((table) => table.flag === flag)!.file;
    if (other !== file || argv.some((arg) => arg.split("=")[0] === `--${flag}`))
      throw createInputError(
        file,
        `holds ${flag}, as ${other === file ? `the file of --${flag}` : other} does; pass one of them, or join them`,
      );
  }
  return {
    argv: [
      argv[0]!,
      ...others.filter((file) => !subject.includes(file)),
      ...used.map(({ file, flag }) => `--${flag}=${file}`),
      ...argv.filter((_, i) => i > 0 && !places.includes(i)),
    ],
    subject,
    unused: flagged.filter((table) => !used.includes(table)),
  };
}

async function recognize(tables: readonly string[]): Promise<string[]> {
  if (tables.length === 0) return [];
  const { recognizeTables } = await import("../../api/recognizeTables.js");
  return recognizeTables(tables.map((name) => ({ name, bytes: readInputBytes(name) })));
}

/** Whether the files beside a scenario are an inventory or a history of load, and not config files or SLOs. */
async function isSubject(files: readonly string[], tables: readonly string[]): Promise<boolean> {
  if (files.length === 0 || files.every((file) => tables.includes(file))) return files.length > 0;
  return (await findSubjectKind(TABLE_FILES, files)) !== undefined;
}

async function filterAsync<Item>(items: readonly Item[], keeps: (item: Item) => Promise<boolean>): Promise<Item[]> {
  const kept = await Promise.all(items.map(keeps));
  return items.filter((_, i) => kept[i]);
}
