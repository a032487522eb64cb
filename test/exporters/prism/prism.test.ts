// @module-tag deep
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ARCHITECTURES, createArchitectureTraitsLookup } from "../../../src/architectures/registry.js";
import { loadScenarioAndClusterDesign } from "../../../src/cli/scenarioLoading.js";
import { isMultiSiteArchitecture } from "../../../src/cluster/architectureTraits.js";
import type { ClusterConfig } from "../../../src/cluster/clusterConfig.js";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import { exportPrismExplicit } from "../../../src/exporters/prism/prismExplicit.js";
import { exportPrismModel, formatPrismProperties } from "../../../src/exporters/prism/prismModel.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import type { Model } from "../../../src/kernel/stochasticModel.js";
import { generateMarkovChain, TooManyStatesError } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { buildSpec, exponentialDraft, type SpecDraft } from "../../architectures/specArbitraries.js";
import { sampleCases } from "../../sampling.js";
import { readPrismExplicit } from "./prismExplicitReader.js";
import { computeHasimMetrics, expectSameMetrics, solvePrismExport } from "./prismMetrics.js";
import { parsePrismProperties } from "./prismParser.js";
import { evaluatePrismProperties } from "./prismSolver.js";

const HOUR = 3600;

const folder = fileURLToPath(new URL("../../../scenarios/reference/", import.meta.url));
/** The architectures that counters can express. With sites or pods, placement matters. Storage is excluded below. */
const counted = ARCHITECTURES.filter((design) => !isMultiSiteArchitecture(design) && !design.placesPods);
const references = readdirSync(folder).filter(
  (name) =>
    name.endsWith(".yaml") &&
    !isMultiSiteArchitecture(createArchitectureTraitsLookup(reference(name).scenario.architecture).design) &&
    !reference(name).scenario.spec.storage,
);

function reference(name: string) {
  const { scenario, design } = loadScenarioAndClusterDesign(`${folder}${name}`, {});
  return { scenario, model: design.model as ClusterModel };
}

/** Properties not checked on the explicit model: those over a horizon are slow, and it has no partition label. */
const NON_EXPLICIT_PROPERTIES = ["missionDowntime", "missionOutages", "unreliability", "partitionedShare"];

describe("the PRISM export, read by an independent parser", () => {
  it("has reference scenarios to test", () => expect(references.length).toBeGreaterThan(10));

  describe.each(references)("of %s", (name) => {
    const { scenario, model } = reference(name);
    const text = exportPrismModel(model.cluster.config, scenario.title, scenario.horizon);
    const ours = computeHasimMetrics(model, scenario.horizon);

    it("matches hasim within 1e-9", () => expectSameMetrics(solvePrismExport(text), ours, 1e-9));

    it("matches hasim as an explicit model", () => {
      if ("blockers" in text) throw new Error("cannot be written");
      const files = new Map(exportPrismExplicit(generateMarkovChain(model)).map(({ suffix, text }) => [suffix, text]));
      const chain = readPrismExplicit(files);
      const all = parsePrismProperties(text.properties, ["s", ...chain.labels.keys(), ...chain.rewards.keys()]);
      const properties = new Map([...all].filter(([property]) => !NON_EXPLICIT_PROPERTIES.includes(property)));
      expect(properties.size).toBe(5);
      expectSameMetrics(evaluatePrismProperties(chain, properties), ours, 1e-9);
    });
  });

  it.each(sampleCases(9, counted, 2))("matches hasim within 1e-9 for any exportable $name", (architecture) => {
    let exported = 0;
    fc.assert(
      fc.property(
        exponentialDraft(architecture).map(architecture.name === "quorum" ? makeQuorumExportable : makeExportable),
        (draft) => {
          const model = architecture.design(buildSpec(draft)).model as ClusterModel;
          const text = exportPrismModel(model.cluster.config, "any plant", MISSION);
          const ours = "blockers" in text ? null : metricsIfSmall(model);
          if (!ours) return;
          exported++;
          expectSameMetrics(solvePrismExport(text), ours, 1e-9);
        },
      ),
      { numRuns: 70 },
    );
    if (architecture.name !== "backup-and-restore") expect(exported).toBeGreaterThan(8);
  });
});

const MISSION = 1000 * HOUR;

/** Returns the metrics of a model whose chain is small enough to solve quickly, and null otherwise. */
function metricsIfSmall(model: Model): ReturnType<typeof computeHasimMetrics> | null {
  try {
    return computeHasimMetrics(model, MISSION, 100);
  } catch (error) {
    if (error instanceof TooManyStatesError) return null;
    throw error;
  }
}

/**
 * Removes what counters cannot express from a draft: different classes, redundant components and undetected failures of
 * spares.
 */
function makeExportable(draft: SpecDraft): SpecDraft {
  const [{ modes }] = draft.classes;
  const single = { count: 1, need: 1, swap: { law: "immediate", mean: 0 } } as const;
  const plain = modes.map((mode) => ({ ...mode, restarts: undefined, parts: single }));
  return {
    ...draft,
    classes: [{ name: "a", count: draft.nodes, modes: plain }],
    crews: modes.filter(({ needsCrew }) => needsCrew).length > 1 ? Number.POSITIVE_INFINITY : draft.crews,
    standby: { ...draft.standby, latent: 0 },
    maintenance: undefined,
    // Counters do not record which slot a returning server held. The exported text notes this.
    takeover: { ...draft.takeover, waitsForPerson: true },
  };
}

/**
 * Reduces a draft to an exportable quorum cluster: one failure mode, immediate detection and immediate leader changes.
 */
function makeQuorumExportable(draft: SpecDraft): SpecDraft {
  const { classes, ...rest } = makeExportable(draft);
  const now = { law: "immediate", mean: 0 } as const;
  const modes = classes[0].modes
    .slice(0, 1)
    .map((mode) => ({ ...mode, detection: now, recovery: "failover" as const }));
  return {
    ...rest,
    classes: classes.map((kind) => ({ ...kind, modes })),
    takeover: { law: now, coverage: 1, manual: now },
    standby: { ...draft.standby, factor: 1, latent: 0 },
    commonCause: undefined,
  };
}

describe("a mutated PRISM model", () => {
  const { scenario, model } = reference("L4.yaml");
  const text = exportPrismModel(model.cluster.config, scenario.title, scenario.horizon);
  if ("blockers" in text) throw new Error("cannot be written");
  const metrics = (changed: string) => solvePrismExport({ model: changed, properties: text.properties });
  const expected = metrics(text.model);

  /** Returns whether the text is rejected or some metric differs. */
  function isDetected(changed: string): boolean {
    try {
      return [...metrics(changed)].some(
        ([name, value]) => value !== expected.get(name) && !(Math.abs(value / expected.get(name)! - 1) < 1e-9),
      );
    } catch {
      return true;
    }
  }

  it("is not flagged if it is unchanged", () => expect(isDetected(text.model)).toBe(false));

  it("is flagged if any rate or probability changes by a millionth", () => {
    const constants = text.model.match(/const double \w+ = [^;]+/g) ?? [];
    expect(constants.length).toBe(7);
    for (const constant of constants)
      expect(isDetected(text.model.replace(constant, `${constant}*0.999999`))).toBe(true);
  });

  it("is flagged if any command is removed", () => {
    const commands = text.model.match(/^ {2}\[\w*\] .*$/gm) ?? [];
    expect(commands.length).toBe(12);
    for (const command of commands) expect(isDetected(text.model.replace(command, ""))).toBe(true);
  });

  it.each([
    ["an unsupported construct", "ctmc", "ctmc\nglobal g : [0..1] init 0;"],
    ["another kind of model", "ctmc", "dtmc"],
    ["an unknown function", "min(rep,crews)", "floor(rep)"],
    ["a name that is not defined", "act*lam", "act*lambda"],
    ["a name defined twice", "formula down", "const int lam = 1; formula down"],
    ["a reserved name", "formula served", "formula rate"],
    ["a built-in label", 'label "down"', 'label "init"'],
    ["a missing semicolon", "act<need;", "act<need"],
    ["a reward for an undefined action", "[lost] act=need", "[found] act=need"],
    ["an update out of range, even where it is never reached", "min(slots,act+1)", "act+1"],
    ["a zero rate", "alpha = 1", "alpha = 0"],
    ["a condition that is a number", "act>0 ->", "act ->"],
    ["an integer of more than 32 bits", "1/4380", "1/4380000000000"],
  ])("is rejected for %s", (_, from, to) => {
    expect(text.model).toContain(from);
    expect(() => metrics(text.model.replace(from, to))).toThrow();
  });

  it.each([
    ["the name of a label", '"mttf"', '"degraded"', /is taken/],
    ["the name of a variable", '"mttf"', '"act"', /is taken/],
    ["the name of a constant", '"mttf"', '"lam"', /is taken/],
    ["the name of a reward structure", '"mttf"', '"outages"', /is taken/],
    ["a reserved name", '"mttf"', '"rate"', /is taken/],
    ["a constant", '"mttf"', 'const double T = 1; "mttf"', /const should be in quotes/],
    ["a time bound that is a name", /C<=\d+/, "C<=T", /is no number/],
  ])("is rejected for a property with %s", (_, from, to, error) => {
    expect(() => solvePrismExport({ ...text, properties: text.properties.replace(from, to) })).toThrow(error);
  });

  it.each([1e-4, 90, 1e14, 1e26])("has valid time bounds for a period of %s s", (horizon) => {
    const { bound } = parsePrismProperties(formatPrismProperties("x", horizon), []).get("unreliability")!;
    expect(bound).toBe(horizon / HOUR);
  });
});

describe("reports what counters cannot express", () => {
  const { model } = reference("L1.yaml");
  const { config } = model.cluster;
  const [kind] = config.classes;
  const [mode] = kind.modes;
  const exportWith = (changes: Partial<ClusterConfig>) => exportPrismModel({ ...config, ...changes }, "x", HOUR);

  it.each<[string, Partial<ClusterConfig>, RegExp]>([
    [
      "two classes",
      {
        classes: [
          { ...kind, name: "old", count: 1 },
          { ...kind, count: 1 },
        ],
      },
      /2 node classes \(old, node\)/,
    ],
    [
      "parts",
      { classes: [{ ...kind, modes: [{ ...mode, parts: { ...mode.parts, count: 2 } }] }] },
      /2 components per node .*"hardware"/,
    ],
    ["unseen failures", { standby: { ...config.standby, latent: 0.1 } }, /undetected failures of idle spares/],
    [
      "a rebuild",
      { rebuild: { declare: mode.repair, provision: mode.repair, restore: mode.repair } },
      /restoring a server from backup/,
    ],
    [
      "repairs that take no time",
      { classes: [{ ...kind, modes: [{ ...mode, repair: immediate() }] }] },
      /MTTR of zero/,
    ],
    [
      "a queue of different repairs",
      { classes: [{ ...kind, modes: [mode, { ...mode, name: "os", repair: mode.life }] }] },
      /queue for the same technicians \(1\)/,
    ],
  ])("%s", (_, changes, clause) => {
    const text = exportWith(changes);
    expect("blockers" in text && text.blockers.join("; ")).toMatch(clause);
  });
});
