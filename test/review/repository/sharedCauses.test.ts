// @module-tag deep
import { describe, expect, it } from "vitest";
import { checkAsJson, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const GROUP = `resource "aws_autoscaling_group" "web" {
  min_size           = 2
  max_size           = 4
  availability_zones = ["eu-west-1a", "eu-west-1b"]
}
`;
const BUCKET = 'resource "aws_s3_bucket" "logs" {}\n';

describe("a system in a cloud", () => {
  it("has the outages of its region with or without a managed service, in check and in run", async () => {
    const [alone, withBucket] = [GROUP, GROUP + BUCKET].map((text) => writeRepository({ "main.tf": text }));
    const { endToEnd } = (await checkAsJson(alone)).review;
    expect(endToEnd.sharedCauses).toContainEqual(expect.objectContaining({ name: "eu-west-1", kind: "region" }));
    expect((await checkAsJson(withBucket)).review.endToEnd.downtimePerYear).toBeCloseTo(endToEnd.downtimePerYear, 3);
    expect((await runIn(alone, "import .")).stdout).toMatch(/name: eu-west-1\s+kind: region/);
  });

  it("does not take a machine beside manifests for an entry point, and agrees with its only service's figure", async () => {
    const machine = 'resource "aws_instance" "node" {\n  instance_type = "m5.large"\n}\n';
    const pinned = workload("web", 1).replace("      containers:", "      nodeName: node-1\n      containers:");
    const { review } = await checkAsJson(
      writeRepository({ "main.tf": machine, "web.yaml": pinned }),
      "--scope cluster",
    );
    expect(review.endToEnd.entryPoints.map(({ name }) => name)).toEqual(["web"]);
    const web = review.services.find(({ name }) => name === "web");
    expect(web.downtimePerYear.mean / review.endToEnd.downtimePerYear).toBeCloseTo(1, 3);
  });
});

describe("findings with the same effect", () => {
  it("start with the service that most entry points need", async () => {
    const exposed = (name: string, env: Record<string, string>) =>
      workload(name, 2, env).replace("ports: [{port: 80}]", "ports: [{port: 80}], type: LoadBalancer");
    const folder = writeRepository({
      "blog.yaml": exposed("blog", { ADS_URL: "http://ads", USERS_URL: "http://users" }),
      "shop.yaml": exposed("shop", { CART_URL: "http://cart" }),
      "cart.yaml": workload("cart", 2, { USERS_URL: "http://users" }),
      "ads.yaml": workload("ads", 1),
      "users.yaml": workload("users", 1),
    });
    const { findings } = await reviewWithoutFigures(folder);
    expect(findings.filter(({ code }) => code === "single-replica").map(({ service }) => service)).toEqual([
      "users",
      "ads",
    ]);
  });
});

describe("single points of failure", () => {
  it("include what all alternatives need, but not the alternatives", async () => {
    const services = ["front", "blue", "green", "store"].map(
      (name) => `  ${name}: {image: shop/${name}, restart: always}\n`,
    );
    const folder = writeRepository({
      "compose.yaml": `services:\n${services.join("")}`,
      "hasim.yaml": `entryPoints: [front]
services:
  front: {dependsOn: [{anyOf: [blue, green]}]}
  blue: {dependsOn: [store]}
  green: {dependsOn: [store]}
`,
    });
    expect((await reviewWithoutFigures(folder)).endToEnd.singlePoints.sort()).toEqual([
      "Docker host",
      "front",
      "store",
    ]);
  });
});
