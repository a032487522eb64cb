import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { type FaultKind, isUnresponsiveFault } from "../../platformFailoverModel.js";
import { getPlatform, type PlatformName } from "../../registry.js";
import { type ClientRecoverySpec, INSTANT_CLIENT_RECOVERY } from "../clients/clientRecovery.js";
import type { ClientSettings, WithClientSettings } from "../clients/clientSettings.js";
import { selectClientRecovery } from "../clients/failoverWithClients.js";
import { isDiskFault } from "../incident/diskFaults.js";

/** A platform with its complete settings, and the dotted paths of those that the user gave. */
interface ConfiguredPlatform {
  readonly name: PlatformName;
  readonly settings: object;
  readonly given: readonly string[];
}

/** Code of the warning that a specified setting does not change the result. */
export const NO_EFFECT_WARNING_CODE = "setting-without-effect";

/** Returns a warning for each client setting that the user specified and that has no effect on any of `faults`. */
export function listUnusedClientSettingWarnings(
  { name, settings, given }: ConfiguredPlatform,
  faults: readonly FaultKind[],
): ScenarioWarning[] {
  const { clients = {} } = settings as WithClientSettings;
  return (Object.keys(clients) as (keyof ClientSettings)[]).flatMap((setting) => {
    if (!given.includes(`clients.${setting}`)) return [];
    const reasons = faults.map((fault) =>
      explainUnusedClientSetting(
        setting,
        clients,
        selectClientRecovery(getPlatform(name), settings, fault),
        isUnresponsiveFault(fault),
      ),
    );
    if (reasons.length === 0 || reasons.includes(undefined)) return [];
    const text = `clients.${setting} has no effect on ${faults.join(" or ")}: ${reasons.at(-1)}`;
    return [{ code: NO_EFFECT_WARNING_CODE, text }];
  });
}

/**
 * Returns the defaults of the client settings that the user changed and that apply to `fault`. The value is undefined
 * if there is no default.
 */
export function listOverriddenClientDefaults(
  configured: ConfiguredPlatform,
  defaults: WithClientSettings,
  fault: FaultKind,
): ClientSettingDefault[] {
  const { clients = {} } = configured.settings as WithClientSettings;
  return (Object.keys(clients) as (keyof ClientSettings)[])
    .map((name) => ({ name, value: defaults.clients?.[name] }))
    .filter(({ name, value = 0 }) => value !== clients[name])
    .filter(
      ({ name }) =>
        listUnusedClientSettingWarnings({ ...configured, given: [`clients.${name}`] }, [fault]).length === 0,
    );
}

/** A client setting with its default value. */
export interface ClientSettingDefault {
  readonly name: string;
  readonly value: number | undefined;
}

/**
 * Returns a warning for each specified client setting that cannot change a long-run result, in which both process kills
 * and host losses occur.
 */
export function listLongRunClientSettingWarnings(
  configured: ConfiguredPlatform,
  rtoAt: string | undefined,
): ScenarioWarning[] {
  if (rtoAt !== "server") return listUnusedClientSettingWarnings(configured, ["kill", "hostLoss"]);
  return configured.given
    .filter((path) => path.startsWith("clients."))
    .map((path) => ({
      code: NO_EFFECT_WARNING_CODE,
      text: `${path} has no effect: with rtoAt: server an outage ends before clients reconnect`,
    }));
}

/** Configuration that the model assumes, although a fresh installation lacks it. */
interface Prerequisite {
  /** The setting that controls it. Once the user specifies that, nothing is assumed. */
  readonly setting?: string;
  /** The faults whose outcome depends on it. Default: all. */
  readonly faults?: readonly FaultKind[];
  readonly text: string;
}

const SERVICE_FAULTS: readonly FaultKind[] = ["databaseKill", "databaseFreeze"];

const plainStop = (what: string): Prerequisite => ({
  setting: "switchover",
  faults: ["stop"],
  text: `that ${what}; for an ordered switchover set switchover=true`,
});
const STOPPED_LIKE_A_CRASH = plainStop("the primary is simply shut down, which is detected like a crash");

const PREREQUISITES: Readonly<Partial<Record<PlatformName, readonly Prerequisite[]>>> = {
  akka: [
    {
      setting: "splitBrainResolver",
      text: "that the split brain resolver is enabled; by default Akka downs no node (splitBrainResolver=false)",
    },
  ],
  aurora: [{ text: "an Aurora Replica; without one the instance is recreated, in up to 10 minutes" }],
  "aws-alb": [
    {
      setting: "healthCheckType",
      faults: ["kill", "freeze"],
      text: "health check type ELB; with the default, healthCheckType=EC2, a running instance is never replaced",
    },
  ],
  cloudnativepg: [plainStop("the primary's pod is deleted while clients keep their connections open")],
  haproxy: [{ setting: "check", text: "`check` on the servers; by default HAProxy checks none (check=false)" }],
  kafka: [
    {
      setting: "replicationFactor",
      text: "replicated topics; with Kafka's default, replicationFactor=1, no partition fails over",
    },
  ],
  keepalived: [
    {
      setting: "trackScript",
      faults: SERVICE_FAULTS,
      text: "a track_script; by default keepalived does not watch the service (trackScript=false)",
    },
  ],
  kubernetes: [
    {
      setting: "livenessProbe",
      faults: ["freeze"],
      text: "a liveness probe; by default a container has none and stays frozen (livenessProbe=false)",
    },
  ],
  nats: [{ setting: "replicas", text: "a stream with 3 replicas; by default it has one and does not fail over" }],
  orchestrator: [
    {
      setting: "recovers",
      text: "that RecoverMasterClusterFilters names the cluster; by default nothing is recovered (recovers=false)",
    },
    STOPPED_LIKE_A_CRASH,
  ],
  pacemaker: [
    {
      setting: "monitor",
      faults: SERVICE_FAULTS,
      text: "a recurring monitor operation; without one nothing is detected",
    },
  ],
  "pg-auto-failover": [STOPPED_LIKE_A_CRASH],
  rabbitmq: [{ setting: "members", text: "a quorum queue; a classic queue, the default, does not fail over" }],
  rds: [{ text: "a Multi-AZ deployment; a Single-AZ instance has no standby" }],
  repmgr: [
    { setting: "failover", text: "failover=automatic; with repmgr's default, failover=manual, no standby is promoted" },
    {
      setting: "connectTimeout",
      faults: ["hostLoss", "freeze", "partition", "linkDown"],
      text: "connect_timeout=2 in conninfo; without it a silent primary is detected minutes later or never (connectTimeout=0s)",
    },
    STOPPED_LIKE_A_CRASH,
  ],
  sentinel: [STOPPED_LIKE_A_CRASH],
  "sql-server": [
    { setting: "commit", text: "synchronous commit with automatic failover; otherwise a person has to fail over" },
  ],
};

/** Returns a warning for each piece of non-default configuration that the result of a fault assumes. */
export function listAssumedConfigWarnings(
  { name, settings, given }: ConfiguredPlatform,
  fault: FaultKind,
): ScenarioWarning[] {
  const effective = (isDiskFault(fault) && getPlatform(name).disk?.(settings)[fault].as) || fault;
  return (PREREQUISITES[name] ?? [])
    .filter(({ setting = "", faults = [effective] }) => !given.includes(setting) && faults.includes(effective))
    .map(({ text }) => ({ code: "assumed-configuration", text: `assumes ${text}` }));
}

/**
 * Explains why a client setting cannot change the outcome of a fault, or returns undefined if it can. `recovery` is
 * what the platform built from `settings` for that fault, and `isSilent` is whether the failed node stops responding.
 */
function explainUnusedClientSetting(
  name: keyof ClientSettings,
  settings: ClientSettings,
  recovery: ClientRecoverySpec,
  isSilent: boolean,
): string | undefined {
  const { retry = 0, checkEvery = 0 } = settings;
  if (recovery === INSTANT_CLIENT_RECOVERY) return "no client is connected to the node that fails";
  if (name === "ttl" || name === "refresh" || name === "checkEvery") return undefined;
  if (name === "checksPassed")
    return checkEvery > 0 ? undefined : "there are no checks to pass; set clients.checkEvery";
  const isRetry = name === "retry" || name === "retryMost" || name === "jitter";
  if (!isRetry && !isSilent) return "requests fail at once, so no client waits for a timeout";
  if (name === "attached" || name === "connect") {
    if (!recovery.held) return "clients give up a silent node at once; set clients.silenceTo";
  }
  if (!isRetry && name !== "connect") return undefined;
  if (name !== "retry" && retry === 0) return "clients do not retry; set clients.retry";
  const waitsForever = recovery.held && !recovery.held.silence && (name === "connect" || recovery.held.share === 1);
  return waitsForever ? "clients never give up their connection; set clients.silenceTo" : undefined;
}
