import type { Architecture, ClusterDesign } from "../../architectures/architecture.js";
import { memoize } from "../../kernel/memoize.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

/** Whether a design runs several services with shared spares at its default size. */
export function hostsMultipleServices(architecture: Architecture, base: Scenario): boolean {
  return getArchitectureDefaultServices(architecture, base).count > 1;
}

/** Whether every node of a design serves the same service. */
export function allNodesServeOneService(architecture: Architecture, base: Scenario): boolean {
  return !getArchitectureDefaultServices(architecture, base).marked;
}

/** Returns the services of a design at its default size. */
export const getArchitectureDefaultServices = (architecture: Architecture, base: Scenario): Services =>
  cachedServices(base.spec)(architecture);

type Services = ClusterDesign["model"]["services"];

const cachedServices = memoize(
  (spec: Scenario["spec"]) => memoize((architecture: Architecture) => computeServices(architecture, spec)),
  new WeakMap(),
);

function computeServices(architecture: Architecture, spec: Scenario["spec"]): Services {
  const { defaultNodes: nodes } = architecture;
  const [first] = spec.classes;
  const classes = first ? [{ ...first, count: nodes }] : [];
  // The actual pod count follows from the requested services.
  const pods = spec.pods?.are === "services" ? { ...spec.pods, count: 2 } : spec.pods;
  const defaults = { ...spec, nodes, classes, pods, need: undefined, spares: undefined, load: undefined };
  return architecture.design(defaults).model.services;
}
