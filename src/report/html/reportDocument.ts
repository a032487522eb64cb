import type { Block, Inline, Tone } from "../format/document.js";

/**
 * The content of a report for readers who do not have hasim. Its first page stands alone: the conclusion, the evidence
 * that matters most, and the limits. It has no styling.
 */
export interface ReportDocument {
  /** What sort of document this is, shown above the title: "Decision paper". */
  readonly kind: string;
  readonly title: string;
  /** The first sentence is the conclusion, and the others support it. `tone` is that of the verdict, if there is one. */
  readonly conclusion: { readonly tone: Tone | undefined; readonly sentences: readonly Inline[] };
  readonly firstPage: readonly ReportBlock[];
  /** Those that are printed start on page two, and come first. Empty ones are omitted. */
  readonly appendices: readonly ReportAppendix[];
  /** True if the first page is printed in smaller type, to hold several tables. */
  readonly isOnePage?: boolean;
  /** True if nothing is printed in less than 9 pt, and the text takes as many pages as that needs. */
  readonly keepsTypeSize?: boolean;
  /** By the name of a chart, a title for it in place of one that would repeat the conclusion. */
  readonly chartTitles?: Readonly<Record<string, string>>;
}

/** What the author adds to the top of a report. */
export interface ReportHeading {
  /** The name of the application. It replaces the scenario's title. */
  readonly title?: string | undefined;
  /** The date, as it is to be printed. Without one, a report has no date. */
  readonly date?: string | undefined;
}

export interface ReportAppendix {
  readonly title: string;
  readonly blocks: readonly ReportBlock[];
  /** True if it is for every reader. Any other is for engineers: it is folded away, and printed only if opened. */
  readonly isPrinted?: boolean;
}

/** A block of terminal output, or one of those that only a page can show. */
export type ReportBlock =
  | Block
  | { readonly kind: "chart"; readonly name: string }
  | { readonly kind: "figures"; readonly figures: readonly KeyFigure[] }
  | { readonly kind: "columns"; readonly columns: readonly (readonly ReportBlock[])[] }
  | { readonly kind: "drawing"; readonly html: string }
  | { readonly kind: "folded"; readonly title: string; readonly blocks: readonly ReportBlock[] }
  | DesignDiagram;

/** A number that is shown prominently. */
export interface KeyFigure {
  readonly label: string;
  readonly value: string;
  readonly note?: string | undefined;
}

/** A diagram of a design, from top to bottom: clients, the sites with their nodes, and supporting systems. */
export interface DesignDiagram {
  readonly kind: "diagram";
  readonly clients: string;
  readonly sites: readonly { readonly name: string; readonly nodes: readonly DiagramNode[] }[];
  /** What connects the nodes, such as their replication. */
  readonly link: string | undefined;
  readonly supporting: readonly string[];
}

/** One node, or a group of nodes with the same role. */
export interface DiagramNode {
  readonly label: string;
  readonly isActive: boolean;
}

/** The version, command and input files needed to reproduce a report. */
export interface ReportProvenance {
  readonly version: string;
  /** The command line as it was entered. */
  readonly command: string;
  readonly files: readonly { readonly name: string; readonly sha256: string; readonly text: string }[];
}

/** Refers to one of the result's charts. Nothing is shown if the result has no chart of that name. */
export const chart = (name: string): ReportBlock => ({ kind: "chart", name });

/** Folds blocks away under a title. They open with a click, and are printed only if they are open. */
export const folded = (title: string, ...blocks: readonly (ReportBlock | readonly ReportBlock[])[]): ReportBlock => ({
  kind: "folded",
  title,
  blocks: blocks.flat(),
});

export const keyFigures = (figures: readonly KeyFigure[]): ReportBlock => ({ kind: "figures", figures });

/** Puts groups of blocks side by side, or one below the other on a narrow screen. */
export const columns = (...groups: readonly (readonly ReportBlock[])[]): ReportBlock => ({
  kind: "columns",
  columns: groups.filter(({ length }) => length > 0),
});

/** Creates an appendix for engineers, which is folded away. */
export const appendix = (
  title: string,
  ...blocks: readonly (ReportBlock | readonly ReportBlock[])[]
): ReportAppendix => ({
  title,
  blocks: blocks.flat(),
});

/** Creates an appendix for every reader, which is printed. */
export const printedAppendix = (...content: Parameters<typeof appendix>): ReportAppendix => ({
  ...appendix(...content),
  isPrinted: true,
});
