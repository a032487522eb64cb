import { cloudFormationProjectFormat } from "../formats/cloudformation/project.js";
import { composeProjectFormat } from "../formats/compose/projectFormat.js";
import { createHelmFormat } from "../formats/helm/format.js";
import type { HelmRenderer } from "../formats/helm/renderer.js";
import { kustomizeFormat } from "../formats/kustomize/format.js";
import { nginxProjectFormat } from "../formats/nginx/projectFormat.js";
import { clusterlessFileFormat } from "../formats/recognized/clusterlessFiles.js";
import type { HclParser } from "../formats/terraform/source/syntax/ast.js";
import { createTerraformFormat } from "../formats/terraform/source/terraformFormat.js";
import type { ProjectFormat } from "../model/project.js";

/** What some formats need from the layers above. */
export interface ProjectTools {
  /** Needed only if a file passes `isTerraformSourceFile`. */
  readonly hclParser?: HclParser | undefined;
  /** Without it, Helm charts are only recognized. */
  readonly helmRenderer?: HelmRenderer | undefined;
}

/** Lists the formats whose files mean something only together. The first to claim a file gets it. */
export const listProjectFormats = ({ hclParser, helmRenderer }: ProjectTools = {}): ProjectFormat[] => [
  ...(hclParser ? [createTerraformFormat(hclParser)] : []),
  createHelmFormat(helmRenderer),
  kustomizeFormat,
  cloudFormationProjectFormat,
  composeProjectFormat,
  nginxProjectFormat,
  clusterlessFileFormat,
];
