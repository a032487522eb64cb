import type { Cluster } from "../cluster/cluster.js";
import { classNumber, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { isClusterModel } from "../cluster/model.js";
import { DISRUPTION_OF, holdsData, sitesWithNodes } from "../cluster/site/sitesSpec.js";
import { hasRedundantMembers } from "../cluster/work/work.js";
import type { Law } from "../kernel/distributions/law.js";
import { exp } from "../kernel/math/maths.js";
import type { Model } from "../kernel/model.js";
import { findObservations, type Observations } from "../kernel/statistics/observations.js";
import type { OneTime } from "./byClass.js";
import type { Evidence } from "./evidence.js";
import { classesIn } from "./verdict.js";

/** Collects the measured durations that recoveries in a model depend on, for one disruption class or for all. */
export function collectRecoveryEvidence(model: Model, { of, seconds }: OneTime): Evidence {
  if (!isClusterModel(model)) return { observations: [] };
  const { cluster } = model;
  const observations = (of === undefined ? classesIn(model) : [of]).flatMap((one) => [
    ...observeNodeRecovery(cluster, one),
    ...observeSiteRecovery(cluster, one),
    ...observeServiceRecovery(cluster, one),
  ]);
  return { observations, ceiling: of === undefined ? 1 : computeCeiling(cluster, of, seconds) };
}

const observeAll = (distributions: readonly (Law | undefined)[]): Observations[] =>
  distributions.flatMap((one) => findObservations(one));

const listFaults = ({ faults, classOf, originOf }: Cluster, of: DisruptionClass): Cluster["faults"] =>
  faults.filter((_, fault) => classOf[originOf[fault]!] === classNumber(of));

/** Repair time counts only if the service has to wait for the repair. */
function observeNodeRecovery(cluster: Cluster, of: DisruptionClass): Observations[] {
  const { plant, hasSpares } = cluster;
  if (hasRedundantMembers(cluster)) return [];
  return listFaults(cluster, of).flatMap(({ detection, held, takeover, repair, inPlace }) => {
    if (inPlace) return observeAll([detection, repair]);
    if (plant.rebuild) return observeAll([detection, ...Object.values(plant.rebuild)]);
    if (!hasSpares) return observeAll([detection, repair, takeover]);
    if (plant.recovery) return [];
    return [
      ...observeAll([detection, held, takeover]),
      ...findObservations(plant.takeover.manual, 1 - plant.takeover.coverage),
    ];
  });
}

/** Whether disruptions of a class take a whole site out of service, so that the other site has to take over. */
function losesSite(cluster: Cluster, of: DisruptionClass): boolean {
  const { recovery, sites = [] } = cluster.plant;
  if (!recovery) return false;
  if (sitesWithNodes(sites).some(({ kind, fails }) => fails && DISRUPTION_OF[kind] === of)) return true;
  return !hasRedundantMembers(cluster) && listFaults(cluster, of).length > 0;
}

function observeSiteRecovery(cluster: Cluster, of: DisruptionClass): Observations[] {
  if (!losesSite(cluster, of)) return [];
  const { detect, declare, steps, manual } = cluster.plant.recovery!;
  const allWork = steps.reduce((product, { success, rush = success }) => product * rush, 1);
  return [
    ...observeAll([detect, declare, ...steps.map(({ takes }) => takes)]),
    ...findObservations(manual, 1 - allWork),
  ];
}

/** Covers what stops the whole service: disruptions, corruption, storage, and a failure domain that holds everything. */
function observeServiceRecovery({ plant, nodes }: Cluster, of: DisruptionClass): Observations[] {
  const { disruptions = [], storage, sites = [] } = plant;
  return observeAll([
    ...disruptions.flatMap(({ disruption, found, mended }) => (disruption === of ? [found, mended] : [])),
    ...(of === "node" ? [storage?.restore, storage?.head?.repair] : []),
    ...sites.flatMap(({ kind, fails }, domain) =>
      DISRUPTION_OF[kind] === of && holdsData(plant, nodes, domain) ? [fails?.repair, fails?.restart] : [],
    ),
  ]);
}

/**
 * Returns the largest share of recoveries that could be on time whatever the measured durations are, since some fail
 * and wait too long for an operator.
 */
function computeCeiling(cluster: Cluster, of: DisruptionClass, seconds: number): number {
  const { recovery, takeover } = cluster.plant;
  const [success, manual] = losesSite(cluster, of)
    ? [recovery!.steps.reduce((product, step) => product * Math.max(step.success, step.rush ?? 0), 1), recovery!.manual]
    : [takeover.coverage, takeover.manual];
  const failsOver = cluster.hasSpares && listFaults(cluster, of).every(({ inPlace }) => !inPlace);
  if (!failsOver || findObservations(manual).length > 0) return 1;
  return 1 - (1 - success) * exp(-manual.cumulativeHazard(seconds));
}
