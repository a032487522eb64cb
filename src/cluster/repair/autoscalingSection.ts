import type { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, share } from "../../input/document/fields.js";
import type { Law } from "../../kernel/distributions/law.js";
import { section, type Warning } from "../section.js";
import { everyDomain, type WrittenDomain } from "../site/sitesSection.js";
import type { SitesSpec } from "../site/sitesSpec.js";

/** Failed nodes are replaced by launching new ones instead of being repaired. */
export interface AutoscalingSpec {
  /**
   * The time from declaring the loss until the new node is in service. On a platform that delays eviction, it counts
   * from when the work may leave the failed node.
   */
  readonly launch: Law;
  /** The probability that a launch succeeds, in (0, 1]. */
  readonly works: number;
  /** The time from a failed launch to the end of the next attempt. */
  readonly retry: Law;
}

const schema = block({
  launch: law.optional().describe("From the loss declared to a new node in service: 3min."),
  capacityError: share.optional().describe("Share of launches refused for want of capacity."),
  retry: law.optional().describe("From a refused launch to the end of the next one."),
}).describe("An Auto Scaling group or cluster autoscaler: failures that need a crew are met by a new node.");

type Document = {
  readonly autoscaling?: z.output<typeof schema> | undefined;
  readonly sites?: readonly WrittenDomain[] | undefined;
};

type Whole = { readonly autoscaling?: AutoscalingSpec | undefined; readonly sites?: SitesSpec | undefined };

/** The `autoscaling:` section of a scenario. */
export const autoscaling = section({
  schema,
  spec({ autoscaling: written, sites = [] }: Document, { defaults }): AutoscalingSpec | undefined {
    if (written === undefined) return undefined;
    const timed = (field: "launch" | "retry") =>
      lawOf(written[field] ?? defaults.law(`autoscaling.${field}`, `operations.autoscaling.${field}`));
    const refused =
      written.capacityError ?? defaults.share("autoscaling.capacityError", "operations.autoscaling.capacityError");
    if (everyDomain(sites).some(({ domain }) => domain.fails !== false))
      defaults.word("autoscaling.whileDomainLost", "operations.autoscaling.whileDomainLost");
    return { launch: timed("launch"), works: 1 - refused, retry: timed("retry") };
  },
  findings({ autoscaling: written }: Document): Finding[] {
    if (written?.capacityError !== 1) return [];
    const message = "no launch would ever work";
    return [{ path: ["autoscaling", "capacityError"], message, example: "5%" }];
  },
  warnings({ autoscaling: asked, sites = [] }: Whole): Warning[] {
    const kinds = [...new Set(sites.filter(({ fails }) => fails).map(({ kind }) => kind))].join(" or ");
    if (!asked || kinds === "") return [];
    const text = `autoscaling does not replace the nodes of a lost ${kinds} until it is back, whatever capacityError says`;
    return [{ code: "no-launch-while-domain-lost", text }];
  },
  delays: ({ autoscaling: asked }: Whole) => (asked ? [asked.launch, asked.retry] : []),
});
