import { DOWN, type Model } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import { remembered } from "../../kernel/remembered.js";
import { meanInterval } from "../../kernel/statistics/means/mean.js";
import { task } from "../../kernel/tasks/task.js";
import type { Sample } from "../../metrics/sample.js";
import type { Estimate } from "../../results/result.js";
import { Column } from "../../solvers/simulation/observers/observation.js";
import { Simulation } from "../../solvers/simulation/simulation.js";
import { type Ask, isOver, type TimeLimit } from "./ask.js";
import { Blocks } from "./blocks.js";
import { isWide } from "./wide.js";

const LEAST = 30;
const MOST = 4_000;
/** The sample limit for wide models, where resetting all clocks takes longer than waiting for an outage. */
const MOST_WIDE = 100;

/** The number of activities between two checks of the time limit. */
const GLANCE = 256;

type Asked = Pick<Ask, "mttfEvents" | "level" | "goOn">;

/**
 * Estimates the mean time in seconds from an all-new cluster to its first outage (MTTF), running each replication until
 * it has one. Returns null if fewer than 30 had one within `mttfEvents` activities. The last replication always
 * finishes, to avoid a bias against long ones.
 */
export function meanTimeToFirstOutage(model: Model, seed: string, ask: Asked): Estimate | null {
  const { mttfEvents: maxEvents, level } = ask;
  const fromNew = { model, seed, maxEvents };
  const blocks = new Blocks((from, count) => blockOf(fromNew, from, count));
  const most = isWide(model) ? MOST_WIDE : MOST;
  // Under a time limit, stay in this thread: one replication may use the whole budget, and only this thread checks the
  // time.
  blocks.until = ask.goOn ? 0 : Number.POSITIVE_INFINITY;
  const times: number[] = [];
  let ready: First[] = [];
  try {
    for (let events = 0; times.length < most && (events < maxEvents || times.length === 0); ) {
      ready = blocks.after(times.length, events)?.toReversed() ?? ready;
      const first = ready.length > 0 ? ready.pop() : firstOutage(fromNew, times.length, ask);
      if (!first) return null;
      events += first.events;
      times.push(first.at);
    }
  } finally {
    blocks.drop();
  }
  return times.length < LEAST ? null : positive(meanInterval(times, level));
}

interface FromNew {
  readonly model: Model;
  readonly seed: string;
  readonly maxEvents: number;
}

/** A replication's first outage; null if there was none within the work or time allowed. */
type First = { readonly at: number; readonly events: number } | null;

const simulationOf = remembered(
  ({ model, seed }: FromNew) => new Simulation(model, masterKey(`${seed}/first outage`)),
  new WeakMap(),
);

function firstOutage(fromNew: FromNew, replication: number, limit: TimeLimit): First {
  const { model, maxEvents } = fromNew;
  const simulation = simulationOf(fromNew);
  const levels = new Float64Array(model.levels.length);
  simulation.reset(replication);
  do {
    if (simulation.due === Number.POSITIVE_INFINITY || simulation.events > maxEvents) return null;
    if (simulation.events % GLANCE === 0 && isOver(limit)) return null;
    simulation.step();
    model.measure(simulation.world, levels);
  } while (levels[DOWN] === 0);
  return { at: simulation.now, events: simulation.events };
}

const blockOf = task("first outages", (fromNew: FromNew, from: number, count: number): First[] => {
  const found: First[] = [];
  while (found.length < count && found.at(-1) !== null) found.push(firstOutage(fromNew, from + found.length, {}));
  return found;
});

/**
 * Estimates the mean time to the first outage from a study's replications. Returns null unless all had an outage, since
 * the late ones would be missing.
 */
export function meanFirstOutage(sample: Sample, level: number): Estimate | null {
  const times = sample.column(Column.FIRST_OUTAGE);
  const isComplete = times.length >= LEAST && times.every((time) => time < Number.POSITIVE_INFINITY);
  return isComplete ? positive(meanInterval(times, level)) : null;
}

const positive = ({ mean, low, high, level }: Estimate): Estimate => ({ mean, low: Math.max(0, low), high, level });
