import type { WrittenDomain } from "../../cluster/site/sitesSection.js";
import { spansSites, type Traits } from "../../cluster/traits.js";
import { omitUndefined } from "../../kernel/collections.js";
import { listSites, placeInEnvironment } from "../../scenario/environment/placement.js";
import type { Written } from "../../scenario/schema.js";
import type { Placement } from "../candidates/variants/places.js";
import type { Document } from "../document.js";
import type { Asked } from "../question.js";
import { planPresets } from "../settings/planPresets.js";
import { nameEnvironment } from "./assumeEnvironment.js";

/**
 * Returns the scenario changes that spell out the zones that the environment puts inside each of several sites. Another
 * site can take over from a lost zone, so these zones must be part of the candidate's cluster model.
 */
export function describeZonesOfSites(asked: Asked, design: Traits, nodes: number, changes: Document): Document {
  const name = nameEnvironment(asked, asked.base.prices.name);
  if (name === undefined || name === "none") return {};
  const written = { ...asked.document, ...changes } as Written;
  const described = (written.disruptions ?? []).map(({ kind }) => kind);
  const { sites } = placeInEnvironment(name, listSites(written, design, nodes, name), described);
  return sites ? { sites: sites.map(makeWritable) } : {};
}

/**
 * Charges staff hours for each additional cloud zone or region that the plan itself adds. On premises the price list
 * has a WAN link or a rack for that, and a two-site design has its own hours.
 */
export function addUpkeep(asked: Asked, design: Traits, placement: Placement): Placement {
  const [first, ...further] = (placement.changes.sites ?? []) as readonly WrittenDomain[];
  const isCloud = placement.isSpread || nameEnvironment(asked, asked.base.prices.name) === "cloud";
  const isPriced = first?.kind === "zone" || first?.kind === "region";
  if (!isCloud || !isPriced || further.length === 0 || asked.document.sites || spansSites(design)) return placement;
  const hours = planPresets(asked).count(
    `hours a year for a further ${first.kind}`,
    `settings.places.${first.kind}.hours`,
  );
  const staffHours = Number(asked.document.staffHours ?? 0) + further.length * hours;
  return { ...placement, changes: { ...placement.changes, staffHours } };
}

/** The environment's domain names contain a slash, which a scenario does not allow. */
const makeWritable = ({ name, inside, ...domain }: WrittenDomain): WrittenDomain => ({
  name: name.split("/").toReversed().join(" of "),
  ...omitUndefined(domain),
  ...(inside && { inside: inside.map(makeWritable) }),
});
