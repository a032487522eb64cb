import { RandomStream } from "../../../kernel/random/randomStream.js";
import type { Model } from "../../../kernel/stochasticModel.js";
import type { WorldState } from "../../../kernel/worldStateLayout.js";
import { ACTIVITY_NOT_PENDING, ActivityPhaseInterner } from "./activityPhaseInterner.js";
import { buildActivityIdTable } from "./outcomeEnumerator.js";
import type { ErlangPhaseCountByActivity, PhaseTypeFitsByDistribution } from "./phaseTypeApproximation.js";
import { SuccessorStateGenerator } from "./successorGenerator.js";
import { StateCanonicalizer } from "./symmetryReduction.js";

/** The settings besides the model that determine a chain, and a way to interrupt its generation. */
export interface StateSpaceOptions {
  readonly phases?: ErlangPhaseCountByActivity;
  /** Phase-type substitutes for distributions whose activity is not listed in `phases`. */
  readonly standIns?: PhaseTypeFitsByDistribution;
  /** Polled periodically; returning false aborts generation because time has run out. */
  readonly goOn?: (() => boolean) | undefined;
}

/** Number of steps in one random walk. */
const WALK_LENGTH = 500;
/** If a walk finds fewer new states than this, the chain may well be small enough. */
const MIN_NEW_STATES = WALK_LENGTH / 5;
/**
 * Number of walks before the bound is trusted. One walk that strays into a remote region visits many states that no
 * other does.
 */
const MIN_WALKS = 30;

/**
 * Returns true if random walks quickly show that a chain has more than `max` states; false is inconclusive. Walks from
 * the initial state find new states much faster than exhaustive search, and their overlap indicates how many remain
 * unseen (capture–recapture). If each of t walks visits a state with that state's probability p, the expected numbers
 * of states visited by no walk, one and two are Σ(1 − p)^t, tΣp(1 − p)^(t−1) and t(t − 1)/2 Σp²(1 − p)^(t−2). By
 * Cauchy–Schwarz the first is at least (1 − 1/t) once²/(2 twice), which is Chao's lower bound (1987). It must exceed
 * the limit by three standard errors.
 */
export function probeExceedsStateLimit<W extends WorldState>(
  model: Model<W>,
  options: StateSpaceOptions,
  max: number,
): boolean {
  const ids = buildActivityIdTable(model);
  const clocks = new ActivityPhaseInterner(model.activities, options.phases ?? {}, options.standIns);
  const canonicalizer = new StateCanonicalizer(model, ids.firstOf);
  const random = new RandomStream();
  random.seed(1, 2, 3, 4);
  const randomIndex = (count: number): number => Math.floor(random.uniform() * count);

  /** For each state, the number of walks that visited it and the last one that did. */
  const visits: number[] = [];
  const last: number[] = [];
  let walk = 0;
  let once = 0;
  let twice = 0;
  const visit = (state: number): void => {
    if (last[state] === walk) return;
    last[state] = walk;
    visits[state] = (visits[state] ?? 0) + 1;
    if (visits[state] === 1) once++;
    else if (visits[state] === 2) [once, twice] = [once - 1, twice + 1];
    else if (visits[state] === 3) twice--;
  };
  const lowerBound = (): number => {
    const unseen = ((1 - 1 / walk) * once * once) / 2 / twice;
    return visits.length + unseen * (1 - 3 * Math.sqrt(4 / once + 1 / twice));
  };

  let outcomes = 0;
  const successors: SuccessorStateGenerator<W> = new SuccessorStateGenerator(model, ids, clocks, canonicalizer, () => {
    visit(canonicalizer.stateId(successors.world.cells, successors.clocks));
    if (randomIndex(++outcomes) > 0) return;
    next.set(successors.world.cells);
    next.set(successors.clocks, cells);
  });
  const cells = successors.world.cells.length;
  /**
   * The walk's current state and its successor, which is chosen uniformly among the outcomes of the completing
   * activity.
   */
  const current = new Int32Array(cells + successors.clocks.length);
  const next = new Int32Array(current.length);
  const pending: number[] = [];
  const isPending = (clock: number): boolean => clock !== ACTIVITY_NOT_PENDING && clocks.rateOf[clock]! > 0;

  successors.begin();
  const start = next.slice();
  for (walk = 1; ; walk++) {
    const before = visits.length;
    next.set(start);
    for (let step = 0; step < WALK_LENGTH; step++) {
      current.set(next);
      pending.length = outcomes = 0;
      for (let id = 0; id < successors.clocks.length; id++) if (isPending(current[cells + id]!)) pending.push(id);
      if (pending.length === 0) return false;
      const id = pending[randomIndex(pending.length)]!;
      successors.expand(current, 0, id, clocks.next(current[cells + id]!));
    }
    if (visits.length > max || (walk >= MIN_WALKS && lowerBound() > max)) return true;
    if (visits.length - before < MIN_NEW_STATES || options.goOn?.() === false) return false;
  }
}
