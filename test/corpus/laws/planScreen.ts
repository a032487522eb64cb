// Laws of what a plan's screen says about designs and targets other than its own.
import { getOrCompute } from "../../../src/kernel/memoize.js";
import { exportCandidateScenario } from "../../../src/planner/designs/exportScenario.js";
import type { PlanCandidate } from "../../../src/planner/designs/planCandidate.js";
import { listPracticeVariants } from "../../../src/planner/judgment/practiceVariants.js";
import { listTunedCandidateVariants } from "../../../src/planner/search/tuneSettings.js";
import type { SearchOutcome } from "../../../src/planner/summarizePlan.js";
import type { RequirementRelaxation } from "../../../src/results/planResultSchema.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { formatCommand, isLaxer, type Question } from "../questions.js";
import { checkEach, forEachScreen } from "./law.js";

/** The search with shared figures, which the corpus stores, chooses what the command does. */
export const checkSharedSearch = forEachScreen(({ recommendation }, { command, result, isMet }) => {
  const [own, shared] = [recommendation, result.outcome.chosen].map((one) => one?.candidate.id ?? "nothing");
  if (own === shared && result.screen.areTargetsMet === isMet) return [];
  return [
    { problem: `The command chooses ${own}. The corpus has ${shared}, with isMet=${isMet}.`, commands: [command] },
  ];
});

/** Returns a question with a relaxation and those before it applied. */
function relax(question: Question, { objective, of, value, after }: RequirementRelaxation): Question {
  const before = after ? relax(question, after) : question;
  const retarget = (changes) => ({ ...before, targets: { ...before.targets, ...changes } });
  switch (objective) {
    case "availability":
      return retarget({ unavailability: 1 - value });
    case "rto":
      if (before.targets.rto !== undefined) return retarget({ rto: value });
      return retarget(of === "node" ? { serverRto: value } : { siteRto: value });
    case "rpo":
    case "budget":
      return retarget({ [objective]: value });
    default:
      return { ...before, subject: before.subject.replace(/ --max-(sites|nodes) \d+/, "") };
  }
}

/** A plan without a recommendation says what to relax. Each such change is laxer, and gets a recommendation. */
export const checkRelaxations = forEachScreen(({ obstacle }, { question, command }, { planner }) => {
  if (!obstacle) return [];
  if (obstacle.relaxations.length === 0) return [{ problem: "The plan names nothing to relax.", commands: [command] }];
  return checkEach(obstacle.relaxations, async (relaxation) => {
    const relaxed = relax(question, relaxation);
    const works =
      isLaxer({ ...relaxed, subject: question.subject }, question) && (await planner.search(relaxed)).chosen;
    return works
      ? []
      : [{ problem: `This does not work: ${relaxation.text}`, commands: [command, formatCommand(relaxed)] }];
  });
});

/** Another seed may choose otherwise only if one of the two choices was simulated, and the plan states a tie or a close call. */
export const checkSeed = forEachScreen(async ({ recommendation, candidates }, { question, command }, { planner }) => {
  const reseeded = { ...question, subject: `${question.subject} --seed 2` };
  const [first, second] = [recommendation, (await planner.search(reseeded)).chosen].map((one) => one?.candidate.id);
  if (first === second) return [];
  const [own, rival] = [first, second].map((id) => candidates.find((one) => one.id === id));
  const isStated =
    recommendation?.ties.includes(second!) || recommendation?.closeCall || rival?.verdict === "inconclusive";
  if (isStated && (own?.fallback || rival?.fallback)) return [];
  const problem = `The first chooses ${first ?? "nothing"}, and the second ${second ?? "nothing"}.`;
  return [{ problem, commands: [command, formatCommand(reseeded)] }];
});

const findCandidate = ({ context, requirements, considered }: SearchOutcome, id: string): PlanCandidate | undefined =>
  considered
    .filter((one) => id.startsWith(one.id))
    .flatMap((one) => [one, ...listTunedCandidateVariants(context, one, requirements)])
    .flatMap(listPracticeVariants)
    .find((one) => one.id === id);

/** The verdicts of `run`, by scenario. */
const runs = new Map<string, RunResult["objectives"]>();

/** `run` misses no target that has a tick in a row of the plan's table. */
export const checkTicks = forEachScreen(({ comparison }, { command, result: { outcome } }) =>
  comparison!.rows.flatMap(({ id, verdicts }) => {
    const ticked = Object.entries(verdicts).flatMap(([name, verdict]) => (verdict === "met" ? [name] : []));
    if (ticked.length === 0) return [];
    const candidate = findCandidate(outcome, id);
    if (!candidate) return [{ problem: `${id} is in the table, but was not considered.`, commands: [command] }];
    // The cost of downtime changes no verdict.
    const text = JSON.stringify({ ...exportCandidateScenario(outcome.context, candidate), downtimeCost: undefined });
    return getOrCompute(runs, text, () => evaluateLongRun(text, { precision: 0.2 }).objectives)
      .filter(({ name, verdict }) => verdict === "missed" && ticked.includes(name.split(" ")[0]!))
      .map(({ name, got }) => ({
        problem: `${id} has a tick for ${name}, but run gives ${got}.`,
        commands: [command, `run - <<<'${text}'`],
      }));
  }),
);

/** A plan recommends a close call only if none of the options that it lists is sure to meet the targets. */
export const checkCloseCall = forEachScreen(({ recommendation, candidates, comparison }, { command }) => {
  const sure = [...candidates, ...comparison!.rows].find(({ verdict }) => verdict === "met");
  return recommendation?.closeCall?.verdict === "inconclusive" && sure
    ? [{ problem: `${recommendation.candidate.id} is a close call, and ${sure.id} is not.`, commands: [command] }]
    : [];
});
