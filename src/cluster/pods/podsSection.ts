import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, count } from "../../input/document/fields.js";
import { hasNodeWork, type Planned } from "../maintenance/partReplacements.js";
import { section } from "../section.js";
import { type WrittenDomain, zonesIn } from "../site/sitesSection.js";

/** What a scheduler places on nodes that have room for several. */
export interface PodsSpec {
  /** All of them; undefined = as many as fit when the reserve is kept free. */
  readonly count?: number | undefined;
  /** So many fit on a node. */
  readonly perNode: number;
  /** So many must serve; undefined = the architecture's own rule. */
  readonly need?: number | undefined;
  /** Nodes' worth of room that is kept free; undefined = none where `count` is said, else one. */
  readonly reserve?: number | undefined;
  /** Planned work moves pods only while so many serve; undefined = it takes all of a node at once. */
  readonly minAvailable?: number | undefined;
  /**
   * Over zones: the one that holds the fewest is taken first (`preferred`), or none may hold two more than the emptiest
   * (`required`), and pods wait; undefined = they go wherever most room is.
   */
  readonly spread?: "preferred" | "required" | undefined;
  /** Replicas of one service, or services of their own. */
  readonly are: "replicas" | "services";
}

const schema = block({
  count: count.max(10_000).optional().describe("Pods, replicas or virtual machines in all."),
  perNode: count.max(250).describe("So many fit on one node."),
  need: count.max(10_000).optional().describe("Pods that must serve."),
  reserve: z.int().min(0).max(10_000).optional().describe("Nodes' worth of room kept free, as admission control does."),
  minAvailable: count
    .max(10_000)
    .optional()
    .describe("A disruption budget: planned work moves pods off a node only while so many serve."),
  spread: z
    .enum(["preferred", "required"])
    .optional()
    .describe(
      "Over zones. preferred: the emptiest zone first; required: pods wait rather than make a zone hold two more than the emptiest.",
    ),
  are: z
    .enum(["replicas", "services"])
    .optional()
    .describe("replicas of one service (unless told), or services of their own."),
}).describe("What a scheduler places on nodes with room for several; for the architecture orchestrated.");

type Document = {
  readonly pods?: z.output<typeof schema> | undefined;
  readonly sites?: readonly WrittenDomain[] | undefined;
};

/** `pods:` of a scenario. */
export const pods = section({
  schema,
  reads: ["architecture", "sites"],
  spec: ({ pods: written }: Document, { design }): PodsSpec | undefined =>
    written && design.placesPods ? { ...written, are: written.are ?? "replicas" } : undefined,
  warnings(spec: Placing & Planned) {
    const minAvailable = spec.pods?.minAvailable;
    if (minAvailable === undefined || minAvailable < placed(spec) || !hasNodeWork(spec)) return [];
    const text = `no pod may be moved by plan while ${minAvailable} of ${placed(spec)} must serve: planned work never begins`;
    return [{ code: "budget-blocks-work", text }];
  },
  findings({ pods: written, sites = [] }: Document, { design, designsThat }): Finding[] {
    if (written === undefined) return [];
    if (design.placesPods) {
      if (written.spread === undefined || zonesIn(sites) > 1) return [];
      const message = "is over zones, and there are no two";
      return [{ path: ["pods", "spread"], message, example: "sites: [{kind: zone, name: a, nodes: 2}, …]", at: "key" }];
    }
    const message = `means nothing where a node holds one thing at most`;
    const [other] = designsThat(({ placesPods }) => placesPods);
    return [{ path: ["pods"], message, suggestion: `architecture: ${other}`, at: "key" }];
  },
});

/** Where nobody says: room for two on a node, which is the least that shows what sharing a node means. */
const USUAL: PodsSpec = { perNode: 2, are: "replicas" };

export interface Placing {
  readonly nodes: number;
  readonly pods?: PodsSpec | undefined;
}

export const podsOf = ({ pods = USUAL }: Pick<Placing, "pods">): PodsSpec => pods;

/** Pods that fit while the reserve is kept free. */
export function admitted({ nodes, pods }: Placing): number {
  const { perNode, count, reserve = count === undefined ? 1 : 0 } = podsOf({ pods });
  return Math.max(0, nodes - reserve) * perNode;
}

/** All pods there are. */
export const placed = (spec: Placing): number => podsOf(spec).count ?? admitted(spec);
