import { activePassiveArchitecture } from "../../architectures/activePassive.js";
import type { FailureDomainFields } from "../../cluster/failureDomains/sitesSection.js";
import { readTargetsByClass } from "../../objectives/rtoRpoTargets.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { readBlock, type ScenarioFields } from "../../scenario/scenarioFields.js";
import { inferPoolState } from "./gpuPool.js";

/** Infers the fields that a scenario requires but a plan request may omit. */
export const inferOmittedScenarioFields = (document: ScenarioFields): ScenarioOverrides => ({
  ...inferNodeCounts(document),
  ...inferArchitecture(document),
  ...inferCorruption(document),
  ...inferPoolState(document),
});

/** Replication is valid only with a standby, so a placeholder stands for the design that the planner chooses. */
const inferArchitecture = ({ replication, architecture, stack, gpus }: ScenarioFields): ScenarioOverrides =>
  replication !== undefined && (architecture ?? stack ?? gpus) === undefined
    ? { architecture: activePassiveArchitecture.name }
    : {};

/** An RTO or RPO for corruption implies that corruption is modeled. */
function inferCorruption(document: ScenarioFields): ScenarioOverrides {
  const { objectives, needs, ransomware, silentCorruption, corruption = ransomware ?? silentCorruption } = document;
  const targets = [objectives, needs?.objectives].map(readBlock).flatMap(({ rto, rpo }) => [rto, rpo]);
  return corruption === undefined && targets.some((times) => "corruption" in readTargetsByClass(times))
    ? { corruption: "{}" }
    : {};
}

/**
 * Returns placeholders for the node counts, which the planner chooses itself: the total (more than the spares, and at
 * least two if there is a network) and the count per site (by default all at the first). Empty if the document names an
 * architecture, node classes, a stack or GPUs.
 */
function inferNodeCounts(document: ScenarioFields): ScenarioOverrides {
  const { sites, nodes, nodeClasses, architecture, stack, gpus } = document;
  if ([architecture, nodeClasses, stack, gpus].some((value) => value !== undefined)) return {};
  const domains = Array.isArray(sites) ? sites.map(readBlock<FailureDomainFields>) : [];
  const counts = domains
    .flatMap((domain) => (domain.inside === undefined ? (domain.nodes ?? []) : [Number.NaN]))
    .map(Number);
  // An invalid number of spares must not cause an error about nodes that nobody stated.
  const spares = Math.min(MAX_INFERRED_SPARES, Math.floor(Number(document.service?.spares)) || 0);
  const min = Math.max(spares + 1, MULTI_NODE_SECTIONS.some((section) => document[section] !== undefined) ? 2 : 1);
  const total = Number(nodes ?? (counts.length > 0 ? counts.reduce((sum, count) => sum + count) : min));
  const overrides: ScenarioOverrides = nodes === undefined && total > 0 ? { nodes: `${total}` } : {};
  if (counts.length > 0) return overrides;
  return {
    ...overrides,
    ...Object.fromEntries(domains.map((_, i) => [`sites.${i}.nodes`, i === 0 ? `${total}` : "0"])),
  };
}

const MAX_INFERRED_SPARES = 10_000;

/** Sections that require more than one node. */
const MULTI_NODE_SECTIONS = ["network", "quorum", "fencing", "replication"] as const;
