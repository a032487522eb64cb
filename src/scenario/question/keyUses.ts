// Which keys of a scenario each job takes.

import { findProduct } from "../../platforms/products.js";
import { isSimulatedNeed } from "../prices/planRequirementsSchema.js";
import { findPathOutsideNeeds, isWithin, namesSubject } from "./flagsOfKeys.js";
import type { StatedKey } from "./statedKeys.js";

/** `check` reads the whole model, and takes no option. */
export type Job = "run" | "compare" | "drill" | "plan" | "capacity" | "check";

/**
 * What a job answers for. A service is one that has no stated architecture. Sections are the designs under `run` or
 * `compare.designs`, each of which is a scenario of its own.
 */
export type Subject = "inventory" | "load" | "applications" | "sections" | "stack" | "design" | "service";

/** What is asked of a scenario. */
export interface Request {
  readonly job: Job;
  /** The flags that are given beside the scenario, by their names. */
  readonly flags: Readonly<Record<string, string>>;
  /** The kind of table that is given beside it. */
  readonly table?: "inventory" | "load" | undefined;
  /** Set by a caller that does not name the unused keys. A purchase then reports the targets that it cannot meet. */
  readonly keepsTargets?: boolean;
}

/**
 * What a job does with a key:
 * - "read": it parses the key as a part of the scenario.
 * - "flag": it takes the key as if it were given on the command line.
 * - "unused": the key is for another job, or for another subject.
 * - "replaced": a flag asks another question in its place.
 */
export type KeyUse = "read" | "flag" | "unused" | "replaced";

/** A request, and what the scenario states. */
interface Context extends Request {
  readonly subject: Subject;
  /** The value of the job's key `subject`, unless a flag or a table on the command line decides. */
  readonly wanted: string | undefined;
  /** Whether the scenario has one of these keys or blocks. */
  has(...paths: string[]): boolean;
  /** Whether the scenario describes a service beside its tables. */
  readonly describesService: boolean;
}

const createHas =
  (stated: readonly StatedKey[]): Context["has"] =>
  (...paths) =>
    stated.some(({ path }) => paths.some((block) => isWithin(path, block)));

const DESIGN_KEYS = ["architecture", "stack", "gpus", "needs.today"];
const DEMAND_KEYS = ["service.demand", "needs.services.0.demand"];
const isPlanning = (job: Job): boolean => job === "plan" || job === "capacity";

/** The platforms that run VMs or pods. */
const HOST_PLATFORMS: readonly string[] = ["vsphere", "proxmox", "windows", "kubernetes", "nomad"];

const isPlatformOfService = ({ path, flag, yaml }: StatedKey): boolean =>
  flag === "platform" &&
  !isWithin(path, "purchase") &&
  findProduct(yaml)?.platforms.some((name) => HOST_PLATFORMS.includes(name)) === false;

/** Whether the command line says what a job is to answer for. */
function isSubjectGiven({ job, flags, table }: Request): boolean {
  const deciding = isPlanning(job) ? ["demand", "today", "gpus"] : job === "compare" ? ["arch", "platform"] : [];
  return table !== undefined || deciding.some((flag) => flag in flags);
}

/** Returns the value of a job's key `subject`. */
export const findStatedSubject = (stated: readonly StatedKey[], job: Job): string | undefined =>
  stated.find(({ path }) => path === `${job}.subject`)?.yaml.toLowerCase();

const findWantedSubject = (stated: readonly StatedKey[], request: Request): string | undefined =>
  isSubjectGiven(request) ? undefined : findStatedSubject(stated, request.job);

/**
 * Chooses the subject. A plan and a purchase prefer a table, and a simulation prefers a design. The key `subject` changes
 * that order, and has no effect if the file lacks what it names.
 */
export function chooseSubject(stated: readonly StatedKey[], request: Request): Subject {
  const { job, flags, table } = request;
  if (table) return table;
  const has = createHas(stated);
  const wanted = findWantedSubject(stated, request);
  const isOpen = !isSubjectGiven(request);
  const ofCluster = has("architecture", "drill.platform") ? "design" : "service";
  const ofModel = has("stack") ? "stack" : ofCluster;
  if (job === "plan") {
    if (!isOpen || wanted === "service") return ofModel;
    const prefersApplications = wanted === "applications" || !has("tables.inventory");
    if (has("tables.applications") && prefersApplications) return "applications";
    return has("tables.inventory") ? "inventory" : ofModel;
  }
  if (job === "capacity") {
    if (!isOpen) return has("capacity.demand") ? ofCluster : ofModel;
    if (wanted === "inventory" && has("tables.inventory")) return "inventory";
    if (has("tables.load")) return "load";
    if (has("capacity.demand") || (wanted === "load" && has("capacity.capacityPerNode", ...DEMAND_KEYS)))
      return ofCluster;
    return has("tables.inventory") ? "inventory" : ofModel;
  }
  if (job === "compare") {
    if (has("compare.designs") && isOpen && wanted !== "architectures") return "sections";
    if (has("compare.architectures")) return ofCluster;
  } else if (has("run") && job !== "check") return "sections";
  const prefersTable =
    !has(...DESIGN_KEYS, "platform", "compare", "drill") && !("arch" in flags || "platform" in flags);
  return has("tables.inventory") && prefersTable ? "inventory" : ofModel;
}

/** Checks whether a key is a target or a price, which holds for every design of a file. */
export const isSharedKey = (path: string): boolean =>
  /^(objectives|downtimeCost|slaCredit|prices|scope)(\.|$)/.test(findPathOutsideNeeds(path) ?? path) ||
  isWithin(path, "needs.survive");

/** Returns the function that says what a job does with each key of a scenario. */
export function findKeyUses(stated: readonly StatedKey[], request: Request): (key: StatedKey) => KeyUse {
  const has = createHas(stated);
  const describesService = has(...DESIGN_KEYS, ...DEMAND_KEYS) || stated.some(isPlatformOfService);
  const wanted = findWantedSubject(stated, request);
  const context: Context = { ...request, subject: chooseSubject(stated, request), wanted, has, describesService };
  const { subject, job } = context;
  return (key) => {
    if (job === "check") return key.isOfQuestion ? flagIf(/^(zones|regions|sites)$/.test(key.path)) : "read";
    if (key.isOfQuestion) return useQuestionKey(key, context);
    if (subject === "sections") return flagIf(isSharedKey(key.path) && (job !== "drill" || !isSimulatedNeed(key.path)));
    if (subject === "applications") return appliesToApplications(key, context) ? useInPlanning(key, context) : "unused";
    if (subject === "inventory") return appliesToInventory(key, context) ? "flag" : "unused";
    if (subject === "load") return appliesToLoad(key, context) ? "flag" : "unused";
    if (key.path === "stack" && subject !== "stack") return "unused";
    if (subject !== "service") return "read";
    return isPlanning(job) ? useInPlanning(key, context) : useInSimulation(key, context);
  };
}

const flagIf = (isUsed: boolean): KeyUse => (isUsed ? "flag" : "unused");

function useQuestionKey(key: StatedKey, context: Context): KeyUse {
  const { job, subject, flags, has } = context;
  const [section, name = ""] = key.path.split(".");
  if (namesSubject(key.path)) return section === job ? useSubjectKey(context) : "unused";
  const isOfInventory =
    section === "purchase" || /^tables\.(inventory|quotes|model|tiers|restores|cluster)$/.test(key.path);
  if (isOfInventory && has("tables.inventory") && subject !== "inventory" && subject !== "load")
    return isPlanning(job) && isSubjectGiven(context) ? "replaced" : "unused";
  if (subject === "sections" && !/^(simulation|history|drill|tables)$/.test(section))
    return useBesideSections(key, job);
  switch (section) {
    case "run":
      return "unused";
    case "plan":
      return flagIf(job === "plan" && (name === "budget" || subject === "service" || subject === "design"));
    case "capacity":
      if (job !== "capacity" || subject === "stack" || (subject === "inventory") !== (name === "platforms"))
        return "unused";
      return flagIf(name !== "demand" || subject !== "load");
    case "tables":
      return useTable(name, context);
    case "purchase":
      // A load that has terms of its own leaves these to the inventory.
      if (subject === "load" && has("tables.inventory") && has("capacity.capacityPerNode")) return "unused";
      return flagIf(appliesToPurchase(name, key, context));
    case "compare":
      if (job !== "compare" || name === "designs") return "unused";
      return /^(architectures|platforms)$/.test(name) && /,/.test(`${flags.arch}${flags.platform}`)
        ? "replaced"
        : "flag";
    case "simulation":
      return flagIf(job === "run" || job === "compare");
    case "history":
      return flagIf(job === "run" && (has("tables.outages") || "history" in flags));
    case "drill":
      if (job !== "drill") return "unused";
      return "fault" in flags && (name === "for" || flags.fault === "all") ? "replaced" : "flag";
    default:
      if (subject === "inventory") return flagIf(section === "zones" && isPlanning(job) && !context.describesService);
      if (job === "capacity") return flagIf(section === "zones" && key.yaml !== "1");
      return flagIf(job !== "plan" || section !== "sites" || !has("needs.sites.max"));
  }
}

/** The subject "site" stands for `--survive site`, unless something else asks for a recovery. */
function useSubjectKey(context: Context): KeyUse {
  const { subject, wanted, flags, has } = context;
  if (isSubjectGiven(context)) return "replaced";
  return flagIf(wanted === "site" && subject === "inventory" && !has("needs.survive") && !("survive" in flags));
}

const useBesideSections = ({ path }: StatedKey, job: Job): KeyUse =>
  path === (job === "compare" ? "compare.designs" : "run") ? "read" : "unused";

function useTable(name: string, context: Context): KeyUse {
  const { job, subject, table, wanted } = context;
  const hasHosts = subject === "inventory" || subject === "stack";
  switch (name) {
    case "inventory":
    case "load":
      if (subject === name) return table ? "replaced" : "flag";
      return job === "capacity" && name === "load" && isSubjectGiven(context) ? "replaced" : "unused";
    case "applications":
      return flagIf(subject === "applications");
    case "quotes":
    case "model":
      return flagIf(job === "capacity" ? hasHosts : job === "plan" && subject === "inventory");
    case "tiers":
      return flagIf(job === "plan" && subject !== "applications" && (hasHosts || wanted !== "service"));
    case "restores":
      return flagIf(
        job === "plan" &&
          (hasHosts || subject === "applications" || (context.has("tables.tiers") && wanted !== "service")),
      );
    case "outages":
      return flagIf(job === "run");
    case "measured":
      return flagIf(job === "drill" && context.flags.fault !== "all");
    case "cluster":
      return flagIf(subject === "inventory");
    case "loadUnit":
      return flagIf(subject === "load");
    default:
      return flagIf(
        subject === "inventory" ||
          subject === "load" ||
          subject === "applications" ||
          ["quotes", "tiers", "restores"].some(
            (other) =>
              (context.has(`tables.${other}`) || other in context.flags) && useTable(other, context) === "flag",
          ),
      );
  }
}

/** The terms of a purchase that apply only to the hosts of an inventory, and those that apply to the nodes of one cluster too. */
const OF_INVENTORY = /^(storage|arrayPrice|measuredUse|witness|platform)$/;
const OF_CLUSTER = /^(host|license|powerPrice|budget|growth|horizon|spares|maxUtilization|zones)$/;
/** Those that only `capacity` has. */
const OF_ORDERS = /^(delivery|orderEvery|from)$/;

function appliesToPurchase(name: string, { values, yaml }: StatedKey, { job, subject, flags, has }: Context): boolean {
  if (job === "plan" && name === "budget" && !yaml.includes("/")) return false;
  if (job === "plan" && name === "from") return "buy" in flags;
  if (name === "extraCost") return subject === "inventory" && job === "capacity";
  if (subject === "inventory") return job === "capacity" || (job === "plan" && !OF_ORDERS.test(name));
  if (subject === "stack") return job === "capacity" && !OF_INVENTORY.test(name);
  if (name === "host" && (values.length > 1 || (job !== "capacity" && has("host")))) return false;
  if (job === "capacity") return OF_CLUSTER.test(name) || OF_ORDERS.test(name) || name === "owned";
  return job === "plan" ? OF_CLUSTER.test(name) : name === "host" || name === "powerPrice";
}

const NEVER_FOR_TABLES =
  /^(\$schema|title|description|x-.*|expect|experiment|drill|stack|slo|needs$|needs\.today)(\.|$)/;
/** The keys that no inventory has. */
const OF_ONE_CLUSTER =
  /^(architecture|nodes|nodeClasses|gpus|sites|quorum(?!\.witness)|fencing|safeguards|partitionClients|state|checkpoints|network|stalls|replication|requests|service\.(need|demand|capacityPerNode|minimum)|objectives\.(hours|days|degraded|rtoFrom|rtoAt|covers)|needs\.(prices|data\.size|services(?!\.0\.(growth|maxUtilization))))(\.|$)/;
/** The keys that an inventory has too, but that belong to a service if the scenario describes one. */
const OF_EITHER =
  /^(platform|storage|quorum|standby|host|license|service|needs\.(services|sites\.(distances|third|writeWithin)|safeguards|constraints\.(architectures|platforms|maxNodes|repairContracts)))(\.|$)/;
/** The keys of the recovery from a disaster, which `capacity` leaves to a plan. */
const OF_RECOVERY = /^(recovery|ransomware|needs\.survive(Ransomware)?)(\.|$)/;

function appliesToInventory({ path }: StatedKey, context: Context): boolean {
  const { job, has, flags } = context;
  const field = findPathOutsideNeeds(path) ?? path;
  if (NEVER_FOR_TABLES.test(path)) return false;
  if (context.describesService && (OF_EITHER.test(path) || OF_ONE_CLUSTER.test(field))) return false;
  // A file that chooses among subjects has this for another of them.
  if (path === "needs.data.size" && has("plan.subject")) return false;
  // A recovery names the inputs that it has no use for.
  if (job === "plan" && (has("needs.survive", "tables.tiers") || "survive" in flags || context.wanted === "site"))
    return true;
  if (OF_ONE_CLUSTER.test(field)) return false;
  if (job === "plan") return true;
  if (job === "capacity") return !OF_RECOVERY.test(path) && (!isNeed(field) || /\.(budget|growth)$/.test(path));
  return !OF_EITHER.test(path) && !isWithin(path, "recovery") && (!isNeed(field) || path === "needs.survive");
}

const isNeed = (path: string): boolean => isWithin(path, "needs");

/** The applications have their own servers, so the keys of a service's design are not theirs. */
const appliesToApplications = ({ path }: StatedKey, { describesService }: Context): boolean =>
  path === "needs" ||
  !(
    NEVER_FOR_TABLES.test(path) ||
    isWithin(path, "needs.constraints.architectures") ||
    (describesService && (OF_EITHER.test(path) || isOfServiceDesign(path)))
  );

const isOfServiceDesign = (path: string): boolean =>
  path !== "needs.data.size" && OF_ONE_CLUSTER.test(findPathOutsideNeeds(path) ?? path);

/** A history of load replaces the stated demand. */
const appliesToLoad = (key: StatedKey, context: Context): boolean =>
  !NEVER_FOR_TABLES.test(key.path) && !DEMAND_KEYS.includes(key.path) && useInPlanning(key, context) !== "unused";

function useInPlanning({ path, yaml }: StatedKey, { job, has, keepsTargets }: Context): KeyUse {
  const isTotaled = isWithin(path, "recovery.leadTime");
  const isForPlan = isWithin(path, "needs.today") || (OF_RECOVERY.test(path) && yaml !== "zone" && !isTotaled);
  if (job === "capacity" && isForPlan && !keepsTargets) return "unused";
  // Outside `needs`, a load is checked against nodes that the job has yet to choose.
  return /^service\.(demand|capacityPerNode|minimum)$/.test(path) && !has("nodes", "nodeClasses", "gpus")
    ? "flag"
    : "read";
}

function useInSimulation({ path, yaml }: StatedKey, { job, flags, has }: Context): KeyUse {
  if (!isNeed(path)) return "read";
  // Without a list of designs or a current setup, a comparison takes the usual ones.
  const isCompared = job === "compare" && (has("compare") || !has("needs.today") || has("needs.today.settings"));
  const isGiven = ["arch", "gpus"].some((flag) => flag in flags) || isCompared;
  // Only a plan can build what `settings` describes.
  const usesToday = !isGiven && has("needs.today") && !has("needs.today.settings") && !flags.platform?.includes(",");
  const isImplied = has("gpus") || ((has("platform") || "platform" in flags) && !has("needs.today.settings"));
  if (!isGiven && !usesToday && !isImplied) return "read";
  if (isWithin(path, "needs.today")) return flagIf(usesToday);
  if (job === "drill" && path === "needs.survive") {
    const fault = flags.fault ?? (has("drill.fault") ? "" : undefined);
    return flagIf(fault === undefined ? /site|region|zone/.test(yaml) : fault === "all");
  }
  return flagIf(isSimulatedNeed(path) || findPathOutsideNeeds(path) !== undefined);
}
