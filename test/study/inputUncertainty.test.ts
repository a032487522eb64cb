import { describe, expect, it } from "vitest";
import type { Result } from "../../src/results/result.js";
import { assumptionsOf, designOf } from "../../src/study/answer.js";
import { inputUncertainty } from "../../src/study/inputUncertainty.js";
import { DEFAULT_ASK } from "../../src/study/method/ask.js";
import { scenario } from "../scenario/catalogue.js";

function contender(text: string) {
  const fitted = designOf(scenario(text));
  if (!("design" in fitted)) throw new Error(JSON.stringify(fitted));
  return fitted;
}

const server = (repair: string, nodes = 1) =>
  contender(
    `architecture: ${nodes === 1 ? "single" : "n+1"}\nnodes: ${nodes}\nnode: {failures: {hardware: {life: 1000h, repair: ${repair}}}}\ndetection: immediate\ntakeover: immediate\ncoverage: 100%\n`,
  );
const answered = (mean: number | null, method: Result["method"] = "crude") => {
  const found = { mean, low: 0, high: 1 };
  return { method, perService: { unavailability: found }, notes: [] as string[] } as Pick<
    Result,
    "method" | "perService" | "notes"
  >;
};
const rangeOf = (three: readonly ReturnType<typeof server>[], found: number | null) => {
  const [asked, good, bad] = three as [ReturnType<typeof server>, ReturnType<typeof server>, ReturnType<typeof server>];
  return inputUncertainty({ asked, ends: { good, bad }, worse: [] }, answered(found), DEFAULT_ASK).inputUncertainty;
};
const [asked, good, bad] = ["10h", "2h", "50h"].map((mean) => server(`{exponential: {mean: ${mean}}}`)) as [
  ReturnType<typeof server>,
  ReturnType<typeof server>,
  ReturnType<typeof server>,
];

describe("what the presets do not know", () => {
  it("is the figure found, times what it falls and rises by from end to end: r/(1000 h + r) of one server", () => {
    const found = 0.0098;
    const range = rangeOf([asked, good, bad], found)!;
    const factor = (repair: number) => repair / (1000 + repair) / (10 / 1010);
    expect(range.low).toBeCloseTo(found * factor(2), 9);
    expect(range.high).toBeCloseTo(found * factor(50), 9);
  });

  it("lies around the figure where the chain is too large to be solved, and never above one", () => {
    const many = ["{exponential: {mean: 10h}}", "{exponential: {mean: 2h}}", "{lognormal: {mean: 500h, sigma: 1}}"];
    const range = rangeOf(
      many.map((repair) => server(repair, 30)),
      0.4,
    )!;
    expect(range.low).toBeLessThan(0.4);
    expect(range.high).toBe(1);
  });

  it("is nothing where the ends are the same, or nothing was seen", () => {
    expect(rangeOf([asked, asked, asked], 0.01)).toBeNull();
    expect(rangeOf([asked, good, bad], null)).toBeNull();
  });

  it("ranks the defaults by what the downtime becomes with each alone at its worst, and leaves out those that hardly matter", () => {
    const worse = [
      ["a", "{exponential: {mean: 20h}}"],
      ["b", "{exponential: {mean: 50h}}"],
      ["c", "{exponential: {mean: 10.1h}}"],
    ].map(([what, repair]) => ({ what: what!, value: "", worst: "", contender: () => server(repair!) }));
    const { defaultsThatMatter } = inputUncertainty({ asked, ends: { good, bad }, worse }, answered(0.01), DEFAULT_ASK);
    expect(defaultsThatMatter.map(({ what }) => what)).toEqual(["b", "a"]);
    expect(defaultsThatMatter[0]!.factor).toBeCloseTo(50 / 1050 / (10 / 1010), 9);
  });

  it("draws rare outages more often, as the answer did: twice as many faults make two at once four times as frequent", () => {
    // Eight nodes that fail in six ways have more states than are solved.
    const modes = (life: number) =>
      ["a", "b", "c", "d", "e", "f"].map((name) => `${name}: {life: ${life}h, repair: {exponential: 1h}}`).join(", ");
    const seven = (life: number) =>
      contender(
        `architecture: active-active\nnodes: 8\nservice: {need: 7}\ncrews: unlimited\nnode: {failures: {${modes(life)}}}\ndetection: immediate\ntakeover: immediate\ncoverage: 100%\n`,
      );
    const ends = { good: seven(4e6), bad: seven(1e6) };
    // Two of eight that are each down for 1 h of 2e6/6 h.
    const two = 28 * (6 / 2e6) ** 2;
    const found = answered(two, "accelerated");
    const { inputUncertainty: range } = inputUncertainty({ asked: seven(2e6), ends, worse: [] }, found, DEFAULT_ASK);
    // Of some two thousand excursions each, of which nearly all are pushed into an outage.
    expect(Math.abs(Math.log(range!.low / (two / 4)))).toBeLessThan(0.3);
    expect(Math.abs(Math.log(range!.high / (4 * two)))).toBeLessThan(0.3);
  });
});

it("a quorum does not lean on its members failing unseen, which hear one another; spares do", () => {
  const leansOn = (architecture: string) => {
    const { scenario: read, design } = contender(`architecture: ${architecture}\nnodes: 5\n`);
    return assumptionsOf(read, design).map(({ what }) => what);
  };
  expect(leansOn("quorum")).not.toContain("standby.latent");
  expect(leansOn("active-passive")).toContain("standby.latent");
});
