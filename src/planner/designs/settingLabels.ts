import { FAILURE_DOMAIN_KINDS, type FailureDomainKind } from "../../cluster/failureDomains/failureDomainSpec.js";
import { REPLICAS } from "../../cluster/siteRecovery/replicaKind.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../input/units/timeConstants.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import {
  type DesignFeature,
  isPlacement,
  PREPARED_PLACES,
  type PreparedPlace,
  REPLICATION_MODES,
  type TimedFeatureKind,
} from "./choices/designFeature.js";

/*
 * The label of a design feature identifies it: candidate ids are made from it, saved plans store it, and
 * `needs.today.settings` refers to it. So labels keep their released wording, and display text has its own.
 */

/** The units of a duration in a label, each with the duration from which the next one is used. */
const LABEL_UNITS = [
  { symbol: "ms", seconds: 1e-3, below: 0.9995 },
  { symbol: "s", seconds: 1, below: 59.98 },
  { symbol: "min", seconds: MINUTE, below: 59.98 * MINUTE },
  { symbol: "h", seconds: HOUR, below: 99.95 * HOUR },
  { symbol: "d", seconds: DAY, below: YEAR },
  { symbol: "y", seconds: YEAR, below: Number.POSITIVE_INFINITY },
] as const;

function roundForLabel(seconds: number): { readonly label: string; readonly seconds: number } {
  const unit = LABEL_UNITS.find(({ below }) => seconds < below)!;
  const count = Number((seconds / unit.seconds).toPrecision(3));
  return { label: `${count} ${unit.symbol}`, seconds: count * unit.seconds };
}

/** Formats a positive duration for the label of a design feature: "6 h". Unlike display text, this never changes. */
export const formatDurationForLabel = (seconds: number): string => roundForLabel(seconds).label;

interface Wording {
  readonly label: string;
  /** The display text, if it differs from the label. */
  readonly text?: string;
  /** The article that the display text takes within a sentence. */
  readonly article?: "a" | "an";
}

const REPLICATION_WORDINGS = {
  sync: { label: "synchronous copy", text: "sync replica", article: "a" },
  "semi-sync": { label: "semi-synchronous copy", text: "semi-sync replica", article: "a" },
  async: { label: "copy that lags", text: "async replica", article: "an" },
} as const;

/** `{}` stands for the duration. */
const TIMED_WORDINGS: Readonly<Record<TimedFeatureKind, Wording>> = {
  backupInterval: { label: "a backup every {}", text: "backups every {}" },
  copyInterval: { label: "a copy of the backup every {}", text: "backup copies every {}" },
  snapshots: { label: "a snapshot every {}", text: "snapshots every {}" },
  logShipping: { label: "logs shipped every {}", text: "log shipping every {}" },
  backupRetention: { label: "backups kept {}" },
  immutableCopy: { label: "an immutable copy kept {}", text: "immutable copy kept {}", article: "an" },
  fastDeclaration: {
    label: "declared within {} by a written rule",
    text: "runbook to declare a disaster in {}",
    article: "a",
  },
};

const STRATEGY_WORDS = {
  restore: "restore",
  "pilot-light": "pilot light",
  "warm-standby": "warm standby",
  "hot-standby": "hot standby",
} as const;

const PLACE_WORDS: Readonly<Record<PreparedPlace, string>> = {
  cloud: "in a cloud",
  "second-site": "at a second site",
  region: "in a second region",
  zone: "in a second zone",
};

function getWording(feature: DesignFeature): Wording {
  switch (feature.kind) {
    case "spread": {
      const within = feature.within ? ` of 1 ${feature.within}` : "";
      return { label: `in ${formatCountForLabel(feature.count, feature.domain)}${within}` };
    }
    case "namedDomains":
      return { label: `in ${feature.names.join(" and ")}` };
    case "colocated":
      return { label: `in one ${feature.domain}` };
    case "replication":
      return REPLICATION_WORDINGS[feature.mode];
    case "witness":
      return { label: "a witness", text: "witness", article: "a" };
    case "thirdSiteWitness":
      return { label: "a vote at a third site", text: "witness at a third site", article: "a" };
    case "fencing":
      return { label: "fencing" };
    case "storageOnNodes":
      return { label: "storage on the nodes" };
    case "diskReplica":
      return { label: REPLICAS.disk.name };
    case "offsiteBackup":
      return { label: "the backup at another place", text: "off-site backup", article: "an" };
    case "recovery":
      return { label: `${STRATEGY_WORDS[feature.strategy]} ${PLACE_WORDS[feature.place]}`, article: "a" };
    case "restartInPlace": {
      const modes = feature.failureModes.join(" and ");
      return {
        label: `${modes} restarted in place`,
        text: `restart in place for ${modes.replace(/\bos\b/, "OS")} failures`,
      };
    }
    case "platform":
      return { label: `on ${feature.platform}`, text: `on ${formatPlatformName(feature.platform)}` };
    case "shortTimeouts":
      return {
        label: `short timeouts of ${feature.platform}`,
        text: `shorter ${formatPlatformName(feature.platform)} timeouts`,
      };
    case "prices":
      return { label: `${feature.list} prices` };
    case "spares":
      return { label: formatCountForLabel(feature.count, "spare") };
    case "failoverDrills":
      return feature.perYear === 1
        ? { label: "a drill a year", text: "yearly failover drill", article: "a" }
        : { label: `${feature.perYear} drills a year`, text: `${feature.perYear} failover drills a year` };
    case "noCheckpoints":
      return { label: "no checkpoints" };
    case "checkpoints": {
      const parsed = parseDuration(feature.every);
      const every = "value" in parsed ? formatDuration(parsed.value) : feature.every;
      return { label: `a checkpoint every ${feature.every}`, text: `checkpoints every ${every}` };
    }
    case "unknown":
      return feature;
    default: {
      const { label, text = label, ...rest } = TIMED_WORDINGS[feature.kind];
      // The display text has the precision of the label, so that a saved plan reads the same.
      const time = roundForLabel(feature.seconds);
      return {
        ...rest,
        label: label.replace("{}", time.label),
        text: text.replace("{}", formatDuration(time.seconds)),
      };
    }
  }
}

const formatCountForLabel = (count: number, noun: string): string => `${count || "no"} ${noun}${count > 1 ? "s" : ""}`;

/** Returns the released label of a feature: "copy that lags". */
const formatFeatureLabel = (feature: DesignFeature): string => getWording(feature).label;

/** Returns the `settings` of a candidate with these features: "in 2 zones, copy that lags"; null if there are none. */
export const formatSettingsLabel = (features: readonly DesignFeature[]): string | null =>
  features.map(formatFeatureLabel).join(", ") || null;

/** Names a feature for a table or a list: "async replica", "in 2 racks". */
export function formatFeature(feature: DesignFeature): string {
  const { label, text = label } = getWording(feature);
  return text;
}

/** Names a feature as the object of "with" or "without": "an async replica", "nodes in 2 racks". */
export function describeFeature(feature: DesignFeature): string {
  if (feature.kind === "platform") return formatPlatformName(feature.platform);
  const prefix = isPlacement(feature) ? "nodes" : getWording(feature).article;
  return prefix ? `${prefix} ${formatFeature(feature)}` : formatFeature(feature);
}

/** Returns the features that `others` lacks. Features that a reader cannot tell apart count as equal. */
export function subtractFeatures(
  features: readonly DesignFeature[],
  others: readonly DesignFeature[],
): DesignFeature[] {
  const names = others.map(formatFeature);
  return features.filter((feature) => !names.includes(formatFeature(feature)));
}

/** Returns the features of a candidate. One from a result or a saved plan has only their labels, which this parses. */
export const getFeatures = (candidate: {
  readonly settings: string | null;
  readonly features?: readonly DesignFeature[];
}): readonly DesignFeature[] => candidate.features ?? candidate.settings?.split(", ").map(parseFeatureLabel) ?? [];

/** The features whose label has no variable part. */
const FIXED_FEATURES: readonly DesignFeature[] = [
  ...(
    [
      "witness",
      "thirdSiteWitness",
      "fencing",
      "offsiteBackup",
      "diskReplica",
      "noCheckpoints",
      "storageOnNodes",
    ] as const
  ).map((kind) => ({ kind })),
  ...REPLICATION_MODES.map((mode) => ({ kind: "replication" as const, mode })),
  ...FAILURE_DOMAIN_KINDS.map((domain) => ({ kind: "colocated" as const, domain })),
  ...(Object.keys(STRATEGY_WORDS) as (keyof typeof STRATEGY_WORDS)[]).flatMap((strategy) =>
    PREPARED_PLACES.map((place) => ({ kind: "recovery" as const, strategy, place })),
  ),
  { kind: "spares", count: 0 },
  { kind: "failoverDrills", perYear: 1 },
];

type LabelParser = readonly [pattern: RegExp, parse: (...groups: string[]) => DesignFeature | undefined];

const DOMAIN_KIND = `(${FAILURE_DOMAIN_KINDS.join("|")})`;

const LABEL_PARSERS: readonly LabelParser[] = [
  [
    new RegExp(`^in (\\d+) ${DOMAIN_KIND}s?(?: of 1 ${DOMAIN_KIND})?$`),
    (count, domain, within) => ({
      kind: "spread",
      count: Number(count),
      domain: domain as FailureDomainKind,
      ...(within && { within: within as FailureDomainKind }),
    }),
  ],
  [/^(.+) restarted in place$/, (modes) => ({ kind: "restartInPlace", failureModes: modes.split(" and ") })],
  [/^in (.+)$/, (names) => ({ kind: "namedDomains", names: names.split(" and ") })],
  [/^on (.+)$/, (platform) => ({ kind: "platform", platform })],
  [/^short timeouts of (.+)$/, (platform) => ({ kind: "shortTimeouts", platform })],
  [/^(.+) prices$/, (list) => ({ kind: "prices", list })],
  [/^(\d+) spares?$/, (count) => ({ kind: "spares", count: Number(count) })],
  [/^(\d+) drills a year$/, (count) => ({ kind: "failoverDrills", perYear: Number(count) })],
  [/^a checkpoint every (.+)$/, (every) => ({ kind: "checkpoints", every })],
  ...Object.entries(TIMED_WORDINGS).map(
    ([kind, { label }]): LabelParser => [
      new RegExp(`^${label.replace("{}", "(.+)")}$`),
      (time) => {
        const parsed = parseDuration(time);
        return "value" in parsed ? { kind: kind as TimedFeatureKind, seconds: parsed.value } : undefined;
      },
    ],
  ),
];

function parseFeatureLabel(label: string): DesignFeature {
  const fixed = FIXED_FEATURES.find((feature) => formatFeatureLabel(feature) === label);
  const [pattern, parse] = LABEL_PARSERS.find(([pattern]) => pattern.test(label)) ?? [];
  return fixed ?? parse?.(...pattern!.exec(label)!.slice(1)) ?? { kind: "unknown", label };
}

const REPAIR_CONTRACT_NAMES: ReadonlyMap<string, string> = new Map([
  ["next-business-day", "next-business-day hardware support"],
  ["four-hour", "4-hour hardware support"],
  ["spare-on-shelf", "spare server on site"],
  ["cloud-replace", "cloud instances"],
]);

/** Names a repair contract for display: "4-hour hardware support". */
export const formatRepairContract = (name: string): string => REPAIR_CONTRACT_NAMES.get(name) ?? `${name} repair`;

/** Names a repair contract as the object of "with": "a spare server on site". */
export const describeRepairContract = (name: string): string =>
  `${name === "spare-on-shelf" ? "a " : ""}${formatRepairContract(name)}`;
