import type { Architecture, Design } from "../../architectures/architecture.js";
import { remembered } from "../../kernel/remembered.js";
import type { Scenario } from "../../scenario/scenario.js";

/** True of a design that runs several services at its usual size, with spares for all of them. */
export function hostsSeveral(architecture: Architecture, base: Scenario): boolean {
  return usualServices(architecture, base).count > 1;
}

/** True of a design in which every node serves the same service. */
export function sharesOneService(architecture: Architecture, base: Scenario): boolean {
  return !usualServices(architecture, base).marked;
}

/** The services of a design in its usual size. */
export const usualServices = (architecture: Architecture, base: Scenario): Services => knownOf(base)(architecture);

type Services = Design["model"]["services"];

const knownOf = remembered((base: Scenario) => remembered((one: Architecture) => servicesOf(one, base)), new WeakMap());

function servicesOf(architecture: Architecture, { spec }: Scenario): Services {
  const { defaultNodes: nodes } = architecture;
  const [first] = spec.classes;
  const classes = first ? [{ ...first, count: nodes }] : [];
  // The number of pods follows from the services of the question.
  const pods = spec.pods?.are === "services" ? { ...spec.pods, count: 2 } : spec.pods;
  const usual = { ...spec, nodes, classes, pods, need: undefined, spares: undefined, load: undefined };
  return architecture.design(usual).model.services;
}
