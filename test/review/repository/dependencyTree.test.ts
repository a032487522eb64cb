// @module-tag deep

import { describe, expect, it } from "vitest";
import { ImportDiagnostics } from "../../../src/review/model/configValueReader.js";
import { checkAsJson, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

describe("the dependency tree", () => {
  it("has a kind of edge for a call, a proxy and the host", async () => {
    const folder = writeRepository({
      "compose.yaml": `services:
        proxy: {image: traefik, ports: ["80:80"]}
        web: {image: shop/web, labels: [traefik.enable=true], depends_on: [db]}
        db: {image: postgres}`,
    });
    const { dependencies } = (await reviewWithoutFigures(folder)).endToEnd;
    expect(dependencies.filter(({ from }: { from: string }) => from === "web")).toMatchObject([
      { to: "db", kind: "call" },
      { to: "proxy", kind: "proxy" },
      { to: "Docker host", kind: "host" },
    ]);
  });

  it("shows the figure of each alternative", async () => {
    const folder = writeRepository({
      "app.yaml": [workload("web", 2), workload("east", 1), workload("west", 3)].join("---\n"),
      "hasim.yaml": "services: {web: {dependsOn: [{anyOf: [east, west]}]}}",
    });
    const { stdout } = await runIn(folder, "check . --details");
    // Users are down only while both are, so either has the same small impact.
    expect(stdout).toMatch(/─ east or west +<?\d+(?:\.\d)?s each /);
    expect(stdout).toMatch(/\n {2}east +\d+m \d+s /);
    expect(stdout).toMatch(/\n {2}west +<1s /);
  });
});

it("shortens a long list of names without the reason that follows it", () => {
  const notes = new ImportDiagnostics();
  notes.omit({ file: "a", line: 1 }, (list) => `${list([..."abcdefghijklmno"])}, because they are tools.`);
  expect(notes.omissions[0]!.shortText).toBe("a, b, c, d and 11 more, because they are tools.");
});

it("says how much of the cost is staff time", async () => {
  const folder = writeRepository({
    "main.tf": 'resource "aws_db_instance" "db" {}\nresource "aws_lambda_function" "api" {}',
  });
  // 10 hours a year for the database and 4 for the function, at $100.
  expect((await checkAsJson(folder)).review.endToEnd.staffCostPerYear).toBe(1400);
});
