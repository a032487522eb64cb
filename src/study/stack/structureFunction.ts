import {
  evaluateUserFacingHealth,
  propagateServiceHealth,
  type ServiceDependencyGraph,
  type ServiceDownOrDegradedFlags,
  sortServicesTopologically,
} from "../../cluster/stack/serviceDependencies.js";
import {
  type BddNode,
  BddTooLargeError,
  BinaryDecisionDiagram,
  MAX_BDD_STEPS,
} from "../../kernel/decisionDiagram/binaryDecisionDiagram.js";
import { getOrCompute } from "../../kernel/memoize.js";

/**
 * A basic event of a service: it is down by itself, is short of capacity by itself, or is taken down by the soft
 * dependency with this index.
 */
export interface StackFaultTreeBasicEvent {
  readonly service: number;
  readonly what: "down" | "short" | number;
}

/** A stack's structure function: when each service and the whole are down, as decision diagrams over basic events. */
export interface StackStructureFunction {
  readonly bdd: BinaryDecisionDiagram;
  /** The basic events, indexed by their variable in the diagram. */
  readonly causes: readonly StackFaultTreeBasicEvent[];
  readonly services: readonly ServiceDownOrDegradedFlags<BddNode>[];
  readonly whole: ServiceDownOrDegradedFlags<BddNode>;
}

/** Lists the states in which a service can fail by itself. */
type FailureStates = (service: number) => readonly ("down" | "short")[];

/** The step limit of the first attempt, small enough to take no noticeable time. */
const QUICK_STEPS = 30_000;

/**
 * Builds a stack's structure function, trying two variable orders, since a diagram's size depends on the order and none
 * suits every stack. In order of encounter, widely shared services come early. From the top down, layers stay together,
 * and a long list of dependencies costs only its length.
 * @throws BddTooLargeError if neither order works.
 */
export function buildStackStructureFunction(
  stack: ServiceDependencyGraph,
  getStates: FailureStates,
): StackStructureFunction {
  const attempt = (first: readonly number[], steps: number): StackStructureFunction | undefined => {
    try {
      return buildInOrder(stack, getStates, first, steps);
    } catch (error) {
      if (error instanceof BddTooLargeError) return undefined;
      throw error;
    }
  };
  return (
    attempt([], QUICK_STEPS) ??
    attempt(sortServicesTopologically(stack), MAX_BDD_STEPS) ??
    buildInOrder(stack, getStates, [], MAX_BDD_STEPS)
  );
}

/** Builds the diagram with the events of the `first` services ordered first, and all others as they are encountered. */
function buildInOrder(
  stack: ServiceDependencyGraph,
  getStates: FailureStates,
  first: readonly number[],
  steps: number,
): StackStructureFunction {
  const bdd = new BinaryDecisionDiagram(steps);
  const causes: StackFaultTreeBasicEvent[] = [];
  const variables = stack.services.map(() => new Map<StackFaultTreeBasicEvent["what"], BddNode>());
  const cause = (service: number, what: StackFaultTreeBasicEvent["what"]): BddNode => {
    const known = variables[service]!;
    return getOrCompute(known, what, () => bdd.variable(causes.push({ service, what }) - 1));
  };
  const own = (service: number): ServiceDownOrDegradedFlags<BddNode> => {
    const [down = bdd.never, less = bdd.never] = getStates(service).map((what) => cause(service, what));
    return { down, short: bdd.either(down, less) };
  };
  for (const service of first) {
    own(service);
    for (const [d, { takesDown }] of stack.services[service]!.entries()) if (takesDown > 0) cause(service, d);
  }
  const services = propagateServiceHealth(stack, bdd, { own, cascades: cause });
  const whole = evaluateUserFacingHealth(stack, bdd, services);
  bdd.extendStepLimit();
  return { bdd, causes, services, whole };
}
