import { z } from "zod";
import { block, share } from "../input/document/fields.js";
import { OBJECTIVES, type ObjectiveName } from "./registry.js";

type Given<N extends ObjectiveName> = (typeof OBJECTIVES)[N] extends { readonly fields: infer Fields } ? Fields : never;
type Together<Union> = (Union extends unknown ? (one: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;
type Fields = Together<{ [N in ObjectiveName]: Given<N> }[ObjectiveName]>;

const fields = Object.assign({}, ...Object.values(OBJECTIVES).map((one) => ("fields" in one ? one.fields : {}))) as {
  [F in keyof Fields]: Fields[F];
};

/** The schema of the `objectives:` section, both in a scenario and in the needs of a plan. */
export const objectives = block({
  ...fields,
  covers: z
    .enum(["all", "cluster"])
    .optional()
    .describe(
      "cluster: the RTO and the RPO do not cover what environment: and changes: add to the model. Default: all.",
    ),
  compliance: z
    .union([share, block({ years: share.describe("Share of the years.") })])
    .optional()
    .describe(
      "Share of the disruptions after which a time has to be kept, 90% unless told; or {years: 90%}, the share of years without one that it was not kept after.",
    ),
}).describe("What the figures are judged by.");

type Written = z.output<typeof objectives>;
type Filled = "rtoFrom" | "rtoAt" | "compliance";

/** The `objectives:` section with its defaults filled in. */
export type Objectives = Omit<Written, Filled> & { readonly [F in Filled]: NonNullable<Written[F]> };
