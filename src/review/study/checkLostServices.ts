import type { ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import { listCalledServices } from "../catalog/serviceTraits.js";
import { listNeededUnmodeledServices, listServicesThatUsersNeed } from "../inference/modeledSystem.js";
import { type ImportEvidence, isAssumedEvidence } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import { isCarrier } from "../repository/unknownApplications.js";
import { isScaledToZero } from "../scenario/fatalFindings.js";
import { classifyServices } from "./classifyServices.js";
import { findWaysIn } from "./waysIn.js";

export const SERVICE_LOST = "needed-service-lost";

type Loss = Pick<ConfigReviewFinding, "file" | "line" | "text" | "change">;

/**
 * Reports the services of the base that a change takes away, unless it replaces them or removes the need for them. Their
 * downtime and findings leave the estimate with them, so the change would otherwise look like an improvement.
 */
export function checkLostServices(base: ImportedRepository, system: ImportedRepository): ConfigReviewFinding[] {
  const needed = listServicesThatUsersNeed(base);
  const stillNeeded = listServicesThatUsersNeed(system);
  const old = new Set([...base.services, ...base.unmodeled].map(({ name }) => name));
  const current = new Map(system.services.map((service) => [service.name, service]));
  const oldUnmodeled = new Set(base.unmodeled.map(({ name }) => name));
  const unmodeled = listNeededUnmodeledServices(system).filter(({ name }) => !oldUnmodeled.has(name));
  const readLines = ({ repository }: ImportedRepository, file: string): string[] =>
    (repository.readFile(file) ?? "").split("\n").map((line) => line.trim());
  const remains = ({ at, basis }: ImportEvidence): boolean =>
    isAssumedEvidence({ basis }) || readLines(system, at.file).includes(readLines(base, at.file)[at.line - 1] || "\0");

  /** Whether a needed service still refers to it, or is a load balancer that has no other target. */
  const isCalled = (name: string): boolean =>
    base.services.some(({ name: from, dependsOn = [] }) => {
      const edge = dependsOn.find((one) => one.name === name && !one.isSoft && !one.kind && !one.fallbacks?.length);
      const caller = current.get(from);
      if (!edge || !caller || !stillNeeded.has(from)) return false;
      const targets = listCalledServices(caller).filter((target) => current.has(target));
      return targets.every((target) => old.has(target)) && (remains(edge) || (isCarrier(caller) && !targets[0]));
    });

  const before = findWaysIn(base);
  const after = findWaysIn(system);

  function describeLoss({ name, at, isBackground, auxiliaryRole }: ImportedService): Loss | undefined {
    const scaled = system.omissions.find(({ kind, service }) => kind === "scaledToZero" && service === name);
    if (scaled && !auxiliaryRole && (isBackground || needed.has(name)) && !isAlternative(name))
      return { ...scaled.at, text: `This change scales ${name} to 0.`, change: `Keep it running. ${TO_RETIRE}` };
    const now = current.get(name);
    if (!needed.has(name) || system.unmodeled.some((one) => one.name === name && isScaledToZero(one))) return undefined;
    if (now)
      return now.isBackground && !isBackground && !now.exposedBy && isKubernetes(now) && isCalled(name)
        ? { ...now.at, text: `No Service leads to ${name} any more.`, change: `Restore its Service. ${TO_RETIRE}` }
        : undefined;
    // An operator's Services begin with the name of their cluster: `pg-rw`.
    const remnant = unmodeled.find((other) => `${other.name}-`.startsWith(`${name}-`));
    if (remnant)
      return {
        ...remnant.at,
        text: `Users still need ${remnant.name}, but the files no longer define it in a form that hasim can model.`,
        change: "Restore it, or remove the reference. If it now runs elsewhere, give its availability in hasim.yaml.",
      };
    const isEntry =
      base.entryPoints.some((entry) => entry.name === name) &&
      // A new entry point that is not published replaces none that was.
      ((before.fronts.has(name) && after.fronts.size === 0) ||
        system.entryPoints.every((one) => old.has(one.name) || !current.has(one.name)));
    return current.size === 0 || isEntry || isCalled(name)
      ? { ...at, text: `Users needed ${name}, and hasim no longer finds it.`, change: `Restore it. ${TO_RETIRE}` }
      : undefined;
  }
  const needs = classifyServices(base);
  const isReplaced = system.services.some(({ name }) => !old.has(name));
  /** No file showed who calls such a service, so none shows that its callers are gone. */
  function describePossibleLoss({ name, at }: ImportedService): Loss | undefined {
    const { isOpen, callers } = needs.get(name)!;
    const remains = current.has(name) || system.unmodeled.some((one) => one.name === name);
    if (!isOpen || needed.has(name) || callers.length > 0 || remains || isReplaced) return undefined;
    const text = `This change removes ${name}, and the files do not show whether users need it.`;
    return { ...at, text, change: "If they do not, first merge `optional: true` for it in hasim.yaml." };
  }
  const isAlternative = (name: string): boolean =>
    base.services.some(({ dependsOn = [] }) =>
      dependsOn.some(({ name: first, fallbacks = [] }) => fallbacks[0] && [first, ...fallbacks].includes(name)),
    );

  return base.services.flatMap((service) => {
    const loss = describeLoss(service) ?? describePossibleLoss(service);
    return loss ? { code: SERVICE_LOST, severity: "warning", service: service.name, ...loss, effect: null } : [];
  });
}

export const TO_RETIRE = "To retire it, first merge `ignore: true` for it in hasim.yaml.";

const isKubernetes = (service: ImportedService): boolean => "format" in service && service.format === "Kubernetes";
