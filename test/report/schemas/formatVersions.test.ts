import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseSavedPlan } from "../../../src/jobs/plan/savedPlan.js";
import { parseDrillHistory } from "../../../src/report/drill/auditHistoryAndJunitRecords.js";
import { findUnreadableVersion } from "../../../src/results/formatVersions.js";

const readReleasedFile = (name: string) =>
  readFileSync(new URL(`../../released/0.1.0/files/${name}`, import.meta.url), "utf8");

it("a stored document is readable unless it has a later major version", () => {
  expect(findUnreadableVersion("plan", {})).toBeUndefined();
  expect(findUnreadableVersion("plan", { formatVersion: "1.0", format: "plan 1.99" })).toBeUndefined();
  expect(findUnreadableVersion("plan", { formatVersion: "3.0" })).toBe("3.0");
  expect(findUnreadableVersion("plan", { formatVersion: "1.0", format: "plan 2.7" })).toBe("2.7");
});

describe("a file from a newer hasim is distinguished from an invalid file", () => {
  it("for a saved plan", () => {
    expect(parseSavedPlan(readReleasedFile("plan.json"))).toMatchObject({ formatVersion: "1.0" });
    expect(
      parseSavedPlan(readReleasedFile("plan.json").replace('"formatVersion": "1.0"', '"formatVersion": "2.0"')),
    ).toEqual({
      newer: "2.0",
    });
    expect(parseSavedPlan('{"formatVersion": "1.0"}')).toBeUndefined();
    expect(parseSavedPlan("null")).toBeUndefined();
  });

  it("for a drill history", () => {
    const lines = readReleasedFile("history.jsonl");
    expect(parseDrillHistory(lines)).toMatchObject({ entries: [{ hasim: "0.1.0" }, { hasim: "0.1.0" }] });
    expect(parseDrillHistory(`${lines}{"format": "history 2.0"}\n`)).toMatchObject({
      invalid: { line: 3, newer: "2.0" },
    });
  });
});
