import { z } from "zod";
import { domainNames, nodesIn, type WrittenDomain } from "../../cluster/site/sitesSection.js";
import type { Finding } from "../../input/diagnostics/problem.js";
import { block, count, distance } from "../../input/document/fields.js";
import { said } from "../../input/format/said.js";
import { latency } from "../../objectives/latency.js";

/** The maximum number of candidate sites besides the first, from which distances are measured. */
const MOST_OTHERS = 7;

/** Schema of `needs.sites`: where a plan may put nodes. Regions, zones and owned sites all count as sites. */
export const sitesNeeded = block({
  max: count.max(100).optional().describe("Most sites (regions, zones, sites of your own) with nodes; 1 = one only."),
  distances: z
    .array(distance)
    .min(1)
    .max(MOST_OTHERS)
    .optional()
    .describe("How far each other site that there could be is from the first: [400km, 900km]."),
  third: z
    .boolean()
    .optional()
    .describe("Whether there is a third place for a vote, which tells a lost site from a cut line."),
  writeWithin: latency.field,
}).describe("Sites that a plan may use.");

type SitesNeeded = z.output<typeof sitesNeeded>;

/** The fields of a raw scenario that overlap with `needs.sites`. */
interface Document {
  readonly needs?: { readonly sites?: SitesNeeded | undefined } | undefined;
  readonly sites?: readonly WrittenDomain[] | undefined;
  readonly replication?:
    | { readonly distance?: number | undefined; readonly writeWithin?: number | undefined }
    | undefined;
}

/** Finds site requirements that contradict each other or the sites that the scenario lists. */
export function sitesFindings({ needs, sites: listed, replication = {} }: Document): Finding[] {
  const { sites: asked = {} } = needs ?? {};
  return [...contradictions(asked), ...(listed ? listedFindings(asked, listed) : []), ...saidTwice(asked, replication)];
}

const at = (key: keyof SitesNeeded, message: string, suggestion?: string): Finding => ({
  path: ["needs", "sites", key],
  message,
  suggestion,
});

function contradictions({ max, distances, third, writeWithin }: SitesNeeded): Finding[] {
  const others = distances?.length ?? 0;
  if (max === 1) {
    const more = "means nothing where one site is all there may be (max: 1)";
    return [
      ...(distances ? [at("distances", more, "max: 2")] : []),
      ...(third ? [at("third", `${more}: a vote there is for two others`, "max: 2")] : []),
      ...(writeWithin === undefined ? [] : [at("writeWithin", more, "max: 2")]),
    ];
  }
  if (third === false && (max ?? 0) > 2)
    return [at("third", `there is no third place, but up to ${max} sites may have nodes`, "max: 2")];
  if (third === false && others > 1)
    return [at("third", `there is no third place, but ${others} others than the first have a distance`, "true")];
  if (distances && max !== undefined && max > others + 1)
    return [at("max", `of ${max} sites only the first and ${others} more are known (distances)`, `${others + 1}`)];
  return [];
}

function listedFindings({ max, distances }: SitesNeeded, listed: readonly WrittenDomain[]): Finding[] {
  const others = listed.length - 1;
  const names = listed.map(({ name }) => name).join(", ");
  const held = listed.filter((site) => nodesIn(site) > 0).length;
  const isNested = domainNames(listed).length > listed.length;
  return said(
    distances &&
      distances.length !== others &&
      at("distances", `says how far ${distances.length} are from the first, but sites: lists ${names}`),
    // Nodes in nested domains stay where the scenario puts them.
    isNested &&
      max !== undefined &&
      held > max &&
      at("max", `is less than the ${held} places in which sites: has nodes (${names})`, `${held}`),
  );
}

const saidTwice = (asked: SitesNeeded, replication: NonNullable<Document["replication"]>): Finding[] =>
  said(
    asked.distances &&
      replication.distance !== undefined &&
      at("distances", "stands beside replication.distance, which says it; keep one"),
    asked.writeWithin !== undefined &&
      replication.writeWithin !== undefined &&
      at("writeWithin", "stands beside replication.writeWithin, which says it; keep one"),
  );
