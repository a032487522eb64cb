import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { ClusterConfig } from "../clusterConfig.js";
import type { FailureModeSpec } from "../clusterSpec.js";
import type { NodeFaultId, NodeId } from "../ids.js";
import type { NodeFaultDefinition } from "./faultDefinitions.js";

/** A recurring event that takes down several nodes at the same moment. */
export interface CommonCauseShock {
  /** A human-readable name. */
  readonly name: string;
  readonly every: Distribution;
  /** The fault that it causes on each node it hits. */
  readonly fault: NodeFaultId;
  /** The nodes that it can hit, from `first` up to but excluding `end`. */
  readonly first: NodeId;
  readonly end: NodeId;
  /**
   * The probability that it hits each node. "as it ages" means that the shock is a share of the failures of one of
   * their modes.
   */
  readonly perNode: number | "as it ages";
  /** The name of its random stream. */
  readonly position: string;
}

/** Returns the additional faults that shocks cause: those of `commonCause:` and of per-node disruptions. */
export function defineCommonCauseFaults(config: ClusterConfig): NodeFaultDefinition[] {
  return listExplicitShocks(config).map(({ every: _, perNode: __, isDark, ...fault }) => ({
    ...fault,
    platformEvent: isDark ? "hostLoss" : undefined,
  }));
}

/**
 * Returns all shocks of a cluster, in a fixed order. `firstFault` is the index of the first fault from
 * `defineCommonCauseFaults`.
 */
export function listCommonCauseShocks(config: ClusterConfig, firstFault: NodeFaultId): CommonCauseShock[] {
  const nodes = config.classes.reduce((sum, { count }) => sum + count, 0);
  const explicit = listExplicitShocks(config).map(
    ({ name, every, perNode }, i): CommonCauseShock => ({
      name: name === "commonCause" ? "common cause" : name,
      every,
      fault: firstFault + i,
      first: 0,
      end: nodes,
      perNode,
      position: name === "commonCause" ? "whole/0" : `shock/${name}`,
    }),
  );
  return [...explicit, ...listBetaFactorShocks(config)];
}

function listExplicitShocks({ commonCause, disruptions = [] }: ClusterConfig) {
  const perNodeDisruptions = disruptions.flatMap(
    ({ origin: name, perNode, found: detection, mended: repair, ...rest }) =>
      perNode === undefined ? [] : [{ ...rest, name, perNode, detection, repair, needsCrew: false }],
  );
  const shock = commonCause && {
    ...commonCause,
    name: "commonCause",
    disruption: "node" as const,
    isDark: true,
    perNode: commonCause.perNode ?? 1,
  };
  return [...(shock ? [shock] : []), ...perNodeDisruptions];
}

/** Returns a shock for each mode with a beta factor: the failures that all nodes of its class share. */
function listBetaFactorShocks({ classes }: ClusterConfig): CommonCauseShock[] {
  const shocks: CommonCauseShock[] = [];
  let fault = 0;
  let first = 0;
  for (const [c, { name: kind, count, modes }] of classes.entries()) {
    for (const { name, life, beta = 0 } of modes) {
      const position = `shock/class/${c}/${name}`;
      const every = exponential({ mean: life.mean / beta });
      const label = classes.length > 1 ? `${name} (${kind})` : name;
      if (beta > 0)
        shocks.push({
          name: `${label} in all nodes at once`,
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
  return shocks;
}

/**
 * Returns a failure mode with only its independent failures. In the beta-factor model a fraction β of the failures hits
 * all identical nodes at once and the rest hit each node independently, λ = (1 − β)λ + βλ, so a node's total failure
 * rate is unchanged. Only an exponential lifetime can be split this way.
 */
export function withoutCommonCauseShare(mode: FailureModeSpec): FailureModeSpec {
  const { life, beta = 0 } = mode;
  return beta > 0
    ? { ...mode, life: exponential({ mean: beta < 1 ? life.mean / (1 - beta) : Number.POSITIVE_INFINITY }) }
    : mode;
}
