import { counted, said } from "../../input/format/said.js";
import type { Place, Source } from "../../input/source/source.js";
import type { Format } from "../description/format.js";
import type { Notes } from "../description/notes.js";
import { neededOf, SHARED_NODES, singleReplica, toldOnce } from "../description/replicas.js";
import { assumed, type Fields, type Finding, type Service, type Value } from "../description/service.js";
import { type Container, containersIn, filled, SWARM_NODES } from "./containers.js";
import { findingsOf, restarts, tieOf } from "./findings.js";
import { type Team, teamsOf } from "./teams.js";

/** Matches a top-level `services:` mapping. In a CI file, `services` is a list. */
const SERVICES = /^["']?services["']? *:(?![ \t]*\n\s*-)|^[ \t]*\{[\s\S]{0,5000}?"services" *: *\{/m;
const OF_A_SERVICE = /(^[ \t]+|[{,] ?)"?(image|build|extends|deploy|restart|ports|environment|volumes)"? *:/m;

export const composeConfig: Format = {
  name: "Compose",
  files: "`compose.yml` and its overrides, stack files of a swarm, `docker compose config`",
  reads: "replicas, restart policies, depends_on, placement, volumes",
  recognises: ({ file, text }) =>
    (SERVICES.test(text) || /compose[^/\\]*\.ya?ml$/.test(file)) &&
    OF_A_SERVICE.test(text) &&
    !/^apiVersion:|^[ \t]*\{\s*"(apiVersion|kind)"/m.test(text),
  read: servicesIn,
};

const HOST = "Docker host";
const SAID_OF_MANY = ["no-restart", "data-not-kept", "volume-stays-behind", "restarts-end"];

function servicesIn(sources: readonly Source[], notes: Notes): Service[] {
  const { containers, isSwarm } = containersIn(sources, notes);
  const teams = teamsOf(containers);
  if (teams.length === 0) return [];
  const needs = needsOf(teams);
  const services = teams.map((team): Service => {
    const service = {
      ...serviceOf(
        team,
        isSwarm,
        teams.some(({ role }) => role !== "sentinels"),
      ),
      dependsOn: said(needs.get(team), !isSwarm && HOST),
    };
    return isSwarm ? inSwarm(service, team) : { ...service, isGuest: true };
  });
  leaveOut(containers, isSwarm, notes);
  return said<Service>(!isSwarm && hostOf(containers[0]!.at, containers.length), toldOnce(services, SAID_OF_MANY));
}

function leaveOut(containers: readonly Container[], isSwarm: boolean, notes: Notes): void {
  const check = containers.map(({ get }) => get("healthcheck")).find(({ exists }) => exists);
  const then = isSwarm ? "" : "; outside a swarm nothing restarts a container that is unhealthy";
  if (check) notes.leaveOut(check.at, `healthcheck: processes that hang are in no figure${then}`);
  if (isSwarm && containers.length > 1) notes.leaveOut(containers[0]!.at, SHARED_NODES);
  const idle = containers.find((one) => !restarts(one, isSwarm));
  if (idle) notes.leaveOut(idle.at, "the wait for a person after a reboot, of what has no restart policy");
}

/** Returns each group's dependencies, omitting any that would form a cycle. */
function needsOf(teams: readonly Team[]): Map<Team, string[]> {
  const needs = new Map<Team, string[]>();
  const begun = new Set<Team>();
  const visit = (team: Team): void => {
    if (begun.has(team)) return;
    begun.add(team);
    const names = team.members.flatMap(({ dependsOn }) => dependsOn);
    const needed = teams.filter(({ members }) => members.some(({ name }) => names.includes(name)));
    needed.forEach(visit);
    needs.set(
      team,
      needed.filter((one) => needs.has(one)).map(({ name }) => name),
    );
  };
  teams.forEach(visit);
  return needs;
}

const PRESET = { value: {}, why: "" };
const OF_A_MACHINE: Fields = { "node.failures.hardware": PRESET, "node.failures.os": PRESET };

const hostOf = (at: Place, services: number): Service => ({
  name: HOST,
  at,
  summary: `the host of ${counted(services, "service")} of Compose`,
  design: "standbysFollow",
  fields: { nodes: assumed(1, "one host, as the file has no settings for a swarm"), ...OF_A_MACHINE },
  findings: [
    {
      code: "one-host",
      severity: "warning",
      at,
      text: "all containers run on one host, replicas too, and are lost with it together",
      change: "keep a second host that takes over",
      effect: { of: "downtime", mended: { fields: { nodes: 2 } } },
    },
  ],
});

const DESIGNS = {
  replicas: "sharesLoad",
  voters: "majorityDecides",
  sentinels: "majorityDecides",
  standbys: "standbysFollow",
} as const;

/** Builds a service in which each container is a node whose only failure mode is a process crash. */
function serviceOf(team: Team, isSwarm: boolean, hasOthers: boolean): Service {
  const { name, members, replicas, role, isPromoted } = team;
  const [first] = members;
  return {
    name,
    at: first.at,
    summary: `${counted(replicas.value, "container")} of ${name}${isSwarm ? " in a swarm" : ""}`,
    design: DESIGNS[role],
    fields: {
      nodes: replicas,
      state: { value: first.software.hasData || first.localVolume ? "stateful" : "stateless", why: "" },
      "service.need": role === "replicas" && replicas.value > 1 ? neededOf(replicas.value) : undefined,
      coverage: role === "standbys" && !isPromoted ? { value: "0%", why: "nothing promotes a replica" } : undefined,
      "node.failures.application": crashOf(first, isSwarm),
    },
    standIn: role === "sentinels" && hasOthers ? { formats: [], isAside: true } : undefined,
    findings: findingsOf(team, isSwarm),
  };
}

const BY_A_PERSON = assumed(
  { repair: { lognormal: { mean: "90min", sigma: 0.6 } } },
  "a person takes 90 min to start a container that has no restart policy",
);

function crashOf(container: Container, isSwarm: boolean): Value {
  if (!restarts(container, isSwarm)) return BY_A_PERSON;
  if (!isSwarm) return PRESET;
  const { text = "", at } = filled(container.get("deploy", "restart_policy", "delay"));
  if (!/^(\d{1,4}(ms|s|m|h))+$/.test(text))
    return { value: { detection: "5s" }, why: "a swarm's usual delay of a restart" };
  return { value: { detection: text.replace(/m(?!s)/, "min") }, why: "delay", at };
}

/** Source: swarmkit, manager/dispatcher, DefaultHeartBeatPeriod and defaultGracePeriodMultiplier. */
const HEARTBEAT = { value: { heartbeat: { every: "5s", misses: 3 } }, why: "the heartbeat of a swarm" };

/**
 * Adapts a service to a swarm. Replicas move to other nodes unless they are pinned; voters and standbys get a node
 * each.
 */
function inSwarm(service: Service, { name, members, replicas, role }: Team): Service {
  const [first] = members;
  const fields = { ...service.fields, ...OF_A_MACHINE, detection: HEARTBEAT };
  const tie = tieOf(first);
  if (role !== "replicas" || (tie && members.length > 1)) return { ...service, fields };
  const hasState = service.fields.state?.value === "stateful";
  const stays = tie ?? (replicas.value === 1 ? first.localVolume : undefined);
  const alone = singleReplica(
    tie?.at ?? replicas.at ?? first.at,
    `${name} has one ${stays ? "node" : "container"}: each crash and each loss of that node is an outage`,
    hasState ? "add a standby with a copy of the data and automatic failover" : "replicas: 2, on different nodes",
    { design: hasState ? "standbysFollow" : "sharesLoad", fields: { nodes: 2, pods: undefined } },
  );
  const findings = said<Finding>(service.findings, (stays || replicas.value === 1) && alone);
  if (stays)
    return {
      ...service,
      findings,
      fields: { ...fields, "service.need": undefined, nodes: { value: 1, why: "it needs this node", at: stays.at } },
    };
  const most = first.get("deploy", "placement", "max_replicas_per_node");
  const perNode = replicas === SWARM_NODES ? 1 : Math.min(Number(filled(most).text) || 250, replicas.value);
  const nodes = Math.ceil(replicas.value / perNode);
  return {
    ...service,
    design: "placesPods",
    findings,
    fields: {
      ...fields,
      nodes:
        nodes > SWARM_NODES.value ? assumed(nodes, "as many nodes as max_replicas_per_node calls for") : SWARM_NODES,
      "service.need": undefined,
      "pods.count": replicas,
      "pods.perNode": most.exists ? { value: perNode, why: most.key, at: most.at } : { value: perNode, why: "" },
      "pods.need": neededOf(replicas.value),
    },
  };
}
