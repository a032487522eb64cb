import type { Distribution } from "../distributions/distribution.js";
import type { FailableComponentGroup } from "../stochasticModel.js";
import type { StateVariableGroupSpec, WorldStateLayout } from "../worldStateLayout.js";

/**
 * Declares an activity of a mechanism: whose it is, and how solvers should classify it (see `ActivityOrChoiceKind`).
 */
interface ActivitySpec {
  /** Name of the group whose members are its subjects. */
  readonly of: string;
  readonly clock?: boolean;
  readonly reaction?: boolean;
}

interface ChoiceSpec {
  readonly of: string;
  readonly mayFail?: boolean;
}

/** What one mechanism of a model declares, by name. Indices are assigned only when the mechanisms are assembled. */
export interface MechanismDeclarations {
  readonly name: string;
  /** The mechanism's own state. */
  readonly groups?: readonly StateVariableGroupSpec[];
  /** Fields added to the members of other mechanisms' groups, by group name. */
  readonly fields?: Readonly<Record<string, StateVariableGroupSpec["fields"]>>;
  readonly activities?: Readonly<Record<string, ActivitySpec>>;
  readonly choices?: Readonly<Record<string, ChoiceSpec>>;
  /** Names of the mechanism's reward variables, which observers average over time. */
  readonly rewards?: readonly string[];
  /** The mechanism's components that can fail, with their counts and failure modes. */
  readonly components?: readonly FailableComponentGroup[];
  /** True if the mechanism keeps history, so that a healthy world is not necessarily a regeneration point. */
  readonly keepsHistory?: boolean;
  /** True if work stays where it was moved, so that one fault in a healthy system can take down more than before. */
  readonly concentratesWork?: boolean;
  /** True if the mechanism causes planned downtime. */
  readonly hasPlannedDowntime?: boolean;
}

/**
 * An optional piece of a model's behavior, such as detection or repair: its declarations and how it binds to a world.
 */
export interface ModelMechanism<B, Signals, Gates> extends MechanismDeclarations {
  /** Returns the mechanism's handlers for the world in `context`. Called once per world. */
  bind(context: B): MechanismHandlers<Signals, Gates>;
}

/** The handlers of a mechanism that is bound to one world. */
export interface MechanismHandlers<Signals, Gates> {
  /**
   * The completion handler of each activity, by name. Returning false means that nothing changed, so observers need not
   * re-read the world.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: most handlers return nothing.
  readonly onComplete?: Readonly<Record<string, (subject: number) => boolean | void>>;
  /**
   * For each activity, the origin responsible for its effects, or −1 for none (the default). Evaluated before the
   * activity completes.
   */
  readonly origins?: Readonly<Record<string, (subject: number) => number>>;
  /** Listeners, by signal name. */
  readonly onSignal?: Partial<Signals>;
  /** Responders, by gate name. Returning undefined defers to the next mechanism. */
  readonly onGate?: Partial<Gates>;
  /** Writes the mechanism's reward values, starting at `rewards[from]`. */
  measure?(rewards: Float64Array, from: number): void;
  /** Writes the number of failed units of each of the mechanism's components, starting at `counts[from]`. */
  countFailed?(counts: Float64Array, from: number): void;
}

/** The handle through which a mechanism starts, cancels and scales one of its activities. */
export interface ActivityHandle {
  /** Starts the activity. `speed` is the rate at which its clock ages (default 1; 0 suspends it). */
  start(subject: number, distribution: Distribution, speed?: number): void;
  cancel(subject: number): void;
  scale(subject: number, speed: number): void;
}

/** Makes a random choice and returns the index of the branch. The weights must sum to 1. */
export type WeightedBranchChooser = (subject: number, weights: readonly number[]) => number;

/** Selects each of the subjects independently with the same probability, and returns those selected. */
export type RandomSubsetChooser = (subjects: readonly number[], probability: number) => readonly number[];

/** What a mechanism binds to: the state, activities and choices of one world. */
export interface MechanismBindingContext<Signals, Gates> {
  readonly layout: WorldStateLayout;
  readonly cells: Int32Array;
  /** Returns the cells of a field, one per member of its group. */
  view(group: string, field: string): Int32Array;
  activity(name: string): ActivityHandle;
  choice(name: string): WeightedBranchChooser;
  subsetChoice(name: string): RandomSubsetChooser;
  /** Reports an event to the observers. */
  mark(mark: number, subject: number): void;
  readonly signals: Signals;
  readonly gates: Gates;
}

/**
 * The order in which mechanisms, by name, receive each signal and respond at each gate. Mechanisms that are not listed
 * come last. `fallback` gives a gate's result when no mechanism responds.
 */
export interface MechanismDispatchOrder<Signals, Gates> {
  readonly signals: { readonly [S in keyof Signals]: readonly string[] };
  readonly gates: {
    readonly [G in keyof Gates]: { readonly responders: readonly string[]; readonly fallback: Gates[G] };
  };
}

/**
 * Picks one of the items with equal probability, or undefined if there are none. A single item is returned without a
 * draw.
 */
export function chooseUniformly<T>(choose: WeightedBranchChooser, subject: number, items: readonly T[]): T | undefined {
  if (items.length < 2) return items[0];
  const weights = items.map(() => 1 / items.length);
  return items[choose(subject, weights)];
}
