import { z } from "zod";
import { distributionSchema } from "../../../input/distributions/notationSchema.js";
import { nameSchema } from "../../../input/document/nameSchema.js";
import { positiveIntegerSchema, strictObjectSchema } from "../../../input/document/quantityFieldSchemas.js";
import { networkFailureSchemaFields } from "../../network/section/networkSchema.js";

const node = z.string().regex(/^node-[1-9]\d{0,5}$/, "a node is called node-1, node-2…");
const lowestOrHighest = z.enum(["lowest", "highest"]);
const algorithm = z
  .enum(["ffsplit", "lms"])
  .describe("To whom it gives its votes: to one of two halves, or to the largest group in contact, be it one node.");

const device = z
  .union([
    algorithm,
    strictObjectSchema({
      algorithm,
      tieBreaker: z
        .union([lowestOrHighest, node])
        .optional()
        .describe("Whose group wins between equals: the lowest node's unless told."),
      kind: z.enum(["node", "disk", "cloud"]).optional().describe("What it runs on; decides how it fails unless told."),
      ...networkFailureSchemaFields,
      rack: z.string().optional().describe("The rack it stands in; without it, a place of its own that all reach."),
    }),
  ])
  .optional()
  .describe(
    "corosync-qdevice, model net: a daemon elsewhere that gives its votes (ffsplit 1, lms nodes - 1) to one group.",
  );

/** The options of Corosync's votequorum(5), as a scenario spells them. */
const votequorumFields = {
  twoNode: z
    .boolean()
    .optional()
    .describe("votequorum: either of two nodes has quorum alone, so that fencing must decide; implies waitForAll."),
  waitForAll: z
    .boolean()
    .optional()
    .describe("votequorum: a node that has no quorum waits until all nodes have been there once."),
  autoTieBreaker: z
    .union([lowestOrHighest, node, z.array(node).min(1).max(384)])
    .optional()
    .describe(
      "votequorum: which of two halves goes on: that of the lowest or highest node, or of the first of a list.",
    ),
  lastManStanding: z
    .boolean()
    .optional()
    .describe("votequorum: after a loss, and the window, only the votes of those who are left are expected."),
  lastManStandingWindow: distributionSchema
    .optional()
    .describe("From a loss until the expected votes are counted anew."),
  allowDownscale: z
    .boolean()
    .optional()
    .describe(
      "votequorum: nodes that leave in good order take their expected votes along, never below the nodes configured; so it changes nothing where all nodes are in the scenario.",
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
          "majority of all votes; votequorum: as corosync counts, with the options below; dynamic: as a Windows failover cluster does, in which votes follow the membership; autopilot: as Consul's servers do, which remove the dead; or none: each group goes on. majority unless told.",
        ),
      ...votequorumFields,
      stabilization: distributionSchema
        .optional()
        .describe("autopilot: how long a change lasts before votes follow it; 10s unless told."),
      redundancyZones: z
        .boolean()
        .optional()
        .describe("autopilot: one server of each zone (sites:) votes, and another one when it is lost."),
      noQuorumPolicy: z
        .enum(["stop", "freeze", "ignore"])
        .optional()
        .describe("What a group without quorum does with its work: stops it, keeps it but starts nothing, or goes on."),
      stop: distributionSchema.optional().describe("From the loss of quorum being seen to the work being stopped."),
      tieBreaker: nameSchema
        .optional()
        .describe("Of two halves the one with more than half of this rack's nodes goes on (policy: majority)."),
      witness: z
        .union([
          z.enum(["node", "disk", "cloud"]),
          strictObjectSchema({
            kind: z
              .enum(["node", "disk", "cloud"])
              .optional()
              .describe("What it is; decides how it fails unless told."),
            ...networkFailureSchemaFields,
            votes: positiveIntegerSchema.max(100).optional().describe("1 unless told."),
            rack: nameSchema
              .optional()
              .describe("The rack it stands in; without it, a place of its own that all reach."),
            in: z.string().optional().describe("The failure domain (sites:) that it stands in, and is lost with."),
            grants: z
              .enum(["largest", "first"])
              .optional()
              .describe(
                "Which group gets its votes when several ask: the largest, or that with nodes of the first rack.",
              ),
          }),
        ])
        .optional()
        .describe("A vote outside the nodes, with a life of its own; votequorum has a device instead."),
    }),
  ])
  .describe("Which group of nodes may go on when they do not all reach one another.");

export type RawQuorum = z.output<typeof quorumSchema>;
export type RawQuorumBlock = Exclude<RawQuorum, string>;
