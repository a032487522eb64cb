import { money } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { standInsText } from "../../metrics/replaced.js";
import type { Estimate, Insight, Result } from "../../results/result.js";
import { judged, verdictOf } from "../../results/rows.js";
import { buildForecastSection, listForecastFacts } from "../forecast/report.js";
import { listRisks, listWarnings, suggestScope } from "../forecast/words.js";
import { BACK_WITHIN, type Column, ofService, sideBySide } from "../format/sideBySide.js";
import { causeShares } from "../run/causes.js";
import { costRows, yearlyCost } from "../run/costText.js";
import { dataLossRows, durationRows } from "../run/durationsText.js";
import { figureRows, presetRange } from "../run/figuresText.js";
import { worstLoss } from "../run/lossWords.js";
import { modelled, outOfScope, promiseOf, rtoRows } from "../run/verdictText.js";
import { workRows } from "../run/workRows.js";
import { grounds, list, type Part, type Report, table, warningTexts } from "./report.js";

/** Builds the report document for `run` and `solve`. */
export function resultReport(result: Result): Report {
  return {
    title: result.scenario || result.architecture,
    verdict: judgement(result),
    facts: [...listForecastFacts(result), ...factsOf(result)],
    warnings: warningTexts(listWarnings(result)),
    sections: {
      objectives: objectives(result),
      forecast: buildForecastSection(result),
      architecture: [
        `${modelled(result)}.`,
        { chart: "layout" },
        { chart: "causes" },
        { chart: "years" },
        { chart: "levers" },
        "Every figure, with its interval:",
        ...table(figureRows(result), result.perService.services > 1),
        "What it costs a year:",
        ...table(costRows(result.cost)),
      ],
      state: state(result),
      automation: automation(result),
      testing: testing(result),
      ...grounds([result], ...trust(result)),
    },
  };
}

/** Capitalizes "rto" and "rpo" at the start of an objective's name. */
const called = (name: string): string => name.replace(/^(rto|rpo)\b/, (letters) => letters.toUpperCase());

/** Builds the table of objectives with each one's target, result and verdict, after the `leading` columns. */
export function objectiveTable<One extends Result["objectives"][number]>(
  all: readonly One[],
  ...whose: Column<One>[]
): Part[] {
  const rows = sideBySide(
    all,
    ...whose,
    ["objective", ({ name }) => called(name)],
    ["asked", ({ asked }) => asked],
    ["found", ({ got }) => got],
    ["verdict", ({ verdict }) => verdict],
  );
  return table(rows, true);
}

/** Builds a report's verdict: whether the objectives are met, and which are at risk in production. */
export function judgement(answer: Pick<Result, "objectives"> & Partial<Pick<Result, "forecast">>): Report["verdict"] {
  const verdict = judgeObjectives(answer);
  const risks = listRisks(answer.forecast).map(({ name, expected }) => `${called(name)} (expect ${expected})`);
  if (risks.length === 0) return verdict;
  return {
    standing: verdict.standing === "good" ? "open" : verdict.standing,
    text: `${verdict.text} At risk in production: ${risks.join(", ")}.`,
  };
}

function judgeObjectives(answer: Pick<Result, "objectives">): Report["verdict"] {
  const verdict = verdictOf(answer);
  if (verdict === "none") return { standing: "open", text: "No objective was stated, so that there is no verdict." };
  const names = judged(answer, verdict).map(called).join(", ");
  if (verdict === "missed") return { standing: "bad", text: `Not good enough. Missed: ${names}.` };
  if (verdict === "met") return { standing: "good", text: `Every objective is met: ${names}.` };
  return { standing: "open", text: `Undecided: ${names}. Nothing is missed for certain.` };
}

function factsOf(result: Result): string[][] {
  const headlines = [ofService("availability"), ofService("downtimePerYear"), ofService("outagesPerYear"), BACK_WITHIN];
  const whose = result.perService.services > 1 ? " of each service" : "";
  const loss = worstLoss(result);
  return [
    ...workRows(result),
    ...headlines
      .map(([name, cell], i) => [i === 0 ? name + whose : name, cell(result)])
      .filter(([, text]) => text !== ""),
    ...(loss === undefined ? [] : [["data lost", loss]]),
    ["costs a year", yearlyCost(result.cost)],
  ];
}

const TERMS =
  "RTO, the recovery time objective, is how long an outage may last; RPO, the recovery point objective, how much work may be lost, told as the time it took.";

function objectives(result: Result): Part[] {
  const { objectives: all, rto, cost } = result;
  return [
    ...(all.some(({ name }) => /^r[tp]o/.test(name)) ? [TERMS] : []),
    ...objectiveTable(all),
    ...(rto ? table(rtoRows(rto)) : [`Recovery time one could promise: ${promiseOf(result)}.`]),
    ...suggestScope(result),
    ...outOfScope(result),
    cost.outage
      ? `Outages cost ${money(cost.outage, cost.currency)} a year.`
      : "What an outage costs was not said. It decides how much availability is worth buying.",
  ];
}

function state(result: Result): Part[] {
  const points = result.notes.filter((note) => /^(recovery point|stateless)/.test(note));
  return [{ chart: "checkpoints" }, ...table(dataLossRows(result)), ...list("What that rests on:", points)];
}

function automation(result: Result): Part[] {
  const byHand = causeShares(result.downtimeByPhase).find(({ name }) => name === "manual recovery");
  return [
    { chart: "outages" },
    { chart: "failover" },
    ...table(durationRows(result), true),
    byHand
      ? `${percent(byHand.share)} of the downtime is spent waiting for an operator to decide or to recover the service manually.`
      : "No downtime is spent waiting for people.",
  ];
}

const percent = (share: number): string => `${share < 0.01 ? "Less than 1" : Math.round(100 * share)} %`;

function testing({ insight, downtimeByOrigin, nodes }: Result): Part[] {
  const begun = causeShares(downtimeByOrigin).slice(0, 3);
  return [
    "Figures say what to expect while everything works as it is configured; only a drill shows that it does.",
    ...list(
      "Strike first what begins most of the downtime:",
      begun.map(({ name, share }) => `${name}: ${percent(share).toLowerCase()} of it`),
    ),
    ...singleFaults(insight),
    nodes > 1
      ? "hasim drill plays such faults on this cluster and says how long detection and recovery should take."
      : "With a single node, test that it can be rebuilt, and how long that takes.",
  ];
}

/** Builds the list of single faults that take the service down until they are repaired. */
export const singleFaults = (insight: Insight | null): Part[] =>
  list(
    "Each of these takes the service down alone, until it is repaired:",
    (insight?.cutSets ?? []).flatMap(({ faults, outage }) =>
      faults.length === 1 && outage === "lasting" ? faults : [],
    ),
  );

/** Builds the section on uncertainty, keeping sampling error apart from uncertainty in the inputs. */
function trust(result: Result): Part[] {
  const { perService, defaultsThatMatter, downtimeByOrigin, notes } = result;
  const range = presetRange(result);
  const matters = defaultsThatMatter.map(({ what, value, worst, factor }) => [
    what,
    value,
    worst,
    `× ${Number(factor.toPrecision(2))}`,
  ]);
  return [
    chanceOf(perService.downtimePerYear, notes),
    range
      ? `Inputs: what nobody knows about the defaults leaves the downtime anywhere from ${range}.`
      : "Inputs: no default in use has a range that moves the downtime, or none was looked at.",
    ...table([["what moves it most", "taken as", "if it were", "downtime"], ...matters], true),
    ...list(
      "Disruptions that are in these figures:",
      causeShares(downtimeByOrigin).map(({ name }) => name),
    ),
  ];
}

function chanceOf({ mean, low, high, level }: Estimate, notes: readonly string[]): string {
  const standIns = standInsText(notes);
  if (level === 1) return `Chance: none, the figures are solved exactly${standIns ? ` for ${standIns}` : ""}.`;
  if (mean === null) return `Chance: no outage was seen; the downtime is at most ${formatDuration(high)} a year.`;
  return `Chance: the simulation leaves the downtime between ${formatDuration(low)} and ${formatDuration(high)} a year, with ${Number((100 * level).toPrecision(4))} % confidence.`;
}
