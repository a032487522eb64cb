import type { SourceLocation } from "../../input/configFiles/configFileText.js";

/** The guesses that can add an edge. `inference/heuristics/registry.ts` says what each assumes. */
export type HeuristicId = "proxy-routes" | "front-end-calls" | "own-store" | "sole-store" | "neighbors" | "sole-target";

/** How requests are sent to a service. A `port` is one of its host, and a `proxy` has the route in its own configuration. */
type RouteKind = "ingress" | "loadBalancer" | "nodePort" | "port" | "proxy" | "publicAddress";

/** What shows an edge or an entry point. */
export type EvidenceBasis =
  /** An environment variable, option or key holds the address. `source` is its ConfigMap, Secret or config file. */
  | { readonly kind: "variable"; readonly name: string; readonly source?: string | undefined }
  /** The caller refers to the target in another way, such as by the Secret `source`, a command or a link. */
  | { readonly kind: "reference"; readonly source?: string | undefined }
  /** A firewall rule or an IAM policy lets the caller use the target. */
  | { readonly kind: "permission" }
  /** The caller waits for the target when it starts. */
  | { readonly kind: "startOrder" }
  /** A tracing system has seen the call. */
  | { readonly kind: "recorded" }
  | { readonly kind: "route"; readonly via: RouteKind }
  | { readonly kind: "mount" }
  /** The target is the caller's host, cluster or platform. */
  | { readonly kind: "runsOn" }
  /** The target is a part of the same data store, such as a shard or its coordinator. */
  | { readonly kind: "member" }
  /** hasim.yaml states it. */
  | { readonly kind: "settings" }
  /** Nothing exposes this entry point, but nothing else calls it either. */
  | { readonly kind: "uncalled"; readonly isStore?: boolean }
  | { readonly kind: "assumed"; readonly heuristic: HeuristicId };

/** Why hasim infers an edge or an entry point. */
export interface ImportEvidence {
  readonly at: SourceLocation;
  readonly basis: EvidenceBasis;
  /** The same in words, only for display: "DB_HOST", "Ingress shop". Never a secret value. */
  readonly origin: string;
}

/** Something that a service uses, but that leads to no service of the system. */
export interface OtherUse {
  readonly at: SourceLocation;
  /**
   * A variable or a cloud product; a ConfigMap or Secret whose keys are not in the files; a proxy's routes or backend that
   * hasim did not find; or a load balancer in front of it that is defined elsewhere.
   */
  readonly kind: "variable" | "product" | "unknownSettings" | "unknownRoutes" | "unknownBackend" | "unknownProxy";
  /** The name of the variable, or the title of the product. */
  readonly name?: string | undefined;
  /** The host, if the variable holds an address outside the system and its private networks, such as a payment provider's. */
  readonly outsideHost?: string | undefined;
  /** Set if the service keeps serving without it, as without a trace collector or a mail server. */
  readonly isSoft?: boolean | undefined;
  /** What it is in words, only for display. */
  readonly origin: string;
}

type WithBasis = Pick<ImportEvidence, "basis">;

export const createVariableEvidence = (name: string, at: SourceLocation): ImportEvidence => ({
  at,
  basis: { kind: "variable", name },
  origin: name,
});

export const createRouteEvidence = (via: RouteKind, at: SourceLocation, origin: string): ImportEvidence => ({
  at,
  basis: { kind: "route", via },
  origin,
});

export const createAssumedEvidence = (heuristic: HeuristicId, at: SourceLocation, reason: string): ImportEvidence => ({
  at,
  basis: { kind: "assumed", heuristic },
  origin: `assumed: ${reason}`,
});

export const createSettingsEvidence = (at: SourceLocation): ImportEvidence => ({
  at,
  basis: { kind: "settings" },
  origin: "set in hasim.yaml",
});

/** Copies only the evidence of an edge, a call or a route. */
export const pickEvidence = ({ at, basis, origin }: ImportEvidence): ImportEvidence => ({ at, basis, origin });

export const isAssumedEvidence = ({ basis }: WithBasis): boolean => basis.kind === "assumed";

export const isSetInSettings = ({ basis }: WithBasis): boolean => basis.kind === "settings";

export const isMount = ({ basis }: WithBasis): boolean => basis.kind === "mount";

export const isRouteVia = ({ basis }: WithBasis, via: RouteKind): boolean =>
  basis.kind === "route" && basis.via === via;

/**
 * Whether an edge is part of how the system is built, or is stated by the user. Any other edge only shows or suggests a
 * call, which the caller may be able to do without.
 */
export const isStructuralEvidence = ({ basis }: WithBasis): boolean =>
  ["route", "mount", "runsOn", "member", "settings"].includes(basis.kind);

/** Whether an edge is assumed only because nothing was seen to use its target. */
export const isGuessOfCaller = ({ basis }: WithBasis): boolean =>
  basis.kind === "assumed" && basis.heuristic !== "own-store";

/** Returns the name of the variable that holds an address, or "" if it is shown in another way. */
export const getVariableName = ({ basis }: WithBasis): string => (basis.kind === "variable" ? basis.name : "");
