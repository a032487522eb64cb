import type { Model } from "../../../kernel/model.js";
import { Stream } from "../../../kernel/random/stream.js";
import type { World } from "../../../kernel/world.js";
import { Canon } from "./canon.js";
import { Clocks, STILL } from "./clocks.js";
import type { Found, PhaseChoice } from "./standIns.js";
import { numbering, Walker } from "./walker.js";

/** The settings besides the model that determine a chain, and a way to interrupt its generation. */
export interface ChainOptions {
  readonly phases?: PhaseChoice;
  /** Phase-type substitutes for distributions whose activity is not listed in `phases`. */
  readonly standIns?: Found;
  /** Polled periodically; returning false aborts generation because time has run out. */
  readonly goOn?: (() => boolean) | undefined;
}

/** Number of steps in one random walk. */
const STEPS = 500;
/** If a walk finds fewer new states than this, the chain may well be small enough. */
const FEW = STEPS / 5;
/**
 * Number of walks before the bound is trusted. One walk that strays into a remote region visits many states that no
 * other does.
 */
const ENOUGH = 30;

/**
 * Returns true if random walks quickly show that a chain has more than `max` states; false is inconclusive. Walks from
 * the initial state find new states much faster than exhaustive search, and their overlap indicates how many remain
 * unseen (capture–recapture). If each of t walks visits a state with that state's probability p, the expected numbers
 * of states visited by no walk, one and two are Σ(1 − p)^t, tΣp(1 − p)^(t−1) and t(t − 1)/2 Σp²(1 − p)^(t−2). By
 * Cauchy–Schwarz the first is at least (1 − 1/t) once²/(2 twice), which is Chao's lower bound (1987). It must exceed
 * the limit by three standard errors.
 */
export function isSurelyLarger<W extends World>(model: Model<W>, options: ChainOptions, most: number): boolean {
  const numbers = numbering(model);
  const clocks = new Clocks(model.activities, options.phases ?? {}, options.standIns);
  const canon = new Canon(model, numbers.firstOf);
  const chance = new Stream();
  chance.seed(1, 2, 3, 4);
  const oneOf = (count: number): number => Math.floor(chance.uniform() * count);

  /** For each state, the number of walks that visited it and the last one that did. */
  const strolls: number[] = [];
  const last: number[] = [];
  let [stroll, once, twice] = [0, 0, 0];
  const meet = (state: number): void => {
    if (last[state] === stroll) return;
    last[state] = stroll;
    strolls[state] = (strolls[state] ?? 0) + 1;
    if (strolls[state] === 1) once++;
    else if (strolls[state] === 2) [once, twice] = [once - 1, twice + 1];
    else if (strolls[state] === 3) twice--;
  };
  const atLeast = (): number => {
    const unmet = ((1 - 1 / stroll) * once * once) / 2 / twice;
    return strolls.length + unmet * (1 - 3 * Math.sqrt(4 / once + 1 / twice));
  };

  let ways = 0;
  const walker: Walker<W> = new Walker(model, numbers, clocks, canon, () => {
    meet(canon.numberOf(walker.world.cells, walker.clocks));
    if (oneOf(++ways) > 0) return;
    next.set(walker.world.cells);
    next.set(walker.clocks, cells);
  });
  const cells = walker.world.cells.length;
  /**
   * The walk's current state and its successor, which is chosen uniformly among the outcomes of the completing
   * activity.
   */
  const here = new Int32Array(cells + walker.clocks.length);
  const next = new Int32Array(here.length);
  const pending: number[] = [];
  const isPending = (clock: number): boolean => clock !== STILL && clocks.rateOf[clock]! > 0;

  walker.begin();
  const start = next.slice();
  for (stroll = 1; ; stroll++) {
    const before = strolls.length;
    next.set(start);
    for (let step = 0; step < STEPS; step++) {
      here.set(next);
      pending.length = ways = 0;
      for (let id = 0; id < walker.clocks.length; id++) if (isPending(here[cells + id]!)) pending.push(id);
      if (pending.length === 0) return false;
      const id = pending[oneOf(pending.length)]!;
      walker.leave(here, 0, id, clocks.next(here[cells + id]!));
    }
    if (strolls.length > most || (stroll >= ENOUGH && atLeast() > most)) return true;
    if (strolls.length - before < FEW || options.goOn?.() === false) return false;
  }
}
