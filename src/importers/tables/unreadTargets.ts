import { advice, say, type TypedText, toTypedText } from "../../input/format/messages/message.js";
import { columnChoice, IGNORED_ROLE } from "./columnChoices.js";
import { NO_VALUE } from "./columns.js";
import {
  isAboutRansomware,
  NO_TARGET,
  TARGET_KINDS,
  TARGET_LABELS,
  type TargetKind,
  type TargetTable,
} from "./targetColumns.js";
import { holdsDurations } from "./timeCells.js";

/** Targets that a table seems to state, and that were not read. */
export interface UnreadTargets extends TypedText {
  /** Which they may be. */
  readonly kinds: readonly TargetKind[];
  /** That of their column, if it has no role. */
  readonly header?: string;
  /** A sentence without its final period. */
  readonly text: string;
}

const AFTER_RANSOMWARE = { rto: "ransomwareRto", rpo: "ransomwareRpo" } as const;

const RESEMBLES = {
  rto: /\b(?:rto|mtpo?d)\b|recovery time/,
  rpo: /\brpo\b|recovery point|data loss/,
};
/** These make a column of times one kind of target. */
const SUGGESTS = { rto: /down|outage|recover|restor|resum|ausfall/, rpo: /los[set]|verlust|data age|fresh|stale/ };

/**
 * Finds the unused columns that look like targets which the table lacks.
 * @param isAnyTime whether any column of times may be a target, whatever its header.
 */
export function accountForOtherTargets(table: TargetTable, isAnyTime: boolean): UnreadTargets[] {
  const isFilled = (role: TargetKind | "mtpd"): boolean => table.columns[role]?.sample[0] !== undefined;
  const isStated = (kind: TargetKind): boolean => isFilled(kind) || (kind === "rto" && isFilled("mtpd"));
  return table.header.flatMap((column): UnreadTargets | [] => {
    if (table.findUse(column) || table.explained.has(column.index) || NO_TARGET.test(column.key)) return [];
    if (column.sample.every((cell) => NO_VALUE.test(String(cell)))) return [];
    const words = column.words.join(" ");
    const hasTimes = holdsDurations(column);
    const named = TARGET_KINDS.filter(
      (kind) => RESEMBLES[kind].test(words) || (hasTimes && SUGGESTS[kind].test(words)),
    );
    const isLikely =
      named[0] || (hasTimes && (isAnyTime || isAboutRansomware(column) || /sla|target|objective/.test(words)));
    if (!isLikely) return [];
    table.explained.add(column.index);
    const kinds = (named[0] ? named : TARGET_KINDS)
      .map((kind) => (isAboutRansomware(column) ? AFTER_RANSOMWARE[kind] : kind))
      .filter((kind) => !isStated(kind));
    if (!kinds[0]) return [];
    const name = table.identify(column);
    const remedy = !hasTimes
      ? "write times such as 4h"
      : named[0] && kinds.length === 1
        ? say`use ${columnChoice(kinds[0]!, name)}`
        : `call it ${kinds.map((kind) => TARGET_LABELS[kind]).join(" or ")}`;
    const text = `${table.describeColumn(column)} looks like a target, but was not used`;
    const dismiss = columnChoice(IGNORED_ROLE, name);
    const message = say`${text}${advice`. If it is one, ${remedy}; if not, use ${dismiss}`}`;
    return { kinds, header: column.header, ...toTypedText(message) };
  });
}
