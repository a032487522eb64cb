// The laws of a plan for several applications.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { HOUR } from "../../../src/input/units/timeConstants.js";
import { groupBy, sum } from "../../../src/kernel/collections.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, REPOSITORY, runCommand } from "../answerSystem.js";
import { formatCommand } from "../questions.js";
import { checkEach, INDIFFERENCE, type Law } from "./law.js";

const getPortfolio = ({ result }: Pick<Answer, "result">) => result.disasterRecovery?.portfolio;

const isOfTable = ({ result }: Answer): boolean => result.disasterRecovery?.systemKind === "server";

/** The two planners tune other settings, so their totals may differ by this share. */
const TOLERANCE = 0.05;

/** A table with one application of one server gets the choice and the total of the plain question. */
export const checkOneApplication: Law = ({ answers }) =>
  checkEach(
    answers.filter((answer) => isOfTable(answer) && getPortfolio(answer).applications.length === 1),
    async ({ question, command, result }) => {
      const [{ bytes, rto, rpo }] = result.disasterRecovery.tiers;
      const [{ downtimeCostPerHour, choice }] = result.disasterRecovery.portfolio.applications;
      const subject = `plan --data-size ${bytes / 1e9}GB${(rto ?? rpo) === null ? "" : " --survive site"}`;
      const plain = formatCommand({
        ...question,
        subject,
        prices: `--downtime-cost '$${Math.round(downtimeCostPerHour)}/h'`,
      });
      const { answer } = (await runCommand(plain)).result;
      const isSame =
        answer.choice === choice && Math.abs(result.answer.totalPerYear / answer.totalPerYear - 1) <= TOLERANCE;
      return isSame ? [] : [{ problem: "The choices or the totals differ.", commands: [command, plain] }];
    },
  );

/** Returns the seconds of a year that an application is down or loses writes. */
const sumLostTime = ({ downtimePerYear, lostWritesCostPerYear, downtimeCostPerHour }): number =>
  sum(Object.values(downtimePerYear)) + (HOUR * lostWritesCostPerYear) / downtimeCostPerHour;

/** With ten times its price, an application has no more downtime plus lost writes. */
export const checkApplicationPrice: Law = ({ answers }) => {
  const cases = answers
    .filter((answer) => isOfTable(answer) && answer.question.targets.budget === undefined)
    .flatMap((answer) =>
      getPortfolio(answer).applications.flatMap((row) => (row.downtimeCostPerHour > 0 ? { answer, row } : [])),
    );
  return checkEach(sampleCases(3, cases), async ({ answer: { command }, row }) => {
    const [, file] = command.split(" ");
    const table = readFileSync(join(REPOSITORY, file), "utf8").replace(new RegExp(`^${row.name},\\$\\d+`, "m"), "$&0");
    const dearer = await runCommand(command.replace(file, "table.csv"), { "table.csv": table });
    const after = getPortfolio(dearer).applications.find(({ name }) => name === row.name);
    const holds =
      after.downtimeCostPerHour > row.downtimeCostPerHour && sumLostTime(after) <= INDIFFERENCE * sumLostTime(row);
    return holds ? [] : [{ problem: `${row.name} loses more time at ten times its price.`, commands: [command] }];
  });
};

/** A table of applications stays within its budget. Among budgets that meet the same targets, a larger one never raises the total. */
export const checkBudgets: Law = ({ answers }) => {
  const getBudget = ({ question }: Answer): number => question.targets.budget ?? Number.POSITIVE_INFINITY;
  const plans = answers.filter(isOfTable);
  const describeTargets = (answer: Answer): string =>
    JSON.stringify([
      formatCommand({ ...answer.question, targets: { ...answer.question.targets, budget: undefined } }),
      getPortfolio(answer)
        .applications.flatMap(({ name, isBeyondBudget }) => (isBeyondBudget ? name : []))
        .sort(),
    ]);
  return [
    ...plans
      .filter((answer) => answer.result.answer.costPerYear > getBudget(answer))
      .map(({ command }) => ({ problem: "The plan adds more than its budget.", commands: [command] })),
    ...[...groupBy(plans, describeTargets).values()].flatMap((alike) =>
      alike.flatMap((smaller) =>
        alike
          .filter((larger) => getBudget(larger) > getBudget(smaller))
          .filter((larger) => larger.result.answer.totalPerYear > smaller.result.answer.totalPerYear + 0.01)
          .map(({ command }) => ({
            problem: "The larger budget has the higher total.",
            commands: [smaller.command, command],
          })),
      ),
    ),
  ];
};
