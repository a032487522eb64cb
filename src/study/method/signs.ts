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

/** Chains that take no time: a second, mission included. */
const SMALL = 500;
/** Activities of the ordinary run that forecasts first, and the replications they are spread over, or fewer of the length that is asked. */
const GLANCE = { events: 100_000, replications: 10, least: 4 } as const;
/** Years of a service that are glanced at in one replication, where next to nothing fails: of each its worst is kept. */
const LONGEST = 100_000 * YEAR;
/** Replications of the accelerated run that forecasts next: a first look, and further ones where that does not settle it. */
const LOOKS = [8, 30, 100] as const;
/** Clocks weighed in an excursion, about, beyond which even a look takes long. */
const MOST_WEIGHED = 5_000;
/** A look settles it when it rests on that many outages and leaves that much of the budget. */
const TERMS = 30;
const MARGIN = 4;
/** Of a glance, whose error is known: standard errors of a variance found from so many outages. */
const SIGMAS = 3;

/** Looks at a model for the choice of a method. What it finds depends on the seed, never on a clock or on `replications`. */
export function signsOf(model: Model, what: Observation, seed: string, asked: Ask): Signs {
  // Of all but the widest models it takes a second at most, and a run that is replayed without a limit must choose alike.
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

/** Can a model be solved whatever else is known of it, as its chain is small and every law its own? */
export function isSolvable(model: Model, seed: string, ask: Ask): boolean {
  const chain = chainOf(model, ask, pilot(model, masterKey(seed), GLIMPSE));
  return chain !== null && (chain.replacedLaws === 0 || arePhasesAccepted(ask));
}

/** Activities in which most laws that are no chain's own have been met. */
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

/** A short ordinary run: if it sees outages enough, nothing needs to be drawn more often, and that is soon known. */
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

  /** What it forecasts; null where it has seen too little, or that it would take too long. */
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

  /** The first replications of an ordinary answer, where these are just that. */
  get begun(): Replications | undefined {
    const { run, what } = this;
    return run.horizon === what.horizon && !run.enough ? run : undefined;
  }
}

/** Every step of a branch weighs every clock that runs: with thousands of nodes that age an ordinary simulation is quicker. */
function tooWide({ outcome, eventsPerExcursion, clocks }: Pilot): Signs["pilot"] | null {
  if (outcome !== "excursions" || eventsPerExcursion * clocks <= MOST_WEIGHED) return null;
  return { refused: `${clocks} clocks run at once, too many to weigh (--method accelerated does it all the same)` };
}

/**
 * Where several faults must come together and one of them is much rarer than others, what strikes often is drawn too often, and few heavy
 * branches make up the downtime. That is seen by a forecast beyond the budget; faults that are drawn nearly alike may then need less.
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
