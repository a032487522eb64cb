import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { minBy } from "../../../../kernel/collections.js";
import type { ConfigFinding, ImportedDependency } from "../../../model/importedService.js";
import type { RuleCode } from "../../../model/rules.js";
import { createFinding } from "../../../rules/findings.js";
import type { KubernetesManifest, ManifestIndex } from "../manifests.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import { isTrue, type Operator, pickAffinity, pickKeys, readNestedSettings, readPods } from "./operator.js";

/** A Ceph pool: the object that defines it, and its settings. */
interface CephPool {
  readonly object: KubernetesManifest;
  readonly spec: YamlConfigNode;
}

const POOL_KINDS = ["CephBlockPool", "CephFilesystem", "CephObjectStore"];

const listPools = (object: KubernetesManifest): CephPool[] =>
  [
    object.spec,
    object.spec.get("metadataPool"),
    object.spec.get("dataPool"),
    ...object.spec.get("dataPools").items,
  ].map((spec) => ({ object, spec }));

/** Returns the copies of the replicated pool that has the fewest to spare, under the names of Ceph's defaults. */
function describeWeakestPool(pools: readonly CephPool[]): YamlConfigNode[] {
  const sized = pools
    .map(({ spec }) => ({ spec, size: Number(spec.get("replicated", "size").text) }))
    .filter(({ size }) => size > 0);
  if (sized.length === 0) return [];
  const weakest = minBy(
    sized,
    ({ spec, size }) => size - (Number(spec.get("parameters", "min_size").text) || Math.ceil(size / 2)),
  );
  return [
    pickKeys(weakest.spec.get("replicated"), { osd_pool_default_size: "size" }),
    pickKeys(weakest.spec.get("parameters"), { osd_pool_default_min_size: "min_size" }),
  ];
}

/** Source: the CephCluster and CephBlockPool references and the examples of rook/rook. */
export const rookOperator: Operator = {
  name: "Rook",
  kind: "ceph.rook.io/CephCluster",
  knownKeys: `mon mgr placement dashboard network dataDirHostPath crashCollector cleanupPolicy priorityClassNames
    disruptionManagement healthCheck csi`,
  read({ name, namespace, spec }, index) {
    if (isTrue(spec.get("external", "enable"))) return [];
    const parts = POOL_KINDS.flatMap((kind) => index.list(kind, namespace)).sort((a, b) => (a.name < b.name ? -1 : 1));
    // The pool .mgr holds only the manager's own data.
    const pools = parts.filter((part) => part.spec.get("name").text !== ".mgr").flatMap(listPools);
    const withSize = (size: string) => pools.find((pool) => pool.spec.get("replicated", "size").text === size);
    const single = withSize("1");
    const double = withSize("2");
    const writesAlone = double?.spec.get("parameters", "min_size").text !== "2";
    const byDisk = pools.find((pool) => pool.spec.get("failureDomain").text === "osd");
    const placements = [spec.get("placement", "mon"), spec.get("placement", "all")];
    return [
      {
        product: "other",
        type: "ceph",
        pods: [
          {
            count: single?.spec.get("replicated", "size") ?? spec.get("mon", "count"),
            defaultCount: 3,
            scheduling: placements.filter(({ exists }) => exists).flatMap((rules) => [pickAffinity(rules), rules]),
            antiAffinity: { isRequired: !isTrue(spec.get("mon", "allowMultiplePerNode")) },
            resources: spec.get("resources", "mon"),
            config: readNestedSettings(spec.get("cephConfig", "global"), ...describeWeakestPool(pools)),
          },
        ],
        parts,
        findings: [
          single &&
            reportPool(
              single,
              "single-replica",
              "keeps one copy of its data. If one disk or node fails, its volumes are unavailable or lost.",
            ),
          double &&
            writesAlone &&
            reportPool(
              double,
              "two-copies",
              "keeps two copies of its data. While one is down, Ceph accepts writes on the other alone, so a second failure loses them.",
            ),
          !single &&
            byDisk &&
            createFinding("one-host", {
              at: byDisk.spec.get("failureDomain").at,
              text: `The pool ${byDisk.object.name} of ${name} spreads its copies over disks, so all copies of some data can be on one node.`,
              change: "Set `failureDomain: host`.",
            }),
        ],
      },
    ];
  },
};

/** The gateway pods through which clients reach an object store. Source: the CephObjectStore reference of rook/rook. */
export const rookGatewayOperator: Operator = {
  name: "Rook object gateway",
  kind: "ceph.rook.io/CephObjectStore",
  knownKeys: "gateway dataPool preservePoolsOnDelete healthCheck",
  read({ name, namespace, spec }, index) {
    const gateway = spec.get("gateway");
    if (gateway.get("externalRgwEndpoints").items[0]) return [];
    const placement = gateway.get("placement");
    return [
      {
        suffix: "-rgw",
        pods: [readPods(gateway, "instances", { scheduling: [pickAffinity(placement), placement] })],
        serviceNames: [`rook-ceph-rgw-${name}`],
        needs: { object: index.list("CephCluster", namespace)[0], by: spec },
      },
    ];
  },
};

const reportPool = ({ object, spec }: CephPool, code: RuleCode, text: string): ConfigFinding => ({
  code,
  severity: "warning",
  at: spec.get("replicated", "size").at,
  text: `The pool ${object.name} ${text}`,
  change: "Set `replicated.size: 3`, with disks on at least three nodes.",
});

const CEPH_PROVISIONER = /\.(rbd|cephfs|nfs)\.csi\.ceph\.com$|^ceph\.rook\.io\//;

/** Makes each workload whose volume has one of Rook's storage classes depend on that Ceph cluster. */
export function addCephDependencies(workloads: readonly ResolvedWorkload[], index: ManifestIndex): ResolvedWorkload[] {
  const clusters = workloads.filter(({ store }) => store?.engine === "ceph");
  if (clusters.length === 0) return [...workloads];
  const defaultClass = index
    .list("StorageClass")
    .find(({ metadata }) => isTrue(metadata.get("annotations", "storageclass.kubernetes.io/is-default-class")));
  const toDependency = (claim: YamlConfigNode): ImportedDependency[] => {
    const { text: className = defaultClass?.name, at } = claim.get("storageClassName");
    const { tree } = index.find("StorageClass", className) ?? {};
    const isCeph = tree ? CEPH_PROVISIONER.test(tree.get("provisioner").text ?? "") : /rook|ceph/.test(className ?? "");
    const namespace = tree?.get("parameters", "clusterID").text;
    const cluster = clusters.find(({ manifest }) => !namespace || (manifest.namespace ?? namespace) === namespace);
    return isCeph && cluster
      ? [{ name: cluster.name, at, basis: { kind: "mount" } as const, origin: "the storage class of its volume" }]
      : [];
  };
  return workloads.map((workload) => {
    if (workload.store?.engine === "ceph") return workload;
    const { manifest, pod, dependsOn = [] } = workload;
    const templates = manifest.spec.get("volumeClaimTemplates").items.map((template) => template.get("spec"));
    const claims = pod.get("volumes").items.flatMap((volume) => {
      const name = volume.get("persistentVolumeClaim", "claimName").text;
      return index.find("PersistentVolumeClaim", name, manifest.namespace)?.spec ?? [];
    });
    return { ...workload, dependsOn: [...dependsOn, ...[...templates, ...claims].flatMap(toDependency)] };
  });
}
