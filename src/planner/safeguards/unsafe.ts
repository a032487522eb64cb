import { designsFor } from "../../architectures/registry.js";
import { doesOneJob, servesEverywhere } from "../../cluster/traits.js";
import { findPartitionRules } from "../../platforms/partitionRules.js";
import { requiresSafeguard } from "../../scenario/prices/safeguardsSchema.js";
import type { Scenario } from "../../scenario/scenario.js";

/** Ends the reason for which an unsafe design is not considered. */
const WAY_OUT = " (--waive fencing accepts that risk)";

/** Whether a design was left out for the given reason because it is unsafe. */
export const isUnsafe = (why: string): boolean => why.endsWith(WAY_OUT);

/** Explains why a design that has all the safeguards it can have must still not be recommended. Returns undefined if it is safe. */
export function explainUnsafe(scenario: Scenario): string | undefined {
  if (!requiresSafeguard(scenario.needs?.safeguards, "fencing")) return undefined;
  const why = explainTwoWriters(scenario) ?? explainTiedVotes(scenario);
  return why && why + WAY_OUT;
}

/** Explains how a complete network partition gives a design two writers. Returns undefined if it cannot. */
export function explainTwoWriters({ spec, state, platform, architecture }: Scenario): string | undefined {
  const { design } = designsFor(architecture);
  const { nodes, quorum, fencing } = spec;
  if (state === "stateless" || nodes === 1 || doesOneJob(design) || design.secondSite) return undefined;
  if (servesEverywhere(design)) return "every site goes on writing in a network partition";
  const ignoresQuorum = quorum?.policy === "none" || quorum?.whenLost === "ignore";
  if (design.majorityDecides)
    return ignoresQuorum && !platform ? "with its quorum ignored, both sides of a partition write" : undefined;
  if (platform) {
    const { oldPrimary, leavesOpen } = findPartitionRules(platform.name, platform.settings, nodes);
    if (design.sharesLoad) return leavesOpen && `${platform.name} ${leavesOpen}`;
    return oldPrimary === "stops" || fencing ? undefined : `on ${platform.name} a node that is cut off can still write`;
  }
  if (design.placesPods) return undefined;
  if (design.sharesLoad)
    return "every node writes, and goes on until it notices a partition: name a platform that prevents it, such as galera";
  const hasMajority = quorum && !ignoresQuorum && !quorum.votequorum?.twoNode && !quorum.votequorum?.lastManStanding;
  const stopsAtOnce = hasMajority && quorum.whenLost === "stop" && quorum.stop.mean === 0;
  return fencing || stopsAtOnce ? undefined : "a node that is cut off can still write after another has taken over";
}

/** Two votes without a third survive no loss, which `check` reports as an error (even-voters). */
function explainTiedVotes({ spec: { nodes, quorum }, platform, architecture }: Scenario): string | undefined {
  const { design } = designsFor(architecture);
  if (nodes !== 2 || quorum?.witness || quorum?.votes || quorum?.tieBreaker !== undefined) return undefined;
  const { twoNode, autoTieBreaker } = quorum?.votequorum ?? {};
  const counts = quorum
    ? ["majority", "votequorum"].includes(quorum.policy) && !twoNode && autoTieBreaker === undefined
    : platform && findPartitionRules(platform.name, platform.settings, nodes).decidedBy === "majority";
  return design.majorityDecides || counts
    ? "two votes survive no failure, and there is no place for a witness"
    : undefined;
}
