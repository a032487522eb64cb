import { forTerminal, say } from "../../input/format/messages/message.js";
import { type Block, muted, paragraph, table } from "../format/document.js";

/** The most steps shown. */
const MAX_ROWS = 15;

/** Builds a table of growth steps from its rows, header first. A long one shows its first rows and its last. */
export function buildAbridgedStepTable([header = [], ...rows]: readonly (readonly string[])[]): Block[] {
  if (rows.length <= MAX_ROWS) return [table(rows, { header })];
  const omitted = rows.length - MAX_ROWS;
  const note = say`${omitted} ${omitted === 1 ? "step is" : "steps are"} omitted before the last row${forTerminal("; --json lists all")}.`;
  return [table([...rows.slice(0, MAX_ROWS - 1), rows.at(-1)!], { header }), paragraph(muted(note), { indent: 2 })];
}
