import type { ActivityOrChoiceKind, ActivityScheduler, FailableComponentGroup } from "../stochasticModel.js";
import {
  createWorldStateLayout,
  getStateFieldView,
  type StateVariableGroupSpec,
  type WorldStateLayout,
} from "../worldStateLayout.js";
import type { ActivityId, RandomChoiceId, StateGroupId } from "./brandedIds.js";
import { connectSignalsAndGates, type NamedMechanismHandlers } from "./connectSignalsAndGates.js";
import type {
  ActivityHandle,
  MechanismBindingContext,
  MechanismDeclarations,
  MechanismDispatchOrder,
  ModelMechanism,
  RandomSubsetChooser,
  WeightedBranchChooser,
} from "./modelMechanism.js";

/** The mechanisms of a model combined, with an index assigned to everything they declare. */
export interface AssembledMechanisms {
  readonly layout: WorldStateLayout;
  readonly activities: readonly ActivityOrChoiceKind[];
  readonly choices: readonly ActivityOrChoiceKind[];
  readonly rewards: readonly string[];
  readonly components: readonly FailableComponentGroup[];
  /**
   * Returns the index of an activity (`level` does so for a reward variable).
   * @throws RangeError if no mechanism declares one with that name.
   */
  activity(name: string): ActivityId;
  level(name: string): number;
}

/** Assigns indices to the state, activities, choices and rewards that the mechanisms declare, in order. */
export function assembleMechanisms(mechanisms: readonly MechanismDeclarations[]): AssembledMechanisms {
  const layout = createWorldStateLayout(mergeGroups(mechanisms));
  const groupNames = layout.groups.map((g) => g.name);
  const group = (name: string): StateGroupId => requireIndex(name, "group", groupNames);
  const kinds = (specs: readonly (readonly [string, { readonly of: string }])[]): ActivityOrChoiceKind[] =>
    specs.map(([name, { of, ...rest }]) => ({ name, group: group(of), ...rest }));
  const activities = kinds(mechanisms.flatMap((mechanism) => Object.entries(mechanism.activities ?? {})));
  const choices = kinds(mechanisms.flatMap((mechanism) => Object.entries(mechanism.choices ?? {})));
  const rewards = mechanisms.flatMap((mechanism) => mechanism.rewards ?? []);
  const names = activities.map((kind) => kind.name);
  for (const all of [names, choices.map((kind) => kind.name), rewards]) rejectDuplicates(all);
  return {
    layout,
    activities,
    choices,
    rewards,
    components: mechanisms.flatMap((mechanism) => mechanism.components ?? []),
    activity: (name) => requireIndex(name, "activity", names),
    level: (name) => requireIndex(name, "level", rewards),
  };
}

/** Returns each group once, including the fields that other mechanisms add to it. */
function mergeGroups(mechanisms: readonly MechanismDeclarations[]): StateVariableGroupSpec[] {
  const specs = mechanisms.flatMap((mechanism) => mechanism.groups ?? []);
  rejectDuplicates(specs.map(({ name }) => name));
  return specs.map((spec) => {
    const added = mechanisms.map((mechanism) => mechanism.fields?.[spec.name] ?? {});
    return { ...spec, fields: Object.assign({}, spec.fields, ...added) as StateVariableGroupSpec["fields"] };
  });
}

function rejectDuplicates(names: readonly string[]): void {
  const duplicate = names.find((name, i) => names.indexOf(name) !== i);
  if (duplicate !== undefined) throw new RangeError(`two mechanisms declare "${duplicate}"`);
}

function requireIndex(name: string, noun: string, names: readonly string[]): number {
  const index = names.indexOf(name);
  if (index < 0) throw new RangeError(`no mechanism declares the ${noun} "${name}"`);
  return index;
}

/** A model's mechanisms bound to one world. */
export interface StateBoundMechanisms<Signals, Gates> {
  readonly signals: Signals;
  readonly gates: Gates;
  begin(scheduler: ActivityScheduler): void;
  /**
   * Completes an activity, then emits `settled` with the responsible origin. Returns false, and emits nothing, if
   * nothing changed.
   */
  fire(activity: ActivityId, subject: number, scheduler: ActivityScheduler): boolean;
  measure(rewards: Float64Array): void;
  /** Writes the number of failed units of each component, starting at `counts[from]`. */
  countFailed(counts: Float64Array, from: number): void;
}

/** Signals that every model has. */
export interface ModelLifecycleSignals {
  /** Emitted for a new world, so that mechanisms start their initial activities. */
  begin(): void;
  /** Emitted after an activity's handler has run. `origin` is the responsible origin, or −1 for none. */
  settled(origin: number): void;
}

/**
 * Binds the mechanisms to the cells of a world and connects them according to the wiring; nothing is looked up by name
 * afterwards. `prepare` extends the generic binding context into the one that this model's mechanisms expect.
 */
export function bindMechanismsToState<B, Signals extends ModelLifecycleSignals, Gates>(
  mechanisms: readonly ModelMechanism<B, Signals, Gates>[],
  { layout, activities, choices }: AssembledMechanisms,
  wiring: MechanismDispatchOrder<Signals, Gates>,
  cells: Int32Array,
  prepare: (context: MechanismBindingContext<Signals, Gates>) => B,
): StateBoundMechanisms<Signals, Gates> {
  const proxy = new SchedulerProxy();
  const signals = createPlaceholders<Signals>(wiring.signals);
  const gates = createPlaceholders<Gates>(wiring.gates);
  const activityNames = activities.map((kind) => kind.name);
  const choiceNames = choices.map((kind) => kind.name);
  const choiceId = (name: string): RandomChoiceId => requireIndex(name, "choice", choiceNames);
  const context = prepare({
    layout,
    cells,
    view: (group, field) => getStateFieldView(layout, cells, group, field),
    activity: (name) => bindActivity(proxy, requireIndex(name, "activity", activityNames)),
    choice: (name) => bindChoice(proxy, choiceId(name)),
    subsetChoice: (name) => bindSubsetChoice(proxy, choiceId(name)),
    mark: (mark, subject) => proxy.mark.call(proxy.scheduler, mark, subject),
    signals,
    gates,
  });
  const bound = mechanisms.map((mechanism) => ({ name: mechanism.name, does: mechanism.bind(context) }));
  connectSignalsAndGates(wiring, bound, signals, gates);
  const ends = collectHandlers(mechanisms, bound, "onComplete");
  const blames = collectHandlers(mechanisms, bound, "origins");
  const measures = collectMeasures(mechanisms, bound);
  const ignoresSettled = bound.every(({ does: handlers }) => handlers.onSignal?.settled === undefined);
  return {
    signals,
    gates,
    begin(scheduler) {
      if (proxy.scheduler !== scheduler) proxy.redirect(scheduler);
      signals.begin();
    },
    fire(activity, subject, scheduler) {
      if (proxy.scheduler !== scheduler) proxy.redirect(scheduler);
      if (ignoresSettled) return ends[activity]!(subject) !== false;
      const origin = blames[activity]?.(subject) as number | undefined;
      if (ends[activity]!(subject) === false) return false;
      signals.settled(origin ?? -1);
      return true;
    },
    measure: callInOrder(measures),
    countFailed(counts, from) {
      let next = from;
      for (const [p, { components = [] }] of mechanisms.entries()) {
        bound[p]!.does.countFailed?.(counts, next);
        next += components.length;
      }
    },
  };
}

/**
 * Creates all keys at once: JavaScript engines store an object that grows key by key as a hash table, which is searched
 * on every call.
 */
const createPlaceholders = <T>(wires: object): T =>
  Object.fromEntries(Object.keys(wires).map((name) => [name, null])) as T;

const NULL_SCHEDULER: ActivityScheduler = { start() {}, cancel() {}, scale() {}, choose: () => 0, mark() {} };

/**
 * Forwards the mechanisms' calls to the current scheduler, the one that is firing an activity. Its methods are looked
 * up here instead of in the handlers; otherwise the JavaScript engine would recompile every handler for each solver it
 * meets.
 */
class SchedulerProxy {
  scheduler = NULL_SCHEDULER;
  start = NULL_SCHEDULER.start;
  cancel = NULL_SCHEDULER.cancel;
  scale = NULL_SCHEDULER.scale;
  choose = NULL_SCHEDULER.choose;
  mark = NULL_SCHEDULER.mark;

  redirect(scheduler: ActivityScheduler): void {
    this.scheduler = scheduler;
    this.start = scheduler.start;
    this.cancel = scheduler.cancel;
    this.scale = scheduler.scale;
    this.choose = scheduler.choose;
    this.mark = scheduler.mark;
  }
}

function bindActivity(proxy: SchedulerProxy, id: ActivityId): ActivityHandle {
  return {
    start: (subject, distribution, speed = 1) => proxy.start.call(proxy.scheduler, id, subject, distribution, speed),
    cancel: (subject) => proxy.cancel.call(proxy.scheduler, id, subject),
    scale: (subject, speed) => proxy.scale.call(proxy.scheduler, id, subject, speed),
  };
}

function bindChoice(proxy: SchedulerProxy, id: RandomChoiceId): WeightedBranchChooser {
  return (subject, weights) => proxy.choose.call(proxy.scheduler, id, subject, weights);
}

function bindSubsetChoice(proxy: SchedulerProxy, id: RandomChoiceId): RandomSubsetChooser {
  return (subjects, probability) => {
    const { scheduler } = proxy;
    if (probability >= 1) return subjects;
    if (scheduler.draw) return scheduler.draw(id, subjects, probability);
    const weights = [1 - probability, probability];
    return subjects.filter((subject) => scheduler.choose(id, subject, weights) === 1);
  };
}

/** Returns the completion or attribution handler of each activity, by activity index. */
function collectHandlers<S, G>(
  mechanisms: readonly MechanismDeclarations[],
  bound: readonly NamedMechanismHandlers<S, G>[],
  table: "onComplete" | "origins",
) {
  return mechanisms.flatMap((mechanism, p) =>
    Object.keys(mechanism.activities ?? {}).map((name) => {
      const handler = bound[p]!.does[table]?.[name];
      if (!handler && table === "onComplete")
        throw new RangeError(`"${mechanism.name}" has no handler for the activity "${name}"`);
      return handler;
    }),
  );
}

function collectMeasures<S, G>(
  mechanisms: readonly MechanismDeclarations[],
  bound: readonly NamedMechanismHandlers<S, G>[],
): ((rewards: Float64Array) => void)[] {
  let next = 0;
  return mechanisms.flatMap(({ rewards = [] }, p) => {
    const from = next;
    const { does: handlers } = bound[p]!;
    next += rewards.length;
    return handlers.measure ? [(into: Float64Array) => handlers.measure!(into, from)] : [];
  });
}

/** Combines several functions into one that calls them in order. Usually there is only one. */
function callInOrder(calls: readonly ((rewards: Float64Array) => void)[]): (rewards: Float64Array) => void {
  if (calls.length === 1) return calls[0]!;
  return (rewards) => {
    for (let i = 0; i < calls.length; i++) calls[i]!(rewards);
  };
}

/**
 * Copies an object so that objects with equal keys share a hidden class. Spread copies (`{...base, extra}`) may each
 * get their own, and then code optimized for one model is recompiled for the next; a ranking evaluates dozens.
 */
export const copyWithStableHiddenClass = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields)) as T;
