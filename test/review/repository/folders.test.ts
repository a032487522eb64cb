// @module-tag deep
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { reviewRepository } from "../../../src/index.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { inferEnvironment } from "../../../src/review/catalog/environments.js";
import {
  type FileTree,
  MAX_REPOSITORY_BYTES,
  MAX_REPOSITORY_ENTRIES,
  openRepository,
} from "../../../src/review/model/walkTree.js";
import { checkAsJson, commitAll, git, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const SHOP = { "k8s/web.yaml": workload("web", 2, { API_URL: "http://api" }), "k8s/api.yaml": workload("api", 1) };
const listNames = ({ review }) => review.services.map(({ name }) => name).sort();

describe("walking a folder", () => {
  it("ignores the same files as git", async () => {
    const names = ["a", "build/b", "deep/build/c", "deep/d.gen", "deep/keep.gen", "deep/only/e", "only/f", "deep/g"];
    const folder = writeRepository({
      ...Object.fromEntries(names.map((name, i) => [`${name}.yaml`, workload(`app${i}`, 1)])),
      ".gitignore": "\ufeff# generated\r\nbuild/\r\n*.gen.yaml\r\n/only\r\n",
      "deep/.gitignore": "!keep.gen.yaml\n/g.yaml\n",
    });
    const tracked = git(commitAll(folder), "ls-files", "*.yaml").trim().split("\n");
    expect(tracked).toHaveLength(3);
    const { review } = await checkAsJson(folder);
    expect(review.files.map(({ file }) => file)).toEqual(tracked);
    expect(review.repository.skipped).toContainEqual({ file: "build", reason: "ignored by .gitignore" });
    const inner = JSON.parse((await runIn(folder, "check deep --json")).stdout).review;
    expect(inner.files.map(({ file }) => file)).toEqual(tracked.filter((file) => file.startsWith("deep/")));
  });

  it("leaves out an ignore pattern that would take too long to match", async () => {
    const files = { ".gitignore": `${"**/a/".repeat(18)}b`, [`${"a/".repeat(38)}web.yaml`]: workload("web", 1) };
    expect(listNames(await checkAsJson(writeRepository(files)))).toEqual(["web"]);
  });

  it("never follows a link out of the folder", async () => {
    const outside = writeRepository({ "other.yaml": workload("outsider", 1) });
    const folder = writeRepository({ ...SHOP, "shared/cache.txt": workload("inside", 1) });
    symlinkSync(join(outside, "other.yaml"), join(folder, "k8s/other.yaml"));
    symlinkSync(outside, join(folder, "linked"));
    symlinkSync("..", join(folder, "k8s/loop"));
    symlinkSync("../shared/cache.txt", join(folder, "k8s/inside.yaml"));
    const result = await checkAsJson(folder);
    expect(listNames(result)).toEqual(["api", "inside", "web"]);
    expect(result.review.repository.skipped.map(({ file }) => file).sort()).toEqual([
      "k8s/loop",
      "k8s/other.yaml",
      "linked",
    ]);
  });

  it("reports an unreadable file without quoting it, and reads the rest", async () => {
    const folder = writeRepository({
      ...SHOP,
      "k8s/broken.yaml": "apiVersion: v1\nkind: Secret\ndata: {password: hunter2\n",
    });
    const { code, stdout } = await runIn(folder, "check . --json");
    const result = JSON.parse(stdout);
    expect([code, listNames(result)]).toEqual([1, ["api", "web"]]);
    expect(result.review.findings).toContainEqual(
      expect.objectContaining({ code: "cannot-be-read", file: "k8s/broken.yaml" }),
    );
    expect(stdout).not.toContain("hunter2");
  });

  it("reports binary files, and skips lock files only", async () => {
    const result = await checkAsJson(
      writeRepository({
        "clock.yaml": workload("clock", 1),
        "pnpm-lock.yaml": workload("lock", 1),
        "image.yaml": "\0\x01",
        "infra/main.tf": "\0\x01",
      }),
    );
    expect(listNames(result)).toEqual(["clock"]);
    expect(result.review.repository.unreadable.map(({ file }) => file)).toEqual(["image.yaml", "infra/main.tf"]);
  });

  it("skips examples, and a Compose file beside the real deployment", async () => {
    const compose = "services:\n  dev:\n    image: shop/web\n";
    const folder = writeRepository({ ...SHOP, "examples/demo.yaml": workload("demo", 1), "compose.yaml": compose });
    expect(listNames(await checkAsJson(folder))).toEqual(["api", "web"]);
    expect((await runIn(folder, "check examples")).stdout).toContain("Expected downtime of demo");
  });

  it("says what a folder without services holds", async () => {
    const empty = await runIn(writeRepository({ "README.md": "# Hello\n" }), "check .");
    expect([empty.code, empty.stderr]).toEqual([2, expect.stringContaining("has no Terraform, Kubernetes")]);
    const bicep = await runIn(
      writeRepository({ "main.bicep": "resource a 'Microsoft.Web/sites@2022-09-01' = {}\n" }),
      "run .",
    );
    expect([bicep.code, bicep.stderr]).toEqual([2, expect.stringMatching(/main\.bicep.*Bicep/)]);
  });

  it("validates each file of a folder of scenarios", async () => {
    const folder = writeRepository({ "a.yaml": "architecture: single\n", "b.yaml": "architecture: singel\n" });
    const { code, stderr } = await runIn(folder, "check .");
    expect([code, stderr]).toEqual([2, expect.stringContaining("b.yaml")]);
  });

  it("refuses too many files and too many bytes", () => {
    const createTree = (count: number, size: number, type = "json"): FileTree => ({
      root: "big",
      list: () =>
        Array.from({ length: count }, (_, i) => ({ name: `${i}.${type}`, kind: "file", getSize: () => size })),
      readBytes: () => new Uint8Array(),
      readLink: () => "",
    });
    expect(() => openRepository([createTree(MAX_REPOSITORY_ENTRIES + 1, 0)])).toThrow("more than 200,000 files");
    expect(() => openRepository([createTree(5, MAX_REPOSITORY_BYTES / 4)])).toThrow("more than 128 MiB");
    const { files } = openRepository([createTree(5, MAX_REPOSITORY_BYTES / 4, "tgz")]);
    expect(() => files.paths.map(files.read)).toThrow("more than 128 MiB");
  });
});

describe("environments", () => {
  it.each([
    ["envs/Production", "", "", "prod"],
    ["overlays/eu", "", "overlays/eu", "eu"],
    ["live/prod/eu-west-1/app", "", "", "prod"],
    ["infra", "", "infra/vars/prod-eu.tfvars", "prod-eu"],
    ["infra", "", "infra/environments/stg/terraform.tfvars", "staging"],
    ["chart", "", "chart/values-pre-prod.yaml", "preprod"],
    ["k8s", "web.dev.yaml", "", "dev"],
    ["k8s/products", "device.yaml", "", undefined],
    ["environments/base", "web.yaml", "", undefined],
  ])("infers that of %s %s %s", (folder, file, variant, expected) =>
    expect(inferEnvironment(folder.split("/"), file, variant)).toBe(expected),
  );

  const inEach = (...names: string[]) =>
    writeRepository(Object.fromEntries(names.map((name, i) => [`envs/${name}/web.yaml`, workload("web", i + 1)])));

  it("reads production by default and says so, or the one that --env names", async () => {
    const folder = inEach("dev", "production", "staging");
    expect((await runIn(folder, "check .")).stdout).toMatch(/Environment +prod, because production is the default/);
    for (const [flags, file] of [
      ["", "production"],
      ["--env prod", "production"],
      ["--env Staging", "staging"],
    ])
      expect((await checkAsJson(folder, flags)).review.files).toEqual([
        { file: `envs/${file}/web.yaml`, format: "Kubernetes" },
      ]);
  });

  it.each([
    [["dev", "staging"], "", 'none is clearly production; select one; try "--env staging"'],
    [["prod-eu", "prod-us"], "", "several prod environments (prod-eu and prod-us)"],
    [["dev", "prod"], " --env prdo", 'it has dev and prod; try "--env prod"'],
  ])("does not guess among %j", async (names, flags, message) => {
    const { code, stderr } = await runIn(inEach(...names), `check .${flags}`);
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe("the end-to-end downtime", () => {
  it("is that of the needed services in series", async () => {
    const settings = "scope: cluster\nservices:\n  web: {availability: 99.9%}\n  api: {availability: 99.5%}\n";
    const folder = writeRepository({
      ...SHOP,
      "k8s/grafana.yaml": workload("grafana", 1, {}, "grafana/grafana"),
      "hasim.yaml": settings,
    });
    const { endToEnd } = (await checkAsJson(folder)).review;
    expect(endToEnd.downtimePerYear / ((1 - 0.999 * 0.995) * YEAR)).toBeCloseTo(1, 6);
    expect(endToEnd.dependencies).toEqual([
      expect.objectContaining({ from: "web", to: "api", file: "k8s/web.yaml", line: 14 }),
    ]);
  });

  it("names a needed service that is unknown, and then never denies single points of failure", async () => {
    const folder = writeRepository({
      "web.yaml": workload("web", 3, { DATABASE_URL: "postgres://u:hunter2@orders-db:5432/x" }),
      "api.yaml": workload("api", 2),
    });
    const imported = await runIn(folder, "import . --out app.yml");
    expect(imported.code).toBe(0);
    for (const command of ["check .", "run . --max-events 20000", "run app.yml --max-events 20000"]) {
      const text = (await runIn(folder, command)).stdout.replace(/\s+/g, " ");
      expect(text).toMatch(/not counting orders-db/);
      expect(text).not.toMatch(/none found|hunter2/);
    }
  });

  it("is the same from the library", async () => {
    const { endToEnd } = await reviewRepository(SHOP);
    expect(endToEnd).toEqual((await checkAsJson(writeRepository(SHOP))).review.endToEnd);
  });
});
