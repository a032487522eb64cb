import type { ImportedTextFile, SourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../shared/importedService.js";
import type { ConfigFileImporter } from "../shared/importerInterface.js";
import {
  assumeMinHealthyReplicas,
  dedupeFindingsAcrossServices,
  SHARED_NODES_UNMODELED_NOTE,
  singleReplicaFinding,
} from "../shared/replicaZonesAndFindings.js";
import {
  ASSUMED_SWARM_NODE_COUNT,
  type ComposeContainer,
  expandComposeVariableDefaults,
  parseComposeContainers,
} from "./containers.js";
import { findSwarmPlacementConstraint, hasContainerRestartPolicy, listComposeFindings } from "./findings.js";
import { type ComposeReplicaGroup, groupComposeReplicas } from "./replicaGroups.js";

/** Matches a top-level `services:` mapping. In a CI file, `services` is a list. */
const SERVICES = /^["']?services["']? *:(?![ \t]*\n\s*-)|^[ \t]*\{[\s\S]{0,5000}?"services" *: *\{/m;
const SERVICE_KEY = /(^[ \t]+|[{,] ?)"?(image|build|extends|deploy|restart|ports|environment|volumes)"? *:/m;

export const composeImporter: ConfigFileImporter = {
  name: "Compose",
  files: "`compose.yml` and its overrides, Swarm stack files, `docker compose config`",
  extracts: "replicas, restart policies, depends_on, placement, volumes",
  recognizes: ({ file, text }) =>
    (SERVICES.test(text) || /compose[^/\\]*\.ya?ml$/.test(file)) &&
    SERVICE_KEY.test(text) &&
    !/^apiVersion:|^[ \t]*\{\s*"(apiVersion|kind)"/m.test(text),
  parse: parseServices,
};

const HOST = "Docker host";
const GROUPED_CODES = ["no-restart", "data-not-kept", "volume-stays-behind", "restarts-end"];

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const { containers, isSwarm } = parseComposeContainers(sources, notes);
  const groups = groupComposeReplicas(containers);
  if (groups.length === 0) return [];
  const dependencies = resolveDependencies(groups);
  const services = groups.map((group): ImportedService => {
    const service = {
      ...buildService(
        group,
        isSwarm,
        groups.some(({ role }) => role !== "sentinels"),
      ),
      dependsOn: flattenAndDropFalsy(dependencies.get(group), !isSwarm && HOST),
    };
    return isSwarm ? adaptToSwarm(service, group) : { ...service, isGuest: true };
  });
  noteUnmodeledItems(containers, isSwarm, notes);
  return flattenAndDropFalsy<ImportedService>(
    !isSwarm && buildHostService(containers[0]!.at, containers.length),
    dedupeFindingsAcrossServices(services, GROUPED_CODES),
  );
}

function noteUnmodeledItems(containers: readonly ComposeContainer[], isSwarm: boolean, notes: ImportDiagnostics): void {
  const check = containers.map(({ get }) => get("healthcheck")).find(({ exists }) => exists);
  const remark = isSwarm ? "" : " Outside a swarm, Docker does not restart unhealthy containers.";
  if (check) notes.omit(check.at, `Hung processes, and the healthcheck that detects them.${remark}`);
  if (isSwarm && containers.length > 1) notes.omit(containers[0]!.at, SHARED_NODES_UNMODELED_NOTE);
  const manual = containers.find((container) => !hasContainerRestartPolicy(container, isSwarm));
  if (manual)
    notes.omit(manual.at, "The time until an operator starts containers without a restart policy after a reboot.");
}

/** Returns each group's dependencies, omitting any that would form a cycle. */
function resolveDependencies(groups: readonly ComposeReplicaGroup[]): Map<ComposeReplicaGroup, string[]> {
  const dependencies = new Map<ComposeReplicaGroup, string[]>();
  const visited = new Set<ComposeReplicaGroup>();
  const visit = (group: ComposeReplicaGroup): void => {
    if (visited.has(group)) return;
    visited.add(group);
    const names = group.members.flatMap(({ dependsOn }) => dependsOn);
    const needed = groups.filter(({ members }) => members.some(({ name }) => names.includes(name)));
    needed.forEach(visit);
    dependencies.set(
      group,
      needed.filter((group) => dependencies.has(group)).map(({ name }) => name),
    );
  };
  groups.forEach(visit);
  return dependencies;
}

const PRESET = { value: {}, origin: "" };
const HOST_FAILURES: ImportedScenarioFields = { "node.failures.hardware": PRESET, "node.failures.os": PRESET };

const buildHostService = (at: SourceLocation, count: number): ImportedService => ({
  name: HOST,
  at,
  summary: `Docker host for ${formatCountWithNoun(count, "Compose service")}`,
  design: "standbysFollow",
  fields: { nodes: createAssumedValue(1, "a single host, because the file has no swarm settings"), ...HOST_FAILURES },
  findings: [
    {
      code: "one-host",
      severity: "warning",
      at,
      text: "All containers, including replicas, run on one host. If that host fails, they all go down.",
      change: "Add a standby host to fail over to.",
      effect: { metric: "downtime", fixed: { fields: { nodes: 2 } } },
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
function buildService(group: ComposeReplicaGroup, isSwarm: boolean, hasOthers: boolean): ImportedService {
  const { name, members, replicas, role, hasPromoter } = group;
  const [first] = members;
  return {
    name,
    at: first.at,
    summary: `${name} (${formatCountWithNoun(replicas.value, "container")}${isSwarm ? " in a swarm" : ""})`,
    design: DESIGNS[role],
    fields: {
      nodes: replicas,
      state: { value: first.software.hasData || first.localVolume ? "stateful" : "stateless", origin: "" },
      "service.need": role === "replicas" && replicas.value > 1 ? assumeMinHealthyReplicas(replicas.value) : undefined,
      coverage: role === "standbys" && !hasPromoter ? { value: "0%", origin: "nothing promotes a replica" } : undefined,
      "node.failures.application": buildCrashMode(first, isSwarm),
    },
    stub: role === "sentinels" && hasOthers ? { formats: [], isUnmodeled: true } : undefined,
    findings: listComposeFindings(group, isSwarm),
  };
}

const MANUAL_RESTART = createAssumedValue(
  { repair: { lognormal: { mean: "90min", sigma: 0.6 } } },
  "an operator takes 90m on average to start a container that has no restart policy",
);

function buildCrashMode(container: ComposeContainer, isSwarm: boolean): ImportedValueWithOrigin {
  if (!hasContainerRestartPolicy(container, isSwarm)) return MANUAL_RESTART;
  if (!isSwarm) return PRESET;
  const { text = "", at } = expandComposeVariableDefaults(container.get("deploy", "restart_policy", "delay"));
  if (!/^(\d{1,4}(ms|s|m|h))+$/.test(text))
    return { value: { detection: "5s" }, origin: "Swarm's default restart delay" };
  return { value: { detection: text.replace(/m(?!s)/, "min") }, origin: "delay", at };
}

/** Source: swarmkit, manager/dispatcher, DefaultHeartBeatPeriod and defaultGracePeriodMultiplier. */
const HEARTBEAT = { value: { heartbeat: { every: "5s", misses: 3 } }, origin: "Swarm's default heartbeat" };

/**
 * Adapts a service to a swarm. Replicas move to other nodes unless they are pinned; voters and standbys get a node
 * each.
 */
function adaptToSwarm(
  service: ImportedService,
  { name, members, replicas, role }: ComposeReplicaGroup,
): ImportedService {
  const [first] = members;
  const fields = { ...service.fields, ...HOST_FAILURES, detection: HEARTBEAT };
  const pin = findSwarmPlacementConstraint(first);
  if (role !== "replicas" || (pin && members.length > 1)) return { ...service, fields };
  const hasState = service.fields.state?.value === "stateful";
  const pinnedBy = pin ?? (replicas.value === 1 ? first.localVolume : undefined);
  const singleFinding = singleReplicaFinding(
    pin?.at ?? replicas.at ?? first.at,
    `${name} ${pinnedBy ? "can run on only one node" : "has only one container"}, so every crash and every failure of its node is an outage.`,
    hasState
      ? "Add a standby with data replication and automatic failover."
      : "Set `replicas: 2`, and run them on different nodes.",
    { design: hasState ? "standbysFollow" : "sharesLoad", fields: { nodes: 2, pods: undefined } },
  );
  const findings = flattenAndDropFalsy<ConfigFinding>(
    service.findings,
    (pinnedBy || replicas.value === 1) && singleFinding,
  );
  if (pinnedBy)
    return {
      ...service,
      findings,
      fields: {
        ...fields,
        "service.need": undefined,
        nodes: { value: 1, origin: "the service is tied to one node", at: pinnedBy.at },
      },
    };
  const max = first.get("deploy", "placement", "max_replicas_per_node");
  const perNode =
    replicas === ASSUMED_SWARM_NODE_COUNT
      ? 1
      : Math.min(Number(expandComposeVariableDefaults(max).text) || 250, replicas.value);
  const nodes = Math.ceil(replicas.value / perNode);
  return {
    ...service,
    design: "placesPods",
    findings,
    fields: {
      ...fields,
      nodes:
        nodes > ASSUMED_SWARM_NODE_COUNT.value
          ? createAssumedValue(nodes, "as many nodes as max_replicas_per_node requires")
          : ASSUMED_SWARM_NODE_COUNT,
      "service.need": undefined,
      "pods.count": replicas,
      "pods.perNode": max.exists ? { value: perNode, origin: max.key, at: max.at } : { value: perNode, origin: "" },
      "pods.need": assumeMinHealthyReplicas(replicas.value),
    },
  };
}
