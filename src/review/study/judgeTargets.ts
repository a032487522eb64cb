// A target is missed while a needed service is down, and is met only if no open question and nothing unknown can change that.

import { unique } from "../../kernel/collections.js";
import type { EndToEndReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import { createSettingsEvidence } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { explainNeverWorks } from "../scenario/fatalFindings.js";
import { classifyServices, type ServiceNeed } from "./classifyServices.js";
import type { RangeEstimate } from "./estimateRange.js";
import type { SystemEstimator } from "./systemEstimator.js";

/**
 * Lists the needed and unconfirmed services whose model is missing or a guess, and the files that may hold more but were
 * not read.
 */
export function listUnknownParts(
  system: ImportedSystem | ImportedRepository,
  needs: ReadonlyMap<string, ServiceNeed> = classifyServices(system),
): string[] {
  const services = [...needs.values()].flatMap(({ service, status }) => (status === "optional" ? [] : service));
  const isUnknown = ({ whyDown, unreadSettings, findings }: ImportedService) =>
    whyDown || unreadSettings?.length || findings?.some(({ code }) => code === "unknown-count");
  const { unreadable = [], unsupported = [] } = "repository" in system ? system.repository : {};
  return unique([
    ...services
      .filter((one) => !system.services.some(({ name }) => name === one.name) || isUnknown(one))
      .map(({ name }) => name),
    ...[...unreadable, ...unsupported].map(({ file }) => file),
  ]);
}

export const isSameTarget = (a: ReviewedTarget, b: ReviewedTarget): boolean =>
  a.objective === b.objective && a.service === b.service;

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
  { needs, worst, questions }: RangeEstimate,
  estimateSystem: SystemEstimator,
): Required<Pick<EndToEndReview, "targets" | "down" | "unknown">> {
  const down = system.services.flatMap((one) =>
    needs.get(one.name)!.isCounted && explainNeverWorks(one) ? one.name : [],
  );
  const unknown = listUnknownParts(system, needs);
  const isDown = `${formatDistinctNames(down)} ${down.length > 1 ? "are" : "is"} down`;
  const uncounted = questions.filter(({ isCounted }) => !isCounted).map(({ service }) => service);
  // Even the smallest stakes can decide a target, if no others are open.
  const smallest = questions.filter(({ downtimePerYear }) => downtimePerYear === 0).map(({ service }) => service);
  const harmless = uncounted.every((name) => smallest.includes(name)) ? [] : smallest;
  const unevaluated = unknown.filter((name) => !uncounted.includes(name));
  const worstTargets = measured?.length ? worst.estimate?.listTargets() : undefined;
  const targets = (measured ?? listStatedTargets(system, estimateSystem)).map((target): ReviewedTarget => {
    if (!measured && down.length > 0) return missTarget(target, isDown);
    if (measured && !target.isMet) return { ...target, verdict: "missed" };
    const isMetAtWorst = worstTargets?.some((other) => isSameTarget(other, target) && other.isMet);
    if (isMetAtWorst && unknown.length === 0) return { ...target, verdict: "met" };
    const open = uncounted.filter((name) => unknown.includes(name) || (!isMetAtWorst && !harmless.includes(name)));
    const reason =
      measured && open.length > 0 && unevaluated.length === 0
        ? `it depends on whether users need ${formatDistinctNames(open)}`
        : `hasim cannot evaluate ${formatDistinctNames(unevaluated) || "the system"}`;
    return { ...target, isMet: false, verdict: "inconclusive", reason, ...(open.length > 0 && { questions: open }) };
  });
  return { targets, down, unknown };
}

/** Lists the targets of a system that has no estimate, by judging services that never fail in its place. */
function listStatedTargets({ services, scenarioFields }: ImportedSystem, estimateSystem: SystemEstimator) {
  const at = { file: "", line: 1 };
  const availability = { value: "100%", origin: "" };
  const perfect = [undefined, ...services.filter(({ stackFields }) => stackFields?.objectives)].map((one) => {
    const fields = { availability, objectives: one?.stackFields?.objectives };
    return { name: one?.name ?? "the system", ...createSettingsEvidence(at), summary: "", fields };
  });
  const estimate = estimateSystem({ services: perfect, unmodeled: [], entryPoints: perfect, scenarioFields });
  return "failure" in estimate ? [] : estimate.listTargets();
}
