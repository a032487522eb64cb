import type { MechanismDispatchOrder } from "../kernel/assembly/modelMechanism.js";
import type { ClusterMechanism } from "./clusterMechanism.js";
import { centralizedFailoverMechanism } from "./failover/centralizedFailover.js";
import { evictionDelayMechanism } from "./failover/evictionDelay.js";
import { failoverLimitMechanism } from "./failover/failoverLimit.js";
import { restartLimitMechanism } from "./failover/restartLimit.js";
import { spareNodesMechanism } from "./failover/spareSelectionAndLatentFaults.js";
import { takeoverMechanism } from "./failover/takeover.js";
import { clientRedirectionMechanism } from "./failureDomains/clientRedirection.js";
import { failoverBetweenSitesMechanism } from "./failureDomains/failoverBetweenSites.js";
import { failureDomainsMechanism } from "./failureDomains/failureDomains.js";
import { faultInjectionMechanism } from "./faultInjection/faultInjector.js";
import { individualHeartbeatsMechanism } from "./faultInjection/individualHeartbeats.js";
import { returningPrimaryMechanism } from "./faultInjection/returningPrimary.js";
import { servedLoadRewardsMechanism } from "./faultInjection/servedLoadRewards.js";
import { silentReplicasMechanism } from "./faultInjection/silentReplicas.js";
import { unflushedWritesMechanism } from "./faultInjection/unflushedWrites.js";
import { rollingMaintenanceMechanism } from "./maintenance/rollingMaintenance.js";
import type { ClusterMechanismQueries, ClusterMechanismSignals } from "./mechanismSignals.js";
import { evictionStallMechanism } from "./membership/evictionStall.js";
import { splitBrainRecoveryMechanism } from "./membership/failover/splitBrainReconciliation.js";
import { fencingMechanism } from "./membership/fencing/fencing.js";
import { watchdogMechanism } from "./membership/fencing/watchdog.js";
import { falseSuspicionMechanism } from "./membership/networkFaults/falseSuspicion.js";
import { networkHardwareFailuresMechanism } from "./membership/networkFaults/hardwareFailures.js";
import { networkPartitionMechanism } from "./membership/networkFaults/partitionFaults.js";
import { partitionAwareFailoverMechanism } from "./membership/partitionAwareFailover.js";
import { placesMechanism } from "./membership/places/lostPlaces.js";
import { consulAutopilotMechanism } from "./membership/quorumPolicies/consulAutopilot.js";
import { votequorumMechanism } from "./membership/quorumPolicies/corosyncVotes.js";
import { dynamicQuorumMechanism } from "./membership/quorumPolicies/dynamicVotes.js";
import { witnessMechanism } from "./membership/quorumPolicies/witness.js";
import { badWeeksMechanism } from "./node/badWeeks.js";
import { commonCauseMechanism } from "./node/commonCauseMechanism.js";
import { failureDetectionMechanism } from "./node/detection.js";
import { nodeFailuresMechanism } from "./node/failures.js";
import { componentFlappingMechanism } from "./node/flapping.js";
import { podReschedulingMechanism } from "./pods/podRescheduling.js";
import { fullStopMechanism } from "./quorum/fullStop.js";
import { requiredNodesMechanism } from "./quorum/requiredNodes.js";
import { crewCalendarMechanism } from "./repair/calendar/crewCalendar.js";
import { downtimeCostByTimeMechanism } from "./repair/calendar/timeVaryingDowntimeCost.js";
import { operatorErrorMechanism } from "./repair/operatorError.js";
import { rebuildFromBackupMechanism } from "./repair/rebuildFromBackup.js";
import { repairMechanism } from "./repair/repair.js";
import { repairRetriesMechanism } from "./repair/restartAndLaunchRetries.js";
import { sparePartsMechanism } from "./repair/spareParts/stock.js";
import { dataReplicationMechanism } from "./replication/replication.js";
import { unreplicatedWritesMechanism } from "./replication/unreplicatedWrites.js";
import { cascadingOverloadMechanism } from "./service/cascadingOverload.js";
import { demandCycleMechanism } from "./service/demandCycle.js";
import { pauseFailuresWhileDownMechanism } from "./service/pauseFailuresWhileDown.js";
import { serviceLevelMechanism } from "./service/serviceLevel.js";
import { serviceWideDisruptionMechanism } from "./service/serviceWideDisruptions.js";
import { siteRecoveryMechanism } from "./siteRecovery/siteRecovery.js";
import { copiesOnNodesMechanism } from "./storage/copiesOnNodes.js";
import { sharedStorageMechanism } from "./storage/sharedStorage.js";
import { trainingJobMechanism } from "./training/job.js";
import { stragglersMechanism } from "./training/stragglers.js";

/**
 * All cluster mechanisms. Their order determines the order of their state, their activities and their initialization in
 * a new world.
 */
export const CLUSTER_MECHANISMS: readonly ClusterMechanism[] = [
  nodeFailuresMechanism,
  serviceLevelMechanism,
  failureDetectionMechanism,
  takeoverMechanism,
  repairMechanism,
  crewCalendarMechanism,
  sparePartsMechanism,
  spareNodesMechanism,
  commonCauseMechanism,
  operatorErrorMechanism,
  failureDomainsMechanism,
  clientRedirectionMechanism,
  failoverBetweenSitesMechanism,
  rebuildFromBackupMechanism,
  repairRetriesMechanism,
  sharedStorageMechanism,
  dataReplicationMechanism,
  unreplicatedWritesMechanism,
  serviceWideDisruptionMechanism,
  rollingMaintenanceMechanism,
  trainingJobMechanism,
  stragglersMechanism,
  centralizedFailoverMechanism,
  podReschedulingMechanism,
  evictionDelayMechanism,
  failoverLimitMechanism,
  restartLimitMechanism,
  siteRecoveryMechanism,
  networkHardwareFailuresMechanism,
  witnessMechanism,
  partitionAwareFailoverMechanism,
  fencingMechanism,
  splitBrainRecoveryMechanism,
  networkPartitionMechanism,
  falseSuspicionMechanism,
  votequorumMechanism,
  dynamicQuorumMechanism,
  consulAutopilotMechanism,
  watchdogMechanism,
  placesMechanism,
  copiesOnNodesMechanism,
  requiredNodesMechanism,
  fullStopMechanism,
  evictionStallMechanism,
  pauseFailuresWhileDownMechanism,
  cascadingOverloadMechanism,
  demandCycleMechanism,
  componentFlappingMechanism,
  badWeeksMechanism,
  faultInjectionMechanism,
  individualHeartbeatsMechanism,
  silentReplicasMechanism,
  returningPrimaryMechanism,
  unflushedWritesMechanism,
  servedLoadRewardsMechanism,
  downtimeCostByTimeMechanism,
];

/**
 * Lists which mechanisms receive each signal and answer each gate, and in which order. Read from top to bottom, the
 * signals follow the course of one failure. A cluster has exactly one of "centralizedFailover", "pods"
 * (several slots per node), "groups" (partitionable membership) and "siteRecovery" (failover between sites). These four
 * differ only in these lines.
 */
export const MECHANISM_SIGNAL_WIRING: MechanismDispatchOrder<ClusterMechanismSignals, ClusterMechanismQueries> = {
  signals: {
    begin: [
      "failures",
      "badWeeks",
      "commonCause",
      "domains",
      "storage",
      "replication",
      "disruptions",
      "maintenance",
      "wires",
      "partitions",
      "witness",
      "groups",
      "stragglers",
      "heartbeats",
      "siteFailover",
    ],

    // A fault hits a node, and its work stops.
    componentsFailed: ["failures"],
    replacementReady: ["maintenance"],
    nodeFailed: ["failures"],
    nodeStopped: ["centralizedFailover", "pods", "siteRecovery", "groups", "takeover", "failoverLimit", "stragglers"],
    workAbandoned: ["groups"],
    nodeDownUndetected: ["detection", "replication", "evictionStall"],

    // A failure domain around nodes and storage goes down or comes back.
    domainOutageBegan: ["domains"],
    domainOutageEnded: ["domains"],
    domainStateChanged: ["storage", "witness", "redirection", "rebuild"],
    domainDestroyed: ["storage"],
    witnessStruck: ["witness"],

    // The failure is detected, after its own detection time or by other means.
    detectNow: ["detection"],
    detectAfter: ["detection"],
    detectionCanceled: ["detection", "spares"],
    restartsFailed: ["replication", "detection"],

    // Another node takes over.
    nodeDeclaredDown: [
      "replication",
      "centralizedFailover",
      "pods",
      "evictions",
      "siteRecovery",
      "groups",
      "redirection",
    ],
    drainRequested: ["pods"],
    switchoverRequested: ["siteRecovery"],
    takeoverStarted: ["takeover"],
    claimStarted: ["takeover"],
    resumeStarted: ["takeover"],
    spareReturned: ["takeover"],
    takeoverRescued: ["groups"],
    failoverAdmitted: ["takeover"],
    failoverWindowEnded: ["restartLimit"],
    failuresCleared: ["failoverLimit"],
    takeoverSucceeded: ["failoverLimit", "replication", "centralizedFailover", "siteRecovery", "groups"],
    takeoverCanceled: ["takeover", "failoverLimit"],

    // The node is repaired and returns.
    repairRequested: ["restartLimit", "pods", "repair", "rebuild"],
    rebuildRequested: ["rebuild"],
    repairSuspended: ["repair", "rebuild"],
    faultCleared: ["repair"],
    crewSpeedChanged: ["repair"],
    crewRepairStarted: ["stock", "operator"],
    sparePartsArrived: ["repair"],
    nodeRecovered: [
      "detection",
      "restartLimit",
      "evictions",
      "centralizedFailover",
      "pods",
      "siteRecovery",
      "groups",
      "replication",
      "redirection",
    ],
    componentsRenewed: ["failures", "badWeeks", "flapping", "maintenance"],
    modeRenewed: ["failures", "badWeeks"],
    nodeRenewed: ["failures", "badWeeks", "maintenance", "domains"],

    // Signals for clusters that can be partitioned.
    connectivityChanged: ["groups"],
    nodeStateChanged: ["suspicion"],
    nodeSuspected: ["suspicion", "faultInjector"],
    suspicionCleared: ["suspicion", "faultInjector"],
    partitionChanged: ["partitions"],
    heartbeatsDelayed: ["heartbeats"],
    nodeEvaluated: ["watchdog"],
    fencingRequested: ["fencing"],
    nodeConfirmedOff: ["groups"],
    writersReconnected: ["reconciling"],
    reconcileCanceled: ["reconciling"],

    // After every activity.
    settled: [
      "faultInjector",
      "evictions",
      "domains",
      "siteRecovery",
      "witness",
      "groups",
      "reconciling",
      "autopilot",
      "silentReplicas",
      "returningPrimary",
      "copies",
      "requiredNodes",
      "fullStop",
      "evictionStall",
      "replication",
      "unreplicatedWrites",
      "demand",
      "job",
      "suspension",
      "cascade",
      "maintenance",
      "calendar",
      "stock",
      "siteFailover",
      "unflushedWrites",
    ],
  },
  gates: {
    isFailureLatent: { responders: ["replication", "spares"], fallback: () => false },
    followsOtherFailure: { responders: ["storage", "fencing", "groups"], fallback: () => false },
    isPartitioned: { responders: ["groups"], fallback: () => false },
    keepsIncidentClass: { responders: ["groups", "evictions"], fallback: () => false },
    isAttended: { responders: ["maintenance"], fallback: () => false },
    isOffPeakWork: { responders: ["maintenance"], fallback: () => false },
    needsDrain: { responders: ["pods"], fallback: () => false },
    isPlannedLoss: { responders: ["maintenance"], fallback: () => false },
    isSlotStarting: { responders: ["pods"], fallback: () => false },
    mayRepair: { responders: ["restartLimit", "evictions", "domains"], fallback: () => true },
    countPartOutages: { responders: ["faultInjector"], fallback: () => 0 },
    countLostPlaces: { responders: ["places"], fallback: () => 0 },
    rateLostPlaces: { responders: ["places"], fallback: () => 0 },
    findStorageShortage: { responders: ["copies"], fallback: () => undefined },
    hasCoordinators: { responders: ["requiredNodes"], fallback: () => true },
    isSilentReplicaCounted: { responders: ["silentReplicas"], fallback: () => false },
    isDestroyed: { responders: ["domains"], fallback: () => false },
    isDomainDown: { responders: ["domains"], fallback: () => false },
    isDomainDestroyed: { responders: ["domains"], fallback: () => false },
    isInFailedDomain: { responders: ["domains"], fallback: () => false },
    countMisroutedSlots: { responders: ["redirection"], fallback: () => 0 },
    addRedirect: { responders: ["siteFailover"], fallback: (_slot, _node, takeover) => takeover },
    crewSpeed: { responders: ["calendar"], fallback: () => 1 },
    hasSparePart: { responders: ["stock"], fallback: () => true },
    didRepairSucceed: { responders: ["restarts"], fallback: () => true },
    needsRebuild: { responders: ["rebuild"], fallback: () => false },
    hostedLoad: { responders: ["pods"], fallback: () => 0 },
    admitFailover: { responders: ["failoverLimit"], fallback: () => true },
    isFailoverRefused: { responders: ["failoverLimit"], fallback: () => false },
    admitCrashFailover: { responders: ["failoverLimit"], fallback: () => true },
    mayEvict: { responders: ["evictions"], fallback: () => true },
    countHeldSlots: { responders: ["evictions"], fallback: () => 0 },
    lacksLatestWrites: { responders: ["unreplicatedWrites"], fallback: () => false },
    findSpare: { responders: ["spares"], fallback: () => -1 },
    decideQuorum: { responders: ["corosync", "dynamicVotes", "autopilot"], fallback: () => false },
    isSuspected: { responders: ["suspicion", "faultInjector"], fallback: () => false },
    isSilent: { responders: ["faultInjector"], fallback: () => false },
    heartbeatPassRate: { responders: ["faultInjector"], fallback: () => 1 },
    canFence: { responders: ["fencing"], fallback: () => false },
    countBeingFenced: { responders: ["fencing"], fallback: () => 0 },
    fencingStage: { responders: ["fencing"], fallback: () => 0 },
    attribute: {
      responders: [
        "disruptions",
        "storage",
        "replication",
        "maintenance",
        "requiredNodes",
        "fullStop",
        "evictionStall",
        "reconciling",
        "siteRecovery",
        "groups",
        "job",
        "service",
      ],
      fallback: () => true,
    },
  },
};
