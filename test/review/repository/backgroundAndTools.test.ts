// @module-tag deep
import { describe, expect, it } from "vitest";
import { reviewRepository } from "../../../src/api/importConfigFiles.js";
import { writeApp, writeEnv, writeIngress } from "../graphHelpers.js";
import { reviewWithoutFigures, runIn, writeRepository } from "./repositoryHelpers.js";

const review = async (files: Record<string, string>) => (await reviewWithoutFigures(writeRepository(files))).endToEnd;

const listEdges = async (files: Record<string, string>): Promise<string[]> =>
  (await review(files)).dependencies.flatMap(({ from, to, kind, hard }) =>
    kind === "host" ? [] : `${from} ${hard ? "->" : "~>"} ${to}`,
  );

const listEntryPoints = async (...manifests: string[]): Promise<string[]> =>
  (await review({ "all.yaml": manifests.join("") })).entryPoints.map(({ name }) => name);

const publish = (name: string, env: Record<string, string> = {}): string =>
  writeApp(name, { container: writeEnv(env) }) + writeIngress(name);

const REDIS = writeApp("redis", { image: "redis" });

describe("background work", () => {
  it("is listed with what it uses, and does not count toward the downtime", async () => {
    const worker = writeApp("worker", { container: writeEnv({ REDIS_HOST: "redis" }) });
    const files = { "all.yaml": publish("web") + worker + REDIS };
    const { backgroundWork, services } = await review(files);
    expect(backgroundWork).toMatchObject([{ name: "worker", uses: ["redis"] }]);
    expect(services.filter(({ isNeeded }) => isNeeded)).toMatchObject([{ name: "web" }]);
    const folder = writeRepository(files);
    expect((await runIn(folder, "check .")).stdout).toMatch(
      /Not counted: .*worker\s+\(background\s+work,\s+unconfirmed\)/,
    );
    const { stdout } = await runIn(folder, "check . --details");
    expect(stdout).toMatch(/Background work.*\n.* worker \(all\.yaml:\d+\) uses redis\n/);
    expect(stdout).toContain("Not counted: redis (unconfirmed).");
    expect(stdout.replace(/\s+/g, " ")).toContain(
      "at default prices, including 3 assumed nodes and $417/month of staff time",
    );
  });

  it("includes a function with a trigger, but not one without", async () => {
    const writeFunction = (name: string, event: string) => `
  ${name}:
    Type: AWS::Serverless::Function
    Properties: {Environment: {Variables: {TABLE: {Ref: Table}}}, Events: {${event}}}`;
    const { backgroundWork } = await review({
      "template.yaml": `Transform: AWS::Serverless-2016-10-31
Resources:
  Table: {Type: AWS::DynamoDB::Table}${[
    writeFunction("Read", "Get: {Type: Api, Properties: {Path: /, Method: get}}"),
    writeFunction("Purge", "Daily: {Type: Schedule, Properties: {Schedule: rate(1 day)}}"),
    writeFunction("Helper", ""),
  ].join("")}`,
    });
    expect(backgroundWork).toMatchObject([{ name: "Purge", uses: ["Table"] }]);
  });

  it("is not needed by a container that only starts after it", async () => {
    const compose = `services:
      web: {image: shop/web, ports: ["80:80"], depends_on: [db, celery-beat, jobs-api]}
      celery-beat: {image: shop/beat, depends_on: [db]}
      jobs-api: {image: shop/jobs}
      db: {image: postgres}`;
    expect(await listEdges({ "compose.yaml": compose })).toEqual(["web -> db", "web -> jobs-api", "celery-beat -> db"]);
  });
});

describe("a site for staff", () => {
  it("is no entry point beside the application, but is asked about and keeps its findings", async () => {
    const manifests = ["shop", "api", "shop-admin", "metabase"].map((name) => publish(name));
    const { endToEnd, findings } = await reviewRepository({ "all.yaml": manifests.join("") });
    expect(endToEnd!.entryPoints.map(({ name }) => name)).toEqual(["api", "shop"]);
    expect(endToEnd!.services.filter(({ status }) => status === "unconfirmed")).toMatchObject([
      { name: "shop-admin", isNeeded: false },
      { name: "metabase", isNeeded: false },
    ]);
    expect(findings).toContainEqual(expect.objectContaining({ service: "shop-admin", code: "single-replica" }));
  });

  it("is one if it is all that is published, and counts if the application calls it", async () => {
    expect(await listEntryPoints(publish("metabase"), REDIS)).toEqual(["metabase"]);
    const manifests = publish("shop", { DOCS_HOST: "docs" }) + publish("docs");
    expect(await listEdges({ "all.yaml": manifests })).toEqual(["shop -> docs"]);
  });
});

describe("weak evidence of a dependency", () => {
  it("gives an unused store to the back end", async () => {
    const api = writeApp("api", { container: writeEnv({ DB_HOST: "db" }) }) + writeApp("db", { image: "postgres" });
    const manifests = publish("frontend", { API_URL: "http://api" }) + api + REDIS;
    expect(await listEdges({ "all.yaml": manifests })).toEqual(["frontend -> api", "api -> db", "api -> redis"]);
  });

  it("adds no server beside the back end that a Compose file names", async () => {
    const compose = `services:
      frontend: {image: shop/frontend, ports: ["80:80"], depends_on: [api]}
      api: {image: shop/api}
      reports: {image: shop/reports, expose: [8200]}`;
    expect(await listEdges({ "compose.yaml": compose })).toEqual(["frontend -> api"]);
  });

  it("puts the findings about an assumed dependency after those about a known one", async () => {
    const { findings } = await reviewRepository({ "all.yaml": publish("web") + writeApp("db", { image: "postgres" }) });
    expect(findings.filter(({ code }) => code === "single-replica")).toMatchObject([
      { service: "web" },
      { service: "db" },
    ]);
  });
});
