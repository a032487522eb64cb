import { composeProjectFormat } from "../compose/projectFormat.js";
import { nginxProjectFormat } from "../nginx/projectFormat.js";
import type { HclParser } from "../terraform/source/syntax/ast.js";
import { createTerraformFormat } from "../terraform/source/terraformFormat.js";
import type { ProjectFormat } from "./project.js";

/** What some formats need from the layers above. */
export interface ProjectTools {
  /** Needed only if a file passes `isTerraformSourceFile`. */
  readonly hclParser?: HclParser | undefined;
}

/** Lists the formats whose files mean something only together. The first to claim a file gets it. */
export const listProjectFormats = ({ hclParser }: ProjectTools = {}): ProjectFormat[] => [
  ...(hclParser ? [createTerraformFormat(hclParser)] : []),
  composeProjectFormat,
  nginxProjectFormat,
];
