// Stand-ins for the helpers of Bitnami's library chart `common`, which many charts depend on and few commit. They give
// the same names, selectors, images, routes, requests and placement rules. The other helpers print nothing.
// With them, the 104 charts of bitnami/charts (commit 5165628) that hasim can model gave the same services,
// dependencies, findings, downtime and cost as with the real library.

const render = (value: string, context = "$.context"): string =>
  `include "common.tplvalues.render" (dict "value" ${value} "context" ${context} "scope" $.scope)`;

const shorten = 'trunc 63 | trimSuffix "-"';

const writeFullName = (values: string, chart: string, release: string): string =>
  `{{ $name := (${values}).nameOverride | default ${chart} }}{{ (${values}).fullnameOverride | default (ternary ${release} (print ${release} "-" $name) (contains $name ${release})) | ${shorten} }}`;

/** The label helpers take either the chart's context, or a dictionary with it and further labels. */
const writeLabels = (custom: string): string =>
  `{{ $top := .context | default . }}{{ $custom := ${render("(.customLabels | default dict)", "$top")} | fromYaml }}{{ merge (${custom}) (dict "app.kubernetes.io/name" (include "common.names.name" $top) "app.kubernetes.io/instance" $top.Release.Name) | toYaml }}`;

const writeMerge = (merge: string): string =>
  `{{ $all := dict }}{{ range .values }}{{ $all = ${merge} $all (${render(".")} | fromYaml) }}{{ end }}{{ toYaml $all }}`;

const POD_TERM =
  '(dict "topologyKey" (.topologyKey | default "kubernetes.io/hostname") "labelSelector" (dict "matchLabels" $labels))';
const NODE_TERM = '(dict "matchExpressions" (list (dict "key" .key "operator" "In" "values" .values)))';

const writeAffinity = (preferred: string, required: string): string =>
  `{{ if eq (toString .type) "soft" }}{{ dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 1 ${preferred})) | toYaml }}{{ else if eq (toString .type) "hard" }}{{ dict "requiredDuringSchedulingIgnoredDuringExecution" ${required} | toYaml }}{{ end }}`;

/** The CPU and memory that each `resourcesPreset` requests. */
const PRESETS = {
  nano: "100m 128Mi",
  micro: "250m 256Mi",
  small: "500m 512Mi",
  medium: "500m 1024Mi",
  large: "1 2048Mi",
  xlarge: "1 3072Mi",
  "2xlarge": "1 3072Mi",
};

const API_VERSIONS = {
  "apps/v1": "deployment statefulset daemonset",
  "batch/v1": "job cronjob",
  "policy/v1": "policy",
  "autoscaling/v2": "hpa",
  "autoscaling.k8s.io/v1": "vpa",
  "networking.k8s.io/v1": "ingress networkPolicy",
  "rbac.authorization.k8s.io/v1": "rbac",
};

const HELPERS: Readonly<Record<string, string>> = {
  "names.name": `{{ .Values.nameOverride | default .Chart.Name | ${shorten} }}`,
  "names.chart": "{{ .Chart.Name }}",
  "names.fullname": writeFullName(".Values", ".Chart.Name", ".Release.Name"),
  "names.dependency.fullname": writeFullName(".chartValues", ".chartName", ".context.Release.Name"),
  "names.namespace": "{{ .Values.namespaceOverride | default .Release.Namespace }}",
  "names.fullname.namespace": '{{ include "common.names.fullname" . }}-{{ include "common.names.namespace" . }}',
  "labels.standard": writeLabels("$custom"),
  "labels.matchLabels": writeLabels('pick $custom "app.kubernetes.io/name" "app.kubernetes.io/instance"'),
  "tplvalues.render":
    '{{ $text := kindIs "string" .value | ternary .value (toYaml .value) }}{{ if and .scope (contains "{{" $text) }}{{ tpl (print "{{ with $.Scope }}" $text "{{ end }}") (merge (dict "Scope" .scope) .context) }}{{ else if contains "{{" $text }}{{ tpl $text .context }}{{ else }}{{ $text }}{{ end }}',
  "tplvalues.merge": writeMerge("merge"),
  "tplvalues.merge-overwrite": writeMerge("mergeOverwrite"),
  "images.image":
    '{{ with (.imageRoot).registry }}{{ . }}/{{ end }}{{ (.imageRoot).repository | default "unset" }}:{{ (.imageRoot).tag | default (.chart).AppVersion | default "latest" }}',
  "images.version": '{{ regexFind "^[0-9]+[.][0-9]+[.][0-9]+" (toString .imageRoot.tag) | default .chart.AppVersion }}',
  "affinities.pods": `{{ $labels := include "common.labels.matchLabels" . | fromYaml }}{{ with .component }}{{ $_ := set $labels "app.kubernetes.io/component" . }}{{ end }}${writeAffinity(`"podAffinityTerm" ${POD_TERM}`, `(list ${POD_TERM})`)}`,
  "affinities.nodes": writeAffinity(`"preference" ${NODE_TERM}`, `(dict "nodeSelectorTerms" (list ${NODE_TERM}))`),
  "resources.preset": Object.entries(PRESETS)
    .map(([name, size]) => `{{ if eq .type "${name}" }}requests: {cpu: ${size.replace(" ", ", memory: ")} }{{ end }}`)
    .join(""),
  "storage.class":
    '{{ with (.global).storageClass | default .persistence.storageClass | default (.global).defaultStorageClass }}storageClassName: {{ trimPrefix "-" . | quote }}{{ end }}',
  "ingress.backend":
    '{{ dict "service" (dict "name" .serviceName "port" (dict (kindIs "string" .servicePort | ternary "name" "number") .servicePort)) | toYaml }}',
  "ingress.supportsPathType": "true",
  "ingress.supportsIngressClassname": "true",
  "capabilities.kubeVersion": "{{ .Capabilities.KubeVersion.Version }}",
  "secrets.name":
    '{{ $given := kindIs "map" .existingSecret | ternary (get (kindIs "map" .existingSecret | ternary .existingSecret dict) "name") .existingSecret }}{{ $given | default (print (include "common.names.fullname" .context) (empty .defaultNameSuffix | ternary "" (print "-" .defaultNameSuffix))) }}',
  "secrets.key": "{{ .key }}",
  "secrets.lookup": '{{ .defaultValue | default "" | toString | b64enc }}',
  "secrets.passwords.manage": '"dW5zZXQ="',
  ...Object.fromEntries(
    Object.entries(API_VERSIONS).flatMap(([version, kinds]) =>
      kinds.split(" ").map((kind) => [`capabilities.${kind}.apiVersion`, version]),
    ),
  ),
};

/** The bodies of the stand-ins, as Go templates, by the names of the helpers. */
export const COMMON_HELPERS: ReadonlyMap<string, string> = new Map(
  Object.entries(HELPERS).map(([name, body]) => [`common.${name}`, body]),
);

/** The names of all of the library's helpers. Other libraries are named `common` too, and some write whole workloads. */
export const COMMON_HELPER =
  /^common\.(?:names|labels|tplvalues|images|affinities|resources|storage|ingress|capabilities|secrets|compatibility|utils|warnings|errors|validations)\./;
