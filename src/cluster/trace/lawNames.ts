import type { Law } from "../../kernel/distributions/law.js";
import type { Cluster } from "../cluster.js";
import type { DisruptionSpec } from "../disruption/disruptionSpec.js";
import type { NodeWork } from "../maintenance/maintenanceSpec.js";
import type { WireSpec } from "../network/networkSpec.js";
import type { DomainFailure } from "../site/sitesSpec.js";

/** The names of distributions that do not depend on the activity's subject, by activity. */
const OF_THE_PLANT: Readonly<Record<string, string>> = {
  unplug: "life of network cards",
  plug: "repair of network cards",
  divide: "time between partitions",
  heal: "length of partitions",
  suspect: "time until a living node is taken for dead",
  hear: "time until it is heard again",
  witnessFail: "life of the witness",
  witnessMend: "repair of the witness",
  regroup: "regrouping after a change of the network",
  cutAdvances: "time until the platform detects or acts on a network fault",
  resumes: "time until clients are back after a short network fault",
  stop: "stopping without quorum",
  aim: "delay before fencing",
  fence: "fencing",
  confirm: "confirmation by a person",
  resync: "resynchronization",
  watchdog: "time of the watchdog",
  window: "last-man-standing window",
  manual: "manual recovery",
  test: "test of spares",
  declare: "decision to rebuild",
  provision: "new machine",
  restore: "restoring data",
  tolerated: "time until what a lost node had may leave it",
  givenUp: "time until a lost node is given up",
  pauseEnds: "pause of evictions",
  workBegins: "time until planned work begins",
  windowCloses: "length of the maintenance window",
  podStarts: "start of a pod",
  podByHand: "start of a pod by hand",
  siteMissed: "detection of a lost site",
  siteDeclared: "decision to serve at the other site",
  recoveryStep: "steps of the recovery",
  recoveryByHand: "steps of the recovery by hand",
  failbackBegins: "time until the service moves back",
  failbackEnds: "moving back",
  comesBack: "return to a site that is mended",
  goesOnAlone: "time until writes go on without the copy",
  lineCut: "life of the line between sites",
  lineMended: "repair of the line between sites",
  unitFails: "life of storage units",
  unitRebuilt: "rebuild of storage units",
  unitDown: "time between absences of storage units",
  unitBack: "absence of storage units",
  unitOut: "time until a storage unit is given up",
  headFails: "life of the storage head",
  headMended: "repair of the storage head",
  restored: "restoring lost storage",
  weekTurns: "hours without repairs",
  hoursTurn: "hours of the demand",
  monthsTurn: "months of the demand",
  restart: "beginning a job again",
  clientsFollow: "way of clients to another site",
  slowFound: "time until a slow node is found",
};

/** For each choice that may fail, the names of its failure probability and of a single failure. */
const OF_CHOICES: Readonly<Record<string, { readonly share: string; readonly fault: string }>> = {
  coverage: { share: "share of takeovers that fail", fault: "failed takeover" },
  restartHelps: { share: "share of restarts that do not help", fault: "failed restart" },
  launchWorks: { share: "share of launches refused", fault: "refused launch" },
  latent: { share: "share of spare failures unseen", fault: "failure unseen" },
  slips: { share: "share of repairs that take down a working node", fault: "mistake in a repair" },
  readable: { share: "share of last copies that cannot be read", fault: "unreadable last copy" },
  stepWorks: { share: "share of recovery steps that need a person", fault: "failed recovery step" },
};

type Naming = (cluster: Cluster, law: Law) => string;

const timeBetween: Naming = (cluster, law) => `time between ${plansWith(cluster, ({ every }) => every === law)}`;

/**
 * For each activity, a function that names a distribution after whatever uses it. One that several faults share is
 * named after all of them.
 */
const OF_WHAT_HAS_IT: Readonly<Record<string, Naming>> = {
  fail: (cluster, law) => `life of ${faultNames(cluster, (f) => modeOf(cluster, f)?.life === law)}`,
  swap: (cluster, law) => `replacement of ${faultNames(cluster, (f) => modeOf(cluster, f)?.parts.swap === law)}`,
  detect: (cluster, law) => `detection of ${faultNames(cluster, (f) => cluster.faults[f]!.detection === law)}`,
  workDue: timeBetween,
  partsOld: timeBetween,
  repair: repairName,
  takeover: (cluster, law) =>
    cluster.plant.takeover.law === law
      ? "takeover"
      : `takeover after ${faultNames(cluster, (f) => cluster.faults[f]!.takeover === law)}`,
  shock: (cluster, law) =>
    cluster.plant.commonCause?.every === law
      ? "time between common causes"
      : `time between shocks: ${shockName(cluster, law)}`,
  cut: (cluster, law) => `life of ${wiresWith(cluster, ({ life }) => life === law, "es", "s")}`,
  mend: (cluster, law) =>
    `repair of ${wiresWith(cluster, ({ repair, outcomes = [] }) => repair === law || outcomes.some((one) => one.repair === law), "es", "s")}`,
  domainFails: (cluster, law) => `life of ${domainsWith(cluster, ({ life }) => life === law)}`,
  domainMended: (cluster, law) => `repair of ${domainsWith(cluster, ({ repair }) => repair === law)}`,
  disruptionStrikes: (cluster, law) => `time between: ${disruptionsWith(cluster, ({ every }) => every === law)}`,
  disruptionFound: (cluster, law) => `detection of ${disruptionsWith(cluster, ({ found }) => found === law)}`,
  disruptionMended: (cluster, law) => `mending after ${disruptionsWith(cluster, ({ mended }) => mended === law)}`,
};

/** The names of all activities that have distributions. */
export const ACTIVITIES: readonly string[] = [...Object.keys(OF_WHAT_HAS_IT), ...Object.keys(OF_THE_PLANT)];

/** Returns the name of an activity's distribution as a model parameter, such as "repair of hardware". */
export const lawName = (cluster: Cluster, activity: string, law: Law): string =>
  OF_WHAT_HAS_IT[activity]?.(cluster, law) ?? OF_THE_PLANT[activity] ?? activity;

const modeOf = ({ parts }: Cluster, fault: number) => parts.find((part) => part.fault === fault)?.mode;

function repairName(cluster: Cluster, law: Law): string {
  const { faults } = cluster;
  const work = plansWith(cluster, ({ takes }) => takes === law);
  if (work !== "") return `length of ${work}`;
  const after = () => faultNames(cluster, (f) => faults[f]!.repair === law);
  if (faults.some((fault) => fault.isRestart && fault.repair === law)) return `restart after ${after()}`;
  if (faults.some((fault) => fault.replaces && fault.repair === law)) return "launch of a new node";
  return `repair of ${after()}`;
}

/** The names of failures of things other than nodes, by activity. */
const STRIKES: Readonly<Record<string, string>> = {
  unplug: "network card",
  divide: "partition",
  suspect: "false suspicion",
  witnessFail: "witness",
  lineCut: "cut line between sites",
  unitFails: "storage unit",
  unitDown: "absent storage unit",
  headFails: "storage head",
};

/** Returns the name of the failure that a clock causes, such as "hardware". */
export function faultName(cluster: Cluster, activity: string, law: Law): string {
  const { faults, parts } = cluster;
  if (activity === "cut") return wiresWith(cluster, ({ life }) => life === law);
  if (activity === "shock") return shockName(cluster, law);
  if (activity === "workDue" || activity === "partsOld") return plansWith(cluster, ({ every }) => every === law);
  if (activity === "domainFails") return domainsWith(cluster, ({ life }) => life === law);
  if (activity === "disruptionStrikes") return disruptionsWith(cluster, ({ every }) => every === law);
  if (activity !== "fail") return STRIKES[activity] ?? activity;
  return faultNames(cluster, (f) => parts.some(({ fault, mode }) => fault === faults[f]!.mode && mode.life === law));
}

const shockName = ({ shocks }: Cluster, law: Law): string => shocks.find(({ every }) => every === law)!.name;

/** Returns the name of the probability that a choice fails. */
export const shareName = (choice: string): string => OF_CHOICES[choice]?.share ?? choice;

/** Returns the name of one failure of a choice. */
export const choiceFault = (choice: string): string => OF_CHOICES[choice]?.fault ?? choice;

/** Lists the distinct names of the matching faults, with their node class if there are several classes. */
function faultNames({ faults, plant }: Cluster, has: (fault: number) => boolean): string {
  const classOf = plant.classes.flatMap(({ name, modes }) => modes.map(() => name));
  const names = faults.flatMap(({ name, mode }, f) => {
    if (!has(f)) return [];
    if (name === "commonCause") return ["common cause"];
    return [plant.classes.length > 1 && classOf[mode] !== undefined ? `${name} (${classOf[mode]})` : name];
  });
  return [...new Set(names)].join(", ");
}

/** Lists the names of the matching maintenance plans. */
const plansWith = ({ plant: { maintenance = [] } }: Cluster, has: (plan: NodeWork) => boolean): string =>
  maintenance
    .filter(has)
    .map(({ origin }) => origin)
    .join(", ");

/** Lists the kinds of the matching failure domains. */
function domainsWith({ plant: { sites = [] } }: Cluster, has: (fails: DomainFailure) => boolean): string {
  return [...new Set(sites.filter(({ fails }) => fails && has(fails)).map(({ kind }) => kind))].join(", ");
}

/** Lists the names of the matching disruptions. */
const disruptionsWith = ({ plant: { disruptions = [] } }: Cluster, has: (one: DisruptionSpec) => boolean): string =>
  disruptions
    .filter(has)
    .map(({ origin }) => origin)
    .join(", ");

/** Lists the kinds of matching network elements: links, switches or both. */
function wiresWith({ membership }: Cluster, has: (spec: WireSpec) => boolean, ofSwitches = "", ofLinks = ""): string {
  const kinds = new Set(membership!.topology.wires.filter(({ spec }) => has(spec)).map(({ kind }) => kind));
  return [...kinds].map((kind) => kind + (kind === "switch" ? ofSwitches : ofLinks)).join(", ");
}
