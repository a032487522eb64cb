import type { ClusterConfig } from "../../cluster/clusterConfig.js";
import { countWorkSlotsNeededAtPeak } from "../../cluster/workload/loadPeriods.js";
import { HOUR } from "../../input/units/timeConstants.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { PrismFaultCounterSpec } from "./faultCounters.js";

/** A rate constant of a PRISM model: its name, the distribution whose mean defines it, and the event it describes. */
export interface PrismRateConstant {
  readonly name: string;
  readonly distribution: Distribution;
  readonly description: string;
}

/** Returns whether the text of a PRISM model uses an identifier. */
export type PrismIdentifierUsedPredicate = (name: string) => boolean;

/** Returns the rates that a counter model uses. */
export function listPrismRateConstants(
  { takeover }: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
  uses: PrismIdentifierUsedPredicate,
): PrismRateConstant[] {
  const rates: PrismRateConstant[] = [
    ...faults.map(({ fault, arrival, rateName, isShock }) => ({
      name: rateName,
      distribution: arrival,
      description: isShock ? "a correlated failure occurs" : `a node fails: ${fault.name}`,
    })),
    ...mergeSharedRates(faults, ({ fault, detectionRate }) => ({
      name: detectionRate,
      distribution: fault.detection,
      description: "a failure is detected",
    })),
    { name: "fo", distribution: takeover.law, description: "a failover completes" },
    { name: "man", distribution: takeover.manual, description: "an operator completes a failover" },
    ...mergeSharedRates(faults, ({ fault, repairRate }) => ({
      name: repairRate,
      distribution: fault.repair,
      description: "a node is repaired",
    })),
  ];
  return rates.filter(({ name, distribution }) => distribution.kind !== "immediate" && uses(name));
}

/** Returns one rate for each name that faults share, with those faults listed in its description. */
function mergeSharedRates(
  faults: readonly PrismFaultCounterSpec[],
  getRate: (of: PrismFaultCounterSpec) => PrismRateConstant,
): PrismRateConstant[] {
  const shared = new Map<string, { rate: PrismRateConstant; faultNames: string[] }>();
  for (const entry of faults) {
    const rate = getRate(entry);
    const known = shared.get(rate.name);
    if (known) known.faultNames.push(entry.fault.name);
    else shared.set(rate.name, { rate, faultNames: [entry.fault.name] });
  }
  return [...shared.values()].map(({ rate, faultNames }) => ({
    ...rate,
    description: `${rate.description}: ${faultNames.join(", ")}`,
  }));
}

/** Returns the declarations of the constants that a counter model uses. */
export function formatPrismConstants(
  config: ClusterConfig,
  rates: readonly PrismRateConstant[],
  uses: PrismIdentifierUsedPredicate,
): string[] {
  const { classes, slots, crews, takeover, standby, load } = config;
  const ifUsed = (name: string, text: string) => (uses(name) ? [`const ${text}`] : []);
  return [
    `const int nodes = ${classes[0]!.count};`,
    `const int slots = ${slots};`,
    ...ifUsed("spares", "int spares = nodes-slots;"),
    `const int need = ${countWorkSlotsNeededAtPeak(config)}; // slots that must be active`,
    ...ifUsed("crews", `int crews = ${crews}; // concurrent repairs`),
    ...rates.map(formatPrismRateConstant),
    ...ifUsed(
      "alpha",
      `double alpha = ${formatDouble(standby.factor)}; // failure rate of an idle spare, relative to an active node`,
    ),
    ...ifUsed("c", `double c = ${formatDouble(takeover.coverage)}; // failover success rate`),
    ...ifUsed("demand", `double demand = ${formatDouble(load?.demand ?? 0)}; // load`),
    ...ifUsed("capacity", `double capacity = ${formatDouble(load?.capacityPerNode ?? 0)}; // capacity of one node`),
  ];
}

/** Returns the declaration of a rate, per hour. */
export function formatPrismRateConstant({ name, distribution, description }: PrismRateConstant): string {
  const inHours = distribution.mean >= HOUR;
  const mean = Number((inHours ? distribution.mean / HOUR : distribution.mean).toPrecision(15));
  const unit = inHours ? "h" : "s";
  const kind = distribution.kind === "exponential" ? "" : `, ${distribution.kind} in the scenario`;
  return `const double ${name} = ${inHours ? 1 : HOUR}/${formatDouble(mean)}; // ${description}, mean ${Number(mean.toPrecision(6))} ${unit}${kind}`;
}

/** Formats a number for PRISM. Integers beyond its integer range are written as doubles. */
export function formatDouble(x: number): string {
  return Number.isInteger(x) && Math.abs(x) >= 2 ** 31 && x < 1e21 ? `${x}.0` : `${x}`;
}

/**
 * Returns the PRISM expression for the fraction of demand that is served while the service is up. Requests sent to a
 * node with an undetected failure are lost, and the rest are served up to capacity.
 */
export function formatPrismServedDemandFormula(
  config: ClusterConfig,
  faults: readonly PrismFaultCounterSpec[],
  counters: ReadonlySet<string>,
): string {
  if (config.hosting === "each") return "act/slots";
  const lost = [...new Set(faults.flatMap((fault) => [fault.lost, fault.lostTaking]))].filter((counter) =>
    counters.has(counter),
  );
  const reached = lost.length > 0 ? `act/max(1,act+${lost.join("+")})` : "1";
  return `min(${reached},${config.load ? "act*capacity/demand" : "act/need"})`;
}
