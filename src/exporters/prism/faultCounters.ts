import type { Fault as ClusterFault } from "../../cluster/node/fault.js";
import type { Plant } from "../../cluster/plant.js";
import type { Law } from "../../kernel/distributions/law.js";

/** The properties of a fault that the counter model uses. The failover time is the cluster's. */
type Fault = Pick<ClusterFault, "name" | "detection" | "repair" | "needsCrew" | "inPlace">;

/** A fault in the PRISM counter model: its arrival distribution and the names of its rates and counters. */
export interface CountedFault {
  readonly fault: Fault;
  readonly arrival: Law;
  /** Name of its arrival rate. `isShock` is true if it takes down all nodes at once. */
  readonly strikes: string;
  readonly strikesAll: boolean;
  /** Names of its detection rate and its repair rate. */
  readonly detects: string;
  readonly repairs: string;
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
export function countedFaults(plant: Plant): CountedFault[] {
  const found = faultsOf(plant).filter(({ arrival }) => arrival.mean < Number.POSITIVE_INFINITY);
  const tags = identifiers(found.map(({ fault }) => fault.name));
  /**
   * Returns a function that names a fault's counter: the base name, plus the tag of the first fault with the same key
   * if the keys differ.
   */
  const named = (base: string, like: (fault: Fault) => string) => {
    const likes = found.map(({ fault }) => like(fault));
    const alone = new Set(likes).size <= 1;
    return (i: number): string => (alone ? base : `${base}_${tags[likes.indexOf(likes[i]!)]}`);
  };
  const modes = found.filter(({ strikesAll }) => !strikesAll).length;
  const detects = named("det", byDetection);
  const repairs = named("mu", byRepair);
  const lost = named("und", (fault) => `${byDetection(fault)} ${byRepair(fault)} ${fault.inPlace}`);
  const lostSpares = named("spu", (fault) => `${byDetection(fault)} ${byRepair(fault)}`);
  const broken = named("rep", byRepair);
  const restarting = named("res", byRepair);
  const lostTaking = named("utk", (fault) => `${byDetection(fault)} ${byRepair(fault)}`);
  const restartingTaking = named("rtk", byRepair);
  return found.map((one, i) => ({
    ...one,
    strikes: one.strikesAll ? "shocks" : modes === 1 ? "lam" : `lam_${tags[i]}`,
    detects: detects(i),
    repairs: repairs(i),
    lost: lost(i),
    lostSpares: lostSpares(i),
    broken: broken(i),
    restarting: restarting(i),
    lostTaking: one.fault.inPlace ? lostTaking(i) : lost(i),
    restartingTaking: restartingTaking(i),
  }));
}

const byDetection = ({ detection }: Fault): string =>
  detection.kind === "immediate" ? "at once" : `${detection.mean}`;
const byRepair = ({ repair, needsCrew }: Fault): string => `${repair.mean} ${needsCrew}`;

function faultsOf({ classes, commonCause }: Plant): { fault: Fault; arrival: Law; strikesAll: boolean }[] {
  const faults = classes[0]!.modes.map((mode) => ({
    fault: { ...mode, inPlace: mode.recovery === "in-place" },
    arrival: mode.life,
    strikesAll: false,
  }));
  if (!commonCause) return faults;
  const fault = { ...commonCause, name: "commonCause", inPlace: false };
  return [...faults, { fault, arrival: commonCause.every, strikesAll: true }];
}

/** Converts names to unique identifier fragments. */
function identifiers(words: readonly string[]): string[] {
  const taken: string[] = [];
  for (const word of words) {
    const plain = word.replaceAll(/[^A-Za-z0-9]+/g, "");
    taken.push(plain === "" || taken.includes(plain) ? `${plain}_${taken.length + 1}` : plain);
  }
  return taken;
}
