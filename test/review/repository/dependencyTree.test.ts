// @module-tag deep

import { describe, expect, it } from "vitest";
import { ImportDiagnostics } from "../../../src/review/model/configValueReader.js";
import { checkAsJson, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const CALLERS = ["cart", "orders", "prices", "search"];

/** A front end that calls four services, which all call `auth` and `flags`. */
const writeShop = (folder: string) =>
  writeRepository({
    [`${folder}/web.yaml`]: workload(
      "web",
      2,
      Object.fromEntries(CALLERS.map((name) => [`${name.toUpperCase()}_URL`, `http://${name}`])),
    ),
    ...Object.fromEntries(
      CALLERS.map((name) => [
        `${folder}/${name}.yaml`,
        workload(name, 2, { AUTH_URL: "http://auth", FLAGS_URL: "http://flags" }),
      ]),
    ),
    [`${folder}/auth.yaml`]: `${workload("auth", 2)}---\n${workload("flags", 2)}`,
  });

describe("the dependency tree", () => {
  it("puts the services that many others need on one row when they repeat, and every edge with --details", async () => {
    const folder = writeShop("k8s");
    const short = (await runIn(folder, "check .")).stdout;
    expect(short.match(/─ auth /g)).toHaveLength(1);
    for (const name of CALLERS.slice(1))
      expect(short.replace(/[\s│]+/g, " ")).toMatch(
        new RegExp(`─ auth,.{0,6} see above k8s/${name}.yaml:14 \\(AUTH_URL, and 1 more\\)`),
      );
    const detailed = (await runIn(folder, "check . --details")).stdout;
    for (const name of CALLERS) expect(detailed).toMatch(new RegExp(`─ auth .* k8s/${name}.yaml:14 `));
  });

  it("draws a proxy in front and the host once, by the kind of their edges", async () => {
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
    expect((await runIn(folder, "check .")).stdout).toMatch(
      /\n {2}proxy .*\n {2}└─ web .*\n +└─ db .*\n {2}Docker host /,
    );
  });

  it.each([
    [1, /\n {2}west +\d+m \d+s /],
    [3, /\n {2}west +<1s /],
  ])("shows the figure of each alternative if the second has %i replicas", async (replicas, west) => {
    const folder = writeRepository({
      "app.yaml": [workload("web", 2), workload("east", 1), workload("west", replicas)].join("---\n"),
      "hasim.yaml": "services: {web: {dependsOn: [{anyOf: [east, west]}]}}",
    });
    const { stdout } = await runIn(folder, "check . --details");
    // Users are down only while both are, so either has the same small impact.
    expect(stdout).toMatch(/─ east or west +<?\d+(?:\.\d)?s each /);
    expect(stdout).toMatch(/\n {2}east +\d+m \d+s /);
    expect(stdout).toMatch(west);
  });

  it("names the common folder once if the paths are too long", async () => {
    const deep = "platform/clusters/europe/applications/storefront/manifests";
    const { stdout } = await runIn(writeShop(deep), "check .");
    expect(stdout).toContain(`Files are in ${deep}/\n`);
    expect(stdout).toMatch(/─ cart +\S+ +web\.yaml:14 \(CART_URL\)/);
  });
});

it("shortens a long list of names without the reason that follows it", () => {
  const notes = new ImportDiagnostics();
  notes.omit({ file: "a", line: 1 }, (list) => `${list([..."abcdefghijklmno"])}, because they are tools.`);
  expect(notes.omissions[0]!.shortText).toBe("a, b, c, d and 11 more, because they are tools.");
});

it("refers to an earlier service that has the same dependencies, instead of repeating them", async () => {
  const call = (names: string[]) =>
    Object.fromEntries(names.map((name) => [`${name.toUpperCase()}_URL`, `http://${name}`]));
  const shared = ["auth", "flags", "stock", "tax", "users"];
  const workloads = [
    workload("web", 2, call(CALLERS)),
    ...CALLERS.map((name) => workload(name, 2, call(shared))),
    ...shared.map((name) => workload(name, 2)),
  ];
  const folder = writeRepository({ "app.yaml": workloads.join("---\n") });
  const { stdout } = await runIn(folder, "check .");
  expect(stdout).toMatch(/─ orders,[\s\S]*prices[\s\S]*search/);
  expect(stdout.match(/as\s+cart/g)).toHaveLength(1);
  expect(stdout.match(/─ auth/g)).toHaveLength(1);
  expect((await runIn(folder, "check . --details")).stdout.match(/─ tax /g)).toHaveLength(4);
});

it("says how much of the cost is staff time", async () => {
  const folder = writeRepository({
    "main.tf": 'resource "aws_db_instance" "db" {}\nresource "aws_lambda_function" "api" {}',
  });
  // 10 hours a year for the database and 4 for the function, at $100.
  expect((await checkAsJson(folder)).review.endToEnd.staffCostPerYear).toBe(1400);
  expect((await runIn(folder, "check .")).stdout).toMatch(/including\s+\$117\/month\s+of\s+staff/);
});
