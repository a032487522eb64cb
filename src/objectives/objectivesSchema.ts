import { z } from "zod";
import { fractionSchema, strictObjectSchema } from "../input/document/quantityFieldSchemas.js";
import { OBJECTIVE_REGISTRY, type ObjectiveName } from "./registry.js";

type FieldsOfObjective<N extends ObjectiveName> = (typeof OBJECTIVE_REGISTRY)[N] extends {
  readonly fields: infer Fields;
}
  ? Fields
  : never;
type UnionToIntersection<Union> = (Union extends unknown ? (objective: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;
type Fields = UnionToIntersection<{ [N in ObjectiveName]: FieldsOfObjective<N> }[ObjectiveName]>;

const fields = Object.assign(
  {},
  ...Object.values(OBJECTIVE_REGISTRY).map((objective) => ("fields" in objective ? objective.fields : {})),
) as {
  [F in keyof Fields]: Fields[F];
};

/** The schema of the `objectives:` section, both in a scenario and in the needs of a plan. */
export const objectivesSchema = strictObjectSchema({
  ...fields,
  covers: z
    .enum(["all", "cluster"])
    .optional()
    .describe(
      "cluster: the RTO and the RPO do not cover what environment: and changes: add to the model. Default: all.",
    ),
  compliance: z
    .union([fractionSchema, strictObjectSchema({ years: fractionSchema.describe("Share of the years.") })])
    .optional()
    .describe(
      "Share of the disruptions after which a time has to be kept, 90% unless told; or {years: 90%}, the share of years without one that it was not kept after.",
    ),
}).describe("What the figures are judged by.");

type RawObjectives = z.output<typeof objectivesSchema>;
type DefaultedKeys = "rtoFrom" | "rtoAt" | "compliance";

/** The `objectives:` section with its defaults filled in. */
export type Objectives = Omit<RawObjectives, DefaultedKeys> & {
  readonly [F in DefaultedKeys]: NonNullable<RawObjectives[F]>;
};
