import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { PARTITION_CAUSE } from "../../../study/forecast/clusterForecast.js";
import { shortenOutage } from "../../../study/siteLoss/shortenOutages.js";
import type { Standby } from "../../../study/siteLoss/standby.js";
import type {
  ExternalOutageProfile,
  ExternalOutagesUnderPractices,
} from "../../request/environment/externalOutageProfile.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { sumExternalOutages } from "./computeExternalOutages.js";

const shortenedSets = memoize(
  (_: ExternalOutagesUnderPractices) => new Map<string, ExternalOutagesUnderPractices>(),
  new WeakMap(),
);

/** Returns the outages from outside a cluster, given a standby that ends the long ones. */
export function shortenExternalOutages(
  context: ParsedPlanRequest,
  set: ExternalOutagesUnderPractices,
  standby: Standby | undefined,
  key = JSON.stringify(standby),
): ExternalOutagesUnderPractices {
  if (!standby) return set;
  return getOrCompute(shortenedSets(set), key, () => {
    const simulated = set.outages.filter(({ cause }) => cause === PARTITION_CAUSE);
    const own = set.outages.filter((outage) => !simulated.includes(outage));
    const disruptions = own.map(({ disruption }) => shortenOutage(disruption, standby));
    return { ...set, ...sumExternalOutages(context, disruptions, simulated) };
  });
}

const shortenedProfiles = memoize(
  (_: ExternalOutageProfile) => new Map<string, ExternalOutageProfile>(),
  new WeakMap(),
);

/** Does the same under every combination of practices. */
export function shortenOutageProfile(
  context: ParsedPlanRequest,
  profile: ExternalOutageProfile,
  standby: Standby | undefined,
): ExternalOutageProfile {
  if (!standby) return profile;
  const key = JSON.stringify(standby);
  return getOrCompute(shortenedProfiles(profile), key, () => {
    const shorten = (set: ExternalOutagesUnderPractices) => shortenExternalOutages(context, set, standby, key);
    const { name, adopted, all, efficient } = profile;
    return { name, adopted: shorten(adopted), all: all.map(shorten), efficient: efficient.map(shorten) };
  });
}
