/** When a platform treats the loss of many nodes as a network fault and stops evicting their work. */
export interface MassEvictionGuardSpec {
  /** The number of a zone's nodes that may be lost without affecting evictions, whatever their share. */
  readonly always: number;
  /** Evictions from a zone stop once this fraction of its nodes, in (0, 1], is lost, unless all of them are. */
  readonly share: number;
  /** In zones with more nodes than this, evictions slow down instead of stopping. */
  readonly largest: number;
  /**
   * The seconds between evictions of two nodes in a zone, also if all are lost. `slowPause` applies when evictions slow
   * down.
   */
  readonly pause: number;
  readonly slowPause: number;
}

interface Zone {
  readonly size: number;
  readonly lost: number;
}

/** Returns whether work may be evicted from the lost nodes of a zone. */
export const mayEvictFromZone = (rule: MassEvictionGuardSpec, zone: Zone): boolean =>
  zone.size > rule.largest || !isZoneMostlyDown(rule, zone);

/** Returns whether so many of a zone's nodes are lost, but not all, that the network may be at fault. */
export const isZoneMostlyDown = ({ always, share }: MassEvictionGuardSpec, { size, lost }: Zone): boolean =>
  lost > always && lost >= share * size && lost < size;
