import type { ImportedSystem } from "../../importers/importSystem.js";
import { getStackFields } from "../../importers/toScenario.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { groupBy, unique } from "../../kernel/collections.js";
import type {
  ConfigReview,
  ConfigReviewFinding,
  RevisionComparison,
} from "../../results/configImportAndReviewSchemas.js";
import type { ReviewedTarget } from "../../results/systemReviewSchemas.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { attributeChanges } from "./attributeChanges.js";
import { checkLostServices } from "./checkLostServices.js";
import { matchRenames } from "./matchRenames.js";
import { createSystemReviewer } from "./reviewSystem.js";
import type { EstimatedSystem } from "./systemEstimator.js";
import { getStatedScope, type ScopeOptions, withEnvironmentAndScope } from "./systemScope.js";

/**
 * Reviews a system and compares it with an earlier revision. Both are evaluated with the same random numbers, so only
 * what changed makes a difference.
 * @param base the earlier revision, with its name for people. It is judged in the scope of the current one.
 */
export function compareRevisions(
  base: { readonly name: string; readonly commit: string; readonly system: ImportedSystem },
  revision: ImportedSystem,
  given: ScopeOptions,
  catalog: PresetCatalog,
  rto?: number,
  progress?: ProgressCallback,
): { readonly review: ConfigReview; readonly comparison: RevisionComparison } {
  const system = withEnvironmentAndScope(revision, given);
  const reviewer = createSystemReviewer(system, catalog, rto);
  // The current revision comes first, so that its figures are the same with and without a comparison.
  const current = reviewer.review(system, progress);
  const { system: renamed, oldNames } = matchRenames(base.system, system);
  // One cloud resource selects the environment and the prices of a whole system. Adding the first must not move all the
  // rest, so each revision has its own only if they have no service in common.
  const hasMoved = !renamed.services.some(({ name }) => system.services.some((other) => other.name === name));
  const { environment, scope } = getStatedScope(system);
  const baseSystem = withEnvironmentAndScope(renamed, {
    scope,
    environment: hasMoved || getStatedScope(renamed).environment ? given.environment : environment,
  });
  const earlier = reviewer.review(baseSystem);
  const unreadable = { before: listBrokenFiles(earlier, current), after: listBrokenFiles(current, earlier) };
  const lost = unreadable.after.length > 0 ? [] : checkLostServices(baseSystem, system);
  const review = { ...current, findings: [...lost, ...current.findings] };
  const [before, after] = [earlier.endToEnd!, review.endToEnd!];
  const [old, now] = hasMoved ? [baseSystem, system] : withSamePrices(baseSystem, system);
  const estimateCost = (version: EstimatedSystem): number | null => {
    if (version.services.length === 0) return 0;
    const estimate = reviewer.estimateSystem(version);
    return "failure" in estimate ? null : estimate.costPerYear;
  };
  const newFindings = subtractFindings(review.findings, earlier.findings);
  // Advice on how to spread replicas is not resolved by removing all of them, or all but one.
  const reduced = new Set(
    [...lost, ...newFindings.filter(({ code }) => code === "single-replica")].map(({ service }) => service),
  );
  const isSameTarget = (a: ReviewedTarget, b: ReviewedTarget): boolean =>
    a.objective === b.objective && a.service === b.service;
  const wasMissed = (target: ReviewedTarget): boolean =>
    before.targets.some((old) => isSameTarget(old, target) && !old.isMet);
  const comparison: RevisionComparison = {
    base: base.name,
    commit: base.commit,
    unreadable,
    downtimePerYear: { before: before.downtimePerYear, after: after.downtimePerYear },
    costPerYear: { before: estimateCost(old), after: estimateCost(now) },
    downtimeCostPerYear: { before: before.downtimeCostPerYear, after: after.downtimeCostPerYear },
    changes: attributeChanges(old, now, reviewer.estimateSystem, oldNames),
    newFindings,
    resolvedFindings: subtractFindings(earlier.findings, review.findings).filter(
      ({ service }) => !reduced.has(service),
    ),
    newlyMissedTargets: after.targets.filter((target) => !target.isMet && !wasMissed(target)),
    newlyMetTargets: after.targets.filter((target) => target.isMet && wasMissed(target)),
  };
  const isComparable = unreadable.after.length === 0 && (lost.length === 0 || system.services.length > 0);
  return { review, comparison: isComparable ? comparison : withoutDifferences(comparison) };
}

/** Gives both revisions the price list that either has. */
function withSamePrices(before: EstimatedSystem, after: EstimatedSystem): [EstimatedSystem, EstimatedSystem] {
  const prices = [...after.services, ...before.services]
    .map((service) => getStackFields(service).prices ?? service.pool?.fields.prices)
    .find(Boolean);
  const apply = (system: EstimatedSystem): EstimatedSystem =>
    prices
      ? { ...system, scenarioFields: [{ path: ["prices"], value: prices.value }, ...system.scenarioFields] }
      : system;
  return [apply(before), apply(after)];
}

/** Lists the files that one revision cannot read, though the other can. */
function listBrokenFiles({ repository }: ConfigReview, other: ConfigReview): string[] {
  const readable = new Set(other.files.map(({ file }) => file));
  for (const { file } of other.repository?.unreadable ?? []) readable.delete(file);
  return unique(repository?.unreadable.map(({ file }) => file) ?? []).filter((file) => readable.has(file));
}

/** What hasim can no longer read would seem to be removed, and its downtime and findings with it. */
const withoutDifferences = (comparison: RevisionComparison): RevisionComparison => ({
  ...comparison,
  downtimePerYear: { ...comparison.downtimePerYear, after: null },
  costPerYear: { ...comparison.costPerYear, after: null },
  downtimeCostPerYear: { ...comparison.downtimeCostPerYear, after: null },
  changes: [],
  resolvedFindings: [],
  newlyMetTargets: [],
});

/**
 * Lists the findings that have no counterpart among `others`. A finding that only moved to another line or file, or
 * whose numbers changed, has one.
 */
function subtractFindings(
  findings: readonly ConfigReviewFinding[],
  others: readonly ConfigReviewFinding[],
): ConfigReviewFinding[] {
  const getKey = ({ service, code, severity, file }: ConfigReviewFinding): string =>
    JSON.stringify([service || file, code, severity]);
  const counterparts: Map<string, ConfigReviewFinding[]> = groupBy(others, getKey);
  const take = (finding: ConfigReviewFinding, isMatch: (other: ConfigReviewFinding) => boolean): boolean => {
    const candidates = counterparts.get(getKey(finding)) ?? [];
    const index = candidates.findIndex(isMatch);
    return index >= 0 && candidates.splice(index, 1).length > 0;
  };
  return findings
    .filter((finding) => !take(finding, ({ text }) => text === finding.text))
    .filter((finding) => !take(finding, () => true));
}
