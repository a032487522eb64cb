// Tells whether a timed restore is known to have finished. One that stopped early looks faster than it was.

import type { Column } from "../tables/columns.js";
import { isPercentage, NO_VALUE } from "../tables/columns.js";
import type { SheetRow } from "../tables/sheets.js";
import type { Table } from "../tables/table.js";

const FAILED =
  /(?<![\d.,])\d\d?(?:[.,]\d+)? ?%|fail|(?<!(?:no|without|\b0) )error|abort|cancel|incomplete|partial|unsuccess|unfinished|interrupt|timed? ?out|running|progress|pending|queued|paused|skipped|killed|\bno[tk]\b|nicht|fehl|abgebr|^(?:no|n|false|0|[✗✘❌])$/i;
const FINISHED =
  /\b(?:succe|complet|finish|done|ok|pass|restored|verified|good|warning|erfolg|abgeschlossen|fertig)|^(?:yes|y|true|x|1|[✓✔✅]\W?)$/i;

const STATE_HEADER =
  /status|result|state|outcome|ergebnis|^(?:is)?(?:success|succeeded|successful|completed?|finished|ok|done)$/;
/** Under such a header, anything but a no means a failure. */
const FAILURE_HEADER = /^(?:is)?(?:fail|abort|cancel|error|incomplete)/;
const JOB_HEADER = /^(?:job|task|session)?(?:type|operation)$/;
const PROGRESS_HEADER = /progress|complete|done/;
/** Words that mean a failure in any column, such as one of notes. */
const SAYS_FAILED =
  /(?:^|\s)(?:failed|aborted|cancell?ed|stopped|interrupted|incomplete|timed out|did not finish|not finished|unfinished|still running|in progress)(?![\w-])/i;

/**
 * Creates the test of whether a restore finished: some column of states must say so, and none may deny it. Veeam, for one,
 * has the state "Stopped" beside the result "Success". Without such a column, a restore counts unless a note says that it failed.
 * @returns the function that gives the column which speaks against a row, if one does.
 */
export function createUnfinishedFinder(table: Table<"state">): (row: SheetRow) => Column | undefined {
  const free = table.header.filter(
    (column) => (table.findUse(column)?.role ?? "state") === "state" && column.sample.length > 0,
  );
  const isProgress = (column: Column): boolean =>
    column.isNumeric && PROGRESS_HEADER.test(column.key) && (isPercentage(column) || column.key.includes("progress"));
  const holdsTimes = ({ sample }: Column): boolean => sample.every((cell) => /^\d+[-/.:]\d/.test(String(cell)));
  const states = table.isChosen("state")
    ? [table.columns.state!]
    : free.filter((column) => isProgress(column) || (STATE_HEADER.test(column.key) && !holdsTimes(column)));
  const notes = free.filter((column) => !states.includes(column) && !table.isChosen("state"));
  table.chosen.push(...states.map((column) => ({ role: "state", column })));
  for (const { key, index } of notes)
    if (FAILURE_HEADER.test(key) || JOB_HEADER.test(key)) table.accountedFor.add(index);
  const readers = states.map((column) => {
    const readShare = isProgress(column) && table.createShareReader(column);
    return (row: SheetRow): boolean | undefined => {
      const text = table.readText(row, column).trim();
      if (readShare) return text ? readShare(row)! >= 1 : undefined;
      // As a status, 0 is an exit code.
      if (/^\d+$/.test(text) && /status|code/.test(column.key)) return text === "0";
      return FAILED.test(text) ? false : FINISHED.test(text) || undefined;
    };
  });
  return (row) => {
    const said = readers.map((read) => read(row));
    const against = states[said.indexOf(false)] ?? (said.includes(true) ? undefined : states[0]);
    return against ?? notes.find((column) => deniesRestore(column, table.readText(row, column).trim(), !states[0]));
  };
}

/** Whether a cell outside the states says that its row failed, or is another kind of job. */
function deniesRestore({ key }: Column, text: string, readsNotes: boolean): boolean {
  if (FAILURE_HEADER.test(key)) return !NO_VALUE.test(text) && !/^(?:no?|false|0|ok)$/i.test(text);
  if (JOB_HEADER.test(key)) return /^(?:backup|replication)(?: job)?$/i.test(text);
  return readsNotes && SAYS_FAILED.test(text) && !/\b(?:ok|succe\w+)\b/i.test(text);
}
