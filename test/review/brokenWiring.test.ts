import { describe, expect, it } from "vitest";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { listFindings, readRepository } from "./repositoryHelpers.js";

const readManifests = (...objects: string[]) => readRepository({ "app.yaml": objects.join("") });

describe("a Service that matches no pod", () => {
  const deployment = writeApp("shop-api", { container: "ports: [{containerPort: 8000}]" }).split(
    "---\napiVersion: v1",
  )[0]!;

  it.each([
    [8000, ["shop-api"]],
    [9000, []],
  ])("is meant for the workload with its name and port: %i", (port, names) => {
    const service = writeObject("Service", "api-service", `spec: {selector: {app: api}, ports: [{port: ${port}}]}`);
    const findings = listFindings(
      readManifests(deployment, service, writeIngress("api-service")),
      "service-selects-nothing",
    );
    expect(findings.map(({ name }) => name)).toEqual(names);
  });
});

it.each(["shop", "shop-dev", "billing"])(
  "takes an address in the namespace %s for no Service of shop-prod",
  (namespace) => {
    const system = readManifests(
      writeApp("web", { namespace: "shop-prod", container: writeEnv({ API_URL: `http://api.${namespace}.svc` }) }),
      writeApp("api", { namespace: "shop-prod" }),
    );
    expect(describeGraph(system).unknown).toEqual(["api (external)"]);
  },
);

it("names unknown stores briefly, and keeps those with one identifier apart", () => {
  const container = writeEnv({
    REDIS_HOST: "master.shop-redis.x1.cache.amazonaws.com",
    DB_HOST: "shop.x1.rds.amazonaws.com",
    MEILISEARCH_URL: "changeme",
  });
  expect(describeGraph(readManifests(writeApp("web", { container }))).unknown).toEqual([
    "Meilisearch",
    "shop-redis",
    "shop.x1.rds.amazonaws.com",
  ]);
});

it("does not link a gateway to the database in an env file that it shares with its back end", () => {
  const system = readRepository({
    ".env": "DB_HOST=db",
    "compose.yaml": `services:
  gateway: {image: acme/gateway, env_file: .env, ports: ["80:80"], depends_on: [backend]}
  backend: {image: acme/backend, env_file: .env}
  db: {image: postgres}`,
  });
  expect(describeGraph(system).edges.filter((edge) => edge.endsWith("db"))).toEqual(["backend -> db"]);
});

it("links a site to the server that shares its public host", () => {
  const paths = ["server", "web"].map((name) => `{backend: {service: {name: ${name}}}}`);
  const system = readManifests(
    writeApp("web", { container: writeEnv({ NUXT_PUBLIC_API_BASE: "https://shop.org/api" }) }),
    writeApp("server"),
    writeObject("Ingress", "shop", `spec: {rules: [{host: shop.org, http: {paths: [${paths}]}}]}`),
  );
  expect(describeGraph(system).edges).toEqual(["web -> server"]);
});

it("takes a swarm secret named like an address for one, and does not move a global service's volume", () => {
  const system = readRepository({
    "docker-stack.yml":
      "services:\n  web: {image: w, secrets: [mongo_uri]}\n  redis: {image: redis, deploy: {mode: global}, volumes: ['data:/data']}",
  });
  expect(describeGraph(system).edges).toContain("web -> MongoDB");
  expect(listFindings(system, "volume-stays-behind")).toEqual([]);
});

it("does not take different applications with a copied label for alternatives", () => {
  const system = readManifests(
    writeApp("web", { container: writeEnv({ ORDERS_URL: "http://orders" }) }),
    ...["orders", "users"].map((name) => writeApp(name, { image: `acme/${name}`, labels: "app: orders" })),
  );
  expect(describeGraph(system).edges).toContain("web -> orders");
  expect(listFindings(system, "single-replica").map(({ name }) => name)).toContain("orders");
});

it("does not take an Entra identifier for an address", () => {
  expect(
    describeGraph(readManifests(writeApp("web", { container: writeEnv({ SCOPE_URI: "api://shop" }) }))).unknown,
  ).toEqual([]);
});
