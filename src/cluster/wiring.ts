import type { Wiring } from "../kernel/assembly/part.js";
import type { ClusterPart } from "./clusterPart.js";
import { evictions } from "./failover/evictions.js";
import { oneMind } from "./failover/oneMind.js";
import { spares } from "./failover/spares.js";
import { takeover } from "./failover/takeover.js";
import { heartbeats } from "./faultInjection/heartbeats.js";
import { lanes } from "./faultInjection/lanes.js";
import { strikes } from "./faultInjection/strikes.js";
import { maintenance } from "./maintenance/maintenance.js";
import { partitions } from "./membership/contact/partitionFaults.js";
import { suspicion } from "./membership/contact/suspicion.js";
import { wires } from "./membership/contact/wires.js";
import { fencing } from "./membership/fencing/fencing.js";
import { watchdog } from "./membership/fencing/watchdog.js";
import { groups } from "./membership/groupsPart.js";
import { reconciling } from "./membership/serving/reconciling.js";
import { autopilot } from "./membership/votes/autopilot.js";
import { corosync } from "./membership/votes/corosyncVotes.js";
import { dynamicVotes } from "./membership/votes/dynamicVotes.js";
import { witness } from "./membership/votes/witness.js";
import { commonCause } from "./node/commonCause.js";
import { detection } from "./node/detection.js";
import { failures } from "./node/failures.js";
import { flapping } from "./node/flapping.js";
import { pods } from "./pods/pods.js";
import { siteRecovery } from "./recovery/siteRecovery.js";
import { calendar } from "./repair/calendar/calendar.js";
import { pricing } from "./repair/calendar/pricing.js";
import { operator } from "./repair/operator.js";
import { rebuild } from "./repair/rebuild.js";
import { repair } from "./repair/repair.js";
import { restarts } from "./repair/restarts.js";
import { stock } from "./repair/stock/stock.js";
import { newestWrites } from "./replication/newestWrites.js";
import { replication } from "./replication/replication.js";
import type { Gates, Signals } from "./signals.js";
import { domains } from "./site/domains.js";
import { redirection } from "./site/redirection.js";
import { storage } from "./storage/storage.js";
import { job } from "./training/job.js";
import { stragglers } from "./training/stragglers.js";
import { cascade } from "./work/cascade.js";
import { demand } from "./work/demandTurns.js";
import { disruptions } from "./work/disruptions.js";
import { service } from "./work/service.js";
import { suspension } from "./work/suspension.js";

/**
 * All cluster mechanisms. Their order determines the order of their state, their activities and their initialization in
 * a new world.
 */
export const PARTS: readonly ClusterPart[] = [
  failures,
  service,
  detection,
  takeover,
  repair,
  calendar,
  stock,
  spares,
  commonCause,
  operator,
  domains,
  redirection,
  rebuild,
  restarts,
  storage,
  replication,
  newestWrites,
  disruptions,
  maintenance,
  job,
  stragglers,
  oneMind,
  pods,
  evictions,
  siteRecovery,
  wires,
  witness,
  groups,
  fencing,
  reconciling,
  partitions,
  suspicion,
  corosync,
  dynamicVotes,
  autopilot,
  watchdog,
  suspension,
  cascade,
  demand,
  flapping,
  strikes,
  heartbeats,
  lanes,
  pricing,
];

/**
 * Lists which mechanisms receive each signal and answer each gate, and in which order. Read from top to bottom, the
 * signals follow the course of one failure. A cluster has exactly one of "oneMind" (centralized failover), "pods"
 * (several slots per node), "groups" (partitionable membership) and "siteRecovery" (failover between sites). These four
 * differ only in these lines.
 */
export const WIRING: Wiring<Signals, Gates> = {
  signals: {
    begin: [
      "failures",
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
    ],

    // A fault hits a node, and its work stops.
    partsFail: ["failures"],
    partReady: ["maintenance"],
    nodeFails: ["failures"],
    nodeStops: ["oneMind", "pods", "siteRecovery", "groups", "takeover", "stragglers"],
    workLeft: ["groups"],
    nodeLost: ["detection", "replication"],

    // A failure domain around nodes and storage goes down or comes back.
    domainTurned: ["storage", "witness", "redirection"],
    domainDestroyed: ["storage"],

    // The failure is detected, after its own detection time or by other means.
    nodeFound: ["detection"],
    nodeFoundAfter: ["detection"],
    detectionOff: ["detection", "spares"],
    restartsFailed: ["replication", "detection"],

    // Another node takes over.
    nodeGone: ["replication", "oneMind", "pods", "evictions", "siteRecovery", "groups", "redirection"],
    drains: ["pods"],
    takeUp: ["takeover"],
    claimBegins: ["takeover"],
    takeBack: ["takeover"],
    serverBack: ["takeover"],
    takeoverWorks: ["replication", "oneMind", "siteRecovery", "groups"],
    takeoverOff: ["takeover"],

    // The node is repaired and returns.
    toRepair: ["pods", "repair"],
    toRebuild: ["rebuild"],
    repairHalted: ["repair"],
    repairOff: ["repair"],
    paceTurned: ["repair"],
    crewBegins: ["stock", "operator"],
    partsCame: ["repair"],
    nodeBack: ["evictions", "oneMind", "pods", "siteRecovery", "groups", "replication"],
    partsRenewed: ["failures", "flapping", "maintenance"],
    modeRenewed: ["failures"],
    nodeRenewed: ["failures", "maintenance"],

    // Signals for clusters that can be partitioned.
    contactTurned: ["groups"],
    nodeTurned: ["suspicion"],
    suspected: ["suspicion", "strikes"],
    heardAgain: ["suspicion", "strikes"],
    divides: ["partitions"],
    beatsDelayed: ["heartbeats"],
    judged: ["watchdog"],
    wantedOff: ["fencing"],
    nodeOff: ["groups"],
    writersMet: ["reconciling"],
    reconcilingOff: ["reconciling"],

    // After every activity.
    settled: [
      "evictions",
      "siteRecovery",
      "groups",
      "autopilot",
      "newestWrites",
      "demand",
      "job",
      "suspension",
      "cascade",
      "maintenance",
      "calendar",
      "stock",
    ],
  },
  gates: {
    staysUnseen: { asks: ["replication", "spares"], otherwise: () => false },
    keepsIncident: { asks: ["groups", "evictions"], otherwise: () => false },
    isAttended: { asks: ["maintenance"], otherwise: () => false },
    isQuietWork: { asks: ["maintenance"], otherwise: () => false },
    isToBeDrained: { asks: ["pods"], otherwise: () => false },
    isPlanned: { asks: ["maintenance"], otherwise: () => false },
    isStarting: { asks: ["pods"], otherwise: () => false },
    mayRepair: { asks: ["evictions", "domains"], otherwise: () => true },
    isDestroyed: { asks: ["domains"], otherwise: () => false },
    isDark: { asks: ["domains"], otherwise: () => false },
    slotsAstray: { asks: ["redirection"], otherwise: () => 0 },
    pace: { asks: ["calendar"], otherwise: () => 1 },
    hasPart: { asks: ["stock"], otherwise: () => true },
    isMended: { asks: ["restarts"], otherwise: () => true },
    isRebuilt: { asks: ["rebuild"], otherwise: () => false },
    load: { asks: ["pods"], otherwise: () => 0 },
    mayLeave: { asks: ["evictions"], otherwise: () => true },
    slotsHeld: { asks: ["evictions"], otherwise: () => 0 },
    isBehind: { asks: ["newestWrites"], otherwise: () => false },
    spareFor: { asks: ["spares"], otherwise: () => -1 },
    count: { asks: ["corosync", "dynamicVotes", "autopilot"], otherwise: () => false },
    isSuspected: { asks: ["suspicion", "strikes"], otherwise: () => false },
    isSilent: { asks: ["strikes"], otherwise: () => false },
    beatsKept: { asks: ["strikes"], otherwise: () => 1 },
    canFence: { asks: ["fencing"], otherwise: () => false },
    fencedNow: { asks: ["fencing"], otherwise: () => 0 },
    shotAt: { asks: ["fencing"], otherwise: () => 0 },
    attribute: {
      asks: ["disruptions", "storage", "replication", "maintenance", "siteRecovery", "groups", "job", "service"],
      otherwise: () => true,
    },
  },
};
