import { NO_COMMON_CAUSE } from "../../cluster/node/commonCauseSection.js";
import { fromTheTop } from "../../cluster/stack/dependencies.js";
import {
  ownLevels,
  perfectLevels,
  type StackModel,
  serviceLevel,
  serviceOutages,
} from "../../cluster/stack/stackModel.js";
import { YEAR } from "../../input/units/time.js";
import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { bunched } from "../../kernel/statistics/bunched.js";
import { added, atMostAll, exactly, times } from "../../kernel/statistics/estimates.js";
import { positiveTotalInterval } from "../../kernel/statistics/means/positiveTotal.js";
import { nextLook } from "../../kernel/statistics/stopping.js";
import { compensatedSum } from "../../kernel/statistics/sum.js";
import { task } from "../../kernel/tasks/task.js";
import type { Estimate, Result } from "../../results/result.js";
import { Aftermath, type Followed, rateOf, type Span, type Strike } from "../../solvers/rareEvent/aftermath.js";
import { type Ask, isOver, withPart } from "../method/ask.js";
import { Blocks } from "../method/blocks.js";
import { Rows } from "../method/rows.js";
import { sectionWarnings } from "../warnings.js";
import type { Combination } from "./combination.js";
import { forgottenAfter, type LongRun, longestOutage, longRun } from "./longRun.js";
import { type Alone, combined, type Members, membersOf } from "./members.js";
import { domainOf, modelOf, type StackQuestion, sharedDomains, withoutSharedStrikes } from "./stackQuestion.js";

/**
 * Above this mean number of site failures per settling time, services are too rarely undisturbed for the decomposition.
 */
const OFTEN = 0.5;
/** The shares of the allowed error for the baseline and for the failure episodes. In quadrature they add up to 1. */
const CALM = 0.8;
const STRUCK = 0.6;
/** The share of the time limit spent on the baseline. */
const HALF = 0.5;
/** The episodes sampled before the first precision check. `MIN_EPISODES` suffice if the time limit is reached. */
const LEAST = 400;
const FEWEST = 2;
/**
 * The reward variables of a hundred services. Every activity pays for all rewards, so with more it counts as
 * proportionally more work, and once the budget is spent `episodes` suffice.
 */
const WIDE = { levels: 503, copies: 100 } as const;

/**
 * Evaluates a stack whose services share only sites, by a regenerative decomposition. In the baseline, with no site
 * failure or its aftermath, services are independent and are combined analytically. The episode after a site failure is
 * simulated for all services at once. Each failure from the baseline is a renewal, which gives the steady state.
 * @returns null if sites age or fail too often for this.
 */
export function besideStrikes(question: StackQuestion, ask: Ask): (Members & { readonly longRun: LongRun }) | null {
  const model = modelOf(question);
  const clocks = model.sharedClocks.map(({ activity, subject, of }) => ({
    activity,
    subject,
    ...domainOf(question, of).fails!,
  }));
  const rate = clocks.reduce((sum, { life }) => sum + 1 / life.mean, 0);
  const forget = forgottenAfter(question);
  if (rate * forget > OFTEN || clocks.some(({ life }) => life.kind !== "exponential")) return null;
  const calm = membersOf(withoutSharedStrikes(question), { ...withPart(ask, HALF), precision: CALM * ask.precision });
  const strikes = clocks.map(({ activity, subject, life }) => ({ activity, subject, life: life.mean }));
  const outage = Math.max(...clocks.map(({ repair }) => repair.mean));
  const seed = `${question.scenario.seed}/struck`;
  const struck = new Struck({ model, seed, strikes, span: { forget, outage } }, longestOutage(question), ask);
  struck.follow(calm.together.share(calm.together.whole.down));
  const inSites = new Set(sharedDomains(question).flatMap((domain) => domain.map(({ service }) => service)));
  const alone = calm.alone.map((one, service) =>
    one && inSites.has(service) ? aloneInSites(question, one, service, struck) : one,
  );
  return { ...combined(question, alone), longRun: longRunOf(calm.together, struck, withDependents(question, inSites)) };
}

/** Returns the given services and all that depend on them, directly or indirectly. */
function withDependents({ stack }: StackQuestion, first: ReadonlySet<number>): ReadonlySet<number> {
  const met = new Set(first);
  for (const service of fromTheTop(stack).reverse())
    if (stack.services[service]!.some(({ of }) => of.some((other) => met.has(other)))) met.add(service);
  return met;
}

/** Adds the failures of its sites to the metrics of an isolated service. */
function aloneInSites(question: StackQuestion, { figures, result }: Alone, service: number, struck: Struck): Alone {
  const [down, short] = ownLevels(service);
  const unavailability = struck.share(figures.unavailability, down);
  const { scenario } = question.clusters[service]!;
  const isAbout = ({ code }: Result["warnings"][number]) => code === NO_COMMON_CAUSE;
  return {
    // Sites are a common cause, so that warning has to be judged again with the unavailability that includes them.
    result: result && {
      ...result,
      warnings: [
        ...result.warnings.filter((one) => !isAbout(one)),
        ...sectionWarnings(scenario, { method: result.method, perService: { unavailability } }).filter(isAbout),
      ],
    },
    figures: {
      unavailability,
      outagesPerYear: struck.perYear(figures.outagesPerYear, down),
      degraded: struck.share(figures.degraded, short),
    },
  };
}

/**
 * Combines the baseline and the episodes into steady-state metrics.
 * @param affected the services that site failures affect; the others keep their baseline metrics.
 */
function longRunOf(calm: Combination, struck: Struck, met: ReadonlySet<number>): LongRun {
  const { whole, services } = calm;
  const unavailability = struck.share(calm.share(whole.down), "down");
  const outagesPerYear = struck.perYear(calm.perYear(whole.down), "down");
  return longRun(
    unavailability,
    outagesPerYear,
    struck.share(calm.degraded(whole), "degraded"),
    Object.fromEntries(
      services.flatMap(({ down }, s) => {
        const [share, perYear] = [calm.share(down), calm.perYear(down)];
        const [spares, others] = perfectLevels(s);
        return [
          [spares, struck.share(exactly(calm.gain(whole.down, s)), spares)],
          [others, struck.share(exactly(calm.shareWithout(down, (one) => one === s)), others)],
          [serviceLevel(s), met.has(s) ? struck.share(share, serviceLevel(s)) : share],
          [serviceOutages(s), met.has(s) ? struck.perYear(perYear, serviceLevel(s)) : perYear],
        ];
      }),
    ),
  );
}

/** Everything that an episode depends on, apart from its number. */
interface Striking {
  readonly model: StackModel;
  readonly seed: string;
  readonly strikes: readonly Strike[];
  readonly span: Span;
}

const aftermathOf = remembered(
  ({ model, seed, strikes, span }: Striking) => new Aftermath(model, masterKey(seed), strikes, span),
  new WeakMap(),
);

const blockOf = task("strikes", (striking: Striking, from: number, count: number): Followed[] =>
  Array.from({ length: count }, (_, i) => aftermathOf(striking).followed(from + i)),
);

/** Samples the episodes that follow site failures, and combines them with baseline metrics. */
class Struck {
  private readonly columns: ReadonlyMap<string, number>;
  private readonly seconds: number[] = [];
  private readonly levels: Rows;
  private readonly rises: Rows;
  private events = 0;
  private readonly rate: number;
  private readonly blocks: Blocks<readonly Followed[]>;
  /** The next episodes, if a worker sampled them, in reverse order. */
  private ready: Followed[] = [];

  constructor(
    private readonly striking: Striking,
    private readonly unseenOutage: number,
    private readonly ask: Ask,
  ) {
    this.columns = new Map(striking.model.levels.map((level, column) => [level, column]));
    this.levels = new Rows(striking.model.levels.length);
    this.rises = new Rows(striking.model.levels.length);
    this.rate = rateOf(striking.strikes);
    this.blocks = new Blocks((from, count) => blockOf(striking, from, count));
  }

  /** Samples episodes until the downtime they add to the baseline is known precisely enough. */
  follow(calm: Estimate): void {
    const { seconds, ask, blocks } = this;
    blocks.until = Number.POSITIVE_INFINITY;
    const allowed = (STRUCK * ask.precision) / (1 + ask.precision);
    const weight = this.columns.size / WIDE.levels;
    const isSpent = () => weight > 1 && seconds.length >= WIDE.copies && weight * this.events >= ask.maxEvents;
    for (let look = LEAST; ; look = nextLook(look)) {
      while (seconds.length < look && !isSpent() && (seconds.length < FEWEST || !isOver(ask))) this.followOne();
      const { low, high } = this.after(this.levels, "down", this.unseenOutage);
      const { mean } = this.share(calm, "down");
      if ((high - low) / 2 <= allowed * (mean ?? 0) * this.cycle) break;
      if (this.events >= ask.maxEvents || isSpent() || isOver(ask)) break;
    }
    blocks.drop();
  }

  /** Returns a reward's steady-state share of time, given its baseline share. */
  share(calm: Estimate, level: string): Estimate {
    return atMostAll(this.inTheLongRun(calm, this.after(this.levels, level, this.unseenOutage), 1));
  }

  /** Returns how often per year a reward rises in the steady state, given its baseline frequency. */
  perYear(calm: Estimate, level: string): Estimate {
    return this.inTheLongRun(calm, this.after(this.rises, level, 1), YEAR);
  }

  private followOne(): void {
    const done = this.seconds.length;
    this.ready = this.blocks.after(done, this.events)?.toReversed() ?? this.ready;
    const { seconds, levels, rises, events } = this.ready.pop() ?? aftermathOf(this.striking).followed(done);
    this.seconds.push(seconds);
    this.levels.add(levels);
    this.rises.add(rises);
    this.events += events;
  }

  /** The mean seconds from the start of one episode to the start of the next. */
  private get cycle(): number {
    return 1 / this.rate + compensatedSum(this.seconds) / this.seconds.length;
  }

  /** Estimates a reward's mean total per episode. */
  private after(rows: Rows, level: string, unseen: number): Estimate {
    const totals = rows.column(this.columns.get(level)!);
    return positiveTotalInterval(totals, 1, bunched(totals), this.ask.level, unseen);
  }

  private inTheLongRun(calm: Estimate, after: Estimate, unit: number): Estimate {
    const { cycle } = this;
    return added(times(calm, 1 / (this.rate * cycle)), times(after, unit / cycle));
  }
}
