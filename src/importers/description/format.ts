import type { Source } from "../../input/source/source.js";
import type { Notes } from "./notes.js";
import type { Service } from "./service.js";

/** The files of one software, in all forms that they have. */
export interface Format {
  /** Of the software, as its makers write it. */
  readonly name: string;
  /** For the docs: which files, and what is taken from them. */
  readonly files: string;
  readonly reads: string;
  /** By a look at the text that parses nothing, so that a broken file is refused with its own reason. */
  recognises(source: Source): boolean;
  /**
   * What all files of this software that were given describe together; the service that one would ask about comes first.
   * @throws Unreadable
   */
  read(sources: readonly Source[], notes: Notes): Service[];
}
