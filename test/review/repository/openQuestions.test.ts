// @module-tag deep

import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { isGateFailed } from "../../../src/cli/checkGate.js";
import { draftSettingsFile } from "../../../src/cli/init/initRepository.js";
import { renderDocument } from "../../../src/report/format/renderDocument.js";
import { buildComparisonSections } from "../../../src/review/report/comparisonText.js";
import { formatSettingsFile } from "../../../src/review/report/settingsFileText.js";
import { estimateRange } from "../../../src/review/study/estimateRange.js";
import { reviewEndToEnd } from "../../../src/review/study/reviewEndToEnd.js";
import { createSystemEstimator } from "../../../src/review/study/systemEstimator.js";
import { withDefaultScope } from "../../../src/review/study/systemScope.js";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, compareFiles, readFiles, runIn, workload, writeRepository } from "./repositoryHelpers.js";

type Files = Record<string, string>;

const catalog = loadPresetCatalog();
const estimator = createSystemEstimator(catalog);

async function estimate(files: Files) {
  const system = withDefaultScope(await readFiles(files));
  const open = estimateRange(system, estimator, catalog);
  return { open, endToEnd: reviewEndToEnd(system, estimator, open) };
}

async function comment(before: Files, after: Files) {
  const { review, comparison } = await compareFiles(before, after);
  const style = { color: false, width: 80, markdown: true };
  const fails = (gate: "missed-target" | "new-finding") => isGateFailed([gate], review, comparison);
  return { comparison, fails, text: renderDocument(buildComparisonSections(review, comparison, style), style) };
}

const PROVIDER = { RECORDS_API_URL: "https://records.partner.io" };

/** Nothing names `basket`. */
const writeShop = ({ ads = 1, basket = 1, env = {}, settings = "" } = {}): Files => ({
  "web.yaml": workload("web", 2, { ITEMS_URL: "http://items", ADS_URL: "http://ads", ...env }),
  "items.yaml": workload("items", 2),
  "ads.yaml": workload("ads", ads),
  "basket.yaml": workload("basket", basket),
  ...(settings && { "hasim.yaml": settings }),
});

describe("a repository with unconfirmed services", () => {
  it("gets a range and three questions on one screen", async () => {
    const { stdout, code } = await runIn(writeRepository(writeShop({ env: PROVIDER })), "check . --scope cluster");
    expect(stdout).toMatch(/^Expected downtime of web: <1s to 13m\/year .* not counting 1\soutside\sservice\./);
    expect(stdout).toMatch(
      /Three answers .*hasim init \..*\n.*without records.partner.io\? +~8h.*\n.*need basket\? +6m.*\n.*without ads\? +6m.*ADS_URL/,
    );
    expect(stdout).toMatch(/Single points of failure +ads, basket, if users need them/);
    expect([code, stdout.trimEnd().split("\n").length <= 36]).toEqual([1, true]);
  });

  it("does not call a service needed only because it is down", async () => {
    const check = async (settings: string) =>
      (await runIn(writeRepository(writeShop({ ads: 0, settings })), "check . --scope cluster")).stdout;
    expect(await check("")).toMatch(/Down +ads \(if needed\)/);
    expect(await check("services: {ads: {optional: false}}")).toMatch(/Down +ads \(needed\)/);
  });

  it("has all questions in JSON, and keeps the single figure a number", async () => {
    const { endToEnd, findings } = (await checkAsJson(writeRepository(writeShop()), "--scope cluster")).review;
    const { downtimePerYear, downtimeRange, questions } = endToEnd;
    expect(questions).toMatchObject([
      { service: "basket", caller: null, isCounted: false },
      { service: "ads", caller: "web", isCounted: true },
      { service: "items", downtimePerYear: 0 },
    ]);
    expect(downtimePerYear).toBeCloseTo(downtimeRange.low + questions[1].downtimePerYear, -1);
    expect(findings).toContainEqual(
      expect.objectContaining({ service: "basket", severity: "warning", isConditional: true }),
    );
  });

  it("gets one figure and the tree once they are answered", async () => {
    const settings = "services: {ads: {optional: true}, basket: {optional: false}}";
    const { stdout } = await runIn(writeRepository(writeShop({ settings })), "check . --scope cluster");
    expect(stdout).toMatch(/^Expected downtime of web: 6m \d+s\/year/);
    expect(stdout).toMatch(
      /Single points of failure +1: basket\n.*─ ads +optional.*WARNING +basket has no redundancy {2}/s,
    );
    expect(stdout).not.toContain("?");
  });

  it.each([
    ["", "inconclusive"],
    ["services: {basket: {optional: true}}", "met"],
    ["services: {basket: {optional: false}}", "missed"],
  ])("meets a target only at the top of the range: with %j, it is %s", async (answers, verdict) => {
    const settings = `scope: cluster\navailability: 99.999%\n${answers}`;
    const { endToEnd } = await estimate(writeShop({ ads: 2, settings }));
    expect(endToEnd.targets).toMatchObject([{ verdict, isMet: verdict === "met" }]);
  });

  it.each([
    ["optional: true", "met", false],
    ["optional: false", "inconclusive", false],
    ["availability: 99%", "missed", true],
  ])("judges an outside provider with {%s}: %s", async (entry, verdict, isModeled) => {
    const settings = `availability: 99.9%\nservices: {records.partner.io: {${entry}}}`;
    const { endToEnd } = await estimate(writeShop({ env: PROVIDER, settings }));
    expect(endToEnd.targets).toMatchObject([{ verdict }]);
    expect(endToEnd.services.some(({ name }) => name === "records.partner.io")).toBe(isModeled);
  });

  it("asks nothing about a known tool", async () => {
    const { endToEnd } = await estimate({ ...writeShop(), "tool.yaml": workload("grafana", 1, {}, "grafana/grafana") });
    expect(endToEnd.questions!.map(({ service }) => service)).toEqual(["basket", "ads", "items"]);
  });
});

it("does not rule out a single point of failure while a setting was not read", async () => {
  const text = workload("web", 3).replace("      containers:", "      schedulerName: volcano\n$&");
  const { stdout } = await runIn(writeRepository({ "web.yaml": text }), "check .");
  expect(stdout).toMatch(/Single points of failure +unknown, because hasim does not read\s+\S*schedulerName/);
});

describe("a comment", () => {
  it.each([{}, PROVIDER])("warns if a service that nothing names loses its redundancy (%j)", async (env) => {
    const write = (basket: number) =>
      writeShop({ ads: 2, basket, env, settings: "scope: cluster\navailability: 99.999%" });
    const { text, fails } = await comment(write(2), write(1));
    expect(text).toMatch(/^### hasim: \+6m \d+s\/year of downtime if users need basket.*Do users need basket\?/s);
    expect([fails("new-finding"), fails("missed-target")]).toEqual([true, true]);
  });

  it.each([
    ["an answer", { settings: "services: {ads: {optional: true}, basket: {optional: false}}" }],
    ["an address", { env: { BASKET_URL: "http://basket" } }],
    ["an outside provider", { env: PROVIDER }],
  ])("shows no change in cost for %s", async (_, change) => {
    const { comparison, text } = await comment(writeShop(), writeShop(change));
    expect(comparison.costPerYear.after).toBe(comparison.costPerYear.before);
    expect(text).toMatch(/^### /);
    expect(text).not.toMatch(/[+−]\\?\$/);
  });

  it.each(["2", 'var.env == "production" ? 1 : 1'])(
    "names the assumed value that decides a count of %s",
    async (count) => {
      const write = (value: string): Files => ({
        "env/cloud/terragrunt.hcl":
          'terraform { source = "../../app" }\ninputs = { env = get_env("APP_ENV", "local") }',
        "app/main.tf": `variable "env" {}\nresource "aws_ecs_service" "web" {\n launch_type = "FARGATE"\n desired_count = ${value}\n}`,
      });
      const { text } = await comment(write('var.env == "production" ? 2 : 1'), write(count));
      expect(text).toMatch(/APP\\?_ENV is assumed to be "prod"/);
    },
  );
});

describe("hasim init DIR", () => {
  it("writes a line for each service, and never overwrites the file", async () => {
    const folder = writeRepository(writeShop({ env: PROVIDER }));
    const read = () => readFileSync(join(folder, "hasim.yaml"), "utf8");
    expect(await runIn(folder, "init .")).toMatchObject({
      code: 0,
      stderr: expect.stringContaining("4 open questions"),
    });
    expect(Object.keys(parse(read()).services)).toEqual(["records.partner.io", "basket", "ads", "items", "web"]);
    writeRepository({ "hasim.yaml": "# mine" }, folder);
    expect(await runIn(folder, "init .")).toMatchObject({ code: 2, stderr: expect.stringContaining("already exists") });
    expect(read()).toBe("# mine");
  });

  it("records the answers, and skips what they settle", async () => {
    const files = { ...writeShop(), "ads.yaml": workload("ads", 1, { BIDS_URL: "http://bids" }) };
    const answers = ["optional", "needed", "stop"];
    const asked: string[] = [];
    const { text, open } = await draftSettingsFile(
      writeRepository({ ...files, "bids.yaml": workload("bids", 1) }),
      {},
      { choose: async (question) => answers[asked.push(question.split("?")[0]!) - 1]!, input: expect.unreachable },
    );
    expect(asked).toEqual(["Does web work without ads", "Do users need basket", "Does web work without items"]);
    expect(parse(text).services).toMatchObject({ ads: { optional: true }, basket: { optional: false } });
    expect(open).toBe(1);
  });
});

it("says which answers hasim.yaml takes", async () => {
  const folder = writeRepository(writeShop({ settings: "services: {ads: {optional: maybe}}" }));
  const stderr = expect.stringMatching(/ads.optional: "maybe" .*true.*false.*unknown/);
  expect(await runIn(folder, "check .")).toMatchObject({ code: 2, stderr });
});

it("reads a no-break space in hasim.yaml as a space", async () => {
  const { endToEnd } = await estimate(writeShop({ settings: "objectives:\n\u00a0\u00a0availability:\u00a099%" }));
  expect(endToEnd.targets).toMatchObject([{ target: 0.99 }]);
});

describe("generated repositories", () => {
  const IMAGES: Files = { postgres: "postgres:16", redis: "redis:7", grafana: "grafana/grafana" };
  const NAMES = ["web", "api", "cart", "mail-worker", "tax", ...Object.keys(IMAGES)];
  const service = fc.record({
    replicas: fc.integer({ min: 1, max: 2 }),
    calls: fc.subarray([...NAMES.slice(1), "partner.io"], { maxLength: 3 }),
  });
  const cases = fc.sample(
    fc.record({
      names: fc.subarray(NAMES.slice(1), { minLength: 3 }).map((others) => ["web", ...others]),
      services: fc.array(service, { minLength: NAMES.length, maxLength: NAMES.length }),
      choices: fc.array(fc.tuple(fc.nat(), fc.boolean()), { minLength: 10, maxLength: 10 }),
    }),
    { numRuns: 12 },
  );

  const listVariables = (calls: readonly string[]) =>
    Object.fromEntries(calls.map((other) => [`${other.replace(/\W/g, "_").toUpperCase()}_URL`, `http://${other}`]));

  function writeFiles({ names, services }: (typeof cases)[number], isCompose: boolean): Files {
    const all = names.map((name, i) => {
      const calls = services[i]!.calls.filter((other) => other !== name && [...names, "partner.io"].includes(other));
      const image = IMAGES[name];
      return { name, image, replicas: image ? 1 : services[i]!.replicas, env: listVariables(image ? [] : calls) };
    });
    if (!isCompose)
      return {
        "app.yaml": all.map(({ name, replicas, env, image }) => workload(name, replicas, env, image)).join("---\n"),
      };
    const containers = all.map(({ name, image = `shop/${name}`, replicas, env }) => [
      name,
      { image, restart: "always", deploy: { replicas }, environment: env, ...(name === "web" && { ports: ["80"] }) },
    ]);
    return { "compose.yaml": stringify({ services: Object.fromEntries(containers) }) };
  }

  it.each(sampleCases(6, [...cases.keys()]))("stay in the range, which no answer widens (case %i)", async (n) => {
    const { choices } = cases[n]!;
    const files = writeFiles(cases[n]!, n % 2 === 1);
    const estimateWith = (settings: string) =>
      estimate({ ...files, "hasim.yaml": `scope: ${["cluster", "infrastructure", "production"][n % 3]}\n${settings}` });
    let { open, endToEnd } = await estimateWith("");
    expect((await estimateWith(formatSettingsFile(open, new Map()))).endToEnd).toEqual(endToEnd);

    const answers: Record<string, { optional: boolean }> = {};
    for (const [choice, optional] of choices) {
      const { questions = [], downtimeRange: before } = endToEnd;
      if (questions.length === 0) break;
      answers[questions[choice % questions.length]!.service] = { optional };
      ({ endToEnd } = await estimateWith(stringify({ services: answers })));
      const { downtimePerYear, downtimeRange: after } = endToEnd;
      const figures = [before!.low, after!.low, downtimePerYear!, after!.high, before!.high];
      for (const [i, figure] of figures.slice(1).entries())
        expect(figure, `${figures} after ${JSON.stringify(answers)}`).toBeGreaterThan(figures[i]! - 0.5);
    }
    const { questions, downtimePerYear, downtimeRange } = endToEnd;
    expect([questions, downtimeRange]).toEqual([[], { low: downtimePerYear, high: downtimePerYear }]);
  });
});
