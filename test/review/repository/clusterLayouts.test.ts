// @module-tag deep
import { describe, expect, it } from "vitest";
import { writeApp, writeEnv, writeIngress, writeObject } from "../graphHelpers.js";
import { reviewWithoutFigures, runIn, writeRepository } from "./repositoryHelpers.js";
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
    expect(importManifests(writeWeb(), writeApp("maintenance-service")).needed).toContain("maintenance-service");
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
    {
      change:
        "Set `minReplicas: 2`. Raise the autoscaler's maximum too. If the service keeps state in memory or in local files, move that to a shared store first.",
    },
  ]);
});

describe("a database beside a cluster", () => {
  const importWith = (database: string, applications: string[]) =>
    importTexts({
      "main.tf": `aws_eks_node_group.nodes { scaling_config { desired_size = 3; } }
aws_db_instance.${database} { engine = "postgres" }`,
      "app.yaml": applications.map((name) => writeApp(name) + writeIngress(name)).join(""),
    }).edges;

  it("belongs to the workload that it is named after", () => {
    expect(importWith("wiki_db", ["wiki", "shop"])).toEqual(["wiki -> wiki_db"]);
  });

  it("is assumed for a few applications, but not for many", () => {
    expect(importWith("orders", ["wiki", "shop"])).toEqual(["shop -> orders", "wiki -> orders"]);
    expect(importWith("orders", ["wiki", "shop", "chat", "blog"])).toEqual([]);
  });
});

it.each([
  ["INVITE_URL", "https://discord.gg/abc", []],
  ["ORDERS_URL", "http://orders.qa", ["orders"]],
])("takes %s=%s for the unknown services %j", (key, value, unknown) => {
  expect(importManifests(writeWeb({ container: writeEnv({ [key]: value }) })).unknown).toEqual(unknown);
});

it.each([
  ["Mapping", 'spec: {prefix: /, service: "http://api:3000"}'],
  ["ApisixRoute", "spec: {http: [{backends: [{serviceName: api}]}]}"],
  ["VirtualServer", "spec: {upstreams: [{service: api}]}"],
])("finds the entry point of a %s", (kind, spec) => {
  expect(importManifests(writeApp("api"), writeObject(kind, "in", spec)).system.entryPoints).toMatchObject([
    { name: "api", origin: `${kind} in` },
  ]);
});

it.each([
  ["replicas: 1 # Not scalable", /^A comment there says/],
  ["# Do not increase this.\n  replicas: 1", /^A comment there says/],
  ["replicas: 1 # Raise this for production", /^Set `replicas: 2`/],
  ["replicas: 1 # Only one, to save money", /^Set `replicas: 2`/],
  ["replicas: 1 # May only run once", /^A comment there says/],
  ["strategy: {type: Recreate}", /^Its strategy is Recreate, so check first/],
])("heeds %j in the advice for a single pod", (line, change) => {
  const { find } = importManifests(writeWeb().replace("  template:", `  ${line}\n  template:`));
  expect(find("web").findings![0]!.change).toMatch(change);
});

it("takes no blockchain address for a host", () => {
  const container = writeEnv({ TOKEN_ADDRESS: `0x${"1a".repeat(20)}`, MINT_ADDRESS: "9LzC".repeat(11) });
  expect(importManifests(writeWeb({ container })).unknown).toEqual([]);
});

it("takes no route to metrics for an entry point", () => {
  expect(importManifests(writeWeb(), writeApp("queue-metrics"), writeIngress("queue-metrics")).entries).toEqual([
    "web",
  ]);
});

it("names a database of an unknown operator that nothing is seen to use", async () => {
  const store = writeObject("MongoDB", "mongo", "spec: {members: 3}").replace("v1", "mongodb.com/v1");
  const review = async (names: string[]) => {
    const text = store + names.map((name) => writeApp(name) + writeIngress(name)).join("");
    return (await reviewWithoutFigures(writeRepository({ "app.yaml": text }))).endToEnd;
  };
  expect((await review(["web"])).unmodeled).toMatchObject([{ name: "mongo" }]);
  expect(await review(["a", "b", "c", "d"])).toMatchObject({ questions: [{ service: "mongo" }], unknown: ["mongo"] });
});

it("skips a file that git-crypt has encrypted, without a warning", () => {
  const { system, skipped } = importTexts({ "app.yaml": writeWeb(), "secrets.yaml": "\0GITCRYPT\0\u0001abc" });
  expect({ skipped, unreadable: system.repository.unreadable }).toEqual({ skipped: ["secrets.yaml"], unreadable: [] });
});

it("links a container to the database whose socket it mounts", () => {
  const volumes = ["socket:/var/run/mysqld/"];
  const services = { web: { image: "shop", ports: ["80:80"], volumes }, db: { image: "mariadb", volumes } };
  expect(importTexts({ "compose.yaml": { services } }).find("web").dependsOn).toContainEqual(
    expect.objectContaining({ name: "db", origin: "a volume with its socket" }),
  );
});

it("serves an HTTPRoute of the class nginx through NGINX Gateway Fabric, and not through ingress-nginx", () => {
  const { edges } = importManifests(
    ...["web", "ingress-nginx", "nginx-gateway-fabric"].map((name) => writeApp(name)),
    writeObject("Gateway", "main", "spec: {gatewayClassName: nginx}"),
    writeObject("HTTPRoute", "web", "spec: {parentRefs: [{name: main}], rules: [{backendRefs: [{name: web}]}]}"),
  );
  expect(edges).toEqual(["web -> nginx-gateway-fabric"]);
});

describe("the public address of one of the cluster's own services", () => {
  const writeRoutes = (routes: Record<string, string[]>): string =>
    writeObject(
      "Ingress",
      "all",
      `spec: {rules: [${Object.entries(routes).map(
        ([host, names]) =>
          `{host: ${host}, http: {paths: [${names.map((name) => `{backend: {service: {name: ${name}}}}`)}]}}`,
      )}]}`,
    );
  const listEdges = (variables: Record<string, string>, routes: Record<string, string[]>) =>
    importManifests(
      writeApp("web", { container: writeEnv(variables) }),
      writeApp("orders"),
      writeApp("shop-api"),
      writeRoutes(routes),
    ).edges;
  const separate = { "shop.org": ["web"], "orders.shop.org": ["orders"], "api.shop.org": ["shop-api"] };

  it.each(["API_URL", "NEXT_PUBLIC_API_URL", "BACKEND_HOST"])("is a dependency in %s", (key) => {
    expect(listEdges({ [key]: "https://orders.shop.org" }, separate)).toEqual(["web -> orders"]);
  });

  it("means the API among the services that share a host", () => {
    const shared = { "shop.org": ["web", "orders", "shop-api"] };
    expect(listEdges({ API_URL: "https://shop.org/api" }, shared)).toEqual(["web -> shop-api"]);
  });

  it("is no dependency in a link", () => {
    expect(listEdges({ ORDERS_PAGE_URL: "https://orders.shop.org" }, separate)).toEqual([]);
  });
});

it("takes a pod for its main container, even if an exporter is listed first", () => {
  const cache = writeApp("sessions", { image: "memcached" }).replace(
    "containers: [",
    "containers: [{name: metrics, image: 'prom/memcached-exporter:v1'}, ",
  );
  const { edges } = importManifests(writeWeb({ container: writeEnv({ CACHE_URL: "sessions:11211" }) }), cache);
  expect(edges).toEqual(["web -> sessions"]);
});

describe("an Argo CD Application", () => {
  const writeApplication = (name: string, spec: string): string =>
    `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: ${name}}\nspec: {${spec}}\n`;

  it.each(["include: '*/app.yaml'", "include: '{*/app.yaml,none.yaml}'", "exclude: '*/k8s/*'"])(
    "deploys only the files that match %s",
    (patterns) => {
      const { entries, find } = importTexts({
        "top.yaml": writeApplication(
          "top",
          `destination: {namespace: argocd}, source: {path: apps, directory: {recurse: true, ${patterns}}}`,
        ),
        "apps/shop/app.yaml": writeApplication("shop", "destination: {namespace: shop}, source: {path: apps/shop/k8s}"),
        "apps/shop/k8s/web.yaml": writeWeb(),
      });
      expect(entries).toEqual(["web"]);
      expect(find("web").network).toBe("namespace shop");
    },
  );

  it("installs each of its charts", () => {
    const sources = ["redis", "postgresql"].map(
      (chart) => `{repoURL: registry-1.docker.io/bitnamicharts, chart: ${chart}}`,
    );
    const { edges, unknown } = importTexts({
      "stores.yaml": writeApplication("shop", `destination: {}, sources: [${sources}]`),
      "web.yaml": writeWeb({ container: writeEnv({ DB_HOST: "shop-postgresql", REDIS_HOST: "shop-redis-master" }) }),
    });
    expect({ edges, unknown }).toEqual({ edges: ["web -> shop-postgresql", "web -> shop-redis"], unknown: [] });
  });
});

it("does not mix two clusters that run the same application", () => {
  const web = writeApp("web", { namespace: "shop" }) + writeIngress("web");
  const { skipped } = importTexts({ "iowa/app.yaml": web + writeApp("blog"), "frankfurt/app.yaml": web });
  expect(skipped).toEqual(["frankfurt/app.yaml"]);
});

describe("a database whose address is not in the manifests", () => {
  const web = writeWeb({ container: "envFrom: [{secretRef: {name: settings}}]" });
  const writeSecret = (data: string): string => writeObject("Secret", "settings", `stringData: {${data}}`);
  const example = writeSecret("DATABASE_URL: 'postgres://user:password@your-host/db'");

  it.each(["secret.example.yaml", "secrets.yaml.sample"])("shows in the keys of %s", (file) => {
    const { edges } = importTexts({ "kustomization.yaml": "resources: [web.yaml]", "web.yaml": web, [file]: example });
    expect(edges).toEqual(["web -> database"]);
  });

  it("is not taken from an example if the Secret is there", () => {
    expect(importTexts({ "web.yaml": web + writeSecret("TOKEN: x"), "secret.yaml.example": example }).edges).toEqual(
      [],
    );
  });
});

it.each([
  ["RABBITMQ_DEFAULT_VHOST", "shop"],
  ["NGINX_RESOLVER", "coredns.kube-system.svc.cluster.local"],
  ["BILLING_URL", "http://missing_value"],
])("takes no service from %s=%s", (key, value) => {
  expect(importManifests(writeWeb({ container: writeEnv({ [key]: value }) })).unknown).toEqual([]);
});

it("does not take a Service's full name for a cloud's store", () => {
  const { edges } = importTexts({
    "main.tf": 'aws_elasticache_cluster.old { engine = "redis" }',
    "web.yaml": writeWeb({ container: writeEnv({ REDIS_HOST: "sessions.cache.svc.cluster.local" }) }),
  });
  expect(edges).toEqual(["web -> sessions"]);
});

it("takes a UDP port of the node for an entry point", () => {
  const bridge = writeApp("bridge", { container: "ports: [{containerPort: 10000, hostPort: 10000, protocol: UDP}]" });
  expect(importManifests(writeWeb(), bridge).entries).toEqual(["bridge", "web"]);
});

it.each([
  ["acme/site", ["api -> db"]],
  ["acme/app", ["api -> db", "web -> db"]],
])("gives shared stores to a web with the image %s beside an API: %j", (image, edges) => {
  const container = "envFrom: [{configMapRef: {name: all}}]";
  const others = [writeApp("api", { container }), writeIngress("api"), writeApp("db", { image: "postgres" })];
  const settings = writeObject("ConfigMap", "all", "data: {DB_HOST: db}");
  expect(importManifests(writeWeb({ image, container }), ...others, settings).edges).toEqual(edges);
});

it("applies each of several patches with one target to its own object, and says that Kustomize rejects that", () => {
  const writePatch = (name: string, replicas: number) =>
    `---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {replicas: ${replicas}}\n`;
  const { find, system } = importTexts({
    "kustomization.yaml": "resources: [app.yaml]\npatches: [{path: patch.yaml, target: {kind: Deployment}}]",
    "app.yaml": writeWeb() + writeApp("api") + writeApp("blog"),
    "patch.yaml": writePatch("web", 3) + writePatch("api", 2),
  });
  expect(["web", "api", "blog"].map((name) => find(name).fields["pods.count"].value)).toEqual([3, 2, 1]);
  expect(system.omissions.map(({ text }) => text).join()).toContain("Kustomize rejects it");
});

it("does not take a deployed Node, which only adds labels, for the whole cluster", () => {
  const { find } = importTexts({
    "kustomization.yaml": "resources: [app.yaml]",
    "app.yaml": writeWeb({ pod: "nodeSelector: {kubernetes.io/hostname: b}" }) + writeObject("Node", "a", "spec: {}"),
  });
  expect(find("web").whyDown).toBeUndefined();
});

it("deploys the applications together that each have a folder for development beside them", () => {
  const files = ["shop", "blog"].flatMap((name) => [
    [`${name}/kustomization.yaml`, `namespace: ${name}\nresources: [app.yaml]`],
    [`${name}/app.yaml`, writeApp(name) + writeIngress(name)],
    [`${name}-dev/kustomization.yaml`, `namespace: ${name}-dev\nresources: [../${name}]`],
  ]);
  const { entries, find } = importTexts(Object.fromEntries(files));
  expect(entries).toEqual(["blog", "shop"]);
  expect(find("shop").network).toBe("namespace shop");
});

it("does not take a Compose worker for the server whose settings it inherits", () => {
  const { edges, entries } = importTexts({
    "compose.yaml": `services:
  app: &app {image: shop, hostname: app, environment: {VIRTUAL_HOST: shop.org}}
  worker: {<<: *app, command: celery worker}
  web: {image: nginx, ports: ["80:80"], depends_on: [app]}`,
  });
  expect(edges).toEqual(["web -> app"]);
  expect(entries).not.toContain("worker");
});

describe("a Knative Service", () => {
  const write = (annotations: string) => `apiVersion: serving.knative.dev/v1
kind: Service
metadata: {name: site}
spec:
  template:
    metadata: {annotations: {${annotations}}}
    spec: {containers: [{image: acme/site}]}`;

  it("runs on Cloud Run if an annotation says so, and scales by itself", () => {
    const { find, codes, entries } = importTexts({ "run.yaml": write("run.googleapis.com/cpu-throttling: 'false'") });
    expect(find("site").fields.managed).toMatchObject({ value: "gcp-cloud-run" });
    expect({ codes, entries }).toEqual({ codes: [], entries: ["site"] });
  });

  it("has no redundancy on Cloud Run with a maximum of one instance", () => {
    const annotations = "run.googleapis.com/cpu-throttling: 'false', autoscaling.knative.dev/maxScale: '1'";
    expect(importTexts({ "run.yaml": write(annotations) }).codes).toEqual(["single-replica"]);
  });

  it.each([
    ["", "europe-west1"],
    [", labels: {cloud.googleapis.com/location: us-east1}", "us-east1"],
  ])("is in the region of the cloud resources, unless its label names another%s", (labels, region) => {
    const { find } = importTexts({
      "main.tf": 'google_sql_database_instance.db { region = "europe-west1"; database_version = "POSTGRES_15"; }',
      "run.yaml": write("run.googleapis.com/cpu-throttling: 'false'").replace("name: site", `name: site${labels}`),
    });
    expect(find("site").domains).toMatchObject([{ name: region, kind: "region" }]);
  });

  it("is no background work, although no Service selects it", () => {
    const { background, find } = importTexts({ "site.yaml": write(""), "api.yaml": writeApp("api") });
    expect(background).toEqual([]);
    expect(find("site").fields.managed).toBeUndefined();
  });
});

it("reads one of two editions of a product", () => {
  const { entries, skipped } = importTexts({
    "shop-ce/all.yaml": writeApp("ce-web") + writeIngress("ce-web"),
    "shop-enterprise/all.yaml": writeApp("ee-web") + writeIngress("ee-web") + writeApp("ee-audit"),
  });
  expect({ entries, skipped }).toEqual({ entries: ["ee-web"], skipped: ["shop-ce/all.yaml"] });
});

it.each(["payments-mock", "falco", "xray-daemon", "shop-deployer"])("does not count %s", (name) => {
  expect(importManifests(writeWeb(), writeApp(name), writeIngress(name)).needed).toEqual(["web"]);
});

it("finds a store of the cluster by its public address", () => {
  const { edges, unknown } = importManifests(
    writeWeb({ container: writeEnv({ MINIO_URL: "https://files.example.org" }) }),
    writeApp("minio", { image: "minio/minio" }),
    writeIngress("minio").replace("{http:", "{host: files.example.org, http:"),
  );
  expect({ edges, unknown }).toEqual({ edges: ["web -> minio"], unknown: [] });
});

it("skips a skeleton for new manifests", () => {
  const skeleton = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: <NAME>\nspec: {replicas: <COUNT>}";
  const { system, skipped } = importTexts({ "web.yaml": writeWeb(), "template.yml": skeleton });
  expect(skipped).toEqual(["template.yml"]);
  expect(system.repository.unreadable).toEqual([]);
});

it("names a mistyped document separator", () => {
  const { system } = importTexts({ "web.yaml": writeWeb(), "api.yaml": writeApp("api").replace("\n---", "\n----") });
  expect(system.repository.unreadable).toMatchObject([
    { message: expect.stringContaining("line 9 should have three dashes") },
  ]);
});

describe("a release of a chart from elsewhere", () => {
  const importRelease = (chart: string, values: string, others = "") =>
    importManifests(
      others,
      writeObject(
        "HelmRelease",
        "shop",
        `spec: {chart: {spec: {chart: ${chart}}}, values: {fullnameOverride: shop, ingress: {enabled: true}, ${values}}}`,
      ),
    );

  it("is one Deployment if its values name an image and a count", () => {
    const { entries, edges, codes, find, system } = importRelease(
      "generic-service",
      "image: {repository: acme/shop}, replicaCount: 1, env: {DB_HOST: db.example.org}, secrets: {cache: {REDIS_HOST: endpoint}}",
    );
    expect({ entries, edges, codes }).toEqual({
      entries: ["shop"],
      edges: ["shop -> Redis", "shop -> db.example.org"],
      codes: ["single-replica"],
    });
    expect(find("shop").findings![0].change).toContain("replicaCount: 2");
    expect(system.omissions[0].text).toContain("Judging by its values");
    expect(find("shop").unreadSettings).toMatchObject([{ key: "templates" }]);
  });

  it.each([
    ["keycloak", "image: {repository: mirror/keycloak}, replicaCount: 2"],
    ["generic-service", "image: {repository: acme/shop}"],
    ["generic-service", "image: acme/shop, replicaCount: 1, persistence: {enabled: true}"],
  ])("stays unknown as %s with %s", (chart, values) => {
    expect(importRelease(chart, values, writeWeb()).unknown).toEqual(["shop"]);
  });
});

it("ignores a tool's settings that have a kind but no metadata", () => {
  const spec = "apiVersion: cli.example.org/v1\nkind: Template\nsteps:\n{{ if .x }}\n- a\n{{ end }}";
  expect(importTexts({ "web.yaml": writeWeb(), "spec.yaml": spec }).system.repository.unreadable).toEqual([]);
});

it("skips a broken kustomization beside those that Flux deploys", async () => {
  const folder = writeRepository({
    "flux/apps.yaml":
      "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\nspec: {path: ./apps}",
    "apps/kustomization.yaml": "resources: [web.yaml]",
    "apps/web.yaml": writeWeb(),
    "scanner/kustomization.yaml": "resources: [gone.yaml]",
  });
  const { stdout } = await runIn(folder, "check . --details");
  expect(stdout).toContain("scanner: lists a file that does not exist");
  expect(stdout).not.toContain("cannot-be-built");
});

it("takes no word that all applications share for the name of a tool", () => {
  const names = ["docs-frontend", "docs-backend-api", "docs-sync"];
  expect(importManifests(...names.map((name) => writeApp(name) + writeIngress(name))).entries).toEqual(names.sort());
});

it("enters a cycle at its proxy if nothing is exposed", () => {
  const { entries } = importManifests(
    writeApp("app", { container: writeEnv({ KEYS_URL: "http://router:80/keys" }) }),
    writeApp("router", {
      image: "nginx",
      pod: "volumes: [{name: site, configMap: {name: site}}]",
      container: "volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]",
    }),
    writeObject("ConfigMap", "site", "data: {site.conf: 'location / { proxy_pass http://app:80; }'}"),
  );
  expect(entries).toEqual(["router"]);
});

it("keeps no data in a hostPath that is mounted at /tmp", () => {
  const web = writeWeb({
    pod: "volumes: [{name: scratch, hostPath: {path: /mnt/web}}]",
    container: "volumeMounts: [{name: scratch, mountPath: /tmp}]",
  });
  expect(importManifests(web).codes).not.toContain("one-host");
});

it("skips stubs and fixtures", () => {
  const files = {
    "web.yaml": writeWeb(),
    "pay-stub/a.yaml": writeApp("a"),
    "src/__fixtures__/b.yaml": writeApp("b"),
    "unittests/c.yaml": writeApp("c"),
  };
  expect(importTexts(files).skipped).toEqual(["pay-stub/a.yaml", "src/__fixtures__/b.yaml", "unittests/c.yaml"]);
});

it.each([
  ["ingress-nginx", "{}", "controller.replicaCount: 2"],
  ["traefik", "{}", "deployment.replicas: 2"],
  ["generic-service", "{image: acme/shop, autoscaling: {enabled: true, minReplicas: 1}}", "autoscaling.minReplicas: 2"],
])("names the whole key of the count in the fix for %s", (chart, values, fix) => {
  const release = writeObject("HelmRelease", chart, `spec: {chart: {spec: {chart: ${chart}}}, values: ${values}}`);
  expect(importManifests(release).find(chart).findings![0].change).toContain(`\`${fix}\``);
});

it.each([
  ["OBJECT_STORE_URI", ["object storage"]],
  ["BACKUP_STORAGE_URI", []],
])("a bucket's URL in %s makes %j needed", (name, unknown) => {
  expect(importManifests(writeWeb({ container: writeEnv({ [name]: "s3://shop" }) })).unknown).toEqual(unknown);
});

it.each([
  ["/data", false],
  ["/uploads", true],
])("beside a database server, an emptyDir at %s holds data: %s", (path, isData) => {
  const web = writeWeb({
    container: `${writeEnv({ DB_HOST: "db.example.org" })}, volumeMounts: [{name: a, mountPath: ${path}}]`,
    pod: "volumes: [{name: a, emptyDir: {}}]",
  });
  expect(importManifests(web).codes.includes("data-not-kept")).toBe(isData);
});

it("finds a Secret whose namespace is a placeholder", () => {
  const secret = writeObject("Secret", "web, namespace: your-namespace", "stringData: {POSTGRES_HOST: ''}");
  const web = writeApp("web", { namespace: "shop", container: "envFrom: [{secretRef: {name: web}}]" });
  expect(importManifests(web, secret).unknown).toEqual(["PostgreSQL"]);
});

it("assumes no second database for an application that names one", () => {
  const stores = ["db", "second"].map((name) => writeApp(name, { image: "postgres" }));
  expect(importManifests(writeWeb({ container: writeEnv({ DB_HOST: "db" }) }), ...stores).edges).toEqual(["web -> db"]);
});

it("skips a maintenance page among the tools", () => {
  const files = { "app.yaml": writeWeb(), "tools/maintenance/prod/page.yaml": writeApp("page") + writeIngress("page") };
  expect(importTexts(files).entries).toEqual(["web"]);
});

it("finds the full name of a Service in a mounted program", () => {
  const data = `data: {init.lua: "-- old.shop.svc.cluster.local\\nlocal host = 'limits.shop.svc.cluster.local'\\nlocal url = 'http://docs'"}`;
  const web = writeWeb({
    container: "volumeMounts: [{name: a}]",
    pod: "volumes: [{name: a, configMap: {name: code}}]",
  });
  expect(importManifests(web, writeObject("ConfigMap", "code", data)).unknown).toEqual(["limits"]);
});

it("keeps the Ingresses of two charts that have the same name", () => {
  const write = (name: string) =>
    writeApp(name) + writeIngress(name).replace(`{name: ${name}}\nspec`, "{name: api}\nspec");
  const files = { "core/templates/all.yaml": write("core"), "twin/templates/all.yaml": write("twin") };
  expect(importTexts(files).entries).toEqual(["core", "twin"]);
});

it("reads the limit of a whole Cloud Run service", () => {
  const text = `apiVersion: serving.knative.dev/v1
kind: Service
metadata: {name: site, annotations: {run.googleapis.com/maxScale: "1"}}
spec: {template: {spec: {containers: [{image: acme/site}]}}}`;
  expect(importTexts({ "run.yaml": text }).codes).toEqual(["single-replica"]);
});

it.each([
  ["/var/lib/mysql", "mysql"],
  ["/data", undefined],
])("a custom image with MySQL's port and a volume at %s runs %s", (path, engine) => {
  const container = `ports: [{containerPort: 3306}], volumeMounts: [{name: a, mountPath: ${path}}]`;
  const { find } = importManifests(
    writeWeb(),
    writeApp("records", { container, pod: "volumes: [{name: a, emptyDir: {}}]" }),
  );
  expect(find("records").findings?.some(({ change }) => change.includes("data replication"))).toBe(
    engine !== undefined,
  );
});
