import { FAILURE_DOMAIN_KINDS } from "../../cluster/failureDomains/failureDomainSpec.js";
import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatPercentile } from "../../input/units/fraction.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { nameIncidents } from "../../objectives/formatRtoRpoCompliance.js";
import {
  isSurvived,
  type Layout,
  type RowInLayout,
  type SurvivalResult,
  type SurvivalRow,
  type TableFault,
} from "../../results/survivalResult.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import {
  FAULT_NAMES,
  type FaultEffect,
  formatDataLost,
  formatOutcome,
  formatTimeBack,
} from "../drill/survivalLabels.js";
import { quoteShellWord } from "../format/assumptionsAndProvenance.js";
import {
  type Block,
  fail,
  heading,
  type Inline,
  muted,
  paragraph,
  pass,
  preformatted,
  type Section,
  warning,
} from "../format/document.js";
import { createDocumentFormatter } from "../format/renderDocument.js";
import { buildColumnTable } from "../format/tableColumns.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { type Answer, createAnswerFormatter, essential, layOutCaveat, layOutOpening } from "./answer.js";
import { describeMissedFailures, suggestAcceptingRisk } from "./failureCaveats.js";
import { listWarningCaveats } from "./warningCaveats.js";

type FaultTable = Pick<SurvivalResult, "failureTable" | "verdict">;

/** The kind that precedes the name of a failure domain, as in "Zone EU-West". The name itself keeps its case. */
const LEADING_KIND = new RegExp(`^(${FAILURE_DOMAIN_KINDS.join("|")}) `, "i");

/** The row that stands for each zone of a cluster of hosts. */
const ANY_ZONE = /^(?:.*: )?A zone$/;

/** The faults that a conclusion names if they are survived, and those that it leaves out if they are not. */
const NOTABLE_FAULTS: readonly TableFault[] = ["server", "witness", "heartbeat", "two-at-once", "site"];
const COMPOUND_FAULTS: readonly TableFault[] = [
  "two-at-once",
  "in-turn",
  "witness-then-server",
  "witness-and-link",
  "power",
];

const MAX_NAMED_MISSES = 2;

const VERDICT_SENTENCES = {
  met: [pass("PASS"), "The targets are met in every single fault that they cover."],
  missed: [fail("FAIL"), "The cluster misses a target."],
  inconclusive: [warning("INCONCLUSIVE"), "A target is not confirmed."],
} as const;

/** Names the fault of a row within a sentence. */
function nameFault({ fault, name, cause }: SurvivalRow): string {
  if (fault === "domain")
    return `an outage of ${name.replace(ANY_ZONE, "a zone").replace(LEADING_KIND, (kind) => kind.toLowerCase())}`;
  if (fault === "coordinators") return `the loss of ${name[0]!.toLowerCase()}${name.slice(1)}`;
  if (fault === "witness" && name.endsWith("arbiter")) return "a lost arbiter";
  const [, zones] = (fault === "site" && /(\w+ zones), for good$/.exec(name)) || [];
  if (zones) return `the loss of ${zones.toLowerCase()}`;
  return fault === "site" ? `a lost ${cause}` : FAULT_NAMES[fault][1];
}

/** Says what a pass leaves out, and whether it holds only because a fault of the network ends in time. */
function qualifyPass(rows: readonly SurvivalRow[]): string | undefined {
  const unjudged = rows.filter((row) => row.unjudged).map(nameFault);
  const endsInTime = rows.some(
    ({ cause, outcome, rto, rpo, dataLoss }) =>
      cause === "network" && ((rto && outcome === "stops") || (rpo && dataLoss && outcome === "split-brain")),
  );
  const condition = endsInTime ? ` if a network fault lasts ${findCutLength(rows)}` : "";
  if (unjudged.length > 0) return `Not counting ${joinWithAnd(unjudged, "or")}, the targets are met${condition}.`;
  return endsInTime ? `The targets are met${condition}.` : undefined;
}

/** Names the few failures that miss a target. */
function nameMisses({ failureTable, otherFailures }: SurvivalResult): string | undefined {
  const isMissed = ({ verdict }: Pick<SurvivalRow, "verdict">): boolean => verdict === "missed";
  const missed = [
    ...failureTable.filter(isMissed).map(nameFault),
    ...otherFailures.filter(isMissed).map(nameIncidents),
  ];
  return missed.length > 0 && missed.length <= MAX_NAMED_MISSES
    ? `A target is missed after ${joinWithAnd(missed, "or")}.`
    : undefined;
}

/** Lists the other layouts that change some row. */
const listLayouts = (rows: readonly SurvivalRow[]): Layout[] =>
  [
    ...groupBy(
      rows.flatMap((row) => row.otherLayouts ?? []),
      ({ layout }) => layout.set,
    ).values(),
  ].map(([one]) => one.layout);

/** Names the faults whose rows in a layout pass a test. */
const nameFaultsIn = (
  rows: readonly SurvivalRow[],
  { set }: Layout,
  test: (assumed: SurvivalRow, other: RowInLayout) => boolean,
): string[] =>
  rows.filter((row) => row.otherLayouts?.some((other) => other.layout.set === set && test(row, other))).map(nameFault);

const changesVerdict = (assumed: SurvivalRow, other: RowInLayout): boolean =>
  assumed.verdict !== null && other.verdict !== null && (assumed.verdict === "met") !== (other.verdict === "met");

/** Names each layout on which the verdict of a row depends, with its flag. */
const describeDecidingLayouts = (rows: readonly SurvivalRow[]): Message[] =>
  listLayouts(rows).flatMap((layout) => {
    const list = (isMet: boolean): string =>
      joinWithAnd(
        nameFaultsIn(
          rows,
          layout,
          (assumed, other) => changesVerdict(assumed, other) && (other.verdict === "met") === isMet,
        ),
        "or",
      );
    const worse = list(false);
    const better = list(true);
    if (!worse && !better) return [];
    const effect = worse ? `a target is missed after ${worse}` : `the targets are met after ${better}`;
    return say`This assumes that ${layout.assumed}. With ${flag("--set", layout.set)}, ${effect}.`;
  });

const ridesOut = ({ fault, name, outcome, verdict }: SurvivalRow): boolean =>
  (NOTABLE_FAULTS.includes(fault) || ANY_ZONE.test(name)) &&
  isSurvived(outcome) &&
  outcome !== "degrades" &&
  verdict !== "missed";

/** A layout that changes a verdict has a sentence of its own. */
const survivesOnlyAsAssumed = (assumed: SurvivalRow, other: RowInLayout): boolean =>
  ridesOut(assumed) && !isSurvived(other.outcome) && !changesVerdict(assumed, other);

const findCutLength = (rows: readonly SurvivalRow[]): string | undefined =>
  rows.find(({ fault }) => fault === "network")?.experiment?.faults[0]?.for?.replace("min", "m");

/** Builds the answer of `drill --fault all`. */
export function buildSurvivalAnswer(result: SurvivalResult): Answer {
  const { failureTable: rows, verdict, nodes, architecture } = result;
  const [word, sentence] = verdict ? VERDICT_SENTENCES[verdict] : [];
  const name = (test: (row: SurvivalRow) => boolean): string[] => unique(rows.filter(test).map(nameFault));
  const survived = name(
    (row) => ridesOut(row) && !row.otherLayouts?.some((other) => survivesOnlyAsAssumed(row, other)),
  );
  const fatal = name(
    ({ fault, outcome }) => !COMPOUND_FAULTS.includes(fault) && !isSurvived(outcome) && outcome !== "not-modeled",
  );
  const subject = nodes === 1 ? "This server" : `This ${nodes}-node ${architecture} cluster`;
  const findings = flattenAndDropFalsy(
    survived[0] && `rides out ${joinWithAnd(survived)}`,
    listLayouts(rows).flatMap((layout) => {
      const faults = nameFaultsIn(rows, layout, survivesOnlyAsAssumed);
      return faults.length > 0 ? `rides out ${joinWithAnd(faults)} only if ${layout.assumed}` : [];
    }),
    fatal[0] && `does not ride out ${joinWithAnd(fatal, "or")}`,
  );
  const unmodeled = groupBy(
    rows.filter(({ outcome }) => outcome === "not-modeled"),
    ({ reason }) => reason,
  );
  return {
    title: getScenarioTitle(result.scenario),
    verdict: word,
    conclusion: flattenAndDropFalsy(
      sentence && ((verdict === "met" ? qualifyPass(rows) : nameMisses(result)) ?? sentence),
      describeDecidingLayouts(rows),
      findings.map((finding, i) => `${i === 0 ? subject : "It"} ${finding}.`),
      !findings[0] && "No single fault of this cluster is modeled.",
    ),
    tables: [...(result.setup.length > 0 ? [[paragraph(result.setup.join(" "))]] : []), buildFaultSection(result)],
    caveats: [
      ...describeMissedFailures(result.otherFailures),
      ...essential(
        listLayouts(rows).map(({ name, set }) => say`The rows "${name}" are those with ${flag("--set", set)}.`),
        suggestAcceptingRisk(rows),
        rows
          .filter(({ wouldMiss }) => wouldMiss)
          .map(
            (row) =>
              `The row "${row.name}" is over the ${joinWithAnd(row.wouldMiss!.map((one) => one.toUpperCase()))}, but is too rare among all ${nameIncidents(row)} to miss it.`,
          ),
        rows.some(({ fault, unknown, outcome }) => fault === "storage" && unknown && outcome !== "not-modeled") &&
          say`The storage is not described.${advice` To time it, give its kind, as with ${flag("--storage", "san")}.`}`,
        rows.some(({ unknown }) => unknown?.length === 1) && "A figure with a ? is not modeled.",
        [...unmodeled.keys()].map((reason) => `Not modeled: ${reason}.`),
      ),
      ...listWarningCaveats(result.warnings),
    ],
  };
}

/** Builds a table of faults with its legend. */
export const buildFaultSection = (result: FaultTable): Section => [
  buildTable(result.failureTable),
  paragraph(muted(describeLegend(result)), { indent: 2 }),
];

function buildTable(rows: readonly SurvivalRow[]): Block {
  const mark = (verdict: SurvivalRow["verdict"] | undefined, text: string): Inline =>
    verdict ? [markVerdict(verdict), text && (text !== "?" || verdict !== "inconclusive") ? ` ${text}` : ""] : text;
  const lines = rows.flatMap((row): (FaultEffect & { readonly name: string })[] => [
    row,
    ...(row.otherLayouts ?? []).map((other) => ({ ...other, name: `↳ ${other.layout.name}` })),
  ]);
  return buildColumnTable(lines, [
    ["What fails", ({ name }) => name],
    ["Outcome", (row) => mark((row.rto ?? row.rpo) ? null : row.verdict, formatOutcome(row))],
    ["Back in", (row) => mark(row.rto?.verdict, formatTimeBack(row, "never"))],
    ["Loses", (row) => mark(row.rpo?.verdict, formatDataLost(row))],
    ["Why", ({ outcome, reason }) => (outcome === "not-modeled" ? "" : reason)],
  ]);
}

function describeLegend({ failureTable: rows, verdict }: FaultTable): string {
  const cut = findCutLength(rows);
  return flattenAndDropFalsy(
    `Times are ${formatPercentile(rows[0]!.share)}.`,
    rows.some(({ outcome }) => outcome === "stops") && "A stop lasts until the repair.",
    cut && `A network fault lasts ${cut}.`,
    verdict && "Rows without a mark are not judged.",
  ).join(" ");
}

export const formatSurvivalAnswer = createAnswerFormatter(buildSurvivalAnswer);

/** Formats the answer with the experiment that replays each row. */
export const formatSurvivalDetails = createDocumentFormatter((result: SurvivalResult): Section[] => {
  const answer = buildSurvivalAnswer(result);
  return [
    ...layOutOpening(answer),
    answer.caveats.flatMap(layOutCaveat),
    result.failureTable.some(({ experiment }) => experiment)
      ? [
          heading("Replay a row"),
          paragraph(
            "Run the same command with one of these in place of --fault all. Add --trials 1000 for percentiles.",
          ),
        ]
      : [],
    ...result.failureTable.map(
      ({ name, experiment }): Section =>
        experiment
          ? [
              paragraph(name),
              preformatted(() => [`  --set ${quoteShellWord(`experiment=${JSON.stringify(experiment)}`)}`]),
            ]
          : [],
    ),
  ];
});
