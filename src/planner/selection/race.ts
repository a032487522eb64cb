import { type Contender, Field, openOf, type Race } from "./field.js";

/** How it ended: one is left; the best is within the zone of all that are left; nobody keeps the limits; or there was no more time. */
type Ending = "decided" | "tie" | "none" | "spent";

export interface Raced {
  readonly ending: Ending;
  /** Null where none surely keeps its limits. */
  readonly best: number | null;
  /** Numbers of those not excluded: the best that surely keeps its limits, then the others, cheapest first. */
  readonly left: readonly number[];
  /** Replications of all together. */
  readonly draws: number;
  /** Of each, in the order of the contenders. */
  readonly each: readonly number[];
}

/** Replications before anybody is judged, and newcomers at a time. */
const FIRST = 10;
const NEWCOMERS = 10;
/** Replications until those that are still open are judged again: so many, or a share of what they have had. */
const ROUND = 3;
const GROWTH = 0.1;

/** Whom the next replications go to, of those left and those still open among them. */
type Sharing = (left: readonly number[], open: readonly number[]) => readonly number[];

/** Told after each round how many are out, and who leads. */
type Told = (out: number, best: number | null) => void;

/** Those still open alone. */
const toOpen: Sharing = (_left, open) => open;

/** Equal allocation: all alike, though what is already excluded need not be simulated. */
export const toAll: Sharing = (left) => left;

/**
 * Finds the cheapest of many that keeps its limits. Whoever is surely beyond a limit, or surely dearer than one that keeps them all, is
 * out at once, and of whom the best is surely not dearer by more than the zone gets no more replications. So each has as many as it takes to
 * tell it from the best, in proportion to (spread/distance)²: the shares of optimal
 * computing budget allocation (OCBA), without having to foresee them. With probability 1 − alpha the best of all is not excluded, and what
 * leads is no dearer than it by more than the zone, whenever one stops: see `Field`. Who costs more than the best before anything has
 * failed never starts.
 */
export function race(contenders: readonly Contender[], asked: Race, sharing = toOpen, told: Told = () => {}): Raced {
  let waiting = contenders.map((_, i) => i).sort((a, b) => contenders[a]!.floor - contenders[b]!.floor || a - b);
  const field = new Field(contenders, asked);
  const ended = (ending: Ending, left: readonly number[]): Raced => {
    return { ending, best, left, draws: field.draws, each: contenders.map((_, i) => field.drawsOf(i)) };
  };
  let alive: number[] = [];
  let best: number | null = null;
  for (;;) {
    const most = best === null ? Number.POSITIVE_INFINITY : field.atMost(best);
    waiting = waiting.filter((one) => contenders[one]!.floor < most);
    const started = waiting.splice(0, NEWCOMERS);
    field.draw(started.map((one) => [one, FIRST]));
    alive = [...alive, ...started].filter((one) => !field.isOut(one));
    best = field.leader(alive);
    alive = alive.filter((one) => best === null || one === best || field.difference(one, best).low <= 0);
    alive.sort((a, b) => Number(b === best) - Number(a === best) || field.costs(a) - field.costs(b) || a - b);
    told(contenders.length - waiting.length - alive.length, best);
    const open = openOf(field, alive, best, asked);
    if (waiting.length === 0 && open.length === 0) return ended(endingOf(alive, best), alive);
    if (field.draws >= asked.most) return ended("spent", [...alive, ...waiting]);
    goOn(field, best, sharing(alive, open));
  }
}

/** The next replications of these. Pairs are of the same storms: a best that has met fewer of them than another comes first. */
function goOn(field: Field, best: number | null, chosen: readonly number[]): void {
  const met = best === null ? Number.POSITIVE_INFINITY : field.drawsOf(best);
  const due = chosen.filter((one) => field.drawsOf(one) <= met);
  field.draw(due.map((one) => [one, Math.max(ROUND, Math.ceil(GROWTH * field.drawsOf(one)))]));
  const longest = chosen.reduce((most, one) => Math.max(most, field.drawsOf(one)), 0);
  if (best !== null) field.draw([[best, Math.max(0, longest - field.drawsOf(best))]]);
}

function endingOf(alive: readonly number[], best: number | null): Ending {
  if (alive.length === 0) return "none";
  return alive.length === 1 && best !== null ? "decided" : "tie";
}
