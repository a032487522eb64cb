import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { ConfigFinding } from "../../model/importedService.js";
import { createFinding, daemonRejectsConfigFinding, noFailoverFinding } from "../../rules/findings.js";
import { checkVoterCount } from "../../rules/redundancy.js";
import type { ComposeContainer } from "./containers.js";
import { type ComposeReplicaGroup, hasUnsharedData } from "./replicaGroups.js";

type MaybeFinding = ConfigFinding | false | undefined;

/**
 * Lists the findings for a container group, on one host or in a swarm. On one host, more voters or a failover would
 * change no metric.
 */
export function listComposeFindings(group: ComposeReplicaGroup, isSwarm: boolean): ConfigFinding[] {
  const { name, members, role, replicas, hasPromoter } = group;
  const [{ at, software }] = members;
  const votes =
    role === "sentinels" || (role === "voters" && (isSwarm || replicas.value > 1) && !software.name.includes("kafka"));
  const hostFindings = flattenAndDropFalsy<ConfigFinding>(
    votes && checkVoterCount(replicas.value, at, name, "member"),
    role === "standbys" &&
      !hasPromoter &&
      noFailoverFinding(
        at,
        `Nothing in these files promotes a replica of ${name} when the primary fails.`,
        `Add a failover manager${/postgres/.test(software.name) ? ", such as Patroni" : software.isCache ? ", such as Sentinel" : ""}.`,
      ),
  );
  return flattenAndDropFalsy<ConfigFinding>(
    hostFindings.map((finding) => (isSwarm ? finding : { ...finding, effect: undefined })),
    hasUnsharedData(group) &&
      createFinding("no-automatic-failover", {
        severity: software.isCache ? "warning" : "error",
        at: replicas.at ?? at,
        text: `${name} runs ${replicas.value} containers, but nothing in these files replicates data between them. Each has its own data, and clients reach any of them.`,
        change: "Run one replica, or set up replication with automatic failover.",
      }),
    checkRestartPolicy(group, isSwarm),
    !isSwarm && checkRestartOnFailure(group),
    ...members.flatMap((container) => [
      checkRestartCondition(container, isSwarm),
      isSwarm ? checkLocalVolume(container) : checkReplicaConflicts(container),
    ]),
    checkPersistence(members[0]),
    isSwarm && checkMaxAttempts(members[0]),
  );
}

/**
 * Whether a container is restarted after a crash. A swarm restarts by default and ignores `restart`. Compose restarts
 * only if configured to, and `restart_policy` replaces `restart` even if it has no condition.
 * Source: docker/compose, getRestartPolicy.
 */
export function hasContainerRestartPolicy({ get }: ComposeContainer, isSwarm: boolean): boolean {
  const policy = get("deploy", "restart_policy");
  if (isSwarm || policy.exists) return !/^(none|no)$/.test(policy.get("condition").text ?? (isSwarm ? "any" : "none"));
  const { text } = get("restart");
  return text === undefined ? get("extends", "file").exists : !/^(no|false|)$/.test(text);
}

/** Returns the setting that decides whether Compose restarts a container. */
const findRestartSetting = ({ get }: ComposeContainer): YamlConfigNode =>
  get("deploy", "restart_policy").exists ? get("deploy", "restart_policy", "condition") : get("restart");

function checkRestartOnFailure({ name, members: [first] }: ComposeReplicaGroup): MaybeFinding {
  const { key, text = "", at } = findRestartSetting(first);
  return (
    text.startsWith("on-failure") &&
    createFinding("restart-only-on-failure", {
      at,
      text: `With on-failure, ${name} is restarted only if it exits with an error. After a reboot or a restart of Docker, it can stay down until an operator starts it.`,
      change: key === "restart" ? "Set `restart: unless-stopped`." : "Set `condition: any`.",
    })
  );
}

const checkRestartPolicy = ({ name, members: [first] }: ComposeReplicaGroup, isSwarm: boolean): MaybeFinding =>
  !hasContainerRestartPolicy(first, isSwarm) &&
  createFinding("no-restart", {
    at: findRestartSetting(first).at,
    text: `After a crash or a host reboot, ${name} stays down until an operator starts it.`,
    change: first.get("deploy", "restart_policy").exists ? "Set `condition: any`." : "Set `restart: unless-stopped`.",
    effect: { metric: "downtime", fixed: { fields: { "node.failures.application": {} } } },
  });

function checkRestartCondition({ name, get }: ComposeContainer, isSwarm: boolean): MaybeFinding {
  const { text = "any", at } = get("deploy", "restart_policy", "condition");
  if (/^(none|on-failure|any)$|\$/.test(text)) return false;
  const finding = daemonRejectsConfigFinding(
    at,
    `Docker Swarm rejects the restart condition of ${name}. It accepts only none, on-failure and any.`,
    "Set `condition: any`.",
  );
  return isSwarm ? finding : { ...finding, code: "not-for-a-swarm", severity: "note", isFatal: false };
}

function checkReplicaConflicts({ name, get, replicas }: ComposeContainer): MaybeFinding {
  if (replicas.value < 2) return false;
  const subject = `The ${replicas.value} replicas of ${name}`;
  if (get("container_name").exists)
    return daemonRejectsConfigFinding(
      get("container_name").at,
      `${subject} cannot share one container_name.`,
      "Remove `container_name`.",
    );
  const port = get("ports").entries.find((tree) => /(^|:)[1-9]\d*:\d+(\/\w+)?$/.test(tree.text ?? ""));
  return (
    port &&
    createFinding("port-taken", {
      at: port.at,
      text: `${subject} publish the same host port. Outside a swarm, only one of them can start.`,
    })
  );
}

/** Finds the placement constraint that pins a container to a node, as matched by `pattern`. */
export const findSwarmPlacementConstraint = ({ get }: ComposeContainer, pattern = /node\.(hostname|id)\s*==/) =>
  get("deploy", "placement", "constraints").items.find(({ text = "" }) => pattern.test(text));

const checkLocalVolume = (container: ComposeContainer): MaybeFinding =>
  container.software.hasData &&
  container.get("deploy", "mode").text !== "global" &&
  !findSwarmPlacementConstraint(container, /node\.((hostname|id|labels\S*)\s*==|role\s*==\s*manager)/) &&
  container.localVolume &&
  createFinding("volume-stays-behind", {
    at: container.localVolume.at,
    text: `${container.name} uses a local volume. If it is rescheduled to another node, it starts with an empty volume.`,
  });

const checkPersistence = ({ name, at, get, software }: ComposeContainer): MaybeFinding =>
  software.hasData &&
  !software.isCache &&
  !firstExistingConfigNode(get("volumes"), get("volumes_from"), get("extends"), get("entrypoint")).exists &&
  createFinding("data-not-kept", {
    at,
    text: `${name} mounts no volume, so it starts without its data when the container is recreated.`,
    change: "Mount a named volume.",
  });

function checkMaxAttempts({ name, get }: ComposeContainer): MaybeFinding {
  const attempts = get("deploy", "restart_policy", "max_attempts");
  return (
    Number(attempts.text) > 0 &&
    createFinding("restarts-end", {
      at: attempts.at,
      text: `After max_attempts restarts, ${name} stays down, even if it failed only because a dependency was unavailable.`,
    })
  );
}
