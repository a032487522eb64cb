import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { parseSloFile, type SloFile } from "./parseDefinitions.js";
import { type ImportedSlo, selectStrictestSlo } from "./selectStrictestSlo.js";

/** The SLOs among the files of a system. */
export interface ExtractedSlos {
  /** The files that contain only SLOs, each with the name of its format. */
  readonly dedicated: ReadonlyMap<ImportedTextFile, string>;
  /** The strictest availability SLO, if there is one. */
  readonly slo: ImportedSlo | undefined;
  readonly problems: readonly Problem[];
}

/** Finds the SLOs in the files of a system. An invalid one is a problem only if some file contains nothing but SLOs. */
export function extractSlosFromFiles(sources: readonly ImportedTextFile[]): ExtractedSlos {
  const problems: Problem[] = [];
  const files = new Map<ImportedTextFile, SloFile>();
  for (const source of sources) {
    try {
      const file = parseSloFile(source);
      if (file) files.set(source, file);
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      problems.push(error.problem);
    }
  }
  const dedicated = new Map(
    [...files].flatMap(([source, file]) => (file.holdsOnlySlos ? [[source, file.format]] : [])),
  );
  const definitions = [...files.values()].flatMap((file) => file.definitions);
  const selection = selectStrictestSlo(definitions, undefined, "--slo-name");
  if ("problems" in selection && dedicated.size > 0) problems.push(...selection.problems);
  if (dedicated.size > 0 && dedicated.size === sources.length) {
    const message = "defines SLOs but no cluster; give it together with the cluster's config files";
    problems.push({ file: sources[0]!.file, path: "", message });
  }
  return { dedicated, slo: "slo" in selection ? selection : undefined, problems };
}
