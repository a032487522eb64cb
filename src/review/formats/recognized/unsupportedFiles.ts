import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { adviseOnAnsibleInventory, CHECK_RENDERED_CONFIG, isAnsibleInventory, isAnsiblePlaybook } from "./ansible.js";
import { adviseOnChaosExperiment } from "./chaosMesh.js";

/** A file of a common tool that hasim knows but cannot read. */
export interface UnsupportedFile {
  /** What it is, as a noun phrase that can follow "is": "a Bicep template". */
  readonly kind: string;
  /** One sentence on what to do. Backticks enclose the command. */
  readonly advice: string;
  /** The same with FILE for the file's path. */
  readonly generalAdvice: string;
  /** Set if it only reports on a system, so that leaving it out hides nothing that is deployed. */
  readonly isReport?: true | undefined;
}

interface UnsupportedKind extends Omit<UnsupportedFile, "advice" | "generalAdvice"> {
  /** Must not match any file that an importer can read, because this takes precedence. */
  matches(source: ImportedTextFile): boolean;
  /** @param path the file's path, or "FILE" if a shell would need it quoted. */
  advise(path: string, source: ImportedTextFile): string;
}

const isNamed = ({ file }: ImportedTextFile, pattern: RegExp): boolean =>
  pattern.test(file.slice(Math.max(file.lastIndexOf("/"), file.lastIndexOf("\\")) + 1));

/** Whether a file has API objects, and all of them belong to this API group. */
function holdsOnlyApiGroup({ text }: ImportedTextFile, group: string): boolean {
  const versions = text.includes(group) ? text.match(/^apiVersion *:.*/gm) : null;
  return versions?.every((line) => line.includes(group)) ?? false;
}

/** Whether a text has comments and nothing else. */
export const holdsOnlyComments = (text: string): boolean =>
  !/^[ \t]*(?![#;]|\/\/|(?:---|\.\.\.)[ \t]*$)\S/m.test(text) && /[#;/]/.test(text);

const API_OBJECT = /^(?:- )?["']?(?:apiVersion|AWSTemplateFormatVersion)["']? *:/m;
/** Keys by convention of `helm create` and the widespread charts, at the top level or in a component's section. */
const HELM_VALUES_KEY =
  /^(?: {2})?(?:replicaCount|nameOverride|fullnameOverride|imageRegistry|podAnnotations|podSecurityContext) *:/m;
/** Bitnami's charts have an `architecture` key, like a scenario. */
const BITNAMI_ARCHITECTURE = /^architecture *: *["']?(?:replication|replicaset|standalone)\b/m;
const BITNAMI_SECTION = /^(?:auth|master|replica|primary|secondary|readReplicas|sentinel|global|persistence) *:/m;
/** Keys of scenarios and Compose files, which anyone may save as values.yaml. */
const READABLE_KEY = /^(?:architecture|needs|stack|drill|experiment|services|loop_wait|restapi) *:/m;

function isHelmValues(source: ImportedTextFile): boolean {
  const { text } = source;
  if (API_OBJECT.test(text) || /^\s*[{[]/.test(text)) return false;
  if (HELM_VALUES_KEY.test(text) && !/^stack *:/m.test(text)) return true;
  if (BITNAMI_ARCHITECTURE.test(text) && BITNAMI_SECTION.test(text)) return true;
  return isNamed(source, /(?:^|[-_.])values(?:[-_.][\w.-]{1,60})?\.ya?ml$/) && !READABLE_KEY.test(text);
}

const HELM_SECTION_KEY =
  /^ {1,8}(?:enabled *: *(?:true|false)\b|(?:pullPolicy|persistence|storageClass|existingSecret|nodeSelector|tolerations) *:)/m;

/** Whether YAML has the keys that charts usually have. Applications have them too, so this is only a last resort. */
export const resemblesHelmValues = ({ text }: ImportedTextFile): boolean =>
  HELM_SECTION_KEY.test(text) && !API_OBJECT.test(text);

export const adviseOnHelmValues = (source: ImportedTextFile, path = toShellWord(source.file)): string =>
  `Render it with its chart: \`helm template CHART -f ${path} | hasim check -\`.`;

/** Returns a path for a suggested command, or a placeholder if a shell would give its characters a meaning. */
export const toShellWord = (path: string, placeholder = "FILE"): string =>
  /^[\w./][\w./-]*$/.test(path) ? path : placeholder;

const importsPackage = (source: ImportedTextFile, pattern: RegExp): boolean =>
  isNamed(source, /\.(?:[cm]?[jt]s|py|go|java|cs)$/) && pattern.test(source.text);

const EXPORT_FROM_AZURE =
  "Export the deployed resources as Terraform with `aztfexport resource-group NAME`, then run `hasim check .` in that folder.";

/** Whether a file is JSON with all these keys. Manifests, templates and plans may hold any key, and are never such a report. */
const isJsonReport = ({ text }: ImportedTextFile, ...keys: readonly RegExp[]): boolean =>
  /^\s*[[{]/.test(text) &&
  keys.every((key) => key.test(text)) &&
  !/"(?:apiVersion|Resources|format_version|terraform_version)"\s*:/.test(text);

const EXPORT_DEPENDENCIES =
  "Export the dependency list of Jaeger (`/api/dependencies`) or Zipkin (`/api/v2/dependencies`) instead, and check it with the manifests.";

const KINDS: readonly UnsupportedKind[] = [
  {
    kind: "a file of only comments",
    matches: ({ text }) => holdsOnlyComments(text),
    advise: () => "Pass the file that holds the settings in effect, or estimate a design with `hasim init`.",
  },
  {
    kind: "a Bicep template",
    matches: (source) =>
      isNamed(source, /\.bicep(?:param)?$/) || /^resource \w+ 'Microsoft\.[\w./]+@\d{4}-/m.test(source.text),
    advise: () => EXPORT_FROM_AZURE,
  },
  {
    kind: "an Azure Resource Manager template",
    matches: ({ text }) =>
      /^\s*\{/.test(text) && /"\$schema" *: *"https?:\/\/schema\.management\.azure\.com/.test(text),
    advise: () => EXPORT_FROM_AZURE,
  },
  {
    kind: "a Chaos Mesh experiment",
    matches: (source) => holdsOnlyApiGroup(source, "chaos-mesh.org/"),
    advise: (_, source) => adviseOnChaosExperiment(source),
  },
  {
    kind: "a distributed trace",
    isReport: true,
    matches: (source) => isJsonReport(source, /"traceI[dD]"\s*:/, /"(?:spanI[dD]|localEndpoint)"\s*:/),
    advise: () => EXPORT_DEPENDENCIES,
  },
  {
    kind: "a Kiali graph",
    isReport: true,
    matches: (source) => isJsonReport(source, /"graphType"\s*:/, /"elements"\s*:/),
    advise: () => EXPORT_DEPENDENCIES,
  },
  {
    kind: "a Backstage catalog",
    isReport: true,
    matches: (source) => holdsOnlyApiGroup(source, "backstage.io/"),
    advise: () => EXPORT_DEPENDENCIES,
  },
  {
    kind: "a Skaffold configuration",
    matches: (source) => holdsOnlyApiGroup(source, "skaffold/"),
    advise: (path) => `Check its manifests with \`skaffold render -f ${path} --digest-source=none | hasim check -\`.`,
  },
  {
    kind: "a Helmfile",
    matches: (source) =>
      isNamed(source, /^helmfile[\w.-]{0,60}\.ya?ml(?:\.gotmpl)?$/) ||
      (/^releases *:/m.test(source.text) && /^[ -]+chart *:/m.test(source.text) && !API_OBJECT.test(source.text)),
    advise: (path) => `Check its manifests with \`helmfile -f ${path} template | hasim check -\`.`,
  },
  {
    kind: "Jsonnet source code",
    matches: (source) => isNamed(source, /\.(?:j|lib)sonnet$/),
    advise: (path, { file }) =>
      `Check its output with \`jsonnet ${file.endsWith(".jsonnet") ? path : "main.jsonnet"} | hasim check -\`.`,
  },
  {
    kind: "Dhall source code",
    matches: (source) => isNamed(source, /\.dhall$/),
    advise: (path) => `Check its output with \`dhall-to-yaml --documents --file ${path} | hasim check -\`.`,
  },
  {
    kind: "a Nomad job",
    matches: (source) => isNamed(source, /\.nomad(?:\.hcl)?$/) || /^job +"[^"\n]+" *\{/m.test(source.text),
    advise: () => "Simulate how Nomad replaces a lost allocation with `hasim drill --platform nomad --fault hostLoss`.",
  },
  {
    kind: "a Serverless Framework service",
    matches: (source) =>
      isNamed(source, /^serverless\.(?:ya?ml|[jt]s|json)$/)
        ? /\bprovider\b/.test(source.text) && !API_OBJECT.test(source.text)
        : [/^service *:/m, /^provider *:/m, /^functions *:/m].every((key) => key.test(source.text)),
    advise: () =>
      "Check its CloudFormation template with `serverless package && hasim check .serverless/cloudformation-template-update-stack.json`.",
  },
  {
    kind: "the configuration of an app on a hosting platform",
    matches: (source) =>
      isNamed(source, /^(?:(?:fly|netlify|railway|wrangler)\.toml|(?:railway|vercel|wrangler)\.jsonc?)$/) ||
      (isNamed(source, /^render\.ya?ml$/) &&
        /^ *- +(?:type|name) *:/m.test(source.text) &&
        !API_OBJECT.test(source.text)) ||
      (isNamed(source, /^amplify\.ya?ml$/) && /^[ -]*frontend *:/m.test(source.text)),
    advise: () => "To count that app, describe it in a hasim.yaml, or estimate it with `hasim init`.",
  },
  {
    kind: "a cdk8s program",
    matches: (source) => isNamed(source, /^cdk8s\.yaml$/) || importsPackage(source, /from ["']?cdk8s\b/),
    advise: () => "Check its manifests with `cdk8s synth --stdout | hasim check -`.",
  },
  {
    kind: "an AWS CDK program",
    matches: (source) =>
      isNamed(source, /^cdk\.json$/) ||
      importsPackage(
        source,
        /["'](?:aws-cdk-lib|@aws-cdk\/)|^(?:from|import) aws_cdk\b|aws-cdk-go|amazon\.awscdk|Amazon\.CDK/m,
      ),
    advise: () => "Check its CloudFormation templates with `cdk synth && hasim check cdk.out/*.template.json`.",
  },
  {
    kind: "a Pulumi program",
    matches: (source) =>
      isNamed(source, /^Pulumi(?:\.[\w.-]{1,60})?\.ya?ml$/) ||
      importsPackage(
        source,
        /["']@pulumi\/|^(?:from|import) pulumi|github\.com\/pulumi\/|com\.pulumi\b|^using Pulumi\b/m,
      ),
    advise: () =>
      "Check what it deployed to Kubernetes with `kubectl get nodes,deploy,sts,svc,ingress,pdb -A -o json | hasim check -`, or describe the system with `hasim init`.",
  },
  {
    kind: "an Ansible inventory",
    matches: isAnsibleInventory,
    advise: (_, source) => adviseOnAnsibleInventory(source),
  },
  { kind: "an Ansible playbook", matches: isAnsiblePlaybook, advise: () => `${CHECK_RENDERED_CONFIG}.` },
  {
    kind: "a values file for a Helm chart",
    matches: isHelmValues,
    advise: (path, source) => adviseOnHelmValues(source, path),
  },
];

/** Recognizes a file of a common tool that hasim cannot read, and says what to do instead. Never throws. */
export function recognizeUnsupportedFile(source: ImportedTextFile): UnsupportedFile | undefined {
  const found = source.importer ? undefined : KINDS.find(({ matches }) => matches(source));
  if (!found) return undefined;
  const { kind, isReport, advise } = found;
  return { kind, isReport, advice: advise(toShellWord(source.file), source), generalAdvice: advise("FILE", source) };
}
