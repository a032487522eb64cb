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

/** Strikes until all is forgotten, on average, from which on services are hardly ever left alone. */
const OFTEN = 0.5;
/** Of the error allowed, what the calm may have and what follows strikes: together all of it, by Pythagoras. */
const CALM = 0.8;
const STRUCK = 0.6;
/** Of the time allowed. */
const HALF = 0.5;
/** Copies followed before the first look, and where the time is over. */
const LEAST = 400;
const FEWEST = 2;
/**
 * Levels of a hundred services. Every activity pays for all levels: where there are more it counts as so many times the work, and once
 * that is spent fewer copies will do.
 */
const WIDE = { levels: 503, copies: 100 } as const;

/**
 * Services that stand in the same sites share nothing else. While no site is struck, and none is remembered, each is independent of the
 * others, and what they come to is computed. What follows when one is struck is simulated, in all of them at once. The long run is made
 * of both: each strike into the calm is a renewal.
 * @returns null where sites age, or are struck too often for that.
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

/** Services, and all that depend on them, directly or not. */
function withDependents({ stack }: StackQuestion, first: ReadonlySet<number>): ReadonlySet<number> {
  const met = new Set(first);
  for (const service of fromTheTop(stack).reverse())
    if (stack.services[service]!.some(({ of }) => of.some((other) => met.has(other)))) met.add(service);
  return met;
}

/** A service by itself, the sites that it is in included. */
function aloneInSites(question: StackQuestion, { figures, result }: Alone, service: number, struck: Struck): Alone {
  const [down, short] = ownLevels(service);
  const unavailability = struck.share(figures.unavailability, down);
  const { scenario } = question.clusters[service]!;
  const isAbout = ({ code }: Result["warnings"][number]) => code === NO_COMMON_CAUSE;
  return {
    // Sites are a common cause, and only with them it is known how many nines there are.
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

/** @param met the services that strikes matter to: what others come to is known from the calm. */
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

/** All that a copy depends on beside its number. */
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

/** What follows strikes, over many of them, and what that makes of figures of the calm. */
class Struck {
  private readonly columns: ReadonlyMap<string, number>;
  private readonly seconds: number[] = [];
  private readonly levels: Rows;
  private readonly rises: Rows;
  private events = 0;
  private readonly rate: number;
  private readonly blocks: Blocks<readonly Followed[]>;
  /** The next ones, where they were followed elsewhere; last first. */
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

  /** Goes on until it is known well enough what strikes add to the downtime there is in the calm. */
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

  /** A share of time, of which it is known what it is in the calm. */
  share(calm: Estimate, level: string): Estimate {
    return atMostAll(this.inTheLongRun(calm, this.after(this.levels, level, this.unseenOutage), 1));
  }

  /** How often a year a level rises, of which the same is known. */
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

  /** Seconds from one strike into the calm to the next. */
  private get cycle(): number {
    return 1 / this.rate + compensatedSum(this.seconds) / this.seconds.length;
  }

  /** What one strike comes to. */
  private after(rows: Rows, level: string, unseen: number): Estimate {
    const totals = rows.column(this.columns.get(level)!);
    return positiveTotalInterval(totals, 1, bunched(totals), this.ask.level, unseen);
  }

  private inTheLongRun(calm: Estimate, after: Estimate, unit: number): Estimate {
    const { cycle } = this;
    return added(times(calm, 1 / (this.rate * cycle)), times(after, unit / cycle));
  }
}
