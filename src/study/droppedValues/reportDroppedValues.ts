import { unique } from "../../kernel/collections.js";
import type { ClusterOrStackResult } from "../../results/comparableResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { findScenarioSource } from "../../scenario/parseScenario.js";
import type { StatedValue } from "../../scenario/statedValues.js";
import { doubtTargets } from "../assessment/doubtTargets.js";
import { type ComparedScenario, isCluster } from "../compare/comparedScenario.js";
import { warnOfReplacedRecovery } from "../unusedInputs/clusterInputs.js";
import {
  isInDoubt,
  isObjectiveMet,
  keepDoubtsOfMetTargets,
  type UnusedInput,
  warnOfUnusedInputs,
} from "../unusedInputs/findUnusedInputs.js";
import {
  createValueProbe,
  dependsOnSuspect,
  isDroppedByAll,
  isWarnedOf,
  selectExaminedValues,
} from "./droppedValues.js";
import { explainDroppedValues, isServerOutageTime, listObjectivesMissedBy } from "./explainDroppedValues.js";
import { leadToSameResult, type ResultComparison } from "./leadToSameResult.js";
import { listSuspects, withdrawWarnings } from "./probeSuspects.js";

/** Each value of a stack takes rebuilding all its services. Beyond the values of flags, this many are rebuilt. */
const MAX_REBUILT_SERVICES = 200;

/** A larger sweep is examined only for times that would miss a target. */
const MAX_DESIGNS = 32;

/** The sections that a plan writes against disruptions that its scenario need not model. */
const SAFEGUARDS: readonly string[] = ["backup", "fencing", "quorum", "storage"];

/** Lists the values of a scenario to examine. In a stack, these are the shared ones and the times of its outages. */
function listValues({ scenario }: ComparedScenario): StatedValue[] {
  const values = selectExaminedValues(findScenarioSource(scenario)?.listValues() ?? []);
  const isSafeguard = (value: StatedValue): boolean =>
    scenario.needs?.safeguards !== undefined &&
    !value.isFlag &&
    SAFEGUARDS.includes(value.path[0]!) &&
    !isServerOutageTime(value);
  if (!scenario.stack) return values.filter((value) => !isSafeguard(value));
  const inFile = values.filter((value) => !value.isFlag && (value.path[0] !== "stack" || isServerOutageTime(value)));
  return [
    ...values.filter(({ isFlag }) => isFlag),
    ...inFile.slice(0, MAX_REBUILT_SERVICES / scenario.stack.members.length),
  ];
}

/** Takes back each warning of a reason that the probe refutes. Of a larger sweep, it probes evenly spaced designs. */
function confirmSuspects<Result extends ClusterOrStackResult | StackResult>(
  subjects: readonly ComparedScenario[],
  results: readonly Result[],
  areSame: ResultComparison,
): Result[] {
  const step = Math.ceil(subjects.length / MAX_DESIGNS);
  const suspects = results.map(({ warnings }) => listSuspects(warnings));
  const used = unique(suspects.flat()).filter((field) =>
    subjects
      .filter((_, i) => suspects[i]!.includes(field))
      .some((subject, i) => i % step === 0 && dependsOnSuspect(subject, field, areSame)),
  );
  if (used.length === 0) return [...results];
  return results.map((result, i) => {
    const subject = subjects[i]!;
    const replaced = isCluster(subject) ? warnOfReplacedRecovery(subject, used) : [];
    return { ...result, warnings: [...replaced, ...withdrawWarnings(result.warnings, used)] };
  });
}

/**
 * Warns of the stated values that none of these scenarios uses. Where one of them drops a time that would by itself miss a
 * target, that target is no longer met.
 * @param results one for each scenario.
 */
export function reportDroppedValues<Result extends ClusterOrStackResult | StackResult>(
  subjects: readonly ComparedScenario[],
  results: readonly Result[],
  areSame: ResultComparison = leadToSameResult,
): Result[] {
  const probes = subjects.map(({ scenario }) => createValueProbe(() => findScenarioSource(scenario), areSame));
  return confirmSuspects(subjects, results, areSame).map((result, i) => {
    const { scenario } = subjects[i]!;
    const isDecisive = (value: StatedValue): boolean =>
      listObjectivesMissedBy(value, scenario).some((objective) => isObjectiveMet(result.assessment, objective));
    const dropped = listValues(subjects[i]!).filter((value) =>
      isDecisive(value)
        ? probes[i]!(value) === "dropped"
        : probes.length <= MAX_DESIGNS && !isWarnedOf(value, results[i]!.warnings) && isDroppedByAll(value, probes),
    );
    if (dropped.length === 0) return result;
    const general = "nothing in this design depends on it";
    const unused = keepDoubtsOfMetTargets(explainDroppedValues(dropped, scenario, general), result.assessment);
    const others = result.warnings.filter((warning) => unused.every(({ field }) => field !== warning.field));
    return {
      ...doubtTargets(result, (name) => isInDoubt(name, unused)),
      warnings: [...warnOfUnusedInputs(unused), ...others],
    };
  });
}

/**
 * Lists the stated times of a server's recovery that a cluster does not use, for an answer that has no other inputs to examine.
 * The time to fence may still count in a fault of the network, so it is listed only if it would miss a target.
 */
export function listDroppedOutageTimes(subject: ComparedScenario): UnusedInput[] {
  const { scenario } = subject;
  const probe = createValueProbe(() => findScenarioSource(scenario));
  const dropped = listValues(subject)
    .filter(isServerOutageTime)
    .filter((value) => value.path[0] !== "fencing" || listObjectivesMissedBy(value, scenario).length > 0)
    .filter((value) => probe(value) === "dropped");
  return explainDroppedValues(dropped, scenario, "nothing in this design depends on it");
}
