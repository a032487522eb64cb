import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { runsSingleJob, servesFromAllSites } from "../../cluster/architectureTraits.js";
import { stopsAtOnce } from "../../cluster/quorum/quorumSpec.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../resolvedScenarioTypes.js";

/** How a complete network partition gives a design two writers. */
export interface SplitBrainRisk {
  readonly why: string;
  /** True if the usual safeguards would prevent it. */
  readonly isPreventable: boolean;
}

/** Why a cluster in which every node writes needs more than a quorum and fencing. */
export const EVERY_NODE_WRITES =
  "every node accepts writes until it detects a partition, unless a platform such as galera prevents that";

const inherent = (why: string): SplitBrainRisk => ({ why, isPreventable: false });

/** Returns how a design can have split brain; undefined if it cannot, or has no data. */
export function findSplitBrainRisk({
  spec,
  state,
  platform,
  architecture,
}: Pick<Scenario, "spec" | "state" | "platform" | "architecture">): SplitBrainRisk | undefined {
  const { design } = createArchitectureTraitsLookup(architecture);
  const { nodes, quorum, fencing } = spec;
  if (state === "stateless" || nodes === 1 || runsSingleJob(design) || design.secondSite) return undefined;
  if (servesFromAllSites(design)) return inherent("every site keeps accepting writes in a network partition");
  const ignoresQuorum = quorum?.policy === "none" || quorum?.whenLost === "ignore";
  if (platform) {
    const { oldPrimary, limitation, hasConfigurableQuorum, singleWriterSettings } = getPartitionServingRules(
      platform.name,
      platform.settings,
      nodes,
    );
    const name = formatPlatformName(platform.name);
    if (design.sharesLoad) return limitation === undefined ? undefined : inherent(`${name} ${limitation}`);
    const why = `on ${name}, a partitioned node can still accept writes`;
    // The members of a quorum are never fenced.
    if (design.majorityDecides) return oldPrimary === "stops" ? undefined : inherent(why);
    const stops = oldPrimary === "stops" && !(hasConfigurableQuorum && quorum && !stopsAtOnce(quorum));
    if (stops || fencing) return undefined;
    return { why, isPreventable: !design.placesPods || singleWriterSettings !== undefined };
  }
  if (design.majorityDecides)
    return ignoresQuorum
      ? inherent("it ignores quorum, so both sides of a network partition accept writes")
      : undefined;
  if (design.placesPods || quorum?.commits) return undefined;
  // Several writers on shared storage would need a lock manager, which is not modeled.
  if (design.sharesLoad) return { why: EVERY_NODE_WRITES, isPreventable: !spec.storage && !ignoresQuorum };
  if (fencing || (quorum && stopsAtOnce(quorum))) return undefined;
  return { why: "a partitioned node can still accept writes after a failover", isPreventable: true };
}
