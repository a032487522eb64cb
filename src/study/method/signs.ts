import { YEAR } from "../../input/units/time.js";
import type { Model } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import { effectiveEvents } from "../../kernel/statistics/events.js";
import { outageEvents } from "../../metrics/sample.js";
import { enumerate, orTooLarge } from "../../solvers/markov/stateSpace/enumerate.js";
import { EFFORT, type Effort } from "../../solvers/rareEvent/accelerate.js";
import { type Pilot, pilot } from "../../solvers/rareEvent/pilot.js";
import type { Observation } from "../../solvers/simulation/observers/observation.js";
import { AcceleratedRun, acceleratedEvents, crudeEvents, PILOT_EVENTS, TOO_LATE } from "./accelerated.js";
import { type Ask, isOver } from "./ask.js";
import type { Signs } from "./choice.js";
import { Replications } from "./replications.js";
import { isWide, worthTrying } from "./wide.js";

/** Chains with up to this many states solve in about a second, including the mission. */
const SMALL = 500;
/**
 * The plain pilot run: its activities and the replications they are spread over. It uses fewer, down to `min`, if they
 * can then have the requested length.
 */
const GLANCE = { events: 100_000, replications: 10, least: 4 } as const;
/**
 * The maximum service time in one pilot replication. It matters where almost nothing fails, because each year's worst
 * recovery is stored.
 */
const LONGEST = 100_000 * YEAR;
/** The replication counts of the rare-event pilot: a first stage, and further ones if that is inconclusive. */
const LOOKS = [8, 30, 100] as const;
/** The approximate number of clocks weighted per excursion beyond which even a pilot is slow. */
const MOST_WEIGHED = 5_000;
/** A pilot is conclusive if it is based on this many outages and needs at most 1/`BUDGET_MARGIN` of the budget. */
const TERMS = 30;
const MARGIN = 4;
/** The safety margin of the plain pilot, in standard errors of a variance estimated from its outages. */
const SIGMAS = 3;

/**
 * Measures a model in order to choose a method. The result depends on the seed, never on a clock or on `replications`.
 */
export function signsOf(model: Model, what: Observation, seed: string, asked: Ask): Signs {
  // Ignore the time limit except for the widest models: this takes a second at most, and a replay without a limit must
  // make the same choice.
  const ask = isWide(model) ? asked : { ...asked, goOn: undefined, left: undefined };
  const run = new AcceleratedRun(model, what, seed, ask.effort, pilot(model, masterKey(seed), PILOT_EVENTS, ask.goOn));
  const { seen } = run;
  const glance = seen.outcome === "excursions" && !isOver(ask) ? new Glance(model, what, seed, ask, seen) : null;
  const chain = chainOf(model, ask, seen);
  const soon = glance?.says() ?? tooWide(seen);
  return {
    chain,
    phasesAccepted: arePhasesAccepted(ask),
    ...(soon ? { pilot: soon, run } : better(run, ask, () => new AcceleratedRun(model, what, seed, EVENLY, seen))),
    budget: ask.maxEvents,
    begun: glance?.begun,
  };
}

/**
 * Checks whether a model can be solved exactly: its chain is small, and no distribution needs an approximation that the
 * user has not accepted.
 */
export function isSolvable(model: Model, seed: string, ask: Ask): boolean {
  const chain = chainOf(model, ask, pilot(model, masterKey(seed), GLIMPSE));
  return chain !== null && (chain.replacedLaws === 0 || arePhasesAccepted(ask));
}

/** The number of activities within which most non-exponential distributions are encountered. */
const GLIMPSE = 100;

const arePhasesAccepted = ({ exact }: Ask): boolean => Object.keys(exact?.phases ?? {}).length > 0;

function chainOf(model: Model, ask: Ask, { remembering }: Pilot): Signs["chain"] {
  if (remembering > 0 && !arePhasesAccepted(ask)) return null;
  const { exact } = ask;
  return orTooLarge(() => {
    const { states, approximated } = enumerate(model, { maxStates: worthTrying(model, SMALL), ...exact });
    return { states, replacedLaws: approximated.length };
  });
}

/**
 * A short plain Monte Carlo run. If it sees enough outages, it quickly shows that importance sampling is unnecessary.
 */
class Glance {
  private readonly run: Replications;
  private readonly replications: number;
  private readonly eventsPerSecond: number;

  constructor(
    model: Model,
    private readonly what: Observation,
    seed: string,
    private readonly ask: Ask,
    { eventsPerExcursion, cycle }: Pilot,
  ) {
    this.eventsPerSecond = eventsPerExcursion / cycle;
    const seconds = GLANCE.events / this.eventsPerSecond;
    const asAsked = Math.ceil(seconds / what.horizon);
    const isAsked = asAsked >= GLANCE.least && asAsked <= GLANCE.replications;
    this.replications = isAsked ? asAsked : GLANCE.replications;
    const horizon = isAsked ? what.horizon : Math.min(LONGEST / model.services.count, seconds / GLANCE.replications);
    this.run = new Replications(model, { ...what, horizon }, { ...ask, seed });
  }

  /** Predicts the activities needed; null if the pilot saw too few outages or plain Monte Carlo would take too long. */
  says(): Signs["pilot"] | null {
    const { run, replications, eventsPerSecond, ask } = this;
    while (run.done < replications && !run.enough) {
      run.advance();
      const sample = run.counted;
      const needed = crudeEvents(sample, eventsPerSecond, ask.precision);
      const outages = effectiveEvents(outageEvents(sample));
      const spread = 1 + SIGMAS * Math.sqrt(2 / outages);
      const isTooMuch = needed > ask.maxEvents * (outages > TERMS ? 1 : spread);
      if (isTooMuch || outages * replications * MARGIN < TERMS * run.done) return null;
      if (outages > TERMS && needed * spread < ask.maxEvents) return { crudeEvents: needed, acceleratedEvents: null };
    }
    return null;
  }

  /** The pilot's replications, if they can serve as the first ones of the result. */
  get begun(): Replications | undefined {
    const { run, what } = this;
    return run.horizon === what.horizon && !run.enough ? run : undefined;
  }
}

/**
 * Refuses rare-event simulation of wide models. Every step of a branch weights every running clock, so with thousands
 * of aging nodes plain Monte Carlo is faster.
 */
function tooWide({ outcome, eventsPerExcursion, clocks }: Pilot): Signs["pilot"] | null {
  if (outcome !== "excursions" || eventsPerExcursion * clocks <= MOST_WEIGHED) return null;
  return { refused: `${clocks} clocks run at once, too many to weigh (--method accelerated does it all the same)` };
}

/**
 * A tuning that draws faults with nearly equal probability (balanced failure biasing), tried when the prediction
 * exceeds the budget. If an outage needs several faults and one is much rarer, the default oversamples the frequent
 * ones, and a few heavy branches make up the downtime.
 */
const EVENLY: Effort = { ...EFFORT, balance: 0.8 };

function better(run: AcceleratedRun, ask: Ask, evenly: () => AcceleratedRun): Pick<Signs, "pilot" | "run"> {
  const pilot = forecast(run, ask);
  if ("refused" in pilot || !(eventsOf(pilot) > ask.maxEvents) || ask.effort) return { pilot, run };
  const other = evenly();
  const second = forecast(other, ask);
  return eventsOf(second) < eventsOf(pilot) ? { pilot: second, run: other } : { pilot, run };
}

const eventsOf = (pilot: Signs["pilot"]): number =>
  "refused" in pilot ? Number.POSITIVE_INFINITY : (pilot.acceleratedEvents ?? 0);

function forecast(run: AcceleratedRun, ask: Ask): Signs["pilot"] {
  const { precision, maxEvents } = ask;
  if (isOver(ask)) return { refused: TOO_LATE };
  let found: Signs["pilot"] = { refused: "" };
  for (const replications of LOOKS) {
    const sample = run.until({ ...ask, replications });
    if ("refused" in sample) return sample;
    found = {
      crudeEvents: crudeEvents(sample, sample.eventsPerSecond, precision),
      acceleratedEvents: acceleratedEvents(sample, precision),
    };
    const isSettled = sample.terms.effective > TERMS && found.crudeEvents * MARGIN < maxEvents;
    if (isSettled || sample.events > maxEvents / MARGIN) return found;
  }
  return found;
}
