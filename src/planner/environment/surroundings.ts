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
 * Writes out the zones that the environment puts inside each of several sites. The loss of one is no outage of the whole service, since
 * another site can take over, so they have to be part of a candidate's cluster. Returns the changes to the scenario.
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
 * Charges staff hours for each further zone or region of a cloud that the plan itself adds. Elsewhere the price list has a line or a rack
 * for it, and a design with two sites has hours of its own.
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

/** The environment names its domains with a slash, which a scenario may not. */
const makeWritable = ({ name, inside, ...domain }: WrittenDomain): WrittenDomain => ({
  name: name.split("/").toReversed().join(" of "),
  ...omitUndefined(domain),
  ...(inside && { inside: inside.map(makeWritable) }),
});
