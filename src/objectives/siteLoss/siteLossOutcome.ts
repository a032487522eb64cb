import type {
  LostPlace,
  NewServers,
  RecoveryPlace,
  RecoveryStrategy,
} from "../../cluster/siteRecovery/recoveryStrategy.js";

/** A recovery strategy, or a design that carries on at its other sites. */
type DisasterRecoveryStrategy = RecoveryStrategy | "stretched" | "multi-site";

/** A stated link on which the copy at the other site falls behind. */
export interface SlowLink {
  readonly bitsPerSecond: number;
  readonly averageBitsPerSecond: number;
  /** The seconds that it adds to the data loss; null if the copy never catches up. */
  readonly delay: number | null;
}

/** What happens to a design when a place is gone for good, with its data. */
export interface SiteLossOutcome {
  readonly lostPlace: LostPlace;
  readonly strategy: DisasterRecoveryStrategy;
  /** Where the service comes back; null if it does not. */
  readonly place: RecoveryPlace | null;
  /** The servers that the service waits for if no place is prepared, with the mean wait in seconds. */
  readonly newServers?: Omit<NewServers, "leadTime"> & { readonly meanTime: number };
  /** True if no operator has to decide. */
  readonly isAutomatic: boolean;
  /** True if nodes at other places keep the data but cannot carry on, so that only `strategy` helps. */
  readonly survivorsStop?: boolean;
  /** True if it relies on a witness that the scenario does not place. */
  readonly assumesThirdSite?: boolean;
  readonly slowLink?: SlowLink;
  /** The share of losses that `recoveryTime` and the lag of a replica cover. */
  readonly share: number;
  /** The seconds until the service is back, and the seconds of writes that are lost. Null if the data is gone. */
  readonly recoveryTime: number | null;
  readonly dataLoss: number | null;
  /** The mean seconds of writes that are lost, which is what a total prices. Null if the data is gone. */
  readonly meanDataLoss: number | null;
  /** Equally likely lengths of the outage, shortest first. If the data is gone, they end when empty servers run. */
  readonly outages: Float64Array;
  /** The mean time of each step, if the service comes back. */
  readonly steps?: readonly { readonly name: string; readonly seconds: number }[];
}

/** Says where a service without a prepared place is restored: "on new hardware". */
export function describeNewServers({
  newServers,
  lostPlace,
}: Pick<SiteLossOutcome, "newServers" | "lostPlace">): string {
  if (!newServers) return `in another ${lostPlace}`;
  return {
    cloud: "in a cloud that is set up on the day",
    region: "in a region that is set up on the day",
    hardware: "on new hardware",
    unknown: "on new servers",
  }[newServers.from ?? "unknown"];
}
