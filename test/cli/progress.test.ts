import { describe, expect, it } from "vitest";
import { clearProgressLine, createElapsedLine, createProgressLine } from "../../src/cli/terminal/progressLine.js";
import { ask } from "../../src/index.js";
import { withStepListener } from "../../src/kernel/tasks/workSteps.js";
import { sampleCases } from "../sampling.js";
import { computeAfresh } from "../taskCache.js";

/** Creates a progress line with a fake terminal and a manual clock. */
function setUp(isTTY: boolean) {
  const written: string[] = [];
  let now = 0;
  const terminal = { isTTY, write: (text: string) => written.push(text) };
  const progress = createProgressLine("candidates", terminal, () => now);
  const at = (time: number, done: number) => {
    now = time;
    progress(done, 18);
  };
  return { at, written, terminal };
}

describe("the progress line", () => {
  it("shows nothing in the first second, then refreshes at most five times a second", () => {
    const { at, written } = setUp(true);
    for (const [time, done] of [
      [0, 1],
      [999, 2],
      [1000, 3],
      [1100, 4],
      [1199, 5],
      [1200, 6],
      [5000, 7],
    ] as const)
      at(time, done);
    expect(written.map((line) => line.replaceAll("\r", "").replace("\u001b[K", ""))).toEqual([
      "3 of 18 candidates",
      "6 of 18 candidates",
      "7 of 18 candidates, about 11s left",
    ]);
  });
  it("is erased when the work is done", () => {
    const { at, written, terminal } = setUp(true);
    at(2000, 1);
    clearProgressLine(terminal);
    expect(written.at(-1)).toBe("\r\u001b[K");
  });
  it("is silent if stderr is not a terminal, as in pipes and CI", () => {
    const { at, written, terminal } = setUp(false);
    at(10_000, 1);
    clearProgressLine(terminal);
    expect(written).toEqual([]);
  });
});

describe("the time left", () => {
  const listLines = (readings) => {
    const { at, written } = setUp(true);
    for (const [time, done] of readings) at(time, done);
    return written.map((line) => line.replaceAll("\r", "").replace("\u001b[K", ""));
  };

  it("follows the pace since the first line", () =>
    expect(
      listLines([
        [1000, 2],
        [11_000, 6],
      ]),
    ).toEqual(["2 of 18 candidates", "6 of 18 candidates, about 30s left"]));

  it("is left out while the count stands still, and near the end", () =>
    expect(
      listLines([
        [1000, 2],
        [9000, 2],
        [9500, 17],
      ]).join(),
    ).not.toContain("left"));
});

describe("work without a count", () => {
  it("shows the elapsed time once a second, and only on a terminal", () => {
    const show = (isTTY: boolean) => {
      const written: string[] = [];
      const terminal = { isTTY, write: (text: string) => written.push(text) };
      clearProgressLine({ isTTY: false, write() {} });
      let now = 0;
      const step = createElapsedLine(terminal, () => now);
      for (now = 0; now <= 3500; now += 100) step();
      return written.map((line) => /computing for \w+/.exec(line)?.[0]);
    };
    expect([show(true), show(false)]).toEqual([["computing for 2s", "computing for 3s"], []]);
  });

  it.each(
    sampleCases(4, [
      ["a table of faults", () => ask("drill", { architecture: "quorum", nodes: 5, drill: { fault: "all" } }), 100],
      [
        "a rare-event run",
        () => ask("run", { architecture: "quorum", seed: "steps", simulation: { method: "rare-event", runs: 20 } }),
        20,
      ],
      [
        "one long replication",
        () => ask("run", { architecture: "n+1", nodes: 2000, simulation: { method: "monte-carlo", runs: 2 } }),
        40,
      ],
      [
        "an infeasible plan",
        () => ask("plan", { needs: { objectives: { rto: "1s" }, constraints: { architectures: ["single"] } } }),
        20,
      ],
    ]),
  )("reports the steps of %s", { tags: "deep" }, async (_, work, fewest) => {
    let steps = 0;
    await withStepListener(
      () => steps++,
      () => computeAfresh(work),
    );
    expect(steps).toBeGreaterThan(fewest);
  });
});
