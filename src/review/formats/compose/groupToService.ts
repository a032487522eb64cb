import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatPlatformName } from "../../../platforms/productNames.js";
import { classifyAuxiliaryRole } from "../../catalog/auxiliaryRoles.js";
import { findStoreKind, splitStoreName } from "../../catalog/storeKinds.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { reportSingleInstance } from "../../rules/redundancy.js";
import { assumeMinHealthyReplicas } from "../shared/replicaZonesAndFindings.js";
import { ASSUMED_SWARM_NODE_COUNT, type ComposeContainer } from "./containers.js";
import { findSwarmPlacementConstraint, hasContainerRestartPolicy, listComposeFindings } from "./findings.js";
import { type ComposeReplicaGroup, hasUnsharedData } from "./replicaGroups.js";

const PRESET = { value: {}, origin: "" };
export const HOST_FAILURES: ImportedScenarioFields = { "node.failures.hardware": PRESET, "node.failures.os": PRESET };

const DESIGNS = {
  replicas: "sharesLoad",
  voters: "majorityDecides",
  sentinels: "majorityDecides",
  standbys: "standbysFollow",
} as const;

/**
 * Builds a service in which each container is a node. On one host, its only failure mode is a process crash.
 * @param platform the fields of the platform that fails it over, if there is one.
 */
export function composeGroupToService(
  group: ComposeReplicaGroup,
  isSwarm: boolean,
  platform: ImportedScenarioFields | undefined,
): ImportedService {
  const { name, members, replicas, role, hasPromoter } = group;
  const [first] = members;
  const product = formatPlatformName(String(platform?.["platform.name"]?.value ?? ""));
  const need = hasUnsharedData(group)
    ? { ...replicas, origin: "each container has its own data" }
    : assumeMinHealthyReplicas(replicas.value);
  const service: ImportedService = {
    name,
    at: first.at,
    summary: flattenAndDropFalsy(
      isSwarm ? `Swarm service with ${formatCountWithNoun(replicas.value, "container")}` : "Compose service",
      product,
    ).join(", "),
    design: DESIGNS[role],
    fields: {
      nodes: replicas,
      state: { value: first.software.hasData || first.localVolume ? "stateful" : "stateless", origin: "" },
      "service.need": role === "replicas" && replicas.value > 1 ? need : undefined,
      coverage: role === "standbys" && !hasPromoter ? { value: "0%", origin: "nothing promotes a replica" } : undefined,
      "node.failures.application": buildCrashMode(first, isSwarm),
      ...platform,
    },
    engine: first.software.isStore ? first.software.name : inferEngineFromName(name),
    auxiliaryRole: classifyAuxiliaryRole({ name, image: first.get("image").text }),
    assumptions:
      first.software.product === "rabbitmq" && replicas.value > 1
        ? [
            `the containers of ${name} form a cluster that replicates its queues, and clients switch between them at once`,
          ]
        : undefined,
    findings: listComposeFindings(group, isSwarm),
  };
  return isSwarm ? adaptToSwarm(service, group) : { ...service, isGuest: true, stackFields: ON_SHARED_HOST };
}

/** `orders-db` is a database whatever its image, but `orders-kafka` may as well be a consumer. */
function inferEngineFromName(name: string): string | undefined {
  const engine = splitStoreName(name)?.engine;
  return ["database", "cache"].includes(findStoreKind(engine)?.family ?? "") ? engine : undefined;
}

const ON_SHARED_HOST = { price: { value: "$0/y", origin: "it runs on the Docker host" } };
export const SWARM_RESTART = { value: { detection: "5s" }, origin: "Swarm's default restart delay" };

const MANUAL_RESTART = createAssumedValue(
  { mttr: { lognormal: { mean: "90min", sigma: 0.6 } } },
  "an operator takes 90m on average to start a container that has no restart policy",
);

function buildCrashMode(container: ComposeContainer, isSwarm: boolean): ImportedValueWithOrigin {
  if (!hasContainerRestartPolicy(container, isSwarm)) return MANUAL_RESTART;
  if (!isSwarm) return PRESET;
  const { text = "", at } = container.get("deploy", "restart_policy", "delay");
  if (!/^(\d{1,4}(ms|s|m|h))+$/.test(text)) return SWARM_RESTART;
  return { value: { detection: text.replace(/m(?!s)/, "min") }, origin: "delay", at };
}

/** Source: swarmkit, manager/dispatcher, DefaultHeartBeatPeriod and defaultGracePeriodMultiplier. */
export const HEARTBEAT = { value: { heartbeat: { every: "5s", misses: 3 } }, origin: "Swarm's default heartbeat" };

/** A pool has one restart delay for all its workloads, so a service with one of a minute or more keeps its own model. */
const restartsPromptly = (container: ComposeContainer): boolean =>
  hasContainerRestartPolicy(container, true) &&
  !/^\d+(m(?!s)|h)|^([6-9]\d|\d{3,})s/.test(container.get("deploy", "restart_policy", "delay").text ?? "");

/**
 * Adapts a service to a swarm. Replicas move to other nodes unless they are pinned; voters and standbys get a node
 * each.
 */
function adaptToSwarm(
  service: ImportedService,
  { name, members, replicas, role }: ComposeReplicaGroup,
): ImportedService {
  const [first] = members;
  const fields = {
    ...service.fields,
    ...HOST_FAILURES,
    detection: service.fields["platform.name"] ? undefined : HEARTBEAT,
  };
  const pin = findSwarmPlacementConstraint(first);
  if (role !== "replicas" || (pin && members.length > 1)) return { ...service, fields };
  const hasState = service.fields.state?.value === "stateful";
  // A store with a bind mount and a node label constraint is taken to stay on one node.
  const label =
    hasState && first.get("volumes").entries.some(({ text }) => text?.startsWith("/"))
      ? findSwarmPlacementConstraint(first, /node\.labels\S*\s*==/)
      : undefined;
  const pinnedBy = pin ?? (replicas.value === 1 ? (first.localVolume ?? label) : undefined);
  const single = reportSingleInstance(
    { name, at: pin?.at ?? replicas.at ?? first.at, unit: "container", place: "node" },
    hasState
      ? { change: "Add a standby with data replication and automatic failover." }
      : replicas.value > 1
        ? { change: "Remove this constraint, so that the replicas run on different nodes." }
        : {
            change: "Set `replicas: 2`, and run them on different nodes.",
            settings: [{ name: "replicas", value: "2" }],
          },
    hasState
      ? { design: "standbysFollow", fields: { nodes: 2, pods: undefined } }
      : { design: "placesPods", fields: { nodes: 3, pods: { count: 2, need: 1, perNode: 1 } } },
  );
  const text = `${name} ${pin ? "can run on only one node" : "has its data on one node"}, so every crash and every failure of its node is an outage.`;
  const independent =
    pin && replicas.value > 1 ? { value: 1, origin: "all replicas share one node", at: pin.at } : replicas;
  const asWorkload = { "pool.replicas": restartsPromptly(first) ? independent : undefined };
  const findings = flattenAndDropFalsy<ConfigFinding>(
    service.findings,
    pinnedBy ? { ...single, text } : replicas.value === 1 && single,
  );
  if (pinnedBy)
    return {
      ...service,
      findings,
      fields: {
        ...fields,
        ...asWorkload,
        "service.need": undefined,
        nodes: { value: 1, origin: "the service is tied to one node", at: pinnedBy.at },
      },
    };
  const max = first.get("deploy", "placement", "max_replicas_per_node");
  const perNode = replicas === ASSUMED_SWARM_NODE_COUNT ? 1 : Math.min(Number(max.text) || 250, replicas.value);
  const nodes = Math.ceil(replicas.value / perNode);
  return {
    ...service,
    design: "placesPods",
    findings,
    fields: {
      ...fields,
      ...asWorkload,
      nodes:
        nodes > ASSUMED_SWARM_NODE_COUNT.value
          ? createAssumedValue(nodes, "as many nodes as max_replicas_per_node requires")
          : ASSUMED_SWARM_NODE_COUNT,
      "service.need": undefined,
      "pods.count": replicas,
      "pods.perNode": max.exists ? { value: perNode, origin: max.key, at: max.at } : { value: perNode, origin: "" },
      "pods.need": service.fields["service.need"] ?? assumeMinHealthyReplicas(replicas.value),
    },
  };
}
