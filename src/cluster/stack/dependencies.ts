import { atLeast, type Logic } from "../../kernel/decisionDiagram/logic.js";

/** One dependency of a service, on k of the services with these indices. */
export interface Dependency {
  readonly of: readonly number[];
  /** The number of them that must be up. */
  readonly need: number;
  /**
   * Without a hard dependency the service is down. Without a soft one it is degraded, but each outage takes it down
   * anyway with probability `takesDown` (through a retry storm or blocked threads).
   */
  readonly hard: boolean;
  readonly takesDown: number;
}

/** The services of a stack and the dependencies of each. The graph has no cycles. */
export interface Dependencies {
  readonly services: readonly (readonly Dependency[])[];
  /** The user-facing services. The stack is up end to end when all of them are. */
  readonly seen: readonly number[];
}

/** Returns all services in topological order, each before its dependencies, with related services adjacent. */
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

/** The condition of one service or of all user-facing ones: `down`, and `short` for down or degraded. */
export interface Standing<T> {
  readonly down: T;
  readonly short: T;
}

/** Each service's own condition, and whether the current outage of a soft dependency takes its dependent down. */
export interface Grounds<T> {
  own(service: number): Standing<T>;
  storm(service: number, dependency: number): T;
}

/**
 * Returns the condition of each service including its transitive dependencies, given each one's own condition. This
 * defines what a dependency means. The Boolean algebra determines whether it is evaluated for one state or for all
 * states.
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
  // Evaluating from the top visits related services consecutively, which keeps a decision diagram small.
  for (const service of seen) stands(service);
  return services.map((_, service) => stands(service));
}

/** Returns the combined condition of the user-facing services. */
export function endToEnd<T>({ seen }: Dependencies, logic: Logic<T>, services: readonly Standing<T>[]): Standing<T> {
  const any = (of: (standing: Standing<T>) => T) =>
    seen.map((s) => of(services[s]!)).reduce((a, b) => logic.either(a, b));
  return { down: any(({ down }) => down), short: any(({ short }) => short) };
}
