import { range } from "../../src/kernel/collections.js";
import type { Draws } from "./draws.js";

function drawApplications({ between, pick }: Draws): string[] {
  const rows = range(between(2, 5)).map((i) => [
    `app${i}`,
    pick(["$50", "$500", "$4000", "$30000"]),
    pick(["", "15m", "4h", "3d"]),
    pick(["", "5m", "1h", "26h"]),
    pick(["50 GB", "600 GB", "2 TB", "20 TB"]),
    i === 0 ? "" : pick(["", `app${between(0, i - 1)}`]),
  ]);
  return ["Application,Cost per hour,RTO,RPO,Data size,Depends on", ...rows.map(String)];
}

function drawVms({ between, pick }: Draws): string[] {
  const rows = range(between(2, 6)).map((i) => {
    const cpus = pick([2, 4, 8, 16]);
    return [`vm${i}`, between(1, 20), cpus, cpus * pick([2, 4, 8]), pick([60, 200, 900])];
  });
  return ["Name,Count,vCPUs,Memory (GB),Disk (GB)", ...rows.map(String)];
}

function drawQuotes({ between, pick }: Draws): string[] {
  const rows = range(between(1, 4)).map((i) => {
    const cores = pick([24, 32, 48, 64]);
    return [`host${i}`, cores, cores * pick([8, 12, 16]), `$${cores * between(400, 650)}`];
  });
  return ["Name,Cores,Memory (GB),Price", ...rows.map(String)];
}

const TABLES = { "applications.csv": drawApplications, "vms.csv": drawVms, "quotes.csv": drawQuotes };

/** Draws the text of each table that some arguments name, by its file name. */
export const drawTables = (args: readonly string[], draws: Draws): Record<string, string> =>
  Object.fromEntries(
    Object.entries(TABLES)
      .filter(([file]) => args.includes(file))
      .map(([file, draw]) => [file, `${draw(draws).join("\n")}\n`]),
  );
