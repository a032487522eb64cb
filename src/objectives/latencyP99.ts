import { duration } from "../input/document/fields.js";
import { formatDuration } from "../input/units/duration.js";
import { roundedUp } from "../input/units/rounded.js";
import { oneFigure } from "./bound.js";
import type { Objective, Purchase } from "./objective.js";

/** The parts of a scenario that may state a p99 latency target. */
type Document = {
  readonly needs: { readonly services?: readonly { readonly latencyP99?: number | undefined }[] | undefined };
  readonly spec: { readonly requests?: { readonly p99?: number | undefined } | undefined };
};

/** The p99 latency objective: the 99th-percentile response time in seconds, at peak demand with all nodes up. */
export const latencyP99 = {
  label: "the p99 latency",
  field: duration
    .optional()
    .describe("99 of 100 requests are to be answered within, at the most demand and while all nodes work: 200ms."),
  flag: "99 of 100 requests are answered within: 200ms",
  /** The strictest target among the services, or else the scenario's. */
  elsewhere({ needs: { services = [] }, spec }: Document) {
    const asked = services.flatMap((service) => service.latencyP99 ?? []);
    return asked.length > 0 ? Math.min(...asked) : spec.requests?.p99;
  },

  by: "purchase",
  judge(most, { underLoad }) {
    const isKept = !underLoad || (underLoad.latencyP99 !== null && underLoad.latencyP99 <= most);
    return oneFigure("p99 latency", isKept ? "met" : "missed", () => {
      const [got, asked] = [latencyText(underLoad), formatDuration(most)];
      const answers =
        underLoad?.latencyP99 === null ? "requests wait ever longer" : `99 of 100 requests are answered within ${got}`;
      const busy = `at ${Math.round(100 * (underLoad?.utilisation ?? 0))} % of what its nodes can do`;
      return {
        asked,
        got,
        miss: `${answers} ${busy}, ${asked} is asked`,
        reason: `99 of 100 requests are answered within ${got}; ${asked} is asked`,
      };
    });
  },
  gives: {
    to: "reach",
    reach: ({ underLoad }) => roundedUp(underLoad?.latencyP99 ?? Number.POSITIVE_INFINITY),
    text: (most) => `a p99 latency of ${formatDuration(most)}`,
  },
} satisfies Objective<number>;

/** Formats the p99 latency, including the cases of an unknown demand and an unstable queue. */
export function latencyText(underLoad: Pick<NonNullable<Purchase["underLoad"]>, "latencyP99"> | null): string {
  if (!underLoad) return "not known";
  return underLoad.latencyP99 === null ? "queue grows" : formatDuration(underLoad.latencyP99);
}
