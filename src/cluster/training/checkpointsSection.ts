import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { durationSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { runsSingleJob } from "../architectureTraits.js";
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
    .describe("Work from one checkpoint to the next: 30min; optimal (unless told); never: the job starts over."),
  takes: durationSchema.optional().describe("How long it takes to write one."),
  asynchronous: z
    .boolean()
    .optional()
    .describe("true: the job goes on while one is written, which counts once complete."),
  stall: durationSchema.optional().describe("asynchronous: how long the job stands still for each all the same."),
  restart: distributionSchema
    .optional()
    .describe("From all nodes being there again to the job going on from its last checkpoint."),
  work: durationSchema.optional().describe("How long the whole job would take if nothing failed: 30d."),
}).describe("architecture training: how the job saves its work, and begins again.");

type RawCheckpoints = z.output<typeof schema>;

type Document = { readonly checkpoints?: RawCheckpoints | undefined };

type SpecFields = { readonly checkpoints?: JobCheckpointSpec | undefined };

/** The `checkpoints:` section of a scenario. */
export const jobCheckpointsSection = defineScenarioSection({
  schema,
  reads: ["architecture"],
  spec({ checkpoints: raw = {} }: Document, { design, defaults }): JobCheckpointSpec | undefined {
    if (!runsSingleJob(design)) return undefined;
    const { every = "optimal", asynchronous = false, work } = raw;
    const seconds = (field: "takes" | "stall") =>
      raw[field] ?? defaults.seconds(`checkpoints.${field}`, `training.${field}`);
    const restart = buildDistribution(raw.restart ?? defaults.law("checkpoints.restart", "training.restart"));
    const takes = seconds("takes");
    const stall = asynchronous ? seconds("stall") : takes;
    return { every, stall, lag: takes - stall, restart, work };
  },
  findings({ checkpoints: raw }: Document, { design, listDesigns, defaults }): ValidationFinding[] {
    if (raw === undefined) return [];
    if (runsSingleJob(design)) {
      const takes = raw.takes ?? defaults.seconds("checkpoints.takes", "training.takes");
      return [...checkInterval(raw, takes), ...checkWriteTimes(raw, takes)];
    }
    const message = "means nothing where nodes do not all do one job";
    return [
      { path: ["checkpoints"], message, suggestion: `architecture: ${listDesigns(runsSingleJob)[0]}`, at: "key" },
    ];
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
  if (work === 0) return [{ path: ["checkpoints", "work"], message: "must be more than nothing", example: "30d" }];
  if (every === "never" && work === undefined) {
    const message = "starts the job over each time: say how long it takes (work:)";
    return [{ path, message, example: "work: 30d" }];
  }
  if (every === 0) return [{ path, message: "must be more than nothing", suggestion: "optimal" }];
  if (typeof every === "number" && asynchronous && takes > every) {
    const message = `begins the next one while the last, which takes ${formatDuration(takes)}, is being written`;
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
  if (every === "optimal" && takes === 0) add("takes", "makes it best to save all the time; say every", "20s");
  if (stall !== undefined && !asynchronous)
    add("stall", "is of asynchronous checkpoints; for others the job stands still as long as one takes", "takes: 20s");
  else if (stall !== undefined && stall > takes)
    add("stall", `is longer than the ${formatDuration(takes)} that a checkpoint takes`, formatDuration(takes));
  if (restart !== undefined && !(buildDistribution(restart).mean > 0))
    add("restart", "takes some time in any job", "5min");
  return findings;
}
