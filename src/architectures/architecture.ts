import type { ArchitectureTraits } from "../cluster/architectureTraits.js";
import { isClusterModel } from "../cluster/clusterModel.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import type { Model } from "../kernel/stochasticModel.js";

/**
 * A cluster architecture: its description, its requirements on a scenario, and the model that simulates it. Other code
 * queries it through its traits.
 */
export interface Architecture extends ArchitectureTraits {
  readonly name: string;
  /** Aliases of the name, which are matched as loosely as the name itself. */
  readonly otherNames?: readonly string[];
  /** A pattern for names that also give the number of spares, which it captures, such as "n+2". */
  readonly namesWithSpares?: RegExp;
  /** One line for help and tables. */
  readonly summary: string;
  /** The default number of nodes. */
  readonly defaultNodes: number;
  /** Returns the ways in which a specification does not fit this architecture, or an empty list. */
  complaints(spec: ClusterSpec): DesignValidationError[];
  /** Builds the design. It is called only if there are no validation errors. */
  design(spec: ClusterSpec): ClusterDesign;
}

/** A way in which a specification does not fit an architecture. */
export interface DesignValidationError {
  /** The path in the scenario, such as "nodes" or "service.need". */
  readonly path: string;
  /** The service of a stack that the path refers to. */
  readonly service?: string;
  readonly message: string;
  /** The suggested replacement. */
  readonly suggestion?: string;
}

/** An architecture applied to a specification: its model, its description and what it buys. */
export interface ClusterDesign {
  readonly model: Model;
  /** A short description, such as "5 active + 1 spare". */
  readonly understood: string;
  /**
   * Where the newest copy of lost data is: on shared storage, on the other members (a majority of which has every
   * write), in a lagging remote replica, in the latest backup, in a job's latest checkpoint, or nowhere.
   */
  readonly recoveryPoint: "shared" | "replicas" | "copy" | "backup" | "checkpoint" | "none";
  readonly buys: Purchases;
}

/** What a design buys besides its nodes. A standby site is priced as a place of recovery, and is not included. */
interface Purchases {
  /** The number of nodes that need cluster software. */
  readonly clusteredNodes: number;
  /** The number of nodes that serve when nothing has failed, if others stand by. Defaults to all. */
  readonly servingNodes?: number;
  readonly loadBalancers: number;
  /**
   * The number of live copies of the data, over all services: one per service on shared storage, or one per node that
   * holds it.
   */
  readonly dataCopies: number;
  /** True if a copy of the data is kept on backup storage. */
  readonly backup: boolean;
  /** True if a dead server is restored onto another one, which must then stand ready unless it can be rented. */
  readonly needsSpareServer?: boolean;
  /** True if several nodes accept writes, whose conflicts take staff time. */
  readonly hasSeveralWriters?: boolean;
  /** The quantities that differ if the service is stateful. */
  readonly ifStateful?: Partial<Pick<Purchases, "clusteredNodes" | "hasSeveralWriters">>;
}

/** Returns what a design buys for a service with or without state. */
export const getPurchases = ({ buys }: Pick<ClusterDesign, "buys">, state: "stateful" | "stateless"): Purchases =>
  state === "stateful" ? { ...buys, ...buys.ifStateful } : buys;

/** Whether a design restores a dead server onto another machine at its own site. */
export const rebuildsServer = ({ model }: Pick<ClusterDesign, "model">): boolean =>
  isClusterModel(model) && model.cluster.config.rebuild !== undefined;
