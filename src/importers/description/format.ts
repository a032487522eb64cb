import type { Source } from "../../input/source/source.js";
import type { Notes } from "./notes.js";
import type { Service } from "./service.js";

/** An importer for all the config file formats of one program. */
export interface Format {
  /** The program's name, as its makers spell it. */
  readonly name: string;
  /** For the docs: `files` lists the supported files, and `extracts` what is read from them. */
  readonly files: string;
  readonly reads: string;
  /** Recognizes a file without parsing it, so that a broken file is rejected with a specific error. */
  recognises(source: Source): boolean;
  /**
   * Returns the services that all the given files describe together, the main one first.
   * @throws UnreadableFileError
   */
  read(sources: readonly Source[], notes: Notes): Service[];
}
