// The one rule by which a plan places the coordinators of a platform, such as the members of Patroni's etcd.

import type { Architecture } from "../../../architectures/architecture.js";
import { ELSEWHERE } from "../../../cluster/failureDomains/place.js";
import { range } from "../../../kernel/collections.js";
import { getCoordinatorServers } from "../../../platforms/clusterRules/coordinatorServers.js";
import { type CoordinatorRules, getCoordinatorRules } from "../../../platforms/clusterRules/coordinators.js";
import { resolvePlatformSettings } from "../../../platforms/shared/settings/platformDefaults.js";
import { chooseWitnessKind } from "../../../scenario/safeguards/unprotectedDesign.js";
import { readBlock, type ScenarioFields, type SectionFields } from "../../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";

/** The fewest coordinators that survive the loss of one, and the most that a plan installs. */
const MIN_COORDINATORS = 3;
const MAX_COORDINATORS = 7;

/**
 * Returns the change that places a candidate's coordinators, unless the request does so or they do not belong to the cluster.
 *
 * - They run where the votes of its quorum are: on each node, and on a witness that makes their number odd. They then survive
 *   whatever the quorum survives, so no other layout would meet more targets.
 * - Three or more nodes that need no majority would lose that advantage, and so their coordinators get machines of their own.
 * - So does a single coordinator.
 *
 * @param document the candidate's scenario, with its safeguards.
 */
export function placeCandidateCoordinators(
  context: ParsedPlanRequest,
  architecture: Architecture,
  nodes: number,
  document: ScenarioFields,
): ScenarioFields {
  const { coordinatorsIn: stated, ...platform } = readBlock(document.platform);
  const name = platform.name;
  if (name === undefined) return {};
  // Stated places may name a node that a single server lacks.
  if (nodes === 1 || architecture.secondSite) return stated === undefined ? {} : { platform };
  if (stated !== undefined || context.addsNoSafeguards || context.isInStack) return {};
  const { base, request, needs } = context;
  const { settings } =
    base.platform?.name === name ? base.platform : resolvePlatformSettings(name, {}, request.catalog);
  const rules = getCoordinatorRules(name, settings, nodes);
  if (!rules || !getCoordinatorServers(name, settings)?.belongToCluster) return {};

  const given = readBlock(platform.settings);
  const { witness, device } = readBlock(document.quorum);
  const witnessPlace = String(readBlock(witness ?? device).in ?? ELSEWHERE);
  const mayHaveWitness = (witness ?? device ?? chooseWitnessKind(needs)) !== undefined;
  const needsMajority = nodes === 2 || document.quorum !== undefined || architecture.majorityDecides === true;
  const canShareNodes = rules.count !== 1 && given.oneOnMaster !== false;
  const areOnNodes = canShareNodes && (needsMajority || rules.assumed !== "elsewhere" || !mayHaveWitness);
  const isCountOpen = areOnNodes && !(rules.setting && rules.setting in given);
  const count = isCountOpen ? countVotes(nodes, mayHaveWitness) : (rules.count ?? MIN_COORDINATORS);
  const witnesses = mayHaveWitness && (nodes % 2 === 0 || count > nodes) ? 1 : 0;
  const hosted = areOnNodes ? (mayHaveWitness ? Math.min(nodes, count - witnesses) : count) : 0;
  // Fewer coordinators than nodes are spaced evenly, which spreads them over the failure domains.
  const hosts = range(hosted).map((i) => `node-${Math.floor(((i + 0.5) * nodes) / hosted) + 1}`);
  const others = range(count - hosted).map((i) => (i === 0 ? witnessPlace : ELSEWHERE));
  return { platform: { ...platform, ...stateCount(rules, count, given), coordinatorsIn: [...hosts, ...others] } };
}

/** Counts the nodes of a cluster, with a witness or else without one node if that makes the number odd. */
function countVotes(nodes: number, mayHaveWitness: boolean): number {
  const odd = nodes % 2 === 1 ? nodes : nodes + (mayHaveWitness ? 1 : -1);
  return Math.min(MAX_COORDINATORS, Math.max(MIN_COORDINATORS, odd));
}

const stateCount = (rules: CoordinatorRules, count: number, given: object): SectionFields<"platform"> =>
  rules.setting && rules.count !== count ? { settings: { ...given, [rules.setting]: count } } : {};
