import type { Traits } from "../../../cluster/traits.js";
import { type Platform, platformNamed } from "../../../platforms/registry.js";
import { PLATFORM_NAMES } from "../../../scenario/prices/needsSchema.js";
import type { Document } from "../../document.js";
import type { Asked } from "../../question.js";
import { AS_IT_IS, type Varied, type Way } from "./way.js";

export const onWhichPlatform: Varied = {
  varies: "the cluster software, among those named",
  costs: "`clusterLicence`",
  keptBy: "`constraints.platforms`",
};

const runs = (name: Platform, design: Traits): boolean => platformNamed(name).runs.some((trait) => design[trait]);

/**
 * Lists the platforms in the constraints that support a design. Undefined if the constraints name none, or if the
 * design uses no platform.
 */
export function platformsFor({ needs }: Asked, design: Traits): readonly Platform[] | undefined {
  if (!PLATFORM_NAMES.some((name) => runs(name, design))) return undefined;
  return needs.constraints?.platforms?.filter((name) => runs(name, design));
}

/** Whether one of the allowed platforms lets every node of a stateful service write. */
export const writesEverywhere = (asked: Asked, design: Traits): boolean =>
  platformsFor(asked, design)?.some((name) => platformNamed(name).writtenEverywhere) ?? false;

/** Lists the platforms to try for a design: each one that the constraints name, or else the scenario's. */
export function platforms(asked: Asked, design: Traits): readonly Way[] {
  const written = asked.document.platform as Document | undefined;
  return (
    platformsFor(asked, design)?.map((name) => ({
      words: `on ${name}`,
      changes: { platform: written?.name === name ? written : { name } },
    })) ?? [AS_IT_IS]
  );
}
