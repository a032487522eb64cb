// @module-tag deep
import { describe, expect, it } from "vitest";
import { writeApp, writeEnv } from "../graphHelpers.js";
import { reviewWithoutFigures, workload, writeRepository } from "./repositoryHelpers.js";

it("renders a chart that takes a host name from a missing dependency", { tags: "helm" }, async () => {
  const folder = writeRepository({
    "Chart.yaml":
      "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: postgresql, version: 1.0.0, repository: oci://example.org}]",
    "templates/web.yaml": writeApp("web", { container: writeEnv({ DB_HOST: "HOST" }) }).replace(
      '"HOST"',
      '{{ template "postgresql.v1.primary.fullname" .Subcharts.postgresql }}',
    ),
  });
  const { dependencies } = (await reviewWithoutFigures(folder, { render: true })).endToEnd;
  expect(dependencies).toMatchObject([{ from: "web", to: "shop-postgresql" }]);
});

describe("a chart whose dependencies are not committed", { tags: "helm" }, () => {
  const check = async (values: string, template: string) => {
    const folder = writeRepository({
      "Chart.yaml": `apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:
- {name: common, version: 2.0.0, repository: oci://example.org}
- {name: redis, version: 1.0.0, repository: oci://example.org}`,
      "values.yaml": values,
      "templates/web.yaml": template,
    });
    return await reviewWithoutFigures(folder, { render: true });
  };
  const writeDeployment = (
    host: string,
  ): string => `apiVersion: {{ include "common.capabilities.deployment.apiVersion" . }}
kind: Deployment
metadata:
  name: {{ include "common.names.fullname" . }}
spec:
  replicas: 2
  selector:
    matchLabels: {{- include "common.labels.matchLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "common.labels.standard" (dict "customLabels" .Values.podLabels "context" $) | nindent 8 }}
    spec:
      {{- include "common.images.renderPullSecrets" (dict "context" $) | nindent 6 }}
      affinity:
        podAntiAffinity: {{- include "common.affinities.pods" (dict "type" .Values.spread "context" $) | nindent 10 }}
      containers:
        - name: app
          image: {{ include "common.images.image" (dict "imageRoot" .Values.image) }}
          resources: {{- include "common.resources.preset" (dict "type" "small") | nindent 12 }}
          env:
            - name: REDIS_HOST
              value: ${host}
`;
  const values = "image: {repository: acme/shop, tag: '1'}\nfullnameOverride: store\nredis: {enabled: true}\n";

  it.each([
    ["hard", false],
    ["none", true],
  ])(
    "gets names and placement rules from stand-ins for Bitnami's library, with the spread %s",
    async (spread, isRisky) => {
      const host = '{{ template "common.names.fullname" .Subcharts.redis }}';
      const { endToEnd, findings } = await check(`${values}spread: ${spread}`, writeDeployment(host));
      expect(endToEnd.dependencies).toMatchObject([{ from: "store", to: "shop-redis" }]);
      expect(endToEnd.unmodeled.map(({ name }) => name)).not.toContain("shop-common");
      expect(findings.some(({ code, service }) => code === "not-spread" && service === "store")).toBe(isRisky);
    },
  );

  it("is rendered although a block reads defaults of the missing chart", async () => {
    const host = "{{ with .Values.redis }}{{ if .sentinel.enabled }}other{{ else }}shop-redis{{ end }}{{ end }}";
    const { endToEnd } = await check(values, writeDeployment(host));
    expect(endToEnd.dependencies).toMatchObject([{ from: "store", to: "shop-redis" }]);
  });
});

describe("a chart", { tags: "helm" }, () => {
  const CHART = { "Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0" };
  const writeWorkload = (name: string, replicas: string): string =>
    workload(name, 1)
      .replace(`metadata: {name: ${name}}`, `metadata:\n  name: {{ .Release.Name }}-${name}`)
      .replace("replicas: 1", `replicas: ${replicas}`);

  it("with two Deployments in one template has each fixed by its own value", async () => {
    const folder = writeRepository({
      ...CHART,
      "values.yaml": "web: {replicas: 1}\napi: {replicas: 1}",
      "templates/all.yaml": ["web", "api"]
        .map((name) => writeWorkload(name, `{{ .Values.${name}.replicas }}`))
        .join("---\n"),
    });
    const { findings } = await reviewWithoutFigures(folder, { render: true });
    const { line, change } = findings.find(({ service, code }) => service === "shop-api" && code === "single-replica");
    expect({ line, change }).toEqual({ line: 2, change: expect.stringContaining("api.replicas: 2") });
  });

  it("gets the values of prod-env.yaml in its folder", async () => {
    const folder = writeRepository({
      ...CHART,
      "values.yaml": "web: {replicas: 1}",
      "prod-env.yaml": "web: {replicas: 4}\nnfs: {}",
      "templates/web.yaml": writeWorkload("web", "{{ .Values.web.replicas }}"),
    });
    expect((await reviewWithoutFigures(folder, { render: true })).services[0].understood).toContain("4 pods");
  });

  it.each([
    ["", "3 pods"],
    ["variables: {site.stage: test}", "1 pod"],
  ])("that reads a value without a default is rendered with the settings %j", async (settings, pods) => {
    const template = writeWorkload("web", '{{ if contains "prod" .Values.site.stage }}3{{ else }}1{{ end }}');
    const folder = writeRepository({ ...CHART, "templates/web.yaml": template, "hasim.yaml": settings });
    expect((await reviewWithoutFigures(folder, { render: true })).services[0].understood).toContain(pods);
  });
});

it("names the key of a dependency in the fix for its values", { tags: "helm" }, async () => {
  const folder = writeRepository({
    "Chart.yaml":
      "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: rabbitmq, version: 1.0.0, repository: https://charts.bitnami.com/bitnami}]",
    "templates/web.yaml": workload("web", 2, { AMQP_URL: "amqp://shop-rabbitmq" }),
  });
  const { findings } = await reviewWithoutFigures(folder, { render: true });
  expect(findings[0].change).toBe("Under `rabbitmq` in the chart's values, set `replicaCount: 3`.");
});
