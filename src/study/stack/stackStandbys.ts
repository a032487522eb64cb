import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { Scenario, ServiceStackSpec } from "../../scenario/resolvedScenarioTypes.js";
import { isAssessed } from "../forecast/stackForecast.js";
import { coverLostPlace, moveInLongOutages } from "../siteLoss/addStandby.js";
import { findStandby, type Standby } from "../siteLoss/standby.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { listPlacesHolding } from "./stackSiteLoss.js";

/**
 * Returns the scenario of a stack whose services use their places of recovery in long outages, as a cluster does.
 * @param survived the place whose loss is planned for apart from this scenario. It decides how far away the standbys are.
 */
export function addStackStandbys(query: ServiceStackWithDesigns, survived?: LostPlace): Scenario {
  const { scenario, clusters } = query;
  const standbys = listNeededStandbys(query, survived);
  if (standbys.length === 0) return scenario;
  const coversLoss = clusters.some((cluster) => cluster?.scenario.objectives.lostPlaces?.length);
  return moveInLongOutages(coversLoss ? coverLostPlace(scenario) : scenario, standbys);
}

/** Lists the standby of each needed service that stops with the site. It is empty unless they can all move. */
function listNeededStandbys(query: ServiceStackWithDesigns, survived: LostPlace | undefined): Standby[] {
  const standbys: Standby[] = [];
  for (const member of findNeededMembers(query.stack)) {
    const cluster = query.clusters[member];
    const standby = cluster && findStandby(cluster, survived);
    if (standby) standbys.push(standby);
    else if (listPlacesHolding(query, member, "region").length > 0) return [];
  }
  // Restores wait for each other, which only the plan for a whole site models.
  const restores = standbys.filter(({ phases }) => phases.steps.some(({ name }) => name === "restore"));
  return restores.length > 1 ? [] : standbys;
}

/** Returns the services that users see or that have targets of their own, and all whose outage can take one of them down. */
function findNeededMembers({ members, services, seen }: ServiceStackSpec): Set<number> {
  const needed = new Set([...seen, ...[...members.keys()].filter((member) => isAssessed(members[member]))]);
  for (const member of needed)
    for (const { of, hard, takesDown } of services[member])
      if (hard || takesDown > 0) for (const other of of) needed.add(other);
  return needed;
}
