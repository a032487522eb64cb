// Translates the resources of the Kubernetes provider into the API objects that it creates. The provider mirrors the API
// in snake case, so only the exceptions are listed here. Source: docs/resources in hashicorp/terraform-provider-kubernetes.

import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlList, createYamlMapping } from "../../../../input/configFiles/yamlTreeEdits.js";
import type { TerraformResource } from "../parseResources.js";
import { RenamedScalar } from "../translatedResource.js";

const listWords = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** The lists that the provider writes as repeated blocks with a singular name. */
const SINGULAR_BLOCKS =
  listWords(`container init_container port volume volume_mount toleration topology_spread_constraint
  node_selector_term rule path volume_claim_template webhook`);

/** Blocks that are lists in the API, besides `SINGULAR_BLOCKS` and those with a plural name. */
const LIST_BLOCKS = listWords(`env env_from ingress egress from to preferred_during_scheduling_ignored_during_execution
  required_during_scheduling_ignored_during_execution`);

/** Single blocks that look like lists, either everywhere or in one parent. */
const SINGLE_BLOCKS = listWords(`resources nfs glusterfs ceph_fs service.port ephemeral.volume_claim_template
  node_affinity.required_during_scheduling_ignored_during_execution`);

/** Maps, whose keys are the user's. A Service's `selector` is one too. */
const MAPS =
  listWords(`labels annotations match_labels node_selector data binary_data limits requests capacity parameters
  volume_attributes`);

const RENAMED_FIELDS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ceph_fs: "cephfs",
    cluster_ip: "clusterIP",
    external_ips: "externalIPs",
    host_ip: "hostIP",
    storage_provisioner: "provisioner",
  }),
);

/** The provider encodes the `data` of a Secret. */
const SECRET_FIELDS: ReadonlyMap<string, string> = new Map(Object.entries({ data: "stringData", binary_data: "data" }));

/** The provider's defaults for fields that the API requires, by block. */
const DEFAULTS: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map([
  ["topology_spread_constraint", { maxSkew: "1", whenUnsatisfiable: "DoNotSchedule" }],
]);

const toCamelCase = (name: string): string => name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());

/** Returns the kind of object that a type of the provider creates: StatefulSet for `kubernetes_stateful_set_v1`. */
function findKind(type: string): string | undefined {
  const [, name] = /^kubernetes(_\w+?)(?:_v\d(?:(?:alpha|beta)\d)?)?$/.exec(type) ?? [];
  const kind = name && toCamelCase(name.replace("daemonset", "daemon_set"));
  return kind?.replace(/^(?:Http|Grpc|Tls)/, (acronym) => acronym.toUpperCase());
}

/** Returns the object that a resource of the provider creates, or undefined for any other resource. */
export function translateProviderObject({ type, values, at }: TerraformResource): YamlConfigNode | undefined {
  const kind = findKind(type);
  if (!kind || !values.get("metadata").exists) return undefined;
  const fields = values.keyedEntries.flatMap(([name, node]) => {
    const field = kind === "Secret" ? SECRET_FIELDS.get(name) : undefined;
    return name === "status" ? [] : field ? node.withKey(field) : translateField(name, node, "", kind);
  });
  return createYamlMapping({ key: "", at }, [new YamlConfigNode("kind", at, kind), ...fields]);
}

/** Translates one argument or type of block. In a plan, what is not set is an empty list, an empty text or 0. */
function translateField(name: string, node: YamlConfigNode, parent: string, kind: string): YamlConfigNode[] {
  const key = RENAMED_FIELDS.get(name) ?? toCamelCase(name);
  if (node.text !== undefined) {
    const isUnset = node.text === "" || (node.text === "0" && /^(?:host_port|node_port|min_domains)$/.test(name));
    return isUnset ? [] : [new RenamedScalar(key, node)];
  }
  const isMap = MAPS.has(name) || (name === "selector" && /^(?:Service|ReplicationController)$/.test(kind));
  // JSON syntax writes a block without a list, and old versions of the provider had blocks for some maps.
  const blocks = node.isMapping ? [node] : node.items;
  const [first] = blocks;
  if (!first) return [];
  if (isMap) return first.entries.length > 0 ? [first.withKey(key)] : [];
  if (first.text !== undefined) return [node.withKey(key)];
  const translated = blocks.map((block) => translateBlock(name, block, kind));
  if (name === "persistent_volume_source") return [...translated[0]!.entries];
  const isSingle = SINGLE_BLOCKS.has(name) || SINGLE_BLOCKS.has(`${parent}.${name}`);
  if (isSingle || !(SINGULAR_BLOCKS.has(name) || LIST_BLOCKS.has(name) || name.endsWith("s")))
    return [translated[0]!.withKey(key)];
  return [createYamlList({ key: SINGULAR_BLOCKS.has(name) ? `${key}s` : key, at: node.at }, translated)];
}

function translateBlock(name: string, { at, keyedEntries }: YamlConfigNode, kind: string): YamlConfigNode {
  return createYamlMapping({ key: "", at }, [
    ...Object.entries(DEFAULTS.get(name) ?? {}).map(([key, text]) => new YamlConfigNode(key, at, text)),
    ...keyedEntries.flatMap(([field, node]) => translateField(field, node, name, kind)),
  ]);
}
