import type { Cells, HeldTable } from "../../api/tableContents.js";

/** A table that the page has open. It has bytes or cells, or is held. */
export interface TableFile {
  /** Differs for different contents. */
  readonly id: string;
  readonly name: string;
  readonly bytes?: Uint8Array;
  /** Those of a table that was typed or edited on the page. */
  readonly cells?: Cells;
  /** Set if the cells began as those of a file of the user's. */
  readonly isFromFile?: boolean;
  /** What `hasim explore` read from it, which the files of one export share. */
  readonly held?: HeldTable;
}
