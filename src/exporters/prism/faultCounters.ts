import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import type { CompiledNodeFault } from "../../cluster/node/faultDefinitions.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";

/** The properties of a fault that the counter model uses. The failover time is the cluster's. */
type Fault = Pick<CompiledNodeFault, "name" | "detection" | "repair" | "needsCrew" | "inPlace">;

/** A fault in the PRISM counter model: its arrival distribution and the names of its rates and counters. */
export interface PrismFaultCounterSpec {
  readonly fault: Fault;
  readonly arrival: Distribution;
  /** Name of its arrival rate. `isShock` is true if it takes down all nodes at once. */
  readonly rateName: string;
  readonly isShock: boolean;
  /** Names of its detection rate and its repair rate. */
  readonly detectionRate: string;
  readonly repairRate: string;
  /**
   * Counter names: slots lost but undetected, idle spares failed but undetected, nodes in repair, and slots waiting for
   * an in-place repair.
   */
  readonly lost: string;
  readonly lostSpares: string;
  readonly broken: string;
  readonly restarting: string;
  /**
   * Counterparts of `lost` and `restarting` for slots that were in the middle of a failover. They differ only for
   * faults repaired in place.
   */
  readonly lostTaking: string;
  readonly restartingTaking: string;
}

/**
 * Returns the faults of a cluster with one node class, omitting those that never occur. Faults with the same detection
 * and repair share counters.
 */
export function listPrismFaultCounterSpecs(config: ClusterConfig): PrismFaultCounterSpec[] {
  const faults = listFaults(config).filter(({ arrival }) => arrival.mean < Number.POSITIVE_INFINITY);
  const tags = toIdentifiers(faults.map(({ fault }) => fault.name));
  /**
   * Returns a function that names a fault's counter: the base name, plus the tag of the first fault with the same key
   * if the keys differ.
   */
  const createNamer = (base: string, getKey: (fault: Fault) => string) => {
    const keys = faults.map(({ fault }) => getKey(fault));
    const allEqual = new Set(keys).size <= 1;
    return (i: number): string => (allEqual ? base : `${base}_${tags[keys.indexOf(keys[i]!)]}`);
  };
  const modes = faults.filter(({ isShock }) => !isShock).length;
  const detects = createNamer("det", detectionKey);
  const repairs = createNamer("mu", repairKey);
  const lost = createNamer("und", (fault) => `${detectionKey(fault)} ${repairKey(fault)} ${fault.inPlace}`);
  const lostSpares = createNamer("spu", (fault) => `${detectionKey(fault)} ${repairKey(fault)}`);
  const broken = createNamer("rep", repairKey);
  const restarting = createNamer("res", repairKey);
  const lostTaking = createNamer("utk", (fault) => `${detectionKey(fault)} ${repairKey(fault)}`);
  const restartingTaking = createNamer("rtk", repairKey);
  return faults.map((entry, i) => ({
    ...entry,
    rateName: entry.isShock ? "shocks" : modes === 1 ? "lam" : `lam_${tags[i]}`,
    detectionRate: detects(i),
    repairRate: repairs(i),
    lost: lost(i),
    lostSpares: lostSpares(i),
    broken: broken(i),
    restarting: restarting(i),
    lostTaking: entry.fault.inPlace ? lostTaking(i) : lost(i),
    restartingTaking: restartingTaking(i),
  }));
}

const detectionKey = ({ detection }: Fault): string =>
  detection.kind === "immediate" ? "at once" : `${detection.mean}`;
const repairKey = ({ repair, needsCrew }: Fault): string => `${repair.mean} ${needsCrew}`;

function listFaults({
  classes,
  commonCause,
}: ClusterConfig): { fault: Fault; arrival: Distribution; isShock: boolean }[] {
  const faults = classes[0]!.modes.map((mode) => ({
    fault: { ...mode, inPlace: mode.recovery === "in-place" },
    arrival: mode.life,
    isShock: false,
  }));
  if (!commonCause) return faults;
  const fault = { ...commonCause, name: "commonCause", inPlace: false };
  return [...faults, { fault, arrival: commonCause.every, isShock: true }];
}

/** Converts names to unique identifier fragments. */
function toIdentifiers(names: readonly string[]): string[] {
  const taken: string[] = [];
  for (const name of names) {
    const plain = name.replaceAll(/[^A-Za-z0-9]+/g, "");
    taken.push(plain === "" || taken.includes(plain) ? `${plain}_${taken.length + 1}` : plain);
  }
  return taken;
}
