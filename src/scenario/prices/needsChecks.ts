import { architectureNamed } from "../../architectures/registry.js";
import type { Finding } from "../../input/diagnostics/problem.js";
import { impossibleOf } from "../../objectives/registry.js";
import type { Written } from "../schema.js";
import { sitesFindings } from "./sitesNeeded.js";

/** Finds requirements that no design could ever meet, so that a plan does not search in vain. */
export function needsFindings(written: Written): Finding[] {
  const { needs = {}, recovery, service: stated } = written;
  const { objectives = {}, constraints = {}, budget } = needs;
  const found: Finding[] = sitesFindings(written);
  if (constraints.automaticSiteFailover === false && recovery?.declare === "automatic") {
    const message = "stands against needs.constraints, by which a person declares that a site is lost";
    found.push({ path: ["recovery", "declare"], message, example: "45min" });
  }
  const { architectures } = constraints;
  const isAlone =
    constraints.maxNodes === 1 ||
    (architectures?.every((name) => architectureNamed(name)?.defaultNodes === 1) ?? false);
  for (const [name, wrong] of impossibleOf(objectives, isAlone))
    found.push({ path: ["needs", "objectives", name], ...wrong });
  if (budget && budget.perSecond <= 0)
    found.push({ path: ["needs", "budget"], message: "buys nothing (such as $20k/y)" });
  const isJob = ({ kind }: { readonly kind?: string | undefined }) => kind === "training";
  const services = needs.services ?? [];
  if (services.some(isJob) && !services.every(isJob)) {
    const message =
      "is a job, and what else is asked for is a service: they are bought apart, so ask for each by itself";
    found.push({ path: ["needs", "services", services.findIndex(isJob), "kind"], message });
  }
  for (const [i, service] of services.entries()) {
    for (const field of ["demand", "capacityPerNode"] as const) {
      if (service[field] !== 0) continue;
      found.push({ path: ["needs", "services", i, field], message: "must be more than nothing (such as 4000/s)" });
    }
    const { growth, latencyP99 } = service;
    const isLoadSaid = (service.demand ?? stated?.demand) && (service.capacityPerNode ?? stated?.capacityPerNode);
    if (latencyP99 !== undefined && !isLoadSaid) {
      const message = "depends on how busy nodes are: say demand and capacityPerNode beside it";
      found.push({
        path: ["needs", "services", i, "latencyP99"],
        message,
        example: "demand: 4000/s, capacityPerNode: 1500/s",
      });
    }
    if (!growth || needs.horizon !== undefined) continue;
    const message = "goes on until when? Say for how long it must be enough";
    found.push({ path: ["needs", "services", i, "growth"], message, example: "horizon: 3y" });
  }
  return found;
}
