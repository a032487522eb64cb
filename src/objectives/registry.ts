import { omitUndefined } from "../kernel/collections.js";
import { availability } from "./availability.js";
import { budget } from "./budget.js";
import { deadline } from "./deadline.js";
import { degraded } from "./degraded.js";
import { latency } from "./latency.js";
import { latencyP99 } from "./latencyP99.js";
import type { Answer, Common, Objective, Question } from "./objective.js";
import type { Held } from "./results.js";
import { rpo } from "./rpo.js";
import { rto } from "./rto.js";

/** All objectives, in the order in which they are reported, keyed by their names in scenarios and results. */
export const OBJECTIVES = { availability, degraded, rto, rpo, latency, latencyP99, deadline, budget } as const;

export type ObjectiveName = keyof typeof OBJECTIVES;

/** The registry without the type of each target. */
const ALL: Readonly<Record<ObjectiveName, Objective<unknown>>> = OBJECTIVES;
export const OBJECTIVE_NAMES = Object.keys(OBJECTIVES) as ObjectiveName[];

export const objectiveNamed = (name: ObjectiveName): Objective<unknown> => ALL[name];

type Elsewhere = {
  [N in ObjectiveName]: (typeof OBJECTIVES)[N] extends { elsewhere: unknown } ? N : never;
}[ObjectiveName];
/** The targets that are stated outside `objectives:`, such as the budget. */
export type AskedElsewhere = {
  readonly [N in Elsewhere]?: ReturnType<(typeof OBJECTIVES)[N]["elsewhere"]>;
};

/** Reads the targets that are stated outside `objectives:`. */
export const askedElsewhere = (question: Question): AskedElsewhere =>
  omitUndefined(Object.fromEntries(OBJECTIVE_NAMES.map((name) => [name, ALL[name].elsewhere?.(question)])));

/** Returns the target, result and verdict of each objective that applies to a result. */
export function heldIn(
  answer: Answer,
  { objectives, spec }: { readonly objectives: Common & object; readonly spec: Question["spec"] },
): Held[] {
  const asked: Readonly<Record<string, unknown>> = { ...objectives, ...askedElsewhere({ needs: {}, spec }) };
  return OBJECTIVE_NAMES.flatMap((name) =>
    asked[name] === undefined ? [] : (ALL[name].held?.(asked[name], answer, objectives, spec) ?? []),
  );
}

/** Finds the targets under `objectives:` that no design could meet. */
export const impossibleOf = (objectives: object, isAlone: boolean) =>
  Object.entries(objectives).flatMap(([name, value]) => {
    const wrong =
      value === undefined
        ? undefined
        : (ALL as Readonly<Record<string, Objective<unknown> | undefined>>)[name]?.impossible?.(value, isAlone);
    return wrong ? [[name, wrong] as const] : [];
  });

/** The fields under `objectives:` that do not apply to a stack as a whole. */
export const FIELDS_OF_ONE_CLUSTER = Object.values(ALL).flatMap(({ ofOneCluster = [] }) => ofOneCluster);

/** The flags for the fields under `objectives:`, with their help texts. */
export const OBJECTIVE_FLAGS: Readonly<Record<string, string>> = Object.assign(
  {},
  ...Object.values(ALL).map(({ flags }) => flags),
);
