import { z } from "zod";
import { estimate, type Filled, number, text } from "../kernel/statistics/schemas.js";
import { resultSchema } from "./result.js";

const range = z
  .object({ value: number, low: number, high: number })
  .describe("From presets: as they are, and at the ends of their ranges.");

/** The schema of the `--json` output of `hasim capacity`. */
export const capacitySchema = z.object({
  formatVersion: z.literal("1.0"),
  scenario: text,
  architecture: text,
  spread: z
    .enum(["shared", "pooled", "own"])
    .describe(
      "How it carries more than one node can: every node serves all of it; each has a part, and any spare takes any; or each part has a cluster of its own.",
    ),
  availability: number.describe("What is asked."),
  unavailability: estimate.describe("Of the last step, as simulated or solved."),
  horizon: number.describe("Seconds."),
  growth: number.describe("A year, as a share of the year before."),
  currency: text,
  steps: z.array(
    z.object({
      after: number.describe("Seconds from now on which so many nodes are needed."),
      date: text.nullable().describe("The same as a date, where --from is given."),
      demand: number.describe("What is asked then at the busiest time, a second."),
      need: number.describe("Nodes that must serve to carry it."),
      nodes: number.describe("Nodes to have: those and the spares that the availability takes."),
      closedForm: number.describe("Unavailability when each node is down by itself: the binomial sum."),
      withoutZone: number.nullable().describe("Nodes that carry the demand without any one zone."),
    }),
  ),
  zoneLoss: z
    .object({
      zones: number,
      lossesPerYear: range,
      launches: number.describe("Nodes that must be launched when a zone is lost."),
      shortPerYear: z
        .object({ launched: range, refused: range })
        .describe("Seconds a year with too few nodes: every launch works, or none until the zone is back."),
      extraNodes: number.describe("Nodes to buy so that no launch is needed."),
      extraCost: number.describe("Money a year for these."),
    })
    .nullable()
    .describe("Room kept for the loss of a zone, against nodes launched when it happens, at the last step."),
  notes: z.array(text).describe("What of the question was not looked at."),
  assumptions: resultSchema.shape.assumptions,
});

/** The result of `hasim capacity`. */
export interface CapacityResult extends Filled<typeof capacitySchema> {}
/**
 * How a design scales beyond one node. `shared`: all nodes serve the whole load. `pooled`: each node serves a shard,
 * and any spare can take over any shard. `own`: each shard has its own cluster.
 */
export type Spread = CapacityResult["spread"];
/** The number of nodes needed from a given time on. */
export type CapacityStep = CapacityResult["steps"][number];
/** A value computed from presets, with its values at both ends of their ranges. */
export interface Range extends Filled<typeof range> {}
/** Compares keeping headroom for a zone outage with launching nodes when it happens, at the end of the horizon. */
export type ZoneLoss = NonNullable<CapacityResult["zoneLoss"]>;
