// @module-tag deep
import { describe, expect, it } from "vitest";
import { reviewFiles } from "../../src/index.js";
import { CURRENT_RELEASE } from "../../src/results/formatVersions.js";
import { diffConfigReviews } from "../../src/review/report/baselineDiff.js";
import { describeFindingEffect } from "../../src/review/report/findingText.js";
import { runHasim } from "../cli/runCli.js";
import { readExampleFile } from "./importHelpers.js";

const files = { "patroni.yml": readExampleFile("patroni.yml"), "s.yaml": "architecture: n+1\nnodes: 3\n" };
const check = async (...args: string[]) => (await runHasim(["check", ...args], files)).stdout;

describe("the output of check", () => {
  it("counts the valid scenarios", async () => {
    expect(await check("s.yaml")).toMatch(/^s.yaml is valid/);
    expect(await check("s.yaml", "missing.yaml")).toMatch(/^1 of 2 files is valid/);
  });

  it("writes Markdown with settings as code, and with the input errors", async () => {
    const text = await check("patroni.yml", "missing.yaml", "--format", "markdown", "--details");
    expect(text).toMatch(/^### Found 1 input error.\n\n- missing.yaml/);
    expect(text).toContain("#### ERROR: Even number of voters\n\n`patroni.yml:7` · `even-voters`");
    expect(text).toContain("- **Fix:** Add one more member");
    expect(text).toContain("(`hasim run --details` lists them)");
  });
});

it("the header of other commands is Markdown if their output is", async () => {
  const { stdout } = await runHasim(["drill", "patroni.yml", "--trials", "20", "--format", "markdown"], files);
  expect(stdout).toMatch(/^patroni.yml: Patroni on etcd[^\n]*\n\n- Config error at patroni.yml:7/);
});

describe("the effect of a fix", () => {
  const between = (low: number, high: number) => ({ mean: (low + high) / 2, low, high, level: 0.95 });
  const never = between(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);

  it.each([
    ["downtime", between(50, 54), between(10, 12), "downtime/year 52s → 11s"],
    ["downtime", between(50, 54), between(47, 51), "downtime/year 52s → 49s (inconclusive)"],
    ["failover", between(29, 31), null, "mean failover time stays at 30s"],
    ["failover", never, between(29, 31), "manual failover → automatic failover in 30s on average"],
    ["failover", never, null, "failover still needs an operator"],
  ] as const)("is described for case %#", (of, now, mended, expected) => {
    expect(describeFindingEffect({ of, now, mended })).toBe(expected);
  });
});

describe("a baseline", () => {
  const review = reviewFiles({ "zoo.cfg": "tickTime=2000\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n" });
  const [initLimit, syncLimit] = review.findings;
  const diff = (before, now) =>
    diffConfigReviews({ ...review, release: CURRENT_RELEASE, findings: before }, { ...review, findings: now });

  it("matches findings of one rule one to one", () => {
    expect(diff([initLimit, syncLimit], [syncLimit, { ...initLimit, line: 9 }])).toEqual([]);
    expect(diff([initLimit], [initLimit, syncLimit])).toEqual([expect.stringMatching(/^New error at zoo.cfg:2/)]);
    expect(diff([initLimit, syncLimit], [syncLimit])).toEqual([expect.stringMatching(/^Resolved error for zookeeper/)]);
  });

  it("reports changed text, unless the baseline has the wording of 0.2.0", () => {
    expect(diff([initLimit], [syncLimit])).toEqual([expect.stringMatching(/^Changed error .*without syncLimit/)]);
    expect(diff([{ ...initLimit, text: "an ensemble does not start without initLimit" }], [initLimit])).toEqual([]);
  });
});
