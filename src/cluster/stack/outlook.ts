import type { Dependencies } from "./dependencies.js";

/** The state of a service, from best to worst. `DEGRADED` means up, but doing less than it should. */
export const Own = { UP: 0, SHORT: 1, DOWN: 2 } as const;
const { UP, SHORT, DOWN } = Own;

/** A service or one of its dependencies. Its state depends on how many of its children are down or not up. */
class Gate {
  stands: number = UP;
  down = 0;
  short = 0;
  readonly above: Gate[] = [];

  /**
   * @param spare how many of its children it can do without.
   * @param worst its state if more are down: `DEGRADED` for a soft dependency whose outage is not cascading.
   */
  constructor(
    readonly spare = 0,
    readonly hard = true,
    public worst: number = DOWN,
  ) {}

  /** Updates the counts after a child has changed state. */
  count(was: number, is: number): void {
    this.down += (is === DOWN ? 1 : 0) - (was === DOWN ? 1 : 0);
    this.short += (is === UP ? 0 : 1) - (was === UP ? 0 : 1);
  }

  get due(): number {
    if (this.down > this.spare) return this.worst;
    return this.hard && this.short > this.spare ? SHORT : UP;
  }
}

/**
 * Evaluates the state of a stack from the services' own states, like `propagateServiceHealth` but incrementally. A
 * change propagates upward only as far as it has an effect.
 */
export class Outlook {
  /** Counts changes of services and cascades. While it is unchanged, so are all results. */
  turns = 0;
  private readonly own: Int32Array;
  private readonly services: readonly Gate[];
  private readonly storms: Gate[] = [];
  private readonly users = new Gate();
  private readonly open: Gate[] = [];

  constructor({ services, seen }: Dependencies) {
    this.own = new Int32Array(services.length);
    this.services = services.map(() => new Gate());
    for (const [service, dependencies] of services.entries()) {
      for (const { of, need, hard, takesDown } of dependencies) {
        const isPlain = hard && need === of.length;
        const gate = isPlain ? this.services[service]! : new Gate(of.length - need, hard, hard ? DOWN : SHORT);
        if (!isPlain) gate.above.push(this.services[service]!);
        for (const one of of) this.services[one]!.above.push(gate);
        if (takesDown > 0) this.storms.push(gate);
      }
    }
    for (const service of seen) this.services[service]!.above.push(this.users);
  }

  /** Updates the evaluation, given each service's own state and which soft-dependency outages are cascading. */
  see(own: Int32Array, harms: Int32Array): void {
    const known = this.own;
    for (let service = 0; service < own.length; service++)
      if (own[service] !== known[service]) this.put(service, own[service]!);
    for (let storm = 0; storm < harms.length; storm++) {
      const gate = this.storms[storm]!;
      const worst = harms[storm] === 1 ? DOWN : SHORT;
      if (gate.worst === worst) continue;
      gate.worst = worst;
      this.passUp(gate);
    }
  }

  /** The state of the user-facing services. */
  get whole(): number {
    return this.users.stands;
  }

  isDown(service: number): boolean {
    return this.services[service]!.stands === DOWN;
  }

  /** Returns whether the soft dependency with this cascade index is down. */
  isGone(storm: number): boolean {
    return this.storms[storm]!.stands !== UP;
  }

  /** Returns whether a service would be down even if it were healthy itself. */
  isDownByOthers(service: number): boolean {
    return this.services[service]!.down > (this.own[service] === DOWN ? 1 : 0);
  }

  /** Returns whether the stack is down end to end, but would not be if this service were healthy itself. */
  isToBlame(service: number): boolean {
    if (this.own[service] !== DOWN || this.whole !== DOWN || this.isDownByOthers(service)) return false;
    this.put(service, SHORT);
    const isSpared = this.users.stands !== DOWN;
    this.put(service, DOWN);
    return isSpared;
  }

  private put(service: number, own: number): void {
    const gate = this.services[service]!;
    gate.count(this.own[service]!, own);
    this.own[service] = own;
    this.passUp(gate);
  }

  private passUp(from: Gate): void {
    const { open } = this;
    this.turns++;
    for (let gate: Gate | undefined = from; gate; gate = open.pop()) {
      const { stands, due, above } = gate;
      if (due === stands) continue;
      gate.stands = due;
      for (let i = 0; i < above.length; i++) {
        above[i]!.count(stands, due);
        open.push(above[i]!);
      }
    }
  }
}
