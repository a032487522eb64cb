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

/** When a write counts, from the safest. Sites do not tell the second from the first: what is there takes over when it is told to. */
const MODES = { sync: "synchronous copy", "semi-sync": "semi-synchronous copy", async: "copy that lags" } as const;

/**
 * How the data gets to where it is taken over: over storage that all nodes share, as long as they stand close together, or by a copy,
 * which writes wait for or not. Null where a design has no way to.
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
  // Beside one another the copy is near, however far the other places are.
  const away = placement.places === 1 ? {} : { distance, line };
  // The zones of a region are near enough for every write to wait for its replica.
  const isOpen = (mode: string): boolean =>
    placement.isSpread && !written ? mode === "sync" : mode !== "semi-sync" || !spansSites(design);
  const modes = Object.entries(MODES).filter(([mode]) => isOpen(mode));
  return modes.map(([mode, words]) => {
    const usual = written?.mode === mode ? written : { mode, ...(mode !== "async" && { writeWithin }) };
    return { words, changes: { replication: { ...usual, distance: undefined, line: undefined, ...away } } };
  });
}

/** How long the needs let a write wait for another site, as it is written. */
function withinAsked({ needs }: Document): unknown {
  const { sites } = (needs ?? {}) as { readonly sites?: { readonly writeWithin?: unknown } };
  return sites?.writeWithin;
}
