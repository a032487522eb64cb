import type { Problem } from "../../input/diagnostics/problem.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import { findSlos, type SloFile } from "./definitions.js";
import { type ImportedSlo, selectSlo } from "./select.js";

/** The SLOs among the files of a system. */
export interface SeparatedSlos {
  /** The files that contain only SLOs, each with the name of its format. */
  readonly dedicated: ReadonlyMap<Source, string>;
  /** The strictest availability SLO, if there is one. */
  readonly slo: ImportedSlo | undefined;
  readonly problems: readonly Problem[];
}

/** Finds the SLOs in the files of a system. An invalid one is a problem only if some file contains nothing but SLOs. */
export function separateSlos(sources: readonly Source[]): SeparatedSlos {
  const problems: Problem[] = [];
  const found = new Map<Source, SloFile>();
  for (const source of sources) {
    try {
      const file = findSlos(source);
      if (file) found.set(source, file);
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      problems.push(error.problem);
    }
  }
  const dedicated = new Map(
    [...found].flatMap(([source, file]) => (file.holdsOnlySlos ? [[source, file.format]] : [])),
  );
  const definitions = [...found.values()].flatMap((file) => file.definitions);
  const selection = selectSlo(definitions, undefined, "--slo-name");
  if ("problems" in selection && dedicated.size > 0) problems.push(...selection.problems);
  if (dedicated.size > 0 && dedicated.size === sources.length) {
    const message = "defines SLOs but no cluster; give it together with the cluster's config files";
    problems.push({ file: sources[0]!.file, path: "", message });
  }
  return { dedicated, slo: "slo" in selection ? selection : undefined, problems };
}
