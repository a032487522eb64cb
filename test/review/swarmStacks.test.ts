import { expect, it } from "vitest";
import { describeGraph } from "./graphHelpers.js";
import { listFindings, readRepository } from "./repositoryHelpers.js";

const writeServices = (...lines: string[]) => ["services:", ...lines].join("\n  ");

const STACK = writeServices(
  "web: {image: w, deploy: {replicas: 2}, environment: {DB_HOST: shop_db}, labels: [traefik.enable=true]}",
  "api: {image: a}",
  "db: {image: postgres, volumes: ['/data/db:/var/lib/postgresql'], deploy: {placement: {constraints: [node.labels.db == 1]}}}",
);

it("resolves a swarm's STACK_SERVICE names, and names a proxy that is not in the files", () => {
  const system = readRepository({ "docker-stack.yml": STACK });
  expect(describeGraph(system).unknown).toEqual([]);
  expect(system.services[0]!.dependsOn).toContainEqual(expect.objectContaining({ name: "db", origin: "DB_HOST" }));
  expect(system.services[0]!.otherUses).toMatchObject([{ origin: "a proxy that is defined elsewhere" }]);
});

it("does not move a store whose folder is on a labeled node", () => {
  const db = readRepository({ "docker-stack.yml": STACK }).services.find(({ name }) => name === "db")!;
  expect(db.fields.nodes).toMatchObject({ value: 1, origin: "the service is tied to one node" });
});

it("does not add a Compose file that repeats the services of the stack beside it", () => {
  const copy = writeServices("web: {build: w}", "api: {build: a}", "db: {image: postgres}");
  const system = readRepository({ "docker-stack.yml": STACK, "docker-compose.auth.yml": copy });
  expect(system.services.map(({ name }) => name)).toEqual(["web", "api", "db"]);
  expect(listFindings(system, "no-restart")).toEqual([]);
});

it("does not take a queue worker with a published port for the entry point", () => {
  const compose = writeServices(
    "api: {image: a, ports: ['8000:8000']}",
    "worker: {image: a, command: celery worker, ports: ['5900:5900'], depends_on: [api]}",
  );
  expect(describeGraph(readRepository({ "compose.yaml": compose })).entries).toEqual(["api"]);
});

it("does not link a client library to the store of another project", () => {
  const system = readRepository({
    "shop/compose.yaml": writeServices("api: {build: .}"),
    "shop/requirements.txt": "redis",
    "blog/compose.yaml": writeServices("blog: {image: b, depends_on: [redis]}", "redis: {image: redis}"),
  });
  expect(describeGraph(system).edges.filter((edge) => edge.endsWith("redis"))).toEqual(["blog -> redis"]);
});

it("says that the outages of a node with several pinned services may be counted for each", () => {
  const stack = writeServices(
    ...["redis", "mongo"].map(
      (name) => `${name}: {image: ${name}, deploy: {placement: {constraints: [node.hostname == a]}}}`,
    ),
  );
  expect(
    readRepository({ "docker-stack.yml": stack })
      .omissions.map(({ text }) => text)
      .join(),
  ).toContain("on the same node");
});

it("keeps two applications apart that build different images under one service name", () => {
  const { services } = readRepository({
    "shop-compose.yml": writeServices("web: {build: shop, image: acme/shop}"),
    "blog-compose.yml": writeServices("web: {build: blog, image: acme/blog}"),
  });
  expect(services.map(({ name }) => name).sort()).toEqual(["Docker host", "blog-web", "shop-web"]);
});

it("does not prefer a deployment file that cannot start its services", () => {
  const { services } = readRepository({
    "compose.app.yml": writeServices("web: {build: .}", "db: {image: postgres}"),
    "compose.deploy.yml": writeServices("web: {restart: always}"),
  });
  expect(services.map(({ name }) => name)).toEqual(["Docker host", "web", "db"]);
});
