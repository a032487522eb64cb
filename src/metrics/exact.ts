import { lossKinds } from "../cluster/disruption/dataLoss.js";
import { classNumber, type DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import { serviceLevel, serviceOutages } from "../cluster/stack/stackModel.js";
import { Mark } from "../cluster/vocabulary.js";
import { said } from "../input/format/said.js";
import { YEAR } from "../input/units/time.js";
import { DOWN, type Model, SERVICE_DOWN } from "../kernel/model.js";
import { remembered } from "../kernel/remembered.js";
import { type Estimate, exactly, plus, UNKNOWN } from "../kernel/statistics/estimates.js";
import { type Chain, levelVector, riseRates, worthOf } from "../solvers/markov/stateSpace/chain.js";
import type { EnumerateOptions } from "../solvers/markov/stateSpace/enumerate.js";
import { longRunMean } from "../solvers/markov/steadyState/steadyState.js";
import { meanTimeToFirstOutage } from "../solvers/markov/transient/firstPassage.js";
import { mission } from "../solvers/markov/transient/mission.js";
import { selectTestRate } from "./compliance.js";
import { causeOf, type Figures, NONE_FOLLOWED } from "./figures.js";
import { type IndependentOutage, putInSeries } from "./inSeries.js";
import { insightOf } from "./insight.js";
import { type Likened, likeTheLaws } from "./likeTheLaws.js";
import { foundBy } from "./list.js";
import { type Reader, servicesOf } from "./reader.js";
import { offNote, replacedLaws, replacedNote } from "./replaced.js";
import { exactYear } from "./yearlyDowntime.js";

export interface ExactOptions extends EnumerateOptions {
  /** Set to false to skip the sensitivity, importance and cut-set analysis. */
  readonly insight?: boolean;
  /**
   * If true, every distribution is replaced by an exponential of the same mean, which suffices when many models are
   * solved only to rank them.
   */
  readonly onlyMeans?: boolean;
  /** Outages that the model leaves out and that are added in closed form. */
  readonly inSeries?: readonly IndependentOutage[];
}

/**
 * Returns the fraction of time down in any phase except planned work. It sums the phases instead of subtracting, so a
 * small remainder next to much planned work keeps its precision.
 */
function unplannedOf({ plans, causes }: Model, level: (name: string) => number): number {
  if (!plans) return level("down");
  const phases = causes.filter((name) => causeOf(name)?.partition === "phase" && name !== "phase:planned");
  return phases.reduce((sum, name) => sum + level(name), 0);
}

/**
 * Computes a model's metrics by solving its Markov chain. The only error comes from approximated distributions, which
 * the notes list.
 */
export function exactFigures(model: Model, horizon: number, options: ExactOptions = {}): Figures {
  const likened = likeTheLaws(model, options, options.insight !== false);
  const { chain, pi, plain, off, nearer } = likened;
  // Transient metrics are computed last, because they take long.
  const isLate = options.goOn?.() === false;
  const forgotten = isLate ? Number.POSITIVE_INFINITY : agesForgotten(chain);
  const { inSeries = [] } = options;
  const found = foundBy(putInSeries(chainOf(model, likened, horizon, forgotten), inSeries));
  const isWhole = inSeries.length === 0;
  const addedRate = (of: DisruptionClass) =>
    inSeries.reduce((sum, { disruptionClass, rate }) => sum + (disruptionClass === of ? rate * YEAR : 0), 0);
  return {
    ...found,
    ...NONE_FOLLOWED,
    figures: { ...found.figures, ...outagesOfServices(model, (at) => exactly(rises(chain, pi, at) * YEAR)) },
    method: "exact",
    replications: 0,
    simulatedYears: 0,
    cut: false,
    effectiveSampleSize: null,
    ...(isWhole && {
      solved: {
        up: 1 - found.unavailability.mean!,
        outages: rises(chain, pi, DOWN),
        mean: (worth) => longRunMean(pi, worthOf(chain, worth)),
      },
    }),
    incidents: (of) =>
      plus(
        selectTestRate(classNumber(of), (kind) =>
          exactly((longRunMean(pi, markRates(chain, Mark.DISRUPTED + kind)) / model.services.count) * YEAR),
        ),
        addedRate(of),
      ),
    dataLosses(cause, of) {
      const rates = lossKinds(cause, of).map((kind) => longRunMean(pi, markRates(chain, Mark.DATA_LOST + kind)));
      return exactly(rates.reduce((sum, rate) => sum + rate) * YEAR);
    },
    ...(options.insight === false || isLate || !isWhole
      ? {}
      : {
          insight: insightOf(model, chain, pi),
          yearlyDowntime: exactYear(chain, pi) ?? (plain ? exactYear(plain.chain, plain.pi) : null),
        }),
    notes: said(
      `the chain has ${chain.states} states after merging nodes that are alike`,
      chain.approximated.map((one) => replacedNote(one, nearer.has(one.activity))),
      chain.approximated.length > 0 && offNote(off),
      options.phases?.fail !== undefined &&
        "phases of a life are merged by node, so with several spares of different age it is approximate which is taken",
      !isLate && (horizon < forgotten || (isWhole && found.mttf === null && forgotten > 0)) && AGES,
      !(found.mission || horizon < forgotten) && TOO_LARGE,
      isLate && LATE,
      !isWhole && IN_SERIES,
    ),
    warnings: [],
  };
}

/** Returns the steady-state rate per second at which a reward increases. */
const rises = (chain: Chain, pi: Float64Array, at: number): number =>
  longRunMean(pi, riseRates(chain, levelVector(chain, at)));

/** The reward whose increase signals each kind of event. */
const RISING = {
  outages: "down",
  splits: "twoWriters",
  siteFailovers: "onRecoverySite",
  dataLosses: "dataLost",
} as const;

/** @param validFrom the time in seconds from which the chain's transient results from an all-new start are valid. */
function chainOf(model: Model, { chain, pi }: Likened, horizon: number, forgotten: number): Reader {
  const { services } = model;
  const has = (name: string) => chain.levelNames.includes(name);
  const level = remembered((name: string) =>
    has(name) ? longRunMean(pi, levelVector(chain, chain.levelNames.indexOf(name))) : 0,
  );
  const rising = (at: number) => exactly(rises(chain, pi, at) * YEAR);
  const overMission = remembered((event: keyof typeof RISING) =>
    horizon < forgotten ? null : mission(chain, horizon, chain.levelNames.indexOf(RISING[event]), pi),
  );
  const inMission = (event: keyof typeof RISING, what: "downtime" | "outages" | "unreliability") => {
    const over = overMission(event);
    return over && exactly(over[what]);
  };
  return {
    services: servicesOf(model),
    mission: horizon,
    has,
    share: (...names) => exactly(names.reduce((sum, name) => sum + level(name), 0)),
    served: () => exactly(has("served") ? level("served") : 1 - level("down")),
    planned: () => (model.plans ? exactly(level("phase:planned") * YEAR) : UNKNOWN),
    unplanned: () => exactly(unplannedOf(model, level) * YEAR),
    secondsOf: (name) => exactly(level(name) * YEAR),
    causes: (partition) => byCause(chain, pi, partition),
    levels: model.levels,
    mean: (name) => exactly(level(name)),
    often(event) {
      if (event !== "serviceOutages") return rising(chain.levelNames.indexOf(RISING[event]));
      if (!services.marked) return rising(SERVICE_DOWN);
      return exactly((longRunMean(pi, markRates(chain, Mark.LOST)) / services.count) * YEAR);
    },
    siteFailovers: () => rising(chain.levelNames.indexOf(RISING.siteFailovers)),
    first: (event) => firstOutage(chain, forgotten, chain.levelNames.indexOf(RISING[event])),
    downInMission: () => inMission("outages", "downtime"),
    timesInMission: (event) => inMission(event, "outages"),
    chanceInMission: (event) => inMission(event, "unreliability"),
    lasting: () => null,
    outagesWithin: () => null,
  };
}

/** Returns whether the notes of an exact result list any approximated distribution. */
export const approximates = (notes: readonly string[]): boolean => replacedLaws(notes) > 0;

/** Number of mean lifetimes after which an all-new start matters little (about 5%). */
const LIVES = 10;

/**
 * Returns the time in seconds from which transient results from an all-new start are valid, if the chain ignores the
 * aging of some lifetime.
 */
const agesForgotten = ({ approximated }: Chain): number =>
  LIVES * Math.max(0, ...approximated.map(({ ageless }) => ageless));

const AGES =
  "from new (mission, first outage): not told, as lives that go by their age were replaced by some that forget it; simulate (hasim run)";
const LATE =
  "the time was over before a mission, the first outage, single years and what moves the downtime were found (allow more --max-time)";
const IN_SERIES =
  "the outages of the environment are added in closed form; single years and the time to the first outage need a simulation (hasim run)";
const TOO_LARGE = "mission figures: the chain is too large for nine digits, or hardly mixes; simulate instead";

/** Returns the mean time from an all-new start to the first outage, or to the first increase of another reward. */
function firstOutage(chain: Chain, forgotten: number, level = DOWN): Estimate | null {
  if (forgotten === Number.POSITIVE_INFINITY) return null;
  const seconds = meanTimeToFirstOutage(chain, level);
  return Number.isFinite(seconds) && seconds >= forgotten ? exactly(seconds) : null;
}

function byCause(chain: Chain, pi: Float64Array, wanted: string): Record<string, Estimate> {
  const causes: Record<string, Estimate> = {};
  for (const [i, name] of chain.levelNames.entries()) {
    const cause = causeOf(name);
    if (cause?.partition !== wanted) continue;
    const share = longRunMean(pi, levelVector(chain, i));
    if (share > 0) causes[cause.name] = exactly(share * YEAR + (causes[cause.name]?.mean ?? 0));
  }
  return causes;
}

/** Returns how often each service of a stack goes down. */
function outagesOfServices({ levels }: Model, rising: (level: number) => Estimate): Record<string, Estimate> {
  const found: Record<string, Estimate> = {};
  for (let service = 0, at = levels.indexOf(serviceLevel(0)); at >= 0; at = levels.indexOf(serviceLevel(++service)))
    found[serviceOutages(service)] = rising(at);
  return found;
}

function markRates(chain: Chain, mark: number): Float64Array {
  return chain.marks[mark] ?? new Float64Array(chain.states);
}
