// @module-tag deep
// Each target lies just over a figure that is rounded up past it.

import { expect, it } from "vitest";
import { charts } from "../../src/index.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { runHasim } from "../cli/runCli.js";
import { answerQuestion, runCommand } from "../corpus/answerSystem.js";
import { checkTickedFigures } from "../corpus/laws/tickedFigures.js";
import { splitCommand } from "../corpus/questions.js";
import { sampleCases } from "../sampling.js";

const PAIR = "--scope cluster --set failover.mean=30s --arch active-passive";

it.each(sampleCases(3, [`compare ${PAIR},single`, `drill ${PAIR} --fault all`, `run ${PAIR}`]))(
  "%s prints no more than an RTO that it meets",
  async (subject) => {
    const { result } = await runCommand(`run ${PAIR} --rto 10m`);
    const tight = Math.ceil(10 * result.serverFailure.recoveryTime + 1) / 10;
    const { stdout } = await runHasim(splitCommand(`${subject} --rto ${tight}s`));
    expect(tight).toBeLessThan(Math.ceil(result.serverFailure.recoveryTime));
    expect(stdout).toContain("✓");
    expect(stdout).not.toMatch(new RegExp(`(?<!m )\\b${Math.ceil(tight)}s`));
  },
);

it.each(
  sampleCases(3, ["run --arch single", "compare --arch single,active-passive", "plan --arch single --max-nodes 1"]),
)("%s prints no more downtime than a target that it meets", async (command) => {
  // The server is down for 8h 45m 30s a year, which rounds to 8h 50m. 99.9% allows 8h 46m.
  const down = (8 * 3600 + 45 * 60 + 30) / YEAR;
  const repair = `'{exponential: ${(1000 * down) / (1 - down)}h}'`;
  const subject = `${command} --state stateless --environment none --mtbf 1000h --mttr ${repair}`;
  const answer = await answerQuestion({ subject, prices: "", targets: { unavailability: 0.001 }, hasScreen: true });
  expect(await checkTickedFigures({ answers: [answer] })).toEqual([]);
  expect((await runHasim(splitCommand(answer.command))).stdout).toMatch(/✓.*8h 4[56]m|8h 4[56]m.*✓/);
});

it("the chart of a comparison ticks the loss that meets the RPO, and not the worst case", async () => {
  const { result } = await runCommand("compare --platform patroni,repmgr --rpo 10s");
  expect(result.purchases[0].recovery.dataLoss).toBeGreaterThan(10);
  const ticked = [...JSON.stringify(Object.values(charts(result))[0]).matchAll(/✓ ([\d.]+)s/g)];
  expect(ticked.length).toBeGreaterThan(0);
  for (const [, seconds] of ticked) expect(Number(seconds)).toBeLessThanOrEqual(10);
});
