import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, test } from "vitest";
import { readScenarioOverrides } from "../../../src/cli/flags/scenarioFlags.js";
import { readInputText } from "../../../src/cli/inputFiles.js";
import { joinRepeatedFlags } from "../../../src/cli/terminal/normalizeArgs.js";
import { InputError } from "../../../src/input/diagnostics/inputError.js";
import { formatInputError } from "../../../src/input/diagnostics/inputProblem.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

/** Returns the error message that `action` produces for the user. */
function errorText(action: () => unknown): string {
  try {
    action();
  } catch (error) {
    if (error instanceof InputError) return error.problems.map(formatInputError).join("\n");
    throw error;
  }
  return "not refused";
}

describe("--years", () => {
  test.each([
    ["10", "10y"],
    ["2.5", "2.5y"],
    ["1e3", "1e3y"],
    ["30d", "30d"],
  ])("%s sets the horizon to %s", (years, horizon) => expect(readScenarioOverrides({ years })).toEqual({ horizon }));

  test.each([
    [{ years: "1e9" }, "--years: 1e9 is above the limit of one million years"],
    [{ years: "abc" }, '--years: "abc" is not a number of years (such as 10)'],
    [{ years: "" }, '--years: "" is not a number of years (such as 10)'],
    [{ years: "5", horizon: "5y" }, "--years: sets the same value as --horizon; keep one of them"],
  ])("rejects %j, naming the flag", (flags, message) =>
    expect(errorText(() => readScenarioOverrides(flags))).toBe(message),
  );
});

describe("--heartbeat and --fencing", () => {
  test.each([
    [{ heartbeat: "500ms" }, { detection: "{heartbeat: {every: 500ms, misses: 3}}" }],
    [{ heartbeat: "2s, 5" }, { detection: "{heartbeat: {every: 2s, misses: 5}}" }],
    [{ fencing: "yes" }, { fencing: "{}" }],
    [{ fencing: "action=30s,success=99%" }, { fencing: "{action: 30s,success: 99%}" }],
    [{ witness: "cloud" }, { "quorum.witness": "cloud" }],
  ])("converts %j to %j", (flags, fields) => expect(readScenarioOverrides(flags)).toEqual(fields));

  test.each([
    [
      { heartbeat: "2" },
      '--heartbeat: "2" is not an interval with an optional number of missed heartbeats (such as 1s or 1s,5)',
    ],
    [
      { heartbeat: "1s,0" },
      '--heartbeat: "1s,0" is not an interval with an optional number of missed heartbeats (such as 1s or 1s,5)',
    ],
    [{ heartbeat: "1s", detection: "3s" }, "--heartbeat: sets the same value as --detection; keep one of them"],
  ])("rejects %j", (flags, message) => expect(errorText(() => readScenarioOverrides(flags))).toBe(message));

  test("reports all invalid flags at once", () => {
    expect(() => readScenarioOverrides({ heartbeat: "2", years: "few" })).toThrow(
      expect.objectContaining({
        problems: ["--heartbeat", "--years"].map((file) => expect.objectContaining({ file })),
      }),
    );
  });
});

test("a repeated flag is rejected, unless it takes a list", () => {
  expect(
    errorText(() => joinRepeatedFlags({ nodes: ["6", "7"], arch: "n+1", set: ["a=1", "b=2"], json: [true, true] })),
  ).toBe('--nodes: is given 2 times ("6" and "7"); keep one of them');
  expect(joinRepeatedFlags({ nodes: ["6", "7"] }, ["nodes"])).toEqual({ nodes: "6,7" });
});

describe("--set without a platform", () => {
  const message = (text: string, overrides: Record<string, string>) => {
    const read = parseScenario(text, "s.yaml", shippedCatalog, overrides);
    return "problems" in read ? read.problems.map(formatInputError) : [];
  };
  const setting = { "platform.settings.heartbeat": "200ms" };
  it("gives a single error that names --set", () => {
    expect(message("architecture: n+1", setting)).toEqual([
      '--set: "heartbeat" is a platform setting, but no platform is selected; try "--platform etcd"',
    ]);
  });
  it("is accepted if the file or a flag names a platform", () => {
    expect(message("architecture: n+1\nplatform: {name: etcd}", setting)).toEqual([]);
    expect(message("architecture: n+1", { ...setting, "platform.name": "etcd" })).toEqual([]);
  });
});

describe("a file that cannot be read", () => {
  const folder = mkdtempSync(join(tmpdir(), "hasim-test-"));
  writeFileSync(join(folder, "pair.yaml"), "architecture: active-passive\n");
  test.each([
    ["", '"": the file name is empty; try "scenario.yaml"'],
    [
      join(folder, "pear.yaml"),
      `${join(folder, "pear.yaml")}: there is no such file; try "${join(folder, "pair.yaml")}"`,
    ],
    [join(folder, "no", "x.yaml"), `${join(folder, "no", "x.yaml")}: there is no such file`],
    [folder, `${folder}: is a folder, not a file; try "${join(folder, "pair.yaml")}"`],
    [
      "/dev/zero",
      "/dev/zero: is more than 67108864 bytes long; the limit is 1 MiB for a scenario and 64 MiB for other files",
    ],
  ])("rejects %j", (file, message) => expect(errorText(() => readInputText(file))).toBe(message));
});

it("does not read the rest of an overlong pipe as a history of load", { tags: "deep" }, () => {
  const input = `time,load\n${"2025-01-01,5\n".repeat(5_200_000)}`;
  const args = ["bin/hasim.js", "capacity", "-", "--capacity-per-node", "5/s"];
  const { status, stderr } = spawnSync(process.execPath, args, { input, encoding: "utf8" });
  expect([status, stderr]).toEqual([2, expect.stringContaining("is more than 67108864 bytes long")]);
});
