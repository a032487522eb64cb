import { z } from "zod";
import { estimate, type Filled, number, text } from "../kernel/statistics/schemas.js";

const figures = z.object({
  missProbability: number
    .nullable()
    .describe("Probability that the downtime in a window exceeds the error budget; null without a target."),
  promisable: number.describe("The highest target that is met in 95% of windows, as a share of one."),
  longOutageProbability: number
    .exactOptional()
    .describe("Probability that an outage longer than `longerThan` begins in a window."),
  meanDowntime: number.describe("Seconds of downtime in an average window."),
  burn: z
    .array(
      z.object({
        cause: text,
        downtime: number.describe("Seconds in an average window."),
        share: number.describe("Of all downtime."),
        shareOfBudget: number.nullable().describe("Of the error budget; may exceed one. Null without a target."),
      }),
    )
    .describe("What burns the error budget, largest first."),
  intervals: z
    .object({
      missProbability: estimate.nullable(),
      promisable: estimate,
      longOutageProbability: estimate.exactOptional(),
    })
    .describe("Confidence intervals of the figures. They cover sampling error, not uncertain inputs."),
  method: z
    .enum(["exact", "simulated", "rare-event"])
    .describe("How `missProbability` was found: from the Markov chain, by counting windows, or from rare outages."),
  simulatedWindows: number,
});

/** The schema of the `slo` key of a result. */
export const sloResultSchema = z
  .object({
    target: number.nullable().describe("Share of one; null if none was given."),
    window: number.describe("Seconds."),
    errorBudget: number.nullable().describe("Seconds of downtime allowed in a window; null without a target."),
    longerThan: number.exactOptional().describe("Seconds."),
    ...figures.shape,
    inProduction: z
      .object({ environment: text, ...figures.shape })
      .exactOptional()
      .describe("The same figures in a typical environment. Present if the scenario has no `environment` key."),
  })
  .describe("Whether one service of the model can keep an SLO. Present if the scenario has an `slo` key.");

/** Whether a service can meet an SLO: its error budget, the probability of missing it, and what can be promised. */
export interface SloResult extends Filled<typeof sloResultSchema> {}
/** The metrics of an SLO in one environment. */
export interface SloFigures extends Filled<typeof figures> {}
