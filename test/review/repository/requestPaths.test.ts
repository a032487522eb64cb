// @module-tag deep
import { describe, expect, it } from "vitest";
import { isGateFailed } from "../../../src/cli/checkGate.js";
import { checkLostServices } from "../../../src/review/study/checkLostServices.js";
import { checkRequestPaths } from "../../../src/review/study/checkRequestPaths.js";
import { matchRenames } from "../../../src/review/study/matchRenames.js";
import { commitAll, compareFiles, readFiles, runIn, writeRepository } from "./repositoryHelpers.js";
import { applyEdit, type Files, PATH_EDITS } from "./requestPathEdits.js";

const SETTINGS = { "hasim.yaml": "availability: 90%\n" };

/** Returns what the rules for lost services and broken paths say of a change. */
async function judgeChange(before: Files, after: Files) {
  const system = await readFiles(after);
  const base = matchRenames(await readFiles(before), system).system;
  const breaks = checkRequestPaths(base, system);
  if (checkLostServices(base, system).length > 0 || breaks.some(({ isCertain }) => isCertain)) return "missed";
  return breaks.length > 0 ? "inconclusive" : "passes";
}

describe.each(Object.entries(PATH_EDITS))("with %s", (_, [files, edits]) => {
  it.each(edits)("%s: %s", async (...edit) => {
    expect(await judgeChange(files, applyEdit(files, edit))).toBe(edit[1]);
  });
});

it.each(["missed", "inconclusive", "passes"])("gives the target and the gate the outcome %s", async (outcome) => {
  const [files, edits] = PATH_EDITS["an Ingress"]!;
  const base = { ...files, ...SETTINGS };
  const { review, comparison } = await compareFiles(base, applyEdit(base, edits.find((edit) => edit[1] === outcome)!));
  expect(comparison.newlyMissedTargets.map(({ verdict }) => verdict)).toEqual(outcome === "passes" ? [] : [outcome]);
  expect(isGateFailed(["missed-target"], review, comparison)).toBe(outcome !== "passes");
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
