import { duration, money, ninesOf, sum } from "../../input/format/numbers.js";
import { latencyText } from "../../objectives/latencyP99.js";
import { nameOf } from "../../planner/candidates/names.js";
import type { Option, OptionKind, PlanResult, UnderLoad } from "../../results/plan.js";
import type { Estimate } from "../../results/result.js";
import { causeShares } from "../run/causes.js";

const KINDS: Readonly<Record<OptionKind, string>> = {
  cheapest: "cheapest",
  bestForBudget: "best for the budget",
  nearestInBudget: "nearest for the budget",
  leastChange: "least change",
  today: "what there is",
};

/**
 * Describes, in a sentence each, the options besides the recommendation and what else the recommendation is best at.
 */
export const optionTexts = ({ options, todayUnfit, currency }: PlanResult): string[] => [
  ...options.flatMap((option) => {
    const kinds = option.is.filter((kind) => kind !== "cheapest");
    return kinds.length === 0 ? [] : [sentence(option, kinds, currency)];
  }),
  ...(todayUnfit === null ? [] : [`what there is cannot do what has to run: ${todayUnfit}`]),
];

function sentence(option: Option, kinds: readonly OptionKind[], currency: string): string {
  const names = kinds.map((kind) => (kind === "today" ? KINDS.today : `the ${KINDS[kind]}`)).join(" and ");
  const isChange = kinds.includes("leastChange");
  if (option.is.includes("cheapest")) return `the advice is also ${names}${isChange ? `: ${toDo(option)}` : ""}`;
  const what = isChange && option.changes?.length ? toDo(option) : nameOf(option);
  const figures = `${sum(option.infrastructure, currency)} a year and ${duration(option.downtimePerYear)} down`;
  const does = option.feasible ? "" : `; but ${option.why[0]}`;
  const assumed = !isChange && option.is.includes("today") && option.changes?.length ? ` (${toDo(option)})` : "";
  return `${names}: ${what}${assumed}, at ${figures}${does}`;
}

const toDo = ({ changes }: Option): string => (changes?.length ? changes.join(", ") : "nothing to change");

/** The number of downtime causes shown per option. */
const CAUSES = 2;

/** Returns a table with a column per option, including its verdict on every objective. */
export function optionRows({ options, currency }: PlanResult): string[][] {
  const row = (name: string, cell: (option: Option) => string) => [name, ...options.map(cell)];
  const objectives = options[0]?.objectives ?? [];
  return [
    row("", ({ is }) => is.map((kind) => KINDS[kind]).join(", ")),
    row("buy", ({ id }) => id),
    ...objectives.map(({ name, asked }) =>
      row(`${name}: ${asked}`, (option) => {
        const held = option.objectives.find((one) => one.name === name);
        return held ? `${held.verdict}: ${held.got}` : "";
      }),
    ),
    row("nines", ({ nines }) => ninesOf(nines)),
    row("down a year, each service", ({ downtimePerYear }) => duration(downtimePerYear)),
    row("infrastructure a year", ({ infrastructure }) => sum(infrastructure, currency)),
    ...(options.some(({ outageCost, credits }) => outageCost || credits)
      ? [row("with outages", ({ total }) => money(total, currency))]
      : []),
    ...(options.some(({ underLoad }) => underLoad)
      ? LOAD_COLUMNS.map((name, i) => row(name, ({ underLoad }) => loadCells(underLoad)[i]!))
      : []),
    row("down while in", ({ downtimeByPhase }) => most(downtimeByPhase)),
    row("begun by", ({ downtimeByOrigin }) => most(downtimeByOrigin)),
  ];
}

const most = (causes: Readonly<Record<string, Estimate>>): string =>
  causeShares(causes)
    .slice(0, CAUSES)
    .map(({ name, share }) => `${name} ${Math.round(100 * share)} %`)
    .join(", ");

/** Formats the utilization: "67 %". */
const busyText = ({ utilisation }: Pick<UnderLoad, "utilisation">): string => `${Math.round(100 * utilisation)} %`;

/** The column headers for a candidate at peak load, shown if a demand is specified. */
export const LOAD_COLUMNS = ["busy", "p99", "one lost"] as const;

/** Formats the cells under `PEAK_LOAD_COLUMN_HEADERS`. */
export function loadCells(underLoad: UnderLoad | null): string[] {
  if (!underLoad) return LOAD_COLUMNS.map(() => "");
  const { oneLost } = underLoad;
  const left = oneLost ? `${busyText(oneLost)}, ${latencyText(oneLost)}` : "nobody left";
  return [busyText(underLoad), latencyText(underLoad), left];
}
