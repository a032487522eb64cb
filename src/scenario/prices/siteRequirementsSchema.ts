import { z } from "zod";
import {
  countNodesInDomain,
  listFailureDomainNames,
  type RawFailureDomain,
} from "../../cluster/failureDomains/sitesSection.js";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import {
  distanceSchema,
  positiveIntegerSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { writeLatencyObjective } from "../../objectives/writeLatency.js";

/** The maximum number of candidate sites besides the first, from which distances are measured. */
const MAX_OTHER_SITES = 7;

/** Schema of `needs.sites`: where a plan may put nodes. Regions, zones and owned sites all count as sites. */
export const siteRequirementsSchema = strictObjectSchema({
  max: positiveIntegerSchema
    .max(100)
    .optional()
    .describe("Most sites (regions, zones, sites of your own) with nodes; 1 = one only."),
  distances: z
    .array(distanceSchema)
    .min(1)
    .max(MAX_OTHER_SITES)
    .optional()
    .describe("How far each other site that there could be is from the first: [400km, 900km]."),
  third: z
    .boolean()
    .optional()
    .describe("Whether there is a third place for a vote, which tells a lost site from a cut line."),
  writeWithin: writeLatencyObjective.field,
}).describe("Sites that a plan may use.");

type SiteNeeds = z.output<typeof siteRequirementsSchema>;

/** The fields of a raw scenario that overlap with `needs.sites`. */
interface SiteNeedsInput {
  readonly needs?: { readonly sites?: SiteNeeds | undefined } | undefined;
  readonly sites?: readonly RawFailureDomain[] | undefined;
  readonly replication?:
    | { readonly distance?: number | undefined; readonly writeWithin?: number | undefined }
    | undefined;
}

/** Finds site requirements that contradict each other or the sites that the scenario lists. */
export function checkSiteRequirements({ needs, sites: listed, replication = {} }: SiteNeedsInput): ValidationFinding[] {
  const { sites: siteNeeds = {} } = needs ?? {};
  return [
    ...checkContradictions(siteNeeds),
    ...(listed ? checkAgainstListedSites(siteNeeds, listed) : []),
    ...checkDuplicateFields(siteNeeds, replication),
  ];
}

const createFinding = (key: keyof SiteNeeds, message: string, suggestion?: string): ValidationFinding => ({
  path: ["needs", "sites", key],
  message,
  suggestion,
});

function checkContradictions({ max, distances, third, writeWithin }: SiteNeeds): ValidationFinding[] {
  const others = distances?.length ?? 0;
  if (max === 1) {
    const message = "means nothing where one site is all there may be (max: 1)";
    return [
      ...(distances ? [createFinding("distances", message, "max: 2")] : []),
      ...(third ? [createFinding("third", `${message}: a vote there is for two others`, "max: 2")] : []),
      ...(writeWithin === undefined ? [] : [createFinding("writeWithin", message, "max: 2")]),
    ];
  }
  if (third === false && (max ?? 0) > 2)
    return [createFinding("third", `there is no third place, but up to ${max} sites may have nodes`, "max: 2")];
  if (third === false && others > 1)
    return [
      createFinding("third", `there is no third place, but ${others} others than the first have a distance`, "true"),
    ];
  if (distances && max !== undefined && max > others + 1)
    return [
      createFinding("max", `of ${max} sites only the first and ${others} more are known (distances)`, `${others + 1}`),
    ];
  return [];
}

function checkAgainstListedSites(
  { max, distances }: SiteNeeds,
  listed: readonly RawFailureDomain[],
): ValidationFinding[] {
  const others = listed.length - 1;
  const names = listed.map(({ name }) => name).join(", ");
  const occupied = listed.filter((site) => countNodesInDomain(site) > 0).length;
  const isNested = listFailureDomainNames(listed).length > listed.length;
  return flattenAndDropFalsy(
    distances &&
      distances.length !== others &&
      createFinding("distances", `says how far ${distances.length} are from the first, but sites: lists ${names}`),
    // Nodes in nested domains stay where the scenario puts them.
    isNested &&
      max !== undefined &&
      occupied > max &&
      createFinding("max", `is less than the ${occupied} places in which sites: has nodes (${names})`, `${occupied}`),
  );
}

const checkDuplicateFields = (
  siteNeeds: SiteNeeds,
  replication: NonNullable<SiteNeedsInput["replication"]>,
): ValidationFinding[] =>
  flattenAndDropFalsy(
    siteNeeds.distances &&
      replication.distance !== undefined &&
      createFinding("distances", "stands beside replication.distance, which says it; keep one"),
    siteNeeds.writeWithin !== undefined &&
      replication.writeWithin !== undefined &&
      createFinding("writeWithin", "stands beside replication.writeWithin, which says it; keep one"),
  );
