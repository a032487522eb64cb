import { z } from "zod";
import { estimate } from "../../kernel/statistics/schemas.js";
import { compareSchema } from "../../results/comparison.js";
import { forecast } from "../../results/forecast.js";
import { planSchema } from "../../results/plan.js";
import { problemsSchema } from "../../results/problems.js";
import { resultSchema } from "../../results/result.js";
import { importSchema } from "../../results/review.js";
import { helpOf } from "../flags/scenarioFlags.js";
import { SLO_HELP } from "../flags/sloFlags.js";

/** A command exposed as a Model Context Protocol tool. */
export interface Tool {
  readonly description: string;
  /** The input schema: files, a text, and flags by name. */
  readonly takes: z.ZodObject;
  /** The output schema, which selects fields of the command's `--json`. */
  readonly gives: z.ZodObject;
}

const one = (means: string) => z.union([z.string(), z.number()]).optional().describe(means);
const several = (means: string) => z.array(z.string()).optional().describe(means);
const flags = (...names: string[]) => Object.fromEntries(names.map((name) => [name, one(helpOf(name))]));

const given = z.strictObject({
  files: several(
    "Paths of scenarios, or of a system's own files: patroni.yml, corosync.conf, manifests, a Terraform plan…",
  ),
  text: z.string().optional().describe("What one such file holds, instead of its path."),
  service: one("Of the services in a system's own files, only this one."),
});

const set = several("Settings of the platform: ttl=20s.");
const asked = flags(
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
const ofCluster = given.extend({
  ...flags("arch", "nodes", "need", "platform", "repair-contract", "witness", "fencing"),
  ...asked,
  ...Object.fromEntries(Object.entries(SLO_HELP).map(([name, help]) => [name, one(help)])),
  set,
  "max-time": one("Time after which it answers with what it has: 10s."),
});

const figures = resultSchema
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
      .object({ infrastructure: z.number(), outage: estimate.nullable(), currency: z.string() })
      .describe("A year."),
    forecast: forecast.omit({ assumptions: true }).nullish().describe("What to expect in production."),
  });

const times = z.object({ mean: estimate, p95: estimate }).nullish();

export const TOOLS: Readonly<Record<string, Tool>> = {
  run: {
    description:
      "Availability, downtime and its causes, a production forecast, and cost of one cluster or a stack of services.",
    takes: ofCluster,
    gives: figures,
  },
  compare: {
    description: 'Several designs on the same failures: arch "active-passive,n+1", or several files.',
    takes: ofCluster,
    gives: compareSchema
      .pick({ differences: true })
      .extend({ results: z.array(figures.extend({ architecture: z.string() })) }),
  },
  plan: {
    description: "What to buy or set for some objectives, why, and what would change the advice.",
    takes: given.extend({ ...asked, budget: one("Most the infrastructure may cost: $50k/y.") }),
    gives: planSchema.pick({ obstacle: true }).extend({
      recommendation: planSchema.shape.recommendation.unwrap().omit({ because: true, insight: true }).nullable(),
    }),
  },
  drill: {
    description:
      "One fault on a cluster software, second by second: when it is detected, recovered from, and the clients are back.",
    takes: given.extend({
      ...flags("platform", "rto", "seed"),
      set,
      fault: one("kill, stop, hostLoss, freeze, partition…"),
      for: one("How long a partition or a freeze lasts: 12s."),
      threshold: several("What must hold: ttr p95 < 30s."),
    }),
    gives: z.object({
      trials: z
        .object({ count: z.number(), ttd: times, ttr: times, ttrClients: times })
        .describe("Seconds to detect, to recover, and until the clients are back."),
      failovers: z.number().nullish().describe("Trials in which another node took over."),
    }),
  },
  check: {
    description:
      "What is wrong with scenarios; findings in a system's own files, each with its line, its computed effect and the change.",
    takes: given.extend(flags("rto")),
    gives: problemsSchema.pick({ review: true }),
  },
  import: {
    description: "The scenario that a system's own files describe, each value with its line.",
    takes: given.extend({ environment: one("Where it runs: cloud, datacenter, server-room or none.") }),
    gives: importSchema,
  },
};
