// @module-tag deep
import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { runIn, workload, writeRepository } from "./repositoryHelpers.js";

const writeChart = (replicas: string, values: Record<string, string>) => ({
  "shop/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0",
  "shop/templates/web.yaml": workload("web", 1).replace("  replicas: 1", replicas),
  ...values,
});
const check = async (files: Record<string, string>) =>
  (await runIn(writeRepository(files), "check . --render --details")).stdout.replace(/\s+/g, " ");
const writeRelease = (repository: string, values: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop}
spec:
  chart: {spec: {chart: shop, sourceRef: {kind: HelmRepository, name: ${repository}}}}
  values: ${values}`;
const COUNT = "  replicas: {{ .Values.count }}";

describe("the values of a chart", { tags: "helm" }, () => {
  it.each(["values.yaml.example", "values.sample.yaml", "values.yaml.tmpl"])(
    "come from %s if there is no values.yaml",
    async (name) => {
      const output = await check(writeChart(COUNT, { [`shop/${name}`]: "\ncount: 1" }));
      expect(output).toContain(`single-replica shop/${name}:2`);
      expect(output).toContain("This example was read instead.");
    },
  );

  it.each([
    ["shop-charts", false],
    ["bitnami", true],
  ])("come from a HelmRelease only if its repository, %s, is named after the chart", async (repository, isSingle) => {
    const output = await check(
      writeChart(COUNT, { "shop/values.yaml": "count: 1", "flux/shop.yaml": writeRelease(repository, "{count: 3}") }),
    );
    expect(output.includes("single-replica")).toBe(isSingle);
  });

  it("come from a HelmRelease whose OCI repository is named after the chart", async () => {
    const release = writeRelease("", "{count: 3}").replace(
      /chart: .*/,
      "chartRef: {kind: OCIRepository, name: shop-chart}",
    );
    expect(await check(writeChart(COUNT, { "shop/values.yaml": "count: 1", "flux/shop.yaml": release }))).toContain(
      "with 3 pods",
    );
  });

  it("come from a file beside the only chart, even if that has mostly other keys", async () => {
    const files = writeChart(COUNT, { "shop/values.yaml": "count: 3", "values-prod.yaml": "a: 1\nb: 2\ncount: 1" });
    expect(await check(files)).toContain("single-replica values-prod.yaml:3");
  });

  it("stay strings if a release has them in quotes", async () => {
    const output = await check(
      writeChart('  replicas: {{ if eq .Values.isLarge "true" }}3{{ else }}1{{ end }}', {
        "shop/values.yaml": 'isLarge: "false"',
        "flux/shop.yaml": writeRelease("shop", '{isLarge: "true"}'),
      }),
    );
    expect(output).toContain("Deployment with 3 pods");
  });

  it("are for production if the template tests an environment that is not set", async () => {
    const output = await check(
      writeChart(
        '  {{- if contains "prod" .Values.env }}\n  replicas: 1\n  {{- else }}\n  replicas: 2\n  {{- end }}',
        {},
      ),
    );
    expect(output).toContain("single-replica shop/templates/web.yaml:6");
    expect(output).toContain("and for production.");
  });

  it("are not for production if another environment is selected", async () => {
    const count = '  replicas: {{ if contains "prod" .Values.env }}3{{ else }}2{{ end }}';
    const folder = writeRepository(writeChart(count, { "shop/values-staging.yaml": "debug: true" }));
    const { stdout } = await runIn(folder, "check . --render --env staging");
    expect(stdout).toContain("Deployment with 2 pods");
  });

  it("are cited for a variable that a loop or a helper writes", async () => {
    const output = await check({
      ...writeChart("  replicas: 2", { "shop/values.yaml": "env:\n  MODE: fast\n  DB_HOST: db.example.org" }),
      "shop/templates/_env.tpl": '{{- define "env" }}\n- name: REDIS_HOST\n  value: cache.example.org\n{{- end }}',
      "shop/templates/web.yaml": workload("web", 2).replace(
        "env:\n",
        `env:
            {{- include "env" . | nindent 12 }}
            {{- range $name, $value := .Values.env }}
            - name: {{ $name }}
              value: {{ $value }}
            {{- end }}\n`,
      ),
    });
    expect(output).toContain("values.yaml:3 (DB_HOST)");
    expect(output).toContain("_env.tpl:2 (REDIS_HOST)");
  });

  it("do not put their chart among the skipped files", async () => {
    const files = writeChart(COUNT, { "shop/values.yaml": "count: 1", "shop/values-prod.yaml": "count: 2" });
    expect(await check(files)).not.toContain("Skipped");
  });

  it("lead to the branch of the template that was rendered", async () => {
    const output = await check(
      writeChart("  {{- if .Values.isLarge }}\n  replicas: 3\n  {{- else }}\n  replicas: 1\n  {{- end }}", {}),
    );
    expect(output).toContain("single-replica shop/templates/web.yaml:8");
  });
});

describe("a Helmfile", { tags: "helm" }, () => {
  const files = {
    ...writeChart(COUNT, { "shop/values.yaml": "count: 3" }),
    "old/Chart.yaml": "apiVersion: v2\nname: old\nversion: 1.0.0",
    "old/templates/all.yaml": workload("leftover", 1),
    "helmfile.yaml": `environments: {staging: {}, production: {}}
---
releases:
  - {name: shop, chart: ./shop, values: [shop.yaml.gotmpl]}`,
    "shop.yaml.gotmpl": `token: {{ requiredEnv "TOKEN" }}
{{ if eq .Environment.Name "production" }}
count: 1
{{ else }}
count: 2
{{ end }}`,
  };

  it("passes the values of a template that apply to the environment", async () => {
    const output = await check(files);
    expect(output).toContain("single-replica shop.yaml.gotmpl:3");
    expect(output).toContain("Not read helmfile.yaml");
    expect(output).toMatch(/Read - Helm: (?:\S+, ){3}[^\s,]+ /);
  });

  it("deploys only the charts that it releases", async () => {
    expect(await check(files)).not.toContain("leftover");
  });
});

describe("a chart", { tags: "helm" }, () => {
  const chart = writeChart(COUNT, { "shop/values.yaml": "count: 1" });
  const store = workload("postgres", 1, {}, "postgres");

  it.each(
    sampleCases(3, [
      ["the same workload", `${workload("web", 1, {}, "other/web")}---\n${store}`, true],
      ["its image and a database", `${workload("site", 1, {}, "shop/web")}---\n${store}`, true],
      ["only its image", workload("site", 1, {}, "shop/web"), false],
      ["another application", `${workload("blog", 1)}---\n${store}`, false],
    ]),
  )("is an alternative to manifests with %s", async (_, manifests, isAlternative) => {
    const output = await check({ ...chart, "manifests/all.yaml": manifests });
    expect(output.includes("another installation of the same services")).toBe(isAlternative);
  });

  it("renders without a required value whose message has braces", async () => {
    const replicas = `  replicas: 1\n  # {{ required "see jsonpath='{.data.user}'" .Values.user }}`;
    expect(await check(writeChart(replicas, { "shop/values.yaml": "count: 1" }))).toContain("single-replica");
  });

  it("cites a variable at its own line after a loop over others", async () => {
    const variables = `{{- range .Values.extra }}
            - name: {{ . }}
              value: "1"
{{- end }}
            - name: DB_HOST
              value: db.example.org
            - name: LAST
              value: "1"`;
    const template = workload("web", 1, { A: "b" }).replace(/env:.*?(?=\n---)/s, `env:\n${variables}`);
    const line = template.split("\n").findIndex((text) => text.includes("db.example.org")) + 1;
    const extra = Array.from({ length: 3 }, (_, i) => `X${i}`).join(", ");
    const output = await check({
      ...chart,
      "shop/values.yaml": `extra: [${extra}]`,
      "shop/templates/web.yaml": template,
    });
    expect(output).toContain(`web.yaml:${line} (DB_HOST)`);
  });

  it("gives the same names in every run", async () => {
    const name =
      'web-{{ printf "%s" now | date "2006" }}{{ now | date "01" }}-{{ randAlphaNum 3 | lower }}-{{ uuidv4 | trunc 2 }}-{{ "now" }}';
    const template = workload("web", 1).replace("metadata: {name: web}", `metadata:\n  name: ${name}`);
    expect(await check({ ...chart, "shop/templates/web.yaml": template })).toContain("web-200001-aaa-00-now");
  });
});
