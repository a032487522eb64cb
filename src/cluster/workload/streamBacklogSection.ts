import type { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { durationSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { defineScenarioSection } from "../scenarioSection.js";

/** Work that accumulates as a backlog during an outage and must be caught up on. */
export type StreamBacklogSpec = Readonly<z.output<typeof schema>>;

const schema = strictObjectSchema({
  caughtUp: durationSchema
    .optional()
    .describe("After an outage, once the service is back, nothing waits any more within: 10min."),
}).describe("What is asked of the service waits during an outage, as in a queue or a log, and is caught up with: {}.");

type Document = {
  readonly stream?: z.output<typeof schema> | undefined;
  readonly service?: { readonly demand?: number | undefined } | undefined;
};

/** The `stream:` section of a scenario. */
export const streamBacklogSection = defineScenarioSection({
  schema,
  reads: ["service"],
  spec: ({ stream: raw }: Document): StreamBacklogSpec | undefined => raw,
  findings: ({ stream: raw, service }: Document): ValidationFinding[] => checkDemandIsSet("stream", raw, service),
});

/**
 * Reports an error if a section is present without `service.demand`. Waiting times depend on the arrival rate and on a
 * node's capacity.
 */
export function checkDemandIsSet(section: string, raw: unknown, service: Document["service"]): ValidationFinding[] {
  if (raw === undefined || service?.demand !== undefined) return [];
  const message = "needs to know how much there is to do and how much one node does: service.demand, capacityPerNode";
  return [{ path: [section], message, example: "service: {demand: 700/s, capacityPerNode: 1000/s}", at: "key" }];
}
