import { immediate } from "../../kernel/distributions/immediate.js";
import { type Declare, DOWN, type Model } from "../../kernel/model.js";
import { fieldView, type World, withGroup } from "../../kernel/world.js";
import { Impact, numberIncidentKind } from "../disruption/impact.js";
import { Mark } from "../vocabulary.js";
import type { Dependencies } from "./dependencies.js";
import { joined, type Place } from "./joined.js";
import { Outlook, Own } from "./outlook.js";
import { type DomainOfService, type SharedClock, SharedDomains } from "./sharedDomains.js";
import { Storms } from "./storms.js";

interface StackWorld extends World {
  readonly parts: readonly World[];
  /** Each service's own `ServiceHealthState`, as of its last activity. */
  readonly own: Int32Array;
  /**
   * For each soft dependency that may cascade: whether it is down, and whether this outage takes its dependent down.
   */
  readonly gone: Int32Array;
  readonly harms: Int32Array;
}

/** Returns the name of the reward for a service being down, including through its dependencies. */
export const serviceLevel = (service: number): string => `service:${service}`;
/** Returns the name of the metric for how often a service goes down, including through its dependencies. */
export const serviceOutages = (service: number): string => `outages:${service}`;
/** Returns the names of the rewards for a service itself being down, and for it being up but degraded. */
export const ownLevels = (service: number): readonly [string, string] => [`own:${service}`, `ownShort:${service}`];

/**
 * Returns the names of two rewards for services that share sites: the downtime that users would be spared if this
 * service never failed itself, and whether it would be down regardless.
 */
export const perfectLevels = (service: number): readonly [string, string] => [`spares:${service}`, `others:${service}`];

/** The model of a stack of services, with the clocks of their shared failure domains. */
export interface StackModel extends Model<StackWorld> {
  readonly sharedClocks: readonly SharedClock[];
}

/**
 * Combines the models of several services into one world, each behaving as it would alone, and measures what users see.
 * A service that never fails by itself has no model.
 * @param sharing the failure domains that several services share.
 * @param perService whether to add rewards for each service, which slows down every activity.
 */
export function stackModel(
  models: readonly (Model | null)[],
  stack: Dependencies,
  sharing: readonly (readonly DomainOfService[])[] = [],
  ofEach = true,
): StackModel {
  const storms = new Storms(stack);
  const { layout: parted, activities, choices, places } = joined(models, storms.plan);
  const layout = withGroup(parted, standingsOf(stack));
  const settled = activities.length;
  const shared = new SharedDomains(sharing, places);
  const parts = places.map((place, p) => new Part(place, (activity, subject) => shared.runs(p, activity, subject)));
  const partOf = Int32Array.from(places.flatMap(({ model }, part) => model.activities.map(() => part)));
  const isShared = sharing.length > 0;
  const outlook = new Outlook(stack);
  const measured = parts.map(({ place }) => new Float64Array(place.model.levels.length));
  const told = ofEach ? [...stack.services.keys()] : [];
  const names = [
    ...told.map(serviceLevel),
    ...told.flatMap(ownLevels),
    ...(isShared ? told.flatMap(perfectLevels) : []),
  ];
  const each = new Float64Array(names.length);
  let measuredAt = outlook.turns;

  function measureEach(own: Int32Array): void {
    const count = told.length;
    each.fill(0);
    for (let s = 0; s < count; s++) {
      if (own[s] === Own.SHORT) each[count + 2 * s + 1] = 1;
      if (!outlook.isDown(s)) continue;
      each[s] = 1;
      if (own[s] === Own.DOWN) each[count + 2 * s] = 1;
      if (!isShared) continue;
      if (outlook.isDownByOthers(s)) each[3 * count + 2 * s + 1] = 1;
      else if (outlook.isToBlame(s)) each[3 * count + 2 * s] = 1;
    }
    measuredAt = outlook.turns;
  }

  /** Updates a service's own state, which only its own activities can change. */
  function note(world: StackWorld, p: number): void {
    const { model, degraded, of } = places[p]!;
    const levels = measured[p]!;
    model.measure(world.parts[p]!, levels);
    world.own[of] = levels[DOWN]! > 0 ? Own.DOWN : degraded >= 0 && levels[degraded]! > 0 ? Own.SHORT : Own.UP;
  }

  function happen(p: number, activity: number, subject: number, world: StackWorld, declare: Declare): void {
    places[p]!.model.fire(activity, subject, world.parts[p]!, parts[p]!.declaring(declare));
    note(world, p);
  }

  /** Schedules a check for failed dependencies, to run after all immediate consequences. */
  function lookLater(declare: Declare): void {
    if (storms.count === 0) return;
    declare.cancel(settled, 0);
    declare.start(settled, 0, immediate());
  }

  return {
    layout,
    activities: [...activities, { name: "dependenciesSeen", group: 0 }],
    choices: [...choices, { name: "storm", group: parted.groups.length - 1 }],
    levels: ["down", "serviceDown", "degraded", ...names],
    causes: [],
    services: { count: 1, marked: false },
    renews: places.every(({ model }) => model.renews === true),
    gathers: places.some(({ model }) => model.gathers === true),
    sharedClocks: shared.clocks(places),
    newWorld(cells = new Int32Array(layout.size)) {
      const inner = places.map(({ model, at }) => model.newWorld(cells.subarray(at, at + model.layout.size)));
      return { cells, parts: inner, own: fieldView(layout, cells, STANDING, "own"), ...storms.in(layout, cells) };
    },
    begin(world, declare) {
      for (const [p, part] of parts.entries()) {
        part.place.model.begin(world.parts[p]!, part.declaring(declare));
        note(world, p);
      }
      lookLater(declare);
    },
    fire(activity, subject, world, declare) {
      if (activity === settled) {
        storms.turn(world, outlook, (storm, weights) => declare.choose(choices.length, storm, weights));
        return;
      }
      const p = partOf[activity]!;
      const its = activity - places[p]!.firstActivity;
      happen(p, its, subject, world, declare);
      for (const other of shared.following(p, its, subject)) {
        happen(other.part, other.activity, other.subject, world, declare);
      }
      lookLater(declare);
    },
    measure({ own, harms }, levels) {
      outlook.see(own, harms);
      levels[0] = levels[1] = outlook.whole === Own.DOWN ? 1 : 0;
      levels[2] = outlook.whole === Own.SHORT ? 1 : 0;
      if (!ofEach) return;
      if (measuredAt !== outlook.turns) measureEach(own);
      levels.set(each, 3);
    },
    attribute() {},
  };
}

const STANDING = "standing";

/**
 * Defines the group that holds each service's own state. It is derived from the service's world, so no two worlds
 * differ only in it.
 */
const standingsOf = ({ services }: Dependencies): Parameters<typeof withGroup>[1] => ({
  name: STANDING,
  size: services.length,
  classes: services.map((_, service) => service),
  fields: { own: "label" },
});

/**
 * Forwards a submodel's declarations, translating its indices to those of the stack. Only the marks that classify an
 * incident are passed on.
 */
class Part implements Declare {
  private to: Declare | undefined;

  /** @param isRunning whether a clock runs, rather than following that of another submodel. */
  constructor(
    readonly place: Place,
    private readonly runs: (activity: number, subject: number) => boolean,
  ) {}

  declaring(to: Declare): Declare {
    this.to = to;
    return this;
  }

  start(activity: number, subject: number, law: Parameters<Declare["start"]>[2], speed?: number): void {
    if (this.runs(activity, subject)) this.to!.start(activity + this.place.firstActivity, subject, law, speed);
  }

  cancel(activity: number, subject: number): void {
    this.to!.cancel(activity + this.place.firstActivity, subject);
  }

  scale(activity: number, subject: number, speed: number): void {
    this.to!.scale(activity + this.place.firstActivity, subject, speed);
  }

  choose(choice: number, subject: number, weights: readonly number[]): number {
    return this.to!.choose(choice + this.place.firstChoice, subject, weights);
  }

  mark(mark: number): void {
    if (mark === Mark.PLANNED) this.to!.mark(mark, 0);
    if (mark < Mark.DISRUPTED || mark >= Mark.DATA_LOST) return;
    const isOutage = mark < Mark.DISRUPTED + numberIncidentKind(Impact.MEMBER_LOST, 0);
    this.to!.mark(isOutage ? mark + numberIncidentKind(Impact.DEPENDENCY_LOST, 0) : mark, 0);
  }
}
