import { DATA_THREAT_LABELS } from "../../../cluster/disruption/dataThreatSections.js";
import type { BackupSpec } from "../../../cluster/repair/backupSection.js";
import type { DataThreatOutcome } from "../../../cluster/repair/cleanCopy.js";
import { computeShareWithinRto } from "../../../cluster/repair/cleanCopy.js";
import { formatMoneyAmount, formatRoughMoney } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { DAY } from "../../../input/units/timeConstants.js";
import { minBy, sumBy, unique } from "../../../kernel/collections.js";
import { computeShareWithinRpo } from "../../../objectives/dataLoss/dataThreatLosses.js";
import { getRecoveryTargetForDisruption } from "../../../objectives/rtoRpoTargets.js";
import type { BackupProtectionResult } from "../../../results/dataThreatSchemas.js";
import { summarizeDataThreats } from "../../../study/dataThreats/summarizeDataThreats.js";
import { getCandidateBeforePractices } from "../../designs/environment/candidateBeforePractices.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import {
  getBackupLossPrices,
  listEligibleProtectionOptions,
  listProtectionOptionsOfCandidate,
} from "../../designs/settings/backupProtection.js";
import {
  type BackupLossPrices,
  buildBackupProtectionOption,
  computeExpectedLoss,
  findCheapestBackupProtection,
  type BackupProtectionOption as Option,
} from "../../designs/settings/backupProtectionOptions.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { PlanRequirements } from "../../request/planRequirements.js";
import { findThresholdByBisection } from "../../search/candidateSet.js";

/** The choice of backup protection for one candidate. */
interface Choice {
  readonly current: Option;
  /** What the plan recommends or, if nothing meets the requirements, what would cost least in total. */
  readonly best: Option;
  /** The options that the budget and the targets allow. */
  readonly eligible: readonly Option[];
  /** The best options with and without an immutable copy. Undefined if there is no attacker to protect it from. */
  readonly rivals: { readonly locked: Option; readonly open: Option } | undefined;
  readonly prices: BackupLossPrices;
  readonly copies: number;
  readonly currency: string;
}

const hasCopy = ({ backup }: Option): boolean => backup.immutable !== undefined;

const isSameProtection = (a: BackupSpec, b: BackupSpec): boolean =>
  a.retention === b.retention && a.immutable?.retention === b.immutable?.retention;

const sumLoss = ({ outcomes }: Option, prices: BackupLossPrices): number =>
  sumBy(outcomes, (outcome) => computeExpectedLoss(outcome, prices));

const isPriced = ({ downtimeRate, data }: BackupLossPrices): boolean => downtimeRate > 0 || data !== undefined;

/**
 * Explains a plan's choice of backup retention and immutable copy; undefined if it faces no data threat.
 * @param subject the recommendation, or any candidate if there is none.
 */
export function explainBackupProtection(
  context: ParsedPlanRequest,
  subject: PlanCandidate,
  requirements: PlanRequirements,
  isRecommended: boolean,
): BackupProtectionResult | undefined {
  const cluster = getCandidateBeforePractices(subject);
  const untuned = cluster.untuned ?? cluster;
  const { backup } = cluster.scenario.spec;
  // The options keep the subject's other backup settings, such as log shipping.
  const options = listProtectionOptionsOfCandidate(context, untuned).map(({ backup: { retention, immutable } }) =>
    buildBackupProtectionOption(cluster, { ...backup, retention, immutable }),
  );
  const [current] = options;
  if (!current) return undefined;
  const { copies } = cluster;
  const prices = getBackupLossPrices(cluster, requirements);
  const eligible = listEligibleProtectionOptions(options, untuned, requirements);
  const findBest = (among: readonly Option[]): Option => {
    const allowed = among.filter((option) => eligible.includes(option));
    return findCheapestBackupProtection(allowed.length > 0 ? allowed : among, prices, copies);
  };
  const best = isRecommended ? options.find((option) => isSameProtection(option.backup, backup))! : findBest(options);
  const open = hasCopy(current)
    ? unique(options.map((option) => option.backup.retention)).map((retention) =>
        buildBackupProtectionOption(cluster, { ...backup, retention, immutable: undefined }),
      )
    : options.filter((option) => !hasCopy(option));
  const rivals =
    cluster.scenario.spec.ransomware || hasCopy(best)
      ? {
          locked: hasCopy(best)
            ? best
            : isPriced(prices)
              ? findBest(options.filter(hasCopy))
              : findTypicalCopy(options),
          open: hasCopy(best) ? findBest(open) : best,
        }
      : undefined;
  const choice: Choice = {
    current,
    best,
    eligible,
    rivals,
    prices,
    copies,
    currency: cluster.scenario.prices.currency,
  };
  const longer = options.find((option) => !hasCopy(option) && option.backup.retention! > best.backup.retention!);
  const shown = unique(flattenAndDropFalsy(current, best, rivals ? [rivals.open, rivals.locked] : longer));
  const tuningAllowed = context.needs.constraints?.settings !== false;
  return {
    text: [
      ...(isRecommended ? [] : explainUnattainableTargets(options, requirements)),
      ...judgeImmutableCopy(choice),
      ...judgeRetention(choice),
      ...(isPriced(prices) ? [] : [UNPRICED]),
      ...(tuningAllowed ? [] : ["The constraints do not let the plan change the backups."]),
    ].join(" "),
    options: shown
      .sort((a, b) => a.cost - b.cost)
      .map((option) => ({
        retention: option.backup.retention!,
        immutableRetention: option.backup.immutable?.retention ?? null,
        isCurrent: option === current,
        isRecommended: option === best,
        cost: copies * option.cost,
        noCleanCopy:
          sumBy(option.outcomes, ({ incidentsPerYear, noCleanCopy }) => incidentsPerYear * noCleanCopy) /
          sumBy(option.outcomes, ({ incidentsPerYear }) => incidentsPerYear),
        expectedLoss: isPriced(prices) ? sumLoss(option, prices) : null,
      })),
    threats: summarizeDataThreats({ ...cluster.scenario, spec: { ...cluster.scenario.spec, backup: best.backup } })!,
    wouldChangeIf: isRecommended && tuningAllowed && isPriced(prices) ? listBreakEvens(choice) : [],
  };
}

const TYPICAL_RETENTION = 90 * DAY;

/** Finds the immutable copy to show if no price can rank them. */
const findTypicalCopy = (options: readonly Option[]): Option =>
  minBy(options.filter(hasCopy), ({ backup }) => Math.abs(backup.immutable!.retention - TYPICAL_RETENTION));

/** Names an RPO or RTO that the data threats defeat whatever the backups are. */
function explainUnattainableTargets(options: readonly Option[], { objectives }: PlanRequirements): string[] {
  const { compliance } = objectives;
  if (typeof compliance !== "number") return [];
  const targets = [
    ["rpo", "the damage goes unnoticed too long", computeShareWithinRpo, "{node: 5min, corruption: 90d}"],
    ["rto", "recovery takes too long", computeShareWithinRto, "{node: 15min, corruption: 14d}"],
  ] as const;
  return targets.flatMap(([name, reason, computeShare, example]) => {
    const seconds = getRecoveryTargetForDisruption(objectives[name], "corruption");
    if (seconds === undefined) return [];
    const best = Math.max(
      ...options.map(({ outcomes }) => Math.min(...outcomes.map((one) => computeShare(one, seconds)))),
    );
    if (best >= compliance) return [];
    const fix =
      typeof objectives[name] === "number" ? ` To give corruption its own target, write ${name}: ${example}.` : "";
    const share = best < 0.001 ? "" : `: at best, ${formatPercent(best, 2)} of incidents meet it`;
    return [
      `No backup meets the ${name.toUpperCase()} of ${formatDuration(seconds)}, because ${reason}${share}.${fix}`,
    ];
  });
}

const UNPRICED =
  "Neither downtime nor data has a price, so the plan buys protection only for a target. To weigh it against its cost, set downtimeCost and dataValue.";

/** Returns what `more` costs and saves per year compared with `less`, and a clause that says so. */
function compare(more: Option, less: Option, { prices, copies, currency }: Choice) {
  const extra = copies * (more.cost - less.cost);
  const avoided = sumLoss(less, prices) - sumLoss(more, prices);
  const saves = `avoids ${formatRoughMoney(Math.max(0, avoided), currency)}/year of expected loss`;
  const costs = `costs ${formatMoneyAmount(Math.round(Math.abs(extra)), currency)}/year ${extra < 0 ? "less" : "more"}`;
  return { gain: avoided - extra, text: `${costs} and ${saves}` };
}

function judgeImmutableCopy(choice: Choice): string[] {
  const { rivals, best, current, eligible, prices } = choice;
  if (!rivals) return [];
  if (!isPriced(prices)) return best !== current && hasCopy(best) ? ["The targets require an immutable copy."] : [];
  const { gain, text } = compare(rivals.locked, rivals.open, choice);
  const verdict = `${hasCopy(current) ? "Your" : "An"} immutable copy is ${gain > 0 ? "" : "not "}worth its price: against the best option without one, it ${text}.`;
  if (gain > 0 === hasCopy(best)) return [verdict];
  if (gain <= 0) return [verdict, hasCopy(current) ? "The plan keeps it, as requested." : "The targets require it."];
  return eligible.some(hasCopy) ? [verdict] : [verdict, "It does not fit the budget."];
}

function judgeRetention(choice: Choice): string[] {
  const { current, best, prices } = choice;
  const [before, after] = [current, best].map(({ backup }) => formatDuration(backup.retention!));
  if (before === after) return choice.rivals ? [] : [`Keep the retention at ${before}.`];
  const change = `Keep backups for ${after} instead of ${before}`;
  const isOnlyChange = best.backup.immutable?.retention === current.backup.immutable?.retention;
  return [isOnlyChange && isPriced(prices) ? `${change}: that ${compare(best, current, choice).text}.` : `${change}.`];
}

type BreakEven = BackupProtectionResult["wouldChangeIf"][number];

/** Inputs are assumed to be wrong by no more than this factor. */
const MAX_FACTOR = 100;

/** Finds the values at which the main decision flips: to buy an immutable copy, or else to keep backups longer. */
function listBreakEvens(choice: Choice): BreakEven[] {
  const { current, best, eligible, rivals, prices, copies, currency } = choice;
  const isAboutCopy = rivals !== undefined && !hasCopy(current);
  const buys = (option: Option): boolean => (isAboutCopy ? hasCopy(option) : option !== current);
  /** Searches the factor on an input, toward less loss if the plan buys protection, and toward more if it does not. */
  const search = (loss: (outcome: DataThreatOutcome, factor: number) => number) => {
    const scale = (ratio: number): number => (buys(best) ? 1 / ratio : ratio);
    const chooseAt = (ratio: number): Option =>
      minBy(eligible, ({ cost, outcomes }) => copies * cost + sumBy(outcomes, (one) => loss(one, scale(ratio))));
    const found = findThresholdByBisection((ratio) => buys(chooseAt(ratio)) !== buys(best), 1, MAX_FACTOR);
    return found?.below ? { factor: scale(found.at), advice: advise(chooseAt(found.at), choice) } : undefined;
  };
  const [less, more] = buys(best) ? (["below", "above"] as const) : (["above", "below"] as const);
  const rates = best.outcomes.flatMap(({ threat }): BreakEven[] => {
    const found = search(
      (one, factor) => (one.threat.name === threat.name ? factor : 1) * computeExpectedLoss(one, prices),
    );
    if (!found) return [];
    const value = threat.every.mean / found.factor;
    const text = `If ${DATA_THREAT_LABELS[threat.name]} occurs ${buys(best) ? "less" : "more"} often than once in ${formatRoughDuration(value)}, ${found.advice}.`;
    return [{ input: `${threat.name}.every`, direction: more, value, text }];
  });
  const { data } = prices;
  const dataValue = data?.dataValue ?? 0;
  const worth =
    data &&
    search((one, factor) => computeExpectedLoss(one, { ...prices, data: { ...data, dataValue: factor * dataValue } }));
  return flattenAndDropFalsy(
    isAboutCopy && findPriceBreakEven(choice, rivals),
    rates,
    worth && {
      input: "dataValue",
      direction: less,
      value: worth.factor * dataValue,
      text: `If losing all the data costs ${buys(best) ? "under" : "over"} ${formatRoughMoney(worth.factor * dataValue, currency)}, ${worth.advice}.`,
    },
  );
}

function findPriceBreakEven(choice: Choice, { locked, open }: NonNullable<Choice["rivals"]>): BreakEven | undefined {
  const { best, eligible, copies, currency } = choice;
  const { gain } = compare(locked, open, choice);
  const value = locked.immutableCost + gain / copies;
  if (value <= 0 || gain > 0 !== hasCopy(best) || !eligible.includes(open)) return undefined;
  const text = `If an immutable copy costs ${gain > 0 ? "over" : "under"} ${formatRoughMoney(value, currency)}/year${copies > 1 ? " per cluster" : ""}, ${advise(
    gain > 0 ? open : locked,
    choice,
  )
    .replace("the immutable copy", "it")
    .replace("an immutable copy", "one")}.`;
  return { input: "immutablePrice", direction: gain > 0 ? "above" : "below", value, text };
}

/** Says how an option differs from the recommended one, as an instruction. */
function advise({ backup: { retention, immutable } }: Option, { best: { backup } }: Choice): string {
  const copy = immutable && `${backup.immutable ? "keep the immutable copy" : "add an immutable copy kept"} for`;
  return joinWithAnd(
    flattenAndDropFalsy(
      immutable?.retention !== backup.immutable?.retention &&
        (immutable ? `${copy} ${formatDuration(immutable.retention)}` : "do without the immutable copy"),
      retention !== backup.retention && `keep backups for ${formatDuration(retention!)}`,
    ),
  );
}
