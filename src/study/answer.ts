import type { Complaint, Design } from "../architectures/architecture.js";
import { architectureNamed, designNamed } from "../architectures/registry.js";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { promotes } from "../cluster/replication/replicationSection.js";
import { UNKNOWN } from "../kernel/statistics/estimates.js";
import { acceleratedFigures } from "../metrics/accelerated.js";
import { credits } from "../metrics/charges.js";
import { type ExactOptions, exactFigures } from "../metrics/exact.js";
import { besideSample, type Figures } from "../metrics/figures.js";
import { toldOf } from "../metrics/list.js";
import { replacedLaws } from "../metrics/replaced.js";
import type { Sample } from "../metrics/sample.js";
import { simulatedFigures } from "../metrics/simulated.js";
import { solvedWork, workFigures } from "../metrics/workFigures.js";
import { simulatedYear } from "../metrics/yearlyDowntime.js";
import { serviceHoursOf } from "../objectives/availability.js";
import { askedOf } from "../objectives/byClass.js";
import { warnOfFewObservations } from "../objectives/evidence.js";
import { collectRecoveryEvidence } from "../objectives/recoveryInputs.js";
import { heldIn } from "../objectives/registry.js";
import { computeRerouting, explainSlowRerouting } from "../objectives/rerouting.js";
import { rtoResult } from "../objectives/rtoResult.js";
import { classesIn } from "../objectives/verdict.js";
import type { Result } from "../results/result.js";
import type { Scenario } from "../scenario/scenario.js";
import type { Observation } from "../solvers/simulation/observers/observation.js";
import { costOf, restoresBackup } from "./cost.js";
import { forecastCluster } from "./forecast/clusterForecast.js";
import { listModeledOutages } from "./forecast/environmentOutages.js";
import { judgesClusterAlone, removeEnvironment, removeOutages } from "./forecast/withoutEnvironment.js";
import { warnOfComplianceByYears } from "./inputWarnings.js";
import { rpoOf } from "./lostData.js";
import { AcceleratedRun } from "./method/accelerated.js";
import { type Ask, withPart } from "./method/ask.js";
import { type Choice, chooseMethod } from "./method/choice.js";
import { meanFirstOutage, meanTimeToFirstOutage } from "./method/firstOutage.js";
import { lengthNotes, lengthOf } from "./method/length.js";
import { type Replications, replicate } from "./method/replications.js";
import { signsOf } from "./method/signs.js";
import { defaultWarmup, failsByNodes, goesByAge, longestCycle, longestRepair } from "./method/warmup.js";
import { notesOf } from "./notes.js";
import { onPlatform } from "./onPlatform.js";
import { chargesOf } from "./outageCost.js";
import { layoutOf, siteFailover } from "./sites.js";
import { notModelled, warningsOf } from "./warnings.js";
import { accountsOf } from "./work/accounts.js";
import { checkpointCurve } from "./work/checkpoints/interrupted.js";
import { atAnyHour, goesByHours } from "./work/serviceHours.js";

/** A scenario together with the design built from it: the input to an evaluation. */
export interface Question {
  readonly scenario: Scenario;
  readonly design: Design;
}

/**
 * Builds the design that a scenario names and applies its platform's distributions to the scenario. Returns validation
 * errors if the scenario does not fit the design.
 * @throws RangeError if the architecture is not in the registry.
 */
export function designOf(asked: Scenario): Question | { complaints: Complaint[] } {
  const architecture = architectureNamed(asked.architecture);
  if (!architecture) throw new RangeError(`no architecture is called "${asked.architecture}"`);
  const complaints = architecture.complaints(asked.spec);
  if (complaints.length > 0) return { complaints };
  const scenario = onPlatform(asked);
  return { scenario, design: designNamed(architecture.name, scenario.spec) };
}

/** Evaluates a design, returning everything that `run` and `solve` report. */
export function answer(scenario: Scenario, design: Design, ask: Ask): Result {
  return answerBy(choiceOf(scenario, design, ask), scenario, design, ask);
}

/** Returns the solution method: the one requested, or the one that `chooseSolverMethod` selects. */
export function choiceOf(scenario: Scenario, { model }: Design, ask: Ask): Choice {
  switch (ask.method) {
    case "exact":
      return { method: "exact", sampling: null, why: AS_ASKED };
    case "crude":
    case "accelerated":
      return { method: ask.method, sampling: ask.method, why: AS_ASKED };
    case "auto":
      return chooseMethod(signsOf(model, observationOf(scenario), scenario.seed, withPart(ask, TO_CHOOSE)));
  }
}

/** The share of the time limit spent on choosing a method. */
const TO_CHOOSE = 0.3;

const AS_ASKED = "as asked";
/**
 * The share of the event budget for a supplementary simulation: of single outages next to an exact solution, or of the
 * workload next to a rare-event simulation.
 */
const BESIDE = 0.1;
/** The share of the time limit that a rare-event simulation may use. */
const MOST_OF_IT = 0.75;
const withShare = (ask: Ask): Ask => ({ ...ask, maxEvents: ask.maxEvents * BESIDE });

/** Evaluates a design with a method that has already been chosen. */
export function answerBy(choice: Choice, scenario: Scenario, design: Design, ask: Ask): Result {
  const { model } = design;
  const { sampling, why } = choice;
  const how = { asked: ask.method, why, fellBack: false };
  if (sampling === null) {
    const goOn = ask.method === "exact" ? ask.goOn : undefined;
    const figures = solve(scenario, design, { ...ask.exact, goOn });
    const notes = [...figures.notes, ...unsolved(scenario, figures)];
    return resultOf(
      scenario,
      design,
      { ...figures, notes, work: solvedWork(accountsOf(scenario, design), figures) },
      how,
      ask,
    );
  }
  const less = choice.method === "exact" ? withShare(ask) : ask;
  if (sampling === "crude") {
    const begun = choice.method === "exact" ? undefined : choice.begun;
    return answerFrom(choice, sampleOf(scenario, design, less, begun), scenario, design, ask);
  }
  const run = choice.run ?? new AcceleratedRun(model, observationOf(scenario), scenario.seed, ask.effort);
  // Leave time for plain Monte Carlo in case the rare-event estimate cannot be trusted.
  const sample = run.until(withPart(less, MOST_OF_IT), ask.progress);
  const doubts = "refused" in sample ? [sample.refused] : sample.doubts;
  if ("refused" in sample || doubts.length > 0) return fallBack(doubts, choice, scenario, design, ask);
  const figures = {
    ...acceleratedFigures(model, sample, scenario.horizon, ask.level),
    ...beside(scenario, design, ask),
  };
  return resultOf(scenario, design, completed(choice, figures, scenario, design, ask), how, ask);
}

/**
 * Estimates workload metrics and monthly SLA credits by plain Monte Carlo. The branches of a rare-event simulation
 * carry no workload and do not form months.
 */
function beside(scenario: Scenario, design: Design, ask: Ask): Pick<Figures, "work" | "credits"> {
  const accounts = accountsOf(scenario, design);
  if (accounts.length === 0 && !scenario.slaCredit) return { work: {}, credits: UNKNOWN };
  const sample = sampleOf(scenario, design, withShare(ask));
  const { services } = design.model;
  return {
    work: workFigures(sample, ask.level),
    credits: credits(sample, services.count, ask.level),
  };
}

/** Solves the Markov chain of a design. The outages of its environment are independent of it, and are added in closed form. */
function solve(scenario: Scenario, { model }: Design, options: ExactOptions = {}): Figures {
  if (scenario.environment.modeledOutages.length === 0) return exactFigures(model, scenario.horizon, options);
  const cluster = designNamed(scenario.architecture, removeOutages(scenario.spec));
  return exactFigures(cluster.model, scenario.horizon, { ...options, inSeries: listModeledOutages(scenario) });
}

/** Returns notes on what the Markov solution cannot provide. */
function unsolved({ downtimeCost, slaCredit, environment }: Scenario, { yearlyDowntime }: Figures): string[] {
  const costs = [
    ...(downtimeCost?.later ? ["what long ones cost"] : []),
    ...(slaCredit ? ["what customers are paid back"] : []),
  ];
  const dearer = costs.length > 0 ? `, and so does ${costs.join(" and ")}` : "";
  const years = "single years: the chain is too large to be solved for them; simulate instead";
  return [
    `durations of single outages need a simulation${dearer}`,
    ...(yearlyDowntime || environment.modeledOutages.length > 0 ? [] : [years]),
  ];
}

const UNSEEN = "no outage was met; the exact reading (solve) has figures, with exponential laws in the place of others";

/** Falls back to plain Monte Carlo when the rare-event simulation cannot be trusted. */
function fallBack(doubts: readonly string[], choice: Choice, scenario: Scenario, design: Design, ask: Ask): Result {
  const result = answerBy(
    { ...choice, method: choice.method === "exact" ? "exact" : "crude", sampling: "crude" },
    scenario,
    design,
    ask,
  );
  const why = `${choice.why}; simulated without acceleration: ${doubts.join("; ")}`;
  const notes = result.unavailability.mean === null ? [UNSEEN, ...result.notes] : result.notes;
  return { ...result, notes, choice: { ...result.choice, why, fellBack: true } };
}

/** Builds the result of a design from plain Monte Carlo replications. */
export function answerFrom(choice: Choice, sample: Sample, scenario: Scenario, design: Design, ask: Ask): Result {
  const { model } = design;
  const mttf =
    choice.method === "exact"
      ? null
      : (meanFirstOutage(sample, ask.level) ?? meanTimeToFirstOutage(model, scenario.seed, ask));
  const seen = simulatedFigures(model, sample, mttf, ask.level, scenario.horizon);
  const figures = { ...seen, notes: [...seen.notes, ...lengthNotes(sample, observationOf(scenario), ask)] };
  const cut = lengthOf(sample.observation, observationOf(scenario));
  const how = { asked: ask.method, why: choice.why, fellBack: false, ...cut };
  return resultOf(scenario, design, completed(choice, figures, scenario, design, ask), how, ask);
}

/** If the method is exact, solves the chain and lets its metrics take precedence over the sampled ones. */
function completed(choice: Choice, sampled: Figures, scenario: Scenario, design: Design, ask: Ask): Figures {
  if (choice.method !== "exact") return sampled;
  const exact = solve(scenario, design, ask.exact);
  const how = sampled.method === "accelerated" ? ", rare failures drawn more often and weighted" : "";
  return { ...besideSample(exact, sampled), notes: [...exact.notes, `single outages are simulated${how}`] };
}

/**
 * Simulates replications of a design. It continues from `started` unless workload accounts are needed, which those
 * replications lack.
 */
export function sampleOf(scenario: Scenario, design: Design, ask: Ask, begun?: Replications): Sample {
  const observation = accountedFor(scenario, design);
  const first = observation.accounts ? undefined : begun;
  return replicate(design.model, observation, { seed: scenario.seed, ...ask }, ask.progress, first);
}

/** Builds a scenario's observation, including workload accounts if the scenario has a workload to track. */
export function accountedFor(scenario: Scenario, design: Design): Observation {
  const accounts = accountsOf(scenario, design);
  return accounts.length === 0 ? observationOf(scenario) : { ...observationOf(scenario), accounts };
}

/** Builds the specification of what each replication of a scenario records. */
export function observationOf(scenario: Scenario): Observation {
  const { spec, objectives } = scenario;
  return {
    warmup: scenario.warmup ?? defaultWarmup(spec),
    cycle: longestCycle(spec),
    ofAllAges: goesByAge(spec),
    horizon: scenario.horizon,
    unseenOutage: longestRepair(spec),
    unseenAlone: failsByNodes(spec),
    rto: DISRUPTION_CLASSES.map((of) => askedOf(objectives.rto, of) ?? Number.POSITIVE_INFINITY),
    rtoFrom: objectives.rtoFrom,
    rtoKept:
      objectives.rto !== undefined && typeof objectives.compliance === "number" ? objectives.compliance : undefined,
    charges: chargesOf(scenario),
  };
}

function resultOf(scenario: Scenario, design: Design, figures: Figures, choice: Result["choice"], ask: Ask): Result {
  const { level } = ask;
  const { splitBrain, figures: _, ...told } = toldOf(figures);
  const { outageDuration } = told;
  const hours = serviceHoursOf(scenario.objectives);
  const inHours = hours && !goesByHours(scenario) ? atAnyHour(hours, told.perService.unavailability) : {};
  const own = { ...figures.figures, ...figures.work, ...inHours };
  const { rto, rpo } = judgeRecovery(scenario, design, figures, ask);
  const objectives = heldIn({ ...figures, figures: own, rto, rpo }, scenario);
  const forecast = forecastCluster(scenario, figures, { objectives, rto }, observationOf);
  return {
    formatVersion: "1.0",
    scenario: scenario.title,
    architecture: scenario.architecture,
    nodes: scenario.spec.nodes,
    understood: scenario.platform ? `${design.understood}, on ${scenario.platform.name}` : design.understood,
    seed: scenario.seed,
    method: figures.method,
    choice,
    replications: figures.replications,
    simulatedYears: figures.simulatedYears,
    cut: figures.cut,
    effectiveSampleSize: figures.effectiveSampleSize,
    ...told,
    rto,
    rpo,
    promise: { rto95: outageDuration?.p95.mean ?? null, rto99: outageDuration?.p99.mean ?? null },
    objectives,
    warnings: [
      ...warningsOf(scenario, design, figures),
      ...warnOfSlowRerouting(scenario, design),
      ...warnOfFewObservations(rto, rpo),
      ...warnOfComplianceByYears(scenario, rto, rpo),
    ],
    splitBrain,
    figures: own,
    notes: [...figures.notes, ...notesOf(scenario, design, figures)],
    assumptions: assumptionsOf(scenario, design),
    settingChanges: scenario.platform?.changes ?? [],
    notModelled: notModelled(scenario, design),
    yearlyDowntime: figures.yearlyDowntime ?? (figures.yearly ? simulatedYear(figures.yearly, level) : null),
    insight: figures.insight ?? null,
    layout: layoutOf(scenario.spec),
    siteFailover: siteFailover(scenario, level),
    checkpoints: checkpointCurve(scenario.spec.checkpoints, design.model),
    inputUncertainty: null,
    defaultsThatMatter: [],
    cost: costOf(scenario, design, figures, level),
    ...(forecast && { forecast }),
  };
}

/**
 * Judges the RTO and the RPO on these metrics, or on those of the cluster alone if the objectives do not cover the
 * environment.
 */
function judgeRecovery(scenario: Scenario, design: Design, figures: Figures, ask: Ask): Pick<Result, "rto" | "rpo"> {
  if (judgesClusterAlone(scenario)) {
    const alone = removeEnvironment(scenario);
    return answer(alone, designNamed(alone.architecture, alone.spec), { ...ask, progress: undefined });
  }
  const rto = rtoResult(
    scenario,
    {
      ...figures,
      isApproximate: replacedLaws(figures.notes) > 0,
      collectEvidence: (time) => collectRecoveryEvidence(design.model, time),
      computeRerouting: (time) => computeRerouting(design.model, time, scenario.objectives),
    },
    classesIn(design.model),
  );
  return { rto, rpo: rpoOf(scenario, design, figures) };
}

function warnOfSlowRerouting({ objectives }: Scenario, { model }: Design): Result["warnings"] {
  return explainSlowRerouting(model, objectives.rto, objectives).map((text) => ({
    code: "rerouting-exceeds-rto",
    text,
  }));
}

/** The backup defaults that are used only when a server is rebuilt from its backup. */
const REBUILD = ["backup.declare", "backup.provision", "backup.restore"];

/** Lists the defaults that this design actually uses. */
export function assumptionsOf(scenario: Scenario, { recoveryPoint, model }: Design): Scenario["assumptions"] {
  const { assumptions, spec } = scenario;
  const hasSpares = model.services.marked && spec.nodes > model.services.count;
  const unused = recoveryPoint === "backup" ? ["takeover", "coverage", "manualRecovery"] : [];
  if (recoveryPoint !== "backup") unused.push(...(restoresBackup(scenario, { recoveryPoint }) ? REBUILD : ["backup"]));
  if (!hasSpares) unused.push("standby");
  // Voting members monitor one another continuously, so they have no latent failures.
  if (recoveryPoint === "replicas") unused.push("standby.latent");
  if (promotes(spec) === 1) unused.push("manualRecovery");
  if (unused.includes("manualRecovery") || spec.nodes === 1) unused.push("takeoverFailed");
  if (spec.nodes === 1) unused.push("survivorsFailWhileDown");
  if (scenario.state === "stateless") unused.push("site.destroys");
  return assumptions.filter(({ what }) => !unused.some((name) => what === name || what.startsWith(`${name}.`)));
}
