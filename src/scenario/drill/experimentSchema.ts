import { z } from "zod";
import {
  FAULT_TARGET_SELECTORS,
  INJECTABLE_PARTITION_SHAPES,
  INJECTED_FAULT_KINDS,
} from "../../cluster/faultInjection/injectedFault.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { distributionSchema, positiveDurationSchema } from "../../input/distributions/notationSchema.js";
import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";
import { nameSchema } from "../../input/document/nameSchema.js";
import {
  createQuantitySchema,
  durationSchema,
  fractionSchema,
  positiveIntegerSchema,
  ratioSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { parseDrillThreshold } from "./passThresholds.js";

export const MAX_TRIALS = 1_000_000;
const MAX_FAULTS = 100;

/** Schema of one fault target: a selector, a node name or a zone. */
const targetName = createQuantitySchema(
  (text): QuantityParseResult<string> => {
    const word = text.trim();
    const selector = FAULT_TARGET_SELECTORS.find(
      (known) => known === foldCaseAndSeparators(word) || known === word.toLowerCase(),
    );
    if (selector !== undefined) return { value: selector };
    const [, node] = /^node[-_ ]?([1-9]\d{0,5})$/i.exec(word) ?? [];
    if (node !== undefined) return { value: `node-${node}` };
    const [, zone] = /^zone:\s*(.{1,200})$/i.exec(word) ?? [];
    if (zone !== undefined) return { value: `zone:${zone}` };
    const message = `${quoteValueForMessage(text)} is not a target (${FAULT_TARGET_SELECTORS.join(", ")}, node-2, zone:a)`;
    return { message, suggestion: findClosestMatch(word, FAULT_TARGET_SELECTORS) };
  },
  "target",
  "string",
  "primary",
);
const target = z.union([targetName, z.array(targetName).min(1).max(1000)]);

export const drillThresholdSchema = createQuantitySchema(parseDrillThreshold, "threshold", "string", "ttr p95 < 30s");

const fault = strictObjectSchema({
  at: durationSchema.describe("When it strikes first, from the start of the experiment."),
  kind: z.enum(INJECTED_FAULT_KINDS).describe("What happens to a node."),
  target: target
    .optional()
    .describe(`Whom it strikes: ${FAULT_TARGET_SELECTORS.join(", ")}, node-2, zone:a, or a list; one unless told.`),
  for: positiveDurationSchema
    .optional()
    .describe("How long it lasts; without it, until it is repaired as the scenario repairs such a fault."),
  every: distributionSchema
    .optional()
    .describe("It strikes again and again, so far apart: 5min, or a law for random times."),
  detection: distributionSchema
    .optional()
    .describe("From the fault to its declaration, where it is found in a way of its own."),
  speed: ratioSchema.optional().describe("slow: the share of its power that is left."),
  by: positiveDurationSchema.optional().describe("latency: by how much requests and heartbeats come later."),
  shape: z
    .enum(INJECTABLE_PARTITION_SHAPES)
    .optional()
    .describe(
      "partition: split (its targets and the others), one-way (the others do not hear its targets) or bridge (its targets reach " +
        "both halves of the others); split unless told.",
    ),
  share: fractionSchema.optional().describe("loss: the share of requests and heartbeats that is lost."),
});

/** Schema of a scenario's `experiment:` section. */
export const chaosExperimentSchema = strictObjectSchema({
  faults: z.array(fault).min(1).max(MAX_FAULTS).describe("What strikes, and when."),
  lasts: positiveDurationSchema
    .optional()
    .describe("Length of the experiment; 10 min after the last fault is over unless told."),
  steadyState: z.array(drillThresholdSchema).optional().describe("What must hold before the first fault."),
  thresholds: z
    .array(drillThresholdSchema)
    .optional()
    .describe("What must hold: ttr < 30s, errorRate < 1%, p99 latency < 500ms."),
  trials: positiveIntegerSchema.max(MAX_TRIALS).optional().describe("How often it is played; once unless told."),
  background: z.boolean().optional().describe("true: nodes also fail by themselves meanwhile."),
  requests: strictObjectSchema({
    concurrency: positiveIntegerSchema
      .max(10_000)
      .optional()
      .describe("Requests a node works on at a time; 1 unless told."),
    timeout: positiveDurationSchema
      .optional()
      .describe("A request that has to wait longer fails; unless told, requests wait."),
  })
    .optional()
    .describe("How service.demand is served."),
  zones: z
    .record(nameSchema, z.array(targetName).min(1).max(10_000))
    .optional()
    .describe("Which nodes stand together, beside the domains of sites: {a: [node-1, node-2], b: [node-3]}."),
}).describe(
  "A chaos experiment: hasim drill plays its faults on the cluster of this scenario and judges the thresholds.",
);

export type RawChaosExperiment = z.output<typeof chaosExperimentSchema>;
export type RawExperimentFault = z.output<typeof fault>;
