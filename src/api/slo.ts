import { findSlos } from "../importers/slo/definitions.js";
import { type ImportedSlo, selectSlo } from "../importers/slo/select.js";
import { sourceOf, Unreadable } from "../input/source/source.js";
import type { Files } from "./files.js";
import { listFiles, requireAccepted, ScenarioError, wrongArgument } from "./given.js";

/**
 * Reads an availability SLO from Sloth, Pyrra or OpenSLO files.
 * @param name an SLO, a service, or `service/slo`. Default: the strictest SLO.
 * @throws ScenarioError if a file is invalid, or no availability SLO matches.
 * @example
 * const { slo } = importSlo({ "sloth.yml": readFileSync("sloth.yml", "utf8") });
 * const result = simulate({ architecture: "active-passive", slo });
 */
export function importSlo(files: Files, name?: string): ImportedSlo {
  const given = listFiles(files, "files", 'give the text of each by its name (such as { "sloth.yml": text })');
  const definitions = given.flatMap(([file, text]) => {
    try {
      const found = findSlos(sourceOf(file, text));
      if (found) return found.definitions;
    } catch (error) {
      throw error instanceof Unreadable ? new ScenarioError([error.problem]) : error;
    }
    throw wrongArgument(file, "is not a Sloth, Pyrra or OpenSLO file");
  });
  const selection = requireAccepted(selectSlo(definitions, name === undefined ? undefined : String(name), "name"));
  if ("none" in selection) throw wrongArgument(Object.keys(files).join(", "), selection.none);
  return selection;
}
