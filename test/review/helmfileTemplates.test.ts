import { expect, it } from "vitest";
import { parseYamlConfigDocuments } from "../../src/input/configFiles/yamlConfigTree.js";
import { resolveForEnvironment } from "../../src/review/formats/helm/helmfileTemplates.js";

const IS_PRODUCTION = 'eq .Environment.Name "prod"';

it.each([
  ["a: {{ .Environment.Name }}-{{ .Values.b }}", "a: prod-{{ .Values.b }}", true],
  [`a: {{ if ${IS_PRODUCTION} }}3{{ else }}1{{ end }}`, "a: 3", true],
  [
    `{{ if not (${IS_PRODUCTION}) }}\na\n{{ else if ne .Environment.Name "dev" }}\nb\n{{ else }}\nc\n{{ end }}`,
    "\n\n\nb\n\n\n",
    true,
  ],
  ['a: {{ or (eq .Environment.Name "dev" "test") (eq "qa" .Environment.Name) | toYaml }}', "a: false", true],
  [`a: {{ or .Values.b (${IS_PRODUCTION}) }}`, "a: true", true],
  [`a: {{ and .Values.b (${IS_PRODUCTION}) }}`, `a: {{ and .Values.b (${IS_PRODUCTION}) }}`, true],
  ["a{{ if .Values.b }}b{{ else }}c{{ end }}d", "ad", false],
  [`a{{ range .Values.b }}{{ if ${IS_PRODUCTION} }}b{{ end }}c{{ end }}d`, "ad", false],
  ['{{ if eq .Environment.Name "dev" }}{{ if .Values.b }}b{{ else }}c{{ end }}{{ end }}{{/* why */}}d', "d", true],
  ["a{{ end }}{{ else }}b", "a", true],
])("resolves %j for prod", (template, text, isComplete) => {
  expect(resolveForEnvironment(template, "prod")).toEqual({ text, isComplete });
});

const [STATE] = parseYamlConfigDocuments({
  file: "prod.yaml",
  text: 'api: {host: "http://api:80", replicas: 3}\nha: True\ndebug: false\nword: "false"\nzero: 0\nlines: "a\\nb"',
});

it.each([
  ["a: {{ .Values.api.replicas }}", "a: 3", true],
  ["a: {{ .StateValues.api.host | quote }}", 'a: "http://api:80"', true],
  ["a: {{ $.Environment.Values.ha }}", "a: true", true],
  ["{{ if .Values.ha }}a{{ end }}{{ if .Values.debug }}b{{ end }}{{ if .Values.zero }}c{{ end }}", "a", true],
  ["{{ if .Values.word }}a{{ end }}", "a", true],
  ['{{ if and .Values.ha (eq .Values.api.host "http://api:80") }}a{{ end }}', "a", true],
  ["a: {{ or .Values.api.host .Values.debug }}", "a: http://api:80", true],
  ["a: {{ or (.Values.zero) (.Values.api.replicas) }}", "a: 3", true],
  ["a: {{ or .Values.missing .Values.api.replicas }}", "a: {{ or .Values.missing .Values.api.replicas }}", true],
  ['{{ if eq (.Values.word) "false" }}a{{ end }}', "a", true],
  ["{{ if .Values.debug | default true }}a{{ end }}", "", false],
  ["a: {{ .Values.lines }} {{ .Values.api }}", "a: {{ .Values.lines }} {{ .Values.api }}", true],
  ["{{ if .Values.missing }}a{{ end }}", "", false],
])("resolves %j with state values", (template, text, isComplete) => {
  expect(resolveForEnvironment(template, "prod", STATE)).toEqual({ text, isComplete });
});
