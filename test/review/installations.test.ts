// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadHclParser } from "../../src/api/hclParser.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";
import { buildConfigReviewSections } from "../../src/review/report/reviewText.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { overrideNodeCount } from "../../src/review/repository/serviceOverrides.js";
import { reviewImportedSystem } from "../../src/review/study/reviewSystem.js";
import { describeGraph, writeApp, writeIngress } from "./graphHelpers.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

const formats = listProjectFormats({ hclParser: await loadHclParser() });

const read = (files: TestFiles, name?: string) =>
  importRepository({ roots: ["."], files: createRepositoryFiles(files), skipped: [] }, loadPresetCatalog(), {
    formats,
    environment: name === undefined ? undefined : { name, by: "--env" },
  }) as ImportedRepository;

const listRead = (files: TestFiles, name?: string): string[] => read(files, name).files.map(({ file }) => file);

const writeApps = (...names: string[]): string => names.map((name) => writeApp(name)).join("");

const writeDatabase = (name: string): string =>
  `resource "aws_db_instance" "${name}" {\n engine = "postgres"\n backup_retention_period = 7\n}\n`;
const NETWORK = 'resource "aws_vpc" "main" {}\n';
const CLOUD_ROOT = `provider "aws" {}\n${NETWORK}${writeDatabase("orders")}${writeDatabase("users")}`;

describe("installations side by side", () => {
  const clouds = { "aws/all.yaml": writeApps("web", "api"), "gcp/all.yaml": writeApps("web", "api", "search") };

  it("are not merged: the fullest is read, and --env selects another", () => {
    expect(read(clouds).repository).toMatchObject({
      environment: { name: "gcp", others: ["aws"] },
      skipped: [{ file: "aws/all.yaml" }],
    });
    expect(listRead(clouds, "aws")).toEqual(["aws/all.yaml"]);
    expect(read(clouds, "azure")).toHaveProperty("message");
  });

  it("may be one file and the loose files beside it", () => {
    const files = { "all.yaml": writeApps("web", "api"), "web.yaml": writeApp("web"), "api.yaml": writeApp("api") };
    expect(listRead({ ...files, "ingress.yaml": writeIngress("web") })).toEqual(["all.yaml", "ingress.yaml"]);
  });

  it("are not applications that share only the names of their stores, or of services with other images", () => {
    const stores = {
      "a/all.yaml": writeApps("wiki", "postgres", "redis"),
      "b/all.yaml": writeApps("shop", "postgres", "redis"),
    };
    expect(listRead(stores)).toHaveLength(2);
    const write = (namespace: string, image: string) =>
      ["frontend", "backend"].map((name) => writeApp(name, { namespace, image: `${image}/${name}:1` })).join("");
    expect(listRead({ "a/all.yaml": write("a", "wiki"), "b/all.yaml": write("b", "shop") })).toHaveLength(2);
    expect(listRead({ "a/all.yaml": write("a", "shop"), "b/all.yaml": write("b", "shop") })).toEqual(["a/all.yaml"]);
  });

  it("may be a public cloud deployment and manifests for the same databases", () => {
    const files = {
      "infra/main.tf": `${CLOUD_ROOT}resource "aws_lb" "api" {\n internal = false\n}\n`,
      "k8s/all.yaml": writeApps("web", "api", "search", "orders-db", "users-db") + writeIngress("web"),
    };
    expect(listRead(files)).toEqual(["k8s/all.yaml"]);
    expect(listRead(files, "infra")).toEqual(["infra/main.tf"]);
  });

  it("follow the selected environment if their folders are named after environments", () => {
    const files = {
      "overlays/onprem/all.yaml": writeApps("web"),
      "overlays/hosted/all.yaml": writeApps("web"),
      "terraform/onprem/cache.yaml": writeApps("redis"),
      "terraform/hosted/main.tf": CLOUD_ROOT,
    };
    expect(listRead(files, "onprem")).toEqual(["overlays/onprem/all.yaml", "terraform/onprem/cache.yaml"]);
    expect(listRead(files, "hosted")).toEqual(["overlays/hosted/all.yaml", "terraform/hosted/main.tf"]);
  });

  it("yield to the root module whose settings call it production", () => {
    const files = {
      "alpaca/main.tf": CLOUD_ROOT,
      "wifi-london/main.tf": `${CLOUD_ROOT}locals {\n env = "production"\n}`,
    };
    expect(listRead(files)).toEqual(["wifi-london/main.tf"]);
    expect(listRead(files, "alpaca")).toEqual(["alpaca/main.tf"]);
  });

  it("are not the regions of one system, or root modules that share a network", () => {
    expect(listRead({ "us-east-1/main.tf": CLOUD_ROOT, "eu-west-1/main.tf": CLOUD_ROOT })).toHaveLength(2);
    const part = CLOUD_ROOT.replace(NETWORK, "");
    expect(listRead({ "billing/main.tf": part, "search/main.tf": part })).toHaveLength(2);
  });

  it("are not a cluster and the manifests of the releases that it installs", () => {
    const releases = ["web", "api"].map(
      (name) => `resource "helm_release" "${name}" {\n name = "${name}"\n chart = "${name}"\n}`,
    );
    const files = {
      "infra/main.tf": `${CLOUD_ROOT}resource "aws_eks_cluster" "main" {}\n${releases.join("\n")}`,
      "k8s/all.yaml": writeApps("web", "api") + writeIngress("web"),
    };
    expect(listRead(files)).toEqual(["infra/main.tf", "k8s/all.yaml"]);
  });

  it("do not include a manifest that is named after a service called sandbox", () => {
    const files = { "api.yaml": writeApp("api"), "sandbox.yaml": writeApp("sandbox") };
    expect(read(files).repository.environment).toBeUndefined();
    const variants = { "api-prod.yaml": writeApp("api"), "api-sandbox.yaml": writeApp("api") };
    expect(listRead(variants)).toEqual(["api-prod.yaml"]);
  });

  it("take shop.tfvars beside shop-dev.tfvars for production", () => {
    const files = { "main.tf": `${CLOUD_ROOT}variable "a" {}`, "shop.tfvars": "a = 1", "shop-dev.tfvars": "a = 2" };
    expect(read(files).repository.environment).toMatchObject({ name: "shop", others: ["shop-dev"] });
  });
});

describe("the files beside manifests", () => {
  it("are the deployment if they are a chart with many more workloads", () => {
    const templates = ["web", "cart", "user"].map((name) => [`chart/templates/${name}.yaml`, writeApp(name)]);
    const files = {
      "chart/Chart.yaml": "name: shop",
      ...Object.fromEntries(templates),
      "canary.yaml": writeApp("fix"),
    };
    expect(read(files).services).toEqual([]);
  });

  it("add no entry point for an open machine that needs nothing", () => {
    const machine = `provider "aws" {}
      resource "aws_security_group" "open" {
        ingress {\n from_port = 80\n to_port = 80\n protocol = "tcp"\n cidr_blocks = ["0.0.0.0/0"]\n}
      }
      resource "aws_instance" "box" { vpc_security_group_ids = [aws_security_group.open.id] }`;
    expect(read({ "main.tf": machine }).entryPoints[0]!.origin).toContain("open to the internet");
    expect(
      describeGraph(read({ "main.tf": machine, "web.yaml": writeApp("web") + writeIngress("web") })).entries,
    ).toEqual(["web"]);
  });
});

describe("the text of check", () => {
  function check(files: TestFiles): string {
    const style = { width: 160, color: false, markdown: false };
    const review = reviewImportedSystem(read(files), loadPresetCatalog());
    return renderDocument(buildConfigReviewSections(review, undefined, style, true), style);
  }

  it("does not call data stores entry points", () => {
    const text = check({ "main.tf": CLOUD_ROOT });
    expect(text).toMatch(/^Expected downtime of 2 data stores/);
    expect(text).not.toMatch(/entry point|users depend/);
  });

  it("gives the effect of a single NAT gateway as a difference, because the estimates leave it out", () => {
    const subnets = ["a", "b"].map(
      (zone) => `resource "aws_subnet" "${zone}" { availability_zone = "eu-west-1${zone}" }`,
    );
    const text = check({
      "main.tf": `provider "aws" { region = "eu-west-1" }\n${subnets.join("\n")}
        resource "aws_nat_gateway" "nat" { subnet_id = aws_subnet.a.id }
        resource "aws_ecs_service" "web" {
          launch_type = "FARGATE"\n desired_count = 2
          network_configuration { subnets = [aws_subnet.a.id, aws_subnet.b.id] }
        }`,
    });
    expect(text.replace(/\s+/g, " ")).toMatch(
      /Effect avoids 2\dm of downtime\/year for \S+ alone if this risk applies; the estimates above assume that it does not/,
    );
  });
});

it("spreads a scaling group of one over two zones if --nodes enlarges it", () => {
  const [group] = read({
    "main.tf": `provider "aws" {}
      resource "aws_autoscaling_group" "web" {\n desired_capacity = 1\n availability_zones = ["eu-west-1a", "eu-west-1b"]\n}`,
  }).services;
  const { domains, standalone } = overrideNodeCount(group!, 2, loadPresetCatalog());
  expect(domains!.map(({ nodes, repair }) => [nodes, repair])).toEqual([
    [1, undefined],
    [1, undefined],
  ]);
  expect(standalone).toBeUndefined();
});

describe("in a cluster of many applications", () => {
  it("a server is not assumed to be needed by its neighbor", () => {
    const others = [..."abcdefg"].map(
      (letter) => writeApp(`site-${letter}`, { namespace: letter }) + writeIngress(`site-${letter}`),
    );
    const neighbors =
      ["quotes", "latex"].map((name) => writeApp(name, { namespace: "apis" })).join("") + writeIngress("quotes");
    expect(describeGraph(read({ "all.yaml": neighbors })).edges).toEqual(["quotes -> latex"]);
    expect(describeGraph(read({ "all.yaml": neighbors + others.join("") })).edges).toEqual([]);
  });

  it("a store is no entry point beside a route to a service that is not in the files", () => {
    const system = read({ "all.yaml": writeApp("redis", { image: "redis" }) + writeIngress("wiki") });
    expect(describeGraph(system).entries).toEqual(["wiki"]);
  });
});
