import { InputError } from "../../../src/input/diagnostics/inputError.js";
import { groupBy, isObject } from "../../../src/kernel/collections.js";
import { delaysWrites } from "../../../src/planner/judgment/designRisks.js";
import { sampleCases } from "../../sampling.js";
import type { Answer, AnsweredSystem } from "../answerSystem.js";
import { formatCommand, isClusterPlan } from "../questions.js";
import { checkEach, type Law, type Violation } from "./law.js";

/** The sections in which a plan makes its choices, apart from the architecture and the placement of its nodes. */
const SECTIONS = ["quorum", "fencing", "storage", "replication", "backup", "recovery", "failover", "repairContract"];

/** CI states one value in this many, since each takes a search of its own. */
const STEP = 16;

/** Lists a value as `--set` takes it. A distribution and an empty section are one value. */
function listSettings(path: string, value: unknown): string[] {
  const entries = isObject(value) && !("lognormal" in value) ? Object.entries(value) : [];
  if (entries.length > 0) return entries.flatMap(([key, inner]) => listSettings(`${path}.${key}`, inner));
  return value === undefined ? [] : [`${path}=${typeof value === "string" ? value : JSON.stringify(value)}`];
}

const getChosen = ({ result }: Pick<Answer, "result">) => result.outcome.chosen?.candidate;

/** A plan pays staff hours for a faster decision. Someone who states that time has it already, so it costs them nothing. */
const isBought = (setting: string): boolean => /^(recovery|backup)\.declare=\{/.test(setting);

/** Stated storage is shared by all nodes. So that of a single server would describe an array for each cluster, which a plan does not choose. */
const isOwnDisk = (setting: string, { nodes }: { nodes: number }): boolean =>
  nodes === 1 && setting.startsWith("storage.");

const listChosenSettings = (answer: Answer): string[] =>
  SECTIONS.flatMap((section) => listSettings(section, getChosen(answer).changes[section])).filter(
    (setting) => !isBought(setting) && !isOwnDisk(setting, getChosen(answer)),
  );

/** Describes a plan by what stating a value must not change. */
function describePlan({ result }: Pick<Answer, "result">): string {
  const { architecture, nodes, infrastructure } = getChosen({ result }) ?? {};
  const downtime = result.assessment?.downtimePerYear[result.assessment.scope];
  const causes = (result.failureTable ?? []).map(
    ({ cause, recoveryTime, dataLoss }) =>
      `${cause} ${recoveryTime?.toPrecision(3)}s, loses ${dataLoss?.toPrecision(3)}s`,
  );
  return `${architecture}/${nodes} for ${infrastructure?.toFixed()}, down ${downtime?.toPrecision(3)}s (${causes.join("; ")})`;
}

/**
 * Returns the flag that accepts the same risk as a stated value, if the plan then takes it. Stated sync replication accepts
 * slow writes between regions, and a stated automatic decision a pilot light that starts by itself.
 */
function findEqualConsent(plan: Answer, setting: string, restated: Pick<Answer, "result">): string | undefined {
  const isDelayed = (answer: Pick<Answer, "result">): boolean =>
    !!getChosen(answer) && delaysWrites(getChosen(answer), plan.result.outcome.requirements);
  if (setting.startsWith("replication.mode=") && isDelayed(restated) && !isDelayed(plan)) return "--write-within 1s";
  const isPilotLight = getChosen(restated)?.changes.recovery?.strategy === "pilot-light";
  return setting === "recovery.declare=automatic" && isPilotLight ? "--automatic-site-failover true" : undefined;
}

async function restate(plan: Answer, setting: string, { planner }: AnsweredSystem): Promise<Violation[]> {
  const withFlags = (flags: string) => ({
    ...plan.question,
    subject: `${plan.question.subject} ${flags}`,
    hasScreen: false,
  });
  const question = withFlags(`--set '${setting}'`);
  const result = await planner.answer(question).catch((error) => {
    if (!(error instanceof InputError)) throw error;
  });
  // A value that is valid only with others, such as a watchdog with a quorum, gets a message and no answer.
  if (!result) return [];
  const consent = findEqualConsent(plan, setting, { result });
  const expected = consent ? { result: await planner.answer(withFlags(consent)) } : plan;
  const [before, after] = [expected, { result }].map(describePlan);
  return before === after
    ? []
    : [{ problem: `The plan is ${before}, and then ${after}.`, commands: [plan.command, formatCommand(question)] }];
}

/** Stating a value that a plan chose changes neither the design nor its figures. Each design is asked about once. */
export const checkStatedChoice: Law = (system) => {
  const plans = system.answers.filter((answer) => isClusterPlan(answer.question) && answer.isMet);
  const designs = groupBy(plans, (plan) => `${plan.question.subject} ${listChosenSettings(plan)}`);
  const cases = [...designs.values()].flatMap(([plan]) =>
    listChosenSettings(plan).map((setting) => ({ plan, setting })),
  );
  return checkEach(sampleCases(STEP, cases), ({ plan, setting }) => restate(plan, setting, system));
};
