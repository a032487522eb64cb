import type { Architecture, Design } from "../../architectures/architecture.js";
import { remembered } from "../../kernel/remembered.js";
import type { Scenario } from "../../scenario/scenario.js";

/** Whether a design runs several services with shared spares at its default size. */
export function hostsSeveral(architecture: Architecture, base: Scenario): boolean {
  return usualServices(architecture, base).count > 1;
}

/** Whether every node of a design serves the same service. */
export function sharesOneService(architecture: Architecture, base: Scenario): boolean {
  return !usualServices(architecture, base).marked;
}

/** Returns the services of a design at its default size. */
export const usualServices = (architecture: Architecture, base: Scenario): Services => knownOf(base)(architecture);

type Services = Design["model"]["services"];

const knownOf = remembered((base: Scenario) => remembered((one: Architecture) => servicesOf(one, base)), new WeakMap());

function servicesOf(architecture: Architecture, { spec }: Scenario): Services {
  const { defaultNodes: nodes } = architecture;
  const [first] = spec.classes;
  const classes = first ? [{ ...first, count: nodes }] : [];
  // The actual pod count follows from the requested services.
  const pods = spec.pods?.are === "services" ? { ...spec.pods, count: 2 } : spec.pods;
  const usual = { ...spec, nodes, classes, pods, need: undefined, spares: undefined, load: undefined };
  return architecture.design(usual).model.services;
}
