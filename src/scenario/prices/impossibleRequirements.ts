import { findArchitecture } from "../../architectures/registry.js";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { findImpossibleTargets } from "../../objectives/registry.js";
import type { RawScenario } from "../schema.js";
import { checkSiteLossInputs } from "../siteLoss/siteLossChecks.js";
import { checkSiteRequirements } from "./siteRequirementsSchema.js";

/** Finds requirements that no design could ever meet, so that a plan does not search in vain. */
export function findImpossibleRequirements(raw: RawScenario): ValidationFinding[] {
  const { needs = {}, recovery, service: stated } = raw;
  const { objectives = {}, constraints = {}, budget } = needs;
  const findings: ValidationFinding[] = [...checkSiteRequirements(raw), ...checkSiteLossInputs(raw)];
  if (constraints.automaticSiteFailover === false && recovery?.declare === "automatic") {
    const message =
      "cannot be automatic, because needs.constraints.automaticSiteFailover is false; give the time that an operator needs";
    findings.push({ path: ["recovery", "declare"], message, example: "45min" });
  }
  const { architectures } = constraints;
  const isSingleNode =
    constraints.maxNodes === 1 || (architectures?.every((name) => findArchitecture(name)?.defaultNodes === 1) ?? false);
  for (const [name, finding] of findImpossibleTargets(objectives, isSingleNode))
    findings.push({ path: ["needs", "objectives", name], ...finding });
  if (budget && budget.perSecond <= 0)
    findings.push({ path: ["needs", "budget"], message: "must be greater than zero (such as $20k/y)" });
  const isJob = ({ kind }: { readonly kind?: string | undefined }) => kind === "training";
  const services = needs.services ?? [];
  if (services.some(isJob) && !services.every(isJob)) {
    const message = "a training job cannot be planned together with services; create a separate plan for it";
    findings.push({ path: ["needs", "services", services.findIndex(isJob), "kind"], message });
  }
  for (const [i, service] of services.entries()) {
    for (const field of ["demand", "capacityPerNode"] as const) {
      if (service[field] !== 0) continue;
      findings.push({ path: ["needs", "services", i, field], message: "must be greater than zero (such as 4000/s)" });
    }
    const { latencyP99 } = service;
    const hasLoad = (service.demand ?? stated?.demand) && (service.capacityPerNode ?? stated?.capacityPerNode);
    if (latencyP99 !== undefined && !hasLoad) {
      const message = "depends on node utilization, so it requires a load; state the demand and the capacity of a node";
      findings.push({
        path: ["needs", "services", i, "latencyP99"],
        message,
        example: "demand: 4000/s, capacityPerNode: 1500/s",
      });
    }
  }
  return findings;
}
