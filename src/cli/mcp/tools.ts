import { z } from "zod";
import { estimateSchema } from "../../kernel/statistics/estimateSchemas.js";
import { checkCommandResultSchema } from "../../results/checkResultSchema.js";
import { comparisonResultSchema } from "../../results/comparisonResultSchema.js";
import { importResultSchema } from "../../results/configImportAndReviewSchemas.js";
import { planResultSchema } from "../../results/planResultSchema.js";
import { productionDowntimeForecastSchema } from "../../results/productionForecastSchema.js";
import { runResultSchema } from "../../results/runResult.js";
import { getScenarioFlagHelp } from "../flags/scenarioFlags.js";
import { SLO_FLAG_HELP } from "../flags/sloFlags.js";

/** A command exposed as a Model Context Protocol tool. */
export interface McpTool {
  readonly description: string;
  /** The input schema: files, a text, and flags by name. */
  readonly input: z.ZodObject;
  /** The output schema, which selects fields of the command's `--json`. */
  readonly output: z.ZodObject;
}

const scalarArg = (help: string) => z.union([z.string(), z.number()]).optional().describe(help);
const listArg = (help: string) => z.array(z.string()).optional().describe(help);
const flagArgs = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, scalarArg(getScenarioFlagHelp(name))]));

const baseInput = z.strictObject({
  files: listArg(
    "Paths of scenarios, or of a system's own files: patroni.yml, corosync.conf, manifests, a Terraform plan…",
  ),
  text: z.string().optional().describe("What one such file holds, instead of its path."),
  service: scalarArg("Of the services in a system's own files, only this one."),
});

const settingsArg = listArg("Settings of the platform: ttl=20s.");
const requirementArgs = flagArgs(
  "rto",
  "rpo",
  "availability",
  "downtime-cost",
  "demand",
  "capacity-per-node",
  "state",
  "prices",
  "environment",
  "seed",
);
const clusterInput = baseInput.extend({
  ...flagArgs("arch", "nodes", "need", "platform", "repair-contract", "witness", "fencing"),
  ...requirementArgs,
  ...Object.fromEntries(Object.entries(SLO_FLAG_HELP).map(([name, help]) => [name, scalarArg(help)])),
  set: settingsArg,
  "max-time": scalarArg("Time after which it answers with what it has: 10s."),
});

const metricsOutput = runResultSchema
  .pick({
    understood: true,
    availability: true,
    downtimePerYear: true,
    outagesPerYear: true,
    objectives: true,
    warnings: true,
    slo: true,
  })
  .extend({
    cost: z
      .object({ infrastructure: z.number(), outage: estimateSchema.nullable(), currency: z.string() })
      .describe("A year."),
    forecast: productionDowntimeForecastSchema
      .omit({ assumptions: true })
      .nullish()
      .describe("What to expect in production."),
  });

const timesOutput = z.object({ mean: estimateSchema, p95: estimateSchema }).nullish();

export const MCP_TOOLS: Readonly<Record<string, McpTool>> = {
  run: {
    description:
      "Availability, downtime and its causes, a production forecast, and cost of one cluster or a stack of services.",
    input: clusterInput,
    output: metricsOutput,
  },
  compare: {
    description: 'Several designs on the same failures: arch "active-passive,n+1", or several files.',
    input: clusterInput,
    output: comparisonResultSchema
      .pick({ differences: true })
      .extend({ results: z.array(metricsOutput.extend({ architecture: z.string() })) }),
  },
  plan: {
    description: "What to buy or set for some objectives, why, and what would change the advice.",
    input: baseInput.extend({ ...requirementArgs, budget: scalarArg("Most the infrastructure may cost: $50k/y.") }),
    output: planResultSchema.pick({ obstacle: true }).extend({
      recommendation: planResultSchema.shape.recommendation.unwrap().omit({ because: true, insight: true }).nullable(),
    }),
  },
  drill: {
    description:
      "One fault on a cluster software, second by second: when it is detected, recovered from, and the clients are back.",
    input: baseInput.extend({
      ...flagArgs("platform", "rto", "seed"),
      set: settingsArg,
      fault: scalarArg("kill, stop, hostLoss, freeze, partition…"),
      for: scalarArg("How long a partition or a freeze lasts: 12s."),
      threshold: listArg("What must hold: ttr p95 < 30s."),
    }),
    output: z.object({
      trials: z
        .object({ count: z.number(), ttd: timesOutput, ttr: timesOutput, ttrClients: timesOutput })
        .describe("Seconds to detect, to recover, and until the clients are back."),
      failovers: z.number().nullish().describe("Trials in which another node took over."),
    }),
  },
  check: {
    description:
      "What is wrong with scenarios; findings in a system's own files, each with its line, its computed effect and the change.",
    input: baseInput.extend(flagArgs("rto")),
    output: checkCommandResultSchema.pick({ review: true }),
  },
  import: {
    description: "The scenario that a system's own files describe, each value with its line.",
    input: baseInput.extend({ environment: scalarArg("Where it runs: cloud, datacenter, server-room or none.") }),
    output: importResultSchema,
  },
};
