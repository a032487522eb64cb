import { lineAt, type Place, placeText, type Source } from "../input/source/source.js";
import type { Service } from "./description/service.js";

/**
 * Signs that a system runs at a cloud provider. Image registries and object stores are not among them, because servers anywhere
 * use those.
 */
const CLOUD_SIGNS: readonly (readonly [what: string, pattern: RegExp])[] = [
  [
    "a cloud provider's zone",
    /\b(?:(?:us|eu|ap|sa|ca|me|af|il|mx|cn)-(?:gov-)?(?:central|(?:north|south)(?:east|west)?|east|west)-\d[a-f]|(?:us|europe|asia|australia|me|africa|(?:north|south)america)-[a-z]{4,9}\d{1,2}-[a-f])\b/,
  ],
  [
    "a managed Kubernetes service",
    /\b(?:eks\.amazonaws\.com|cloud\.google\.com\/(?:gke-|neg\b|backend-config)|(?:iam|networking)\.gke\.io|kubernetes\.azure\.com)/,
  ],
  [
    "a cloud provider's disk or load balancer",
    /\b(?:kubernetes\.io\/(?:aws-ebs|gce-pd|azure-disk|(?:aws|azure)-load-balancer)|e[bf]s\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com)/,
  ],
  [
    "a cloud provider's host name",
    /\.(?:(?:ec2|compute)\.internal|(?:rds|elb|cache|compute(?:-1)?)\.amazonaws\.com|cloudapp\.(?:net|azure\.com)|database\.azure\.com)\b/,
  ],
  [
    "a cloud provider's cluster agent",
    /\b(?:fence_(?:aws|azure_arm|gce)|aws-vpc-move-ip|aws[ev]ip|azure-lb|gcp-vpc-move-(?:vip|route))\b/,
  ],
];

/** Says where and how config files show that a system runs in a cloud, without quoting them; undefined if they do not. */
export function findCloudEvidence(sources: readonly Source[], services: readonly Service[]): string | undefined {
  const describe = (at: Place, what: string): string => `${placeText(at)}: ${what}`;
  const rented = services.find(({ fields }) => fields.prices?.value === "cloud");
  if (rented) return describe(rented.at, "a cloud provider's machines");
  for (const { file, text } of sources) {
    const code = text.replace(/(?<!\S)#.*/g, "");
    for (const [what, pattern] of CLOUD_SIGNS) {
      const offset = code.search(pattern);
      if (offset >= 0) return describe({ file, line: lineAt(code, offset) }, what);
    }
  }
  return undefined;
}
