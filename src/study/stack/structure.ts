import { type Dependencies, endToEnd, fromTheTop, type Standing, standings } from "../../cluster/stack/dependencies.js";
import { Diagram, MOST_STEPS, type Statement, TooEntangled } from "../../kernel/decisionDiagram/diagram.js";
import { getOrCompute } from "../../kernel/remembered.js";

/**
 * A basic event of a service: it is down by itself, is short of capacity by itself, or is taken down by the soft
 * dependency with this index.
 */
export interface Cause {
  readonly service: number;
  readonly what: "down" | "short" | number;
}

/** A stack's structure function: when each service and the whole are down, as decision diagrams over basic events. */
export interface Structure {
  readonly diagram: Diagram;
  /** The basic events, indexed by their variable in the diagram. */
  readonly causes: readonly Cause[];
  readonly services: readonly Standing<Statement>[];
  readonly whole: Standing<Statement>;
}

/** Lists the states in which a service can fail by itself. */
type Ways = (service: number) => readonly ("down" | "short")[];

/** The step limit of the first attempt, small enough to take no noticeable time. */
const FEW_STEPS = 30_000;

/**
 * Builds a stack's structure function, trying two variable orders, since a diagram's size depends on the order and none
 * suits every stack. In order of encounter, widely shared services come early. From the top down, layers stay together,
 * and a long list of dependencies costs only its length.
 * @throws DiagramTooLargeError if neither order works.
 */
export function structureOf(stack: Dependencies, ways: Ways): Structure {
  const tried = (first: readonly number[], steps: number): Structure | undefined => {
    try {
      return inOrder(stack, ways, first, steps);
    } catch (problem) {
      if (problem instanceof TooEntangled) return undefined;
      throw problem;
    }
  };
  return tried([], FEW_STEPS) ?? tried(fromTheTop(stack), MOST_STEPS) ?? inOrder(stack, ways, [], MOST_STEPS);
}

/** Builds the diagram with the events of the `first` services ordered first, and all others as they are encountered. */
function inOrder(stack: Dependencies, ways: Ways, first: readonly number[], steps: number): Structure {
  const diagram = new Diagram(steps);
  const causes: Cause[] = [];
  const made = stack.services.map(() => new Map<Cause["what"], Statement>());
  const cause = (service: number, what: Cause["what"]): Statement => {
    const known = made[service]!;
    return getOrCompute(known, what, () => diagram.happened(causes.push({ service, what }) - 1));
  };
  const own = (service: number): Standing<Statement> => {
    const [down = diagram.never, less = diagram.never] = ways(service).map((what) => cause(service, what));
    return { down, short: diagram.either(down, less) };
  };
  for (const service of first) {
    own(service);
    for (const [d, { takesDown }] of stack.services[service]!.entries()) if (takesDown > 0) cause(service, d);
  }
  const services = standings(stack, diagram, { own, storm: cause });
  const whole = endToEnd(stack, diagram, services);
  diagram.allowMore();
  return { diagram, causes, services, whole };
}
