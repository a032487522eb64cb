import { findCleanRestoreSource, findRestoreSourceAfterLoss, maxBackupAge } from "../../cluster/backupSchedule.js";
import { formatDuration } from "../../input/units/duration.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { ObjectiveRow, RpoResult } from "../../objectives/objectiveResultSchemas.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { listObjectiveRows } from "../../objectives/registry.js";
import { NO_DATA_TO_LOSE } from "../../objectives/rpo.js";
import type { RtoRpoTarget } from "../../objectives/rtoRpoTargets.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import type { RtoRpoComplianceTarget } from "../../objectives/verdict.js";
import { coversEnvironment } from "../../scenario/environment/scope.js";
import type { StoredData } from "../../scenario/resolvedScenarioTypes.js";
import { isRecoveryTarget } from "../assessment/judgeInScope.js";
import { evaluateRpo } from "../dataLoss/evaluateRpo.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { findPartitionedCluster, type ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";
import { estimateClusterMetrics } from "./clusterEstimate.js";
import {
  findPlaceToSurvive,
  judgeRpoAfterSiteLoss,
  replaceVerdict,
  type SiteLossVerdict,
  withSiteLossVerdict,
} from "./stackSiteLoss.js";

/** The verdict on an RPO in a stack. */
export interface StackRpoVerdict {
  /** One row for each class of disruption that the RPO names, or else one. */
  readonly rows: readonly ObjectiveRow[];
  /** The lowest share of incidents, or of years, in which it is met. */
  readonly compliance: number;
  /** Present for a cluster. */
  readonly rpo?: RpoResult;
  /** Present if the loss of a place keeps it from being met. */
  readonly siteLoss?: SiteLossVerdict | undefined;
}

const NO_RPO: StackRpoVerdict = { rows: [], compliance: 1 };

/**
 * Judges the RPO of one service of a stack. The RPO of the whole stack belongs to each of its stores, so it gets a row of
 * its own only if there is none.
 * @param member the index of the service, or a negative number for the whole stack.
 * @param onlyVerdict true to skip the distribution of the data lost.
 */
export function judgeStackRpo(
  query: ServiceStackWithDesigns,
  member: number,
  objectives: Objectives,
  onlyVerdict = false,
): StackRpoVerdict {
  if (objectives.rpo === undefined) return NO_RPO;
  const { scenario, stack, clusters } = query;
  const isCovered = coversEnvironment(objectives, scenario.environment.scope);
  const cluster = (isCovered && findPartitionedCluster(query, member)) || clusters[member];
  if (cluster) {
    const key = JSON.stringify([objectives.rpo, objectives.compliance, onlyVerdict]);
    const local = getOrCompute(getKnownVerdicts(cluster), key, () => judgeCluster(cluster, objectives, onlyVerdict));
    return addSiteLoss(local, objectives, (time) => judgeRpoAfterSiteLoss(query, member, time));
  }
  const store = stack.members[member]?.store;
  if (store) {
    const place = findPlaceToSurvive(query);
    return addSiteLoss(
      judgeEachClass(objectives, (time) => judgeStore(store, time)),
      objectives,
      ({ of, seconds }) =>
        place && !of
          ? { place, ...judgeStore(store, { of: place === "region" ? place : "zone", seconds }) }
          : undefined,
    );
  }
  if (stack.members.some((service) => service.objectives?.rpo !== undefined)) return NO_RPO;
  const isStateless = stack.members.every(
    ({ own }) => own === null || own.kind === "cluster" || (own.kind === "external" && own.isEnvironment),
  );
  return judgeEachClass(objectives, () =>
    isStateless
      ? { got: NO_DATA_TO_LOSE, verdict: "met" }
      : { got: "no service is known to store data; give each one that does a backup", verdict: "undecided" },
  );
}

/** Adds the verdicts for the loss of a place. A target of its class has no other incidents to be inconclusive about. */
function addSiteLoss(
  local: StackRpoVerdict,
  { rpo }: Objectives,
  judge: (time: RtoRpoTarget) => SiteLossVerdict | undefined,
): StackRpoVerdict {
  const losses = new Map(listRtoRpoTargets(rpo).map((time) => [nameRow(time), judge(time)]));
  if ([...losses.values()].every((loss) => !loss)) return local;
  const rows = local.rows.map((row) => {
    const loss = losses.get(row.name);
    return loss && row.name !== "rpo" && row.verdict === "undecided"
      ? replaceVerdict(row, loss)
      : withSiteLossVerdict(row, loss);
  });
  const find = (worst: SiteLossVerdict["verdict"]) => [...losses.values()].find((loss) => loss?.verdict === worst);
  const siteLoss = find("missed") ?? find("undecided");
  return { ...local, rows, siteLoss, compliance: siteLoss?.verdict === "missed" ? 0 : local.compliance };
}

const nameRow = ({ of }: RtoRpoTarget): string => (of ? `rpo ${of}` : "rpo");

const getKnownVerdicts = memoize((_: ScenarioWithDesign) => new Map<string, StackRpoVerdict>(), new WeakMap());

/** Judges the data losses of a cluster, including those from the failures of its sites. */
function judgeCluster(cluster: ScenarioWithDesign, objectives: Objectives, onlyVerdict: boolean): StackRpoVerdict {
  const metrics = estimateClusterMetrics(cluster, Number.POSITIVE_INFINITY);
  const rpo = evaluateRpo({ ...cluster.scenario, objectives }, cluster.design, metrics, onlyVerdict)!;
  const { compliance } = objectives;
  const results = listRtoRpoTargets(objectives.rpo).map(({ of }) => (of && rpo.byClass?.[of]) ?? rpo);
  return {
    rows: listObjectiveRows(
      { ...metrics, rto: null, rpo },
      { ...cluster.scenario, objectives: { compliance, rpo: objectives.rpo } },
    ).filter(isRecoveryTarget),
    compliance: Math.min(...results.map((result) => getCompliance(result, compliance))),
    rpo,
  };
}

/** Returns the share of incidents, or of years, in which an RTO or RPO is met. */
export function getCompliance(
  { kept, yearWithout }: Pick<RpoResult, "kept" | "yearWithout">,
  compliance: RtoRpoComplianceTarget,
): number {
  const { mean, low, high } = typeof compliance === "number" ? kept : yearWithout;
  // Without a mean, either no incident was late or none was in time.
  return mean ?? (high === 1 ? 1 : low);
}

type Outcome = Pick<ObjectiveRow, "got" | "verdict">;

function judgeEachClass({ rpo }: Objectives, judge: (time: RtoRpoTarget) => Outcome): StackRpoVerdict {
  const rows = listRtoRpoTargets(rpo).map((time) => {
    const limit = formatDuration(time.seconds);
    return { name: nameRow(time), asked: `at most ${limit}`, limit, ...judge(time) };
  });
  return { rows, compliance: rows.every(({ verdict }) => verdict === "met") ? 1 : 0 };
}

/**
 * Judges a managed database or a workload on a pool. Synchronous copies in several zones survive the loss of a node or a
 * zone. Anything else needs the backup, whose schedule is a hard limit, as it is for a cluster.
 */
function judgeStore({ isReplicated, backup }: StoredData, { of, seconds }: RtoRpoTarget): Outcome {
  const findSource = of === "corruption" ? findCleanRestoreSource : findRestoreSourceAfterLoss;
  const age = backup && maxBackupAge(findSource(backup));
  const restore = age !== undefined && `a restore from backup loses up to ${formatDuration(age)}`;
  if (isReplicated && of !== "region" && of !== "corruption")
    return { got: `a failover loses no data; ${restore || "add backup to see what a restore loses"}`, verdict: "met" };
  if (!restore)
    return { got: "unknown; describe its backups, such as backup: {every: 24h, logs: 5min}", verdict: "undecided" };
  return { got: restore, verdict: age! <= seconds ? "met" : "missed" };
}
