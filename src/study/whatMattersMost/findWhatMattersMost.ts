import { maxBy, minBy } from "../../kernel/collections.js";
import { meetsTargets } from "../../results/assessmentSchema.js";
import type { RunResult } from "../../results/runResult.js";
import type { WhatMattersMost } from "../../results/whatMattersMostSchema.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { isOutOfTime, type SolverRunOptions } from "../method/solverRunOptions.js";
import { listMeasurableTargets, type MeasurableTarget } from "./measurableTargets.js";

/** Builds a scenario with one input changed; undefined if that makes it invalid. */
export type VariantFactory = () => ScenarioWithDesign | undefined;

/** One end of a default's plausible range. */
export interface RangeEnd {
  readonly value: string;
  readonly setWith: readonly string[];
  /** The arguments that also keep the spread of a time, on which an RTO or RPO depends. */
  readonly setWithSpread?: readonly string[];
  readonly build: VariantFactory;
  /** Builds it from a small sample of the platform's protocol. */
  readonly buildRough?: VariantFactory;
}

/** A default in use, with both ends of its range. */
export interface VariedDefault {
  readonly what: string;
  readonly value: string;
  readonly best: RangeEnd;
  readonly worst: RangeEnd;
  /** Present if the default is a success rate. */
  readonly failure?: { readonly chance: number; readonly buildWithout: VariantFactory };
}

/** A quantity that the user has stated, with scenarios in which it is lower and higher. */
export interface VariedStatedValue {
  readonly what: string;
  readonly value: string;
  readonly variants: readonly VariantFactory[];
}

/** The inputs of a scenario that could decide a verdict. */
export interface VariedInputs {
  readonly defaults: readonly VariedDefault[];
  /** The timeouts of a platform have no range, but can decide a target. */
  listTimeouts(): VariedDefault[];
  listStated(): VariedStatedValue[];
}

/** A target with the figure that the scenario achieves. */
interface MeasuredTarget extends MeasurableTarget {
  readonly seconds: number;
  /** Returns the figure of a variant, or `seconds` if it has none. */
  measureVariant(build: VariantFactory): number;
}

/** An input matters if it changes a figure by this factor, or carries it across its limit. */
const NOTABLE_FACTOR = 1.1;

/** The error of a quick estimate. A miss with a figure further within its limit has another cause. */
const ESTIMATE_ERROR = 0.05;

/**
 * Finds the input that decides a verdict, by a one-at-a-time sensitivity analysis. It looks at the target that is missed
 * by the largest factor, or else at the closest one, or else at the downtime. Undefined if no single input decides.
 * @param leader the default that raises the downtime most.
 */
export function findWhatMattersMost(
  baseline: ScenarioWithDesign,
  inputs: VariedInputs,
  result: RunResult,
  options: SolverRunOptions,
  leader: string | undefined,
): WhatMattersMost | undefined {
  const isMet = meetsTargets(result.assessment);
  const candidates = listMeasurableTargets(baseline, result).filter(({ subject }) => subject.isMet === isMet);
  const targets = candidates
    .flatMap((target) => measureTarget(target, baseline, options) ?? [])
    .sort((a, b) => b.seconds * a.limit - a.seconds * b.limit);
  for (const target of targets) {
    if (isMet && target.subject.metric === "downtime") break;
    const found = isMet ? findGreatestRisk(target, inputs) : findCauseOfMiss(target, inputs);
    if (isOutOfTime(options)) return undefined;
    if (found) return found;
  }
  const hasDowntimeTarget = candidates.some(({ subject }) => subject.metric === "downtime");
  if (!isMet && !hasDowntimeTarget) return undefined;
  return describeDowntimeDefault(result, inputs, leader, hasDowntimeTarget ? isMet : null);
}

function measureTarget(
  target: MeasurableTarget,
  baseline: ScenarioWithDesign,
  options: SolverRunOptions,
): MeasuredTarget | undefined {
  const seconds = isOutOfTime(options) ? null : target.measure(baseline);
  if (!seconds) return undefined;
  const measureVariant = (build: VariantFactory): number => {
    const variant = isOutOfTime(options) ? undefined : build();
    return (variant && target.measure(variant)) ?? seconds;
  };
  return { ...target, seconds, measureVariant };
}

const isNotable = ({ seconds, limit }: MeasuredTarget, other: number): boolean =>
  Math.max(seconds / other, other / seconds) >= NOTABLE_FACTOR || seconds <= limit !== other <= limit;

/** Selects the timeout that moves a figure most by a rough estimate, since each takes a new sample of the protocol. */
function selectTimeout(target: MeasuredTarget, inputs: VariedInputs, end: "best" | "worst"): VariedDefault[] {
  const effects = inputs
    .listTimeouts()
    .map((input) => ({ input, seconds: target.measureVariant(input[end].buildRough ?? input[end].build) }));
  return effects.length === 0 ? [] : [(end === "best" ? minBy : maxBy)(effects, ({ seconds }) => seconds).input];
}

/** Finds the default that brings a met target closest to a miss. */
function findGreatestRisk(target: MeasuredTarget, inputs: VariedInputs): WhatMattersMost | undefined {
  const effects = [...inputs.defaults, ...selectTimeout(target, inputs, "worst")]
    .map((input) => ({ input, end: input.worst, seconds: target.measureVariant(input.worst.build) }))
    .filter(({ seconds }) => seconds > target.seconds && isNotable(target, seconds));
  if (effects.length === 0) return undefined;
  const strongest = maxBy(effects, ({ seconds }) => seconds);
  return describeDefault(target, strongest);
}

/** Finds the input that helps a missed target most. A default that would meet it wins over any stated value. */
function findCauseOfMiss(target: MeasuredTarget, inputs: VariedInputs): WhatMattersMost | undefined {
  if (target.seconds < (1 - ESTIMATE_ERROR) * target.limit) return undefined;
  const findStrongest = <Effect extends { readonly seconds: number }>(effects: Effect[]): Effect | undefined => {
    const helpful = effects.filter(({ seconds }) => seconds < target.seconds && isNotable(target, seconds));
    return helpful.length > 0 ? minBy(helpful, ({ seconds }) => seconds) : undefined;
  };
  const assumed = findStrongest(
    [...inputs.defaults, ...selectTimeout(target, inputs, "best")].map((input) => ({
      input,
      end: input.best,
      seconds: target.measureVariant(input.best.build),
    })),
  );
  if (assumed && assumed.seconds <= target.limit) return describeDefault(target, assumed);
  const stated = findStrongest(
    inputs.listStated().map((input) => ({ ...input, seconds: Math.min(...input.variants.map(target.measureVariant)) })),
  );
  if (stated && stated.seconds < (assumed ?? target).seconds)
    return { ...target.subject, seconds: target.seconds, what: stated.what, value: stated.value, isStated: true };
  return assumed && describeDefault(target, assumed);
}

/** A default at one end of its range, and the figure that results. */
interface DefaultEffect {
  readonly input: VariedDefault;
  readonly end: RangeEnd;
  readonly seconds: number;
}

function describeDefault(target: MeasuredTarget, { input, end, seconds: rough }: DefaultEffect): WhatMattersMost {
  const seconds = target.confirm ? target.confirm(end.build()!) : rough;
  const isPercentile = target.subject.metric === "rto" || target.subject.metric === "rpo";
  const failure = target.subject.metric === "rto" && input.failure;
  return {
    ...target.subject,
    seconds: target.seconds,
    what: input.what,
    value: input.value,
    isStated: false,
    ...(seconds !== null && {
      alternative: { value: end.value, seconds, setWith: (isPercentile && end.setWithSpread) || end.setWith },
    }),
    ...(failure && {
      failure: { chance: failure.chance, secondsWithout: target.measureVariant(failure.buildWithout) },
    }),
  };
}

/** Describes the default that raises the downtime most, which the result has already found. */
function describeDowntimeDefault(
  { defaultsThatMatter, assessment }: RunResult,
  { defaults }: VariedInputs,
  leader: string | undefined,
  isMet: boolean | null,
): WhatMattersMost | undefined {
  if (leader === undefined) return undefined;
  const { what, value, worst } = defaults.find(({ what }) => what === leader)!;
  const seconds = assessment.downtimePerYear[assessment.scope];
  if (seconds === 0) return undefined;
  const effect = defaultsThatMatter.find((one) => one.what === what);
  const alternative = effect && { value: worst.value, seconds: seconds * effect.factor, setWith: worst.setWith };
  return { metric: "downtime", isMet, seconds, what, value, isStated: false, ...(alternative && { alternative }) };
}
