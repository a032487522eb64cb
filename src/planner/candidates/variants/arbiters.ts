import type { Traits } from "../../../cluster/traits.js";
import { splitEvenly } from "../../../kernel/collections.js";
import { requiresSafeguard } from "../../../scenario/prices/safeguardsSchema.js";
import type { Document } from "../../document.js";
import type { Asked } from "../../question.js";
import { findRequiredSafeguards } from "../../safeguards/policy.js";
import { AS_IT_IS, type Varied, type Way } from "./way.js";

export const whoDecides: Varied = {
  varies: "who decides when nodes or sites do not hear each other: a witness, a third site, fencing, a person",
  costs: "`witness`",
  keptBy: "`sites.third`, `constraints.automaticSiteFailover`",
};

interface Rack {
  readonly name: string;
  readonly nodes: number;
}

/**
 * Lists the ways to arbitrate between two partitioned nodes, if the scenario models a network but specifies neither
 * quorum nor fencing. Nodes are spread over the available racks. Between two sites, either an operator or a witness at
 * a third site decides.
 */
export function arbiters(asked: Asked, design: Traits, nodes: number): readonly Way[] {
  const { document, needs } = asked;
  const { third } = needs.sites ?? {};
  const { automaticSiteFailover, cloud } = needs.constraints ?? {};
  if (design.secondSite && third && automaticSiteFailover !== false) {
    const recovery = { ...(document.recovery as Document | undefined), declare: "automatic", thirdSite: true };
    return [AS_IT_IS, { words: "a vote at a third site", changes: { recovery } }];
  }
  const alone = { network: undefined, quorum: undefined, fencing: undefined };
  if (nodes === 1) return [{ words: null, changes: alone }];
  if (document.network === undefined) return [AS_IT_IS];
  const network = spread(document.network as Document, nodes);
  const isOpen = document.quorum === undefined && document.fencing === undefined;
  if (!isOpen || nodes !== 2) return [{ words: null, changes: { network } }];
  const witness = { policy: "majority", witness: { kind: cloud === false ? "node" : "cloud" } };
  const mustDecide = requiresSafeguard(findRequiredSafeguards(asked), "fencing");
  return [
    ...(mustDecide ? [] : [{ words: null, changes: { network } }]),
    ...(third === false ? [] : [{ words: "a witness", changes: { network, quorum: witness } }]),
    ...(mustDecide && design.majorityDecides ? [] : [{ words: "fencing", changes: { network, fencing: {} } }]),
  ];
}

/** Returns the network with the nodes spread as evenly as possible over its racks. */
function spread(network: Document, nodes: number): Document {
  const racks = network.racks as readonly Rack[] | undefined;
  const filled = racks?.map((rack, i) => ({ ...rack, nodes: splitEvenly(nodes, racks.length, i) }));
  return filled ? { ...network, racks: filled } : network;
}
