import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import type { DistributionNotation } from "../../input/distributions/notationSchema.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { durationSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { runsSingleJob } from "../architectureTraits.js";
import { addStartTime } from "../node/statedTimes.js";
import { defineScenarioSection } from "../scenarioSection.js";

/** How a multi-node job saves its work and restarts. Times are in seconds. */
export interface JobCheckpointSpec {
  /**
   * The work between checkpoints. `optimal`: the best interval for the cluster's rate of interruptions. `never`: an
   * interrupted job starts over.
   */
  readonly every: number | "optimal" | "never";
  /**
   * How long the job pauses for each checkpoint (`stall`), and how long writing then continues in the background
   * (`lag`).
   */
  readonly stall: number;
  readonly lag: number;
  /** The time from all nodes being available until the job resumes. */
  readonly restart: Distribution;
  /** The total work of the job. If undefined, it never ends. */
  readonly work?: number | undefined;
}

const schema = strictObjectSchema({
  every: z
    .union([z.enum(["optimal", "never"]), durationSchema])
    .optional()
    .describe(
      "Checkpoint interval, such as 30min. optimal picks the interval that wastes the least time. With never, an interrupted job starts over. Default: optimal.",
    ),
  takes: durationSchema.optional().describe("Time to write a checkpoint. Default: {training.takes}."),
  asynchronous: z
    .boolean()
    .optional()
    .describe(
      "If true, the job keeps running while a checkpoint is written. The checkpoint is usable only once it is complete. Default: false.",
    ),
  stall: durationSchema
    .optional()
    .describe("How long the job still pauses for each asynchronous checkpoint. Default: {training.stall}."),
  restart: distributionSchema
    .optional()
    .describe(
      "Time from all nodes being available again until the job resumes from its last checkpoint. Default: restartTime, or else {training.restart}.",
    ),
  work: durationSchema
    .optional()
    .describe("Run time of the whole job without failures, such as 30d. Default: the job runs indefinitely."),
}).describe("How a training job saves checkpoints and restarts. Only for architecture: training. Optional.");

type RawCheckpoints = z.output<typeof schema>;

type Document = {
  readonly checkpoints?: RawCheckpoints | undefined;
  readonly restartTime?: DistributionNotation | undefined;
  readonly startTime?: DistributionNotation | undefined;
};

type SpecFields = { readonly checkpoints?: JobCheckpointSpec | undefined };

/** The `checkpoints:` section of a scenario. */
export const jobCheckpointsSection = defineScenarioSection({
  schema,
  reads: ["architecture", "restartTime"],
  spec(
    { checkpoints: raw = {}, restartTime, startTime }: Document,
    { design, defaults },
  ): JobCheckpointSpec | undefined {
    if (!runsSingleJob(design)) return undefined;
    const { every = "optimal", asynchronous = false, work } = raw;
    const seconds = (field: "takes" | "stall") =>
      raw[field] ?? defaults.seconds(`checkpoints.${field}`, `training.${field}`);
    const stated = raw.restart ?? restartTime;
    const start = stated === undefined && startTime !== undefined ? buildDistribution(startTime) : undefined;
    const restart = addStartTime(buildDistribution(stated ?? defaults.law("checkpoints.restart", "training.restart")), {
      start,
    });
    const takes = seconds("takes");
    const stall = asynchronous ? seconds("stall") : takes;
    return { every, stall, lag: takes - stall, restart, work };
  },
  findings({ checkpoints: raw, restartTime }: Document, { design, listDesigns, defaults }): ValidationFinding[] {
    if (runsSingleJob(design) && restartTime !== undefined && !(buildDistribution(restartTime).mean > 0))
      return [{ path: ["restartTime"], message: "must be greater than 0 for a training job", example: "5min" }];
    if (raw === undefined) return [];
    if (runsSingleJob(design)) {
      const takes = raw.takes ?? defaults.seconds("checkpoints.takes", "training.takes");
      return [...checkInterval(raw, takes), ...checkWriteTimes(raw, takes)];
    }
    const message = `has no effect unless all nodes run a single job, as in the architecture ${listDesigns(runsSingleJob)[0]}; remove it`;
    return [{ path: ["checkpoints"], message, at: "key" }];
  },
  delays: ({ checkpoints: spec }: SpecFields) => (spec ? [spec.restart] : []),
  memorySpan: ({ checkpoints: spec }: SpecFields) => (spec && maxUnsavedWork(spec)) ?? 0,
});

/**
 * Returns the most work that an interruption can undo. The optimal interval counts as 0, since it is shorter than the
 * warm-up anyway.
 */
function maxUnsavedWork({ every, work }: JobCheckpointSpec): number | undefined {
  return every === "never" ? work : every === "optimal" ? 0 : every;
}

function checkInterval({ every, work, asynchronous }: RawCheckpoints, takes: number): ValidationFinding[] {
  const path = ["checkpoints", "every"];
  if (work === 0) return [{ path: ["checkpoints", "work"], message: "must be greater than 0", example: "30d" }];
  if (every === "never" && work === undefined) {
    const message = "with never, each failure restarts the job from the beginning; add the run time of the job";
    return [{ path, message, example: "work: 30d" }];
  }
  if (every === 0) return [{ path, message: "must be greater than 0", suggestion: "optimal" }];
  if (typeof every === "number" && asynchronous && takes > every) {
    const message = `must be at least the time to write a checkpoint (${formatDuration(takes)})`;
    return [{ path, message, suggestion: formatDuration(takes) }];
  }
  return [];
}

function checkWriteTimes(
  { every = "optimal", stall, asynchronous, restart }: RawCheckpoints,
  takes: number,
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  const add = (field: string, message: string, example: string) =>
    findings.push({ path: ["checkpoints", field], message, example });
  if (every === "optimal" && takes === 0)
    add(
      "takes",
      "the optimal interval is undefined when checkpoints take no time; set checkpoints.every, or give a time above 0",
      "20s",
    );
  if (stall !== undefined && !asynchronous)
    add(
      "stall",
      "applies only with asynchronous: true; otherwise the job pauses for the whole checkpoint, so set takes instead",
      "takes: 20s",
    );
  else if (stall !== undefined && stall > takes)
    add("stall", `must be at most the time to write a checkpoint (${formatDuration(takes)})`, formatDuration(takes));
  if (restart !== undefined && !(buildDistribution(restart).mean > 0)) add("restart", "must be greater than 0", "5min");
  return findings;
}
