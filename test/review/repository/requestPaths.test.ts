// @module-tag deep
import { describe, expect, it } from "vitest";
import { isGateFailed } from "../../../src/cli/checkGate.js";
import { commitAll, compareFiles, runIn, writeRepository } from "./repositoryHelpers.js";
import { applyEdit, PATH_EDITS } from "./requestPathEdits.js";

const SETTINGS = { "hasim.yaml": "availability: 90%\n" };

describe.each(Object.entries(PATH_EDITS))("with %s", (_, [files, edits]) => {
  it.each(edits)("%s: %s", { tags: "release" }, async (...edit) => {
    const base = { ...files, ...SETTINGS };
    const { review, comparison } = await compareFiles(base, applyEdit(base, edit));
    const [, outcome] = edit;
    expect(comparison.newlyMissedTargets.map(({ verdict }) => verdict)).toEqual(outcome === "passes" ? [] : [outcome]);
    expect(isGateFailed(["missed-target"], review, comparison)).toBe(outcome !== "passes");
    if (outcome === "passes")
      expect(comparison.newFindings.map(({ code }) => code)).not.toContain("request-path-broken");
  });
});

it("names the caller's line, and shows nothing of its address", async () => {
  const [files] = PATH_EDITS["an Ingress"]!;
  const web = files["web.yaml"]!.replace("//api", "//shop:hunter2@api");
  const folder = commitAll(writeRepository({ ...files, "web.yaml": web, ...SETTINGS }));
  writeRepository({ "web.yaml": web.replace("8080", "54321") }, folder);
  const { code, stdout } = await runIn(folder, "check . --base HEAD --fail-on missed-target --json");
  expect(code).toBe(1);
  expect(JSON.parse(stdout).comparison).toMatchObject({
    lostServices: ["api"],
    newFindings: [{ code: "request-path-broken", service: "api", file: "web.yaml", line: 11 }],
  });
  expect(stdout).not.toMatch(/hunter2|\b54321\b/);
});

it("follows an address although hasim.yaml states its edge", async () => {
  const [files] = PATH_EDITS["an Ingress"]!;
  const base = { ...files, "hasim.yaml": "availability: 90%\nentryPoints: [web]\nservices: {web: {dependsOn: [api]}}" };
  const { comparison } = await compareFiles(base, applyEdit(base, ["", "missed", ["web.yaml", "8080", "8081"]]));
  expect(comparison.lostServices).toEqual(["api"]);
});

it("passes a broken path to an optional service, and the repair of a broken path", async () => {
  const [files] = PATH_EDITS["an Ingress"]!;
  const broken = applyEdit(files, ["", "missed", ["api.yaml", "8080", "8081"]]);
  const optional = { "hasim.yaml": "availability: 90%\nservices: {api: {optional: true}}" };
  for (const [before, after, settings] of [
    [files, broken, optional],
    [broken, files, SETTINGS],
    [broken, broken, SETTINGS],
  ]) {
    const { comparison } = await compareFiles({ ...before, ...settings }, { ...after, ...settings });
    expect([comparison.newlyMissedTargets, comparison.newFindings]).toEqual([[], []]);
  }
});
