import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { ImportDiagnostics } from "./configValueReader.js";
import type { ImportedService, ImportedValueWithOrigin } from "./importedService.js";

/** What hasim.yaml says about the nodes that workloads share. It overrides the other files. */
export interface ConfiguredNodes {
  readonly count?: ImportedValueWithOrigin<number> | undefined;
  readonly zones?: readonly string[] | undefined;
}

/** An importer for all the config file formats of one program. */
export interface ConfigFileImporter {
  /** The program's name, as its makers spell it. */
  readonly name: string;
  /** For the docs: `files` lists the supported files, and `extracts` what is read from them. */
  readonly files: string;
  readonly extracts: string;
  /** Set if it needs the services of all other formats. */
  readonly runsLast?: true;
  /** Set if its files define no service, and only show calls between those of other files. */
  readonly addsOnlyEdges?: true;
  /** Recognizes a file without parsing it, so that a broken file is rejected with a specific error. */
  recognizes(source: ImportedTextFile): boolean;
  /**
   * Returns the services that all the given files describe together, the main one first.
   * @param others the services of the formats that were read before.
   * @throws UnparsableFileError
   */
  parse(
    sources: readonly ImportedTextFile[],
    notes: ImportDiagnostics,
    others?: readonly ImportedService[],
    nodes?: ConfiguredNodes,
  ): ImportedService[];
}
