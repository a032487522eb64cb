import { expect, it } from "vitest";
import { resolveForEnvironment } from "../../src/importers/helm/helmfileTemplates.js";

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
