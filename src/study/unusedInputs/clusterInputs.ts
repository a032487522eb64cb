import type { ClusterDesign } from "../../architectures/architecture.js";
import { findArchitecture } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import { isClusterModel } from "../../cluster/clusterModel.js";
import { listDataThreats } from "../../cluster/disruption/dataThreatSections.js";
import { listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, forTerminal, say, seeFlag, toTypedText } from "../../input/format/messages/message.js";
import { parseFraction } from "../../input/units/fraction.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import { isSimulatedNeed } from "../../scenario/prices/planRequirementsSchema.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { nameInput, type StatedInputs } from "../../scenario/statedInputs.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { assessSiteLoss } from "../siteLoss/assessSiteLoss.js";
import { asksAboutSiteLoss, findWidestLostPlace } from "../siteLoss/planRecovery.js";
import { takesOverElsewhere } from "../siteLoss/replacedStrategy.js";
import { findUnusedInputs, type ReasonsForNoEffect, type UnusedInput } from "./findUnusedInputs.js";

export const NO_LOAD = say`no load is defined${advice` (it needs both ${flag("--demand")} and ${flag("--capacity-per-node")})`}`;

/** Lists the rest of `needs:` as one unused input, if the scenario of a simulation has any of it. */
export function listUnusedNeeds(stated: StatedInputs = {}): UnusedInput[] {
  const paths = Object.keys(stated);
  const isRead = (block: string): boolean => {
    const inside = paths.filter((path) => path.startsWith(`${block}.`));
    return isSimulatedNeed(block) || (inside.length > 0 && inside.every(isSimulatedNeed));
  };
  const keys = paths.flatMap((path) => /^needs\.(\w+)$/.exec(path)?.[1] ?? []).filter((key) => !isRead(`needs.${key}`));
  const remedy = keys.includes("objectives") ? ". To judge targets here, move objectives to the top level" : "";
  const reason = say`it is for ${forTerminal(`hasim plan${remedy}`, "a plan")}`;
  return keys.length > 0
    ? [{ field: "needs", name: `needs (${keys.join(", ")})`, value: "", reason, target: undefined }]
    : [];
}

/** Explains the fields that only say how an RTO or RPO is judged, if there is none to judge. */
export function explainUnusedQualifiers(targets: readonly Objectives[], hasDeadline = false): ReasonsForNoEffect {
  const hasRto = targets.some(({ rto }) => rto !== undefined);
  const noRto = !hasRto && say`there is no RTO${seeFlag("--rto")}`;
  const neither =
    !hasRto &&
    targets.every(({ rpo }) => rpo === undefined) &&
    say`there is no RTO or RPO${advice` (see ${flag("--rto")} and ${flag("--rpo")})`}`;
  return {
    "objectives.rtoFrom": noRto,
    "objectives.covers": neither,
    "objectives.compliance": !hasDeadline && neither,
  };
}

/** Explains the fields about a load, if the cluster has none. */
export function explainUnusedLoadFields(
  { architecture, spec: { load, pods } }: Scenario,
  stated: StatedInputs | undefined,
): ReasonsForNoEffect {
  const isJob = runsSingleJob(findArchitecture(architecture)!);
  const noLoad = isJob
    ? "a training job serves no requests, and stops when any of its nodes is down"
    : pods?.are === "services"
      ? "each pod is a service of its own, and they share no load"
      : !load && NO_LOAD;
  // A limit of 100% asks for nothing.
  const limit = parseFraction(stated?.["service.maxUtilization"]?.value ?? "100%");
  return { "service.minimum": noLoad, "service.maxUtilization": !("value" in limit && limit.value >= 1) && noLoad };
}

/** Explains the fields about standbys and failovers, if a design has none. */
export function explainUnusedFailoverFields(
  { architecture, spec }: Scenario,
  { model }: ClusterDesign,
): ReasonsForNoEffect {
  if (!isClusterModel(model)) return {};
  const { placesPods, secondSite } = findArchitecture(architecture)!;
  const { hasSpares, config } = model.cluster;
  const elsewhere = spec.recoveryPlace
    ? say` in its site. A recovery has a success rate for each step${forTerminal(" (see hasim models recovery)")}`
    : "";
  const noStandby = !hasSpares && say`this design has no standby node to fail over to${elsewhere}`;
  const onlyBetweenSites =
    secondSite &&
    spec.nodes <= 2 * config.slots &&
    "neither site has a spare node. The steps of a failover between them have their own success rates (see recovery)";
  return {
    standby: placesPods ? `in ${architecture}, every node runs pods and none stands by` : noStandby,
    // Where an operator handles failed failovers, a node's own restart can fail too.
    coverage: !spec.takeover.waitsForPerson && (noStandby || onlyBetweenSites),
  };
}

/** Explains the fields about the size of the data and the time to restore it that others override. */
export function explainUnusedRestoreFields(
  { spec, needs, state }: Scenario,
  stated: StatedInputs = {},
): ReasonsForNoEffect {
  const { isSizeAssumed, isRateAssumed } = spec.backup.data;
  const isStateless = state === "stateless" && "the service is stateless";
  const hasTime = "backup.restore" in stated && !("backup.restore.size" in stated || "backup.restore.rate" in stated);
  const bySize =
    needs?.data?.size !== undefined && say`${flag("--data-size")}${forTerminal(" or needs.data.size")} overrides it`;
  const restoresMore = (spec.corruption ?? spec.storage ?? spec.recovery ?? listDataThreats(spec)[0]) !== undefined;
  return {
    dataSize: bySize || ("backup.restore.size" in stated && "backup.restore.size overrides it"),
    "backup.restore":
      hasTime && !isSizeAssumed && !isRateAssumed && "the restore time is computed from the data size and restore rate",
    "backup.restore.size": bySize,
    "backup.restore.rate":
      needs?.data?.restoreRate !== undefined &&
      say`${flag("--restore-rate")}${forTerminal(" or needs.data.restoreRate")} overrides it`,
    "needs.data.size": isStateless,
    "needs.data.restoreRate":
      isStateless ||
      (hasTime &&
        isSizeAssumed &&
        !restoresMore &&
        say`backup.restore gives the time, and the data size is not set${seeFlag("--data-size")}`),
  };
}

/** Explains the fields about the loss of a site, if it is not asked about or the design recovers in another way. */
function explainUnusedRecoveryFields(scenario: Scenario, design: ClusterDesign): ReasonsForNoEffect {
  const { spec, siteLoss, statedInputs = {} } = scenario;
  if (!asksAboutSiteLoss(scenario) && !(statedInputs["recovery.strategy"] ?? statedInputs["recovery.place"])) {
    const isLocal = listSitesWithNodes(spec.sites ?? []).length < 2 && !spec.backup.logs;
    const noLink = isLocal && say`no data goes to another site${seeFlag("--survive")}`;
    return {
      "needs.data.writeRate": noLink,
      "needs.data.writePeak": !spec.replication?.lag && !spec.replication?.line && noLink,
    };
  }
  const { strategy, place } = assessSiteLoss({ scenario, design }, findWidestLostPlace(scenario));
  const takesOver = takesOverElsewhere({ scenario, design }) && "the design has nodes at another site, which take over";
  return {
    "recovery.strategy": strategy !== siteLoss.recovery.strategy && takesOver,
    "recovery.place":
      place !== siteLoss.recovery.place &&
      (spec.recovery
        ? takesOver &&
          say`${takesOver}${advice`. For another place, give an architecture in one site a recovery strategy${forTerminal(`, as in --arch single --recovery-strategy ${strategy}`)}`}`
        : takesOver),
  };
}

/**
 * Warns of the stated way to recover, if a design recovers in another.
 * @param used the fields that change the result all the same, such as by adding a backup to the bill.
 */
export function warnOfReplacedRecovery(
  { scenario, design }: ScenarioWithDesign,
  used: readonly string[],
): ScenarioWarning[] {
  return findUnusedInputs(scenario.statedInputs, explainUnusedRecoveryFields(scenario, design))
    .filter(({ field }) => field.startsWith("recovery.") && used.includes(field))
    .map(({ field, name, reason }) => ({
      code: "setting-not-as-given",
      ...toTypedText(say`${nameInput(name)} is not how a lost site is recovered, because ${reason}`),
      field,
    }));
}

/** Explains the fields about safeguards, if a design gets none. */
const explainUnusedSafeguards = ({ state, needs }: Scenario): ReasonsForNoEffect => ({
  safeguards: state === "stateless" && needs?.safeguards?.required && "the service is stateless",
  "needs.safeguards.waive":
    !needs?.safeguards?.required &&
    needs?.safeguards?.waive?.every((name) => name !== "storage") &&
    say`no safeguards are added${seeFlag("--safeguards")}`,
});

/** Explains the number of repair crews, if only one thing can be broken at a time. */
function explainUnusedCrews({ spec }: Scenario): ReasonsForNoEffect {
  const hasParts = spec.classes.some(({ modes }) => modes.some(({ parts }) => parts.count > 1));
  const isAlone = spec.nodes === 1 && !hasParts && !spec.storage && !spec.sites;
  return { crews: isAlone && "a single server needs one repair at a time" };
}

/** Lists the inputs of a cluster's scenario that cannot affect its result. */
export function listUnusedClusterInputs(scenario: Scenario, design: ClusterDesign): UnusedInput[] {
  const { architecture, objectives, spec, statedInputs } = scenario;
  const { model } = design;
  const idle = isClusterModel(model) ? spec.nodes - model.cluster.config.slots : undefined;
  const reasons: ReasonsForNoEffect = {
    ...explainUnusedLoadFields(scenario, statedInputs),
    ...explainUnusedFailoverFields(scenario, design),
    ...explainUnusedCrews(scenario),
    ...explainUnusedSafeguards(scenario),
    ...explainUnusedRestoreFields(scenario, statedInputs),
    ...explainUnusedRecoveryFields(scenario, design),
    ...explainUnusedQualifiers([objectives], (spec.batch ?? spec.stream) !== undefined),
    "service.spares":
      spec.spares !== idle &&
      !statedInputs?.gpus &&
      say`in ${architecture}, the spares follow from the size${advice` (see ${flag("--nodes")} and ${flag("--need")})`}`,
  };
  return [...findUnusedInputs(statedInputs, reasons), ...listUnusedNeeds(statedInputs)];
}
