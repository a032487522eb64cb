// @module-tag deep
import { describe, expect, it } from "vitest";
import { reviewRepository } from "../../../src/api/importConfigFiles.js";
import { writeApp, writeIngress } from "../graphHelpers.js";
import { runIn, writeRepository } from "./repositoryHelpers.js";

const check = async (files: Record<string, string>, flags = ""): Promise<string> =>
  (await runIn(writeRepository(files), `check . ${flags}`.trim())).stdout.replace(/\s+/g, " ");

const listGaps = async (files: Record<string, string>) => (await reviewRepository(files)).endToEnd!.gaps;

const CDN = `resource "aws_cloudfront_distribution" "front" {
  origin {
    domain_name = var.origin
    origin_id   = "app"
  }
}
variable "origin" {}
`;

const WEB = writeApp("web") + writeIngress("web");

describe("a diagram that may be incomplete", () => {
  it("gets no all-clear if it has only a CDN", async () => {
    const text = await check({ "main.tf": CDN });
    expect(text).toContain(
      "counting only what is in the diagram. The diagram may be incomplete: it has no service that runs application code",
    );
    expect(text).toMatch(/Availability at most 99\.\d+%/);
    expect(text).toContain("Single points of failure unknown");
    expect(text).not.toContain("Found no problems");
  });

  it("names an origin that is not identified", async () => {
    expect(await listGaps({ "main.tf": CDN.replace("var.origin", '"app.example.org"') })).toContainEqual({
      text: "a backend could not be identified behind",
      names: ["aws_cloudfront_distribution.front"],
    });
  });

  it("says that modules were not read", async () => {
    const files = { "main.tf": CDN, "app.tf": 'module "app" {\n  source = "./vendor/app"\n}\n' };
    expect(await listGaps(files)).toContainEqual({
      text: "hasim could not read modules that are called in",
      names: ["app.tf"],
    });
  });

  it("asks about three of the services without a path, and about all with --details", async () => {
    const tables = [..."abcdefg"].map((name) => `resource "aws_dynamodb_table" "${name}" {}\n`);
    const files = { "main.tf": CDN + tables.join("") };
    const short = await check(files);
    const detailed = await check(files, "--details");
    expect([short, detailed].map((text) => text.match(/Do users need /g)!.length)).toEqual([3, 7]);
    expect(detailed).not.toMatch(/and \d+ more/);
  });

  it("names a store without redundancy that no entry point reaches", async () => {
    const cache = `resource "aws_elasticache_cluster" "cache" {\n  engine = "redis"\n  num_cache_nodes = 1\n}\n`;
    const { endToEnd } = await reviewRepository({ "main.tf": CDN + cache });
    expect(endToEnd!.unconfirmedSinglePoints).toEqual(["aws_elasticache_cluster.cache"]);
  });

  it("names an Ingress that the kustomization does not list, unless another one is used", async () => {
    const files = { "kustomization.yaml": "resources: [web.yaml]\n", "ingress.yaml": writeIngress("web") };
    expect(await listGaps({ ...files, "web.yaml": writeApp("web") })).toEqual([
      { text: "no kustomization lists the Ingress in", names: ["ingress.yaml"] },
    ]);
    expect(await listGaps({ ...files, "web.yaml": WEB })).toEqual([]);
  });

  it("has questions for a named file too", async () => {
    const file = `services:\n  web: {image: shop/web, ports: ["80:80"]}\n${[..."abcd"].map((name) => `  ${name}: {image: shop/${name}}\n`).join("")}`;
    const { stdout } = await runIn(writeRepository({ "compose.yaml": file }), "check compose.yaml");
    expect(stdout.replace(/\s+/g, " ")).toMatch(/Of 4 open questions.* Do users need a\?/);
  });

  it("is not reported for an application whose services are all connected", async () => {
    expect(await check({ "web.yaml": WEB })).not.toContain("diagram");
  });
});

describe("environments", () => {
  const getEnvironment = async (files: Record<string, string>) =>
    (await reviewRepository(files)).repository!.environment;

  it("are not made by the name of a manifest, unless it has a sibling for another stage", async () => {
    const files = { "web.yaml": WEB, "qa-api.yaml": writeApp("qa-api") };
    expect(await getEnvironment(files)).toBeNull();
    expect(await getEnvironment({ ...files, "prod-backend.yaml": writeApp("backend") })).toMatchObject({
      name: "prod",
      others: ["qa"],
    });
  });

  it("include a production overlay that other overlays build on", async () => {
    expect(
      await getEnvironment({
        "base/kustomization.yaml": "resources: [web.yaml]\n",
        "base/web.yaml": WEB,
        "overlays/production/kustomization.yaml": "resources: [../../base]\n",
        "overlays/aws/kustomization.yaml": "resources: [../production]\n",
        "overlays/gcp/kustomization.yaml": "resources: [../production]\n",
      }),
    ).toMatchObject({ name: "prod", others: ["aws", "gcp"] });
  });
});

it("leads a group of findings with the database, and then with the entry point", async () => {
  const { findings } = await reviewRepository({
    "compose.yaml": `services:
  pdf: {image: shop/pdf}
  web: {image: shop/web, ports: ["80:80"], environment: {PDF_URL: "http://pdf", DB_HOST: db}}
  db: {image: "postgres:17"}
`,
  });
  expect(findings.flatMap(({ code, service }) => (code === "no-restart" ? service : []))).toEqual(["db", "web", "pdf"]);
});
