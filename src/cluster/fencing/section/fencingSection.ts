import { nearest } from "../../../input/diagnostics/nearest.js";
import { type Finding, quote } from "../../../input/diagnostics/problem.js";
import { lawOf } from "../../../input/distributions/law.js";
import type { Defaults } from "../../../input/presets/defaults.js";
import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import type { WrittenNetwork } from "../../network/section/networkSchema.js";
import type { WrittenQuorum } from "../../quorum/section/quorumSchema.js";
import { type Ground, section } from "../../section.js";
import type { FencingSpec, WatchdogSpec } from "../fencingSpec.js";
import { fencing as schema, type WrittenFencing } from "./fencingSchema.js";

type Whole = { readonly fencing?: FencingSpec | undefined };

/** The `fencing:` section of a scenario, which says how the cluster makes sure that a lost node is off. */
export const fencing = section({
  schema,
  reads: ["node", "nodeClasses", "quorum", "network"],
  spec: ({ fencing: written }: FencingDocument, ground) => fencingOf(written, ground),
  findings: (document: FencingDocument, { modes }) => [
    ...failsWithFindings(document, modes),
    ...watchdogFindings(document),
  ],
  delays: ({ fencing: asked }: Whole) => (asked ? [asked.reboot, ...(asked.success < 1 ? [asked.confirm] : [])] : []),
});

/** The scenario fields that fencing validation reads. */
export interface FencingDocument {
  readonly fencing?: WrittenFencing | undefined;
  readonly quorum?: WrittenQuorum | undefined;
  readonly network?: WrittenNetwork | undefined;
}

function failsWithFindings({ fencing }: FencingDocument, named: readonly string[]): Finding[] {
  return (fencing?.failsWith ?? []).flatMap((name, i): Finding[] => {
    if (named.includes(name) || name === "commonCause") return [];
    const message = `no failure mode is called ${quote(name)}; there are ${named.join(", ")}`;
    return [{ path: ["fencing", "failsWith", i], message, suggestion: nearest(name, named) }];
  });
}

/** The keys that apply only to a fence device, not to a watchdog. */
const OF_A_SHOT = ["delay", "delayIfServing", "action", "success", "attempts", "failsWith"] as const;

/**
 * Checks that a watchdog can act, which needs a quorum that can be lost, and that the others wait longer than its
 * timeout.
 */
function watchdogFindings({ fencing, quorum, network }: FencingDocument): Finding[] {
  if (fencing === undefined) return [];
  const { watchdog, watchdogWait } = fencing;
  const found: Finding[] = [];
  const refuse = (key: string, message: string, suggestion?: string): void => {
    found.push({ path: ["fencing", key], message, at: "key", suggestion });
  };
  if (watchdog === undefined) {
    if (watchdogWait !== undefined) refuse("watchdogWait", "means nothing without it", "watchdog: 5s");
    return found;
  }
  for (const key of OF_A_SHOT) {
    if (fencing[key] === undefined) continue;
    refuse(key, "means nothing beside watchdog, which fences without a shot; leave one of them out");
  }
  const votes = network?.racks?.some((rack) => rack.votes !== undefined) ?? false;
  const block = typeof quorum === "string" ? { policy: quorum } : quorum;
  const policy = block ? (block.policy ?? "majority") : votes ? "majority" : "none";
  const ignores = typeof quorum === "object" && quorum.noQuorumPolicy === "ignore";
  if (policy === "none" || ignores)
    refuse("watchdog", "never acts where no node can be without quorum", "quorum: majority");
  if (typeof quorum === "object" && quorum.twoNode)
    refuse("watchdog", "never acts with twoNode, where either node has quorum alone", "quorum.device: ffsplit");
  if (typeof watchdog === "number" && typeof watchdogWait === "number" && watchdogWait <= watchdog)
    refuse("watchdogWait", "must be longer than the watchdog takes to act", `${2 * watchdog}s`);
  return found;
}

/** Builds the fencing spec of a validated scenario, or returns undefined if it has no fencing. */
function fencingOf(fencing: WrittenFencing | undefined, { defaults, manual }: Ground): FencingSpec | undefined {
  if (fencing === undefined) return undefined;
  if (fencing.watchdog !== undefined) return selfFencing(fencing, defaults, manual);
  const law = (field: "delay" | "action" | "reboot"): Law => lawOf(fencing[field] ?? defaults.law(`fencing.${field}`));
  const delay = law("delay");
  return {
    delay,
    delayIfServing: fencing.delayIfServing === undefined ? delay : lawOf(fencing.delayIfServing),
    action: law("action"),
    success: fencing.success ?? defaults.share("fencing.success"),
    attempts: fencing.attempts ?? defaults.count("fencing.attempts"),
    confirm: fencing.confirm === undefined ? manual() : lawOf(fencing.confirm),
    reboot: law("reboot"),
    failsWith: fencing.failsWith ?? [],
  };
}

/** Builds the spec for watchdog self-fencing, in which the fence device's settings have no effect. */
function selfFencing(fencing: WrittenFencing, defaults: Defaults, manual: () => Law): FencingSpec {
  const none = lawOf("immediate");
  return {
    delay: none,
    delayIfServing: none,
    action: none,
    success: 1,
    attempts: 1,
    confirm: fencing.confirm === undefined ? manual() : lawOf(fencing.confirm),
    reboot: lawOf(fencing.reboot ?? defaults.law("fencing.reboot")),
    failsWith: [],
    watchdog: watchdogOf(lawOf(fencing.watchdog!), fencing, defaults),
  };
}

function watchdogOf(timeout: Law, { watchdogWait }: WrittenFencing, defaults: Defaults): WatchdogSpec {
  if (watchdogWait !== undefined) return { timeout, wait: lawOf(watchdogWait) };
  const times = defaults.count("fencing.watchdogWait, times the watchdog", "fencing.watchdogWait");
  return { timeout, wait: deterministic({ value: times * timeout.mean }) };
}
