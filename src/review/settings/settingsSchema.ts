import { z } from "zod";
import { nameSchema } from "../../input/document/nameSchema.js";
import { positiveIntegerSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { objectivesSchema } from "../../objectives/objectivesSchema.js";
import { hostingEnvironmentSchemaFields } from "../../scenario/environment/environmentSchema.js";
import { downtimeCostSchema } from "../../scenario/prices/downtimeCostSchema.js";
import { MAX_POOL_HOSTS } from "../../scenario/stack/poolSchema.js";
import { MAX_STACK_SERVICES, stackServiceSchema } from "../../scenario/stack/stackSchema.js";

const MAX_IGNORE_PATTERNS = 1_000;
const MAX_ZONES = 20;

const names = z.array(nameSchema).max(MAX_STACK_SERVICES);

const variableName = z
  .string()
  .regex(/^[A-Za-z_][\w.-]{0,99}$/, "must be a name such as desired_count, DB_HOST or redis.enabled");
const variableValue = z.string().regex(/^.{0,1000}$/);

const dependency = z.union([
  nameSchema,
  strictObjectSchema({
    name: nameSchema.optional(),
    anyOf: names.min(2).optional(),
    hard: z.boolean().optional(),
  }).refine(
    ({ name, anyOf }) => (name === undefined) !== (anyOf === undefined),
    "needs either name or anyOf, but not both",
  ),
]);

/** Pools and sites come from the other files, so a service cannot name them. */
const { pool: _pool, in: _in, ...stackServiceFields } = stackServiceSchema.shape;

const service = strictObjectSchema({
  ...stackServiceFields,
  dependsOn: z.array(dependency).max(MAX_STACK_SERVICES).optional(),
  doesNotDependOn: names.optional(),
  ignore: z.boolean().optional(),
  optional: z.literal([true, false, "unknown"]).optional(),
});

/** The keys of `objectives` that may also stand at the top level. */
export const TOP_LEVEL_OBJECTIVES = ["availability", "rto"] as const;

/** Schema of a repository's hasim.yaml. docs/reference/hasim-yaml.md describes its keys. */
export const repositorySettingsSchema = strictObjectSchema({
  env: nameSchema.optional(),
  ignore: z.array(z.string().min(1).max(500)).max(MAX_IGNORE_PATTERNS).optional(),
  variables: z.record(variableName, variableValue).optional(),
  entryPoints: names.min(1).optional(),
  environment: hostingEnvironmentSchemaFields.environment,
  scope: hostingEnvironmentSchemaFields.scope,
  objectives: objectivesSchema.optional(),
  availability: objectivesSchema.shape.availability,
  rto: objectivesSchema.shape.rto,
  downtimeCost: downtimeCostSchema.optional(),
  services: z.record(nameSchema, service).optional(),
  pool: strictObjectSchema({
    hosts: positiveIntegerSchema.max(MAX_POOL_HOSTS).optional(),
    zones: z.union([positiveIntegerSchema.max(MAX_ZONES), z.array(nameSchema).min(1).max(MAX_ZONES)]).optional(),
  }).optional(),
});

export type RawRepositorySettings = z.output<typeof repositorySettingsSchema>;
