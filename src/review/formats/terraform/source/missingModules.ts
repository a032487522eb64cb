import { groupBy } from "../../../../kernel/collections.js";
import { findTopFolder, getRelativePath } from "../../../model/paths.js";
import type { SourceLoader } from "./sourceLoader.js";
import type { Block } from "./syntax/ast.js";

const MISSING_MODULES = "The resources of modules whose source is not among the files that were read";

/** Names the calls of local modules whose folders were not read, once for each remedy. */
export function noteMissingModules({ files, notes }: SourceLoader, folders: ReadonlyMap<Block, string>): void {
  const top = findTopFolder(files.paths);
  const isInside = (folder: string): boolean =>
    files.isMissing?.(folder) || !getRelativePath(top, folder).startsWith("..");
  for (const [inside, calls] of groupBy([...folders], ([, folder]) => isInside(folder))) {
    const names = calls.map(([{ labels }]) => labels[0]!).sort();
    const remedy = inside
      ? "fetch the modules first, and make sure that .gitignore does not exclude their folder"
      : "run hasim on a parent folder that includes that source";
    notes?.omit(
      calls[0][0].at,
      (list) => `${MISSING_MODULES}: ${list(names)}. To include them, ${remedy}.`,
      "missingModule",
    );
  }
}
