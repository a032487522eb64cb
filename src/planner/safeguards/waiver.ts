import type { Obstacle } from "../../results/plan.js";
import { requiresSafeguard } from "../../scenario/prices/safeguardsSchema.js";
import { candidatesFor, type Unfit } from "../candidates/candidates.js";
import { nameOf } from "../candidates/names.js";
import { cheapest } from "../candidates/search.js";
import type { Terms } from "../evaluation/judge.js";
import { newGauge } from "../evaluation/measure.js";
import type { Asked } from "../question.js";
import { shortlist } from "../selection/shortlist.js";
import { settingsOpen } from "../settings/bettered.js";
import { findRequiredSafeguards } from "./policy.js";
import { isUnsafe } from "./unsafe.js";

/**
 * Finds the design that would meet the requirements if fencing were waived. It searches only if a constraint rules out
 * a witness or a design, because a waiver is bad advice for an objective that is merely tight.
 */
export function findWaiver(asked: Asked, unfit: readonly Unfit[], terms: Terms): Pick<Obstacle, "waiver"> {
  const required = findRequiredSafeguards(asked);
  const isConstrained = asked.needs.sites?.third === false || unfit.some(({ why }) => isUnsafe(why));
  if (!requiresSafeguard(required, "fencing") || !isConstrained) return {};
  const safeguards = { ...required, waive: [...(required?.waive ?? []), "fencing" as const] };
  const waived = { ...asked, needs: { ...asked.needs, safeguards } };
  const { candidates, level } = shortlist(candidatesFor(waived).candidates, terms, () => {});
  const market = { candidates, gauge: newGauge(level), asked: settingsOpen(waived) };
  const found = cheapest(market, terms, "thorough")?.candidate;
  if (!found) return {};
  const text = `--waive fencing, with ${nameOf(found)}: a network partition can then make two writers`;
  return { waiver: { safeguard: "fencing", to: found.id, text } };
}
