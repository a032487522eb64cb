import { listNeededUnmodeledServices, listServicesThatUsersNeed } from "../../importers/graph/modeledSystem.js";
import type { ImportedSystem } from "../../importers/importSystem.js";
import { SCALED_TO_ZERO } from "../../importers/shared/configValueReader.js";
import type { ImportedService } from "../../importers/shared/importedService.js";
import type { ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";

export const SERVICE_LOST = "needed-service-lost";

type Loss = Pick<ConfigReviewFinding, "file" | "line" | "text" | "change">;

/**
 * Reports the services that users needed in the base, and that a change takes away without replacing them. Their downtime
 * and findings leave the estimate with them, so the change would otherwise look like an improvement.
 */
export function checkLostServices(base: ImportedSystem, system: ImportedSystem): ConfigReviewFinding[] {
  const needed = listServicesThatUsersNeed(base);
  const modeled = new Set(system.services.map(({ name }) => name));
  const oldUnmodeled = new Set(base.unmodeled.map(({ name }) => name));
  const unmodeled = listNeededUnmodeledServices(system).filter(({ name }) => !oldUnmodeled.has(name));
  const scaledDown = system.omissions.filter(({ text }) => text.includes(SCALED_TO_ZERO));

  function describeLoss({ name, at }: ImportedService): Loss | undefined {
    // An omission names a workload without its namespace or kind.
    const scaled = scaledDown.find(({ text }) => text.split(/,? /).includes(name.split("/").at(-1)!));
    if (scaled)
      return {
        ...scaled.at,
        text: `This change scales ${name} to 0, and users needed it until now. The estimates leave it out.`,
        change: "Keep it running, unless nothing sends it requests any more.",
      };
    // An operator's Services begin with the name of their cluster: `pg-rw`.
    const remnant = unmodeled.find((other) => `${other.name}-`.startsWith(`${name}-`));
    if (remnant)
      return {
        ...remnant.at,
        text: `Users still need ${remnant.name}, but the files no longer define it in a form that hasim can model. The estimates leave it out.`,
        change: "Restore it, or remove the reference. If it now runs elsewhere, give its availability in hasim.yaml.",
      };
    if (modeled.size > 0) return undefined;
    return {
      ...at,
      text: `Users needed ${name}, and after this change hasim can model neither it nor any other service.`,
      change: "Check that it still runs, with the redundancy that it needs.",
    };
  }

  return base.services
    .filter(({ name }) => needed.has(name) && !modeled.has(name))
    .flatMap((service) => {
      const loss = describeLoss(service);
      return loss ? { code: SERVICE_LOST, severity: "warning", service: service.name, ...loss, effect: null } : [];
    });
}
