import { afterEach, describe, expect, it } from "vitest";
import { detectTerminalStyle } from "../../src/cli/flags/outputFlags.js";
import { fitTableToWidth } from "../../src/report/format/summaryLayout.js";

describe("a terminal", () => {
  const { columns } = process.stdout;
  afterEach(() => {
    process.stdout.columns = columns;
  });

  it.each([
    [0, 100],
    [undefined, 100],
    [40, 40],
    [240, 100],
  ])("that reports %s columns gets output %s columns wide", (reported, width) => {
    process.stdout.columns = reported as number;
    expect(detectTerminalStyle().width).toBe(width);
  });
});

describe("a table that is too wide", () => {
  const rows = [
    ["", "candidate", "infrastructure", "down a year", ""],
    ["→", "active-passive/2/next-business-day", "$14,120", "3.62 min", "the advice"],
    ["", "single/1", "$5,280", "15.35 min", "no second server"],
  ];

  it("truncates only its last column if that is enough", () => {
    expect(fitTableToWidth(rows, 80)).toEqual([
      "     candidate                           infrastructure  down a year",
      "  →  active-passive/2/next-business-day  $14,120         3.62 min     the advice",
      "     single/1                            $5,280          15.35 min    no second…",
    ]);
  });

  it("becomes wrapped text if values would be cut off", () => {
    expect(fitTableToWidth(rows, 40)).toEqual([
      "  → active-passive/2/next-business-day:",
      "    infrastructure $14,120, down a year",
      "    3.62 min",
      "  single/1: infrastructure $5,280, down",
      "    a year 15.35 min",
    ]);
  });
});
