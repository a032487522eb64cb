// @module-tag deep
import { expect, it } from "vitest";
import { writeApp, writeEnv } from "../graphHelpers.js";
import { checkAsJson, runIn, writeRepository } from "./repositoryHelpers.js";

it("puts the loss of a database before the warnings about downtime", async () => {
  const app = writeApp("web", { container: writeEnv({ DB_HOST: "db" }) }) + writeApp("db", { image: "postgres" });
  const { findings } = (await checkAsJson(writeRepository({ "app.yaml": app }))).review;
  expect(findings.slice(0, 2)).toMatchObject([
    { code: "data-not-kept", severity: "warning" },
    { code: "single-replica" },
  ]);
});

it("neither claims nor rules out a single point of failure if a count is unknown", async () => {
  const folder = writeRepository({ "main.tf": 'variable "n" {}\nresource "aws_instance" "web" {\ncount = var.n\n}' });
  expect((await runIn(folder, "check .")).stdout).toMatch(/Single points of failure +unknown/);
});
