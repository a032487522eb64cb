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

/** Larger chains are simulated: solving them would take longer. */
const MOST_STATES = 3_000;

/** With more pods on a node, their restarts alone exceed `MOST_STATES`, and finding that out takes longer than the simulation. */
const MAX_SOLVED_PODS = 10;

const CAUSES = [undefined, ...COUNTED];
const CLASSES = [undefined, ...DISRUPTION_CLASSES];

/** Figures as plain data: what can be asked of them, as tables. Single years are asked of `Years`. */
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

/** A candidate, and the confidence of each interval that comes from its simulation. */
interface Subject extends Question {
  readonly level: number;
}

/** Null where the chain is too large. The mission is left out: it takes the longest, and nobody asks. */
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

/** A chain that is too large is taken to be so under every repair contract, in other places, and with whatever else adds no state. */
const shapeOf = ({ architecture, nodes, design: { model }, scenario: { spec } }: Candidate): string =>
  [architecture, nodes, spec.need, model.layout.size, ...model.activities.map(({ name }) => name)].join();

/** Does a candidate have the design of another, at least its nodes, and every kind of activity that it has? */
function isAtLeastAsLarge(one: Candidate, other: Candidate): boolean {
  const activities = new Set(one.design.model.activities.map(({ name }) => name));
  return (
    one.architecture === other.architecture &&
    one.nodes >= other.nodes &&
    one.scenario.spec.need === other.scenario.spec.need &&
    other.design.model.activities.every(({ name }) => activities.has(name))
  );
}

/** Do repairs wait for working hours, or maintenance for quiet ones? A Markov chain would end these hours at random moments. */
const goesByClock = ({ design: { model }, scenario: { spec } }: Candidate): boolean =>
  (isClusterModel(model) && usesCalendar(model.cluster)) || (spec.maintenance ?? []).some((one) => one.inQuietHours);

/** Is something that the cost of outages depends on missing from a solution? */
const lacksPrice = ({ work = {} }: Tabled): boolean =>
  [work.effectiveTime, work[PRICED_DOWN]].some((one) => one?.mean === null);

/** Relative half-width of the confidence interval against which an approximate solution is checked. */
const CLOSELY = 0.07;

/** Finds the figures of candidates: solves them or, where the chain is too large or would forget what matters, simulates them. */
export class Solver {
  /** By shape, whether the last chain was small enough. */
  private readonly fits = new Map<string, boolean>();
  private readonly tooLarge: Candidate[] = [];
  private readonly subjects = new Map<string, Subject>();
  private readonly solving = new Map<string, Begun<Tabled | null>>();
  private readonly simulating = remembered((subject: Subject) => pool.begin(simulationOf(subject)));

  constructor(private readonly level: number) {}

  /** These may be asked for next, in this order. */
  foresee(candidates: readonly Candidate[]): void {
    const shapes = new Set<string>();
    for (const one of candidates.slice(0, pool.room())) {
      const shape = shapeOf(one);
      if (!this.isWorthSolving(one)) this.simulate(one);
      // One of a shape tells whether the others are worth it.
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
   * Simulates a candidate closely enough to check the unavailability that was solved for it: by the years that are simulated anyway, if
   * they confirm it, and otherwise by rare-event sampling. Null if neither saw enough outages.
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

  /** Its single years, once its figures have been found. */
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
    // An environment doubles the shapes, by spreading each one out, and finding that a chain is too large takes as long as simulating it.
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

/** Larger chains are not solved for what moves their downtime: it would take longer than the plan. */
const MOST_FOR_LEVERS = 10_000;

/** What moves the downtime of a candidate, and what takes its service down; null where its chain is too large to say. */
export const leversOf = task("levers", ({ model }: Question["design"]): Insight | null => {
  try {
    return solvedInsight(model, { maxStates: worthTrying(model, MOST_FOR_LEVERS) });
  } catch (problem) {
    if (problem instanceof TooManyStates) return null;
    throw problem;
  }
});

/** Of fewer outages the rare long ones may be missing, which make up much of the downtime. */
const ENOUGH = 100;

/** Were few outages seen? Where none was, there are too few to be drawn more often. */
function areFew({ perService: { services, outagesPerYear }, simulatedYears }: Figures): boolean {
  const seen = (outagesPerYear.mean ?? 0) * services * simulatedYears;
  return seen > 0 && seen < ENOUGH;
}

/** As far as a candidate is worth: a tenth, or so many activities. */
const TARGET = { replications: "auto", precision: 0.1, maxEvents: 200_000 } as const;

/** Figures of a candidate whose outages are drawn more often; null where that cannot be done, or not be trusted. */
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
