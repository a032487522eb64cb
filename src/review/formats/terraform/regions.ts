import { groupBy, maxBy, unique } from "../../../kernel/collections.js";
import { DEFAULT_REGION } from "../../../scenario/managed/defaultZones.js";
import type { ImportedFailureDomain } from "../../model/importedService.js";
import { buildZoneFailureDomains, PLACEHOLDER_ZONES } from "../../model/zones.js";
import { listKnownNames } from "./attributes.js";
import type { TerraformResource } from "./parseResources.js";

/** A region of AWS or Google Cloud, with or without the letter of a zone. */
const REGION_OR_ZONE = /^(?:([a-z]{2}(?:-[a-z]{3,9}){1,2}-\d)[a-z]?|([a-z]{2,15}-[a-z]{4,9}\d{1,2})(?:-[a-z])?)$/;

const parseRegion = (name = ""): string | undefined => REGION_OR_ZONE.exec(name)?.slice(1).find(Boolean);

/** Returns the region that a resource names, itself or through one of its zones. */
export function findRegion({ type, values }: TerraformResource, zones: readonly string[] = []): string | undefined {
  const read = (key: string): string | undefined => listKnownNames(values.get(key))[0];
  if (type.startsWith("azurerm_")) {
    const location = read("location")?.toLowerCase().replaceAll(" ", "");
    return location === "global" ? undefined : location;
  }
  const inArn = values.get("arn").text?.split(":", 4)[3];
  return [...zones, read("location"), read("region"), inArn].map(parseRegion).find(Boolean);
}

/** The attribute that says where a Google Cloud store is, and its values for several regions. */
const MULTI_REGION_LOCATIONS: Readonly<Record<string, readonly [attribute: string, pattern: RegExp]>> = {
  google_spanner_instance: ["config", /(?:^|\/)(?:nam|eur|asia|dual-region)[a-z\d-]*$/],
  google_firestore_database: ["location_id", /^(?:nam|eur)\d+$/],
  google_storage_bucket: ["location", /^(?:us|eu|asia\d?|(?:nam|eur)\d)$/i],
};

/** Whether a store is replicated across regions, and so outlasts the outage of one. */
export function isMultiRegion({ type, values }: TerraformResource): boolean {
  const [attribute = "", pattern] = Object.hasOwn(MULTI_REGION_LOCATIONS, type) ? MULTI_REGION_LOCATIONS[type]! : [];
  return pattern?.test(values.get(attribute).text ?? "") === true;
}

/** Returns the region that most of these are, or undefined if none is known. */
export function findCommonestRegion(regions: readonly (string | undefined)[]): string | undefined {
  const groups = [...groupBy(regions.flatMap((region) => region ?? []).sort(), String).values()];
  return groups.length > 0 ? maxBy(groups, ({ length }) => length)[0] : undefined;
}

/** Where a service runs. */
export interface CloudRegion {
  readonly name: string;
  /** The three zones that stand in for those that the files do not name. */
  readonly defaultZones: readonly string[];
}

/**
 * Creates the lookup of a system's regions. Unnamed zones are taken to be those that other resources in the region name.
 * @param placed the region and the named zones of each resource.
 */
export function createRegionLookup(
  placed: readonly { readonly region: string | undefined; readonly zones: readonly string[] }[],
): (region: string | undefined) => CloudRegion {
  const home = findCommonestRegion(placed.map(({ region }) => region)) ?? DEFAULT_REGION.name;
  const byRegion = groupBy(placed, ({ region }) => region ?? home);
  const regions = new Map(
    unique([home, ...byRegion.keys()]).map((name) => {
      const named = unique((byRegion.get(name) ?? []).flatMap(({ zones }) => zones)).sort();
      const unnamed = PLACEHOLDER_ZONES.map((zone) => (name === home ? zone : `${name} ${zone}`));
      return [name, { name, defaultZones: [...named, ...unnamed.slice(named.length)].slice(0, unnamed.length) }];
    }),
  );
  return (region = home) => regions.get(region) ?? regions.get(home)!;
}

/** Builds the domains of nodes in these zones of a region. */
export const placeInZones = (zones: readonly string[], { name }: CloudRegion): ImportedFailureDomain[] =>
  buildZoneFailureDomains(zones).map((zone) => (name === DEFAULT_REGION.name ? zone : { ...zone, region: name }));

export const placeInRegion = ({ name }: CloudRegion): ImportedFailureDomain[] => [{ name, kind: "region", nodes: 1 }];
