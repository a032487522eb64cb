import type { FailureDomainKind } from "../../../cluster/failureDomains/failureDomainSpec.js";
import type { RecoveryStrategy } from "../../../cluster/siteRecovery/recoveryStrategy.js";

/** The replication modes that a plan chooses from, safest first. */
export const REPLICATION_MODES = ["sync", "semi-sync", "async"] as const;

/** The places of recovery that a plan prepares. A cluster in a cloud recovers in another region or zone. */
export const PREPARED_PLACES = ["cloud", "second-site", "region", "zone"] as const;
export type PreparedPlace = (typeof PREPARED_PLACES)[number];

/** One thing that a plan has chosen for a design, besides its architecture, size and repair contract. */
export type DesignFeature =
  /** The nodes are in `count` equivalent failure domains, which may all be `within` one larger domain. */
  | {
      readonly kind: "spread";
      readonly count: number;
      readonly domain: FailureDomainKind;
      readonly within?: FailureDomainKind;
    }
  /** The nodes are in these of the scenario's failure domains. */
  | { readonly kind: "namedDomains"; readonly names: readonly string[] }
  /** The nodes are not spread out. It is stated only to contrast a design with one whose nodes are. */
  | { readonly kind: "colocated"; readonly domain: FailureDomainKind }
  | { readonly kind: "replication"; readonly mode: (typeof REPLICATION_MODES)[number] }
  | {
      readonly kind:
        | "witness"
        | "thirdSiteWitness"
        | "fencing"
        | "offsiteBackup"
        | "diskReplica"
        | "noCheckpoints"
        | "storageOnNodes";
    }
  /** How and where the design is recovered after the loss of its site. */
  | {
      readonly kind: "recovery";
      readonly strategy: Exclude<RecoveryStrategy, "none">;
      readonly place: PreparedPlace;
    }
  | { readonly kind: "restartInPlace"; readonly failureModes: readonly string[] }
  | { readonly kind: "platform" | "shortTimeouts"; readonly platform: string }
  | { readonly kind: "prices"; readonly list: string }
  | { readonly kind: "spares"; readonly count: number }
  | { readonly kind: "failoverDrills"; readonly perYear: number }
  /** `every` is in the notation of a scenario, because the label repeats the user's spelling. */
  | { readonly kind: "checkpoints"; readonly every: string }
  | { readonly kind: TimedFeatureKind; readonly seconds: number }
  /** A label in a saved plan that this version does not know. */
  | { readonly kind: "unknown"; readonly label: string };

/** The features that consist of one duration: an interval, a retention or a delay. */
export type TimedFeatureKind =
  | "backupInterval"
  | "copyInterval"
  | "snapshots"
  | "logShipping"
  | "backupRetention"
  | "immutableCopy"
  | "fastDeclaration";

/** Whether a feature says where the nodes are. */
export const isPlacement = ({ kind }: DesignFeature): boolean =>
  kind === "spread" || kind === "namedDomains" || kind === "colocated";

/** Whether a feature protects backups against ransomware and silent corruption. */
export const isBackupProtection = ({ kind }: DesignFeature): boolean =>
  kind === "backupRetention" || kind === "immutableCopy";

/** Whether a feature is a recovery strategy. */
export const isRecovery = (feature: DesignFeature): feature is Extract<DesignFeature, { kind: "recovery" }> =>
  feature.kind === "recovery";
