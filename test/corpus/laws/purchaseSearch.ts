// The search for a purchase is held against the same question with one choice made for it, and without its price of downtime.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, REPOSITORY, runCommand } from "../answerSystem.js";
import { formatCommand, splitCommand } from "../questions.js";
import { checkEach, INDIFFERENCE, type Law, type Violation } from "./law.js";

/** CI forces one choice in this many. */
const STEP = 8;
const QUOTES = /(?<=--quotes )\S+/;
const PRICE = / ?--downtime-cost \S+/;

/** A plan for a lost site also chooses a recovery, which the cost of its hosts leaves out. */
const isPurchase = ({ result, question }: Answer): boolean =>
  result.purchase !== undefined && !result.disasterRecovery?.tiers && !question.edge;

/** The orders and the downtime until the horizon. */
const addUpCost = ({ totalCost, horizon, quotes: [chosen] }): number =>
  totalCost + ((chosen.meanDowntimeCostPerYear ?? chosen.downtimeCostPerYear ?? 0) * horizon) / YEAR;

/** A command with one choice made for it. */
interface Forced {
  readonly command: string;
  /** The one row that is kept of its table of quotes, from 1. */
  readonly quote?: number;
}

function listForcedChoices({ command, result: { purchase } }: Answer): Forced[] {
  const spares = /--(spares|arch)/.test(command) ? [] : ["--spares 1", "--spares 2", "--spares 3"];
  // An array without a price would always be cheaper than disks.
  const mayChooseStorage = purchase.designs && !/--(storage|witness|zones)/.test(command);
  const storages = [
    ...(command.includes("--array-price") ? ["--storage shared"] : []),
    ...(purchase.designs?.some(({ kind }) => kind === "pair") ? ["--witness none"] : []),
  ];
  return [
    ...[...spares, ...(mayChooseStorage ? storages : [])].map((flag) => ({ command: `${command} ${flag}` })),
    ...(QUOTES.test(command) ? purchase.quotes.map((_, i: number) => ({ command, quote: i + 1 })) : []),
  ];
}

/** Returns undefined if the forced choice cannot be bought. */
async function askForced({ command, quote }: Forced) {
  const read = (path: string): string => readFileSync(join(REPOSITORY, path), "utf8");
  const args = [...splitCommand(command), "--json"];
  const path = quote && QUOTES.exec(command)![0];
  const lines = path ? read(path).split("\n") : [];
  const locate = (arg: string): string => (/^(scenarios|test)\//.test(arg) ? join(REPOSITORY, arg) : arg);
  const files = path ? { "quote.csv": `${lines[0]}\n${lines[quote]}\n` } : {};
  const { code, stdout } = await runHasim(
    args.map((arg) => (arg === path ? "quote.csv" : locate(arg))),
    files,
  );
  return code === 0 ? JSON.parse(stdout).purchase : undefined;
}

async function force(free: Answer, forced: Forced): Promise<Violation[]> {
  const purchase = await askForced(forced);
  // Alone, a quote without disks leaves out its array.
  if (!purchase || (purchase.leavesOut?.length ?? 0) > (free.result.purchase.leavesOut?.length ?? 0)) return [];
  const own = free.isMet ? addUpCost(free.result.purchase) : Number.POSITIVE_INFINITY;
  if (own <= INDIFFERENCE * addUpCost(purchase)) return [];
  const problem = `The free search costs ${own.toFixed()}, and ${purchase.hosts} of ${purchase.model} ${addUpCost(purchase).toFixed()}.`;
  const only = forced.quote ? ` # with only quote ${forced.quote}` : "";
  return [{ problem, commands: [free.command, `${forced.command}${only}`] }];
}

/** No forced quote, storage design or number of spares meets the targets for less than the free search. */
export const checkForcedPurchase: Law = ({ answers }) => {
  const cases = answers
    .filter(isPurchase)
    .flatMap((free) => listForcedChoices(free).map((forced) => ({ free, forced })));
  return checkEach(sampleCases(STEP, cases), ({ free, forced }) => force(free, forced));
};

/** Says what a purchase has lost against the one for which downtime has no price, if anything. */
function findLoss(priced: Pick<Answer, "result" | "isMet">, unpriced: Pick<Answer, "result" | "isMet">) {
  const own = priced.result.purchase;
  const other = unpriced.result.purchase;
  const hasSpare = ({ sizes, hosts }): boolean => sizes.find((size) => size.hosts === hosts).spares > 0;
  const isSameDesign = own.model === other.model && own.designs?.[0].kind === other.designs?.[0].kind;
  if (unpriced.isMet && !priced.isMet) return "a target";
  if (own.spares < other.spares || (hasSpare(other) && !hasSpare(own))) return "a spare";
  // A pool without a target or a price aims at nearly the least downtime, and a price replaces that aim.
  return isSameDesign && other.basis !== "downtime" && own.hosts < other.hosts ? "a host" : undefined;
}

/** A price of downtime never removes a spare that was not waived, and loses no target that is met without it. */
export const checkPricedPurchase: Law = ({ answers }) =>
  checkEach(
    answers.filter((answer) => isPurchase(answer) && PRICE.test(answer.question.prices)),
    async (priced) => {
      const command = formatCommand({ ...priced.question, prices: priced.question.prices.replace(PRICE, "").trim() });
      const unpriced = answers.find((answer) => answer.command === command) ?? (await runCommand(command));
      const loss = findLoss(priced, unpriced);
      if (!loss || (loss !== "a target" && command.includes("--spares 0"))) return [];
      return [{ problem: `The price of downtime loses ${loss}.`, commands: [command, priced.command] }];
    },
  );

const PLATFORMS = ["proxmox", "hyper-v", "vsphere"];

async function comparePlatforms({ command }: Answer): Promise<Violation[]> {
  const ask = async (platform: string) => {
    // Beside several platforms, a license needs a name.
    const asked = `${command.replace("--license '$", () => "--license 'vsphere=$")} --platform ${platform}`;
    return { asked, ...(await runCommand(asked)) };
  };
  const all = await ask(PLATFORMS.join());
  return checkEach(all.result.platforms.rows, async ({ platform, design }) => {
    const { asked, result } = await ask(platform);
    if (JSON.stringify(result.purchase.designs[0]) === JSON.stringify(design)) return [];
    return [{ problem: `The row of ${platform} differs from its own purchase.`, commands: [all.asked, asked] }];
  });
}

export const checkPlatformRows: Law = ({ answers }) => {
  const isOpen = (answer: Answer): boolean =>
    isPurchase(answer) &&
    answer.result.purchase.designs &&
    /^capacity (?!.*--(platform|storage|witness))/.test(answer.command);
  return checkEach(sampleCases(STEP, answers.filter(isOpen)), comparePlatforms);
};
