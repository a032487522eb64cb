// @module-tag deep
import { expect, it } from "vitest";
import { check, stack } from "../../../src/index.js";

const QUICK = { maxEvents: 2_000, mttfEvents: 1 } as const;
const write = (rpo: string, services: string) =>
  `objectives: {rpo: ${rpo}}\nstack: {${services.includes("pool:") ? "pools: {vm: {hosts: 2}}, " : ""}services: {${services}}}`;
const listRows = (rpo: string, services: string) => stack(write(rpo, services), {}, QUICK).assessment.targets;

/** The newest complete copy is at most 24 + 2 hours old, and the newest shipped log 5 + 1 minutes. */
const NIGHTLY = "backup: {every: 24h, takes: 2h}";
const LOGS = "backup: {every: 24h, takes: 2h, logs: {every: 5min, takes: 1min}}";

it.each([
  ["managed: aws-rds", NIGHTLY, "26h", "met", "loses up to 26h"],
  ["managed: aws-rds", NIGHTLY, "25h", "missed", "loses up to 26h"],
  ["managed: aws-rds", LOGS, "6min", "met", "loses up to 6m"],
  ["managed: aws-rds", LOGS, "5min", "missed", "loses up to 6m"],
  ["managed: aws-rds", "", "1h", "inconclusive", "describe its backups"],
  ["managed: aws-rds-multi-az", "", "0s", "met", "a failover loses no data; add backup"],
  ["managed: aws-rds-multi-az", NIGHTLY, "{region: 1h}", "missed", "loses up to 26h"],
  ["managed: aws-rds-multi-az", LOGS, "{corruption: 1h}", "met", "loses up to 6m"],
  ["managed: aws-rds-multi-az", "", "{corruption: 1h}", "inconclusive", "describe its backups"],
  ["pool: vm", NIGHTLY, "26h", "met", "loses up to 26h"],
  ["pool: vm", NIGHTLY, "25h", "missed", "loses up to 26h"],
])("a store with %s and {%s} and an RPO of %s is %s", (kind, backup, rpo, verdict, text) => {
  const rows = listRows(rpo, `db: {${kind}, ${backup}}`);
  expect(rows).toMatchObject([{ service: "db", verdict, got: expect.stringContaining(text) }]);
});

it("the RPO of a stack applies to each store, unless that has its own", () => {
  const services = [
    "web: {architecture: active-active, state: stateless, dependsOn: [cache, orders, reports, files]}",
    "cache: {managed: gcp-memorystore}",
    `orders: {managed: aws-rds, ${LOGS}}`,
    `reports: {managed: aws-rds, ${NIGHTLY}, objectives: {rpo: 2d}}`,
    `files: {architecture: single, ${NIGHTLY}}`,
  ];
  expect(listRows("1h", services.join(", ")).map(({ service, verdict }) => [service, verdict])).toEqual([
    ["orders", "met"],
    ["reports", "met"],
    ["files", "missed"],
  ]);
});

it.each([
  ["web: {architecture: active-active, state: stateless}", "met"],
  ["db: {availability: 99.9%}", "inconclusive"],
  ["db: {pool: vm}", "inconclusive"],
])("without a known store, the RPO of %s is %s", (services, verdict) => {
  expect(listRows("1h", services)).toMatchObject([{ name: "rpo", verdict }]);
});

it.each(["managed: aws-rds", "pool: vm"])("the fix for a data threat on a store with %s works", (kind) => {
  const fix = "objectives: {rpo: {corruption: 24h}}";
  expect(check(write("1h", `db: {${kind}, ransomware: {}}`))).toMatchObject([
    { message: expect.stringContaining(fix) },
  ]);
  expect(listRows("1h", `db: {${kind}, ${LOGS}, ${fix}}`)).toMatchObject([{ name: "rpo corruption", verdict: "met" }]);
});

it.each([
  ["db: {managed: aws-rds, backup: {restore: 2h}}", "can have every, takes, logs and snapshots"],
  ["db: {managed: gcp-memorystore, backup: {every: 24h}}", "is not a data store"],
])("rejects the backup in %s, which would have no effect", (services, message) => {
  expect(check(write("1h", services))).toMatchObject([{ message: expect.stringContaining(message) }]);
});
