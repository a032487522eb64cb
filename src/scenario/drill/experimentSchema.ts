import { z } from "zod";
import { SELECTORS, SHAPES, STRIKES } from "../../cluster/faultInjection/strike.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { quote } from "../../input/diagnostics/problem.js";
import { law, span } from "../../input/distributions/lawNotation.js";
import { block, count, duration, quantity, ratio, share } from "../../input/document/fields.js";
import { alike } from "../../input/document/keys.js";
import { name } from "../../input/document/name.js";
import type { Parsed } from "../../input/units/quantity.js";
import { parseThreshold } from "./threshold.js";

export const MOST_TRIALS = 1_000_000;
const MOST_FAULTS = 100;

/** Schema of one fault target: a selector, a node name or a zone. */
const targetWord = quantity(
  (text): Parsed<string> => {
    const word = text.trim();
    const selector = SELECTORS.find((known) => known === alike(word) || known === word.toLowerCase());
    if (selector !== undefined) return { value: selector };
    const [, node] = /^node[-_ ]?([1-9]\d{0,5})$/i.exec(word) ?? [];
    if (node !== undefined) return { value: `node-${node}` };
    const [, zone] = /^zone:\s*(.{1,200})$/i.exec(word) ?? [];
    if (zone !== undefined) return { value: `zone:${zone}` };
    const message = `${quote(text)} is not a target (${SELECTORS.join(", ")}, node-2, zone:a)`;
    return { message, suggestion: nearest(word, SELECTORS) };
  },
  "target",
  "string",
  "primary",
);
const target = z.union([targetWord, z.array(targetWord).min(1).max(1000)]);

export const threshold = quantity(parseThreshold, "threshold", "string", "ttr p95 < 30s");

const fault = block({
  at: duration.describe("When it strikes first, from the start of the experiment."),
  kind: z.enum(STRIKES).describe("What happens to a node."),
  target: target
    .optional()
    .describe(`Whom it strikes: ${SELECTORS.join(", ")}, node-2, zone:a, or a list; one unless told.`),
  for: span
    .optional()
    .describe("How long it lasts; without it, until it is repaired as the scenario repairs such a fault."),
  every: law.optional().describe("It strikes again and again, so far apart: 5min, or a law for random times."),
  detection: law.optional().describe("From the fault to its declaration, where it is found in a way of its own."),
  speed: ratio.optional().describe("slow: the share of its power that is left."),
  by: span.optional().describe("latency: by how much requests and heartbeats come later."),
  shape: z
    .enum(SHAPES)
    .optional()
    .describe(
      "partition: split (its targets and the others), one-way (the others do not hear its targets) or bridge (its targets reach " +
        "both halves of the others); split unless told.",
    ),
  share: share.optional().describe("loss: the share of requests and heartbeats that is lost."),
});

/** Schema of a scenario's `experiment:` section. */
export const experiment = block({
  faults: z.array(fault).min(1).max(MOST_FAULTS).describe("What strikes, and when."),
  lasts: span.optional().describe("Length of the experiment; 10 min after the last fault is over unless told."),
  steadyState: z.array(threshold).optional().describe("What must hold before the first fault."),
  thresholds: z.array(threshold).optional().describe("What must hold: ttr < 30s, errorRate < 1%, p99 latency < 500ms."),
  trials: count.max(MOST_TRIALS).optional().describe("How often it is played; once unless told."),
  background: z.boolean().optional().describe("true: nodes also fail by themselves meanwhile."),
  requests: block({
    concurrency: count.max(10_000).optional().describe("Requests a node works on at a time; 1 unless told."),
    timeout: span.optional().describe("A request that has to wait longer fails; unless told, requests wait."),
  })
    .optional()
    .describe("How service.demand is served."),
  zones: z
    .record(name, z.array(targetWord).min(1).max(10_000))
    .optional()
    .describe("Which nodes stand together, beside the domains of sites: {a: [node-1, node-2], b: [node-3]}."),
}).describe(
  "A chaos experiment: hasim drill plays its faults on the cluster of this scenario and judges the thresholds.",
);

export type WrittenExperiment = z.output<typeof experiment>;
export type WrittenFault = z.output<typeof fault>;
