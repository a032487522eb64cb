import type { Distribution } from "./distributions/distribution.js";
import type { WorldState, WorldStateLayout } from "./worldStateLayout.js";

/**
 * The interface through which handlers schedule activities and make choices. A handler never draws a random number or
 * reads a clock: it declares distributions, and the solver decides what they mean (a random draw, a transition of a
 * Markov chain, a scheduled fault).
 */
export interface ActivityScheduler {
  /** Starts an activity for a subject. `speed` is the rate at which its clock ages (default 1; 0 suspends it). */
  start(activity: number, subject: number, distribution: Distribution, speed?: number): void;
  /** Cancels an activity. Does nothing if it is not pending. */
  cancel(activity: number, subject: number): void;
  /** Changes the aging speed of a pending activity, keeping its age. */
  scale(activity: number, subject: number, speed: number): void;
  /**
   * Makes a random choice and returns the index of the branch. The weights sum to 1; `choice` identifies the random
   * stream.
   */
  choose(choice: number, subject: number, weights: readonly number[]): number;
  /**
   * Selects each of `subjects` independently with the same probability, keeping their order. Solvers that omit this
   * fall back on `choose`; one that enumerates all outcomes can use it to merge interchangeable members.
   */
  draw?(choice: number, subjects: readonly number[], probability: number): readonly number[];
  /** Reports an event to the observers. Solvers that do not follow sample paths ignore it. */
  mark(mark: number, subject: number): void;
}

/** A kind of activity or choice, with one instance for each member of a group of the world. */
export interface ActivityOrChoiceKind {
  readonly name: string;
  /** Index of the group in the layout whose members are the subjects. */
  readonly group: number;
  /**
   * True for a failure clock: an activity that fires while the system is healthy, such as a component's lifetime or a
   * common-cause failure. All other activities result from these.
   */
  readonly clock?: boolean;
  /**
   * True for an automatic, immediate response to a fault, such as detection and failover; false for repairs and
   * operator actions.
   */
  readonly reaction?: boolean;
  /** True for a choice whose second branch means that something fails to work. */
  readonly mayFail?: boolean;
}

/** A set of identical components that can fail: their number and their failure mode. */
export interface FailableComponentGroup {
  readonly name: string;
  readonly fault: string;
  readonly count: number;
}

/**
 * Symmetry reduction for members whose indices are only labels, such as services that move between nodes. Worlds that
 * differ only in those labels are mapped to one, so that a simulation visits few distinct worlds. The members must have
 * no activities.
 */
export interface SymmetryRenumbering<W extends WorldState = WorldState> {
  readonly group: number;
  /** The marks whose subject is a member of the group. */
  readonly marks: readonly number[];
  /** Puts a world into canonical form, and reports each pair of members whose indices were swapped. */
  tidy(world: W, listener: { exchanged(one: number, other: number): void }): void;
}

/**
 * A stochastic model: a world (the state), the activities that change it, and the reward variables that observers see.
 * Rewards are functions of the world, which every solver averages over time; causes are rewards that apportion each
 * second of downtime.
 */
export interface Model<W extends WorldState = WorldState> {
  readonly layout: WorldStateLayout;
  readonly activities: readonly ActivityOrChoiceKind[];
  readonly choices: readonly ActivityOrChoiceKind[];
  /**
   * Names of the reward variables. The first two are always `down` (0 or 1) and `serviceDown` (the fraction of services
   * that are down).
   */
  readonly levels: readonly string[];
  /** The number of services, and whether the handlers mark the loss and restoration of each. */
  readonly services: { readonly count: number; readonly marked: boolean };
  /**
   * Names of the causes of downtime. The list may hold several breakdowns of the same downtime ("phase:…", "origin:…").
   */
  readonly causes: readonly string[];
  /**
   * True if every healthy state is a regeneration point, whichever nodes are active. False if nodes differ or keep
   * history; absent if unknown.
   */
  readonly renews?: boolean;
  /**
   * True if work accumulates on the nodes it failed over to, so that one fault in a healthy system can take down more
   * than it could initially.
   */
  readonly gathers?: boolean;
  /** True if some downtime is planned. It is attributed to the cause "phase:planned". */
  readonly plans?: boolean;
  /** The components that can fail, one entry per failure mode; absent if the model does not report them. */
  readonly components?: readonly FailableComponentGroup[];
  readonly renumbering?: SymmetryRenumbering<W> | undefined;
  /** Writes the number of failed units of component c to `counts[from + c]`. */
  countFailed?(world: W, counts: Float64Array, from: number): void;
  /**
   * Creates a world in which everything is new. A model that can be embedded in another uses the given cells, which
   * must all be 0.
   */
  newWorld(cells?: Int32Array): W;
  /** Starts the activities of a new world. */
  begin(world: W, scheduler: ActivityScheduler): void;
  /**
   * Runs the handler for the completion of `activity` on `subject`. Returns false if nothing changed that observers
   * could see.
   */
  fire(activity: number, subject: number, world: W, scheduler: ActivityScheduler): unknown;
  /** Writes the value of every reward variable. Called only when no immediate activity is pending. */
  measure(world: W, rewards: Float64Array): void;
  /**
   * Apportions `seconds` of downtime to its causes, adding to `sums[from + c]` for cause c. Called only while the
   * service is down.
   */
  attribute(world: W, seconds: number, sums: Float64Array, from: number): void;
}

/** Index, in every model, of the reward that is 1 while the whole system is down. */
export const SYSTEM_DOWN_REWARD_INDEX = 0;
/** Index, in every model, of the reward for the fraction of services that are down. */
export const SERVICE_DOWN_SHARE_REWARD_INDEX = 1;
