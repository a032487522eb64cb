import { YEAR } from "../../../src/input/units/timeConstants.js";
import { groupBy } from "../../../src/kernel/collections.js";
import { computeCandidateCost } from "../../../src/planner/judgment/assessCandidate.js";
import type { Answer } from "../answerSystem.js";
import { formatCommand, isClusterPlan } from "../questions.js";
import { INDIFFERENCE, type Law } from "./law.js";

const omitPrice = ({ question }: Answer): string =>
  formatCommand({ ...question, prices: question.prices.replace(/ ?--downtime-cost \S+/, "").trim() });

const readPrice = ({ result }: Answer): number => result.outcome.requirements.downtimeCost;

/** Returns the part of a design's total that grows with the price of downtime, apart from its outages, as a share of time. */
function estimateOtherShare({ chosen, requirements }): number {
  const sumAt = (downtimeCost: number): number => {
    const { dataLoss, siteLoss } = computeCandidateCost(chosen.candidate, chosen.metrics, {
      ...requirements,
      downtimeCost,
    });
    return (dataLoss ?? 0) + (siteLoss ?? 0);
  };
  const price = requirements.downtimeCost || 1;
  return (sumAt(price) - sumAt(0)) / price / YEAR;
}

function hasMoreDowntime({ result: { outcome: own } }: Answer, { result: { outcome: other } }: Answer): boolean {
  if (!own.chosen) return true;
  const least = own.chosen.metrics.unavailability.low + estimateOtherShare(own);
  return least > INDIFFERENCE * (other.chosen.metrics.unavailability.high + estimateOtherShare(other));
}

/** If downtime costs more, the plan of a cluster still finds a design, and one with no more downtime plus lost writes. */
export const checkDowntimePrice: Law = ({ answers }) => {
  const plans = answers.filter(({ question }) => isClusterPlan(question));
  return [...groupBy(plans, omitPrice).values()].flatMap((group) =>
    group
      .filter(({ result }) => result.outcome.chosen)
      .flatMap((cheaper) =>
        group
          .filter((dearer) => readPrice(dearer) > readPrice(cheaper) && hasMoreDowntime(dearer, cheaper))
          .map(({ command }) => ({
            problem: "The second has a higher price of downtime, but gets no design or more downtime.",
            commands: [cheaper.command, command],
          })),
      ),
  );
};
