import type { PresetCatalog } from "../../input/presets/catalog.js";
import { groupBy, unique } from "../../kernel/collections.js";
import type {
  ConfigReview,
  ConfigReviewFinding,
  RevisionComparison,
} from "../../results/configImportAndReviewSchemas.js";
import type { OpenQuestion, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import { listServicesThatUsersNeed } from "../inference/modeledSystem.js";
import type { ImportedService } from "../model/importedService.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { findRule } from "../model/rules.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import { isScaledToZero } from "../scenario/fatalFindings.js";
import { getStackFields } from "../scenario/toScenario.js";
import { attributeChanges } from "./attributeChanges.js";
import { checkLostServices, SERVICE_LOST } from "./checkLostServices.js";
import { checkRequestPaths } from "./checkRequestPaths.js";
import { keepWorse, listSettingsChanges, withNewServices } from "./compareSettings.js";
import { describePathBreak, PATH_BROKEN } from "./describePathBreak.js";
import { isSameTarget, missTarget } from "./judgeTargets.js";
import { matchRenames } from "./matchRenames.js";
import { createSystemReviewer, type SystemReviewer } from "./reviewSystem.js";
import type { EstimatedSystem } from "./systemEstimator.js";
import { getStatedScope, type ScopeOptions, withEnvironmentAndScope } from "./systemScope.js";

/** A revision that a change is compared with, and its name for people. */
interface BaseRevision {
  readonly name: string;
  readonly commit: string;
  readonly system: ImportedRepository;
}

/** The revisions to compare. `strict` has both as the base's hasim.yaml describes them, if the change edits that file. */
export interface Revisions {
  readonly base: BaseRevision;
  readonly current: ImportedRepository;
  readonly strict?: { readonly base: ImportedRepository; readonly current: ImportedRepository } | undefined;
}

/**
 * Reviews a system and compares it with an earlier revision. Both are evaluated with the same random numbers, so only
 * what changed makes a difference. The targets and exclusions of both apply.
 */
export function compareRevisions(
  { base, current, strict }: Revisions,
  given: ScopeOptions,
  catalog: PresetCatalog,
  rto?: number,
  progress?: ProgressCallback,
): { readonly review: ConfigReview; readonly comparison: RevisionComparison } {
  const reviewer = createSystemReviewer(withEnvironmentAndScope(current, given), catalog, rto);
  const own = compareWithBase(base, current, given, reviewer, !strict, progress);
  const { slo = current.slo } = base.system;
  if (!strict && slo?.slo.target === current.slo?.slo.target) return own;
  const system = { ...(strict ? withNewServices(strict.current, current, strict.base) : current), slo };
  const other = compareWithBase({ ...base, system: strict?.base ?? base.system }, system, given, reviewer, true);
  const settingsChanges = listSettingsChanges(base.system, current);
  const comparison = { ...keepWorse(own.comparison, other.comparison), settingsChanges };
  const lost = comparison.newFindings.filter(({ code }) => strict && [SERVICE_LOST, PATH_BROKEN].includes(code));
  return { review: { ...own.review, findings: [...lost, ...own.review.findings] }, comparison };
}

/**
 * The base is judged in the scope of the current revision.
 * @param findsLosses false if their hasim.yaml differs, so that a missing service may only be excluded.
 */
function compareWithBase(
  base: BaseRevision,
  revision: ImportedRepository,
  given: ScopeOptions,
  reviewer: SystemReviewer,
  findsLosses: boolean,
  progress?: ProgressCallback,
): ReturnType<typeof compareRevisions> {
  const system = withEnvironmentAndScope(revision, given);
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
  const showsLosses = findsLosses && unreadable.after.length === 0;
  const lost = showsLosses ? checkLostServices(baseSystem, system) : [];
  const breaks = (showsLosses ? checkRequestPaths(baseSystem, system) : []).filter(
    ({ service }) => !lost.some((one) => one.service === service),
  );
  const listCutOff = (isCertain: boolean): string[] =>
    breaks.flatMap((one) => (one.isCertain === isCertain ? one.service : []));
  const cutOff = listCutOff(true);
  const maybeCutOff = listCutOff(false);
  const review = { ...current, findings: [...lost, ...breaks.map(describePathBreak), ...current.findings] };
  const before = earlier.endToEnd!;
  const after = review.endToEnd!;
  const [old, now] = hasMoved ? [baseSystem, system] : withSamePrices(baseSystem, system);
  const estimateCost = (version: EstimatedSystem): number | null => {
    if (version.services.length === 0) return 0;
    const estimate = reviewer.estimateSystem(version);
    return "failure" in estimate ? null : estimate.costPerYear;
  };
  const newFindings = subtractFindings(review.findings, earlier.findings);
  const needed = listServicesThatUsersNeed(baseSystem);
  const gone = [
    ...lost.map(({ service }) => service),
    ...system.unmodeled.filter(isScaledToZero).map(({ name }) => name),
  ].filter((name) => needed.has(name) && baseSystem.services.some((old) => old.name === name));
  const lostServices = unique([...gone, ...cutOff, ...after.down.filter((name) => !before.down.includes(name))]);
  // Advice on how to spread replicas is not resolved by removing all of them, or all but one.
  const reduced = new Set(
    [...lost, ...newFindings.filter(({ code }) => findRule(code)?.isAboutCount)].map(({ service }) => service),
  );
  const findOld = (target: ReviewedTarget) => before.targets.find((old) => isSameTarget(old, target));
  const getOldVerdict = (target: ReviewedTarget) => findOld(target)?.verdict ?? "met";
  // A service takes its own targets with it.
  const orphaned = before.targets.filter(
    (old) => lostServices.includes(old.service!) && !after.targets.some((one) => isSameTarget(one, old)),
  );
  const reason = `this change takes away ${formatDistinctNames(gone)}`;
  // An unconfirmed service that is removed or stopped leaves the range, which is no improvement.
  const doubtful = before.services
    .filter(({ name, status }) => status === "unconfirmed" && !needed.has(name))
    .map(({ name }) => name)
    .filter(
      (name) => lost.some(({ service }) => service === name) || system.unmodeled.some((one) => one.name === name),
    );
  const isInDoubt = doubtful.length + maybeCutOff.length > 0;
  const doubt = doubtful[0]
    ? `users may need ${formatDistinctNames(doubtful)}, which this change takes away`
    : `hasim cannot follow requests to ${formatDistinctNames(maybeCutOff)}`;
  const targets = [...after.targets, ...orphaned].map((target): ReviewedTarget => {
    if (gone.length > 0) return missTarget(target, reason);
    if (cutOff.length > 0) return missTarget(target, `requests no longer reach ${formatDistinctNames(cutOff)}`);
    return isInDoubt && target.isMet ? { ...target, isMet: false, verdict: "inconclusive", reason: doubt } : target;
  });
  const hasNewQuestion = (target: ReviewedTarget): boolean =>
    (target.questions ?? []).some((name) => !findOld(target)?.questions?.includes(name));
  // A target that the base did not meet either excuses no outage, and nothing that can no longer be read.
  const isExcused = (target: ReviewedTarget): boolean =>
    (getOldVerdict(target) === "missed" || (getOldVerdict(target) === target.verdict && !hasNewQuestion(target))) &&
    lostServices.length === 0 &&
    !isInDoubt &&
    after.unknown.every((name) => before.unknown.includes(name));
  const changes = attributeChanges(old, now, reviewer.estimateSystem, oldNames);
  const comparison: RevisionComparison = {
    base: base.name,
    commit: base.commit,
    unreadable,
    downtimePerYear: { before: before.downtimePerYear, after: after.downtimePerYear },
    downtimeRange: { before: before.downtimeRange ?? null, after: after.downtimeRange ?? null },
    changedQuestions: listChangedQuestions(before.questions, after.questions),
    costPerYear: { before: estimateCost(old), after: estimateCost(now) },
    downtimeCostPerYear: { before: before.downtimeCostPerYear, after: after.downtimeCostPerYear },
    changes,
    assumptions: listAssumedInputs([baseSystem, system], changes),
    newFindings,
    resolvedFindings: subtractFindings(earlier.findings, review.findings).filter(
      ({ service }) => !reduced.has(service) && !lostServices.includes(service),
    ),
    newlyMissedTargets: targets.filter((target) => !target.isMet && !isExcused(target)),
    newlyMetTargets: targets.filter((target) => target.isMet && getOldVerdict(target) !== "met"),
    lostServices,
  };
  const isComparable = unreadable.after.length === 0 && gone.length + cutOff.length === 0 && !isInDoubt;
  return { review, comparison: isComparable ? comparison : withoutDifferences(comparison) };
}

function listChangedQuestions(before: readonly OpenQuestion[], after: readonly OpenQuestion[]): string[] {
  const isIn = (others: readonly OpenQuestion[], { service, downtimePerYear, isCounted }: OpenQuestion): boolean =>
    others.some(
      (one) =>
        one.service === service &&
        one.isCounted === isCounted &&
        Math.abs((one.downtimePerYear ?? 0) - (downtimePerYear ?? 0)) <= 1,
    );
  const changed = [...after.filter((one) => !isIn(before, one)), ...before.filter((one) => !isIn(after, one))];
  return unique(changed.map(({ service }) => service));
}

/**
 * Lists the assumed inputs of the services that changed, or whose files did. Under other inputs, such a change could have
 * another effect, even if it has none here.
 */
function listAssumedInputs(
  versions: readonly [ImportedRepository, ImportedRepository],
  changes: RevisionComparison["changes"],
): string[] {
  const isEdited = (file: string): boolean =>
    versions[0].repository.readFile(file) !== versions[1].repository.readFile(file);
  const isTouched = ({ name, at }: ImportedService): boolean =>
    changes.some(({ subject }) => subject === name) || isEdited(at.file);
  const services = versions.flatMap((version) => version.services);
  return unique(services.flatMap((one) => (one.assumedInputs?.[0] && isTouched(one) ? one.assumedInputs : [])));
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

/** What is lost or can no longer be read would seem to be removed, and its downtime and findings with it. */
const withoutDifferences = (comparison: RevisionComparison): RevisionComparison => ({
  ...comparison,
  downtimePerYear: { ...comparison.downtimePerYear, after: null },
  downtimeRange: { ...comparison.downtimeRange!, after: null },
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
