// @module-tag deep
import { expect, it } from "vitest";
import { reviewWithoutFigures, workload, writeRepository } from "./repositoryHelpers.js";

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
  const { endToEnd } = await reviewWithoutFigures(writeRepository({ "app.yaml": text }));
  expect(endToEnd.lacksDatabase).toBe(isMissing);
});
