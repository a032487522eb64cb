import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { groupBy, minBy, sumBy, unique } from "../../../src/kernel/collections.js";
import { SHARED_SITE_PURCHASES } from "../../../src/study/cost/siteCosts.js";
import { getTolerance } from "../../routes/routes.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, runCommand } from "../answerSystem.js";
import { isClusterPlan } from "../questions.js";
import { checkEach, type Law, type Violation } from "./law.js";

const FILE = "exported.yaml";
const PRECISION = 0.25;
const RUN = `run ${FILE} --precision ${100 * PRECISION}%`;

const readExport = ({ question, result }: Answer) =>
  isClusterPlan(question) ? result.scenario : result.recommendation?.scenario;

/** Designs that differ only in their repair contract get the same name. */
function nameDesign({ question, result }: Answer): string {
  if (!isClusterPlan(question)) return `${question.subject} ${result.recommendation.changes}`;
  const { id, repairContract } = result.outcome.chosen.candidate;
  return `${question.subject} ${id.replace(repairContract, "")}`;
}

const sumRtos = ({ question: { targets } }: Answer): number =>
  targets.rto ?? (targets.serverRto ?? Number.MAX_VALUE) + (targets.siteRto ?? 0);

/** Returns what the plan's copies of the exported cluster cost. They share what is bought for a site. */
function sumCopies({ cost, assessment }, copies: number): number {
  if (copies === 1) return assessment.infrastructureCost;
  const forSites = cost.lines.filter(({ item }) => SHARED_SITE_PURCHASES.some((name) => item.endsWith(name)));
  const shared = sumBy(forSites, ({ costPerYear }) => costPerYear);
  return shared + copies * (cost.infrastructure - shared);
}

/** A time is solved in both, perhaps at another resolution. A loss rests on the run's sample of incidents, and has its precision. */
const ERRORS = { recoveryTime: 0.05, dataLoss: PRECISION };

/** Lists the causes that take longer or lose more in the run. Without an RTO, a run only samples their times. */
function listWorseCauses(planned, simulated): string[] {
  return planned
    .filter(({ rto }) => rto)
    .flatMap((row) => {
      const other = simulated.find(
        ({ subject, cause, partition }) =>
          subject === (row.subject ?? subject) && cause === row.cause && partition?.index === row.partition?.index,
      );
      return Object.keys(ERRORS)
        .filter(
          (key) => other && row[key] !== null && !(other[key] !== null && other[key] <= (1 + ERRORS[key]) * row[key]),
        )
        .map((key) => `The ${key} of the cause ${row.cause} is ${row[key]} in the plan, and ${other[key]} in the run.`);
    });
}

const findWidth = (total): number => (total ? total.high - total.low : 0);

/** The intervals of both totals, twice over as in a comparison. The lost writes have none, and rest on the run's sample of incidents. */
const findLossTolerance = ({ result: { cost } }: Answer, run): number =>
  findWidth(cost.total) + findWidth(run.cost.total) + PRECISION * (cost.dataLoss ?? 0) + 1;

/** A short run may see too few incidents of a rare cause, so a run of the usual precision has to confirm what it finds. */
async function runExport(plan: Answer): Promise<Violation[]> {
  const suspected = await compareWithRun(plan, RUN);
  return suspected.length > 0 ? compareWithRun(plan, `run ${FILE}`) : [];
}

async function compareWithRun(plan: Answer, command: string): Promise<Violation[]> {
  const { result: run } = await runCommand(command, { [FILE]: JSON.stringify(readExport(plan)) });
  const { assessment, outcome, failureTable = [] } = plan.result;
  const { scope } = assessment;
  const cost = sumCopies(run, outcome?.chosen.candidate.copies ?? 1);
  const [planned, simulated] = [assessment, run.assessment].map(({ downtimePerYear }) => downtimePerYear[scope]);
  const tolerance = getTolerance(assessment, scope, true) + getTolerance(run.assessment, scope, false);
  const losses = [assessment, run.assessment].map(
    ({ annualCost, infrastructureCost }) => annualCost - infrastructureCost,
  );
  const missed = run.assessment.targets.filter(({ verdict }) => verdict === "missed");
  return flattenAndDropFalsy(
    missed.map(({ name }) => `The plan meets ${name}, and the run misses it.`),
    listWorseCauses(failureTable, run.failureTable ?? []),
    !(Math.abs(cost - assessment.infrastructureCost) < 1) &&
      `The plan costs ${assessment.infrastructureCost} a year, and the run ${cost}.`,
    outcome &&
      !(Math.abs(losses[0] - losses[1]) <= findLossTolerance(plan, run)) &&
      `The plan expects losses of ${losses[0]} a year, and the run of ${losses[1]}.`,
    !(Math.abs(planned - simulated) <= tolerance) &&
      `The plan is down for ${planned}s a year, and the run for ${simulated}s.`,
  ).map((problem) => ({ problem, commands: [`${plan.command} --out ${FILE}`, command] }));
}

/**
 * The scenario that a plan exports misses no target in `run`, and has the plan's cost, total, downtime and recoveries there. Each
 * design is run once, with the shortest RTO that it is recommended for.
 */
export const checkExportedPlan: Law = ({ answers }) => {
  const plans = answers.filter((answer) => answer.isMet && readExport(answer));
  return checkEach(
    [...groupBy(plans, nameDesign).values()].map((group) => minBy(group, sumRtos)),
    runExport,
  );
};

const DRILL = `drill ${FILE} --fault all`;

async function drillExport(plan: Answer): Promise<Violation[]> {
  const { result } = await runCommand(DRILL, { [FILE]: JSON.stringify(plan.result.writeExport()) });
  return result.failureTable
    .filter(({ verdict }) => verdict === "missed")
    .map(({ name }) => ({
      problem: `The plan meets its targets, and this row of its table misses one: ${name}.`,
      commands: [`${plan.command} --out ${FILE}`, DRILL],
    }));
}

/** No row in the table of faults of an exported cluster misses a target. Each design is drilled once, with its shortest RTO and RPO. */
export const checkExportedTable: Law = ({ answers }) => {
  const plans = answers.filter(
    (answer) => answer.isMet && isClusterPlan(answer.question) && !readExport(answer)?.checkpoints,
  );
  const findStrictest = (group: readonly Answer[]): Answer[] => [
    minBy(group, sumRtos),
    minBy(group, ({ question }) => question.targets.rpo ?? Number.MAX_VALUE),
  ];
  const strictest = unique([...groupBy(plans, nameDesign).values()].flatMap(findStrictest));
  return checkEach(sampleCases(4, strictest), drillExport);
};
