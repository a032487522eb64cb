import { formatSourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../../kernel/collections.js";
import { listNamePrefixes } from "../../../catalog/hostNames.js";
import { findSubnetZones } from "../awsNetwork.js";
import type { TerraformInventory, TerraformResource } from "../parseResources.js";
import { buildConfigNode, createTranslatedResource } from "../translatedResource.js";
import { formatResourceReference } from "../valueMarkers.js";
import { listReleaseWorkloads } from "./helmReleases.js";
import { translateManifest } from "./manifests.js";
import { listIngressRoutes, listProviderWorkloads } from "./providerObjects.js";
import { type DeclaredWorkload, getNamespace, MODELED_WORKLOAD, UNMODELED_WORKLOAD } from "./workload.js";

/** The cluster that workloads run on. */
interface PodCluster {
  readonly platform: string;
  readonly managed: string;
  readonly zones: readonly string[];
}

/** Whether a root runs its pods on Fargate, and has no nodes. */
export const runsOnlyFargatePods = ({ resources }: TerraformInventory): boolean =>
  resources.some(({ type }) => type === "aws_eks_fargate_profile") &&
  !resources.some(
    ({ type, values }) =>
      /^aws_(?:eks_node|autoscaling)_group$/.test(type) ||
      (type === "helm_release" && values.get("chart").text?.includes("karpenter")),
  );

/** What pods are called and modeled as, by the type of their cluster. */
const POD_PLATFORMS = new Map([
  ["aws_eks_cluster", { platform: "Pods on EKS", managed: "aws-ecs" }],
  ["azurerm_kubernetes_cluster", { platform: "Pods on AKS", managed: "azure-aks-pods" }],
  ["google_container_cluster", { platform: "Pods on GKE", managed: "gcp-gke-pods" }],
]);

function findOnlyCluster(inventories: readonly TerraformInventory[]): PodCluster | undefined {
  const [found, other] = inventories.flatMap((inventory) =>
    inventory.resources
      .filter(({ type, isData }) => POD_PLATFORMS.has(type) && !isData)
      .map((cluster) => ({ inventory, cluster })),
  );
  if (!found || other) return undefined;
  const { inventory, cluster } = found;
  const zones = findSubnetZones(inventory, cluster, "vpc_config", "subnet_ids");
  return {
    ...POD_PLATFORMS.get(cluster.type)!,
    ...(runsOnlyFargatePods(inventory) && { platform: "EKS on Fargate", managed: "aws-ecs-fargate" }),
    zones: typeof zones === "number" ? [] : zones,
  };
}

/** Replaces the Helm releases, Deployments and StatefulSets of applications with one resource for each workload. */
export function translateWorkloads(inventories: readonly TerraformInventory[]): TerraformInventory[] {
  const cluster = findOnlyCluster(inventories);
  return inventories.map((inventory) => {
    const all = inventory.resources.map(translateManifest);
    const own = all.filter(({ type, isData }) => !isData && /^(?:helm|kubernetes)_/.test(type));
    const declared = [
      ...own.filter(({ type }) => type === "helm_release").flatMap(listReleaseWorkloads),
      ...listProviderWorkloads(own),
    ];
    if (declared.length === 0) return inventory;
    const byHost = new Map(
      declared.flatMap((workload) =>
        (workload.hosts ?? []).map((host) => [`${getNamespace(workload.source)}/${host}`, workload]),
      ),
    );
    // A chart's Services begin with the name of its release.
    const routes = groupBy(listIngressRoutes(own), ({ service, namespace }) =>
      listNamePrefixes(service.slice(0, 63))
        .map((name) => byHost.get(`${namespace}/${name}`))
        .find(Boolean),
    );
    const workloads = declared.map((workload) => ({ ...workload, route: routes.get(workload)?.[0] ?? workload.route }));
    const bySource = groupBy(workloads, ({ source }) => source);
    const resources = all.flatMap((resource) => {
      const parts = bySource.get(resource);
      return parts ? translateSource(parts, cluster) : resource;
    });
    return { ...inventory, resources: [...resources, ...listLoadBalancers([...bySource.values()])] };
  });
}

const getAddress = ({ address }: TerraformResource, index: number): string =>
  index === 0 ? address : `${address}.${index}`;

const getName = ({ address }: TerraformResource): string =>
  address.replace(/\bmodule\.|\[0\]|\.this(?![\w-])|\b(?:helm_release|kube(?:rnetes|ctl)_\w+)\./g, "");

/** Lists the Application Load Balancers that the AWS controller creates, one for each Ingress. */
function listLoadBalancers(sources: readonly (readonly DeclaredWorkload[])[]): TerraformResource[] {
  const targets = sources.flatMap((parts) =>
    parts.flatMap(({ source, route }, i) =>
      route?.isAlb ? { source, at: route.at, address: getAddress(source, i) } : [],
    ),
  );
  return [...groupBy(targets, ({ at }) => formatSourceLocation(at)).values()].map((same) =>
    createTranslatedResource({
      address: `${same[0].address}.alb`,
      name: `${getName(same[0].source)}.ingress`,
      at: same[0].at,
      type: "aws_lb",
      syntax: "hcl",
      attributes: { ingress: same.map(({ address }) => formatResourceReference(address, "id")) },
    }),
  );
}

/** Translates the workloads of one resource. The first keeps its address, so that references to it still hold. */
function translateSource(parts: readonly DeclaredWorkload[], cluster: PodCluster | undefined): TerraformResource[] {
  const { source } = parts[0]!;
  const base = getName(source);
  const stores = parts.flatMap(({ store, section, settings }, i) =>
    store && section
      ? [{ [section]: buildConfigNode(section, settings.at, formatResourceReference(getAddress(source, i), "id")) }]
      : [],
  );
  return parts.map(({ section, label, settings, replicas, fix, store, hosts, route }, i) => {
    const [address, name] = [getAddress(source, i), section ? `${base}.${section}` : base];
    const at = (section && (replicas ?? settings).at) || source.at;
    const workload = createTranslatedResource({
      address,
      type: cluster && replicas && !store ? MODELED_WORKLOAD : UNMODELED_WORKLOAD,
      at,
      name,
      syntax: "hcl",
      assumptions: source.assumptions ?? [],
      attributes: {
        settings: store ? undefined : settings,
        stores: store ? undefined : stores,
        replicas,
        // These are labels, which are never searched for references.
        labels: {
          label,
          fix,
          store,
          hosts,
          namespace: getNamespace(source),
          release: source.address,
          ...cluster,
          route: route && !route.isAlb ? buildConfigNode("route", route.at, route.origin) : undefined,
        },
      },
    });
    // A Deployment's references hold even where its values are known, such as the name of a Secret.
    const references = source.type === "helm_release" ? [] : (source.references ?? []);
    return { ...workload, references };
  });
}
