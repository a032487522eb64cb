import type { Problem } from "../../input/diagnostics/problem.js";
import type { Overrides } from "../../scenario/overrides.js";
import type { Question } from "../answer.js";
import { type Bought, copiesFor, type SameWork } from "./purchases.js";
import type { Asked } from "./sweep.js";

/** Resolves a design from the given scenario and flags, with these overrides on top. */
export type Asking = (overrides: Overrides) => Asked;

/** The designs to compare, and the number of copies of each. */
interface Field {
  readonly contenders: readonly Question[];
  readonly work: SameWork;
}

/**
 * Sizes several architectures for the same workload. With n nodes, the one that hosts the most services sets the
 * workload. Each other one gets enough nodes and copies to carry it, and what n nodes would buy is listed as an
 * alternative. If none hosts several services, each serves one: with n nodes if it can, otherwise with its default
 * number.
 * @param names the architectures; at least one.
 * @param nodes the node count in the file's notation; if undefined, each architecture has its default.
 */
export function forSameWork(
  names: readonly string[],
  nodes: string | undefined,
  ask: Asking,
): Field | { problems: readonly Problem[] } {
  const asked = names.map((architecture) => withNodes(architecture, nodes, ask));
  const problems = asked.flatMap((one) => ("problems" in one ? one.problems : []));
  if (problems.length > 0) return { problems };
  const contenders = asked as Question[];
  const services = Math.max(...contenders.map(servicesOf));
  const largest = contenders.find((one) => servicesOf(one) === services)!;
  const field = contenders.map((one) => (servicesOf(one) === services ? one : sized(one, services, largest, ask)));
  const budget = largest.scenario.spec.nodes;
  const main = field.map((one, design): Bought => ({ design, ...copiesFor(services, one), alternative: false }));
  const smaller = contenders.filter((one, i) => servicesOf(one) > 1 && one !== field[i]);
  const beside =
    services === 1
      ? []
      : [...fewerCopies(field, main, budget), ...smaller.map((one, i) => besides(field.length + i, one))];
  return {
    contenders: [...field, ...(services === 1 ? [] : smaller)],
    work: { services, because: becauseOf(largest, services), bought: [...main, ...beside] },
  };
}

const servicesOf = ({ design }: Question): number => design.model.services.count;

const besides = (design: number, one: Question): Bought => ({
  design,
  copies: 1,
  each: servicesOf(one),
  alternative: true,
});

/** Resolves an architecture with the requested nodes, or with its default number if it cannot have that many. */
function withNodes(architecture: string, nodes: string | undefined, ask: Asking): Asked {
  const asked = ask({ architecture, ...(nodes !== undefined && { nodes }) });
  // A value that is not a node count is an error for every architecture.
  if (!("problems" in asked) || nodes === undefined || !/^[1-9]\d*$/.test(nodes)) return asked;
  const own = ask({ architecture });
  return asked.problems.every(isAboutNodes) && !("problems" in own) ? own : asked;
}

const isAboutNodes = ({ file, path }: Problem): boolean => file === "--nodes" || path === "nodes";

/** Resizes a design that carries fewer services than the largest to suit the same workload. */
function sized(one: Question, services: number, largest: Question, ask: Asking): Question {
  const { architecture, spec } = one.scenario;
  const fitting = hosts(one)
    ? hosting(one, services, ask)
    : shares(one)
      ? sharing(one, services, largest, ask)
      : ask({ architecture });
  const isSound = !("problems" in fitting) && (spec.load === undefined || fitting.scenario.spec.load !== undefined);
  return isSound ? fitting : one;
}

const hosts = (one: Question): boolean => servicesOf(one) > 1;
/** Checks whether all nodes of a design carry one service together. */
const shares = ({ design }: Question): boolean => !design.model.services.marked;

/** Adds active nodes to host more services, keeping the number of spares. */
function hosting({ scenario, design }: Question, services: number, ask: Asking): Asked {
  const { architecture, spec } = scenario;
  return ask({ architecture, nodes: String(spec.nodes - design.model.services.count + services) });
}

/**
 * Resizes a load-sharing design to the node count of the largest, with one needed node per service. If the demand of
 * one service is given, it is multiplied by the number of services instead.
 */
function sharing({ scenario }: Question, services: number, largest: Question, ask: Asking): Asked {
  const { architecture, spec } = scenario;
  const { load } = spec;
  const nodes = String(Math.max(largest.scenario.spec.nodes, services + 1));
  if (!load) return ask({ architecture, nodes, "service.need": String(services) });
  return ask({ architecture, nodes, "service.demand": `${load.demand * services}/s` });
}

/** For designs that need more nodes than the largest has, lists as many copies as those nodes allow. */
function fewerCopies(field: readonly Question[], main: readonly Bought[], budget: number): Bought[] {
  return main.flatMap(({ design, copies, each }): Bought[] => {
    const { nodes } = field[design]!.scenario.spec;
    const affordable = Math.floor(budget / nodes);
    if (copies * nodes <= budget || affordable === 0) return [];
    return [{ design, copies: affordable, each, alternative: true }];
  });
}

function becauseOf({ scenario: { architecture, spec } }: Question, services: number): string {
  return services === 1 ? "each serves one" : `what ${architecture} of ${spec.nodes} nodes carries`;
}
