import type { Activity, Choice } from "../../kernel/assembly/part.js";
import type { ClusterBench } from "../clusterPart.js";
import type { OriginId } from "../ids.js";
import type { Near } from "../signals.js";
import type { DomainSpec } from "../site/sitesSpec.js";
import type { RecoverySpec } from "./recoverySpec.js";

/** What the sites are waiting for while no recovery is under way. */
export const Wish = { NOTHING: 0, DETECT: 1, DECLARE: 2, FAIL_BACK: 3, COME_BACK: 4, DECLARE_BY_HAND: 5 } as const;

/**
 * The stage when no site recovery is under way. Otherwise step i is running (1 + 2i), an operator is finishing it (2 +
 * 2i), or the service is failing back.
 */
export const NONE = 0;
export const running = (step: number) => 1 + 2 * step;
export const byHand = (step: number) => 2 + 2 * step;
export const stepOf = (stage: number) => (stage - 1) >> 1;

/** The state of the site recovery mechanism, bound to a world. */
export interface Recovery extends ClusterBench {
  readonly spec: RecoverySpec;
  readonly sites: readonly DomainSpec[];
  /** The failure domain index of each of the two sites. */
  readonly domains: readonly number[];
  readonly nears: readonly Near[];
  /** The stage in which the service fails back. */
  readonly movingBack: number;
  readonly failbackOrigin: OriginId;
  /** Single cells: the active site (`charge`), the pending `SiteRecoveryWaitReason` (`wish`) and the recovery stage. */
  readonly charge: Int32Array;
  readonly wish: Int32Array;
  readonly stage: Int32Array;
  readonly waits: readonly (Activity | null)[];
  readonly step: Activity;
  readonly finish: Activity;
  readonly movedBack: Activity;
  readonly works: Choice;
}
