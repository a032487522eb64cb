import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { createQuantitySchema, fractionSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { attachEnumValueSynonyms } from "../../input/document/synonyms.js";
import { parseEventRate } from "../../input/units/eventRate.js";
import { isOfKind, type QuantityParseResult } from "../../input/units/quantityParser.js";
import { outageCalibrationSchema } from "./outageCalibration.js";
import { SCOPES } from "./scope.js";

/** Where a cluster can run. With `none`, nothing fails but what the scenario describes. */
export const HOSTING_ENVIRONMENT_NAMES = ["cloud", "datacenter", "server-room", "none"] as const;
export type HostingEnvironmentName = (typeof HOSTING_ENVIRONMENT_NAMES)[number];

/** Practices against outages that redundancy does not prevent, other than the release process. */
const PRACTICES = ["on-call", "overload-protection", "dependency-fallbacks"] as const;
export type OutageMitigationPracticeName = (typeof PRACTICES)[number];

const environment = attachEnumValueSynonyms(z.enum(HOSTING_ENVIRONMENT_NAMES), {
  datacenter: ["data centre", "colocation", "colo", "on-premises", "on-prem"],
  cloud: ["public cloud", "aws", "azure", "gcp"],
});

/** Parses a deployment frequency into a rate per second: `20/month`, `5 deploys a day`, `weekly`. */
function parseDeploys(text: string): QuantityParseResult<number> {
  const plain = text.trim().replace(/(?<=\d)\s*(?:deploy(?:ment)?|release)s?\b/i, "");
  const parsed = parseEventRate(/^\p{L}+ly$/u.test(plain) ? `once ${plain}` : plain);
  return isOfKind(parsed) ? parsed : parseEventRate(text);
}

const changes = strictObjectSchema({
  deploys: createQuantitySchema(parseDeploys, "rate", "string", "20/month")
    .optional()
    .describe(
      "Deployment frequency, such as 20/month. Default: {changes.deploys} if failureRate is set, or else bad releases occur at a typical rate.",
    ),
  failureRate: fractionSchema
    .optional()
    .describe(
      "Percentage of deployments that cause an outage if they reach every node, such as 5%. Default: {changes.failureRate} if deploys is set.",
    ),
  rollout: attachEnumValueSynonyms(z.enum(["all-at-once", "canary", "blueGreen"]), {
    "all-at-once": ["none", "big bang"],
  })
    .optional()
    .describe(
      "The rollout strategy. Both canary and blueGreen stop most bad changes before they reach all users. Default: all-at-once.",
    ),
  detection: distributionSchema
    .optional()
    .describe(
      "Time until a bad change is detected, such as 5min. It adds to the rollback time. Default: a typical time from the presets, which the on-call practice shortens.",
    ),
  rollback: distributionSchema
    .optional()
    .describe(
      "Time from detecting a bad change until it is rolled back, such as 10min. Default: a typical recovery time from the presets.",
    ),
});

/** The scenario keys that describe what surrounds a cluster or a stack, and how its team works. */
export const hostingEnvironmentSchemaFields = {
  environment: environment
    .optional()
    .describe(
      "Where the system runs. This selects the typical outages that the wider scopes add: zone, region or power failures, network and storage failures, bad releases and config changes, overload, and failed dependencies. It also makes production the default scope. Default: cloud for rented machines, otherwise datacenter.",
    ),
  scope: z
    .enum(SCOPES)
    .optional()
    .describe(
      "Which causes of downtime decide the verdicts, the cost and a plan. cluster is what the scenario describes. infrastructure adds the environment's racks, zones, regions, power, network and storage. production adds releases, config changes, overload and dependencies. Default: production if environment is set. Otherwise infrastructure in plan and capacity, and for a cluster whose downtime has a price or an availability target. Otherwise cluster.",
    ),
  changes: changes
    .optional()
    .describe(
      "Your release process, such as {deploys: 20/month, rollout: canary}. This adds bad releases to the model. The rollout, detection and rollback also apply to config changes. Optional.",
    ),
  practices: z
    .array(z.enum(PRACTICES))
    .optional()
    .describe(`Operating practices that reduce the environment's outages, such as [on-call]. Default: none.`),
  calibration: outageCalibrationSchema.optional(),
};

export type SoftwareReleaseProcess = z.output<typeof changes>;

interface ChangesInput {
  readonly changes?: SoftwareReleaseProcess | undefined;
  readonly disruptions?: readonly { readonly kind: string }[] | undefined;
}

/** Finds bad releases that are described twice, under `changes:` and under `disruptions:`. */
export function checkBadReleasesDefinedTwice({ changes: raw, disruptions = [] }: ChangesInput): ValidationFinding[] {
  const index = disruptions.findIndex(({ kind }) => kind === "release");
  if (raw === undefined || index < 0) return [];
  const message = "bad releases are also described under changes:, and would count twice; remove one of the two";
  return [{ path: ["disruptions", index, "kind"], message }];
}
