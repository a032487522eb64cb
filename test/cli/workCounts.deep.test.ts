// @module-tag deep
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { sampleCases } from "../sampling.js";

const FLEET = "--prices cloud --state stateless --demand 8000/s --capacity-per-node 500/s";
const COUNTS = ["searches", "scenarios", "passes", "trials", "events"];

/**
 * The work of each default screen: searches, parsed scenarios, passes of the episode solver, trials of drills and simulated events.
 * If a change needs more, or saves much, run `npm run bench -- speed` and then update the row.
 */
const SCREENS: [command: string, counts: number[]][] = [
  ["run --arch n+1 --nodes 6", [0, 3, 56, 0, 461_000]],
  ["compare --arch single,backup-and-restore,active-passive,n+1 --services 5", [0, 10, 8, 484, 0]],
  ["plan --rto node=1m,site=4h --rpo 5m --survive site --data-size 4TB", [8, 231, 95, 2240, 0]],
  ["plan --survive site,ransomware --rto 1h --rpo 15m --data-size 4TB", [15, 578, 37, 7650, 0]],
  ["plan --gpus 1024 --mtbf 1y", [56, 69, 20, 0, 0]],
  ["plan --rto 5m --rpo 1m --downtime-cost $8000/h", [29, 240, 115, 1440, 0]],
  ["plan --rto 4h --rpo 1h", [8, 116, 78, 0, 0]],
  ["plan --prices cloud --max-sites 3 --rto 30s --rpo 0s", [29, 136, 30, 15_800, 0]],
  [
    "plan --environment cloud --max-sites 3 --availability 99.95% --rto 5m --rpo 1m --downtime-cost $12000/h",
    [10, 98, 52, 24_700, 0],
  ],
  [`plan ${FLEET} --rto 4h`, [89, 42, 3, 1200, 1_930_000]],
];

it.each(sampleCases(SCREENS.length, SCREENS))("%s does the work that its screen needs", async (command, expected) => {
  const script = join(import.meta.dirname, "countWork.mjs");
  const counts = JSON.parse((await promisify(execFile)(process.execPath, [script, ...command.split(" ")])).stdout);
  for (const [i, name] of COUNTS.entries()) {
    expect(counts[name], name).toBeLessThanOrEqual(1.15 * expected[i]);
    // A counted function that has been renamed would give 0.
    expect(counts[name], name).toBeGreaterThanOrEqual(0.7 * expected[i]);
  }
});
