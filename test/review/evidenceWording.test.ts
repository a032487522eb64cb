// @module-tag deep
import { describe, expect, it } from "vitest";
import { classifyServices } from "../../src/review/study/classifyServices.js";
import { describeGraph, writeApp, writeEnv, writeIngress, writeObject } from "./graphHelpers.js";
import { readExampleFile } from "./importHelpers.js";
import { runIn, workload, writeRepository } from "./repository/repositoryHelpers.js";
import { importTexts, writeEcsService } from "./repository/systemHelpers.js";
import { scramble, scrambleReaders } from "./scrambleWording.js";

const SHARED = { container: "envFrom: [{configMapRef: {name: all}}]" };

/** Between them, these have edges of every kind that a reader states or a heuristic adds. */
const REPOSITORIES: Readonly<Record<string, Record<string, string>>> = {
  "variables, a volume and an outside provider": {
    "all.yaml": [
      writeApp("web", {
        container: writeEnv({
          ADS_URL: "http://ads",
          OTEL_ENDPOINT: "http://traces:4317",
          PAY_URL: "https://pay.example.com",
          SEARCH_HOST: "",
        }),
        pod: "volumes: [{name: a, nfs: {server: nas.lan}}]",
      }),
      ...["ads", "traces", "traefik"].map((name) => writeApp(name)),
      writeIngress("web"),
    ].join(""),
  },
  "a shared ConfigMap and the Secrets of unknown databases": {
    "all.yaml": [
      writeObject("ConfigMap", "all", "data: {ORDERS_URL: 'http://orders', ORDERS_DB_HOST: db, REDIS_HOST: cache}"),
      ...["gateway", "orders", "worker"].map((name) => writeApp(name, SHARED)),
      ...["users", "bills"].map((name) =>
        writeApp(name, {
          container: `env: [{name: MONGO_URL, valueFrom: {secretKeyRef: {name: ${name}-db, key: url}}}]`,
        }),
      ),
      writeApp("db", { image: "postgres" }),
      writeIngress("gateway"),
    ].join(""),
  },
  "guesses, and answers that replace one": {
    "all.yaml": [
      ...["frontend", "carts", "orders"].map((name) => writeApp(name)),
      writeApp("carts-db", { image: "mongo" }),
      writeApp("queue", { image: "rabbitmq" }),
      writeIngress("frontend"),
    ].join(""),
    "hasim.yaml": "services: {orders: {dependsOn: [queue]}}",
  },
  "Compose with a cycle behind a proxy": {
    "compose.yaml": `services:
  nginx: {image: nginx, volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"]}
  app: {image: acme/app, depends_on: [db], env_file: app.env, environment: {KEYS_URL: "http://nginx:80"}}
  db: {image: postgres}`,
    "site.conf": "server { location / { proxy_pass http://app:80; } }",
  },
  "manifests that call a cloud's database": {
    "main.tf": `${writeEcsService("site")}\naws_db_instance.main { engine = "postgres" }`,
    "all.yaml": workload("web", 2, { DB_HOST: "other.x1.us-east-1.rds.amazonaws.com" }),
  },
  CloudFormation: { "stack.yaml": readExampleFile("cloudformation.yml") },
};

describe("scrambling the wording of evidence", () => {
  function listDecisions(files: Record<string, string>, reword: <T>(data: T) => T) {
    const { system } = importTexts(files);
    const needs = [...classifyServices(reword(system))];
    return {
      ...describeGraph(system),
      needs: needs.map(([name, { status, isOpen, link }]) => [name, status, isOpen, link?.evidence.basis]),
      isScrambled: needs.some(([, { link }]) => /[\u4e00-\u4eff]/.test(link?.evidence.origin ?? "")),
    };
  }

  it.each(Object.entries(REPOSITORIES))("changes no edge or question in %s", (_, files) => {
    const expected = listDecisions(files, (data) => data);
    expect(expected.edges).not.toEqual([]);
    scrambleReaders();
    expect(listDecisions(files, scramble)).toEqual({ ...expected, isScrambled: true });
  });
});

/** Returns the exit code, and every number and truth value of the result. */
async function check(folder: string) {
  const { code, stdout } = await runIn(folder, "check . --json");
  return { code, figures: stdout.match(/(?<=: )(?:[\d.e-]+|true|false)(?=,?$)/gm) };
}

it("gives the same result for a variable whose name only contains that of a telemetry tool", async () => {
  const [hotel, invoice, otel] = await Promise.all(
    ["HOTEL", "INVOICE", "OTEL"].map((word) =>
      check(
        writeRepository({
          "web.yaml": workload("web", 2, { [`${word}_PDF_URL`]: "http://gotenberg" }),
          "gotenberg.yaml": workload("gotenberg", 1),
        }),
      ),
    ),
  );
  expect(hotel).toEqual(invoice);
  expect(otel).not.toEqual(invoice);
});
