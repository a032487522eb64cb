import { type Dependencies, endToEnd, fromTheTop, type Standing, standings } from "../../cluster/stack/dependencies.js";
import { Diagram, MOST_STEPS, type Statement, TooEntangled } from "../../kernel/decisionDiagram/diagram.js";
import { getOrCompute } from "../../kernel/remembered.js";

/** What may be so of a service: it is down by itself, does less by itself, or a storm harms it, by the number of the dependency. */
export interface Cause {
  readonly service: number;
  readonly what: "down" | "short" | number;
}

/** When each service of a stack is down, and the whole, as statements about causes. */
export interface Structure {
  readonly diagram: Diagram;
  /** By the number of their events in the diagram. */
  readonly causes: readonly Cause[];
  readonly services: readonly Standing<Statement>[];
  readonly whole: Standing<Statement>;
}

/** What may be so of a service by itself. */
type Ways = (service: number) => readonly ("down" | "short")[];

/** Steps that take no time. */
const FEW_STEPS = 30_000;

/**
 * The size of a diagram hangs on the order of its events, and no order suits every stack. As they are met, what many services share
 * comes early; from the top, layers stay together, and a long list of dependencies costs no more than its length.
 * @throws TooEntangled where neither will do.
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

/** The causes of the `first` services are asked first, all others as they are met. */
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
