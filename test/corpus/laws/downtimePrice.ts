import { groupBy } from "../../../src/kernel/collections.js";
import type { Answer } from "../answerSystem.js";
import { formatCommand, isClusterPlan } from "../questions.js";
import { INDIFFERENCE, type Law } from "./law.js";

const omitPrice = ({ question }: Answer): string =>
  formatCommand({ ...question, prices: question.prices.replace(/ ?--downtime-cost \S+/, "").trim() });

const readPrice = ({ result }: Answer): number => result.outcome.requirements.downtimeCost;

function hasMoreDowntime(dearer: Answer, cheaper: Answer): boolean {
  const [own, other] = [dearer, cheaper].map(({ result }) => result.outcome.chosen?.metrics.unavailability);
  return !own || own.low > INDIFFERENCE * other.high;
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
