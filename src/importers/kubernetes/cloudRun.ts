import { DEFAULT_REGION } from "../../scenario/managed/defaultZones.js";
import type { ImportedService } from "../shared/importedService.js";
import { CLOUD_VM_SCENARIO_FIELDS, singleReplicaFinding } from "../shared/replicaZonesAndFindings.js";
import { countAutoscaledInstances } from "../terraform/machineGroup.js";
import { placeInRegion } from "../terraform/regions.js";
import { getPodTemplate, isKnativeService, type KubernetesWorkload } from "./workloads.js";

/** Whether a workload is a Knative Service for `gcloud run services replace`, and so runs on no cluster. */
export const runsOnCloudRun = ({ manifest }: KubernetesWorkload): boolean =>
  isKnativeService(manifest) &&
  [manifest.metadata, getPodTemplate(manifest).metadata]
    .flatMap((metadata) => [...metadata.get("annotations").entries, ...metadata.get("labels").entries])
    .some(({ key }) => /^(?:run|cloud)\.googleapis\.com\//.test(key));

/** Builds the managed service, with as many instances as one that Terraform creates. */
export function cloudRunToService({ name, at, replicas, maxReplicas }: KubernetesWorkload): ImportedService {
  const isSingle = maxReplicas === 1;
  const nodes = countAutoscaledInstances(replicas, isSingle ? { value: 1, origin: "maxScale", at } : undefined);
  const text = `${name} runs a single container. Whenever that fails, the service is down until a replacement has started.`;
  const change = "Raise `autoscaling.knative.dev/maxScale` to 2 or more.";
  return {
    name,
    at,
    summary: "Cloud Run",
    fields: {
      managed: { value: "gcp-cloud-run", origin: "Cloud Run", at },
      nodes,
      prices: CLOUD_VM_SCENARIO_FIELDS.prices,
    },
    domains: placeInRegion({ name: DEFAULT_REGION.name, defaultZones: [] }),
    findings: isSingle ? [singleReplicaFinding(at, text, change, { fields: { nodes: 2 } })] : [],
  };
}
