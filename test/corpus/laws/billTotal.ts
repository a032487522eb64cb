import { YEAR } from "../../../src/input/units/timeConstants.js";
import { sum } from "../../../src/kernel/collections.js";
import type { Answer } from "../answerSystem.js";
import { isClusterPlan } from "../questions.js";
import type { Law } from "./law.js";

/** A total, and what it must be the sum of. */
type Sum = readonly [name: string, total: number, parts: readonly number[]];

/** Covers the rounding of floating-point sums. */
const CENT = 0.01;

function listTotalWithLosses({ total, infrastructure, outage, credits, dataLoss, siteLoss }): Sum[] {
  if (!total) return [];
  return [["total", total.mean, [infrastructure, outage?.mean ?? 0, credits?.mean ?? 0, dataLoss ?? 0, siteLoss ?? 0]]];
}

function listPlanSums({ cost, purchases, assessment }): Sum[] {
  if (!cost) return [];
  const lines = purchases.map(({ quantity, unitPrice, every }) => (quantity * unitPrice * YEAR) / every);
  return [["cost of the infrastructure", assessment.infrastructureCost, lines], ...listTotalWithLosses(cost)];
}

const listRunSums = (cost): Sum[] => [
  ["cost of the infrastructure", cost.infrastructure, cost.lines.map(({ costPerYear }) => costPerYear)],
  ...listTotalWithLosses(cost),
];

const listStackPlanSums = ({ infrastructure, extraCost, purchases }, today): Sum[] => [
  ["cost of the changes", extraCost, purchases.map(({ costPerYear }) => costPerYear)],
  ["cost after the changes", infrastructure, [today.infrastructure, extraCost]],
];

const listPurchaseSums = ({ totalCost, billOfMaterials }): Sum[] => [
  ["cost until the horizon", totalCost, billOfMaterials.map(({ cost }) => cost)],
  ...billOfMaterials.map(
    ({ item, cost, quantity, unitPrice, years }): Sum => [item, cost, [quantity * unitPrice * (years ?? 1)]],
  ),
];

const listRecoverySums = ({ costPerYear, purchases }): Sum[] => [
  ["cost of recovery", costPerYear, purchases.map((line) => line.costPerYear)],
];

const listPlanTotalSums = ({ now, perYear, bill }): Sum[] => [
  ["price now", now, bill.map((line) => line.now)],
  ["cost of each later year", perYear, bill.map((line) => line.perYear)],
];

function listSums({ question, result }: Answer): Sum[] {
  if (isClusterPlan(question)) return listPlanSums(result);
  const { cost, results = [], recommendation, today, purchase, disasterRecovery: recovery, total } = result;
  return [
    ...[cost, ...results.map((one) => one.cost)].flatMap((one) => (one?.lines ? listRunSums(one) : [])),
    ...(recommendation?.services ? listStackPlanSums(recommendation, today) : []),
    ...(purchase ? listPurchaseSums(purchase) : []),
    ...(recovery?.purchases ? listRecoverySums(recovery) : []),
    ...(total ? listPlanTotalSums(total) : []),
  ];
}

export const checkBillTotal: Law = ({ answers }) =>
  answers.flatMap((answer) =>
    listSums(answer)
      .filter(([, total, parts]) => !(Math.abs(total - sum(parts)) < CENT))
      .map(([name, total, parts]) => ({
        problem: `The ${name} is ${total}, but its parts add up to ${sum(parts)}.`,
        commands: [answer.command, `${answer.command} --json`],
      })),
  );
