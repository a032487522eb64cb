import { z } from "zod";
import { distributionSchema } from "../../../input/distributions/notationSchema.js";
import { nameSchema } from "../../../input/document/nameSchema.js";
import { positiveIntegerSchema, strictObjectSchema } from "../../../input/document/quantityFieldSchemas.js";
import { networkFailureSchemaFields } from "../../network/section/networkSchema.js";

const node = z.string().regex(/^node-[1-9]\d{0,5}$/, "must be a node name, such as node-1");
const lowestOrHighest = z.enum(["lowest", "highest"]);
const algorithm = z
  .enum(["ffsplit", "lms"])
  .describe(
    "How the quorum device votes in a partition. ffsplit picks one half of an even split. lms picks the largest side that can reach the device, even if that is a single node.",
  );

const device = z
  .union([
    algorithm,
    strictObjectSchema({
      algorithm,
      tieBreaker: z
        .union([lowestOrHighest, node])
        .optional()
        .describe(
          "The node whose side wins when the sides are equal: lowest, highest or a node name. Default: lowest.",
        ),
      kind: z
        .enum(["node", "disk", "cloud"])
        .optional()
        .describe("What the quorum device runs on, which sets its default MTBF and MTTR. Default: node."),
      ...networkFailureSchemaFields,
      rack: z
        .string()
        .optional()
        .describe("The rack that holds the quorum device. Default: a separate location that all racks can reach."),
      in: z
        .string()
        .optional()
        .describe(
          "Where the quorum device runs: in a failure domain of sites, on a node such as node-2, or elsewhere. It fails and is cut off with that place. Default: elsewhere.",
        ),
    }),
  ])
  .optional()
  .describe(
    "A Corosync quorum device (corosync-qdevice, model net), which gives its votes to one side of a partition. It has 1 vote with ffsplit, and one fewer than the number of nodes with lms. Default: none.",
  );

/** The options of Corosync's votequorum(5), as a scenario spells them. */
const votequorumFields = {
  twoNode: z
    .boolean()
    .optional()
    .describe(
      "Corosync's two_node: either node has quorum on its own, so fencing must resolve a partition. Implies waitForAll. Default: false.",
    ),
  waitForAll: z
    .boolean()
    .optional()
    .describe(
      "Corosync's wait_for_all: after startup, a node has no quorum until it has seen all nodes at the same time. Default: false, or true with twoNode.",
    ),
  autoTieBreaker: z
    .union([lowestOrHighest, node, z.array(node).min(1).max(384)])
    .optional()
    .describe(
      "Corosync's auto_tie_breaker: in an even split, quorum goes to the side with the lowest node, the highest node, or the first node of a list. Default: off.",
    ),
  lastManStanding: z
    .boolean()
    .optional()
    .describe(
      "Corosync's last_man_standing: after nodes are lost, the expected votes are lowered to those of the remaining nodes. Default: false.",
    ),
  lastManStandingWindow: distributionSchema
    .optional()
    .describe(
      "Time from the loss of a node until the expected votes are recalculated (last_man_standing_window). Default: {quorum.lastManStandingWindow}.",
    ),
  allowDownscale: z
    .boolean()
    .optional()
    .describe(
      "Corosync's allow_downscale: a graceful shutdown lowers the expected votes, but never below the configured nodes. It has no effect when the scenario lists all nodes. Default: false.",
    ),
  device,
};

const policy = z.enum(["majority", "votequorum", "dynamic", "autopilot", "none"]);

/** Schema of the `quorum:` section, which is a policy name or a block. */
export const quorumSchema = z
  .union([
    policy,
    strictObjectSchema({
      policy: policy
        .optional()
        .describe(
          "How quorum is decided. majority needs more than half of all votes. votequorum follows Corosync and accepts its options. dynamic adjusts votes to the membership, as Windows failover clusters do. autopilot removes dead servers, as Consul does. none lets every side continue. Default: majority.",
        ),
      ...votequorumFields,
      stabilization: distributionSchema
        .optional()
        .describe(
          "How long a membership change must last before the votes are adjusted. Only for policy: autopilot. Default: {quorum.stabilization}.",
        ),
      redundancyZones: z
        .boolean()
        .optional()
        .describe(
          "If true, one server in each zone of sites: votes, and another takes its place when it fails. Only for policy: autopilot. Default: false.",
        ),
      noQuorumPolicy: z
        .enum(["stop", "freeze", "ignore"])
        .optional()
        .describe(
          "What a side without quorum does. stop stops its services, freeze keeps them running but starts no new ones, and ignore continues as normal. Default: {quorum.noQuorumPolicy}.",
        ),
      stop: distributionSchema
        .optional()
        .describe("Time from detecting the loss of quorum until the services are stopped. Default: {quorum.stop}."),
      majorityWrites: z
        .boolean()
        .optional()
        .describe(
          "If true, a write commits only when a majority of the nodes has it, so a node that is cut off acknowledges none. Only for active-active without a platform or shared storage. Default: false.",
        ),
      tieBreaker: nameSchema
        .optional()
        .describe(
          "The name of a rack. In an even split, the side with more than half of this rack's nodes keeps quorum. Only for policy: majority. Default: none.",
        ),
      witness: z
        .union([
          z.enum(["node", "disk", "cloud", "none"]),
          strictObjectSchema({
            kind: z
              .enum(["node", "disk", "cloud"])
              .optional()
              .describe("What the witness runs on, which sets its default MTBF and MTTR. Default: node."),
            ...networkFailureSchemaFields,
            votes: positiveIntegerSchema
              .max(100)
              .optional()
              .describe("Number of votes that the witness has. Default: 1."),
            rack: nameSchema
              .optional()
              .describe("The rack that holds the witness. Default: a separate location that all racks can reach."),
            in: z
              .string()
              .optional()
              .describe(
                "Where the witness runs: in a failure domain of sites, on a node such as node-2, or elsewhere. It fails and is cut off with that place. Default: elsewhere.",
              ),
            grants: z
              .enum(["largest", "first"])
              .optional()
              .describe(
                "Which side gets the witness's votes when several can reach it: the largest, or the one with nodes of the first rack. Default: largest.",
              ),
          }),
        ])
        .optional()
        .describe(
          "A witness, which votes but runs no service, and can itself fail. With policy: votequorum, use device instead. Default: none.",
        ),
    }),
  ])
  .describe(
    "The quorum rules, which decide which side of a network partition keeps running. Give a policy name or a block. Optional.",
  );

export type RawQuorum = z.output<typeof quorumSchema>;
export type RawQuorumBlock = Exclude<RawQuorum, string>;
