// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { describeGraph, writeApp } from "./graphHelpers.js";
import { getImportErrors, testWithRealSample } from "./importHelpers.js";
import { reviewWithoutFigures, runIn, workload, writeRepository } from "./repository/repositoryHelpers.js";

/** Converts calls that are written as "web>api". */
const toLinks = (...calls: readonly string[]) =>
  calls.map((call) => call.split(">")).map(([parent, child]) => ({ parent, child, callCount: 7 }));
const toList = (...calls: readonly string[]): string => JSON.stringify(toLinks(...calls), null, 1);

const SHOP = [
  workload("web", 2, { API_URL: "http://api", OTEL_EXPORTER_OTLP_ENDPOINT: "http://collector:4317" }),
  workload("api", 2, { USERS_URL: "http://users" }),
  workload("users", 2),
  workload("basket", 1),
  workload("collector", 1),
  workload("queue", 1, {}, "rabbitmq"),
].join("---\n");

function read(...texts: readonly string[]) {
  const files = texts.map((text, i) => createImportedTextFile(`file${i}`, text));
  const system = importSystemFromFiles(files, loadPresetCatalog());
  if ("problems" in system) throw new Error(system.problems[0]!.message);
  const recorded = [...system.services, ...system.unmodeled].flatMap(({ name, dependsOn = [] }) =>
    dependsOn.filter(({ basis }) => basis.kind === "recorded").map((edge) => `${name}>${edge.name}`),
  );
  const unmatched = system.omissions.flatMap(({ kind, service }) => (kind === "unmatchedName" ? service : []));
  return { ...describeGraph(system), recorded, unmatched };
}

describe("a dependency list", () => {
  it.each([
    ["Zipkin's", toList("api>basket")],
    ["Jaeger's", JSON.stringify({ data: toLinks("api>basket"), errors: null })],
    [
      "one link on each line",
      `${toLinks("api>basket", "web>api")
        .map((link) => JSON.stringify(link))
        .join("\n")}\n`,
    ],
    ["a file with a comment", `// Last week\n${toList("api>basket")}`],
    ["other spellings", toList("API>BasketService", "api>basket_service")],
  ])("is read as %s", (_, list) => {
    expect(read(SHOP, list)).toMatchObject({ recorded: ["api>basket"], unmatched: [] });
  });

  it("tells services of one name apart only by their namespace", () => {
    const apps = writeApp("web") + writeApp("api", { namespace: "a" }) + writeApp("api", { namespace: "b" });
    expect(read(apps, toList("web>api.b"))).toMatchObject({ recorded: ["web>b/api"], unmatched: [] });
    expect(read(apps, toList("web>api")).unmatched).toEqual(["api"]);
  });

  it("does not make a broker depend on its consumers", () => {
    expect(read(SHOP, toList("api>queue", "queue>basket")).recorded).toEqual(["api>queue"]);
  });

  it("keeps the edges of the files, and reports exactly the names that they lack", () => {
    const stated = ["api -> users", "web -> api", "web ~> collector"];
    // Calls lead only to later names, so that no cycle has to be broken.
    const names = ["gate", "web", "api", "billing", "users", "basket", "collector"];
    const call = fc.subarray(names, { minLength: 2, maxLength: 2 });
    const property = fc.property(fc.array(call, { minLength: 1 }), (calls) => {
      const { edges, unmatched } = read(SHOP, toList(...calls.map((pair) => pair.join(">"))));
      expect(edges).toEqual(expect.arrayContaining(stated));
      expect(unmatched.sort()).toEqual(["billing", "gate"].filter((name) => calls.flat().includes(name)));
    });
    fc.assert(property, { numRuns: 15 });
  });

  it("confirms no need, not even of a database", async () => {
    const files = { "shop.yaml": `${SHOP}---\n${workload("db", 1, {}, "postgres")}`, "calls.json": toList("web>db") };
    const { endToEnd } = await reviewWithoutFigures(writeRepository(files));
    expect(endToEnd.dependencies).toContainEqual(expect.objectContaining({ from: "web", to: "db", basis: "recorded" }));
    expect(endToEnd.services).toContainEqual(expect.objectContaining({ name: "db", status: "unconfirmed" }));
  });

  it("reports an unmatched name until hasim.yaml describes it", { tags: "deep" }, async () => {
    const folder = writeRepository({ "web.yaml": workload("web", 2), "calls.json": toList("web>billing") });
    expect((await runIn(folder, "check .")).stdout).toMatch(/recorded\s+names\s+billing/);
    expect((await reviewWithoutFigures(folder)).endToEnd.gaps).toMatchObject([{ names: ["billing"] }]);
    writeRepository({ "hasim.yaml": "services: {billing: {optional: true}}" }, folder);
    expect((await reviewWithoutFigures(folder)).endToEnd.gaps).toEqual([]);
  });

  it("is refused alone, or with a link that lacks a name", () => {
    expect(getImportErrors(toList("web>api"))).toContain("pass it after their folder");
    expect(getImportErrors(toList("web>api", "web>"))).toMatch(/:7:.*without the name of its child/);
  });

  testWithRealSample("runtime/jaeger-dependencies-social-network.json", ({ text }) => {
    const names = ["nginx-thrift", "compose-post-service", "text-service"];
    const { recorded, unmatched } = read(names.map((name) => writeApp(name)).join(""), text);
    expect(recorded).toContain("compose-post-service>text-service");
    expect(unmatched).toContain("nginx-web-server");
    expect(unmatched).toHaveLength(12 - 2);
  });
});

describe("other reports of a running system", () => {
  it("include a state of which only the ids are left", () => {
    const database = {
      mode: "managed",
      type: "aws_db_instance",
      name: "db",
      instances: [{ attributes: { id: "db" } }],
    };
    const state = JSON.stringify({ version: 4, terraform_version: "1.9.0", resources: [database] });
    expect(getImportErrors(state)).toContain("export the whole state");
  });

  const REPORTS = {
    "jaeger.json": '{"data": [{"traceID": "a", "spans": [{"spanID": "b"}]}]}',
    "otlp.json": '{"resourceSpans": [{"scopeSpans": [{"spans": [{"traceId": "a", "spanId": "b"}]}]}]}',
    "zipkin.json": '[{"traceId": "a", "id": "b", "localEndpoint": {"serviceName": "web"}}]',
    "kiali.json": '{"graphType": "workload", "elements": {"nodes": []}}',
    "catalog-info.yaml": "apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: {name: web}\n",
  };

  it("say what to export instead, and leave a folder's result complete", async () => {
    const { repository } = await reviewWithoutFigures(writeRepository({ "web.yaml": workload("web", 2), ...REPORTS }));
    expect(repository.unsupported).toEqual([]);
    for (const [file, text] of Object.entries(REPORTS)) {
      expect(getImportErrors(createImportedTextFile(file, text))).toContain("Export the dependency list");
      expect(repository.skipped).toContainEqual({
        file,
        reason: expect.stringContaining("Export the dependency list"),
      });
    }
  });
});
