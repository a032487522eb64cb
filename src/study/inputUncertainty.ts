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
 * Chains up to this size are solved, which takes no time: states, times the
 * cells of a world. Of larger ones there would be a dozen to go through.
 */
const MOST_CELLS = 20_000;
/** A short run is enough: presets are uncertain by factors, not by per cents. */
const PRECISE = 0.15;
const LEVEL = 0.9;
/** What an ordinary one of them tells where outages are frequent. */
const ROUGHLY = 0.5;
/** Activities that a fault comes to, about. */
const EACH_FAULT = 3;

/** A default, and the question with that one at the unfavourable end of its range. */
interface Worse {
  readonly what: string;
  readonly value: string;
  readonly worst: string;
  /** Made when it is needed: with thousands of nodes a dozen models are much to hold. */
  readonly contender: Made;
}

type Made = () => Question;

/** A question as it is, with every preset that was used at the favourable end of its range and at the other, and with one at a time. */
export interface Varied {
  readonly asked: Question;
  /** Null where it leans on no preset whose range is known. */
  readonly ends: { readonly good: Question; readonly bad: Question } | null;
  readonly worse: readonly Worse[];
}

/** Activities for which each is looked at: of an ordinary simulation, and of an accelerated one, of which each tells more. */
const LOOK = { ordinary: 16_000, accelerated: 8_000 } as const;
/** Replications of an accelerated one after which it is seen whether that was enough; after the first, whether all is ever well. */
const LOOKS = [2, 5, 10, 20, 40] as const;
/** A default that moves the downtime by less than this hardly matters. */
const SLIGHT = 1.05;

/** What was found of one: its unavailability, and what that is at least, as far as chance goes. */
interface Seen {
  readonly down: number;
  readonly atLeast: number;
}

const sure = (down: number): Seen => ({ down, atLeast: down });
const NONE = sure(0);

/**
 * What the presets leave open of an answer. First the unavailability per service that was found, times the factors by which it falls
 * and rises when all presets are at one end of their ranges or at the other: no confidence interval, as that is unlikely; null where
 * nothing was found that could be multiplied, or where the ends are the same. Then the defaults that move the downtime most when
 * each alone is at its unfavourable end: enough to tell which to look up first. All are measured alike: solved, other laws replaced
 * by exponential ones, where the chains are small, else simulated in short runs on the same storms, as the answer was.
 */
export function inputUncertainty(
  { asked, ends, worse }: Varied,
  { method, perService, notes }: Pick<Result, "method" | "perService" | "notes">,
  given: Ask,
): Pick<Result, "inputUncertainty" | "defaultsThatMatter" | "notes"> {
  // Of all but the widest models it takes a second or two, and a run that is replayed without a limit says the same.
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

/** What comes of each, as far as there is time. */
function inTime<One, Found>(all: readonly One[], ask: Ask, find: (one: One) => Found): Found[] {
  const found: Found[] = [];
  for (const one of all) {
    if (isOver(ask)) break;
    const next = find(one);
    // What the time ended in says less than it seems to.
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

/** Null where one of the chains would be too large. */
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
 * On the same storms each, which makes up for how few there are. Where two replications are more than the work allowed, a single one
 * as long as that: to start so many nodes is work as well.
 */
function ordinarily({ scenario, design }: Question, ask: Ask): Seen {
  const allowed = LOOK.ordinary / (EACH_FAULT * faultsPerSecond(scenario.spec));
  const horizon = Math.min(scenario.horizon, allowed);
  const replications = 2 * horizon > allowed ? 1 : "auto";
  const asked = {
    ...ask,
    // Several are short, and are the same whatever time is left.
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

/** Of all nodes by themselves: where there are many, or they fail often, less time is enough. */
const faultsPerSecond = ({ classes }: ClusterSpec): number =>
  classes.reduce((sum, { count, modes }) => sum + count * perSecond(modes), 0);

const perSecond = (modes: ClusterSpec["classes"][number]["modes"]): number =>
  modes.reduce((sum, { life, parts }) => sum + parts.count / life.mean, 0);

/**
 * Outages so rare that they are drawn more often, which the same storms do not do alike. The pilot of what was asked serves all, as
 * they are much like it. An ordinary simulation says more of one that is so bad that all is seldom well.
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

/** All is so seldom well that an ordinary simulation says as much with less work. */
const isFrequent = (sample: AcceleratedSample): boolean =>
  sample.events > LOOK.accelerated && crudeEvents(sample, sample.eventsPerSecond, ROUGHLY) < LOOK.ordinary;

function meanDown(sample: Table): Interval {
  const { horizon } = sample.observation;
  return meanInterval(
    sample.column(Column.LEVELS + SERVICE_DOWN).map((seconds) => seconds / horizon),
    LEVEL,
  );
}
