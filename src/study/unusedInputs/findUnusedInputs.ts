import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { RECOVERY_OBJECTIVES } from "../../objectives/failures/failureRow.js";
import type { ObjectiveRow } from "../../objectives/objectiveResultSchemas.js";
import { NO_EFFECT_WARNING_CODE } from "../../platforms/shared/settings/noEffectAndAssumptionWarnings.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import { UNCHECKED_REQUIREMENT_CODE } from "../../results/unusedInputWarnings.js";
import { mapScopes } from "../../scenario/environment/scope.js";
import { nameInput, type StatedInput, type StatedInputs } from "../../scenario/statedInputs.js";
import { doubtAssessment } from "../assessment/doubtTargets.js";

/** By the path of a field, why it should not affect a result. It completes "because…". False if there is no reason to suspect the field. */
export type ReasonsForNoEffect = Readonly<Record<string, Message | false | undefined>>;

/** A field that the user has set, and that cannot affect the result. */
export interface UnusedInput extends StatedInput {
  /** Words after the name, such as "for corruption". */
  readonly qualifier?: Message;
  /** What it has no effect on, such as "the downtime", if it does change something else. */
  readonly unaffected?: string;
  /** True if the probe has found it. Otherwise a reason only suspects it. */
  readonly isProbed?: true;
  readonly field: string;
  readonly reason: Message;
  /** If the field states a requirement, the name of the target that is therefore inconclusive. */
  readonly target: string | undefined;
  /** If the field states a time, the objectives that it would miss by itself. They are therefore inconclusive. */
  readonly wouldMiss?: readonly string[];
}

/** The fields that state a requirement, each with the name of its target in a result. */
const REQUIREMENTS: Readonly<Record<string, string>> = {
  "objectives.availability": "availability",
  "objectives.rto": "rto",
  "objectives.rpo": "rpo",
  "service.maxUtilization": "utilization",
  "needs.services.0.latencyP99": "latencyP99",
  "needs.sites.writeWithin": "latency",
  "needs.sites.max": "sites",
  "needs.sites.distances": "siteDistances",
  "needs.constraints.maxNodes": "nodes",
  "needs.survive": "survive",
  "purchase.zones": "zones",
  "purchase.spares": "spares",
};

export const isRequirement = (field: string): boolean => field in REQUIREMENTS;

/** Whether a field that decides nothing still shapes some details: the listed recovery times, or what an environment would add. */
export const isAboutVerdictsOnly = (field: string): boolean =>
  /^(objectives\.(compliance|rtoFrom)|practices|calibration)\b/.test(field);

/**
 * Selects the stated fields that have a reason to be without effect.
 * @param trivial the requirements that are met for that very reason, such as a limit on what nothing uses.
 */
export const findUnusedInputs = (
  stated: StatedInputs = {},
  reasons: ReasonsForNoEffect,
  trivial: readonly string[] = [],
): UnusedInput[] =>
  Object.entries(reasons).flatMap(([field, reason]) =>
    reason && stated[field]
      ? { ...stated[field], field, reason, target: trivial.includes(field) ? undefined : REQUIREMENTS[field] }
      : [],
  );

/** A target is named by its objective, which a class of disruption may follow: "rto node". */
const getObjective = (target: string): string => target.split(" ")[0]!;

export const isObjectiveMet = ({ targets }: Assessment, objective: string): boolean =>
  targets.some(({ name, verdict }) => verdict === "met" && getObjective(name) === objective);

/** Checks whether a time among the unused inputs would miss a target. */
export const isInDoubt = (target: string, unused: readonly UnusedInput[]): boolean =>
  unused.some(({ wouldMiss }) => wouldMiss?.includes(getObjective(target)));

/** A target that is missed anyway is not in doubt. */
export const keepDoubtsOfMetTargets = (
  unused: readonly UnusedInput[],
  assessment: Assessment | null | undefined,
): UnusedInput[] =>
  unused.map((input) => ({
    ...input,
    wouldMiss: (input.wouldMiss ?? []).filter((objective) => assessment && isObjectiveMet(assessment, objective)),
  }));

function warnOfUnusedInput(input: UnusedInput): ScenarioWarning {
  const { field, name, qualifier, reason, target, wouldMiss = [] } = input;
  const unaffected = isAboutVerdictsOnly(field) ? "any verdict" : input.unaffected;
  const subject = qualifier ? say`${nameInput(name)} ${qualifier}` : nameInput(name);
  if (target)
    return {
      code: UNCHECKED_REQUIREMENT_CODE,
      ...toTypedText(say`${subject} was not checked, because ${reason}`),
      field,
    };
  const text = say`${subject} has no effect${unaffected ? ` on ${unaffected}` : ""}, because ${reason}`;
  if (wouldMiss.length === 0) return { code: NO_EFFECT_WARNING_CODE, ...toTypedText(text), field };
  const missed = wouldMiss.map((one) =>
    one === "availability" ? "the availability target" : `the ${one.toUpperCase()}`,
  );
  return {
    code: UNCHECKED_REQUIREMENT_CODE,
    ...toTypedText(say`${text}. By itself, it would miss ${missed.join(" and ")}`),
    field,
  };
}

/** A warning is part of the JSON, so where it came from is kept here. */
const probedWarnings = new WeakSet<ScenarioWarning>();

export const isProbed = (warning: ScenarioWarning): boolean => probedWarnings.has(warning);

/** Returns a warning for each unused input, those that make a result inconclusive first. */
export const warnOfUnusedInputs = (unused: readonly UnusedInput[]): ScenarioWarning[] =>
  unused
    .map((input) => {
      const warning = warnOfUnusedInput(input);
      if (input.isProbed) probedWarnings.add(warning);
      return warning;
    })
    .sort((a, b) => Number(a.code === NO_EFFECT_WARNING_CODE) - Number(b.code === NO_EFFECT_WARNING_CODE));

/** Returns an inconclusive target for each unused input that is a requirement. */
const listUncheckedTargets = (unused: readonly UnusedInput[]): ObjectiveRow[] =>
  unused.flatMap(({ target, value }) =>
    target ? { name: target, asked: value || "as stated", got: "not checked", verdict: "inconclusive" } : [],
  );

/** Adds those targets to an assessment, which then no longer passes. */
export const withUncheckedTargets = (assessment: Assessment, unused: readonly UnusedInput[]): Assessment => ({
  ...assessment,
  targets: [
    ...doubtAssessment(assessment, (name) => isInDoubt(name, unused)).targets,
    ...listUncheckedTargets(unused).map((row) => ({
      ...row,
      verdict: "inconclusive" as const,
      verdicts: mapScopes(() => "inconclusive" as const),
    })),
  ],
});

/** Adds the warnings and the inconclusive targets for its unused inputs to the result for a cluster or a stack. */
export const withUnusedInputs = <
  Result extends {
    readonly warnings: readonly ScenarioWarning[];
    readonly objectives: readonly ObjectiveRow[];
    readonly assessment: Assessment;
  },
>(
  result: Result,
  unused: readonly UnusedInput[],
): Result => ({
  ...result,
  objectives: [...result.objectives, ...listUncheckedTargets(unused)],
  warnings: [...warnOfUnusedInputs(unused), ...result.warnings],
  assessment: withUncheckedTargets(result.assessment, unused),
});

/** Whether an input without effect could change the verdict on an RTO or RPO. */
export const isRecoveryInDoubt = (unused: readonly UnusedInput[]): boolean =>
  RECOVERY_OBJECTIVES.some((name) => isInDoubt(name, unused));
