import fc from "fast-check";
import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { fault, playFaults, shareSurviving } from "../../study/drill/playFaults.js";

async function ask(command: string, scenario: string) {
  const { code, stdout, stderr } = await runHasim(`${command} --json`.split(" "), { "s.yaml": scenario });
  expect(stdout, stderr).not.toBe("");
  return { code, ...JSON.parse(stdout) };
}

const DESIGNS = [
  ["orchestrated", "kubernetes"],
  ["orchestrated", "nomad"],
  ["active-active", "kubernetes"],
  ["active-passive", "cloudnativepg"],
  ["active-passive", "orchestrator"],
] as const;

const describeCluster = ([architecture, name]: readonly string[], nodes: number, places: string) =>
  `architecture: ${architecture}\nnodes: ${nodes}\nplatform: {name: ${name}, coordinatorsIn: ${places}}`;

it("a service survives its first node exactly if a majority of the coordinators does", () => {
  const place = fc.constantFrom("node-1", "node-2", "node-3", "elsewhere");
  const places = fc.array(place, { minLength: 2, maxLength: 4 });
  fc.assert(
    fc.property(fc.constantFrom(...DESIGNS), places, (design, chosen) => {
      const left = chosen.filter((name) => name !== "node-1").length;
      const result = playFaults(describeCluster(design, 3, `[${chosen}]`), [fault("shutdown", [1])], { trials: 1 });
      expect(shareSurviving(result)).toBe(2 * left > chosen.length ? 1 : 0);
    }),
    { numRuns: 20 },
  );
});

it.each(sampleCases(6, [...DESIGNS, ["active-passive", "sentinel"]]))(
  "no single fault of a pair fails over without its coordinators: %s on %s",
  { tags: "deep" },
  async (...design) => {
    const { code, failureTable } = await ask("drill s.yaml --fault all --rto 10m", describeCluster(design, 2, "nodes"));
    const outcomes = Object.fromEntries(failureTable.map((row) => [row.fault, row.outcome]));
    // The clients of Redis ask a Sentinel for the master.
    const withoutAny = design[1] === "sentinel" ? "stops" : "stays-up";
    expect([code, outcomes.server, outcomes.network, outcomes.coordinators]).toEqual([1, "stops", "stops", withoutAny]);
    expect(Object.values(outcomes)).not.toContain("fails-over");
  },
);
