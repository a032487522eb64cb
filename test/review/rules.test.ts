// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { explainEmptyRepository, importFileTrees } from "../../src/api/importFileTrees.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { paragraph } from "../../src/report/format/document.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";
import { openMemoryTree } from "../../src/review/model/memoryTree.js";
import { RULES } from "../../src/review/model/rules.js";
import { buildEndToEndFacts } from "../../src/review/report/endToEndText.js";
import type { ImportedRepository } from "../../src/review/repository/importRepository.js";
import { overridePoolSizes } from "../../src/review/repository/serviceOverrides.js";
import { checkLostServices } from "../../src/review/study/checkLostServices.js";
import { matchRenames } from "../../src/review/study/matchRenames.js";
import { groupAlikeFindings } from "../../src/review/study/rankFindings.js";
import { createSystemReviewer } from "../../src/review/study/reviewSystem.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { readExampleFile } from "./importHelpers.js";
import { runIn, workload, writeRepository } from "./repository/repositoryHelpers.js";
import { EVALUATED_RULES, type Files, RULE_CASES, shop } from "./ruleCases.js";
import { scramble, scrambleReaders, WORDING } from "./scrambleWording.js";

async function importFiles(files: Files): Promise<ImportedRepository> {
  const system = await importFileTrees([openMemoryTree(Object.entries(files))], { formatEnvironmentOption: String });
  if ("problems" in system) throw new Error(system.problems[0]!.message);
  return system;
}

const none = () => undefined;
const EVALUATOR = { assess: none, downtime: none, splitBrains: none, failover: none };
const review = (system: ImportedRepository) =>
  createSystemReviewer(system, loadPresetCatalog(), undefined, EVALUATOR, () => ({ failure: "not evaluated" })).review(
    system,
  );

describe("each rule", () => {
  it.each(Object.entries(RULES))("%s is described, has a remedy, and has a headline that fits", (code, rule) => {
    for (const sentence of [rule.description, rule.remedy]) expect(sentence).toMatch(/^\S.{10,}\.$/);
    expect(`WARNING  ${rule.title}  ${code}`.length).toBeLessThanOrEqual(80);
    expect(code in RULE_CASES).not.toBe(code in EVALUATED_RULES);
  });

  it.each(Object.entries(RULE_CASES))("%s is reported only for the files that break it", async (code, files) => {
    const [broken, clean] = (await Promise.all(files.map(importFiles))).map(review);
    expect(broken!.findings.map((finding) => finding.code)).toContain(code);
    expect(clean!.findings.map((finding) => finding.code)).not.toContain(code);
    expect([clean!.services.length > 0, clean!.repository!.unreadable]).toEqual([true, []]);
  });

  it("needed-service-lost is reported only for a change that removes a needed service", async () => {
    const { "api.yaml": _, ...withoutApi } = shop(2);
    const [base, smaller, broken] = await Promise.all([shop(2), shop(1), withoutApi].map(importFiles));
    expect(checkLostServices(base!, broken!)).toMatchObject([{ code: "needed-service-lost" }]);
    expect(checkLostServices(base!, smaller!)).toEqual([]);
  });

  it.each(Object.entries(EVALUATED_RULES))("%s is tested in %s", (code, file) => {
    expect(readFileSync(new URL(file, import.meta.url), "utf8")).toContain(code);
  });
});

it("compares with a saved check that has a rule that this version lacks", async () => {
  const files = { "etcd.conf": "initial-cluster: a=http://a:2380\n" };
  const { stdout } = await runHasim(["check", "etcd.conf", "--json"], files);
  const saved = stdout.replace("single-voter", "constructor");
  const result = await runHasim(["check", "etcd.conf", "--diff", "old.json"], { ...files, "old.json": saved });
  expect(result.stdout).toMatch(/Resolved warning for etcd: constructor/);
});

/** Returns all that hasim decides about a system. Its figures follow from the values of its services and its edges. */
function listDecisions(system: ImportedRepository, reword: <T>(data: T) => T) {
  const result = reword(review(reword(system)));
  const facts = renderDocument([buildEndToEndFacts(result, false)], { color: false, width: 200 });
  const decisions = {
    result,
    groups: groupAlikeFindings(result.findings).map((group) => group.map(({ service }) => service)),
    rows: facts.match(/^ +\S+( \S+)*|--render/gm),
    resized: overridePoolSizes(system.services, 7).map(({ pool }) => pool?.fields.hosts?.value),
    causes: system.services[0] ? [] : explainEmptyRepository(system).map(({ file }) => file),
  };
  // These quote the wording.
  const quoting = new Set([...WORDING, "understood", "assumed", "neverWorks", "evidence", "whyNotNeeded"]);
  return JSON.parse(JSON.stringify(decisions, (key, value) => (quoting.has(key) ? undefined : value)));
}

describe("scrambling the wording of findings, fixes, summaries, omissions and reasons", () => {
  const CHART = { "chart/Chart.yaml": "apiVersion: v2\nname: a\nversion: 1.0.0\n" };
  const COMPOSE = { "compose.yaml": "services:\n  web: {image: shop/web}\n" };
  const SWARM =
    "services:\n  a: {image: shop/a, deploy: {placement: {max_replicas_per_node: 1}}}\n  b: {image: shop/b}\n";
  const cases: Readonly<Record<string, Files>> = {
    ...Object.fromEntries(Object.entries(RULE_CASES).map(([code, [broken]]) => [code, broken])),
    "a chart and a Compose file beside manifests": { ...shop(1), ...CHART, ...COMPOSE },
    "a Compose file beside a chart": { ...CHART, ...COMPOSE },
    "an unlisted Ingress": {
      ...shop(1),
      "kustomization.yaml": "resources: [web.yaml, api.yaml]",
      "ingress.yaml": "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: a}\n",
    },
    "a missing module": {
      "main.tf": 'module "a" {\nsource = "./a"\n}\nresource "aws_ecs_service" "a" {\ndesired_count = 1\n}\n',
    },
    "a placeholder": { ...shop(1), "db.yaml": workload("db", 2).replace("replicas: 2", "replicas: <COUNT>") },
    "several single pods": { ...shop(1), "db.yaml": workload("ads", 1) },
    "a swarm": { "compose.yaml": SWARM },
    "a CloudFormation template": { "stack.yaml": readExampleFile("cloudformation.yml") },
    operators: { "operators.yaml": readExampleFile("operators.yml") },
  };

  it.each(sampleCases(10, Object.entries(cases)))("changes no decision about %s", async (_, files) => {
    const expected = listDecisions(await importFiles(files), (data) => data);
    scrambleReaders();
    expect(listDecisions(await importFiles(files), scramble)).toEqual(expected);
  });

  it("still recognizes a service that is renamed and resized", async () => {
    const renamed = { "web.yaml": workload("web", 2, { API_URL: "http://core" }), "api.yaml": workload("core", 3) };
    const [before, after] = await Promise.all([shop(1), renamed].map(importFiles));
    expect([...matchRenames(before!, scramble(after!)).oldNames]).toEqual([["core", "api"]]);
  });

  it("changes no figure or exit code", async () => {
    const folder = writeRepository({ ...shop(1), "hasim.yaml": "objectives: {availability: 99.999%}" });
    const check = async () => {
      const { code, stdout } = await runIn(folder, "check . --json");
      return { code, isScrambled: /[\u4e00-\u4eff]/.test(stdout), figures: stdout.match(/(?<=: )[\d.e-]+(?=,?$)/gm) };
    };
    const expected = await check();
    scrambleReaders();
    expect(await check()).toEqual({ ...expected, code: 1, isScrambled: true });
  });
});

it("no source searches the wording of a finding, fix, assumption or reason, which scrambling misses within a reader", () => {
  const wording = String.raw`(?:change|summary|reason|cause|whyUnknown|whyDown|(?:finding|omission)\.text)[!?]?`;
  const search = new RegExp(
    String.raw`\b${wording}\.(?:includes|startsWith|endsWith|match|replace|split)\w*\(|\.(?:test|exec)\([\w.]*\b${wording}\)`,
  );
  const readers = ["importers", "review"].flatMap((name) => {
    const folder = new URL(`../../src/${name}/`, import.meta.url);
    return readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
      (file) => file.endsWith(".ts") && search.test(readFileSync(new URL(file, folder), "utf8")),
    );
  });
  expect(readers).toEqual([]);
});

describe("what is left out is named", () => {
  const explain = async (files: Files) =>
    explainEmptyRepository(await importFiles(files)).map(({ message }) => message);

  it.each([
    [
      {
        "a/kustomization.yaml": "resources: [../b, web.yaml]",
        "b/kustomization.yaml": "resources: [../a]",
        "a/web.yaml": workload("web", 2),
      },
      "through a cycle",
    ],
    [{ [`${"a/".repeat(42)}web.yaml`]: workload("web", 2) }, "more than 40 folders deep"],
  ])("a folder whose only manifest is skipped (%#)", async (files, reason) => {
    expect(await explain(files)).toEqual(["has no service that hasim can model", expect.stringContaining(reason)]);
  });

  const list = (length: number) => ({ list: { elements: Array.from({ length }, (_, name) => ({ name })) } });
  it.each([
    [{ matrix: { generators: [list(1000), list(1000)] } }, ["The Applications of this ApplicationSet, because"]],
    [list(201), ["The Applications of this ApplicationSet after the first 200, because"]],
    [list(200), []],
  ])("an ApplicationSet beyond the limit (%#)", async (generator, expected) => {
    const spec = JSON.stringify({ generators: [generator], template: { spec: { source: { path: "other" } } } });
    const set = `apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nmetadata: {name: all}\nspec: ${spec}\n`;
    const { omissions } = await importFiles({ ...shop(2), "set.yaml": set });
    expect(omissions.flatMap(({ text }) => /^The Applications.*because/.exec(text) ?? [])).toEqual(expected);
  });

  it("a Sloth SLO of 100%, which is an error only if there is no other", async () => {
    const importSlos = (...targets: number[]) => {
      const slos = targets.map((objective) => ({ name: `slo${objective}`, objective, sli: { raw: {} } }));
      return importFiles({
        ...shop(2),
        "slo.yaml": `version: prometheus/v1\nservice: web\nslos: ${JSON.stringify(slos)}\n`,
      });
    };
    const { slo, omissions } = await importSlos(100, 99.9);
    expect([slo!.slo.target, omissions[0]!.text]).toEqual(["99.9%", "SLOs of 100%, which no system can meet: slo100."]);
    expect((await importSlos(100)).repository.unreadable[0]!.message).toContain("leaves no error budget");
  });
});

it("prints no line that GitHub Actions would obey", () => {
  const lines = ["::error::x fails", "::1 fails"].map((text) => paragraph(text, { indent: 2 }));
  expect(renderDocument([lines], { color: false, width: 80 })).toBe("  \\::error::x fails\n  ::1 fails\n");
});
