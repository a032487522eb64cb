// @module-tag deep
import { expect, it } from "vitest";
import { runIn, workload, writeRepository } from "./repositoryHelpers.js";

const check = async (text: string): Promise<string> =>
  (await runIn(writeRepository({ "app.yaml": text }), "check .")).stdout.replace(/\s+/g, " ");

const withCache = workload("web", 2, { REDIS_URL: "redis://cache" });

it.each([
  ["no store", workload("web", 2), true],
  ["a database", workload("web", 2, { DB_URL: "postgres://db" }), false],
  ["a cache", withCache, false],
  ["only a search index", workload("web", 2, { ELASTICSEARCH_URL: "http://search:9200" }), true],
  [
    "a cache and unknown settings",
    withCache.replace("env:", "envFrom: [{secretRef: {name: a}}]\n          env:"),
    true,
  ],
])("says whether a database is missing from an application with %s", async (_, text, isMissing) => {
  expect((await check(text)).includes("hasim found no database server")).toBe(isMissing);
});

it("draws a public entry point before an internal one", async () => {
  const internal = workload("api", 2).replace("{port: 80}]", "$&, type: NodePort");
  expect(await check(`${workload("web", 2)}---\n${internal}`)).toMatch(/LoadBalancer Service web.*NodePort/);
});
