import { describe, expect, it } from "vitest";
import { clearProgressLine, createProgressLine } from "../../src/cli/terminal/progressLine.js";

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
      "7 of 18 candidates",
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
