import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { parseKubernetesManifests } from "../../src/review/formats/kubernetes/manifests.js";
import { gitOpsReleasesToServices } from "../../src/review/formats/recognized/gitOpsReleases.js";
import { recognizeUnsupportedFile } from "../../src/review/formats/recognized/unsupportedFiles.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { detectImporter } from "../../src/review/repository/importSystem.js";
import { getImportErrors, importChecked, readExampleFile, testWithRealSample } from "./importHelpers.js";

const CHAOS = "apiVersion: chaos-mesh.org/v1alpha1\nkind: ";

describe("files that hasim knows but does not read", () => {
  it.each([
    ["main.bicep", "param location string", "a Bicep template", "aztfexport"],
    ["a.json", '{"$schema": "https://schema.management.azure.com/schemas/x.json#"}', "Resource Manager", "aztfexport"],
    ["hosts", "[etcd]\ne[1:3]\n[lb]\nlb1\nlb1\n[all:vars]\nx=1\n", "inventory", "4 hosts.*--platform etcd --nodes 3"],
    ["site.yml", "---\n- name: db\n  hosts: db\n  vars:\n    loop_wait: 10\n", "playbook", "hasim check"],
    [
      "db.yaml",
      "postgresql:\n  replicaCount: 3\nmetrics:\n  scope: x\n",
      "Helm chart",
      "helm template CHART -f db.yaml",
    ],
    ["redis.yaml", "architecture: replication\nreplica:\n  count: 2\n", "Helm chart", "helm template"],
    ["cache.yaml", "master:\n  persistence:\n    size: 8Gi\nreplica:\n  count: 2\n", "Helm chart", "helm template"],
    ["app.yaml", "postgresql:\n  enabled: true\noauth:\n  scope: openid\n", "Helm chart", "helm template"],
    ["app.yaml", "scope: cluster\npostgresql:\n  enabled: true\n", "Helm chart", "helm template"],
    ["a b/values-prod.yaml", "image:\n  tag: x\n", "Helm chart", "-f FILE "],
    ["Pulumi.prod.yaml", "config:\n  aws:region: x\n", "Pulumi", "kubectl get"],
    ["app.ts", 'import { App } from "aws-cdk-lib";', "AWS CDK", "cdk synth"],
    ["app.ts", 'import { App } from "cdk8s";', "cdk8s", "cdk8s synth"],
    ["serverless.yml", "service: a\nprovider:\n  name: aws\n", "Serverless", "serverless package"],
    ["web.hcl", 'job "web" {\n}\n', "Nomad job", "--platform nomad"],
    ["main.jsonnet", "{ apiVersion: 'v1', kind: 'Pod' }", "Jsonnet", "jsonnet main.jsonnet"],
    ["apps.yaml", "releases:\n- name: a\n  chart: b/c\n", "Helmfile", "helmfile -f apps.yaml template"],
    ["skaffold.yaml", "apiVersion: skaffold/v4beta6\nkind: Config\n", "Skaffold", "skaffold render"],
    ["a.yml", `${CHAOS}NetworkChaos\nspec: {action: partition, duration: 2m}`, "Chaos", "partition --for 2min`"],
    ["a.yml", `${CHAOS}Schedule\nspec: {type: PodChaos, podChaos: {action: pod-kill}}`, "Chaos", "--fault kill`"],
    ["a.yml", `${CHAOS}TimeChaos\nspec: [`, "Chaos", "No simulated fault"],
    ["elasticsearch.yml", "---\n# cluster.name: a\n\n  # node.name: b\n", "only comments", "hasim init"],
  ])("names %s, and says what to do", (file, text, kind, advice) => {
    const errors = getImportErrors(createImportedTextFile(file, text));
    expect(errors).toMatch(new RegExp(`^${file}: (is|looks like) .*${kind}.*${advice}[^\n]*$`));
  });

  it("reads the manifests beside an experiment, and names that as not modeled", () => {
    const experiment = `${CHAOS}PodChaos\nspec: {selector: {labelSelectors: {app: web}}}`;
    const { leftOut } = importChecked(readExampleFile("kubernetes.yml"), experiment);
    expect(leftOut.map(({ text }) => text).join()).toMatch(/--fault kill.*labeled app=web/);
  });

  it.each([
    ["k8s.keycloak.org/v2alpha1", "Keycloak", "defines the Keycloak a, whose operator"],
    ["monitoring.coreos.com/v1", "ServiceMonitor", "it contains ServiceMonitor); pass the manifests"],
  ])("names a lone object of %s, without advice that cannot help", (apiVersion, kind, message) => {
    const errors = getImportErrors(`apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a}\n`);
    expect(errors).toContain(message);
    expect(errors).not.toContain("kubectl");
  });

  it("reads an elasticsearch.yml with nested keys", () => {
    const source = createImportedTextFile("elasticsearch.yml", "cluster:\n  name: logs\nnetwork:\n  host: 0.0.0.0\n");
    expect(detectImporter(source)?.name).toBe("Elasticsearch");
  });

  it("claims no shipped scenario or example, even under the name values.yaml", () => {
    const folder = join(import.meta.dirname, "../../scenarios");
    for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => /\./.test(name))) {
      const text = readFileSync(join(folder, file), "utf8");
      const name = /^(architecture|stack|needs|services):/m.test(text) ? "values.yaml" : file;
      expect(recognizeUnsupportedFile(createImportedTextFile(name, text)), file).toBeUndefined();
    }
  });

  it.each([
    ["db.yaml", "postgresql:\n  enabled: true\nmetrics:\n  scope: all\n"],
    ["vars.yml", "patroni:\n  bootstrap:\n    dcs:\n      loop_wait: 10\n"],
    ["package.json", '{"dependencies": {"bootstrap": "5"}, "scope": "a"}'],
  ])("does not take %s for Patroni", (file, text) => {
    expect(detectImporter(createImportedTextFile(file, text))).toBeUndefined();
  });

  testWithRealSample("ansible/three-nodes.yml", (source) =>
    expect(getImportErrors(source)).toMatch(/its 3 hosts.*etcd on 3 hosts/),
  );
  testWithRealSample("helm-values/postgresql-ha-without-comments.yaml", (source) =>
    expect(getImportErrors(source)).toContain("helm template"),
  );
  testWithRealSample("chaos/pod-kill.yaml", (source) =>
    expect(getImportErrors(source)).toMatch(/--fault kill.*labeled app.kubernetes.io\/component=tikv/),
  );
});

it("gives the charts that Flux and Argo CD install the names of their Services", () => {
  const text = `
kind: HelmRelease
metadata: {name: cache, namespace: shop}
spec: {chart: {spec: {chart: redis}}}
---
kind: Application
metadata: {name: postgresql-main, namespace: argocd}
spec: {destination: {namespace: data}, source: {chart: postgresql}}
---
kind: Application
metadata: {name: web}
spec: {destination: {namespace: shop}, source: {path: apps/web}}
`;
  const notes = new ImportDiagnostics();
  const services = gitOpsReleasesToServices(parseKubernetesManifests([createImportedTextFile("a", text)]), notes);
  expect(services.map(({ name }) => name)).toEqual(["cache", "postgresql-main"]);
  expect(services[0]!.hosts).toEqual(expect.arrayContaining(["cache-redis-master", "cache-redis-master.shop"]));
  expect(services[1]!.hosts).toContain("postgresql-main.data");
  expect(notes.omissions[0]!.text).toContain("helm template");
});
