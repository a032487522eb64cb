import { PRICED_DOWN } from "../../cluster/demands/priceProfile.js";
import { COUNTED } from "../../cluster/disruption/dataLoss.js";
import { classNumber, DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { isClusterModel } from "../../cluster/model.js";
import { usesCalendar } from "../../cluster/repair/calendar/calendar.js";
import { getOrCompute, remembered } from "../../kernel/remembered.js";
import { type Begun, pool, task } from "../../kernel/tasks/task.js";
import { acceleratedFigures } from "../../metrics/accelerated.js";
import { exactFigures } from "../../metrics/exact.js";
import type { Figures } from "../../metrics/figures.js";
import { solvedInsight } from "../../metrics/insight.js";
import { simulatedFigures } from "../../metrics/simulated.js";
import { solvedWork, workFigures } from "../../metrics/workFigures.js";
import type { Insight } from "../../results/result.js";
import { TooManyStates } from "../../solvers/markov/stateSpace/enumerate.js";
import { observationOf, type Question } from "../../study/answer.js";
import { AcceleratedRun } from "../../study/method/accelerated.js";
import { goesByAge } from "../../study/method/warmup.js";
import { fewestStates, worthTrying } from "../../study/method/wide.js";
import { accountsOf } from "../../study/work/accounts.js";
import type { Candidate } from "../candidates/candidates.js";
import { AVAILABILITY_LOOK, Years } from "./years.js";

/** Larger chains are simulated, because solving them would take longer. */
const MOST_STATES = 3_000;

/**
 * With more pods on a node, their restarts alone exceed `MAX_STATES`, and finding that out takes longer than the
 * simulation.
 */
const MAX_SOLVED_PODS = 10;

const CAUSES = [undefined, ...COUNTED];
const CLASSES = [undefined, ...DISRUPTION_CLASSES];

/**
 * Converts metrics to plain data for transfer between threads: functions become tables. Per-year results come from
 * `StagedCandidateSimulation` instead.
 */
const tabled = ({ solved: _, incidents, dataLosses, ...figures }: Figures) => ({
  ...figures,
  yearly: null,
  yearlyCost: null,
  incidents: DISRUPTION_CLASSES.map(incidents),
  dataLosses: CAUSES.map((cause) => CLASSES.map((of) => dataLosses(cause, of))),
});

type Tabled = ReturnType<typeof tabled>;

const fromTables = (found: Tabled): Figures => ({
  ...found,
  incidents: (of) => found.incidents[classNumber(of)]!,
  dataLosses: (cause, of) => found.dataLosses[CAUSES.indexOf(cause)]![CLASSES.indexOf(of)]!,
});

/** A candidate's design, and the confidence level of its simulated intervals. */
interface Subject extends Question {
  readonly level: number;
}

/**
 * Solves the Markov chain; null if it is too large. Transient metrics are skipped, because they take the longest and
 * plans do not use them.
 */
const solutionOf = task("chain", ({ scenario, design }: Subject): Tabled | null => {
  try {
    const found = exactFigures(design.model, 0, { maxStates: MOST_STATES, insight: false, onlyMeans: true });
    return tabled({ ...found, work: solvedWork(accountsOf(scenario, design), found) });
  } catch (problem) {
    if (problem instanceof TooManyStates) return null;
    throw problem;
  }
});

const yearsOf = remembered((subject: Subject) => new Years(subject, subject.level), new WeakMap());

const simulationOf = task("years", (subject: Subject) => {
  const { design, level } = subject;
  const years = yearsOf(subject);
  const seen = years.sample(AVAILABILITY_LOOK);
  const simulated = simulatedFigures(design.model, seen, null, level);
  const rare = areFew(simulated) ? rareFigures(subject, level) : null;
  return { figures: tabled({ ...(rare ?? simulated), work: workFigures(seen, level) }), looks: years.looks };
});

/**
 * Returns a key for the structure of a chain. If one is too large, so are those that differ only in repair contract,
 * placement or anything else that adds no state.
 */
const shapeOf = ({ architecture, nodes, design: { model }, scenario: { spec } }: Candidate): string =>
  [architecture, nodes, spec.need, model.layout.size, ...model.activities.map(({ name }) => name)].join();

/** Whether a candidate has the architecture of another, at least as many nodes, and all its kinds of activity. */
function isAtLeastAsLarge(one: Candidate, other: Candidate): boolean {
  const activities = new Set(one.design.model.activities.map(({ name }) => name));
  return (
    one.architecture === other.architecture &&
    one.nodes >= other.nodes &&
    one.scenario.spec.need === other.scenario.spec.need &&
    other.design.model.activities.every(({ name }) => activities.has(name))
  );
}

/**
 * Whether repairs wait for working hours, or maintenance for quiet hours. A Markov chain would end these hours at
 * random times.
 */
const goesByClock = ({ design: { model }, scenario: { spec } }: Candidate): boolean =>
  (isClusterModel(model) && usesCalendar(model.cluster)) || (spec.maintenance ?? []).some((one) => one.inQuietHours);

/** Whether a solution lacks a metric that the cost of outages depends on. */
const lacksPrice = ({ work = {} }: Tabled): boolean =>
  [work.effectiveTime, work[PRICED_DOWN]].some((one) => one?.mean === null);

/** Relative half-width of the confidence interval against which an approximate solution is checked. */
const CLOSELY = 0.07;

/**
 * Computes the metrics of candidates by solving their Markov chains, or by simulation if a chain is too large or would
 * misrepresent the model.
 */
export class Solver {
  /** By shape, whether the last chain was small enough. */
  private readonly fits = new Map<string, boolean>();
  private readonly tooLarge: Candidate[] = [];
  private readonly subjects = new Map<string, Subject>();
  private readonly solving = new Map<string, Begun<Tabled | null>>();
  private readonly simulating = remembered((subject: Subject) => pool.begin(simulationOf(subject)));

  constructor(private readonly level: number) {}

  /** Starts work on the candidates that may be requested next, in this order. */
  foresee(candidates: readonly Candidate[]): void {
    const shapes = new Set<string>();
    for (const one of candidates.slice(0, pool.room())) {
      const shape = shapeOf(one);
      if (!this.isWorthSolving(one)) this.simulate(one);
      // One candidate of each shape shows whether the others are worth solving.
      else if (this.fits.get(shape) || !shapes.has(shape)) this.solve(one);
      shapes.add(shape);
    }
  }

  figuresOf(candidate: Candidate): Figures {
    if (this.isWorthSolving(candidate)) {
      const found = this.solve(candidate).result();
      this.fits.set(shapeOf(candidate), found !== null);
      if (!found) this.tooLarge.push(candidate);
      if (found && !lacksPrice(found)) return fromTables(found);
    }
    const { figures, looks } = this.simulate(candidate).result();
    this.yearsOf(candidate).told = looks;
    return fromTables(figures);
  }

  /**
   * Simulates a candidate precisely enough to check its solved unavailability: with the years that are simulated
   * anyway, if they confirm it, and otherwise by rare-event simulation. Returns null if neither observed enough
   * outages.
   */
  simulateClosely(candidate: Candidate, solved: number): Figures | null {
    const { level } = this;
    const seen = this.yearsOf(candidate).sample(AVAILABILITY_LOOK);
    const plain = simulatedFigures(candidate.design.model, seen, null, level);
    const { low, high } = plain.perService.unavailability;
    const isConfirmed = low <= solved && solved <= high && high - low <= 2 * CLOSELY * solved;
    const found = (isConfirmed ? null : rareFigures(candidate, level, CLOSELY)) ?? (areFew(plain) ? null : plain);
    return found?.perService.unavailability.mean ? { ...found, work: workFigures(seen, level) } : null;
  }

  /** Returns a candidate's simulated years. Its metrics must have been computed first. */
  yearsOf(candidate: Candidate): Years {
    return yearsOf(this.subjectOf(candidate));
  }

  private isWorthSolving(candidate: Candidate): boolean {
    if (
      goesByAge(candidate.scenario.spec) ||
      goesByClock(candidate) ||
      fewestStates(candidate.design.model) > MOST_STATES
    )
      return false;
    if ((candidate.scenario.spec.pods?.perNode ?? 1) > MAX_SOLVED_PODS) return false;
    // An environment doubles the shapes by adding a spread version of each, and finding that a chain is too large takes
    // as long as simulating it.
    if (candidate.exposure && this.tooLarge.some((other) => isAtLeastAsLarge(candidate, other))) return false;
    return this.fits.get(shapeOf(candidate)) !== false;
  }

  private subjectOf({ id, scenario, design }: Candidate): Subject {
    return getOrCompute(this.subjects, id, () => ({ scenario, design, level: this.level }));
  }

  private solve(candidate: Candidate): Begun<Tabled | null> {
    const { id } = candidate;
    return getOrCompute(this.solving, id, () => pool.begin(solutionOf(this.subjectOf(candidate))));
  }

  private simulate(candidate: Candidate) {
    this.solving.get(candidate.id)?.drop();
    return this.simulating(this.subjectOf(candidate));
  }
}

/** Larger chains get no sensitivity analysis, which would take longer than the plan itself. */
const MOST_FOR_LEVERS = 10_000;

/**
 * Computes the sensitivity of a candidate's downtime and the failures that take its service down; null if its chain is
 * too large.
 */
export const leversOf = task("levers", ({ model }: Question["design"]): Insight | null => {
  try {
    return solvedInsight(model, { maxStates: worthTrying(model, MOST_FOR_LEVERS) });
  } catch (problem) {
    if (problem instanceof TooManyStates) return null;
    throw problem;
  }
});

/** With fewer observed outages, the rare long ones that make up much of the downtime may be missing. */
const ENOUGH = 100;

/**
 * Whether a simulation observed few outages. False if it observed none, since these are too rare even for rare-event
 * simulation.
 */
function areFew({ perService: { services, outagesPerYear }, simulatedYears }: Figures): boolean {
  const seen = (outagesPerYear.mean ?? 0) * services * simulatedYears;
  return seen > 0 && seen < ENOUGH;
}

/** The effort that a candidate is worth: a precision of 10%, or this many events. */
const TARGET = { replications: "auto", precision: 0.1, maxEvents: 200_000 } as const;

/** Estimates a candidate's metrics by rare-event simulation. Returns null if that is not applicable or not reliable. */
function rareFigures(
  { design: { model }, scenario }: Question,
  level: number,
  precision: number = TARGET.precision,
): Figures | null {
  const run = new AcceleratedRun(model, observationOf(scenario), scenario.seed);
  const sample = run.until({ ...TARGET, precision, level });
  if ("refused" in sample || sample.doubts.length > 0) return null;
  return acceleratedFigures(model, sample, 0, level);
}
