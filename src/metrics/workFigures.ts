import { type Estimate, UNKNOWN } from "../kernel/statistics/estimates.js";
import type { Account } from "../solvers/simulation/observers/account.js";
import { Column } from "../solvers/simulation/observers/observation.js";
import type { Figures } from "./figures.js";
import type { Table } from "./sample.js";

/** Computes the metrics of the work accounts from plain Monte Carlo replications. */
export function workFigures(
  sample: Pick<Table, "observation" | "levelNames" | "column">,
  level: number,
): Record<string, Estimate> {
  const { accounts = [], horizon } = sample.observation;
  const told: Record<string, Estimate> = {};
  let at = Column.LEVELS + sample.levelNames.length;
  for (const { width, figures } of accounts) {
    const first = at;
    const sums = { horizon, level, column: (index: number) => sample.column(first + index) };
    for (const [name, figure] of Object.entries(figures))
      told[name] = typeof figure === "function" ? figure(sums) : figure;
    at += width;
  }
  return told;
}

/**
 * Returns the workload metrics without a simulation: unknown, except for constants and those that follow from a solved
 * chain.
 */
export function solvedWork(
  accounts: readonly Account[],
  { solved }: Pick<Figures, "solved">,
): Record<string, Estimate> {
  const all = accounts.flatMap(({ figures }) => Object.entries(figures));
  const told = Object.fromEntries(all.map(([name, figure]) => [name, typeof figure === "function" ? UNKNOWN : figure]));
  return Object.assign(told, ...accounts.map((one) => solved && one.solved?.(solved)));
}
