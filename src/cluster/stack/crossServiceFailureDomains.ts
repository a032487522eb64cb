import type { SubmodelOffsets } from "./concatenateServiceModels.js";

/** Identifies a failure domain by a service and the domain's index in that service's cluster. */
export interface ServiceFailureDomainRef {
  readonly service: number;
  readonly domain: number;
}

/** The failure clock of a domain that several services share, with indices in the stack's model. */
export interface CrossServiceDomainFailureClock {
  readonly activity: number;
  readonly subject: number;
  readonly owner: ServiceFailureDomainRef;
}

/** An activity of a submodel, with the submodel's own indices. */
interface Follower {
  readonly submodel: number;
  readonly activity: number;
  readonly subject: number;
}

const FAILURE_ACTIVITY = "domainFails";
const CLOCKS = [FAILURE_ACTIVITY, "domainMended"];

/**
 * Failure domains that several services share. Only the first service's clocks run for each domain, and its failures
 * and recoveries apply to all of the services.
 */
export class CrossServiceFailureDomains {
  private readonly followers = new Map<number, readonly Follower[]>();
  private readonly silent = new Set<number>();

  /** @param shared the domains that contain two or more services. */
  constructor(
    private readonly shared: readonly (readonly ServiceFailureDomainRef[])[],
    submodels: readonly SubmodelOffsets[],
  ) {
    const submodelOf = new Map(submodels.map(({ of }, submodel) => [of, submodel]));
    for (const clock of CLOCKS) {
      for (const domain of shared) {
        const [first, ...others] = domain.map(({ service, domain: subject }): Follower => {
          const submodel = submodelOf.get(service)!;
          return {
            submodel,
            activity: submodels[submodel]!.model.activities.findIndex(({ name }) => name === clock),
            subject,
          };
        });
        this.followers.set(toKey(first!), others);
        for (const other of others) this.silent.add(toKey(other));
      }
    }
  }

  /** Returns the running failure clock of each shared domain, which affects all services in it. */
  listClocks(submodels: readonly SubmodelOffsets[]): CrossServiceDomainFailureClock[] {
    return this.shared.map(([of]) => {
      const { model, firstActivity } = submodels.find((entry) => entry.of === of!.service)!;
      const activity = firstActivity + model.activities.findIndex(({ name }) => name === FAILURE_ACTIVITY);
      return { activity, subject: of!.domain, owner: of! };
    });
  }

  /** Returns whether this clock runs, rather than following another service's. */
  isRunning(submodel: number, activity: number, subject: number): boolean {
    return this.silent.size === 0 || !this.silent.has(toKey({ submodel, activity, subject }));
  }

  /** Returns the activities that fire in other services when this one fires. */
  listFollowers(submodel: number, activity: number, subject: number): readonly Follower[] {
    return this.silent.size === 0
      ? NO_FOLLOWERS
      : (this.followers.get(toKey({ submodel, activity, subject })) ?? NO_FOLLOWERS);
  }
}

const NO_FOLLOWERS: readonly Follower[] = [];

/** Larger than any model's number of activities or group members. */
const KEY_RADIX = 65_536;

const toKey = ({ submodel, activity, subject }: Follower): number =>
  (submodel * KEY_RADIX + activity) * KEY_RADIX + subject;
