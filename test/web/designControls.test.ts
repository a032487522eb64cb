import { describe, expect, it } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { changeDesign } from "../../src/web/engine/changeDesign.js";
import { listDesignControls, simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { parseScenarioOrThrow, parseScenarioUnvalidated } from "../../src/web/engine/parseScenarioText.js";
import { sampleCases } from "../sampling.js";

const PAIR = "architecture: active-passive\n";
const STACK = "stack: {services: {db: {architecture: active-passive}}}\n";

function set(scenario: string, name: string, value: string): string {
  const { drill, setting } = simulateExperimentPlayback({ scenario });
  return changeDesign(scenario, setting.service, drill, name, value).scenario;
}
const read = (scenario: string, name: string): string =>
  simulateExperimentPlayback({ scenario }).controls.find((control) => control.name === name).value;

describe("a list", () => {
  it.each(
    sampleCases(
      ARCHITECTURES.length,
      ARCHITECTURES,
      ARCHITECTURES.findIndex(({ name }) => name === "n+1"),
    ),
  )("of $name shows each option that is chosen, or says why not", { tags: "deep" }, ({ name }) => {
    const scenario = set(PAIR, "architecture", name);
    const { drill, controls } = simulateExperimentPlayback({ scenario });
    for (const control of controls)
      for (const option of control.options ?? []) {
        let changed: string;
        try {
          changed = changeDesign(scenario, undefined, drill, control.name, option).scenario;
        } catch (error) {
          expect(error, `${control.name}: ${option}`).toBeInstanceOf(InputError);
          // The model names the key that rules an option out. A problem without one means that the option was overridden.
          expect(error.problems[0].path, `${control.name}: ${option}`).not.toBe("");
          continue;
        }
        expect(listDesignControls(changed, undefined).find((one) => one.name === control.name).value).toBe(option);
      }
  });

  it.each(sampleCases(3, [PAIR, "architecture: n+1\n", STACK]))(
    "keeps what is stated against the usual safeguards of %s",
    { tags: "deep" },
    (design) => {
      const guarded = `${design}safeguards: true\n`;
      for (const fencing of ["none", "self-fencing", "on"]) {
        const fenced = set(guarded, "fencing", fencing);
        expect(simulateExperimentPlayback({ scenario: fenced }).fencing).toBe(fencing);
        for (const quorum of ["majority", "majority with a witness"]) {
          const scenario = set(fenced, "quorum", quorum);
          const play = simulateExperimentPlayback({ scenario });
          expect([play.fencing, play.witness]).toEqual([fencing, quorum !== "majority"]);
        }
      }
      const bare = set(set(guarded, "quorum", "none"), "fencing", "none");
      expect([read(bare, "quorum"), read(bare, "fencing")]).toEqual(["none", "none"]);
      expect(
        simulateExperimentPlayback({ scenario: set(set(guarded, "fencing", "none"), "guard", "on") }),
      ).toMatchObject({
        isSplitBrainGuarded: true,
      });
    },
  );

  it("plays what a file declines, and keeps it through other changes", () => {
    const declined = "architecture: n+1\nsafeguards: true\nfencing: no\nquorum: {witness: none}";
    for (const scenario of [declined, set(declined, "failover", "9s"), set(declined, "set", "failover=9s")])
      expect(simulateExperimentPlayback({ scenario })).toMatchObject({ fencing: "none", witness: false });
  });

  it("refuses an option that the rest of the scenario overrides", () => {
    expect(() => set(`${STACK}stalls: {every: 7d, lasts: 3s}`, "stalls", "never")).toThrow(InputError);
  });
});

describe("the field of the repair time", () => {
  it.each([
    ["nothing", "mtbf: 1y", ""],
    ["the cluster", "mtbf: 1y\nmttr: 2h", "2h"],
    ["the node", "node: {mtbf: 1y, mttr: 2h}", "2h"],
    ["the only failure mode", "node: {failures: {crash: {mtbf: 1y, mttr: 2h}}}", "2h"],
  ])("replaces that of %s", (_, stated, shown) => {
    const before = `architecture: single\n${stated}`;
    const after = set(before, "mttr", "9h");
    expect([read(before, "mttr"), read(after, "mttr")]).toEqual([shown, "9h"]);
    expect(after).not.toContain("2h");
    expect(read(set(after, "mttr", ""), "mttr")).toBe("");
  });
});

describe("the fields of the targets", () => {
  it.each([
    ["a cluster", PAIR],
    ["a stack", STACK],
    ["a stack without a cluster", "stack: {services: {api: {availability: 99.9%}}}\n"],
  ])("set the objectives of %s", (_, design) => {
    const targets = { rto: "5min", rpo: "1min", availability: "99.95%" };
    let scenario = design;
    for (const [key, value] of Object.entries(targets)) scenario = set(scenario, `objectives.${key}`, value);
    expect(parseScenarioUnvalidated(scenario).objectives).toEqual(targets);
    expect(parseScenarioOrThrow(scenario).scenario.objectives.availability).toBeCloseTo(0.9995, 9);
    for (const [key, value] of Object.entries(targets)) expect(read(scenario, `objectives.${key}`)).toBe(value);
    for (const key of Object.keys(targets)) scenario = set(scenario, `objectives.${key}`, "");
    expect(parseScenarioUnvalidated(scenario)).toEqual(parseScenarioUnvalidated(design));
  });
});
