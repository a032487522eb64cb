import { said } from "../../input/format/said.js";
import { either } from "../../input/source/tree.js";
import { doesNotStart, type Finding, noFailover } from "../description/service.js";
import { voterFindings } from "../description/voters.js";
import { type Container, filled } from "./containers.js";
import type { Team } from "./teams.js";

type Found = Finding | false | undefined;

/**
 * Lists the findings for a container group, on one host or in a swarm. On one host, more voters or a failover would
 * change no metric.
 */
export function findingsOf(team: Team, isSwarm: boolean): Finding[] {
  const { name, members, role, replicas, isPromoted } = team;
  const [{ at, software }] = members;
  const votes =
    role === "sentinels" || (role === "voters" && (isSwarm || replicas.value > 1) && !software.name.includes("kafka"));
  const ofHosts = said<Finding>(
    votes && voterFindings(replicas.value, at, `member of ${name}`),
    role === "standbys" &&
      !isPromoted &&
      noFailover(at, `nothing in these files promotes a replica of ${name}`, "add what does, as Patroni or Sentinel"),
  );
  return said<Finding>(
    ofHosts.map((one) => (isSwarm ? one : { ...one, effect: undefined })),
    noRestart(team, isSwarm),
    ...members.flatMap((one) => [wrongCondition(one, isSwarm), isSwarm ? volumeStays(one) : clash(one)]),
    dataNotKept(members[0]),
    isSwarm && givesUp(members[0]),
  );
}

/**
 * Whether a container is restarted after a crash. A swarm restarts by default and ignores `restart`; Compose restarts
 * only if configured to.
 */
export function restarts({ get }: Container, isSwarm: boolean): boolean {
  const policy = get("deploy", "restart_policy");
  if (isSwarm || policy.exists) return !/^(none|no)$/.test(filled(policy.get("condition")).text ?? "");
  const { text } = filled(get("restart"));
  return text === undefined ? get("extends", "file").exists : !/^(no|false|)$/.test(text);
}

const noRestart = ({ name, members: [first] }: Team, isSwarm: boolean): Found =>
  !restarts(first, isSwarm) && {
    code: "no-restart",
    severity: "warning",
    at: either(first.get("restart"), first.get("deploy", "restart_policy")).at,
    text: `after a crash or a reboot ${name} stays down until a person starts it`,
    change: first.get("deploy", "restart_policy").exists ? "condition: any" : "restart: unless-stopped",
    effect: { of: "downtime", mended: { fields: { "node.failures.application": {} } } },
  };

function wrongCondition({ name, get }: Container, isSwarm: boolean): Found {
  const { text = "any", at } = filled(get("deploy", "restart_policy", "condition"));
  if (/^(none|on-failure|any)$|\$/.test(text)) return false;
  const found = doesNotStart(
    at,
    `a swarm refuses the restart condition of ${name}: it knows none, on-failure and any`,
    "condition: any",
  );
  return isSwarm ? found : { ...found, code: "not-for-a-swarm", severity: "note" };
}

function clash({ name, get, replicas }: Container): Found {
  if (replicas.value < 2) return false;
  const all = `the ${replicas.value} replicas of ${name}`;
  if (get("container_name").exists)
    return doesNotStart(get("container_name").at, `${all} cannot have one container_name`, "leave container_name out");
  const port = get("ports").items.find((one) => /(^|:)[1-9]\d*:\d+(\/\w+)?$/.test(filled(one).text ?? ""));
  return (
    port && {
      code: "port-taken",
      severity: "warning",
      at: port.at,
      text: `${all} publish the same port: outside a swarm only one of them starts`,
      change: "publish the port of a proxy in front of them",
    }
  );
}

/** Finds the placement constraint that pins a container to a node, as matched by `pattern`. */
export const tieOf = ({ get }: Container, by = /node\.(hostname|id)\s*==/) =>
  get("deploy", "placement", "constraints").items.find(({ text = "" }) => by.test(text));

const volumeStays = (one: Container): Found =>
  one.software.hasData &&
  !tieOf(one, /node\.((hostname|id|labels\S*)\s*==|role\s*==\s*manager)/) &&
  one.localVolume && {
    code: "volume-stays-behind",
    severity: "warning",
    at: one.localVolume.at,
    text: `the volume of ${one.name} is on one node: moved to another, it starts with an empty one`,
    change: "tie it to its node (constraints: [node.hostname == NAME]), or use a driver for shared storage",
  };

const dataNotKept = ({ name, at, get, software }: Container): Found =>
  software.hasData &&
  !software.isCache &&
  !either(get("volumes"), get("volumes_from"), get("extends"), get("entrypoint")).exists && {
    code: "data-not-kept",
    severity: "warning",
    at,
    text: `${name} names no volume: once its container is removed, it starts empty`,
    change: "mount a named volume",
  };

function givesUp({ name, get }: Container): Found {
  const attempts = get("deploy", "restart_policy", "max_attempts");
  return (
    Number(attempts.text) > 0 && {
      code: "restarts-end",
      severity: "note",
      at: attempts.at,
      text: `after max_attempts ${name} is started no more, even if it only failed for want of another service`,
      change: "leave max_attempts out",
    }
  );
}
