// A saved question and an exported scenario give the answer that wrote them. `exportedPlan.ts` has the exports of other plans.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { sumBy, unique } from "../../../src/kernel/collections.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, runCommand } from "../answerSystem.js";
import { isClusterPlan } from "../questions.js";
import { checkEach, type Law, type Violation } from "./law.js";
import { listFigures } from "./unusedInput.js";

type Reply = Pick<Answer, "result" | "isMet">;

/** Runs a command with a flag that writes a file, and compares its answer with that of the next command on the file. */
async function reopen(
  command: string,
  [flag, next]: readonly [flag: string, next: string],
  compare: (first: Reply, again: Reply) => string[],
): Promise<Violation[]> {
  const folder = mkdtempSync(join(tmpdir(), "hasim-law-"));
  const formatCommands = (file: string) => [`${command} ${flag} '${file}'`, `${next} '${file}'`];
  try {
    const [write, read] = formatCommands(join(folder, "written.yaml"));
    const problems = compare(await runCommand(write), await runCommand(read));
    return problems.map((problem) => ({ problem, commands: formatCommands("written.yaml") }));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A file has a name, which a result may repeat as that of a design. */
function compareFigures(first: Reply, again: Reply): string[] {
  const [before, after] = [first, again].map(
    ({ result, isMet }) => new Set([...listFigures(result), `met is ${isMet}`]),
  );
  const difference = unique([...before, ...after]).find((one) => before.has(one) !== after.has(one));
  return difference ? [`Only in one answer ${difference}.`] : [];
}

/** `--save` refuses these. */
const comparesFiles = (command: string): boolean => /^compare \S+\.yaml \S+\.yaml/.test(command);

/** A saved question has the same figures, bill, choice and verdicts. The whole plan of a cluster is too slow for CI. */
export const checkSavedQuestion: Law = ({ answers }) => {
  const cases = answers.filter(({ question, command }) => !isClusterPlan(question) && !comparesFiles(command));
  return checkEach(sampleCases(40, cases, answers.length), ({ command }) =>
    reopen(command, ["--save", command.split(" ")[0]], compareFigures),
  );
};

/** Lists the purchases of a load, of pools, or of the clusters of an inventory. */
const listPurchases = ({ purchase, pools, clusters = [] }) =>
  purchase ? [purchase] : (pools ?? clusters).flatMap((one) => one.purchase ?? []);

/** Lists the hosts of each cluster. */
const listSizes = ({ result }: Reply): number[] =>
  listPurchases(result).flatMap(({ hosts, split }) =>
    split ? Array(split.clusters).fill(split.hostsPerCluster) : hosts,
  );

/** An inventory estimates which VMs wait for room, whereas a pool runs its scheduler. */
const DOWNTIME_ERROR = 0.1;

/** Returns the cost of downtime, which covers all VMs. The time is that of an inventory's average VM, but a pool's longest. */
function measureDowntime(purchases): { amount: number; unit: string } {
  const sizes = purchases.map(({ hosts, sizes }) => sizes.find((size) => size.hosts === hosts));
  return sizes.every(({ downtimeCostPerYear }) => downtimeCostPerYear !== null)
    ? { amount: sumBy(sizes, ({ downtimeCostPerYear }) => downtimeCostPerYear), unit: "dollars" }
    : { amount: sumBy(sizes, ({ downtimePerYear }) => downtimePerYear) / sizes.length, unit: "seconds" };
}

function compareHosts(first: Reply, again: Reply): string[] {
  const [before, after] = [first, again].map((reply) => {
    const names = reply.result.assessment.targets.map(({ name }) => name.split(" ")[0]);
    return {
      sizes: listSizes(reply).join(" + "),
      downtime: measureDowntime(listPurchases(reply.result)),
      targets: unique(names.filter((name) => name !== "budget"))
        .sort()
        .join(),
    };
  });
  const own = before.downtime;
  const other = after.downtime;
  return flattenAndDropFalsy(
    before.sizes !== after.sizes && `The answer has ${before.sizes} hosts, and its export ${after.sizes}.`,
    before.targets !== after.targets && `The answer judges [${before.targets}], and its export [${after.targets}].`,
    first.isMet !== again.isMet && `Only ${first.isMet ? "the answer" : "its export"} meets the targets.`,
    !(Math.abs(other.amount - own.amount) <= DOWNTIME_ERROR * own.amount + 1) &&
      `The answer loses ${own.amount} ${own.unit} a year, and its export ${other.amount} ${other.unit}.`,
  );
}

/** The scenario that `capacity`, or the plan for a failed host of an inventory, exports gets the same purchase from `capacity`. */
export const checkExportedPurchase: Law = ({ answers }) => {
  const cases = answers.filter(({ result }) => !result.disasterRecovery?.tiers && listPurchases(result).length > 0);
  return checkEach(sampleCases(6, cases), ({ command }) => reopen(command, ["--out", "capacity"], compareHosts));
};
