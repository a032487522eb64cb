import { lawOf, lifeOf } from "../../input/distributions/law.js";
import type { Assumption } from "../../input/presets/assumption.js";
import { defaultsFrom } from "../../input/presets/defaults.js";
import { atBothEnds } from "../../input/presets/presetEnds.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { YEAR } from "../../input/units/time.js";
import type { Range, ZoneLoss } from "../../results/capacity.js";
import type { Asked } from "../question.js";
import { nodesForZoneLoss } from "./kOfN.js";
import type { Sizes } from "./sizes.js";

/** The analysis, and the defaults behind it. */
interface Found {
  readonly zoneLoss: ZoneLoss;
  readonly assumptions: readonly Assumption[];
}

/**
 * Compares headroom for a zone outage with launching replacement nodes, which may be refused. Nodes are spread evenly
 * over the zones.
 */
export function zoneLossOf(asked: Asked, sizes: Sizes, need: number, nodes: number, zones: number): Found {
  const left = nodes - Math.ceil(nodes / zones);
  const launches = Math.max(0, need - left);
  const enough = Math.max(nodes, nodesForZoneLoss(need, zones));
  const { usual, good, bad, assumptions } = losses(asked, zones);
  const range = (of: (one: Losses) => number): Range => ({ value: of(usual), low: of(good), high: of(bad) });
  const short = (seconds: (one: Losses) => number) => range((one) => (launches === 0 ? 0 : one.perYear * seconds(one)));
  const zoneLoss: ZoneLoss = {
    zones,
    lossesPerYear: range(({ perYear }) => perYear),
    launches,
    shortPerYear: { launched: short(({ launch }) => launch), refused: short(({ away }) => away) },
    extraNodes: enough - nodes,
    extraCost: sizes.infrastructure(need, enough - need) - sizes.infrastructure(need, nodes - need),
  };
  return { zoneLoss, assumptions };
}

/** Zone outages per year, and the seconds until nodes are launched elsewhere or the zone is back. */
interface Losses {
  readonly perYear: number;
  readonly launch: number;
  readonly away: number;
}

/**
 * Estimates zone outages from the presets: at their typical values, and at the favorable and unfavorable ends of their
 * ranges.
 */
function losses({ question, base }: Asked, zones: number) {
  const given = base.spec.autoscaling?.launch;
  const reading = (catalogue: Catalogue) => {
    const defaults = defaultsFrom(catalogue);
    const found: Losses = {
      perYear: (zones * YEAR) / lifeOf(defaults.life("zone.life", "site.zone.life")).mean,
      launch: (given ?? lawOf(defaults.law("autoscaling.launch", "operations.autoscaling.launch"))).mean,
      away: lawOf(defaults.law("zone.repair", "site.zone.repair")).mean,
    };
    return { found, assumptions: defaults.assumptions };
  };
  const { found: usual, assumptions } = reading(question.catalogue);
  const { good, bad } = atBothEnds(question.catalogue, assumptions);
  return { usual, good: reading(good).found, bad: reading(bad).found, assumptions };
}
