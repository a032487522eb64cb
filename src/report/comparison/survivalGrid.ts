// What several designs survive, side by side.

import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatJudgedDuration } from "../../input/units/duration.js";
import { WEEK } from "../../input/units/timeConstants.js";
import { maxBy, unique } from "../../kernel/collections.js";
import {
  FAULT_OUTCOMES,
  type FaultOutcome,
  isSurvived,
  type SurvivalRow,
  TABLE_FAULTS,
  type TableFault,
} from "../../results/survivalResult.js";
import {
  FAULT_NAMES,
  type FaultEffect,
  formatDataLost,
  formatOutcome,
  formatTimeBack,
} from "../drill/survivalLabels.js";
import { describePercentile } from "../format/recoveryPhrases.js";
import { describeCommonSplitBrain, type SplitBrainSubject } from "./splitBrainText.js";

/** One design under one kind of fault. */
export interface SurvivalCell {
  readonly row: SurvivalRow;
  readonly outcome: string;
  /** The time, and any data that is lost. */
  readonly figures: string;
  readonly tone: "good" | "busy" | "doubt" | "bad" | "idle";
}

export interface SurvivalGrid<Cell = SurvivalCell> {
  /** Which designs survive what others do not. */
  readonly finding: string;
  readonly note: string;
  readonly footnote: string | undefined;
  readonly names: readonly string[];
  /** A cell is absent if the fault does not apply to the design. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly (Cell | undefined)[] }[];
}

interface SurvivingDesign extends SplitBrainSubject {
  readonly name: string;
  readonly survival: readonly SurvivalRow[];
  /** The time of "A server fails", in seconds. */
  readonly serverTime?: number | null | undefined;
}

const TONES: Readonly<Record<FaultOutcome, SurvivalCell["tone"]>> = {
  "stays-up": "good",
  pauses: "busy",
  "fails-over": "busy",
  degrades: "doubt",
  restarts: "doubt",
  rebuilt: "doubt",
  stops: "bad",
  "split-brain": "bad",
  lost: "bad",
  "not-modeled": "idle",
};

function findWorstRow({ survival }: SurvivingDesign, fault: TableFault): SurvivalRow | undefined {
  const rows = survival.filter((row) => row.fault === fault);
  // For a pair, the order makes no difference.
  if (!rows[0] && fault === "in-turn") return survival.find((row) => row.fault === "two-at-once");
  return rows[0] && maxBy(rows, ({ outcome }) => FAULT_OUTCOMES.indexOf(outcome));
}

const toCell = (row: SurvivalRow): SurvivalCell => ({ row, ...describeFaultEffect(row) });

/** Returns the words and the tint for what a fault does. */
export function describeFaultEffect(row: FaultEffect): Omit<SurvivalCell, "row"> {
  const time = formatTimeBack(row);
  const loss = formatDataLost(row);
  const figures = time === "?" ? "not timed" : flattenAndDropFalsy(time, loss && `loses ${loss}`).join(", ");
  // A rebuild that takes weeks is no better than a stop.
  const tone = row.outcome === "rebuilt" && row.recoveryTime! > WEEK ? "bad" : TONES[row.outcome];
  return { outcome: formatOutcome(row), figures, tone };
}

const quote = ({ name }: SurvivingDesign): string => (/^\D.* /.test(name) ? `"${name}"` : name);

/** The faults that every design can meet, the one that tells most about it first. */
const TELLING_FAULTS: readonly TableFault[] = ["site", "heartbeat", "network", "storage", "two-at-once"];

/** Whether a design survives a fault; undefined if that is not modeled. Without a row for it, the fault is one of a server. */
function survives(design: SurvivingDesign, fault: TableFault): boolean | undefined {
  const { outcome } = findWorstRow(design, fault) ?? design.survival[0]!;
  return outcome === "not-modeled" ? undefined : isSurvived(outcome);
}

/** Says which designs survive a fault, if that is known for all, and some do and some do not. */
function nameSurvivors(designs: readonly SurvivingDesign[], fault: TableFault): string | undefined {
  const survivors = designs.filter((design) => survives(design, fault) === true);
  const others = designs.filter((design) => survives(design, fault) === false);
  if (survivors.length === 0 || others.length === 0 || survivors.length + others.length < designs.length)
    return undefined;
  const [, phrase] = FAULT_NAMES[fault];
  return others.length < survivors.length
    ? `All but ${joinWithAnd(others.map(quote))} survive ${phrase}`
    : `Only ${joinWithAnd(survivors.map(quote))} ${survivors.length > 1 ? "survive" : "survives"} ${phrase}`;
}

/** Says who survives a failed server, and who survives the fault that tells the designs apart best besides. */
function describeFinding(designs: readonly SurvivingDesign[]): string {
  const unguarded = describeCommonSplitBrain(designs);
  if (unguarded && designs.some(({ survival }) => survival.some(({ outcome }) => outcome === "split-brain")))
    return unguarded;
  const isNews = (fault: TableFault): boolean =>
    designs.some((one) => survives(one, fault) !== survives(one, "server"));
  const further = TELLING_FAULTS.filter(isNews).map((fault) => nameSurvivors(designs, fault));
  const findings = flattenAndDropFalsy(nameSurvivors(designs, "server"), further.find(Boolean));
  if (findings.length > 0) return findings.join(". ");
  const areAlike = TABLE_FAULTS.every(
    (fault) =>
      unique(
        designs
          .flatMap((one) => findWorstRow(one, fault)?.outcome ?? [])
          .filter((outcome) => outcome !== "not-modeled")
          .map(isSurvived),
      ).length < 2,
  );
  const server = `${survives(designs[0]!, "server") ? "All survive" : "None survives"} ${FAULT_NAMES.server[1]}`;
  return areAlike ? `${server}, and they survive the same faults, as far as those are modeled` : server;
}

/** Says why the first row differs from "A server fails" in the table of a comparison, if it does in some design. */
function explainServerTimes(designs: readonly SurvivingDesign[]): string | undefined {
  const differing = designs.filter(
    ({ serverTime, survival: [first] }) =>
      serverTime &&
      first!.recoveryTime &&
      formatJudgedDuration(serverTime) !== formatJudgedDuration(first!.recoveryTime),
  );
  if (differing.length === 0) return undefined;
  return `For ${joinWithAnd(differing.map(quote))}, "A server fails" in the comparison is not the first row: it also counts standbys and crashes.`;
}

/** Puts the tables of faults of several designs side by side. */
export function buildSurvivalGrid(designs: readonly SurvivingDesign[]): SurvivalGrid {
  const rows = TABLE_FAULTS.filter((fault) =>
    designs.some(({ survival }) => survival.some((row) => row.fault === fault)),
  ).map((fault) => ({
    label: FAULT_NAMES[fault][0],
    cells: designs.map((design) => findWorstRow(design, fault)).map((row) => row && toCell(row)),
  }));
  return {
    finding: describeFinding(designs),
    note: `${describePercentile(...unique(designs.map(({ survival }) => survival[0]!.share)))} Faults hit one cluster. A stop lasts until the repair. A dash: does not apply.`,
    footnote: explainServerTimes(designs),
    names: designs.map(({ name }) => name),
    rows,
  };
}
