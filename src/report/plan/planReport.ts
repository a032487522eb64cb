import { chance, duration, money, sum } from "../../input/format/numbers.js";
import type { PlanResult } from "../../results/plan.js";
import { assumptionParts, list, type Report, table, warningTexts } from "../html/report.js";
import { objectiveTable, singleFaults } from "../html/resultReport.js";
import { formatCauses, listMeasureRows } from "./environmentText.js";
import { optionRows, optionTexts } from "./optionsText.js";
import { advice, BAD_YEAR_NOTE, badYears, table as candidateRows, formatUnfit, obstacles } from "./planText.js";
import { growingRows } from "./purchasesText.js";
import { formatSafeguards, listWaysOut } from "./safeguardsText.js";

/** Builds the report document for `hasim plan`. */
export function planReport(plan: PlanResult): Report {
  const { recommendation, obstacle, candidates, currency, notes, assumed, assumptions } = plan;
  const { environment, measures, notCovered = [] } = plan;
  const growing = recommendation?.growing;
  const chosen = candidates.find(({ id }) => id === recommendation?.candidate.id);
  const badYear = badYears(plan);
  return {
    title: plan.scenario,
    verdict: { standing: recommendation ? "good" : "bad", text: advice(plan) },
    facts: chosen
      ? [
          ["down a year, each service", duration(chosen.downtimePerYear)],
          ["bought for", `${sum(chosen.infrastructure, currency)} a year`],
          ...(chosen.outageCost || chosen.credits
            ? [["with its outages", `${money(chosen.total, currency)} a year`]]
            : []),
          ...(chosen.badYear?.total
            ? [["1 year in 20 costs", `${money(chosen.badYear.total, currency)} or more`]]
            : []),
        ]
      : [],
    warnings: warningTexts(recommendation?.warnings ?? []),
    sections: {
      objectives: [
        ...objectiveTable(chosen ? plan.options[0]!.objectives : []),
        ...(environment ? [environment.text, ...list("By cause:", formatCauses(plan))] : []),
        ...list(
          "Not covered by the RTO/RPO, with an estimate of what covering it would cost:",
          notCovered.map(({ text }) => text),
        ),
        ...list("What stands in the way:", obstacles(plan)),
        ...list("What would be enough:", listWaysOut(obstacle)),
        ...list("The advice would change if:", recommendation?.wouldChangeIf.map(({ text }) => text) ?? []),
      ],
      architecture: [
        ...formatSafeguards(recommendation?.safeguards).map((line) => `${line}.`),
        ...list("Why:", recommendation?.reasons ?? []),
        ...(measures ? ["Practices and hardware:", ...table(listMeasureRows(measures, currency), true)] : []),
        ...(measures?.conclusion ? [measures.conclusion] : []),
        ...list("Equally good:", recommendation?.ties ?? []),
        ...list("What there is to choose:", optionTexts(plan)),
        ...table(optionRows(plan), true),
        ...(growing ? ["When nodes have to be there:", ...table(growingRows(growing.steps))] : []),
        { chart: "front" },
        { chart: "levers" },
        "Considered, per service:",
        ...table(
          candidateRows(plan).map(([mark, id, ...cells]) => [
            id!,
            ...cells.slice(0, -1),
            mark ? "the advice" : cells.at(-1)!,
          ]),
          true,
        ),
        ...(badYear.length > 0 ? [BAD_YEAR_NOTE] : []),
        ...table(
          badYear.map(([, ...cells]) => cells),
          true,
        ),
        ...list("Not considered:", formatUnfit(plan)),
      ],
      state: chosen?.dataLossCost ? [`Data lost costs ${sum(chosen.dataLossCost, currency)} a year.`] : [],
      automation: chosen?.kept ? [`Years in which recovery is as quick as asked: ${chance(chosen.kept)}.`] : [],
      testing: [
        "Drill what is bought before it is relied on: hasim drill plays faults on it.",
        ...singleFaults(recommendation?.insight ?? null),
      ],
      trust: list("Notes:", notes),
      assumptions: [...(assumed === null ? [] : [`${assumed}.`]), ...assumptionParts(assumptions)],
    },
  };
}
