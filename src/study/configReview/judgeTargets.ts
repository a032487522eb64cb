// A target is missed while a needed service is down, and is not met while one is unknown.

import { listNeededUnmodeledServices, listServicesThatUsersNeed } from "../../importers/inference/modeledSystem.js";
import { createSettingsEvidence } from "../../importers/model/evidence.js";
import type { ImportedService } from "../../importers/model/importedService.js";
import { formatDistinctNames } from "../../importers/model/listHelpers.js";
import type { ImportedRepository } from "../../importers/repository/importRepository.js";
import type { ImportedSystem } from "../../importers/repository/importSystem.js";
import { explainNeverWorks } from "../../importers/scenario/fatalFindings.js";
import { unique } from "../../kernel/collections.js";
import type { EndToEndReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import type { SystemEstimator } from "./systemEstimator.js";

function listNeeded(system: ImportedSystem, matches: (service: ImportedService) => unknown): string[] {
  const needed = listServicesThatUsersNeed(system);
  return system.services.flatMap((one) => (needed.has(one.name) && matches(one) ? one.name : []));
}

/** Lists the needed services whose model is missing or a guess, and the files that may hold more but are invalid. */
export const listUnknownParts = (system: ImportedSystem | ImportedRepository): string[] =>
  unique([
    ...listNeededUnmodeledServices(system).map(({ name }) => name),
    ...listNeeded(system, (one) => one.whyDown || one.findings?.some(({ code }) => code === "unknown-count")),
    ...("repository" in system ? system.repository.unreadable.map(({ file }) => file) : []),
  ]);

export const missTarget = (target: ReviewedTarget, reason: string): ReviewedTarget => ({
  ...target,
  result: 0,
  isMet: false,
  verdict: "missed",
  reason,
});

/** @param measured the targets with their results, if the downtime could be estimated. */
export function judgeTargets(
  system: ImportedSystem,
  measured: readonly ReviewedTarget[] | undefined,
  estimateSystem: SystemEstimator,
): Required<Pick<EndToEndReview, "targets" | "down" | "unknown">> {
  const [down, unknown] = [listNeeded(system, explainNeverWorks), listUnknownParts(system)];
  const isDown = `${formatDistinctNames(down)} ${down.length > 1 ? "are" : "is"} down`;
  const reason = `hasim cannot evaluate ${formatDistinctNames(unknown) || "the system"}`;
  const targets = (measured ?? listStatedTargets(system, estimateSystem)).map((target): ReviewedTarget => {
    if (!measured && down.length > 0) return missTarget(target, isDown);
    if (measured && !target.isMet) return { ...target, verdict: "missed" };
    if (measured && unknown.length === 0) return { ...target, verdict: "met" };
    return { ...target, isMet: false, verdict: "inconclusive", reason };
  });
  return { targets, down, unknown };
}

/** Lists the targets of a system that has no estimate, by judging services that never fail in its place. */
function listStatedTargets({ services, scenarioFields }: ImportedSystem, estimateSystem: SystemEstimator) {
  const [at, availability] = [
    { file: "", line: 1 },
    { value: "100%", origin: "" },
  ];
  const perfect = [undefined, ...services.filter(({ stackFields }) => stackFields?.objectives)].map((one) => {
    const fields = { availability, objectives: one?.stackFields?.objectives };
    return { name: one?.name ?? "the system", ...createSettingsEvidence(at), summary: "", fields };
  });
  const estimate = estimateSystem({ services: perfect, unmodeled: [], entryPoints: perfect, scenarioFields });
  return "failure" in estimate ? [] : estimate.listTargets();
}
