import { type FailureDomainList, listEnclosingDomains } from "../../failureDomains/failureDomainSpec.js";
import type { NetworkSpec } from "../../network/networkSpec.js";
import { defineScenarioSection, type ScenarioWarning } from "../../scenarioSection.js";
import type { QuorumSpec } from "../quorumSpec.js";
import { buildQuorumSpec } from "./buildQuorumSpec.js";
import { quorumSchema as schema } from "./quorumSchema.js";
import { validateQuorumSection } from "./quorumValidation.js";

type SpecFields = {
  readonly nodes: number;
  readonly network?: NetworkSpec | undefined;
  readonly quorum?: QuorumSpec | undefined;
  readonly fencing?: object | undefined;
  readonly sites?: FailureDomainList | undefined;
};

/** The `quorum:` section of a scenario, which says which nodes may keep serving in a partition. */
export const quorumSection = defineScenarioSection({
  schema,
  reads: ["network", "sites", "nodes", "nodeClasses", "architecture"],
  spec: buildQuorumSpec,
  findings: validateQuorumSection,
  /** Warns about configurations in which two groups can both serve, or none can. */
  warnings(spec: SpecFields, { design, onPlatform }) {
    const { network, quorum, fencing, sites = [] } = spec;
    const { policy = "none", votequorum } = quorum ?? {};
    const needsMajority = design.majorityDecides || (policy !== "none" && !votequorum?.twoNode);
    const warnings: ScenarioWarning[] = [];
    if (network && spec.nodes === 2 && !quorum?.witness && !fencing && !needsMajority && !onPlatform) {
      const text =
        "two nodes without witness or fencing: when they do not reach one another, both serve (quorum:, fencing:)";
      warnings.push({ code: "two-nodes-alone", text });
    }
    if (network && votequorum?.lastManStanding && !fencing) {
      const text =
        "lastManStanding without fencing: nodes cut off one by one may find a majority of the votes they remember, beside the last man";
      warnings.push({ code: "last-man-not-alone", text });
    }
    const rack = quorum?.witness?.rack;
    if (network && rack !== undefined && network.racks[rack]!.nodes > 0) {
      const text = `the witness stands in rack ${network.racks[rack]!.name}: it is lost together with the nodes there`;
      warnings.push({ code: "witness-shares-fate", text });
    }
    const witnessDomain = quorum?.witness?.domain;
    const shared =
      witnessDomain === undefined
        ? undefined
        : listEnclosingDomains(sites, witnessDomain).find(({ fails, first, end }) => fails && first < end);
    if (shared) {
      const text = `the witness stands in ${shared.kind} ${shared.name}: it is lost together with the nodes there`;
      warnings.push({ code: "witness-shares-fate", text });
    }
    const votes = (quorum?.votes?.reduce((sum, v) => sum + v, 0) ?? spec.nodes) + (quorum?.witness?.votes ?? 0);
    const breaksTies = quorum?.tieBreaker !== undefined || votequorum?.autoTieBreaker !== undefined;
    const isDynamic = policy === "dynamic" || policy === "autopilot";
    if (needsMajority && !isDynamic && votes % 2 === 0 && !breaksTies) {
      const text = `${votes} votes are an even number: two halves have no quorum, and one vote fewer survives as many losses`;
      warnings.push({ code: "even-votes", text });
    }
    return warnings;
  },
  delays: ({ quorum }: SpecFields) => [
    ...(quorum?.witness ? [quorum.witness.repair] : []),
    ...(quorum?.autopilot ? [quorum.autopilot.stable] : []),
  ],
  lifetimes: ({ quorum }: SpecFields) => (quorum?.witness ? [quorum.witness.life] : []),
});
