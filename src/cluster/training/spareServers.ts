import { sum, sumBy } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { solveMachineRepair } from "../../kernel/math/machineRepair.js";
import type { ClusterSpec } from "../clusterSpec.js";
import type { BacklogLevel } from "./repairBacklog.js";
import { listBacklogLevels } from "./repairBacklog.js";

/** How the servers of a job break and are repaired, as in the machine repair model (a birth-death process). */
export interface RepairLoad {
  /** Mean time to repair over mean time to failure, summed over the failures that a spare takes over. */
  readonly perServer: number;
  /** The number of repairs that can run at once. */
  readonly crews: number;
  /** How bad weeks make `perServer` vary. Default: it does not. */
  readonly levels?: readonly BacklogLevel[];
  /** The time of a repair, if repairs queue and all are alike. Without it, a queue is solved for exponential times. */
  readonly queuedRepair?: Distribution;
}

/** Sums up a cluster's failure modes. Technicians limit the repairs if most of the repair time needs one. */
export function measureRepairLoad({ classes, nodes, crews }: ClusterSpec): RepairLoad {
  const loads = classes.flatMap(({ count, modes }) =>
    modes
      .filter(({ recovery, parts }) => recovery === "failover" && parts.count === parts.need)
      .map((mode) => ({ mode, load: ((count / nodes) * mode.parts.count * mode.repair.mean) / mode.life.mean })),
  );
  const perServer = sumBy(loads, ({ load }) => load);
  const crewed = loads.filter(({ mode }) => mode.needsCrew);
  const isLimited = sumBy(crewed, ({ load }) => load) > perServer / 2;
  const varying = loads.filter(({ mode, load }) => mode.badWeeks && load > 0 && Number.isFinite(load));
  const varyingShare = sumBy(varying, ({ load }) => load) / perServer;
  const mode = varying[0]?.mode;
  return {
    perServer,
    crews: isLimited ? (crewed[0]!.mode.crews ?? crews) : Number.POSITIVE_INFINITY,
    ...(mode && {
      levels: listBacklogLevels(mode.badWeeks!, mode.repair).map(({ factor, shares }) => ({
        factor: 1 + varyingShare * (factor - 1),
        shares,
      })),
    }),
  };
}

/** Weights are scaled down at this size, before they can overflow. */
const MAX_WEIGHT = 1e200;
/** Falling weights below this share of their sum add nothing. */
const NEGLIGIBLE_WEIGHT = 1e-18;

const CONSTANT_LOAD: readonly BacklogLevel[] = [{ factor: 1, shares: [1, 0] }];

/** Shares of all time, by the number of broken servers. */
interface SpareShares {
  /** Fewer are broken than there are spares. */
  withSpare: number;
  /** Every spare is in use. */
  exhausted: number;
  /** More are broken than there are spares. */
  waiting: number;
}

/**
 * Solves the machine repair model for calm and for bad weeks. With unlimited crews, the number of broken servers at each
 * level of the load is binomial, whatever the distribution of the repair time.
 */
export function computeSpareShares(
  workers: number,
  spares: number,
  { perServer, crews, levels = CONSTANT_LOAD, queuedRepair }: RepairLoad,
): SpareShares[] {
  const solved = levels.map(({ factor }) =>
    queuedRepair
      ? splitAtSpares(
          solveMachineRepair(workers + spares, (factor * perServer) / queuedRepair.mean, queuedRepair, crews),
          spares,
        )
      : solveBirthDeath(workers + spares, spares, factor * perServer, crews),
  );
  return [0, 1].map((weeks) => {
    const average = (key: keyof SpareShares): number =>
      sum(solved.map((one, i) => levels[i]!.shares[weeks]! * one[key]));
    return { withSpare: average("withSpare"), exhausted: average("exhausted"), waiting: average("waiting") };
  });
}

/** @param broken the probabilities that 0, 1, 2… servers are broken. */
const splitAtSpares = (broken: readonly number[], spares: number): SpareShares => ({
  withSpare: sum(broken.slice(0, spares)),
  exhausted: broken[spares] ?? 0,
  waiting: sum(broken.slice(spares + 1)),
});

function solveBirthDeath(servers: number, spares: number, perServer: number, crews: number): SpareShares {
  let weight = 1;
  let total = 0;
  let withSpare = 0;
  let exhausted = 0;
  let waiting = 0;
  for (let broken = 0; weight > (broken > spares ? NEGLIGIBLE_WEIGHT * waiting : 0); broken++) {
    total += weight;
    if (broken < spares) withSpare += weight;
    else if (broken === spares) exhausted = weight;
    else waiting += weight;
    if (total > MAX_WEIGHT)
      [weight, withSpare, exhausted, waiting, total] = [
        weight / total,
        withSpare / total,
        exhausted / total,
        waiting / total,
        1,
      ];
    weight *= ((servers - broken) * perServer) / Math.min(broken + 1, crews);
  }
  return { withSpare: withSpare / total, exhausted: exhausted / total, waiting: waiting / total };
}

/** Returns the long-run share of time in which more servers are broken than there are spares. */
export const computeWaitingShare = (workers: number, spares: number, load: RepairLoad): number =>
  Math.min(
    1,
    sumBy(computeSpareShares(workers, spares, load), ({ waiting }) => waiting),
  );
