import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { parseEndpoints } from "../../src/review/catalog/parseEndpoints.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

function importFolder(texts: TestFiles) {
  const system = importRepository(
    { roots: ["."], files: createRepositoryFiles(texts), skipped: [] },
    loadPresetCatalog(),
    { formats: listProjectFormats() },
  ) as ImportedRepository;
  const { edges, unknown } = describeGraph(system);
  const find = (name: string) => system.services.find((service) => service.name === name)!;
  return {
    edges: edges.filter((edge) => !edge.endsWith("Docker host")),
    unknown,
    find,
    listOrigins: (name: string) => find(name).dependsOn!.map(({ origin }) => origin),
    listGaps: (name: string) => find(name).otherUses!.map(({ origin }) => origin),
  };
}

const importManifests = (...texts: string[]) => importFolder({ "app.yaml": texts.join("") });
const writeWeb = (options: Parameters<typeof writeApp>[1] = {}): string =>
  writeApp("web", options) + writeIngress("web");
const POSTGRES = writeApp("pg", { image: "postgres:16" });

describe("shared file storage", () => {
  const pod = "volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]";
  const writeClaim = (spec: string, mode = "ReadWriteMany"): string =>
    writeObject("PersistentVolumeClaim", "data", `spec: {accessModes: [${mode}], ${spec}}`);
  const writeVolume = (spec: string): string => writeObject("PersistentVolume", "pv", `spec: {${spec}}`);
  const writeClass = (body: string): string =>
    writeClaim("storageClassName: a") + writeObject("StorageClass", "a", body);

  it.each([
    [["NFS server 10.0.0.5"], writeClaim('storageClassName: ""') + writeVolume("nfs: {server: 10.0.0.5}")],
    [["NFS server 10.0.0.5"], writeClaim("") + writeVolume("nfs: {server: 10.0.0.5}")],
    [["NFS server nas.lan"], writeClass("provisioner: nfs.csi.k8s.io\nparameters: {server: nas.lan}")],
    [["EFS"], writeClaim("storageClassName: efs-sc")],
    [["EFS"], writeClaim("volumeName: pv") + writeVolume("csi: {driver: efs.csi.aws.com}")],
    [["Azure Files"], writeClaim("storageClassName: azurefile-csi", "ReadWriteOnce")],
    [["Filestore"], writeClass("provisioner: filestore.csi.storage.gke.io")],
    [["file storage"], writeClaim("storageClassName: longhorn")],
    [[], writeClaim("storageClassName: gp3", "ReadWriteOnce")],
    [[], writeClaim("") + writeVolume("hostPath: {path: /data}")],
  ])("behind a claim gives the unknown services %j", (names, storage) => {
    const { edges, unknown } = importManifests(writeWeb({ pod }), storage);
    expect({ edges, unknown }).toEqual({ edges: names.map((name) => `web -> ${name}`), unknown: names });
  });

  it("is needed by stores too, and does not keep the database from being assumed", () => {
    const { edges } = importManifests(
      writeWeb({ pod }),
      writeApp("pg", { image: "postgres:16", pod }),
      writeClaim("storageClassName: efs-sc"),
    );
    expect(edges).toEqual(["pg -> EFS", "web -> EFS", "web -> pg"]);
  });

  it("is a known service if its server is in the files", () => {
    const web = writeWeb({ pod: "volumes: [{name: a, nfs: {server: files.default.svc.cluster.local}}]" });
    expect(importManifests(web, writeApp("files", { image: "acme/nfs" }), POSTGRES)).toMatchObject({
      edges: ["web -> files", "web -> pg"],
      unknown: [],
    });
  });
});

describe("the routes of nginx in Compose", () => {
  const writeCompose = (mount: string): string => `services:
  nginx: {image: nginx, ports: ["80:80"], volumes: ["${mount}"]}
  shop: {image: shop, environment: ["STORAGE_CONFIG=minio|files?accessKey=a&secretKey=hunter2"]}
  files: {image: minio/minio}
`;
  const routes = "server {\n  listen 80;\n  location / { proxy_pass http://shop:8080; }\n}\n";

  it.each([
    ["./.site:/etc/nginx/conf.d/default.conf", ".site"],
    ["./site:/etc/nginx/sites-enabled/default", "site"],
    ["./sites:/etc/nginx/sites-enabled", "sites/default"],
  ])("are read from the mount %s", (mount, file) => {
    const { edges, listOrigins, listGaps } = importFolder({ "compose.yaml": writeCompose(mount), [file]: routes });
    expect(edges).toEqual(["nginx -> shop", "shop -> files"]);
    expect([listOrigins("nginx")[0], listOrigins("shop")[0]]).not.toContainEqual(expect.stringContaining("assumed"));
    expect(listGaps("nginx")).toEqual([]);
  });

  it.each([
    ["./.site:/etc/nginx/nginx.conf", ["its routes in .site, which hasim did not read"]],
    ["./keys:/etc/nginx/ssl", []],
  ])("are named as unread if they are missing from %s", (mount, gaps) => {
    expect(importFolder({ "compose.yaml": writeCompose(mount) }).listGaps("nginx")).toEqual(gaps);
  });
});

it("finds the host before a query, and keeps only the driver of a store", () => {
  expect(parseEndpoints("minio|files:9000?secretKey=hunter2")).toEqual([
    { host: "files", port: 9000, scheme: "minio" },
  ]);
  expect(parseEndpoints("hunter2|files?a=b")).toEqual([{ host: "files" }]);
});

describe("assumed edges", () => {
  it("do not take a search index for the database", () => {
    const { listOrigins } = importManifests(writeWeb(), POSTGRES, writeApp("search", { image: "typesense/typesense" }));
    expect(listOrigins("web")).toEqual([
      "assumed: it is the only database, and no file shows who uses it",
      "assumed: it runs in the same namespace, and no file shows who uses it",
    ]);
  });

  it("lead to a store that only a tool is seen to use", () => {
    const tool = writeApp("adminer", { image: "adminer", container: writeEnv({ DB_HOST: "pg" }) });
    expect(importManifests(writeWeb(), tool, POSTGRES).listOrigins("web")).toEqual([
      "assumed: it is the only database, and no file shows who uses it",
    ]);
  });
});

describe("a Kustomize overlay", () => {
  it.each([
    [{ namePrefix: "eu-" }, "eu-web"],
    [{ nameSuffix: "-eu" }, "web-eu"],
  ])("with %j renames a Service, so that the host in a variable is unknown", (affix, web) => {
    const { edges, unknown } = importFolder({
      "kustomization.yaml": { resources: ["app.yaml"], ...affix },
      "app.yaml": writeWeb({ container: writeEnv({ ORDERS_URL: "http://orders" }) }) + writeApp("orders"),
    });
    expect(edges).toContain(`${web} -> orders`);
    expect(unknown).toEqual(["orders"]);
  });

  it("finds an address at its line in a file of a generated Secret, after text that is not ASCII", () => {
    const { find } = importFolder({
      "kustomization.yaml": { resources: ["app.yaml"], secretGenerator: [{ name: "vars", files: ["app.ini"] }] },
      "app.ini": "# Zoë’s settings\n[orders]\nurl = http://orders:80\n",
      "app.yaml":
        writeWeb({
          container: "volumeMounts: [{name: vars, mountPath: /etc/app}]",
          pod: "volumes: [{name: vars, secret: {secretName: vars}}]",
        }) + writeApp("orders"),
    });
    expect(find("web").dependsOn).toMatchObject([{ name: "orders", at: { file: "app.ini", line: 3 } }]);
  });

  it("has unknown settings if the env file of a generator is missing", () => {
    const { listGaps } = importFolder({
      "kustomization.yaml": { resources: ["app.yaml"], secretGenerator: [{ name: "vars", envs: [".env"] }] },
      "app.yaml": writeWeb({ container: "envFrom: [{secretRef: {name: vars}}]" }),
    });
    expect(listGaps("web")).toEqual(["unknown settings in Secret vars"]);
  });
});
