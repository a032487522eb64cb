import { findArchitecture } from "../../architectures/registry.js";
import { type ArchitectureTraits, isMultiSiteArchitecture, runsSingleJob } from "../../cluster/architectureTraits.js";
import {
  countNodesInDomain,
  type RawFailureDomain,
  splitNodesAcrossTwoSites,
} from "../../cluster/failureDomains/sitesSection.js";
import { formatInteger } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { sumBy } from "../../kernel/collections.js";
import { isRecovery } from "../../planner/designs/choices/designFeature.js";
import { getFeatures } from "../../planner/designs/settingLabels.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { capitalize } from "../format/labels.js";
import type { DesignDiagram, DiagramNode } from "../html/reportDocument.js";

type Recommendation = NonNullable<PlanResult["recommendation"]>;

/** Up to this many nodes are drawn one by one. */
const MAX_SINGLE_NODES = 6;
/** Up to this many sites are drawn side by side. */
const MAX_SITES = 3;

/** Builds the diagram of one copy of the recommended design. */
export function buildDesignDiagram(recommendation: Recommendation, services: number): DesignDiagram {
  const { candidate, purchases } = recommendation;
  const isBought = (item: string) => purchases.some((line) => line.item === item);
  const traits = findArchitecture(candidate.architecture)!;
  const domains = recommendation.scenario.sites as readonly RawFailureDomain[] | undefined;
  const safeguards = listSafeguards(recommendation, isBought);
  const storage = candidate.nodes > 1 ? safeguards.find(({ name }) => name === "storage") : undefined;
  const sites = listSites(domains, candidate.nodes, traits);
  const roles = assignRoles(traits, candidate.nodes, sites[0]!.count, Math.ceil(services / candidate.copies));
  let first = 0;
  return {
    kind: "diagram",
    clients: runsSingleJob(traits) ? "One job" : isBought("loadBalancer") ? "Users, through a load balancer" : "Users",
    sites: [
      ...sites.map(({ name, count }) => {
        const active = Math.min(count, Math.max(0, roles.activeCount - first));
        first += count;
        const draw = (label: string, size: number, isActive: boolean): DiagramNode[] =>
          candidate.nodes <= MAX_SINGLE_NODES || size <= 1
            ? Array.from({ length: size }, () => ({ label, isActive }))
            : [{ label: `${formatInteger(size)} × ${label}`, isActive }];
        return { name, nodes: [...draw(roles.active, active, true), ...draw(roles.idle, count - active, false)] };
      }),
      ...listRecoverySites(recommendation),
    ],
    link: storage && `Data protection: ${dropArticle(storage.text)}`,
    supporting: safeguards.filter((one) => one !== storage).map(({ text }) => capitalize(dropArticle(text))),
  };
}

const RECOVERY_SITE_NAMES = {
  cloud: "Cloud",
  "second-site": "Second site",
  region: "Second region",
  zone: "Second zone",
} as const;
const RECOVERY_ROLES = {
  restore: "Backup",
  "pilot-light": "Pilot light",
  "warm-standby": "Warm standby",
  "hot-standby": "Hot standby",
} as const;

/** Draws the place of recovery, if the plan has prepared one. */
const listRecoverySites = ({ candidate }: Recommendation): DesignDiagram["sites"] =>
  getFeatures(candidate)
    .filter(isRecovery)
    .map(({ strategy, place }) => ({
      name: RECOVERY_SITE_NAMES[place],
      nodes: [{ label: RECOVERY_ROLES[strategy], isActive: false }],
    }));

const dropArticle = (phrase: string): string => phrase.replace(/^an? /, "");

/** Lists the outermost failure domains that have nodes. Beyond `MAX_SITES`, the last entry stands for all the rest. */
function listSites(domains: readonly RawFailureDomain[] | undefined, nodes: number, traits: ArchitectureTraits) {
  if (domains === undefined && !isMultiSiteArchitecture(traits)) return [{ name: "One site", count: nodes }];
  const sites = (domains ?? splitNodesAcrossTwoSites(nodes).map((site) => ({ ...site, name: `${site.name} site` })))
    .map((domain) => ({ name: labelDomain(domain), count: countNodesInDomain(domain) }))
    .filter(({ count }) => count > 0);
  if (sites.length <= MAX_SITES) return sites;
  const rest = sites.slice(MAX_SITES - 1);
  return [...sites.slice(0, MAX_SITES - 1), { name: `${rest.length} more`, count: sumBy(rest, ({ count }) => count) }];
}

function labelDomain({ name, kind = "site", inside = [] }: RawFailureDomain): string {
  // The planner's own names end with the kind, and those of users are shown as they are.
  const label = name.endsWith(` ${kind}`) ? capitalize(name) : name;
  return inside.length > 1 ? `${label} (${formatCountWithNoun(inside.length, inside[0]!.kind ?? "site")})` : label;
}

const SECOND_SITE_ROLES = { off: "Powered off", small: "Warm standby", full: "Hot standby" } as const;

/** Returns the labels of the active and the idle nodes, and how many are active. The active ones come first. */
function assignRoles(traits: ArchitectureTraits, nodes: number, firstSiteNodes: number, services: number) {
  const { secondSite, majorityDecides, standbysFollow, failsOver } = traits;
  if (secondSite) return { active: "Active", idle: SECOND_SITE_ROLES[secondSite], activeCount: firstSiteNodes };
  if (majorityDecides) return { active: "Leader", idle: "Follower", activeCount: 1 };
  if (standbysFollow) return { active: "Active", idle: "Standby", activeCount: 1 };
  if (failsOver) return { active: "Active", idle: "Spare", activeCount: services };
  return { active: nodes === 1 || runsSingleJob(traits) ? "Server" : "Active", idle: "", activeCount: nodes };
}

/** Lists the safeguards of the design, or else the witness and backup that it pays for. */
function listSafeguards({ safeguards }: Recommendation, isBought: (item: string) => boolean) {
  const included = safeguards?.included ?? [];
  const has = (kind: string) => included.some(({ name }) => name === kind);
  return [
    ...included,
    ...(!has("fencing") && isBought("witness") ? [{ name: "fencing", text: "a witness" }] : []),
    ...(!has("backup") && isBought("backupStorage") ? [{ name: "backup", text: "a backup" }] : []),
  ];
}
