import { z } from "zod";
import { sites } from "../../cluster/site/sitesSection.js";
import { life } from "../../input/distributions/lawNotation.js";
import { availabilityShare, block, count, share } from "../../input/document/fields.js";
import { name } from "../../input/document/name.js";
import { clusterFields } from "../clusterFields.js";
import { platform } from "../platform.js";

export const MOST_SERVICES = 2_000;

export const tooManyServices = (count: number): string =>
  `are ${count}, and a stack has at most ${MOST_SERVICES}; answer a part by itself, and put it in as one service with its availability`;

const dependency = z.union([
  name,
  block({
    name: name.optional().describe("The service it depends on."),
    anyOf: z
      .array(name)
      .min(2)
      .max(MOST_SERVICES)
      .optional()
      .describe("Several that stand in for one another, instead of name."),
    need: count.optional().describe("So many of anyOf must be up; 1 unless told."),
    hard: z.boolean().optional().describe("false: without it the service does less, but goes on; true unless told."),
    takesDown: share
      .optional()
      .describe("Of a soft one: probability that its outage takes the service down all the same, as by retries."),
  }).refine(({ name, anyOf }) => (name === undefined) !== (anyOf === undefined), "needs a name or anyOf, one of them"),
]);

const service = block({
  availability: availabilityShare
    .optional()
    .describe("Of a service that others run: the share of time it is up, 99.95%."),
  outage: life.optional().describe("How long an outage of it lasts; a bare duration (30min) is the mean."),
  dependsOn: z
    .array(dependency)
    .max(MOST_SERVICES)
    .optional()
    .describe("Services it needs: [database, {name: cache, hard: false}, {anyOf: [east, west]}]."),
  in: z
    .union([z.array(z.string()).min(1).max(200), z.record(z.string(), count)])
    .optional()
    .describe("Of the stack's sites those in which its nodes are: [a, b, c], spread evenly, or {a: 2, b: 1}."),
  ...clusterFields,
  platform: platform.optional(),
})
  .refine(
    ({ dependsOn = [], ...rest }) => dependsOn.length + Object.keys(rest).length > 0,
    "says neither what it is nor what it depends on",
  )
  .describe("A cluster in the words of a scenario, a service that others run, or only what it depends on.");

/** Schema of a scenario's `stack:`: services that depend on one another. */
export const stack = block({
  services: z.record(name, service).describe("The services, by name."),
  sites: sites.schema
    .optional()
    .describe("Failure domains that services share: what is in one fails together. Each service says which it is in."),
  usersSee: z
    .union([name, z.array(name).min(1)])
    .optional()
    .describe(
      "The service that users see, or several that must all be up; unless told, those on which no other depends.",
    ),
}).describe("Services that depend on one another, instead of one cluster.");

export type WrittenStack = z.output<typeof stack>;
export type WrittenService = z.output<typeof service>;
export type WrittenDependency = z.output<typeof dependency>;
