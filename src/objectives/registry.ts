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

/** What a design can be held to, by the name under which it stands in questions and answers, in the order in which it is told. */
export const OBJECTIVES = { availability, degraded, rto, rpo, latency, latencyP99, deadline, budget } as const;

export type ObjectiveName = keyof typeof OBJECTIVES;

/** The same without what each asks. */
const ALL: Readonly<Record<ObjectiveName, Objective<unknown>>> = OBJECTIVES;
export const OBJECTIVE_NAMES = Object.keys(OBJECTIVES) as ObjectiveName[];

export const objectiveNamed = (name: ObjectiveName): Objective<unknown> => ALL[name];

type Elsewhere = {
  [N in ObjectiveName]: (typeof OBJECTIVES)[N] extends { elsewhere: unknown } ? N : never;
}[ObjectiveName];
/** What is asked of a design beside `objectives:`. */
export type AskedElsewhere = {
  readonly [N in Elsewhere]?: ReturnType<(typeof OBJECTIVES)[N]["elsewhere"]>;
};

/** What is asked elsewhere than under `objectives:`. */
export const askedElsewhere = (question: Question): AskedElsewhere =>
  omitUndefined(Object.fromEntries(OBJECTIVE_NAMES.map((name) => [name, ALL[name].elsewhere?.(question)])));

/** Each objective that an answer can be held to: what was asked, what came out, and whether that is enough. */
export function heldIn(
  answer: Answer,
  { objectives, spec }: { readonly objectives: Common & object; readonly spec: Question["spec"] },
): Held[] {
  const asked: Readonly<Record<string, unknown>> = { ...objectives, ...askedElsewhere({ needs: {}, spec }) };
  return OBJECTIVE_NAMES.flatMap((name) =>
    asked[name] === undefined ? [] : (ALL[name].held?.(asked[name], answer, objectives, spec) ?? []),
  );
}

/** What is asked under `objectives:` that nothing could ever keep. */
export const impossibleOf = (objectives: object, isAlone: boolean) =>
  Object.entries(objectives).flatMap(([name, value]) => {
    const wrong =
      value === undefined
        ? undefined
        : (ALL as Readonly<Record<string, Objective<unknown> | undefined>>)[name]?.impossible?.(value, isAlone);
    return wrong ? [[name, wrong] as const] : [];
  });

/** Fields under `objectives:` that a stack as a whole is not asked. */
export const FIELDS_OF_ONE_CLUSTER = Object.values(ALL).flatMap(({ ofOneCluster = [] }) => ofOneCluster);

/** Flags of the fields under `objectives:`, each with its help. */
export const OBJECTIVE_FLAGS: Readonly<Record<string, string>> = Object.assign(
  {},
  ...Object.values(ALL).map(({ flags }) => flags),
);
