import type { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, duration } from "../../input/document/fields.js";
import { section } from "../section.js";

/** Work that accumulates as a backlog during an outage and must be caught up on. */
export type StreamSpec = Readonly<z.output<typeof schema>>;

const schema = block({
  caughtUp: duration
    .optional()
    .describe("After an outage, once the service is back, nothing waits any more within: 10min."),
}).describe("What is asked of the service waits during an outage, as in a queue or a log, and is caught up with: {}.");

type Document = {
  readonly stream?: z.output<typeof schema> | undefined;
  readonly service?: { readonly demand?: number | undefined } | undefined;
};

/** The `stream:` section of a scenario. */
export const stream = section({
  schema,
  reads: ["service"],
  spec: ({ stream: written }: Document): StreamSpec | undefined => written,
  findings: ({ stream: written, service }: Document): Finding[] => needsDemand("stream", written, service),
});

/**
 * Reports an error if a section is present without `service.demand`. Waiting times depend on the arrival rate and on a
 * node's capacity.
 */
export function needsDemand(section: string, written: unknown, service: Document["service"]): Finding[] {
  if (written === undefined || service?.demand !== undefined) return [];
  const message = "needs to know how much there is to do and how much one node does: service.demand, capacityPerNode";
  return [{ path: [section], message, example: "service: {demand: 700/s, capacityPerNode: 1000/s}", at: "key" }];
}
