import { FIBRE } from "../../../cluster/replication/line.js";
import type { WrittenReplication } from "../../../cluster/replication/replicationSchema.js";
import { keepsCopies, spansSites, type Traits } from "../../../cluster/traits.js";
import type { Document } from "../../document.js";
import type { Asked } from "../../question.js";
import type { Placement } from "./places.js";
import { AS_IT_IS, type Varied, type Way } from "./way.js";

export const howCopied: Varied = {
  varies: "how data gets to those that take over: shared storage, a synchronous copy, one that lags",
  costs: "`dataStorage`, `crossZoneTraffic`, `crossRegionTraffic`",
  keptBy: "`sites.writeWithin`",
};

/**
 * Replication modes, safest first. Multi-site designs do not distinguish semi-sync from sync, since the other site
 * takes over only when told to.
 */
const MODES = { sync: "synchronous copy", "semi-sync": "semi-synchronous copy", async: "copy that lags" } as const;

/**
 * Lists the ways in which data reaches a standby: shared storage if the nodes are close together, or synchronous or
 * asynchronous replication. Returns null if the design supports none for this placement.
 */
export function copies({ document, base }: Asked, design: Traits, placement: Placement): readonly Way[] | null {
  const { distance: metres } = placement;
  const written = document.replication as WrittenReplication | undefined;
  const without: Way = written ? { words: null, changes: { replication: undefined } } : AS_IT_IS;
  if (base.state === "stateless") return [without];
  if (design.majorityDecides) return [{ ...without, roundTrip: metres && 2 * metres * FIBRE }];
  if (!keepsCopies(design)) return placement.isFar ? null : [without];
  if (!written && !placement.isFar) return [AS_IT_IS];
  const { distance = metres && `${metres / 1000}km`, line, writeWithin = withinAsked(document) } = written ?? {};
  // Within one failure domain the replica is close, however far away the other domains are.
  const away = placement.places === 1 ? {} : { distance, line };
  // The zones of a region are close enough for synchronous replication.
  const isOpen = (mode: string): boolean =>
    placement.isSpread && !written ? mode === "sync" : mode !== "semi-sync" || !spansSites(design);
  const modes = Object.entries(MODES).filter(([mode]) => isOpen(mode));
  return modes.map(([mode, words]) => {
    const usual = written?.mode === mode ? written : { mode, ...(mode !== "async" && { writeWithin }) };
    return { words, changes: { replication: { ...usual, distance: undefined, line: undefined, ...away } } };
  });
}

/** Returns the raw value of `needs.sites.writeWithin`: how long a write may wait for another site. */
function withinAsked({ needs }: Document): unknown {
  const { sites } = (needs ?? {}) as { readonly sites?: { readonly writeWithin?: unknown } };
  return sites?.writeWithin;
}
