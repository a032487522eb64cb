import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { ImportDiagnostics } from "./configValueReader.js";
import type { ImportedService } from "./importedService.js";

/** An importer for all the config file formats of one program. */
export interface ConfigFileImporter {
  /** The program's name, as its makers spell it. */
  readonly name: string;
  /** For the docs: `files` lists the supported files, and `extracts` what is read from them. */
  readonly files: string;
  readonly extracts: string;
  /** Recognizes a file without parsing it, so that a broken file is rejected with a specific error. */
  recognizes(source: ImportedTextFile): boolean;
  /**
   * Returns the services that all the given files describe together, the main one first.
   * @throws UnparsableFileError
   */
  parse(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[];
}
