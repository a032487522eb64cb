import type { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, duration } from "../../input/document/fields.js";
import { formatDuration } from "../../input/units/duration.js";
import { log } from "../../kernel/math/maths.js";
import { section } from "../section.js";
import { needsDemand } from "./streamSection.js";

/** Requests that queue for the serving nodes. Times are in seconds. */
export type RequestsSpec = Readonly<z.output<typeof schema>>;

const schema = block({
  takes: duration.describe("Mean time a node works on one request: 50ms."),
  p99: duration.optional().describe("99 of 100 requests are to be answered within: 200ms."),
}).describe("Requests that queue when nodes are busy: what losing one does to the latency.");

type Document = {
  readonly requests?: z.output<typeof schema> | undefined;
  readonly service?:
    | { readonly demand?: number | undefined; readonly capacityPerNode?: number | undefined }
    | undefined;
};

type Whole = { readonly requests?: RequestsSpec | undefined };

/** Returns how many requests a node handles concurrently, by Little's law: its throughput times the service time. */
export const atATime = (capacityPerNode: number, takes: number): number => Math.round(capacityPerNode * takes);

/** The 99th percentile of an exponential distribution, as a multiple of its mean. */
const P99_OF_MEAN = log(100);

/** The highest total concurrency for which the queue can be solved quickly. */
const MOST_AT_A_TIME = 1_000_000;

/** The `requests:` section of a scenario. */
export const requests = section({
  schema,
  reads: ["service"],
  spec: ({ requests: written }: Document): RequestsSpec | undefined => written,
  findings({ requests: written, service }: Document, { nodes = 1 }): Finding[] {
    const capacity = service?.capacityPerNode;
    if (written === undefined || capacity === undefined) return needsDemand("requests", written, service);
    const many = atATime(capacity, written.takes);
    if (many >= 1 && many * nodes <= MOST_AT_A_TIME) return [];
    const message =
      many < 1
        ? `a node that answers ${capacity}/s would idle between requests of so short a time`
        : `a node that answers ${capacity}/s would work on ${many} at a time, which no queue is reckoned for`;
    return [{ path: ["requests", "takes"], message, suggestion: formatDuration(1 / capacity) }];
  },
  warnings({ requests: asked }: Whole) {
    if (asked?.p99 === undefined || asked.p99 > P99_OF_MEAN * asked.takes) return [];
    const alone = formatDuration(P99_OF_MEAN * asked.takes);
    const text = `1 of 100 requests takes more than ${alone} though it never waits: no number of nodes gets it below ${formatDuration(asked.p99)}`;
    return [{ code: "latency-out-of-reach", text }];
  },
});
