// `npm run simulations -- [FILE…]` stores a long simulation of these clusters, or of all that the episode solver accepts.
import { readFileSync, writeFileSync } from "node:fs";
import { solveEpisodes } from "../src/solvers/episodes/solveEpisodes.js";
import {
  buildCluster,
  listClusterFiles,
  listDisagreements,
  readEpisodeFigures,
  readSimulations,
  SIMULATIONS_FILE,
  simulateLong,
} from "../test/solvers/episodes/longSimulations.js";

const EVENTS = 4e6;

const named = process.argv.slice(2);
const stored = readSimulations();
const round = (_key: string, value: unknown) => (typeof value === "number" ? Number(value.toPrecision(7)) : value);
const lines: string[] = [];
for (const file of listClusterFiles()) {
  const cluster = buildCluster(readFileSync(file, "utf8"))!;
  const solution = solveEpisodes(cluster.design.model);
  if ("refusal" in solution) {
    console.log(`${file}: refused (${solution.refusal})`);
    continue;
  }
  const kept = named.length > 0 && !named.includes(file) ? stored.get(file) : undefined;
  const simulation = kept ?? simulateLong(cluster, EVENTS);
  lines.push(`${JSON.stringify([file, simulation], round)}\n`);
  for (const text of listDisagreements(readEpisodeFigures(cluster, solution, simulation.rto), simulation.figures))
    console.log(`${file}: ${text}`);
}
writeFileSync(SIMULATIONS_FILE, lines.join(""));
console.log(`Stored ${lines.length} simulations.`);
