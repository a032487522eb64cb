import { atLeast, type Logic } from "../../kernel/decisionDiagram/logic.js";

/** One thing that a service depends on: so many of these services, by number. */
export interface Dependency {
  readonly of: readonly number[];
  /** So many of them must be up. */
  readonly need: number;
  /**
   * Hard: without it the service is down. Soft: it goes on with less, but for outages that take it down all the same (a storm of
   * retries, threads that wait for an answer), each with this probability.
   */
  readonly hard: boolean;
  readonly takesDown: number;
}

/** Services and what each depends on; none on itself, however many are between. */
export interface Dependencies {
  readonly services: readonly (readonly Dependency[])[];
  /** Those that users see: end to end is up when all of them are. */
  readonly seen: readonly number[];
}

/** All services, each before those that it depends on, and those together that belong together. */
export function fromTheTop({ services, seen }: Dependencies): number[] {
  const done = new Set<number>();
  const visit = (service: number): void => {
    if (done.has(service)) return;
    for (const { of } of services[service]!) for (const one of of) visit(one);
    done.add(service);
  };
  for (const service of [...seen, ...services.keys()]) visit(service);
  return [...done].reverse();
}

/** What is said of one service, or of all that users see: it is down; it is down or does less than it should. */
export interface Standing<T> {
  readonly down: T;
  readonly short: T;
}

/** What is so of each service by itself, and whether the present outage of a soft dependency takes its dependent down. */
export interface Grounds<T> {
  own(service: number): Standing<T>;
  storm(service: number, dependency: number): T;
}

/**
 * How each service stands, given how each stands by itself: with what it depends on, and what that depends on. This says what a
 * dependency means; whether of one moment or of all, the logic decides.
 */
export function standings<T>({ services, seen }: Dependencies, logic: Logic<T>, grounds: Grounds<T>): Standing<T>[] {
  const found = new Array<Standing<T> | undefined>(services.length);
  const withOne = (so: Standing<T>, service: number, d: number): Standing<T> => {
    const { of, need, hard, takesDown } = services[service]![d]!;
    const tooMany = (are: keyof Standing<T>) =>
      atLeast(
        logic,
        of.length - need + 1,
        of.map((one) => found[one]![are]),
      );
    const gone = tooMany("down");
    if (hard) {
      const less = tooMany("short");
      return { down: logic.either(so.down, gone), short: logic.either(so.short, less) };
    }
    const taken = takesDown > 0 ? logic.both(gone, grounds.storm(service, d)) : logic.never;
    return { down: logic.either(so.down, taken), short: logic.either(so.short, gone) };
  };
  const stands = (service: number): Standing<T> => {
    if (found[service]) return found[service];
    let so = grounds.own(service);
    for (let d = 0; d < services[service]!.length; d++) {
      for (const one of services[service]![d]!.of) stands(one);
      so = withOne(so, service, d);
    }
    found[service] = so;
    return so;
  };
  // What belongs together is asked one after another when it is asked from the top; a diagram stays small by that.
  for (const service of seen) stands(service);
  return services.map((_, service) => stands(service));
}

/** The same for what users see. */
export function endToEnd<T>({ seen }: Dependencies, logic: Logic<T>, services: readonly Standing<T>[]): Standing<T> {
  const any = (of: (standing: Standing<T>) => T) =>
    seen.map((s) => of(services[s]!)).reduce((a, b) => logic.either(a, b));
  return { down: any(({ down }) => down), short: any(({ short }) => short) };
}
