import { ARCHITECTURES, findArchitecture } from "../../../architectures/registry.js";
import { listSitesWithNodes } from "../../../cluster/failureDomains/failureDomainSpec.js";
import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { DowntimeReductionOption, DowntimeReductionTable } from "../../../results/planEnvironmentSchemas.js";
import { listRepairContractChoices } from "../../designs/choices/repairContracts.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import { buildCandidatesWithNodeCount } from "../../designs/generateCandidates.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { dropRefusals } from "../../designs/refusal.js";
import { subtractFeatures } from "../../designs/settingLabels.js";
import { annualDowntime } from "../../evaluation/candidateEvaluator.js";
import { withOperatingPractices } from "../../judgment/practiceVariants.js";
import { getPracticeLabel, OPERATING_PRACTICE_NAMES } from "../../request/environment/operatingPractices.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { CandidatesWithEvaluator } from "../../search/candidateSet.js";

/**
 * Compares practices with hardware: what each improvement costs and saves if everything else is as recommended. Returns
 * null if no practice could make a difference and the nodes cannot be spread.
 * @param considered all clusters of the search; the candidate set may be only a shortlist of them.
 * @param forProduction the practices that would help only beyond the scope of the plan.
 */
export function comparePracticesWithHardware(
  context: ParsedPlanRequest,
  { evaluator }: CandidatesWithEvaluator,
  considered: readonly PlanCandidate[],
  chosen: PlanCandidate,
  forProduction: readonly DowntimeReductionOption[],
): DowntimeReductionTable | null {
  const { outageProfile, practices = [] } = chosen;
  if (!outageProfile) return null;
  const compare = (
    measure: string,
    label: string,
    without: PlanCandidate,
    added: PlanCandidate,
  ): DowntimeReductionOption => ({
    measure,
    label,
    costPerYear: added.infrastructure - without.infrastructure,
    downtimeSavedPerYear: annualDowntime(evaluator.measure(without)) - annualDowntime(evaluator.measure(added)),
    isChosen: added.id === chosen.id,
  });
  const helpful = OPERATING_PRACTICE_NAMES.filter((name) =>
    outageProfile.all.some((set) => set.practices.includes(name)),
  );
  const practiceRows = helpful.map((name) => {
    const others = practices.filter((other) => other !== name);
    return compare(
      name,
      getPracticeLabel(name),
      withOperatingPractices(chosen, others),
      withOperatingPractices(chosen, [...others, name]),
    );
  });
  const cluster = getCandidateBeforePractices(chosen);
  const untuned = cluster.untuned ?? cluster;
  const withChosenPractices = (candidate: PlanCandidate): PlanCandidate => withOperatingPractices(candidate, practices);
  const hardwareRows: DowntimeReductionOption[] = [];
  const counterpart = findSpreadCounterpart(considered, untuned);
  if (counterpart) {
    const [together, spread] = untuned.isSpread ? [counterpart, untuned] : [untuned, counterpart];
    const measure = compare(
      "spread",
      labelSpread(spread, together),
      withChosenPractices(together),
      withChosenPractices(spread),
    );
    hardwareRows.push({ ...measure, isChosen: spread === untuned });
  }
  practiceRows.push(...forProduction.filter(({ measure }) => helpful.every((name) => name !== measure)));
  if (practiceRows.length + hardwareRows.length === 0) return null;
  const larger = findLarger(context, considered, untuned);
  if (larger)
    hardwareRows.push(
      compare("node", labelNodes(untuned, larger), withChosenPractices(untuned), withChosenPractices(larger)),
    );
  const rows = [...practiceRows, ...hardwareRows];
  return { rows, conclusion: compareCanary(rows, chosen.scenario.prices.currency) };
}

/** Scores how much two clusters differ, apart from their size. */
function countDifferences(candidate: PlanCandidate, other: PlanCandidate): number {
  const own = candidate.features;
  const others = other.features;
  const settings = subtractFeatures(own, others).length + subtractFeatures(others, own).length;
  return 100 * Number(candidate.architecture !== other.architecture) + settings;
}

/** Finds the cluster with the same repair contract that is nearest to `cluster` in design and size. */
function findNearest(clusters: readonly PlanCandidate[], cluster: PlanCandidate): PlanCandidate | undefined {
  const distance = (candidate: PlanCandidate): number =>
    countDifferences(candidate, cluster) + 10 * Math.min(9, Math.abs(candidate.nodes - cluster.nodes));
  return clusters
    .filter(
      ({ repairContract, scenario }) =>
        repairContract === cluster.repairContract && scenario.prices.name === cluster.scenario.prices.name,
    )
    .sort((a, b) => distance(a) - distance(b) || a.infrastructure - b.infrastructure)[0];
}

/** Finds the single-zone counterpart of a spread cluster, or the spread counterpart of a single-zone one. */
const findSpreadCounterpart = (
  considered: readonly PlanCandidate[],
  cluster: PlanCandidate,
): PlanCandidate | undefined =>
  findNearest(
    considered.filter(({ isSpread }) => !isSpread !== !cluster.isSpread),
    cluster,
  );

/** Finds the cluster with one more node, or two more for a quorum; for a single machine, the cheapest pair. */
function findLarger(
  context: ParsedPlanRequest,
  considered: readonly PlanCandidate[],
  cluster: PlanCandidate,
): PlanCandidate | undefined {
  const architecture =
    cluster.nodes === 1
      ? ARCHITECTURES.find(({ standbysFollow }) => standbysFollow)!
      : findArchitecture(cluster.architecture)!;
  const nodes = cluster.nodes + (architecture.majorityDecides && cluster.nodes % 2 === 1 ? 2 : 1);
  const isNext = (candidate: PlanCandidate): boolean =>
    candidate.nodes === nodes &&
    candidate.copies === cluster.copies &&
    !candidate.isSpread === !cluster.isSpread &&
    (cluster.nodes === 1 || candidate.architecture === cluster.architecture);
  const existing = findNearest(considered.filter(isNext), cluster);
  if (existing) return existing;
  const contracts = listRepairContractChoices(context).filter(({ name }) => name === cluster.repairContract);
  const domainCount = listSitesWithNodes(cluster.scenario.spec.sites ?? []).length;
  // The table says what another node would buy even if the constraints rule it out.
  const unconstrained = {
    ...context,
    needs: { ...context.needs, constraints: { ...context.needs.constraints, maxNodes: undefined } },
  };
  const more = dropRefusals(buildCandidatesWithNodeCount(unconstrained, architecture, nodes, contracts, domainCount));
  return findNearest(more.filter(isNext), cluster);
}

function labelSpread(spread: PlanCandidate, together: PlanCandidate): string {
  const domains = listSitesWithNodes(spread.scenario.spec.sites!);
  const { kind } = domains[0]!;
  const label = domains.length === 2 ? `a second ${kind}` : `${domains.length} ${kind}s`;
  return spread.nodes === together.nodes ? label : `${label}, with ${spread.nodes} nodes`;
}

const ORDINALS = ["second", "third", "fourth", "fifth"];

function labelNodes({ nodes, copies }: PlanCandidate, larger: PlanCandidate): string {
  const ordinal = ORDINALS[nodes - 1];
  const label = larger.nodes > nodes + 1 ? "two more nodes" : ordinal ? `a ${ordinal} node` : "one more node";
  return copies > 1 ? `${label} for each service` : label;
}

/** Formats seconds of downtime saved per year. Less than a second is shown as "nothing". */
export const formatDowntimeSaved = (seconds: number): string =>
  seconds < 1 ? "nothing" : formatRoughDuration(Math.min(seconds, YEAR));

/**
 * Says whether canary releases or more nodes save more downtime, provided that the same one wins both in total and per
 * unit of cost.
 */
function compareCanary(rows: readonly DowntimeReductionOption[], currency: string): string | null {
  const [canary, node] = ["canary", "node"].map((name) => rows.find(({ measure }) => measure === name));
  if (!canary || !node) return null;
  const [better, worse] = canary.downtimeSavedPerYear > node.downtimeSavedPerYear ? [canary, node] : [node, canary];
  if (better.downtimeSavedPerYear * worse.costPerYear < worse.downtimeSavedPerYear * better.costPerYear) return null;
  const describe = ({ downtimeSavedPerYear: saved, costPerYear }: DowntimeReductionOption): string =>
    `${formatDowntimeSaved(saved)}${saved < 1 ? "" : "/year"} for ${formatMoneyAmount(costPerYear, currency)}`;
  if (worse === node && node.downtimeSavedPerYear < 1)
    return `Canary releases save more downtime than ${node.label}: they save ${describe(canary)}, and ${node.label} saves none.`;
  return `Canary releases save ${better === canary ? "more" : "less"} downtime than ${node.label}: ${describe(canary)}, against ${describe(node)}.`;
}
