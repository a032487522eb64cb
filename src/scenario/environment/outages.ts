import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import { buildDisruption, type WrittenDisruption } from "../../cluster/disruption/disruptionsSection.js";
import { DISRUPTION_OF } from "../../cluster/site/sitesSpec.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import type { Defaults } from "../../input/presets/defaults.js";
import { shifted } from "../../kernel/distributions/composite/shifted.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Changes, Practice } from "./environmentSchema.js";
import type { Enclosure } from "./placement.js";

/** The kinds of disruption that an environment has. */
export const TYPICAL_KINDS = ["release", "configuration", "overload", "dependency", "network", "storage"] as const;
export type TypicalKind = (typeof TYPICAL_KINDS)[number];

/** How the team that runs a service works. */
export interface Team {
  readonly changes?: Changes | undefined;
  readonly practices?: readonly Practice[] | undefined;
}

/** Builds an outage of the environment from its presets, adjusted for the team's practices. */
export function buildTypicalOutage(kind: TypicalKind, team: Team, defaults: Defaults): DisruptionSpec {
  const written = { kind, ...applyChanges(kind, team.changes, defaults), ...applyPractices(kind, team, defaults) };
  return { ...buildDisruption(written, { defaults, detection: immediate }), isOfEnvironment: true };
}

/** Builds the loss of a failure domain that holds all nodes: the service is down until it is back, plus their mean restart time. */
export function buildEnclosureOutage({ cause, kind }: Enclosure, defaults: Defaults): DisruptionSpec {
  const preset = (field: string) => [`site.${kind}.${field}`, `site.${kind}.${field}`] as const;
  return {
    origin: cause,
    disruption: DISRUPTION_OF[kind],
    every: lifeOf(defaults.life(...preset("life"))),
    found: immediate(),
    mended: shifted({
      by: lawOf(defaults.law(...preset("restart"))).mean,
      law: lawOf(defaults.law(...preset("repair"))),
    }),
    mending: "site",
    losesData: false,
    isOfEnvironment: true,
  };
}

function applyChanges(kind: TypicalKind, changes: Changes | undefined, defaults: Defaults): Partial<WrittenDisruption> {
  if (changes === undefined || (kind !== "release" && kind !== "configuration")) return {};
  const { deploys, failureRate, rollout, rollback } = changes;
  const recovery = { rollout: rollout === "all-at-once" ? undefined : rollout, mended: rollback };
  if (kind === "configuration" || (deploys ?? failureRate) === undefined) return recovery;
  const perSecond = deploys ?? defaults.rate("changes.deploys", "changes.deploys");
  const share = failureRate ?? defaults.share("changes.failureRate", "changes.failureRate");
  return { ...recovery, every: 1 / (perSecond * share) };
}

function applyPractices(kind: TypicalKind, { practices = [] }: Team, defaults: Defaults): Partial<WrittenDisruption> {
  const preset = (practice: Practice, field: string) =>
    [`practice.${practice}.${field}`, `practice.${practice}.${field}`] as const;
  // Outages of a dependency, the network or the storage end when their operator has fixed them, whoever is on call here.
  const isOwn = kind === "release" || kind === "configuration" || kind === "overload";
  const effects: Partial<WrittenDisruption> = {};
  if (isOwn && practices.includes("on-call")) effects.found = defaults.law(...preset("on-call", "found"));
  if (kind === "overload" && practices.includes("overload-protection")) {
    effects.stops = defaults.share(...preset("overload-protection", "stops"));
    effects.mended = defaults.law(...preset("overload-protection", "mended"));
  }
  if (kind === "dependency" && practices.includes("dependency-fallbacks"))
    effects.stops = defaults.share(...preset("dependency-fallbacks", "stops"));
  return effects;
}
