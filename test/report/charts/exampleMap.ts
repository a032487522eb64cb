import type { DecisionMap } from "../../../src/results/planResultSchema.js";

/** Builds a map from rows of digits, highest cost first: 0 is a single server, others are clusters, and a dot is none. */
export function buildExampleMap(...rows: readonly string[]): DecisionMap {
  const cells = rows.toReversed().map((row) => [...row].map((digit) => (digit === "." ? null : Number(digit))));
  return {
    rtos: cells[0]!.map((_, i) => 3600 * (i + 1)),
    rtoOf: null,
    downtimeCostsPerHour: cells.map((_, i) => 100 * (i + 1)),
    designs: Array.from({ length: Math.max(...cells.flat().map((i) => i ?? -1)) + 1 }, (_, i) => ({
      id: `${i}`,
      architecture: i === 0 ? "single" : "active-active",
      nodes: i + 1,
      copies: 1,
      repairContract: null,
      settings: null,
      choice: i === 0 ? "neither" : "ha",
      infrastructure: 1000 * (i + 1),
    })),
    cells,
    own: { row: 0, column: 0 },
  };
}
