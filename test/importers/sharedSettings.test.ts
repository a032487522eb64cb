// @module-tag deep
import { describe, expect, it } from "vitest";
import { describeGraph, writeApp, writeIngress, writeObject } from "./graphHelpers.js";
import { readRepository } from "./repositoryHelpers.js";

describe("the address of a cache in a ConfigMap that all services import", () => {
  const manifests = [
    ...["orders", "users", "worker"].map((name) =>
      writeApp(name, { image: `acme/${name}`, container: "envFrom: [{configMapRef: {name: shop}}]" }),
    ),
    writeIngress("orders"),
    writeIngress("users"),
    writeApp("redis", { image: "redis" }),
    writeApp("db", { image: "postgres" }),
    writeObject("ConfigMap", "shop", "data: {REDIS_HOST: redis, DB_HOST: db}"),
  ].join("");
  const listUsers = (files: Record<string, string>) =>
    describeGraph(readRepository({ "app.yaml": manifests, ...files })).edges.flatMap(
      (edge) => /^(orders|users) -> redis/.exec(edge)?.[1] ?? [],
    );
  const allow = (peers: string) => ({
    "policy.yaml": writeObject(
      "NetworkPolicy",
      "redis",
      `spec: {podSelector: {matchLabels: {app: redis}}, ingress: [{from: [${peers}]}]}`,
    ),
  });
  const ORDERS = "{podSelector: {matchLabels: {app: orders}}}";

  it.each([
    ["a NetworkPolicy", allow(ORDERS)],
    ["package files", { "orders/requirements.txt": "redis", "users/requirements.txt": "asyncpg" }],
    [
      "a Compose file",
      {
        "compose.yaml":
          "services:\n  orders: {image: o, depends_on: [redis]}\n  users: {image: u, depends_on: [db]}\n  redis: {image: redis}\n  db: {image: postgres}",
      },
    ],
  ])("is narrowed to its users by %s", (_, files) => {
    expect(listUsers(files)).toEqual(["orders"]);
  });

  it.each([
    ["no other evidence", {}],
    ["a policy that admits an address range too", allow(`${ORDERS}, {ipBlock: {cidr: 10.0.0.0/8}}`)],
    ["a policy that admits none of them", allow("{podSelector: {matchLabels: {app: exporter}}}")],
    [
      "a package file without any known library",
      { "orders/requirements.txt": "redis", "users/requirements.txt": "acme-common" },
    ],
    [
      "a library only in the worker",
      { "worker/requirements.txt": "redis", "orders/requirements.txt": "asyncpg", "users/requirements.txt": "asyncpg" },
    ],
  ])("stays with %s", (_, files) => {
    expect(listUsers(files)).toEqual(["orders", "users"]);
  });
});
