import type { NetworkSpec } from "../../network/networkSpec.js";
import { section, type Warning } from "../../section.js";
import { domainsAround, type SitesSpec } from "../../site/sitesSpec.js";
import type { QuorumSpec } from "../quorumSpec.js";
import { quorumFindings } from "./quorumChecks.js";
import { quorumOf } from "./quorumOf.js";
import { quorum as schema } from "./quorumSchema.js";

type Whole = {
  readonly nodes: number;
  readonly network?: NetworkSpec | undefined;
  readonly quorum?: QuorumSpec | undefined;
  readonly fencing?: object | undefined;
  readonly sites?: SitesSpec | undefined;
};

/** The `quorum:` section of a scenario, which says which nodes may keep serving in a partition. */
export const quorum = section({
  schema,
  reads: ["network", "sites", "nodes", "nodeClasses", "architecture"],
  spec: quorumOf,
  findings: quorumFindings,
  /** Warns about configurations in which two groups can both serve, or none can. */
  warnings(spec: Whole, { design, onPlatform }) {
    const { network, quorum, fencing, sites = [] } = spec;
    const { policy = "none", votequorum } = quorum ?? {};
    const counts = design.majorityDecides || (policy !== "none" && !votequorum?.twoNode);
    const found: Warning[] = [];
    if (network && spec.nodes === 2 && !quorum?.witness && !fencing && !counts && !onPlatform) {
      const text =
        "two nodes without witness or fencing: when they do not reach one another, both serve (quorum:, fencing:)";
      found.push({ code: "two-nodes-alone", text });
    }
    if (network && votequorum?.lastManStanding && !fencing) {
      const text =
        "lastManStanding without fencing: nodes cut off one by one may find a majority of the votes they remember, beside the last man";
      found.push({ code: "last-man-not-alone", text });
    }
    const rack = quorum?.witness?.rack;
    if (network && rack !== undefined && network.racks[rack]!.nodes > 0) {
      const text = `the witness stands in rack ${network.racks[rack]!.name}: it is lost together with the nodes there`;
      found.push({ code: "witness-shares-fate", text });
    }
    const fate = quorum?.witness?.domain;
    const shared =
      fate === undefined ? undefined : domainsAround(sites, fate).find(({ fails, first, end }) => fails && first < end);
    if (shared) {
      const text = `the witness stands in ${shared.kind} ${shared.name}: it is lost together with the nodes there`;
      found.push({ code: "witness-shares-fate", text });
    }
    const votes = (quorum?.votes?.reduce((sum, v) => sum + v, 0) ?? spec.nodes) + (quorum?.witness?.votes ?? 0);
    const breaksTies = quorum?.tieBreaker !== undefined || votequorum?.autoTieBreaker !== undefined;
    const follow = policy === "dynamic" || policy === "autopilot";
    if (counts && !follow && votes % 2 === 0 && !breaksTies) {
      const text = `${votes} votes are an even number: two halves have no quorum, and one vote fewer survives as many losses`;
      found.push({ code: "even-votes", text });
    }
    return found;
  },
  delays: ({ quorum }: Whole) => [
    ...(quorum?.witness ? [quorum.witness.repair] : []),
    ...(quorum?.autopilot ? [quorum.autopilot.stable] : []),
  ],
  lives: ({ quorum }: Whole) => (quorum?.witness ? [quorum.witness.life] : []),
});
