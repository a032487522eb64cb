// @module-tag deep

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { applyFixes } from "../../src/api/fixableScenario.js";
import type { DisplayedReview } from "../../src/api/reviewForPage.js";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { resolveStackDesignsOrThrow } from "../../src/jobs/requests/resolveScenarioDesigns.js";
import { type Section, toPlainText } from "../../src/report/format/document.js";
import { buildEstimatedDiagram } from "../../src/study/stack/estimateStack.js";
import { parseScenarioOrThrow } from "../../src/web/engine/parseScenarioText.js";
import { runIn, workload, writeRepository } from "../review/repository/repositoryHelpers.js";
import { sampleCases } from "../sampling.js";

const PRIVATE = ["hunter2", "internal-remark", "private-registry"];

const TERRAFORM = `# internal-remark
provider "aws" { region = "eu-west-1" }
resource "aws_db_instance" "db" {
  identifier = "orders"
  engine = "postgres"
  instance_class = "db.m5.large"
  password = "hunter2"
}`;
const buildManifests = (env: Record<string, string>, apiReplicas: number) =>
  `# internal-remark\n${workload("web", 2, { API_URL: "http://me:hunter2@api" })}---\n${workload("api", apiReplicas, env, "private-registry/api")}`;

const SYSTEMS = {
  Terraform: [".", { "main.tf": TERRAFORM }],
  "manifests with a service at 0": [".", { "app.yaml": buildManifests({ TOKEN: "hunter2" }, 0) }],
  "Terraform and manifests": [
    ".",
    { "main.tf": TERRAFORM, "app.yaml": buildManifests({ DB_HOST: "orders.abc.eu-west-1.rds.amazonaws.com" }, 1) },
  ],
  Compose: [
    ".",
    {
      "compose.yaml":
        "services:\n  web: {image: private-registry/web, ports: ['80:80'], environment: {TOKEN: hunter2}, depends_on: [db]}\n  db: {image: postgres, restart: always}\n",
    },
  ],
  "Patroni with one etcd host": [
    "patroni.yml",
    {
      "patroni.yml":
        "scope: orders\netcd3: {hosts: '192.0.2.21:2379'}\nbootstrap: {dcs: {ttl: 30}}\npostgresql: {authentication: {superuser: {password: hunter2}}}\n",
    },
  ],
} as const;

async function explore(folder: string, args: string) {
  const { stdout } = await runIn(folder, `explore ${args}`);
  const [, json] = /id="given">(.*?)<\/script>/.exec(readFileSync(new URL(/file:\S+/.exec(stdout)[0]), "utf8"));
  return JSON.parse(json) as { setting: { scenario: string }; review: DisplayedReview };
}

const toWords = (text: string): string => text.replace(/[\s*`\\]/g, "");
const listTexts = (blocks: Section): string[] =>
  blocks.flatMap((block) => ("text" in block ? [block.text] : "items" in block ? block.items : [])).map(toPlainText);

/** Returns the yearly downtime of a service in a scenario, without its dependencies. */
function measureOwnDowntime(scenario: string, name: string): number {
  const query = resolveStackDesignsOrThrow(parseScenarioOrThrow(scenario));
  const service = query.stack.members.findIndex((member) => member.name === name);
  return YEAR * buildEstimatedDiagram(query, Infinity).getMeans({ service, part: "own" }).share;
}

describe("the review on the page of hasim explore", () => {
  it.each(sampleCases(5, Object.entries(SYSTEMS), 2))(
    "of %s is that of check, and its fixes do what they say",
    async (_, system) => {
      const [path, files] = system;
      const folder = writeRepository(files);
      const printed = toWords((await runIn(folder, `check ${path} --format markdown`)).stdout);
      const { findings } = JSON.parse((await runIn(folder, `check ${path} --json`)).stdout).review;
      const { setting, review } = await explore(folder, path);

      for (const text of PRIVATE) expect(JSON.stringify({ setting, review })).not.toContain(text);
      expect(new Set(review.findings.map(({ code }) => code))).toEqual(new Set(findings.map(({ code }) => code)));
      for (const text of [review.answer, ...review.findings.map(({ blocks }) => blocks)].flatMap(listTexts))
        expect(printed).toContain(toWords(text));
      expect([review.scenario, applyFixes(review.fixable, []).system]).toEqual([setting.scenario, setting.scenario]);

      const promises = review.findings.flatMap(({ code, blocks, fix }) => {
        const [, service] = /Effect: .* for (.+) alone/.exec(listTexts(blocks).join("\n")) ?? [];
        return service ? { fix, ...findings.find((one) => one.code === code && one.service === service) } : [];
      });
      expect(promises).not.toEqual([]);
      for (const { fix, service, effect } of promises) {
        const { before, after } = applyFixes(review.fixable, [fix.index]);
        const avoided = measureOwnDowntime(before, service) - measureOwnDowntime(after, service);
        // An effect is estimated to within 10%.
        expect(Math.abs(avoided - (effect.now.mean - effect.mended.mean))).toBeLessThan(0.1 * effect.now.mean);
      }
    },
  );

  it("combines a fix that replaces a platform with one that changes its settings, in either order", async () => {
    const database = workload("db", 1, {}, "postgres:16").replace("kind: Deployment", "kind: StatefulSet");
    const folder = writeRepository({ "app.yaml": `${workload("web", 2, { DB_HOST: "db" })}---\n${database}` });
    const { findings, fixable } = (await explore(folder, ".")).review;
    const fixes = ["single-replica", "stays-on-lost-node"].map(
      (rule) => findings.find(({ code }) => code === rule).fix.index,
    );
    const [first, second] = [fixes, fixes.toReversed()].map((order) =>
      measureOwnDowntime(applyFixes(fixable, order).after, "db"),
    );
    expect(first).toBe(second);
  });

  it("gives the range of check, and says what the single figure counts, until the questions are answered", async () => {
    const env = { ADS_URL: "http://ads", RECORDS_API_URL: "https://me:hunter2@records.partner.io/hunter2" };
    const files = { "app.yaml": `${workload("web", 2, env)}---\n${workload("ads", 1)}` };
    const folder = writeRepository(files);
    const { review } = await explore(folder, ". --scope cluster");
    const { stdout } = await runIn(folder, "check . --scope cluster");
    expect(review.range).toBe(`${/: (.+ to .+)\/year/.exec(stdout)[1]} per year (cluster scope)`);
    expect(listTexts(review.answer)[0]).toContain(review.range.replace(" per ", "/"));
    expect(review.caveat).toBe("These figures assume that users need ads. They do not count records.partner.io.");
    expect(JSON.stringify(review.answer)).toContain("Does web work without ads?");
    expect(JSON.stringify(review)).not.toContain("hunter2");

    const answered = writeRepository({ ...files, "hasim.yaml": "services: {ads: {optional: true}}" });
    const settled = (await explore(answered, ".")).review;
    expect([settled.range, settled.caveat]).toEqual([undefined, "These figures do not count records.partner.io."]);
  });
});
