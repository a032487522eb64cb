import { YEAR } from "../../input/units/time.js";
import { SERVICE_DOWN } from "../../kernel/model.js";
import { minus } from "../../kernel/statistics/estimates.js";
import { pairedDifference } from "../../kernel/statistics/means/mean.js";
import { task } from "../../kernel/tasks/task.js";
import type { Sample } from "../../metrics/sample.js";
import type { Comparison, Difference } from "../../results/comparison.js";
import type { Result } from "../../results/result.js";
import { Column } from "../../solvers/simulation/observers/observation.js";
import { accountedFor, answerBy, answerFrom, choiceOf, type Question } from "../answer.js";
import { listModeledOutages } from "../forecast/environmentOutages.js";
import { type Ask, isOver, type Progress, withPart } from "../method/ask.js";
import { type Choice, UNCHOSEN } from "../method/choice.js";
import { beginTogether } from "../method/replications.js";
import { answersTo } from "../method/several.js";
import { addSlo } from "../slo/assessSlo.js";
import { asOftenAsItTakes, purchaseOf, type SameWork } from "./purchases.js";

/**
 * Compares each design with the first, per service. Designs simulated by plain Monte Carlo use common random numbers:
 * all run as many replications as the most demanding one needs, and differences are paired by replication. Two exact
 * results differ exactly; other pairs are treated as independent.
 * @param work the workload that all are sized for. By default, enough copies of each to carry the services of the
 * largest.
 */
export function compare(
  contenders: readonly Question[],
  ask: Ask,
  work: SameWork = asOftenAsItTakes(contenders),
): Comparison {
  const begun: Begun[] = [];
  const found: (number | null)[] = [];
  const progress: Progress = (_done, _of, soFar) =>
    ask.progress?.(
      begun.length,
      contenders.length,
      () => [...found, ...[soFar?.() ?? []].flat().filter(isNumber)],
      "designs",
    );
  const askings = contenders.map((one) => (ask: Ask) => byItself({ scenario: one.scenario, design: one.design, ask }));
  for (const one of answersTo(askings, { ...ask, progress }, { among: () => contenders.length - found.length })) {
    begun.push(one);
    if (one.result) found.push(one.result.unavailability.mean);
    progress(0, null);
  }
  const samples = pairedSamples(
    contenders,
    begun.map(({ choice }) => choice),
    ask,
  );
  const results = contenders.map(({ scenario, design }, i) => {
    const { choice, result } = begun[i]!;
    return result ?? answerFrom(choice, samples[i]!, scenario, design, withPart(ask, 1 / (contenders.length - i)));
  });
  const others = results.slice(1).map((result, i) => {
    const [one, first] = [samples[i + 1], samples[0]];
    const isExact = result.method === "exact" && results[0]!.method === "exact";
    return one && first && !isExact
      ? { ...names(result, results[0]!), ...paired(one, first, result, results[0]!, ask.level) }
      : { ...names(result, results[0]!), ...apart(result, results[0]!) };
  });
  const { services, because, bought } = work;
  return {
    results: withSpared(contenders, results).map((result, i) =>
      addSlo(result, contenders[i]!, withPart(ask, 1 / (contenders.length - i))),
    ),
    differences: others,
    unit: { services, because },
    purchases: bought.map((one) => purchaseOf(one, results, listModeledOutages(contenders[one.design]!.scenario))),
  };
}

const isNumber = (known: unknown): known is number => typeof known === "number";

/** The method chosen for a design, and its result unless it awaits a paired simulation. */
interface Begun {
  readonly choice: Choice;
  readonly result: Result | null;
}

const byItself = task("contender", ({ scenario, design, ask }: Question & { readonly ask: Ask }): Begun => {
  const choice = chosenInTime({ scenario, design }, ask);
  const { method, sampling, why } = choice;
  return {
    choice: { method, sampling, why },
    result: sampling === "crude" ? null : answerBy(choice, scenario, design, ask),
  };
});

/** Chooses the method for one of many designs, or skips the choice if the time limit is reached. */
export const chosenInTime = ({ scenario, design }: Question, ask: Ask): Choice =>
  isOver(ask) ? UNCHOSEN : choiceOf(scenario, design, ask);

/** Adds a warning to the results of designs without sites if other designs model the loss of a site. */
export function withSpared(contenders: readonly Question[], results: readonly Result[]): Result[] {
  const hasSites = contenders.map(({ scenario }) => scenario.spec.sites !== undefined);
  const text =
    "the loss of a site is not in its figures, as it is in those of others; say where its nodes are (sites:)";
  const spared = hasSites.includes(true) ? [{ code: "spared-the-site", text }] : [];
  return results.map((result, i) => (hasSites[i] ? result : { ...result, warnings: [...result.warnings, ...spared] }));
}

/**
 * Simulates the plain Monte Carlo designs with equal replication counts over the same period; null for the other
 * designs.
 */
function pairedSamples(contenders: readonly Question[], choices: readonly Choice[], ask: Ask): (Sample | null)[] {
  const observed = contenders.map(({ scenario, design }) => accountedFor(scenario, design));
  const warmup = Math.max(...observed.map((one) => one.warmup));
  const cycle = Math.max(...observed.map((one) => one.cycle ?? 0));
  const simulated = contenders.flatMap(({ scenario, design }, i) =>
    choices[i]!.sampling === "crude"
      ? [{ model: design.model, observation: { ...observed[i]!, warmup, cycle }, seed: scenario.seed }]
      : [],
  );
  const begun = beginTogether(simulated, ask);
  const runs = choices.map(({ sampling }) => (sampling === "crude" ? begun.shift()! : null));
  for (const run of runs) run?.foresee(ask.replications);
  while (runs.some((run) => run?.enough === false)) {
    for (const run of runs) run?.advance();
    ask.progress?.(Math.max(...runs.map((run) => run?.done ?? 0)), null, () =>
      runs.flatMap((run) => (run ? [run.unavailability] : [])),
    );
  }
  return runs.map((run) => run?.sample() ?? null);
}

const names = (one: Result, other: Result) => ({ architecture: one.architecture, against: other.architecture });

type Differences = Pick<Difference, "downtimePerYear" | "outagesPerYear">;

/** Computes paired differences of two samples that use common random numbers. */
function paired(one: Sample, other: Sample, a: Result, b: Result, level: number): Differences {
  return {
    downtimePerYear: pairedDifference(downtimePerYear(one), downtimePerYear(other), level),
    outagesPerYear: pairedDifference(
      outagesPerYear(one, a.perService.services),
      outagesPerYear(other, b.perService.services),
      level,
    ),
  };
}

/** Computes the differences of exact or independent results. */
function apart({ perService: a }: Result, { perService: b }: Result): Differences {
  return {
    downtimePerYear: minus(a.downtimePerYear, b.downtimePerYear),
    outagesPerYear: minus(a.outagesPerYear, b.outagesPerYear),
  };
}

function downtimePerYear(sample: Sample): Float64Array {
  const perYear = YEAR / sample.observation.horizon;
  return sample.column(Column.LEVELS + SERVICE_DOWN).map((seconds) => seconds * perYear);
}

function outagesPerYear(sample: Sample, services: number): Float64Array {
  const perYear = YEAR / sample.observation.horizon / services;
  return sample.column(Column.SERVICE_OUTAGES).map((count) => count * perYear);
}
