import type { Model } from "../../../kernel/model.js";
import { Stream } from "../../../kernel/random/stream.js";
import type { World } from "../../../kernel/world.js";
import { Canon } from "./canon.js";
import { Clocks, STILL } from "./clocks.js";
import type { Found, PhaseChoice } from "./standIns.js";
import { numbering, Walker } from "./walker.js";

/** What a chain is made of beside its model, and how long one waits for it. */
export interface ChainOptions {
  readonly phases?: PhaseChoice;
  /** Stand-ins of laws whose activity has no such choice. */
  readonly standIns?: Found;
  /** Asked now and then; false: there is no chain, as the time is over. */
  readonly goOn?: (() => boolean) | undefined;
}

/** Steps of a stroll. */
const STEPS = 500;
/** New states in a stroll below which the chain may well be small enough. */
const FEW = STEPS / 5;
/** Strolls from which the bound is believed: one that strays into a corner of its own meets many states that no other does. */
const ENOUGH = 30;

/**
 * Whether a chain has more than `most` states, where that shows soon. Strolls from the same beginning meet new states far sooner than
 * following all ways out of each does, and how often they meet the same ones tells how many there are that none has met. If t strolls
 * each meet a state with a chance p of its own, states are expected to be met by none Σ(1 − p)^t, by one tΣp(1 − p)^(t−1) and by two
 * t(t − 1)/2 Σp²(1 − p)^(t−2); by Cauchy and Schwarz the first is at least (1 − 1/t) once²/(2 twice), which is Chao's lower bound of
 * 1987. It has to be passed by three standard errors. False says nothing.
 */
export function isSurelyLarger<W extends World>(model: Model<W>, options: ChainOptions, most: number): boolean {
  const numbers = numbering(model);
  const clocks = new Clocks(model.activities, options.phases ?? {}, options.standIns);
  const canon = new Canon(model, numbers.firstOf);
  const chance = new Stream();
  chance.seed(1, 2, 3, 4);
  const oneOf = (count: number): number => Math.floor(chance.uniform() * count);

  /** By state: how many strolls met it, and the last of them. */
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
  /** Where a stroll is, and where it goes from there: any of the ways in which what ends there can end. */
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
