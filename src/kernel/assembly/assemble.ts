import type { Component, Declare, Kind } from "../model.js";
import { fieldView, type GroupPlan, type Layout, layOut } from "../world.js";
import { connect, type Named } from "./connect.js";
import type { ActivityId, ChoiceId, GroupId } from "./ids.js";
import type { Activity, Bench, Choice, Lot, Owned, Part, Wiring } from "./part.js";

/** The mechanisms of a model combined, with an index assigned to everything they declare. */
export interface Assembly {
  readonly layout: Layout;
  readonly activities: readonly Kind[];
  readonly choices: readonly Kind[];
  readonly levels: readonly string[];
  readonly components: readonly Component[];
  /**
   * Returns the index of an activity (`level` does so for a reward variable).
   * @throws RangeError if no mechanism declares one with that name.
   */
  activity(name: string): ActivityId;
  level(name: string): number;
}

/** Assigns indices to the state, activities, choices and rewards that the mechanisms declare, in order. */
export function number(parts: readonly Owned[]): Assembly {
  const layout = layOut(groupsOf(parts));
  const groupNames = layout.groups.map((g) => g.name);
  const group = (name: string): GroupId => placeOf(name, "group", groupNames);
  const kinds = (plans: readonly (readonly [string, { readonly of: string }])[]): Kind[] =>
    plans.map(([name, { of, ...rest }]) => ({ name, group: group(of), ...rest }));
  const activities = kinds(parts.flatMap((part) => Object.entries(part.activities ?? {})));
  const choices = kinds(parts.flatMap((part) => Object.entries(part.choices ?? {})));
  const levels = parts.flatMap((part) => part.levels ?? []);
  const names = activities.map((kind) => kind.name);
  for (const all of [names, choices.map((kind) => kind.name), levels]) refuseTwice(all);
  return {
    layout,
    activities,
    choices,
    levels,
    components: parts.flatMap((part) => part.fails ?? []),
    activity: (name) => placeOf(name, "activity", names),
    level: (name) => placeOf(name, "level", levels),
  };
}

/** Returns each group once, including the fields that other mechanisms add to it. */
function groupsOf(parts: readonly Owned[]): GroupPlan[] {
  const plans = parts.flatMap((part) => part.groups ?? []);
  refuseTwice(plans.map(({ name }) => name));
  return plans.map((plan) => {
    const added = parts.map((part) => part.fields?.[plan.name] ?? {});
    return { ...plan, fields: Object.assign({}, plan.fields, ...added) as GroupPlan["fields"] };
  });
}

function refuseTwice(names: readonly string[]): void {
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new RangeError(`two parts own "${twice}"`);
}

function placeOf(name: string, what: string, among: readonly string[]): number {
  const place = among.indexOf(name);
  if (place < 0) throw new RangeError(`no part owns a ${what} called "${name}"`);
  return place;
}

/** A model's mechanisms bound to one world. */
export interface Live<Signals, Gates> {
  readonly signals: Signals;
  readonly gates: Gates;
  begin(declare: Declare): void;
  /**
   * Completes an activity, then emits `settled` with the responsible origin. Returns false, and emits nothing, if
   * nothing changed.
   */
  fire(activity: ActivityId, subject: number, declare: Declare): boolean;
  measure(levels: Float64Array): void;
  /** Writes the number of failed units of each component, starting at `counts[from]`. */
  countFailed(counts: Float64Array, from: number): void;
}

/** Signals that every model has. */
export interface Pulse {
  /** Emitted for a new world, so that mechanisms start their initial activities. */
  begin(): void;
  /** Emitted after an activity's handler has run. `origin` is the responsible origin, or −1 for none. */
  settled(origin: number): void;
}

/**
 * Binds the mechanisms to the cells of a world and connects them according to the wiring; nothing is looked up by name
 * afterwards. `prepare` extends the generic binding context into the one that this model's mechanisms expect.
 */
export function bring<B, Signals extends Pulse, Gates>(
  parts: readonly Part<B, Signals, Gates>[],
  { layout, activities, choices }: Assembly,
  wiring: Wiring<Signals, Gates>,
  cells: Int32Array,
  prepare: (bench: Bench<Signals, Gates>) => B,
): Live<Signals, Gates> {
  const speaker = new Speaker();
  const signals = unwired<Signals>(wiring.signals);
  const gates = unwired<Gates>(wiring.gates);
  const activityNames = activities.map((kind) => kind.name);
  const choiceNames = choices.map((kind) => kind.name);
  const choiceNamed = (name: string): ChoiceId => placeOf(name, "choice", choiceNames);
  const bench = prepare({
    layout,
    cells,
    view: (group, field) => fieldView(layout, cells, group, field),
    activity: (name) => activityOf(speaker, placeOf(name, "activity", activityNames)),
    choice: (name) => choiceOf(speaker, choiceNamed(name)),
    lot: (name) => lotOf(speaker, choiceNamed(name)),
    mark: (mark, subject) => speaker.mark.call(speaker.declare, mark, subject),
    signals,
    gates,
  });
  const bound = parts.map((part) => ({ name: part.name, does: part.bind(bench) }));
  connect(wiring, bound, signals, gates);
  const ends = handlersOf(parts, bound, "ends");
  const blames = handlersOf(parts, bound, "blames");
  const measures = measuresOf(parts, bound);
  const isDeaf = bound.every(({ does }) => does.hears?.settled === undefined);
  return {
    signals,
    gates,
    begin(declare) {
      if (speaker.declare !== declare) speaker.turnTo(declare);
      signals.begin();
    },
    fire(activity, subject, declare) {
      if (speaker.declare !== declare) speaker.turnTo(declare);
      if (isDeaf) return ends[activity]!(subject) !== false;
      const origin = blames[activity]?.(subject) as number | undefined;
      if (ends[activity]!(subject) === false) return false;
      signals.settled(origin ?? -1);
      return true;
    },
    measure: inTurn(measures),
    countFailed(counts, from) {
      let next = from;
      for (const [p, { fails = [] }] of parts.entries()) {
        bound[p]!.does.countFailed?.(counts, next);
        next += fails.length;
      }
    },
  };
}

/**
 * Creates all keys at once: JavaScript engines store an object that grows key by key as a hash table, which is searched
 * on every call.
 */
const unwired = <T>(wires: object): T => Object.fromEntries(Object.keys(wires).map((name) => [name, null])) as T;

const NOBODY: Declare = { start() {}, cancel() {}, scale() {}, choose: () => 0, mark() {} };

/**
 * Forwards the mechanisms' calls to the current scheduler, the one that is firing an activity. Its methods are looked
 * up here instead of in the handlers; otherwise the JavaScript engine would recompile every handler for each solver it
 * meets.
 */
class Speaker {
  declare = NOBODY;
  start = NOBODY.start;
  cancel = NOBODY.cancel;
  scale = NOBODY.scale;
  choose = NOBODY.choose;
  mark = NOBODY.mark;

  turnTo(declare: Declare): void {
    this.declare = declare;
    this.start = declare.start;
    this.cancel = declare.cancel;
    this.scale = declare.scale;
    this.choose = declare.choose;
    this.mark = declare.mark;
  }
}

function activityOf(speaker: Speaker, id: ActivityId): Activity {
  return {
    start: (subject, law, speed = 1) => speaker.start.call(speaker.declare, id, subject, law, speed),
    cancel: (subject) => speaker.cancel.call(speaker.declare, id, subject),
    scale: (subject, speed) => speaker.scale.call(speaker.declare, id, subject, speed),
  };
}

function choiceOf(speaker: Speaker, id: ChoiceId): Choice {
  return (subject, weights) => speaker.choose.call(speaker.declare, id, subject, weights);
}

function lotOf(speaker: Speaker, id: ChoiceId): Lot {
  return (subjects, probability) => {
    const { declare } = speaker;
    if (probability >= 1) return subjects;
    if (declare.draw) return declare.draw(id, subjects, probability);
    const weights = [1 - probability, probability];
    return subjects.filter((subject) => declare.choose(id, subject, weights) === 1);
  };
}

/** Returns the completion or attribution handler of each activity, by activity index. */
function handlersOf<S, G>(parts: readonly Owned[], bound: readonly Named<S, G>[], what: "ends" | "blames") {
  return parts.flatMap((part, p) =>
    Object.keys(part.activities ?? {}).map((name) => {
      const handler = bound[p]!.does[what]?.[name];
      if (!handler && what === "ends") throw new RangeError(`"${part.name}" does nothing when "${name}" ends`);
      return handler;
    }),
  );
}

function measuresOf<S, G>(parts: readonly Owned[], bound: readonly Named<S, G>[]): ((levels: Float64Array) => void)[] {
  let next = 0;
  return parts.flatMap(({ levels = [] }, p) => {
    const from = next;
    const { does } = bound[p]!;
    next += levels.length;
    return does.measure ? [(into: Float64Array) => does.measure!(into, from)] : [];
  });
}

/** Combines several functions into one that calls them in order. Usually there is only one. */
function inTurn(calls: readonly ((levels: Float64Array) => void)[]): (levels: Float64Array) => void {
  if (calls.length === 1) return calls[0]!;
  return (levels) => {
    for (let i = 0; i < calls.length; i++) calls[i]!(levels);
  };
}

/**
 * Copies an object so that objects with equal keys share a hidden class. Spread copies (`{...base, extra}`) may each
 * get their own, and then code optimized for one model is recompiled for the next; a ranking evaluates dozens.
 */
export const ofOneShape = <T extends object>(fields: T): T => Object.fromEntries(Object.entries(fields)) as T;
