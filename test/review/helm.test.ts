// @module-tag deep
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { renderWithHelm } from "../../src/cli/repository/helmRenderer.js";
import { catchUnparsable } from "../../src/input/configFiles/configFileText.js";
import { createHelmFormat } from "../../src/review/formats/helm/format.js";
import { findDeployables } from "../../src/review/repository/findDeployables.js";
import { createRepositoryFiles, renderProject, type TestFiles, writeTemporaryFolder } from "./kustomizeHelpers.js";

const TEMPLATE = `{{- /* The workload. */}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-{{ .Chart.Name }}
  labels:
    {{- toYaml .Values.labels | nindent 4 }}
spec:
  {{- if not .Values.autoscaled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  template:
    spec:
      containers:
        - name: main
          image: example/main:1
`;
const chart = (folder: string, name: string, dependencies: object[] = []) => ({
  [`${folder}/Chart.yaml`]: { apiVersion: "v2", name, version: "1.0.0", dependencies },
  [`${folder}/values.yaml`]: "labels: {a: b, c: d, e: f}\nreplicaCount: 1\n",
  [`${folder}/templates/deployment.yaml`]: TEMPLATE,
});
const SHOP = { ...chart("shop", "shop"), "shop/values-prod.yaml": "\n\nreplicaCount: 3\n" };

function render(contents: TestFiles) {
  const files = createRepositoryFiles(contents);
  return renderProject(createHelmFormat(renderWithHelm).find(files).projects.at(-1)!, files);
}

it("claims a chart without a renderer, and names --render", () => {
  const library = { "common/Chart.yaml": { name: "common", type: "library" } };
  const files = createRepositoryFiles({ ...SHOP, ...chart("shop/charts/cache", "cache"), ...library });
  expect(createHelmFormat().find(files)).toEqual({
    projects: [],
    claimed: expect.arrayContaining([...files.paths]),
    skipped: [{ file: "shop/Chart.yaml", kind: "unrenderedChart", reason: expect.stringContaining("--render") }],
  });
});

it.each([
  ["shop/values-prod.yaml", "prod"],
  ["shop/values/eu.yaml", "eu"],
  ["shop/environments/production/values.yaml", "prod"],
  ["environments/prod/values.yaml", "prod"],
  [".github/environments/values.prod.yaml", "prod"],
  ["deploy/staging/shop.yaml", "staging"],
  ["config/shop-prod.yaml", "prod"],
  ["shop/values-secrets.yaml", undefined],
  ["deploy/prod/other.yaml", undefined],
])("takes %s for the environment %s", (path, environment) => {
  const files = createRepositoryFiles({ ...chart("shop", "shop"), [path]: "replicaCount: 2\n" });
  const { deployables } = findDeployables({ roots: ["."], files, skipped: [] }, [createHelmFormat(renderWithHelm)]);
  expect(deployables.map((one) => one.environment)).toEqual([undefined, ...(environment ? [environment] : [])]);
});

it("says so if helm is not installed", () => {
  vi.stubEnv("PATH", writeTemporaryFolder({}));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => render(SHOP)).toThrow("helm is not installed");
});

describe("with the real helm", { tags: "helm" }, () => {
  it("renders a chart with its subcharts, and locates values where the user would change them", () => {
    const packed = writeTemporaryFolder(chart("queue", "queue"));
    execFileSync("tar", ["-czf", "queue.tgz", "queue"], { cwd: packed });
    const { names, find } = render({
      ...SHOP,
      ...chart("cache", "cache"),
      ...chart("shop", "shop", [
        { name: "cache", alias: "sessions", version: "1.0.0", repository: "file://../cache" },
        { name: "queue", version: "1.0.0" },
        { name: "postgresql", version: "1.0.0" },
        { name: "mysql", version: "1.0.0", condition: "mysql.enabled" },
      ]),
      "shop/charts/queue-1.0.0.tgz": readFileSync(join(packed, "queue.tgz")),
      // No values satisfy this schema, so rendering shows that it is not consulted.
      "shop/values.schema.json": '{"not": {}}',
      "shop/values-prod.yaml": "mysql: {enabled: false}\nqueue: {replicaCount: 5}\nreplicaCount: 3\n",
    });
    expect(names).toEqual([
      "Deployment shop-queue",
      "Deployment shop-sessions",
      "Deployment shop-shop",
      "HelmRelease shop-postgresql",
    ]);
    const replicas = ["shop", "queue", "sessions"].map((name) =>
      find(`Deployment shop-${name}`).get("spec", "replicas"),
    );
    expect(replicas.map(({ text, at }) => `${text} ${at.file}:${at.line}`)).toEqual([
      "3 shop/values-prod.yaml:3",
      "5 shop/values-prod.yaml:2",
      "1 cache/values.yaml:2",
    ]);
    expect(replicas[0]!.key).toBe("replicaCount");
    const [container] = find("Deployment shop-shop").get("spec", "template", "spec", "containers").items;
    expect(container!.get("image").at).toEqual({ file: "shop/templates/deployment.yaml", line: 16 });
  });

  it.each([
    '{{- include "count" .Values.api.replicacount | nindent 2 }}',
    "{{- with .Values.api }}\n  replicas: {{ .replicacount }}\n  {{- end }}",
  ])("finds the value behind the replica count in %j", (count) => {
    const { find } = render({
      ...SHOP,
      "shop/values-prod.yaml": "web: {replicacount: 1}\napi: {replicacount: 1}\n",
      "shop/templates/_helpers.tpl": '{{- define "count" -}}replicas: {{ . }}{{- end }}',
      "shop/templates/deployment.yaml": TEMPLATE.replace("replicas: {{ .Values.replicaCount }}", count),
    });
    expect(find("Deployment shop-shop").get("spec", "replicas")).toMatchObject({
      key: "api.replicacount",
      at: { file: "shop/values-prod.yaml", line: 2 },
    });
  });

  it("reports where rendering fails without quoting Helm's message", () => {
    const error = catchUnparsable(() =>
      render({
        ...SHOP,
        "shop/values-prod.yaml": "password: hunter2",
        "shop/templates/x.yaml": "\n{{ mustFromJson .Values.password }}",
      }),
    );
    expect(error).toMatchObject({ problem: { file: "shop/templates/x.yaml", line: 2 } });
    expect(JSON.stringify(error)).not.toContain("hunter2");
  });

  it("renders a chart without the values that a pipeline passes at deployment", () => {
    const { find, omissions } = render({
      ...SHOP,
      "shop/templates/deployment.yaml": TEMPLATE.replace("main:1", "main:{{ .Values.image.tag }}"),
      "shop/templates/secret.yaml": `{{ if not .Values.key }}{{ fail "Set key" }}{{ end }}
kind: Secret
metadata: {name: keys}
data:
  a: {{ required "Set: key" .Values.key | b64enc }}
  b: {{ $.Values.auth.admin.password | b64enc | quote }}
`,
      "shop/templates/tests/test.yaml": '{{ include "absent" . }}',
    });
    expect(find("Deployment shop-shop").get("spec", "replicas")).toMatchObject({
      text: "3",
      at: { file: "shop/values-prod.yaml" },
    });
    expect(omissions).toEqual([expect.stringMatching(/^shop.templates.secret.yaml:1 .* only at deployment/)]);
  });

  it("renders one chart for each Argo CD Application, with its values and namespace", () => {
    const helm = { valueFiles: ["/values/base.yaml", "../values/{{name}}.yaml"], values: "labels:\n  tier: gold\n" };
    const generators = [
      ["name", "cart", "orders"],
      ["env", "dev", "prod"],
    ].map(([key, ...values]) => ({
      list: { elements: values.map((value) => ({ [key!]: value })) },
    }));
    const files = createRepositoryFiles({
      ...SHOP,
      "values/base.yaml": "replicaCount: 2",
      "values/orders.yaml": "replicaCount: 5",
      "argo/all.yaml": {
        kind: "ApplicationSet",
        spec: {
          generators: [{ matrix: { generators } }],
          template: {
            metadata: { name: "{{name}}" },
            spec: { source: { path: "shop", helm }, destination: { namespace: "{{ .env }}" } },
          },
        },
      },
    });
    const { projects } = createHelmFormat(renderWithHelm).find(files);
    expect(projects.map(({ environment }) => environment)).toEqual(["dev", "prod", "dev", "prod"]);
    const orders = renderProject(projects[3]!, files).find("Deployment orders-shop");
    expect(orders.get("spec", "replicas")).toMatchObject({ text: "5", at: { file: "values/orders.yaml" } });
    expect(orders.get("metadata", "namespace").text).toBe("prod");
    expect(orders.get("metadata", "labels", "tier").text).toBe("gold");
  });

  it("renders a chart with the values of a Flux HelmRelease and of its patch for an environment", () => {
    const release = (spec: object) => ({ kind: "HelmRelease", metadata: { name: "cart" }, spec });
    const files = createRepositoryFiles({
      ...SHOP,
      "apps/base/cart.yaml": release({
        chart: { spec: { chart: "./shop" } },
        values: { replicaCount: 2, labels: { tier: "gold" } },
      }),
      "apps/production/cart.yaml": release({ values: { replicaCount: 4 } }),
    });
    const { projects, unused } = createHelmFormat(renderWithHelm).find(files);
    expect(projects.map(({ path, environment }) => [path, environment])).toEqual([
      ["apps/base/cart.yaml", undefined],
      ["apps/base/cart.yaml", "prod"],
    ]);
    expect(unused).toMatchObject([{ file: "shop/values-prod.yaml" }]);
    const cart = renderProject(projects[1]!, files).find("Deployment cart-shop");
    expect(cart.get("spec", "replicas")).toMatchObject({ text: "4", at: { file: "apps/production/cart.yaml" } });
    expect(cart.get("metadata", "labels", "tier").text).toBe("gold");
  });

  it("names a missing library chart", () => {
    const files = {
      ...chart("shop", "shop", [{ name: "common", version: "1.0.0" }]),
      "shop/templates/x.yaml": '{{ include "common.name" . }}',
    };
    expect(() => render(files)).toThrow("without its dependencies (common)");
  });
});
