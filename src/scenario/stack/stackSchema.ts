import { z } from "zod";
import { sitesSection } from "../../cluster/failureDomains/sitesSection.js";
import { timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import { nameSchema } from "../../input/document/nameSchema.js";
import {
  availabilitySchema,
  fractionSchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { clusterSchemaFields } from "../clusterSchema.js";
import { platformSectionSchema } from "../platformSection.js";

export const MAX_STACK_SERVICES = 2_000;

export const formatTooManyServicesError = (count: number): string =>
  `are ${count}, and a stack has at most ${MAX_STACK_SERVICES}; answer a part by itself, and put it in as one service with its availability`;

const dependency = z.union([
  nameSchema,
  strictObjectSchema({
    name: nameSchema.optional().describe("The service it depends on."),
    anyOf: z
      .array(nameSchema)
      .min(2)
      .max(MAX_STACK_SERVICES)
      .optional()
      .describe("Several that stand in for one another, instead of name."),
    need: positiveIntegerSchema.optional().describe("So many of anyOf must be up; 1 unless told."),
    hard: z.boolean().optional().describe("false: without it the service does less, but goes on; true unless told."),
    takesDown: fractionSchema
      .optional()
      .describe("Of a soft one: probability that its outage takes the service down all the same, as by retries."),
  }).refine(({ name, anyOf }) => (name === undefined) !== (anyOf === undefined), "needs a name or anyOf, one of them"),
]);

const service = strictObjectSchema({
  availability: availabilitySchema
    .optional()
    .describe("Of a service that others run: the share of time it is up, 99.95%."),
  outage: timeToFailureSchema
    .optional()
    .describe("How long an outage of it lasts; a bare duration (30min) is the mean."),
  dependsOn: z
    .array(dependency)
    .max(MAX_STACK_SERVICES)
    .optional()
    .describe("Services it needs: [database, {name: cache, hard: false}, {anyOf: [east, west]}]."),
  in: z
    .union([z.array(z.string()).min(1).max(200), z.record(z.string(), positiveIntegerSchema)])
    .optional()
    .describe("Of the stack's sites those in which its nodes are: [a, b, c], spread evenly, or {a: 2, b: 1}."),
  ...clusterSchemaFields,
  platform: platformSectionSchema.optional(),
})
  .refine(
    ({ dependsOn = [], ...rest }) => dependsOn.length + Object.keys(rest).length > 0,
    "says neither what it is nor what it depends on",
  )
  .describe("A cluster in the words of a scenario, a service that others run, or only what it depends on.");

/** Schema of a scenario's `stack:`: services that depend on one another. */
export const stackSectionSchema = strictObjectSchema({
  services: z.record(nameSchema, service).describe("The services, by name."),
  sites: sitesSection.schema
    .optional()
    .describe("Failure domains that services share: what is in one fails together. Each service says which it is in."),
  usersSee: z
    .union([nameSchema, z.array(nameSchema).min(1)])
    .optional()
    .describe(
      "The service that users see, or several that must all be up; unless told, those on which no other depends.",
    ),
}).describe("Services that depend on one another, instead of one cluster.");

export type RawServiceStack = z.output<typeof stackSectionSchema>;
export type RawStackService = z.output<typeof service>;
export type RawServiceDependency = z.output<typeof dependency>;
