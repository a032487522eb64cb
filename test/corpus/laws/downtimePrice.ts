import { YEAR } from "../../../src/input/units/timeConstants.js";
import { groupBy } from "../../../src/kernel/collections.js";
import { estimateSiteLossCost } from "../../../src/planner/judgment/siteLossJudgment.js";
import type { Answer } from "../answerSystem.js";
import { formatCommand, isClusterPlan } from "../questions.js";
import { INDIFFERENCE, type Law } from "./law.js";

const omitPrice = ({ question }: Answer): string =>
  formatCommand({ ...question, prices: question.prices.replace(/ ?--downtime-cost \S+/, "").trim() });

const readPrice = ({ result }: Answer): number => result.outcome.requirements.downtimeCost;

/** Returns the share of time that a design is down because its site is lost, if the plan counts that. */
function estimateLostShare({ chosen, requirements }): number {
  const perSecond = { ...requirements, downtimeCost: 1, dataLossCost: 0 };
  return (estimateSiteLossCost(chosen.candidate, perSecond) ?? 0) / YEAR;
}

function hasMoreDowntime({ result: { outcome: own } }: Answer, { result: { outcome: other } }: Answer): boolean {
  if (!own.chosen) return true;
  const least = own.chosen.metrics.unavailability.low + estimateLostShare(own);
  return least > INDIFFERENCE * (other.chosen.metrics.unavailability.high + estimateLostShare(other));
}

/** If downtime costs more, the plan of a cluster still finds a design, and one with no more downtime. */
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
