import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";

const importText = (...texts: string[]) =>
  importSystemFromFiles([createImportedTextFile("app.yaml", texts.join(""))], loadPresetCatalog()) as ImportedSystem;

const listOtherUses = ({ services }: ImportedSystem): string[] =>
  services.flatMap(({ otherUses = [] }) => otherUses.map(({ origin }) => origin)).sort();

const writeWeb = (container: string): string => writeApp("web", { container }) + writeIngress("web");

describe("an address that gives no edge", () => {
  const variables = {
    API_URL: "http://api:8080",
    PAYMENTS_URL: "https://user:hunter2@pay.example.com",
    SMTP_HOST: "smtp.example.com",
    SEARCH_ENDPOINT: "",
    FRONTEND_URL: "https://shop.example.com",
    MAIL_FROM_ADDRESS: "",
    SIDECAR_URL: "http://localhost:9000",
  };
  const expected = ["PAYMENTS_URL", "SMTP_HOST", "empty SEARCH_ENDPOINT"];

  it("is named by its variable in Kubernetes, and keeps only the host of its value", () => {
    const system = importText(writeWeb(writeEnv(variables)), writeApp("api"));
    expect(listOtherUses(system)).toEqual(expected);
    expect(JSON.stringify(system.services)).not.toMatch(/hunter2|user:/);
  });

  it("is named in Compose", () => {
    const web = `{image: acme/web, ports: ["80:80"], environment: ${JSON.stringify(variables)}}`;
    expect(listOtherUses(importText(`services:\n  web: ${web}\n  api: {image: acme/api}\n`))).toEqual(expected);
  });

  it("may come from a ConfigMap or a missing Secret, but not from the pod itself", () => {
    const container = `envFrom: [{configMapRef: {name: settings}}], env: [
      {name: BILLING_URL, valueFrom: {secretKeyRef: {name: billing, key: url}}},
      {name: NODE_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]`;
    const settings = writeObject("ConfigMap", "settings", 'data: {ISSUER_URI: "https://login.example.com"}');
    expect(listOtherUses(importText(writeWeb(container), settings))).toEqual(["BILLING_URL", "ISSUER_URI"]);
  });
});

describe("an empty database address", () => {
  it("is an unknown database if another variable names the product", () => {
    const system = importText(writeWeb(writeEnv({ KC_DB: "mysql", KC_DB_URL_HOST: "" })));
    expect(describeGraph(system).edges).toEqual(["web -> MySQL"]);
    expect(listOtherUses(system)).toEqual([]);
  });

  it("is only named otherwise", () => {
    const system = importText(writeWeb(writeEnv({ DB_TYPE: "sqlite", DB_HOST: "" })));
    expect(describeGraph(system).edges).toEqual([]);
    expect(listOtherUses(system)).toEqual(["empty DB_HOST"]);
  });
});

it("does not add an unknown database beside the one that a service was linked to", () => {
  const container = "env: [{name: POSTGRES_DSN, valueFrom: {secretKeyRef: {name: settings, key: dsn}}}]";
  const databases = ["orders-db", "users-db"].map((name) => writeApp(name, { image: "postgres:17" }));
  const { edges, unknown } = describeGraph(importText(writeWeb(container), ...databases));
  expect(edges).toEqual(["web -> orders-db", "web -> users-db"]);
  expect(unknown).toEqual([]);
});

it("counts the NFS server whose volume a workload mounts", () => {
  const system = importText(
    writeApp("web", { pod: "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]" }),
    writeIngress("web"),
    writeApp("files", { image: "sig-storage/nfs-provisioner:v4", container: 'args: ["-provisioner=acme/nfs"]' }),
    writeObject("PersistentVolumeClaim", "data", "spec: {storageClassName: shared, accessModes: [ReadWriteMany]}"),
    writeObject("StorageClass", "shared", "provisioner: acme/nfs"),
  );
  expect(describeGraph(system)).toMatchObject({ edges: ["web -> files"], needed: ["files", "web"] });
});
