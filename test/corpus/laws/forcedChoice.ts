// The search is held against itself, as a database's optimizer is: the same question, with one choice made for it.
import { listSeparateSites } from "../../../src/cluster/failureDomains/separateSites.js";
import { InputError } from "../../../src/input/diagnostics/inputError.js";
import type { PlanCandidate } from "../../../src/planner/designs/planCandidate.js";
import { listUnacceptedRisks } from "../../../src/planner/judgment/designRisks.js";
import type { PlanRequirements } from "../../../src/planner/request/planRequirements.js";
import { sampleCases } from "../../sampling.js";
import type { Answer, AnsweredSystem } from "../answerSystem.js";
import { formatCommand, isClusterPlan } from "../questions.js";
import { checkEach, INDIFFERENCE, type Law, type Violation } from "./law.js";

const SINGLE_WRITERS = ["single", "backup-and-restore", "active-passive", "quorum"];
const STANDBY_SITES = ["pilot-light", "warm-standby", "hot-standby"];

/** Naming a design in which every node writes is the user's consent that the application can do that. */
const listForcedChoices = (isStateless: boolean): string[] => [
  ...[...SINGLE_WRITERS, ...STANDBY_SITES, ...(isStateless ? ["active-active", "multi-site"] : [])].map(
    (name) => `--arch ${name}`,
  ),
  ...(isStateless ? [] : ["sync", "semi-sync", "async"]).map((mode) => `--set replication.mode=${mode}`),
  ...["restore", ...STANDBY_SITES].map((strategy) => `--recovery-strategy ${strategy}`),
  ...["cloud", "second-site"].map((place) => `--recovery-place ${place}`),
  ...[1, 2, 3].map((count) => `--max-sites ${count}`),
];

/** CI forces one choice in this many, since each builds its designs anew. */
const STEP = 64;

/** The exceptions are those of "Risks that need your consent" in docs/background/planner.md. */
function needsConsent(candidate: PlanCandidate, requirements: PlanRequirements): boolean {
  const { nodes, features, scenario } = candidate;
  const { sites = [], recovery } = scenario.spec;
  const serving = recovery ? nodes / 2 : nodes;
  const isInOneZone = sites.every(({ kind, first, end }) => kind !== "zone" || end - first >= serving);
  const isSemiSync = features.some((one) => one.kind === "replication" && one.mode === "semi-sync");
  return (
    listUnacceptedRisks(candidate, requirements).length > 0 ||
    (recovery !== undefined && serving > 1 && scenario.state === "stateful") ||
    (isSemiSync && listSeparateSites(sites).length === 0) ||
    (scenario.prices.name === "cloud" && serving > 1 && isInOneZone && (recovery !== undefined || sites.length === 0))
  );
}

/** Reports a forced choice that meets the targets at a lower total than the free search, without a risk that needs consent. */
async function force(free: Answer, flag: string, { planner }: Pick<AnsweredSystem, "planner">): Promise<Violation[]> {
  const question = { ...free.question, subject: `${free.question.subject} ${flag}`, hasScreen: false };
  const forced = await planner.answer(question).catch((error) => {
    if (!(error instanceof InputError)) throw error;
  });
  const chosen = forced?.outcome.chosen;
  if (chosen?.verdict !== "met") return [];
  if (needsConsent(chosen.candidate, free.result.outcome.requirements)) return [];
  const own = free.isMet ? free.result.cost.total.low : Number.POSITIVE_INFINITY;
  const other = forced!.cost!.total.high;
  if (own <= INDIFFERENCE * other) return [];
  const problem = `The free search costs ${own.toFixed()} a year, and ${chosen.candidate.id} ${other.toFixed()}.`;
  return [{ problem, commands: [free.command, formatCommand(question)] }];
}

/** No forced choice meets the targets at a lower total than the free search. */
export const checkForcedChoice: Law = (system) => {
  const isFree = ({ question }: Answer): boolean =>
    isClusterPlan(question) && !question.edge && !/--(gpus|max-sites)/.test(question.subject);
  const cases = system.answers
    .filter(isFree)
    .flatMap((free) =>
      listForcedChoices(free.result.outcome.context.base.state === "stateless").map((flag) => ({ free, flag })),
    );
  return checkEach(sampleCases(STEP, cases), ({ free, flag }) => force(free, flag, system));
};
