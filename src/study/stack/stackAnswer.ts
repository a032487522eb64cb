import { DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { square } from "../../kernel/statistics/estimates.js";
import { findObservations } from "../../kernel/statistics/observations.js";
import { ofStack, toldOf } from "../../metrics/list.js";
import { replacedLaws } from "../../metrics/replaced.js";
import { simulatedYear } from "../../metrics/yearlyDowntime.js";
import type { OneTime } from "../../objectives/byClass.js";
import { type Evidence, warnOfFewObservations } from "../../objectives/evidence.js";
import { collectRecoveryEvidence } from "../../objectives/recoveryInputs.js";
import { heldIn } from "../../objectives/registry.js";
import { rtoResult } from "../../objectives/rtoResult.js";
import type { Estimate } from "../../results/result.js";
import type { StackResult } from "../../results/stack.js";
import { NO_ENVIRONMENT } from "../../scenario/environment/environment.js";
import { forecastStack } from "../forecast/stackForecast.js";
import { judgesClusterAlone } from "../forecast/withoutEnvironment.js";
import { warnOfComplianceByYears } from "../inputWarnings.js";
import type { Ask } from "../method/ask.js";
import { outageCosts } from "../outageCost.js";
import { serviceOf } from "./serviceOf.js";
import { singlePointsOf } from "./singlePoints.js";
import { assumptionsOf, methodOf, nodesOf, notesOf, notModelledOf, understood, warningsOf } from "./stackGrounds.js";
import type { StackQuestion } from "./stackQuestion.js";
import { structureOf } from "./structure.js";
import { groundsOf, wholeOf } from "./whole.js";

/**
 * Evaluates a stack, returning everything that `run` and `solve` report. Each service is solved or simulated in
 * isolation, and the results are combined analytically. Individual outages, and all metrics if a simulation is
 * requested, come from simulating the whole stack.
 */
export function answerStack(question: StackQuestion, ask: Ask): StackResult {
  const { scenario, stack } = question;
  // Reject a stack whose diagram is too large before simulating any service.
  structureOf(stack, (service) => (stack.members[service]!.own ? ["down"] : []));
  const grounds = groundsOf(question, ask);
  const { alone, together } = grounds;
  const figures = wholeOf(question, grounds, ask);
  const { unavailability, yearly } = figures;
  const isApproximate = alone.some((one) => replacedLaws(one?.result?.notes ?? []) > 0);
  const rto = judgesClusterAlone(scenario)
    ? answerStack(removeFromStack(question), { ...ask, progress: undefined }).rto
    : rtoResult(
        scenario,
        { ...figures, isApproximate, collectEvidence: (time) => collectStackEvidence(question, time) },
        figures.violations ? DISRUPTION_CLASSES : [],
      );
  const single = singlePointsOf(question, together);
  const services = Object.fromEntries(
    stack.members.map(({ name }, s) => [name, serviceOf(question, s, alone[s]!, { together, figures })]),
  );
  const told = ofStack(toldOf(figures));
  const { outage, credits } = outageCosts(scenario, unavailability, figures);
  const isOwn = (service: number) => stack.members[service]?.own?.kind === "cluster";
  const objectives = heldIn({ ...figures, rto, rpo: null, inputs: stack.members }, scenario);
  const assumptions = assumptionsOf(question);
  const forecast = forecastStack(scenario, figures, { objectives, rto }, assumptions);
  return {
    formatVersion: "1.0",
    scenario: scenario.title,
    understood: understood(question),
    nodes: nodesOf(question),
    seed: scenario.seed,
    method: methodOf(question, grounds, figures),
    replications: figures.replications,
    simulatedYears: figures.simulatedYears,
    ...told,
    meanOutage: meanOutage(told.downtimePerYear, told.outagesPerYear),
    yearlyDowntime: yearly && simulatedYear(yearly, ask.level),
    rto,
    objectives,
    ceiling: stack.members.some(({ own }) => own?.kind === "external")
      ? 1 - together.shareWithout(together.whole.down, isOwn)
      : null,
    singlePoints: single.found,
    seen: stack.seen.map((s) => stack.members[s]!.name),
    services,
    cost: {
      infrastructure: alone.reduce((sum, one) => sum + (one?.result?.cost.infrastructure ?? 0), 0),
      outage,
      credits,
      currency: scenario.prices.currency,
    },
    warnings: [
      ...warningsOf(question, together, alone, { services, downtimePerYear: told.downtimePerYear }),
      ...figures.warnings,
      ...warnOfFewObservations(rto),
      ...warnOfComplianceByYears(scenario, rto),
    ],
    notModelled: notModelledOf(question, alone),
    notes: [...notesOf(question, alone, single.untold), ...figures.notes],
    assumptions,
    ...(forecast && { forecast }),
  };
}

/** Returns the stack as written, without the service that represents its environment. */
function removeFromStack({ scenario, clusters }: StackQuestion): StackQuestion {
  const stack = scenario.stack!;
  return {
    scenario: { ...scenario, environment: NO_ENVIRONMENT },
    stack,
    clusters: clusters.slice(0, stack.members.length),
  };
}

/** Collects the measured durations that any service's recovery depends on. Outages of external services are of class `node`. */
function collectStackEvidence({ stack, clusters }: StackQuestion, time: OneTime): Evidence {
  const observations = stack.members.flatMap(({ own }, member) => {
    if (own?.kind === "external") return (time.of ?? "node") === "node" ? findObservations(own.outage) : [];
    const model = clusters[member]?.design.model;
    return model ? collectRecoveryEvidence(model, time).observations : [];
  });
  return { observations };
}

/**
 * Estimates the mean outage duration as downtime over frequency. It ignores their positive correlation, so the interval
 * is conservative.
 */
function meanOutage(down: Estimate, outages: Estimate): Estimate | null {
  if (down.mean === null || outages.mean === null || outages.mean === 0) return null;
  const mean = down.mean / outages.mean;
  const apart = (a: number, b: number) => Math.sqrt(square(a / down.mean! - 1) + square(b / outages.mean! - 1));
  const low = Math.max(0, mean * (1 - apart(down.low, outages.high)));
  return { mean, low, high: mean * (1 + apart(down.high, outages.low)), level: Math.min(down.level, outages.level) };
}
