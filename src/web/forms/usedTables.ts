import type { ShownQuestion } from "../engine/question/showQuestion.js";
import { toKey } from "../exampleAnswers.js";
import { findFiles } from "./findFiles.js";
import type { TableFile } from "./tableFile.js";

/** The tables that a tab reads, with a key that changes when what it reads does. */
interface UsedTables {
  readonly key: string;
  readonly named: ShownQuestion["tables"];
  readonly files: readonly TableFile[];
}

export function findUsedTables({ view, tables, choices }: ShownQuestion, open: readonly TableFile[]): UsedTables {
  // A load takes no quotes, but one can be chosen as its host.
  const named = tables.filter(({ role, isUsed }) => isUsed || (view === "load" && role === "quotes"));
  const files = named.flatMap(({ paths }) => paths.flatMap((path) => findFiles(path, open)));
  const ids = files.map(({ id }) => id);
  return { key: toKey("tables", named, ids, choices), named, files };
}
