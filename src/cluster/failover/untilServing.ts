import { inTurn } from "../../kernel/distributions/composite/sum.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { ByPlatform, Met, NodeClassSpec, TakeoverSpec } from "../spec.js";
import type { VolumeSpec } from "./volumeSection.js";

interface Taking {
  readonly classes: readonly NodeClassSpec[];
  readonly takeover: TakeoverSpec;
  readonly byPlatform?: ByPlatform | undefined;
}

/** Returns a function that extends a failover time by the time to move the volume and replay its log, if there is a volume. */
export const afterVolumeMoves =
  (volume: VolumeSpec | undefined) =>
  (failover: Law): Law =>
    volume ? inTurn([failover, volume.detach, volume.attach, volume.replay]) : failover;

/** Extends the scenario's and the platform's takeover times by the time to move the volume and replay its log. */
export function untilServing({
  classes,
  takeover,
  byPlatform,
  volume,
}: Taking & { readonly volume?: VolumeSpec | undefined }): Taking {
  if (!volume) return { classes, takeover, byPlatform };
  const then = afterVolumeMoves(volume);
  // Manual recovery is left unchanged: the platform does not start it, and the takeover is still to come.
  const after = (law: Law) => (law === takeover.manual ? law : then(law));
  const moved = <M extends Met>(met: M): M => ({
    ...met,
    incidents: met.incidents?.map((incident) => ({ ...incident, recovery: after(incident.recovery) })),
  });
  const { hostLoss, stop } = byPlatform ?? {};
  return {
    classes: classes.map((kind) => ({ ...kind, modes: kind.modes.map(moved) })),
    takeover: { ...takeover, law: then(takeover.law) },
    byPlatform: { hostLoss: hostLoss && moved(hostLoss), stop: stop && moved(stop) },
  };
}
