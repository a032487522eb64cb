import type { Design } from "../../architectures/architecture.js";
import { type ClusterModel, isClusterModel } from "../../cluster/model.js";
import { allWell, statusOf } from "../../cluster/trace/status.js";
import { Storyteller } from "../../cluster/trace/story.js";
import type { Told } from "../../cluster/trace/storyWords.js";
import { DOWN, type Model, SERVICE_DOWN } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import { causeOf } from "../../metrics/figures.js";
import type { Happening, Standing } from "../../results/drill.js";
import type { ExperimentAsked } from "../../scenario/drill/experiment.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Entry } from "../../solvers/simulation/drill/chronicle.js";
import { overheard } from "../../solvers/simulation/drill/overheard.js";
import { Simulation } from "../../solvers/simulation/simulation.js";
import { playTold, stage } from "./playing.js";

/**
 * The event log of one replication, as printed by `trace --json`. Times are in seconds, and events are relative to
 * `at`.
 */
export interface Trace {
  readonly formatVersion: "1.0";
  readonly scenario: string;
  readonly understood: string;
  readonly seed: string;
  /** The replication's number, from 1. */
  readonly replication: number;
  /** The number of the traced outage within the replication; null for an experiment. */
  readonly outage: number | null;
  /** The time at which the trace starts. */
  readonly at: number;
  readonly before: readonly Standing[];
  readonly story: readonly Happening[];
  readonly after: readonly Standing[];
}

/** Selects the outage to trace. */
export interface TraceAsked {
  /**
   * The replication's number, from 1. If undefined, the first that has such an outage; for "longest", the first few are
   * searched.
   */
  readonly replication?: number | undefined;
  /** The outage's number, from 1, or the longest. */
  readonly outage: number | "longest";
  /** Counts only outages attributed to this origin, one of `listOutageOrigins`. */
  readonly origin?: string | undefined;
}

/** Lists the origins to which a model attributes outages: failure modes, planned work, zones… */
export const originsIn = ({ causes }: Model): string[] => [
  ...new Set(causes.map(causeOf).flatMap((cause) => (cause?.partition === "origin" ? [cause.name] : []))),
];

const MOST_EVENTS = 20_000_000;
/** The number of activities searched for the longest outage if no replication is named. */
const LONG_LOOK = 300_000;
const MOST_LINES = 10_000;

/** Traces one trial of an experiment. */
export function traceExperiment(scenario: Scenario, design: Design, asked: ExperimentAsked, replication = 1): Trace {
  const told = playTold(stage(scenario, design, asked), replication - 1);
  return traceOf(scenario, design, { ...told, replication, outage: null, at: 0 });
}

/**
 * Traces the k-th outage of a replication, from the last moment at which the cluster was fully healthy until it is
 * again. Returns null if there is no such outage within the horizon or the activity limit.
 * @throws RangeError if the design is not a cluster of nodes.
 */
export function traceOutage(
  scenario: Scenario,
  design: Design,
  { replication, outage, origin }: TraceAsked,
): Trace | null {
  if (!isClusterModel(design.model)) throw new RangeError("this design has no nodes whose story could be told");
  const { model } = design;
  const search = new OutageSearch(model, scenario, origin);
  const wanted = outage === "longest" ? search.longest(replication) : { replication, outage };
  if (wanted === null) return null;
  for (let r = wanted.replication ?? 1; search.events < MOST_EVENTS; r++) {
    // Recording is several times slower than simulating, so only the replication that has the outage is recorded.
    const found =
      search.find(r, wanted.outage) && new OutageSearch(model, scenario, origin, true).find(r, wanted.outage);
    if (found) return traceOf(scenario, design, { ...found, replication: r, outage: wanted.outage });
    if (wanted.replication !== undefined) return null;
  }
  return null;
}

interface Found {
  readonly at: number;
  readonly before: readonly Told[];
  readonly story: readonly Entry<Told>[];
  readonly after: readonly Told[];
}

/** Searches a cluster's replications for outages, optionally recording the events since it was last fully healthy. */
class OutageSearch {
  events = 0;
  private readonly horizon: number;
  private readonly simulation: Simulation<ReturnType<ClusterModel["newWorld"]>>;
  private readonly levels: Float64Array;
  private story: Entry<Told>[] = [];
  private before: readonly Told[] = [];
  private state = UP;

  private readonly charged: Float64Array;
  private isWanted = false;

  constructor(
    private readonly model: ClusterModel,
    { horizon, seed }: Scenario,
    /** The origin that an outage must have in order to count; undefined accepts any. */
    private readonly origin?: string,
    private readonly tells = false,
  ) {
    this.charged = new Float64Array(model.causes.length);
    this.horizon = horizon;
    this.levels = new Float64Array(model.levels.length);
    this.simulation = new Simulation(tells ? this.heard(model) : model, masterKey(seed));
  }

  private heard(model: ClusterModel): Model<ReturnType<ClusterModel["newWorld"]>> {
    const teller = new Storyteller(model);
    return overheard(model, {
      before: (_activity, _subject, world) => teller.before(world),
      after: (activity, subject, world) => {
        for (const told of teller.after(activity, subject, world)) this.tell(told);
      },
    });
  }

  /** Returns the event log of one outage of a replication; null if there are fewer outages within the horizon. */
  find(replication: number, outage: number): Found | null {
    let seen = 0;
    const isFound = this.play(replication, (downs) => {
      seen += downs;
      return seen >= outage;
    });
    return isFound ? this.found() : null;
  }

  /** Finds the longest outage of a replication, or of the first few; null if there is none. */
  longest(replication?: number): { replication: number; outage: number } | null {
    let most = 0;
    let where: { replication: number; outage: number } | null = null;
    const last = this.events + LONG_LOOK;
    for (let r = replication ?? 1; ; r++) {
      let seen = 0;
      this.play(r, (downs, seconds) => {
        seen += downs;
        if (seconds > most) {
          most = seconds;
          where = { replication: r, outage: seen };
        }
        return false;
      });
      if (replication !== undefined || this.events >= last) return where;
    }
  }

  /**
   * Runs a replication. Each time the cluster is fully healthy again, calls `visit` with the number of outages since it
   * last was and the longest one's duration in seconds. Stops when `visit` returns true.
   */
  private play(replication: number, visit: (downs: number, longest: number) => boolean): boolean {
    const { simulation, model } = this;
    let downs = 0;
    let longest = 0;
    let wentDown = 0;
    simulation.reset(replication - 1);
    this.state = this.stateNow();
    this.begin();
    while (simulation.due < this.horizon || (downs > 0 && simulation.due < Number.POSITIVE_INFINITY)) {
      simulation.step();
      this.events++;
      const wasDown = this.state === DOWN_TEXT;
      const turned = this.turned();
      if (this.state === DOWN_TEXT) this.isWanted ||= this.isCharged();
      if (turned === DOWN_TEXT) {
        downs++;
        wentDown = simulation.now;
      } else if (turned !== undefined && wasDown) longest = Math.max(longest, simulation.now - wentDown);
      if (!allWell(model.cluster, simulation.world)) continue;
      if (downs > 0 && this.isWanted && visit(downs, longest)) return true;
      downs = 0;
      longest = 0;
      this.begin();
    }
    return false;
  }

  /** Discards the recorded events, because the cluster is fully healthy again. */
  private begin(): void {
    this.story = [];
    if (this.tells) this.before = statusOf(this.model.cluster, this.simulation.world);
    this.isWanted = this.origin === undefined;
  }

  /** Checks whether the current downtime is attributed to the wanted origin. */
  private isCharged(): boolean {
    const { charged, model, simulation } = this;
    model.attribute(simulation.world, 1, charged.fill(0), 0);
    return charged.some((seconds, cause) => seconds > 0 && model.causes[cause] === `origin:${this.origin}`);
  }

  /** Updates the service state and returns it if it changed, otherwise undefined. */
  private turned(): string | undefined {
    const was = this.state;
    this.state = this.stateNow();
    if (this.state === was) return undefined;
    this.tell({ what: "service", subject: "the service", detail: this.state });
    return this.state;
  }

  private found(): Found {
    const { story, before } = this;
    const at = story[0]?.at ?? 0;
    const since = story.map((entry) => ({ ...entry, at: entry.at - at }));
    return { at, before, story: since, after: statusOf(this.model.cluster, this.simulation.world) };
  }

  private tell(told: Told): void {
    if (this.tells && this.story.length < MOST_LINES) this.story.push({ at: this.simulation.now, told });
  }

  private stateNow(): string {
    this.model.measure(this.simulation.world, this.levels);
    if (this.levels[DOWN]! > 0 || this.levels[SERVICE_DOWN]! > 0) return DOWN_TEXT;
    const degraded = this.levels[this.model.levels.indexOf("degraded")]!;
    if (degraded === 0) return UP;
    return degraded < 1 ? "is up, and degraded in busy hours" : "is degraded";
  }
}

const UP = "is up, in full";
const DOWN_TEXT = "is down";

interface Part extends Found {
  readonly replication: number;
  readonly outage: number | null;
}

function traceOf({ title, seed }: Scenario, { understood }: Design, { story, before, after, ...rest }: Part): Trace {
  const standing = ({ subject, detail }: Told): Standing => ({ subject, detail });
  return {
    formatVersion: "1.0",
    scenario: title,
    understood,
    seed,
    replication: rest.replication,
    outage: rest.outage,
    at: rest.at,
    before: before.map(standing),
    story: story.map(({ at, told }) => ({ at, ...told })),
    after: after.map(standing),
  };
}
