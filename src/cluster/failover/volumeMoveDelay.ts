import { sumDistributions } from "../../kernel/distributions/composite/convolution.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type {
  NodeClassSpec,
  PlatformFaultResponseTiming,
  PlatformTimingByNodeLossKind,
  TakeoverSpec,
} from "../clusterSpec.js";
import type { VolumeFailoverSpec } from "./volumeSection.js";

interface TakeoverTimes {
  readonly classes: readonly NodeClassSpec[];
  readonly takeover: TakeoverSpec;
  readonly byPlatform?: PlatformTimingByNodeLossKind | undefined;
}

/**
 * Returns a function that extends a failover time by the time to move the volume and replay its log, if there is a
 * volume.
 */
export const createVolumeMoveDelayAdder =
  (volume: VolumeFailoverSpec | undefined) =>
  (failover: Distribution): Distribution =>
    volume ? sumDistributions([failover, volume.detach, volume.attach, volume.replay]) : failover;

/** Extends the scenario's and the platform's takeover times by the time to move the volume and replay its log. */
export function addVolumeMoveToFailoverTimes({
  classes,
  takeover,
  byPlatform,
  volume,
}: TakeoverTimes & { readonly volume?: VolumeFailoverSpec | undefined }): TakeoverTimes {
  if (!volume) return { classes, takeover, byPlatform };
  const addDelay = createVolumeMoveDelayAdder(volume);
  // Manual recovery is left unchanged: the platform does not start it, and the takeover is still to come.
  const extend = (distribution: Distribution) =>
    distribution === takeover.manual ? distribution : addDelay(distribution);
  const extendIncidents = <M extends PlatformFaultResponseTiming>(response: M): M => ({
    ...response,
    incidents: response.incidents?.map((incident) => ({ ...incident, recovery: extend(incident.recovery) })),
  });
  const { hostLoss, stop } = byPlatform ?? {};
  return {
    classes: classes.map((kind) => ({ ...kind, modes: kind.modes.map(extendIncidents) })),
    takeover: { ...takeover, law: addDelay(takeover.law) },
    byPlatform: { hostLoss: hostLoss && extendIncidents(hostLoss), stop: stop && extendIncidents(stop) },
  };
}
