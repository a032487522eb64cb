// A saved question and an exported scenario give the answer that wrote them. `exportedPlan.ts` has the exports of other plans.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { sumBy, unique } from "../../../src/kernel/collections.js";
import { isReleaseRun, sampleCases } from "../../releaseRun.js";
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

/** A saved question has the same figures, bill, choice and verdicts. The whole plan of a cluster is too slow for CI. */
export const checkSavedQuestion: Law = ({ answers }) => {
  const cases = answers.filter(({ question, result }) => !isClusterPlan(question) || (isReleaseRun && result.screen));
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

/** The downtime of an inventory is that of its average VM, and that of a pool the longest of any service. */
const DOWNTIME_ERROR = 0.1;

function compareHosts(first: Reply, again: Reply): string[] {
  const [before, after] = [first, again].map((reply) => {
    const purchases = listPurchases(reply.result);
    const getDowntime = ({ hosts, sizes }) => sizes.find((size) => size.hosts === hosts).downtimePerYear;
    const names = reply.result.assessment.targets.map(({ name }) => name.split(" ")[0]);
    return {
      sizes: listSizes(reply).join(" + "),
      downtime: sumBy(purchases, getDowntime) / purchases.length,
      targets: unique(names.filter((name) => name !== "budget"))
        .sort()
        .join(),
    };
  });
  return flattenAndDropFalsy(
    before.sizes !== after.sizes && `The answer has ${before.sizes} hosts, and its export ${after.sizes}.`,
    before.targets !== after.targets && `The answer judges [${before.targets}], and its export [${after.targets}].`,
    first.isMet !== again.isMet && `Only ${first.isMet ? "the answer" : "its export"} meets the targets.`,
    !(Math.abs(after.downtime - before.downtime) <= DOWNTIME_ERROR * before.downtime + 1) &&
      `The answer is down for ${before.downtime}s a year, and its export for ${after.downtime}s.`,
  );
}

/** The scenario that `capacity`, or the plan for a failed host of an inventory, exports gets the same purchase from `capacity`. */
export const checkExportedPurchase: Law = ({ answers }) => {
  const cases = answers.filter(({ result }) => !result.disasterRecovery?.tiers && listPurchases(result).length > 0);
  return checkEach(sampleCases(6, cases), ({ command }) => reopen(command, ["--out", "capacity"], compareHosts));
};
