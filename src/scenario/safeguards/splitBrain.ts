import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { runsSingleJob, servesFromAllSites } from "../../cluster/architectureTraits.js";
import { stopsAtOnce } from "../../cluster/quorum/quorumSpec.js";
import { getPartitionServingRules } from "../../platforms/partitionServingRules.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../resolvedScenarioTypes.js";

/** Explains how a complete network partition gives a design two writers. Returns undefined if it cannot. */
export function explainHowSplitBrainOccurs({ spec, state, platform, architecture }: Scenario): string | undefined {
  const { design } = createArchitectureTraitsLookup(architecture);
  const { nodes, quorum, fencing } = spec;
  if (state === "stateless" || nodes === 1 || runsSingleJob(design) || design.secondSite) return undefined;
  if (servesFromAllSites(design)) return "every site keeps accepting writes in a network partition";
  const ignoresQuorum = quorum?.policy === "none" || quorum?.whenLost === "ignore";
  if (design.majorityDecides)
    return ignoresQuorum && !platform
      ? "it ignores quorum, so both sides of a network partition accept writes"
      : undefined;
  if (platform) {
    const { oldPrimary, limitation, hasConfigurableQuorum } = getPartitionServingRules(
      platform.name,
      platform.settings,
      nodes,
    );
    if (design.sharesLoad) return limitation && `${formatPlatformName(platform.name)} ${limitation}`;
    const stops = oldPrimary === "stops" && !(hasConfigurableQuorum && quorum && !stopsAtOnce(quorum));
    return stops || fencing
      ? undefined
      : `on ${formatPlatformName(platform.name)}, a partitioned node can still accept writes`;
  }
  if (design.placesPods) return undefined;
  if (design.sharesLoad)
    return "every node accepts writes until it detects a partition, unless a platform such as galera prevents that";
  if (fencing || (quorum && stopsAtOnce(quorum))) return undefined;
  return "a partitioned node can still accept writes after a failover";
}
