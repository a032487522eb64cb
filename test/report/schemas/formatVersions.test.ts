import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseSavedPlan } from "../../../src/planner/request/savedPlan.js";
import { parseDrillHistory } from "../../../src/report/drill/auditHistoryAndJunitRecords.js";
import {
  FILE_FORMAT_VERSION_HISTORY,
  type FormatVersion,
  upgradeToCurrentFormat,
} from "../../../src/results/formatVersions.js";

const readReleasedFile = (name: string) =>
  readFileSync(new URL(`../../released/0.1.0/files/${name}`, import.meta.url), "utf8");

describe("a stored document", () => {
  const version = (number: string, upgrade?: FormatVersion["upgrade"]): FormatVersion => ({
    version: number,
    since: "0.1.0",
    adds: "",
    ...(upgrade && { upgrade }),
  });
  const versions = [
    version("1.0"),
    version("1.1", (older) => ({ places: 1, ...older })),
    version("2.0", ({ rto, ...older }) => ({ ...older, objectives: { rto } })),
  ];

  it("is upgraded one version at a time", () => {
    const today = { places: 1, objectives: { rto: 60 } };
    expect(upgradeToCurrentFormat({ formatVersion: "1.0", rto: 60 }, versions)).toEqual({
      document: { formatVersion: "1.0", ...today },
    });
    expect(upgradeToCurrentFormat({ rto: 60 }, versions)).toEqual({ document: today });
    const named = { formatVersion: "1.0", format: "plan 1.1", places: 3, rto: 60 };
    expect(upgradeToCurrentFormat(named, versions)).toMatchObject({ document: { places: 3, objectives: { rto: 60 } } });
    expect(upgradeToCurrentFormat({ formatVersion: "2.0", ...today }, versions)).toMatchObject({ document: today });
  });

  it("is accepted from a later minor version, but not from a later major version", () => {
    const later = { formatVersion: "1.0", format: "plan 2.7", more: 1 };
    expect(upgradeToCurrentFormat(later, versions)).toEqual({ document: later });
    expect(upgradeToCurrentFormat({ formatVersion: "3.0" }, versions)).toEqual({ newer: "3.0" });
  });
});

it("format versions increase, and each describes what it adds", () => {
  for (const versions of Object.values(FILE_FORMAT_VERSION_HISTORY)) {
    const numbers = versions.map(({ version }) =>
      Number(version.replace(/\.(\d+)$/, (_, minor) => minor.padStart(3, "0"))),
    );
    expect(numbers).toEqual([...new Set(numbers)].sort((a, b) => a - b));
    for (const { adds } of versions) expect(adds.length).toBeGreaterThan(3);
  }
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
