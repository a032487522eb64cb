import { expect, test } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { REPOSITORY, readAdviceFile } from "./adviceFile.mjs";
import { describeAdvice } from "./describeAdvice.mjs";

/** The lines of advice.txt that `npm test` checks: cheap ones, each with another kind of answer. */
export const QUICK_COMMANDS = [
  "plan --rto 48h --rpo 26h",
  "plan --availability 99%",
  "plan --rto 60s --max-nodes 1",
  "capacity --demand 2000/s --capacity-per-node 1000/s --availability 99.9%",
  "capacity scenarios/inventory/vms.csv --growth 15% --horizon 5y",
  "capacity test/advice/files/office.csv --quotes scenarios/inventory/quotes.csv",
];

export const cases = readAdviceFile().filter(({ command }) => command);

/**
 * Defines a test for each selected line. It detects changes, and does not show that the advice is right. If a change is
 * intended, run `npm run advice`.
 */
export function testStoredAdvice(isSelected: (command: string) => boolean): void {
  const selected = cases.filter(({ command }) => isSelected(command));
  test.each(selected)("the advice is unchanged for $command", async ({ args, advice }) => {
    expect(describeAdvice(await runHasim(args, {}, REPOSITORY))).toBe(advice);
  });
}
