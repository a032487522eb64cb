import { DEFAULT_REGION } from "../../../scenario/managed/defaultZones.js";
import type { ImportedService } from "../../model/importedService.js";
import { reportSingleInstance } from "../../rules/redundancy.js";
import { CLOUD_VM_SCENARIO_FIELDS } from "../shared/replicaZonesAndFindings.js";
import { countAutoscaledInstances } from "../terraform/machineGroup.js";
import { findCommonestRegion, placeInRegion } from "../terraform/regions.js";
import type { KubernetesManifest } from "./manifests.js";
import { getPodTemplate, isKnativeService, type KubernetesWorkload } from "./workloads.js";

/** Whether a workload is a Knative Service for `gcloud run services replace`, and so runs on no cluster. */
export const runsOnCloudRun = ({ manifest }: KubernetesWorkload): boolean =>
  isKnativeService(manifest) &&
  [manifest.metadata, getPodTemplate(manifest).metadata]
    .flatMap((metadata) => [...metadata.get("annotations").entries, ...metadata.get("labels").entries])
    .some(({ key }) => /^(?:run|cloud)\.googleapis\.com\//.test(key));

/** Returns the region in a manifest's label if other services are in named regions too, or else the commonest of theirs. */
function findRegion({ metadata }: KubernetesManifest, others: readonly ImportedService[]): string {
  const home = findCommonestRegion(
    others.flatMap(({ domains = [] }) => domains.map(({ name, kind, region }) => (kind === "region" ? name : region))),
  );
  if (!home || home === DEFAULT_REGION.name) return DEFAULT_REGION.name;
  return (
    /^[a-z]{2,15}-[a-z]{4,9}\d{1,2}$/.exec(metadata.get("labels", "cloud.googleapis.com/location").text ?? "")?.[0] ??
    home
  );
}

/**
 * Builds the managed service, with the same number of instances as a Cloud Run service in Terraform would get.
 * @param others the services of other formats.
 */
export function cloudRunToService(
  { name, at, replicas, maxReplicas, manifest }: KubernetesWorkload,
  others: readonly ImportedService[],
): ImportedService {
  const isSingle = maxReplicas === 1;
  const nodes = countAutoscaledInstances(replicas, isSingle ? { value: 1, origin: "maxScale", at } : undefined);
  const change = "Raise its `maxScale` annotation to 2 or more.";
  return {
    name,
    at,
    summary: "Cloud Run",
    fields: {
      managed: { value: "gcp-cloud-run", origin: "Cloud Run", at },
      nodes,
      prices: CLOUD_VM_SCENARIO_FIELDS.prices,
    },
    domains: placeInRegion({ name: findRegion(manifest, others), defaultZones: [] }),
    findings: isSingle
      ? [reportSingleInstance({ name, at, unit: "container", isReplaced: true }, { change }, { fields: { nodes: 2 } })]
      : [],
  };
}
