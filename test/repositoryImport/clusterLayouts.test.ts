import { describe, expect, it } from "vitest";
import { writeApp, writeEnv, writeIngress, writeObject } from "../importers/graphHelpers.js";
import { importTexts } from "./systemHelpers.js";

const importManifests = (...texts: string[]) => importTexts({ "app.yaml": texts.join("") });
const writeWeb = (options: Parameters<typeof writeApp>[1] = {}): string =>
  writeApp("web", options) + writeIngress("web");

describe("what users need", () => {
  it("includes a store that only Prometheus is seen to call", () => {
    const scraper = writeApp("prometheus", { container: writeEnv({ TARGET_URL: "http://redis:9121" }) });
    expect(importManifests(writeWeb(), scraper, writeApp("redis", { image: "redis" })).edges).toEqual(["web -> redis"]);
  });

  it("does not include a maintenance page", () => {
    expect(importManifests(writeWeb(), writeApp("web-maintenance")).needed).toEqual(["web"]);
  });

  it("includes an application that is named after Tekton, but not Tekton itself", () => {
    const published = ["tekton-hub-api", "tekton-dashboard"].map((name) => writeApp(name) + writeIngress(name));
    expect(importManifests(writeWeb(), ...published).entries).toEqual(["tekton-hub-api", "web"]);
  });

  it("has no second entry point for a back end with a NodePort behind an Ingress", () => {
    const api = writeApp("api").replace(/\}\n$/, ", type: NodePort}\n");
    expect(importManifests(writeWeb({ container: writeEnv({ API_URL: "http://api" }) }), api).entries).toEqual(["web"]);
  });
});

it("reports a store of an unknown operator that has one instance", () => {
  const store = writeObject("ArangoDeployment", "graph", "spec: {mode: Single}").replace(
    "v1",
    "database.arangodb.com/v1",
  );
  const { edges, find } = importManifests(writeWeb({ container: writeEnv({ DB_URL: "http://graph:8529" }) }), store);
  expect(edges).toEqual(["web -> graph"]);
  expect(find("graph").findings).toMatchObject([{ code: "no-standby" }]);
});

it.each([
  ["azurefile", false],
  ["managed-csi", true],
])("ties a pod with a ReadWriteOnce claim of the class %s to its node: %s", (className, isTied) => {
  const { codes } = importManifests(
    writeWeb({ pod: "volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]" }),
    writeObject(
      "PersistentVolumeClaim",
      "data",
      `spec: {accessModes: [ReadWriteOnce], storageClassName: ${className}}`,
    ),
  );
  expect(codes.includes("stays-on-lost-node")).toBe(isTied);
});

describe("a Kustomize overlay", () => {
  it("does not deploy a subfolder that it does not list", () => {
    const { needed, skipped } = importTexts({
      "overlays/prod/kustomization.yaml": { resources: ["app.yaml"] },
      "overlays/prod/app.yaml": writeWeb(),
      "overlays/prod/restore/db.yaml": writeApp("restored", { image: "postgres" }),
    });
    expect({ needed, skipped }).toEqual({ needed: ["web"], skipped: ["overlays/prod/restore/db.yaml"] });
  });

  it("renames the Deployment in a Rollout if it uses Argo's configuration", () => {
    const { find } = importTexts({
      "kustomization.yaml": {
        resources: ["app.yaml"],
        nameSuffix: "-eu",
        replicas: [{ name: "web", count: 0 }],
        configurations: ["https://argoproj.github.io/argo-rollouts/features/kustomize/rollout-transform.yaml"],
      },
      "app.yaml":
        writeWeb() + writeObject("Rollout", "run", "spec: {replicas: 3, workloadRef: {kind: Deployment, name: web}}"),
    });
    expect(find("web-eu").summary).toContain("3 pods");
  });
});

it("says if many services share the line that shows a dependency", () => {
  const container = "envFrom: [{configMapRef: {name: all}}]";
  const { find } = importManifests(
    writeWeb({ container }),
    ...["worker", "scheduler"].map((name) => writeApp(name, { container })),
    writeObject("ConfigMap", "all", "data: {REDIS_HOST: redis}"),
    writeApp("redis", { image: "redis" }),
  );
  expect(find("web").dependsOn).toMatchObject([{ origin: "REDIS_HOST in ConfigMap all, shared by 3 services" }]);
});

it("advises raising an autoscaler's maximum along with its minimum", () => {
  const scaler = writeObject(
    "HorizontalPodAutoscaler",
    "web",
    "spec: {scaleTargetRef: {name: web}, minReplicas: 1, maxReplicas: 1}",
  );
  expect(importManifests(writeWeb(), scaler).find("web").findings).toMatchObject([
    { change: "Set `minReplicas: 2`, and raise the autoscaler's maximum." },
  ]);
});
