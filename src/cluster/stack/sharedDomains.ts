import type { Place } from "./joined.js";

/** Identifies a failure domain by a service and the domain's index in that service's cluster. */
export interface DomainOfService {
  readonly service: number;
  readonly domain: number;
}

/** The failure clock of a domain that several services share, with indices in the stack's model. */
export interface SharedClock {
  readonly activity: number;
  readonly subject: number;
  readonly of: DomainOfService;
}

/** An activity of a submodel, with the submodel's own indices. */
interface Follower {
  readonly part: number;
  readonly activity: number;
  readonly subject: number;
}

const STRIKES = "domainFails";
const CLOCKS = [STRIKES, "domainMended"];

/**
 * Failure domains that several services share. Only the first service's clocks run for each domain, and its failures
 * and recoveries apply to all of the services.
 */
export class SharedDomains {
  private readonly followers = new Map<number, readonly Follower[]>();
  private readonly silent = new Set<number>();

  /** @param shared the domains that contain two or more services. */
  constructor(
    private readonly shared: readonly (readonly DomainOfService[])[],
    places: readonly Place[],
  ) {
    const partOf = new Map(places.map(({ of }, part) => [of, part]));
    for (const clock of CLOCKS) {
      for (const domain of shared) {
        const [first, ...others] = domain.map(({ service, domain: subject }): Follower => {
          const part = partOf.get(service)!;
          return { part, activity: places[part]!.model.activities.findIndex(({ name }) => name === clock), subject };
        });
        this.followers.set(keyOf(first!), others);
        for (const other of others) this.silent.add(keyOf(other));
      }
    }
  }

  /** Returns the running failure clock of each shared domain, which affects all services in it. */
  clocks(places: readonly Place[]): SharedClock[] {
    return this.shared.map(([of]) => {
      const { model, firstActivity } = places.find((place) => place.of === of!.service)!;
      const activity = firstActivity + model.activities.findIndex(({ name }) => name === STRIKES);
      return { activity, subject: of!.domain, of: of! };
    });
  }

  /** Returns whether this clock runs, rather than following another service's. */
  runs(part: number, activity: number, subject: number): boolean {
    return this.silent.size === 0 || !this.silent.has(keyOf({ part, activity, subject }));
  }

  /** Returns the activities that fire in other services when this one fires. */
  following(part: number, activity: number, subject: number): readonly Follower[] {
    return this.silent.size === 0 ? NOBODY : (this.followers.get(keyOf({ part, activity, subject })) ?? NOBODY);
  }
}

const NOBODY: readonly Follower[] = [];

/** Larger than any model's number of activities or group members. */
const MOST = 65_536;

const keyOf = ({ part, activity, subject }: Follower): number => (part * MOST + activity) * MOST + subject;
