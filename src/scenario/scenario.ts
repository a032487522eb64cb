import type { Warning } from "../cluster/section.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Dependencies } from "../cluster/stack/dependencies.js";
import type { Problem } from "../input/diagnostics/problem.js";
import type { Assumption } from "../input/presets/assumption.js";
import type { Grade, PricedPer } from "../input/presets/presets.js";
import type { Law } from "../kernel/distributions/law.js";
import type { Objectives } from "../objectives/asked.js";
import type { FaultKind } from "../platforms/protocol.js";
import type { Platform } from "../platforms/registry.js";
import type { Absence } from "../platforms/shared/incident/absences.js";
import type { SettingChange } from "../platforms/shared/settings/settingsInForce.js";
import type { ClientDefault } from "../platforms/shared/settings/warnings.js";
import type { ExperimentAsked } from "./drill/experiment.js";
import type { Threshold } from "./drill/threshold.js";
import type { Environment } from "./environment/environment.js";
import type { Expectation } from "./prices/expectation.js";
import type { DowntimeCost } from "./prices/growingCost.js";
import type { Needs } from "./prices/needsSchema.js";
import type { SlaCredit } from "./prices/slaCredit.js";
import type { Slo } from "./slo.js";

/** A scenario ready to run: units resolved (seconds, shares of one), every default filled and listed. */
export interface Scenario {
  readonly title: string;
  readonly description?: string | undefined;
  /** Name of the design; whether it exists is the registry's to say. */
  readonly architecture: string;
  readonly spec: ClusterSpec;
  /** What surrounds it. The part that is modeled is in `spec` as well. */
  readonly environment: Environment;
  readonly seed: string;
  /** Values and names in its text or flags that were accepted but may not mean what their author meant. */
  readonly inputWarnings?: readonly Problem[] | undefined;
  /** Length of the mission, in seconds. */
  readonly horizon: number;
  /** Seconds at the start that long-run figures leave out; undefined = the study's own rule. */
  readonly warmup?: number | undefined;
  readonly objectives: Objectives;
  /** The SLO to assess; undefined if there is none. */
  readonly slo?: Slo | undefined;
  readonly downtimeCost?: DowntimeCost | undefined;
  /** What customers are paid back; undefined: nothing. */
  readonly slaCredit?: SlaCredit | undefined;
  readonly state: "stateless" | "stateful";
  /** The repair contract in force; undefined when the scenario gives its own repairs. */
  readonly contract?: Contract | undefined;
  readonly prices: PriceList;
  /** Hours a year of people beyond those that the design takes. */
  readonly staffHours?: number | undefined;
  /** What a plan is asked for. */
  readonly needs?: Needs | undefined;
  /** The fault that is played; such a scenario may do without a design. */
  readonly drill?: Drill | undefined;
  /** The software that detects and takes over; undefined: the laws of the failure modes alone. */
  readonly platform?: PlatformInForce | undefined;
  /** The faults that are played on the cluster itself. */
  readonly experiment?: ExperimentAsked | undefined;
  /** Services that depend on one another, instead of a cluster; what is said of one then means nothing. */
  readonly stack?: StackSpec | undefined;
  readonly expect: readonly Expectation[];
  /** Every default that was used. */
  readonly assumptions: readonly Assumption[];
  /** What is said for all failures, and whether any goes by it, or each has its own. */
  readonly general: Readonly<Partial<Record<"detection" | "repair", boolean>>>;
}

/** Services that depend on one another, every default filled. */
export interface StackSpec extends Dependencies {
  /** By number, in the order they are written. */
  readonly members: readonly Member[];
  /** Defaults used for services that others run; each cluster has its own. */
  readonly assumptions: readonly Assumption[];
}

export interface Member {
  readonly name: string;
  /** What may fail of the service itself; null: it is only what it depends on. */
  readonly own: OwnCluster | External | null;
}

/** A cluster, as if it stood alone in a scenario. */
interface OwnCluster {
  readonly kind: "cluster";
  readonly scenario: Scenario;
  /** Its failure domains are those of the stack: what has the same name elsewhere in it fails with them. */
  readonly sharesSites: boolean;
}

/** A service that others run, of which only this is known. */
export interface External {
  readonly kind: "external";
  /** Share of time, in [0, 1). */
  readonly unavailability: number;
  readonly outage: Law;
  /** True if it stands for the outages of the environment, and not for a service of the scenario. */
  readonly isEnvironment?: boolean;
}

/** One fault that strikes the leading or serving node of one platform, many times over, while other members may be away. */
export interface Drill {
  readonly platform: Platform;
  readonly fault: FaultKind;
  /** Seconds until a fault that passes ends; undefined: never. */
  readonly lasts: number | undefined;
  /** Members that are away meanwhile, and their names. */
  readonly absences: readonly (Absence & { readonly target: string })[];
  /** The platform's own as it works with them, complete: seconds and counts. */
  readonly settings: object;
  /** Those that it does not use as they were given. */
  readonly changes: readonly SettingChange[];
  /** Given settings without effect on this fault, and assumed configuration that decides the result. */
  readonly warnings: readonly Warning[];
  /** The defaults of the other client settings that were given, to find those that make no difference. */
  readonly clientDefaults: readonly ClientDefault[];
  readonly trials: number;
  readonly thresholds: readonly Threshold[];
  /** The scenario names no design, so that nothing else can be asked of it. */
  readonly alone: boolean;
  /** The settings that nobody gave. */
  readonly assumptions: readonly Assumption[];
}

/** A platform that a design runs on. */
export interface PlatformInForce {
  readonly name: Platform;
  /** The platform's own as it works with them, complete: seconds and counts. */
  readonly settings: object;
  /** Those that it does not use as they were given. */
  readonly changes: readonly SettingChange[];
  /** Given client settings that have no effect on any fault of the scenario. */
  readonly warnings?: readonly Warning[];
  /** What a failure mode is to the platform; what is not here it knows nothing of. */
  readonly faults: Readonly<Record<string, FaultKind>>;
  /** The settings that nobody gave. */
  readonly assumptions: readonly Assumption[];
  /** What of the scenario its laws replaced and what not, once they have. */
  readonly notes?: readonly string[] | undefined;
}

/** An outage on a platform is over when the service serves again, or when its clients are served again. */
export type RtoAt = Objectives["rtoAt"];

export interface Contract {
  readonly name: string;
  readonly price: Price;
  /** Does it cost more for a dearer server? */
  readonly risesWithServer: boolean;
}

export interface PriceList {
  readonly name: string;
  readonly currency: string;
  /** By name: server, power, loadBalancer… */
  readonly items: Readonly<Record<string, Price>>;
}

export interface Price {
  /** Money, money a year, or (for `writtenOff`) seconds, as `unit` says. */
  readonly amount: number;
  readonly unit: "money" | "money/year" | "seconds";
  readonly per: PricedPer;
  readonly grade: Grade | "given";
  readonly source: string;
}
