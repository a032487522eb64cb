// @module-tag deep
import { describe, expect, it } from "vitest";
import { createHelmFormat } from "../../../src/review/formats/helm/format.js";
import { writeApp, writeEnv, writeIngress } from "../graphHelpers.js";
import { createRepositoryFiles } from "../kustomizeHelpers.js";
import { reviewWithoutFigures, writeRepository } from "./repositoryHelpers.js";
import { importTexts } from "./systemHelpers.js";

const writeChart = (name: string, more = "") => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`;

const SHOP = {
  "charts/shop/Chart.yaml": writeChart("shop"),
  "charts/shop/values.yaml": "replicas: 4\nstore: none\n",
  "charts/shop/templates/web.yaml": writeApp("web", { container: writeEnv({ DB_HOST: "{{ .Values.store }}" }) })
    .replace("name: web", "name: {{ .Release.Name }}")
    .replace("spec:\n", "spec:\n  replicas: {{ .Values.replicas }}\n"),
};

const BLOG = Object.fromEntries(
  Object.entries(SHOP).map((file) => file.map((text) => text.replace(/shop|web/g, "blog"))),
);

const review = (files: Record<string, string>, env?: string) =>
  reviewWithoutFigures(writeRepository(files), { render: true, env });

const listEdges = ({ endToEnd }) => endToEnd.dependencies.map(({ from, to }) => `${from} -> ${to}`);

describe("with the real helm", { tags: "helm" }, () => {
  const appOfApps = {
    ...SHOP,
    "charts/apps/Chart.yaml": writeChart("apps"),
    "charts/apps/values.yaml": "shop: {}\n",
    "charts/apps/values-prod.yaml": "shop:\n  store: prod-db\n  replicas: 1\n",
    "charts/apps/values-staging.yaml": "shop:\n  store: staging-db\n",
    "charts/apps/templates/shop.yaml": `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: store}
spec:
  destination: {namespace: shop}
  source:
    path: charts/shop
    helm:
      values: |
        {{- toYaml .Values.shop | nindent 8 }}
`,
  };

  it("renders a chart with the name and values that an app of apps gives it, and cites the line that sets them", async () => {
    const result = await review(appOfApps);
    expect(listEdges(result)).toEqual(["store -> prod-db"]);
    expect(result.findings[0]).toMatchObject({ code: "single-replica", file: "charts/apps/values-prod.yaml", line: 3 });
  });

  it("keeps the environments of an app of apps apart", async () => {
    const result = await review(appOfApps, "staging");
    expect(listEdges(result)).toEqual(["store -> staging-db"]);
    expect(result.services).toMatchObject([{ understood: "Kubernetes Deployment with 4 pods" }]);
  });

  it("reads the children of an app of apps that belong to no environment along with those of production", async () => {
    const application = (name: string, chart: string) =>
      `---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: ${name}}\nspec: {source: {path: charts/${chart}}}\n`;
    const { services } = await review({
      ...SHOP,
      ...BLOG,
      "charts/apps/Chart.yaml": writeChart("apps"),
      "charts/apps/templates/all.yaml":
        application("shop-prod", "shop") + application("shop-dev", "shop") + application("news", "blog"),
    });
    expect(services.map(({ name }) => name).sort()).toEqual(["news", "shop-prod"]);
  });

  it("says that a Helmfile is not read in full if a file of state values is missing", async () => {
    const { repository } = await review({
      ...SHOP,
      "helmfile.yaml": `environments: {prod: {values: [{size: 1}, missing.yaml]}}
---
releases: [{name: store, chart: charts/shop, values: [{replicas: {{ .Values.size }} }]}]`,
    });
    expect(repository.unsupported).toMatchObject([{ file: "helmfile.yaml" }]);
  });

  it("fills in a Helmfile's state values and release fields, and obeys a release's condition", async () => {
    const result = await review({
      ...SHOP,
      "environments.yaml":
        "environments:\n  prod: {values: [prod.env]}\n  dev: {values: [{size: 1, cache: {enabled: true}}]}\n",
      "prod.env": "size: 3\ncache: {enabled: false}\n",
      "helmfile.yaml": `bases: [environments.yaml]
---
releases:
  - {name: store, namespace: sales, chart: charts/shop, values: [shop.yaml.gotmpl]}
  - {name: cache, chart: bitnami/redis, condition: cache.enabled}
`,
      "shop.yaml.gotmpl":
        'replicas: {{ .Values.size }}\nstore: "{{ .Release.Name }}-db.{{ .Release.Namespace }}.svc"\n',
    });
    expect(result.services).toMatchObject([{ name: "store", understood: "Kubernetes Deployment with 3 pods" }]);
    expect(listEdges(result)).toEqual(["store -> store-db"]);
    expect(result.repository.unsupported).toEqual([]);
  });

  it("renders the local charts for the releases of a Helm repository that publishes several of them", async () => {
    const writeRelease = (name: string) => `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}}
spec:
  chart: {spec: {chart: ${name}, sourceRef: {kind: HelmRepository, name: acme}}}
  values: {replicas: 3}
`;
    const { services, endToEnd } = await review({
      ...SHOP,
      ...BLOG,
      "apps/releases.yaml": writeRelease("shop") + writeRelease("blog"),
    });
    expect(services.map(({ understood }) => understood)).toEqual(Array(2).fill("Kubernetes Deployment with 3 pods"));
    expect(endToEnd.unmodeled).toEqual([]);
  });

  it("models a dependency that has an alias, and names the alias in a fix", async () => {
    const dependency = "{name: redis, alias: sessions, version: 1.0.0, repository: oci://example.org/bitnami}";
    const result = await review({
      "Chart.yaml": writeChart("shop", `dependencies: [${dependency}]`),
      "values.yaml": "sessions: {architecture: standalone}\n",
      "templates/web.yaml": writeApp("web", { container: writeEnv({ REDIS_HOST: "shop-sessions-master" }) }),
    });
    expect(listEdges(result)).toEqual(["web -> shop-sessions"]);
    expect(result.endToEnd.unmodeled).toEqual([]);
    expect(result.findings.find(({ service }) => service === "shop-sessions").change).toMatch(/^Under `sessions`/);
  });
});

it("keeps a release apart from a database of the same name", () => {
  const { entries, edges } = importTexts({
    "photos.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: photos}
spec:
  chart: {spec: {chart: gallery}}
  values: {ingress: {enabled: true}, env: {DB_HOST: photos-rw}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: photos}
spec: {instances: 1}
`,
  });
  expect({ entries, edges }).toEqual({ entries: ["photos-release"], edges: ["photos-release -> photos"] });
});

it.each([
  ["acme/app", ["k8s/base"]],
  ["acme/other", []],
])("skips a kustomization only if it repeats a workload that Argo CD deploys: %s", (image, expected) => {
  const { skipped } = importTexts({
    "argo/shop.yaml": {
      apiVersion: "argoproj.io/v1alpha1",
      kind: "Application",
      metadata: { name: "shop" },
      spec: { source: { path: "k8s/live" }, destination: {} },
    },
    "k8s/live/kustomization.yaml": { resources: ["all.yaml"] },
    "k8s/live/all.yaml": writeApp("web") + writeIngress("web"),
    "k8s/base/kustomization.yaml": { resources: ["all.yaml"] },
    "k8s/base/all.yaml": writeApp("web", { image }) + writeApp("login") + writeIngress("login"),
  });
  expect(skipped).toEqual(expected);
});

it("says so if an app of apps has more Applications than are read", () => {
  const application =
    "---\n# Source: apps/templates/all.yaml\nkind: Application\nspec: {source: {path: charts/shop}}\n";
  const files = createRepositoryFiles({
    ...SHOP,
    "charts/apps/Chart.yaml": writeChart("apps"),
    "charts/apps/templates/all.yaml": "kind: Application\n",
  });
  const { skipped } = createHelmFormat(() => ({ output: application.repeat(201) })).find(files);
  expect(skipped).toMatchObject([{ file: "charts/apps/Chart.yaml" }]);
});
