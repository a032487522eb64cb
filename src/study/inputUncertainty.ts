import type { ClusterSpec } from "../cluster/spec.js";
import { SERVICE_DOWN } from "../kernel/model.js";
import type { Interval } from "../kernel/statistics/interval.js";
import { meanInterval } from "../kernel/statistics/means/mean.js";
import { exactFigures } from "../metrics/exact.js";
import type { AcceleratedSample, Table } from "../metrics/sample.js";
import type { DefaultThatMatters, Result } from "../results/result.js";
import { orTooLarge } from "../solvers/markov/stateSpace/enumerate.js";
import type { Pilot } from "../solvers/rareEvent/pilot.js";
import { Column } from "../solvers/simulation/observers/observation.js";
import { observationOf, type Question, sampleOf } from "./answer.js";
import { AcceleratedRun, crudeEvents } from "./method/accelerated.js";
import { type Ask, isOver } from "./method/ask.js";
import { fewestStates, isWide } from "./method/wide.js";

/**
 * The largest chain to solve, as states times cells per world. These solve instantly; larger ones would be slow, since
 * a dozen are needed.
 */
const MOST_CELLS = 20_000;
/**
 * The relative precision of each run. A short run is enough, because presets are uncertain by factors, not by percent.
 */
const PRECISE = 0.15;
const LEVEL = 0.9;
/** The relative precision that a short plain simulation reaches when outages are frequent. */
const ROUGHLY = 0.5;
/** The approximate number of activities that one fault causes. */
const EACH_FAULT = 3;

/** A default, and the query with that default at the unfavorable end of its range. */
interface Worse {
  readonly what: string;
  readonly value: string;
  readonly worst: string;
  /** Builds the query on demand: with thousands of nodes, a dozen models take a lot of memory. */
  readonly contender: Made;
}

type Made = () => Question;

/**
 * A query with its variations: all presets used at their favorable end, all at their unfavorable end, and one
 * unfavorable at a time.
 */
export interface Varied {
  readonly asked: Question;
  /** Null if the query uses no preset with a known range. */
  readonly ends: { readonly good: Question; readonly bad: Question } | null;
  readonly worse: readonly Worse[];
}

/** The number of activities to simulate per variation. Each is more informative in a rare-event simulation. */
const LOOK = { ordinary: 16_000, accelerated: 8_000 } as const;
/**
 * The replication counts at which a rare-event simulation checks its budget. At the first, it checks whether the
 * cluster is ever fully healthy.
 */
const LOOKS = [2, 5, 10, 20, 40] as const;
/** A default that changes the downtime by less than this factor is not reported. */
const SLIGHT = 1.05;

/** The estimated unavailability of one variation, with its lower confidence bound. */
interface Seen {
  readonly down: number;
  readonly atLeast: number;
}

const sure = (down: number): Seen => ({ down, atLeast: down });
const NONE = sure(0);

/**
 * Analyzes how the uncertainty of the presets affects a result.
 * The range is the reported unavailability per service, scaled by the factors by which it changes when all presets are
 * at one end of their ranges or the other. That is unlikely, so it is not a confidence interval. It is null if there is
 * no estimate to scale or both ends are equal.
 * A one-at-a-time sensitivity analysis then finds the defaults that raise downtime most, to show which to look up
 * first.
 * All variations use one method: a Markov solution with exponential approximations if the chains are small, otherwise
 * short simulations of the result's kind with common random numbers.
 */
export function inputUncertainty(
  { asked, ends, worse }: Varied,
  { method, perService, notes }: Pick<Result, "method" | "perService" | "notes">,
  given: Ask,
): Pick<Result, "inputUncertainty" | "defaultsThatMatter" | "notes"> {
  // Ignore the time limit except for the widest models: this takes a second or two, and a replay without a limit must
  // give the same result.
  const ask = isWide(asked.design.model) ? given : { ...given, goOn: undefined, left: undefined };
  if (ends === null) return { inputUncertainty: null, defaultsThatMatter: [], notes };
  const all: readonly Made[] = [
    () => asked,
    () => ends.good,
    () => ends.bad,
    ...worse.map(({ contender }) => contender),
  ];
  const found = perService.unavailability.mean;
  const simulated = () =>
    method === "accelerated" && found !== null
      ? [sure(found), ...acceleratedAlike(asked, all.slice(1), ask)]
      : inTime(all, ask, (one) => ordinarily(one(), ask));
  const [now = NONE, good, bad, ...then] = solved(all, ask) ?? simulated();
  return {
    inputUncertainty: good && bad ? spreadOf(now.down, [good.down, bad.down], found) : null,
    defaultsThatMatter: thoseThatMatter(worse, now.down, then),
    notes: then.length < worse.length ? [...notes, untold(then.length, worse.length)] : notes,
  };
}

const untold = (looked: number, of: number): string =>
  `the time was over before all presets were varied: ${looked} of ${of} were, one at a time (allow more --max-time)`;

/** Maps over items until the time limit is reached. */
function inTime<One, Found>(all: readonly One[], ask: Ask, find: (one: One) => Found): Found[] {
  const found: Found[] = [];
  for (const one of all) {
    if (isOver(ask)) break;
    const next = find(one);
    // Discard a result that the time limit cut short.
    if (isOver(ask)) break;
    found.push(next);
  }
  return found;
}

function spreadOf(asked: number, [good, bad]: readonly [number, number], found: number | null) {
  if (found === null || asked === 0 || (good === asked && bad === asked)) return null;
  const around = [good, bad, asked].map((unavailability) => (unavailability / asked) * found);
  return { low: Math.min(...around), high: Math.min(1, Math.max(...around)) };
}

function thoseThatMatter(worse: readonly Worse[], now: number, then: readonly Seen[]): DefaultThatMatters[] {
  if (now === 0) return [];
  return worse
    .slice(0, then.length)
    .map(({ what, value, worst }, i) => ({ what, value, worst, factor: then[i]!.down / now }))
    .filter((_, i) => then[i]!.atLeast > SLIGHT * now)
    .sort((a, b) => b.factor - a.factor);
}

/** Solves the chain of every variation; null if any is too large. */
function solved(contenders: readonly Made[], ask: Ask): Seen[] | null {
  const found: Seen[] = [];
  for (const one of contenders) {
    if (isOver(ask)) break;
    const unavailability = solvedOne(one());
    if (unavailability === null) return null;
    found.push(sure(unavailability));
  }
  return found;
}

function solvedOne({ design: { model } }: Question): number | null {
  const maxStates = Math.floor(MOST_CELLS / model.layout.size);
  if (maxStates < fewestStates(model)) return null;
  return orTooLarge(() => exactFigures(model, 0, { maxStates, insight: false }).perService.unavailability.mean ?? 0);
}

/**
 * Estimates unavailability with a short plain simulation; common random numbers make up for the few replications. If
 * two replications would exceed the budget, it runs a single one of that length, since starting many nodes is work too.
 */
function ordinarily({ scenario, design }: Question, ask: Ask): Seen {
  const allowed = LOOK.ordinary / (EACH_FAULT * faultsPerSecond(scenario.spec));
  const horizon = Math.min(scenario.horizon, allowed);
  const replications = 2 * horizon > allowed ? 1 : "auto";
  const asked = {
    ...ask,
    // Several replications are short, and must not depend on the time left.
    ...(replications === 1 ? {} : { left: undefined, goOn: undefined }),
    length: undefined,
    precision: PRECISE,
    replications,
    maxEvents: LOOK.ordinary,
    progress: undefined,
    isUntimed: true,
  } as const;
  return sure(meanDown(sampleOf({ ...scenario, horizon }, design, asked)).mean ?? 0);
}

/** Returns the total rate of independent node faults. The higher it is, the less simulated time is needed. */
const faultsPerSecond = ({ classes }: ClusterSpec): number =>
  classes.reduce((sum, { count, modes }) => sum + count * perSecond(modes), 0);

const perSecond = (modes: ClusterSpec["classes"][number]["modes"]): number =>
  modes.reduce((sum, { life, parts }) => sum + parts.count / life.mean, 0);

/**
 * Estimates each variation by rare-event simulation, where common random numbers do not apply. The baseline's pilot
 * serves all, since they are similar. A variation that is rarely fully healthy uses plain Monte Carlo instead.
 */
function acceleratedAlike(asked: Question, all: readonly Made[], ask: Ask): Seen[] {
  const begin = ({ scenario, design }: Question, pilot?: Pilot) =>
    new AcceleratedRun(design.model, observationOf(scenario), scenario.seed, undefined, pilot);
  const { seen: pilot } = begin(asked);
  return inTime(all, ask, (one) => {
    const contender = one();
    const run = begin(contender, pilot);
    let seen = NONE;
    for (const replications of LOOKS) {
      const sample = run.until({ replications, precision: PRECISE, maxEvents: Number.POSITIVE_INFINITY, level: LEVEL });
      const isFirst = replications === LOOKS[0];
      if ("refused" in sample || (isFirst && isFrequent(sample))) return ordinarily(contender, ask);
      const { mean, low } = meanDown(sample);
      seen = { down: mean ?? 0, atLeast: low };
      if (!isFirst && sample.events >= LOOK.accelerated) break;
    }
    return seen;
  });
}

/** Checks whether the cluster is so rarely fully healthy that plain Monte Carlo is as precise with less work. */
const isFrequent = (sample: AcceleratedSample): boolean =>
  sample.events > LOOK.accelerated && crudeEvents(sample, sample.eventsPerSecond, ROUGHLY) < LOOK.ordinary;

function meanDown(sample: Table): Interval {
  const { horizon } = sample.observation;
  return meanInterval(
    sample.column(Column.LEVELS + SERVICE_DOWN).map((seconds) => seconds / horizon),
    LEVEL,
  );
}
