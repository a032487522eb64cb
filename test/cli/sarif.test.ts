// @module-tag deep
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createTempFolder, runHasim } from "./runCli.js";

const LINE = "force-new-cluster: true";
const ETCD = `name: a\ninitial-cluster: a=http://a:2380\n${LINE}\n`;

async function check(text: string, file = "f") {
  const folder = createTempFolder();
  await runHasim(["check", file, "--sarif", "out.sarif"], { f: text }, folder);
  return JSON.parse(readFileSync(join(folder, "out.sarif"), "utf8")).runs[0];
}

const regions = ({ results }) => results.map(({ locations }) => locations[0].physicalLocation.region);
const fingerprints = ({ results }) => results.map((result) => result.partialFingerprints["hasimAlert/v1"]);

describe("SARIF for GitHub code scanning", () => {
  it("describes each rule, spans the line, and keeps fingerprints when lines move", async () => {
    const run = await check(ETCD);
    expect(run.tool.driver.rules).toContainEqual({
      id: "forces-new-cluster",
      shortDescription: { text: "Every start creates a new cluster" },
      fullDescription: { text: expect.stringContaining("new cluster on every start") },
      defaultConfiguration: { level: "error" },
      helpUri: expect.stringMatching(/^file:.*#forces-new-cluster$/),
      help: { text: expect.stringContaining("Remove"), markdown: expect.stringContaining("**Fix:** Remove") },
    });
    for (const { id, helpUri } of run.tool.driver.rules)
      expect(readFileSync(new URL(helpUri), "utf8")).toContain(`\n## ${id}\n`);
    expect(regions(run)).toContainEqual({ startLine: 3, startColumn: 1, endLine: 3, endColumn: LINE.length + 1 });
    expect(new Set(fingerprints(run)).size).toBe(run.results.length);
    expect(fingerprints(await check(`# moved\r\n${ETCD}`))).toEqual(fingerprints(run));
  });

  it("names a file from the top of its repository, and leaves the hash of the line to GitHub", async () => {
    const root = createTempFolder();
    const folder = join(root, "infra");
    for (const path of [join(root, ".git"), folder]) mkdirSync(path);
    for (const path of [".", "etcd.yml", join(folder, "etcd.yml")]) {
      await runHasim(["check", path, "--sarif", "../out.sarif"], { "etcd.yml": ETCD }, folder);
      const [result] = JSON.parse(readFileSync(join(root, "out.sarif"), "utf8")).runs[0].results;
      expect(result.locations[0].physicalLocation.artifactLocation.uri).toBe("infra/etcd.yml");
      expect(result.partialFingerprints).not.toHaveProperty("primaryLocationLineHash");
    }
  });

  it("starts a problem at its column, and has a region for a missing file", async () => {
    const invalid = await check("architecture: n+1\r\nnodes: many\r\n");
    expect(regions(invalid)).toEqual([{ startLine: 2, startColumn: 8, endLine: 2, endColumn: 12 }]);
    expect(regions(await check("", "missing"))).toEqual([{ startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 }]);
  });
});
