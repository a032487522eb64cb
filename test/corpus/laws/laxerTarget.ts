// The exceptions are those of "A stricter target can get a cheaper plan" in docs/reference/limits.md.
import { minBy } from "../../../src/kernel/collections.js";
import { findCheaperWithRisk } from "../../../src/planner/advice/explanation/cheaperWithRisk.js";
import { listUnacceptedRisks } from "../../../src/planner/judgment/designRisks.js";
import type { Answer } from "../answerSystem.js";
import { isClusterPlan, isLaxer } from "../questions.js";
import { INDIFFERENCE, type Law } from "./law.js";

/** Returns the interval of the yearly total that a command minimizes. A command that chooses nothing has none. */
function readTotal({ question, result }: Answer): { low: number; high: number } | undefined {
  if (isClusterPlan(question)) return result.cost?.total;
  if (/^(run|drill)/.test(question.subject)) return undefined;
  const total = readExactTotal(result);
  return total === undefined ? undefined : { low: total, high: total };
}

function readExactTotal({ recommended, purchases, assessment, disasterRecovery }): number | undefined {
  if (purchases) {
    const cost = purchases.find(({ name }) => name === recommended)?.cost;
    return cost?.total?.mean ?? cost?.infrastructure;
  }
  return disasterRecovery?.costPerYear ?? assessment?.annualCost ?? assessment?.infrastructureCost;
}

/** Whether the stricter question's design needs the consent of its RPO, and the laxer one states none. */
const isAdmittedByRpo = (lax: Answer, strict: Answer): boolean =>
  isClusterPlan(lax.question) &&
  lax.question.targets.rpo === undefined &&
  listUnacceptedRisks(strict.result.outcome.chosen.candidate, lax.result.outcome.requirements).includes(
    "async-failover",
  );

/** Whether the stricter target admits a design with a risk, and the answer to the laxer one names a design as cheap. */
function isExplainedByRisk(lax: Answer, strict: Answer): boolean {
  if (!isClusterPlan(lax.question)) return false;
  const { candidate } = strict.result.outcome.chosen;
  const laxer = lax.result.outcome;
  const risks = listUnacceptedRisks(candidate, laxer.requirements);
  if (risks.length === 0) return false;
  const named = laxer.chosen && findCheaperWithRisk(laxer.space, laxer.chosen, laxer.requirements);
  return Boolean(named) && named.totalPerYear <= INDIFFERENCE * readTotal(strict)!.high;
}

const isStretchedEstate = ({ result }: Answer): boolean => result.disasterRecovery?.tiers?.[0].strategy === "stretched";

/** What meets a target meets a laxer one, and the choice for the laxer one costs no more. A close call does not count as met. */
export const checkLaxerTarget: Law = ({ answers }) =>
  answers.flatMap((lax) => {
    const stricter = answers
      .filter((other) => other.isMet && isLaxer(lax.question, other.question))
      .filter((strict) => isStretchedEstate(lax) || !isStretchedEstate(strict))
      .filter((strict) => !isAdmittedByRpo(lax, strict));
    if (stricter.length === 0) return [];
    if (!lax.isMet)
      return [
        { problem: "The first is not met, but the stricter second is.", commands: [lax.command, stricter[0]!.command] },
      ];

    const total = readTotal(lax);
    if (!total) return [];
    const cheaper = stricter.filter(
      (strict) => total.low > INDIFFERENCE * readTotal(strict)!.high && !isExplainedByRisk(lax, strict),
    );
    if (cheaper.length === 0) return [];
    const cheapest = minBy(cheaper, (strict) => readTotal(strict)!.high)!;
    const [more, less] = [total.low, readTotal(cheapest)!.high].map(Math.round);
    return [
      {
        problem: `The first costs ${more} a year, and the stricter second ${less}.`,
        commands: [lax.command, cheapest.command],
      },
    ];
  });
