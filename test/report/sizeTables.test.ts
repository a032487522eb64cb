// @module-tag deep

import { expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

/** Reads the nodes, the percentage of utilization and the verdict of each row in the table of sizes. */
async function readSizes(flags: string) {
  const { stdout } = await runHasim(`capacity --demand 3600/s --capacity-per-node 500/s ${flags}`.split(" "));
  const rows = stdout.matchAll(/^[→ ] (?:N\+\d+ +)?(\d+) .*\$[\d,]+ +(?:✗ )?(\d+)% .*([✓✗?])/gm);
  return [...rows].map(([, nodes, busy, mark]) => ({ nodes: Number(nodes), busy: Number(busy), mark }));
}

it.each(sampleCases(2, ["--spares 1", "--zones 3"]))(
  "with %s, no table passes a size that lacks the headroom",
  async (flags) => {
    const short = await readSizes(flags);
    const detailed = await readSizes(`${flags} --details`);
    expect(short).toHaveLength(3);
    expect(detailed).toEqual(expect.arrayContaining(short));
    for (const { busy, mark } of detailed) expect(mark).toBe(busy > 80 ? "✗" : "✓");
  },
);
