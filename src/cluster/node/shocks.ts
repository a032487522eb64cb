import { exponential } from "../../kernel/distributions/exponential.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { FaultId, NodeId } from "../ids.js";
import type { Plant } from "../plant.js";
import type { FailureModeSpec } from "../spec.js";
import type { FaultPlan } from "./fault.js";

/** Something that takes several nodes at the same moment, again and again. */
export interface Shock {
  /** What it is, in words. */
  readonly name: string;
  readonly every: Law;
  /** What it is to a node that it takes. */
  readonly fault: FaultId;
  /** The nodes that it may take, from `first` to before `end`. */
  readonly first: NodeId;
  readonly end: NodeId;
  /** The probability with which it takes each of them; "as it ages": a share of the failures of one of their modes. */
  readonly perNode: number | "as it ages";
  /** Name of its random stream. */
  readonly position: string;
}

/** Faults of their own that shocks bring about: those of `commonCause:`, and of disruptions that take single nodes. */
export function shockFaults(plant: Plant): FaultPlan[] {
  return burstsOf(plant).map(({ every: _, perNode: __, isDark, ...fault }) => ({
    ...fault,
    looksLike: isDark ? "hostLoss" : undefined,
  }));
}

/** All shocks of a plant, in a fixed order; `own` is the first of the faults above. */
export function shocksOf(plant: Plant, own: FaultId): Shock[] {
  const nodes = plant.classes.reduce((sum, { count }) => sum + count, 0);
  const bursts = burstsOf(plant).map(
    ({ name, every, perNode }, i): Shock => ({
      name: name === "commonCause" ? "common cause" : name,
      every,
      fault: own + i,
      first: 0,
      end: nodes,
      perNode,
      position: name === "commonCause" ? "whole/0" : `shock/${name}`,
    }),
  );
  return [...bursts, ...sharedFailures(plant)];
}

function burstsOf({ commonCause, disruptions = [] }: Plant) {
  const taking = disruptions.flatMap(({ origin: name, perNode, found: detection, mended: repair, ...one }) =>
    perNode === undefined ? [] : [{ ...one, name, perNode, detection, repair, needsCrew: false }],
  );
  const shock = commonCause && {
    ...commonCause,
    name: "commonCause",
    disruption: "node" as const,
    isDark: true,
    perNode: commonCause.perNode ?? 1,
  };
  return [...(shock ? [shock] : []), ...taking];
}

/** Of each mode with a beta factor the failures that all nodes of its class share. */
function sharedFailures({ classes }: Plant): Shock[] {
  const found: Shock[] = [];
  let fault = 0;
  let first = 0;
  for (const [c, { name: kind, count, modes }] of classes.entries()) {
    for (const { name, life, beta = 0 } of modes) {
      const position = `shock/class/${c}/${name}`;
      const every = exponential({ mean: life.mean / beta });
      const of = classes.length > 1 ? `${name} (${kind})` : name;
      if (beta > 0)
        found.push({
          name: `${of} in all nodes at once`,
          every,
          fault,
          first,
          end: first + count,
          perNode: "as it ages",
          position,
        });
      fault++;
    }
    first += count;
  }
  return found;
}

/**
 * The mode as it strikes one node alone. By the beta-factor model a share β of its failures befalls all alike nodes at the same moment
 * and the rest each by itself, λ = (1 − β)λ + βλ, so that a node fails as often as it did. Only a life without memory can be divided so.
 */
export function alone(mode: FailureModeSpec): FailureModeSpec {
  const { life, beta = 0 } = mode;
  return beta > 0
    ? { ...mode, life: exponential({ mean: beta < 1 ? life.mean / (1 - beta) : Number.POSITIVE_INFINITY }) }
    : mode;
}
