import { describe, expect, it } from "vitest";
import { spreadNodes } from "../../src/jobs/compare/spreadNodes.js";
import { createRequestForUsualDesigns } from "../../src/jobs/compare/usualDesigns.js";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { convertOlderLink } from "../../src/web/engine/question/olderLinks.js";
import { showQuestion } from "../../src/web/engine/question/showQuestion.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { shippedCatalog } from "../scenario/fixtures.js";

const USUAL = ["single", "n+1", "active-passive", "active-active", "warm-standby"];

function size(scenario?: object, overrides = {}, services?: number) {
  const source = { text: JSON.stringify(scenario ?? {}), fileName: "mine.yaml", catalog: shippedCatalog, overrides };
  const { contenders, work } = createRequestForUsualDesigns(
    { ...source, hasFile: Boolean(scenario), services },
    "answer",
  );
  const designs = work.bought.map(({ design, copies, suggested }) => ({
    ...contenders[design].scenario,
    copies,
    suggested,
  }));
  return { ...work, designs, servers: designs.map(({ spec, copies }) => copies * spec.nodes) };
}

describe("without a design", () => {
  it("the usual ones run five services, with their safeguards", () => {
    const { designs, unit, servers } = size();
    expect(designs.map(({ architecture }) => architecture)).toEqual(USUAL);
    expect([unit.services, servers]).toEqual([5, [5, 6, 10, 15, 20]]);
    expect(designs.every(({ hasUsualSafeguards, suggested }) => hasUsualSafeguards && suggested)).toBe(true);
  });

  it("the user's description of the work wins", () => {
    expect(size(undefined, {}, 2).servers).toEqual([2, 3, 4, 6, 8]);
    expect(size(undefined, { nodes: "4" }).unit.services).toBe(3);
    const loaded = size(undefined, { "service.demand": "4000/s", "service.capacityPerNode": "900/s" });
    expect([loaded.unit.services, loaded.leftOut]).toEqual([1, ["single", "n+1", "active-passive"]]);
  });

  it("none shares its storage between sites", () => {
    const { designs } = size(undefined, { siteCount: "2" }, 1);
    expect(
      designs.filter(({ suggested }) => suggested.without.includes("siteCount")).map((one) => one.architecture),
    ).toEqual(["n+1"]);
  });

  it("the safeguards can be declined", () =>
    expect(size(undefined, { safeguards: "false" }).designs.some((one) => one.hasUsualSafeguards)).toBe(false));

  it("a key that no design accepts is an error", () =>
    expect(() => size(undefined, { "replication.mode": "bogus" })).toThrow("invalid input"));
});

describe("one design", () => {
  it("stays as it is, and lends the others its work and its failures, but not its platform", () => {
    const { designs, unit } = size({ architecture: "n+1", nodes: 4, mtbf: "1y", platform: "pacemaker" });
    const [own, ...others] = designs;
    expect([own.suggested, own.hasUsualSafeguards, own.platform.name]).toEqual([undefined, undefined, "pacemaker"]);
    expect(unit.services).toBe(3);
    expect(others.map(({ architecture, platform }) => [architecture, platform])).toEqual(
      USUAL.map((name) => [name, undefined]),
    );
    for (const { spec } of others)
      expect(spec.classes[0].modes[0].life.mean).toBe(own.spec.classes[0].modes[0].life.mean);
  });

  it("is not repeated if it has its safeguards", () =>
    expect(size({ architecture: "active-passive", safeguards: true }).designs).toHaveLength(USUAL.length));

  it("is not beaten by a design that escapes its zones' failures", () => {
    const sites = ["a", "b", "c"].map((name) => ({ name, kind: "zone", nodes: 1 }));
    const { designs, leftOut } = size({ architecture: "quorum", sites, objectives: { availability: "99.99%" } });
    expect(leftOut).toEqual(["warm-standby"]);
    for (const { spec } of designs) expect(spec.sites.some(({ kind, fails }) => kind === "zone" && fails)).toBe(true);
  });
});

it("nodes are spread evenly, and the site of a witness stays empty", () => {
  const zones = [{ nodes: 2 }, { nodes: 1 }];
  const spread = spreadNodes(
    { sites: [{ inside: zones }, { nodes: 0 }, { nodes: 3 }], nodeClasses: [{ count: 5 }, { count: 1 }] },
    5,
  );
  expect(JSON.parse(spread.sites)).toEqual([{ inside: [{ nodes: 2 }, { nodes: 1 }] }, { nodes: 0 }, { nodes: 2 }]);
  expect(JSON.parse(spread.nodeClasses)).toEqual([{ count: 3 }, { count: 2 }]);
});

describe("the exit code", { tags: "deep" }, () => {
  it.each(
    sampleCases(3, [
      ["--rto 2m", 0, undefined],
      ["--rto 1s", 1, "All miss the RTO, so the exit code is 1."],
      ["--arch single --rto 2m", 1, "single misses the RTO, so the exit code is 1."],
      ["--arch quorum --rto 2m", 0, undefined],
    ]),
  )("of compare %s is %d", async (flags, expected, sentence) => {
    const { code, stdout } = await runHasim(["compare", ...flags.split(" ")]);
    expect([code, /.*exit code.*/.exec(stdout)?.[0]]).toEqual([expected, sentence]);
  });
});

describe("the page", { tags: "deep" }, () => {
  it("opens with the command's own comparison", () => {
    const { text, form } = showQuestion("", "compare");
    expect([text, form.services]).toEqual(["", "5"]);
    const { clusters } = answerComparison(text, "architectures", "answer");
    expect(clusters.map(({ scenario }) => scenario.includes("safeguards: true"))).toEqual(USUAL.map(() => true));
  });

  it("adds no safeguards to the designs of an old link, or to the user's own", () => {
    const scenarios = ["architecture: single\n", "architecture: active-passive\n"];
    const form = { arch: "n+1,active-passive,active-active", services: "5" };
    const answers = [
      answerComparison(convertOlderLink({ compare: { form } }).question, "architectures", "answer"),
      answerComparison(
        convertOlderLink({ compare: { form: { safeguards: "true" }, scenarios } }).question,
        "designs",
        "answer",
      ),
    ];
    expect(answers.map(({ clusters }) => clusters.length)).toEqual([3, 2]);
    for (const { scenario } of answers.flatMap(({ clusters }) => clusters))
      expect(scenario).not.toMatch(/safeguards(?!: false)/);
  });
});
