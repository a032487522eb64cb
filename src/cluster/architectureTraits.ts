/**
 * The properties that an architecture declares, so that scenario sections, platforms and the planner test for a trait
 * instead of an architecture's name. An undeclared trait is false.
 */
export interface ArchitectureTraits {
  /**
   * The purpose of the design: none, disaster recovery, high availability, or both, using two sites. The planner
   * reports it, and it determines whether a design spans sites.
   */
  readonly strategy: "none" | "dr" | "ha" | "ha+dr";
  /**
   * False if all nodes run one job and serve no requests. Such a design accepts `checkpoints:` and `stragglers:`, and a
   * plan for a service considers it only if it is named.
   */
  readonly serves?: false;
  /**
   * The work of a failed node moves to another node. Used by `volume:`, `network:`, platforms and a plan's restarts in
   * place.
   */
  readonly failsOver?: true;
  /**
   * Standbys follow the active node, each with a copy of the data if so configured. Used by `replication:`, platforms
   * and plans.
   */
  readonly standbysFollow?: true;
  /**
   * All nodes serve the same service, and the survivors carry a failed node's load. Used by `cascade:`, platforms,
   * warnings and `capacity`.
   */
  readonly sharesLoad?: true;
  /**
   * Every member has the data, and a majority of members decides. Used by `quorum:`, `volume:`, platforms and plans.
   */
  readonly majorityDecides?: true;
  /** A scheduler places pods on nodes that have room. Used by `pods:`, platforms and plans. */
  readonly placesPods?: true;
  /**
   * One site serves and a second takes over; the second runs no servers, a few, or all of them. Used by `recovery:`,
   * `replication:` and plans. A multi-site design without this trait serves from all sites.
   */
  readonly secondSite?: "off" | "small" | "full";
}

/** Returns whether all nodes run one job that halts when any of them is lost. */
export const runsSingleJob = ({ serves }: ArchitectureTraits): boolean => serves === false;

/** Returns whether the design has several sites, regardless of the scenario. */
export const isMultiSiteArchitecture = ({ strategy }: ArchitectureTraits): boolean => strategy === "ha+dr";

/** Returns whether all sites serve at the same time. */
export const servesFromAllSites = (design: ArchitectureTraits): boolean =>
  isMultiSiteArchitecture(design) && !design.secondSite;

/** Returns whether the design launches servers on demand, which requires a cloud with spare capacity. */
export const launchesServersOnDemand = ({ secondSite = "full" }: ArchitectureTraits): boolean => secondSite !== "full";

/** Returns whether the node or site that takes over can have its own replica of the data. */
export const supportsDataReplicas = (design: ArchitectureTraits): boolean =>
  design.standbysFollow ?? isMultiSiteArchitecture(design);

/** What a scenario section can find out about the architectures. */
export interface ArchitectureTraitsLookup {
  /** The traits of the scenario's architecture, or of a single node if it names none. */
  readonly design: ArchitectureTraits;
  /** Returns the names of the architectures that satisfy a predicate, for use in messages. */
  listDesigns(predicate: (design: ArchitectureTraits) => unknown): readonly string[];
}
