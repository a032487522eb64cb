import type { ImportedSystem } from "../../importers/importSystem.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { groupBy } from "../../kernel/collections.js";
import type {
  ConfigReview,
  ConfigReviewFinding,
  RevisionComparison,
} from "../../results/configImportAndReviewSchemas.js";
import type { ReviewedTarget } from "../../results/systemReviewSchemas.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { attributeChanges } from "./attributeChanges.js";
import { createSystemReviewer } from "./reviewSystem.js";

/**
 * Reviews a system and compares it with an earlier revision. Both are evaluated with the same random numbers, so only
 * what changed makes a difference.
 * @param base the earlier revision, with its name for people.
 */
export function compareRevisions(
  base: { readonly name: string; readonly commit: string; readonly system: ImportedSystem },
  system: ImportedSystem,
  catalog: PresetCatalog,
  rto?: number,
  progress?: ProgressCallback,
): { readonly review: ConfigReview; readonly comparison: RevisionComparison } {
  const reviewer = createSystemReviewer(system, catalog, rto);
  // The current revision comes first, so that its figures are the same with and without a comparison.
  const review = reviewer.review(system, progress);
  const earlier = reviewer.review(base.system);
  const [before, after] = [earlier.endToEnd!, review.endToEnd!];
  const hadServices = base.system.services.length > 0;
  const hasServices = system.services.length > 0;
  const isSameTarget = (a: ReviewedTarget, b: ReviewedTarget): boolean =>
    a.objective === b.objective && a.service === b.service;
  const wasMissed = (target: ReviewedTarget): boolean =>
    before.targets.some((old) => isSameTarget(old, target) && !old.isMet);
  const comparison: RevisionComparison = {
    base: base.name,
    commit: base.commit,
    downtimePerYear: { before: before.downtimePerYear, after: after.downtimePerYear },
    costPerYear: { before: hadServices ? before.costPerYear : 0, after: hasServices ? after.costPerYear : 0 },
    downtimeCostPerYear: { before: before.downtimeCostPerYear, after: after.downtimeCostPerYear },
    changes: attributeChanges(base.system, system, reviewer.estimateSystem),
    newFindings: subtractFindings(review.findings, earlier.findings),
    resolvedFindings: subtractFindings(earlier.findings, review.findings),
    newlyMissedTargets: after.targets.filter((target) => !target.isMet && !wasMissed(target)),
    newlyMetTargets: after.targets.filter((target) => target.isMet && wasMissed(target)),
  };
  return { review, comparison };
}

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
