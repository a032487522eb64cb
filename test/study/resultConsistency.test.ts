// @module-tag deep
import fc from "fast-check";
import { expect, it } from "vitest";
import type { RpoResult } from "../../src/objectives/objectiveResultSchemas.js";
import { NO_DATA_TO_LOSE } from "../../src/objectives/rpo.js";
import { formatRunAnswer } from "../../src/report/answer/runAnswer.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import type { RunResult } from "../../src/results/runResult.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { evaluateScenarioText } from "../scenario/evaluateScenario.js";
import { parseValidScenario } from "../scenario/fixtures.js";

const NODE = `node: {failures: {board: {mtbf: {exponential: 1000h}, mttr: {exponential: 1h}}}}
detection: immediate
failover: immediate
horizon: 1d
`;

const maybe = (...lines: string[]) => fc.constantFrom("", ...lines);
const scenarios = fc
  .record({
    architecture: fc.constantFrom("single", "backup-and-restore", "active-passive", "active-active", "quorum"),
    backup: maybe("backup: {every: 24h, takes: 10min}", "backup: {every: 24h, takes: 1h, logs: 5min, snapshots: 1h}"),
    corruption: maybe("corruption: {every: 10y, found: 1min, restore: 18h}"),
    state: maybe("state: stateless"),
    cost: maybe("downtimeCost: $5/min"),
    rpo: fc.constantFrom(
      "30h",
      "1h",
      "0s",
      "{corruption: 30h}",
      "{corruption: 1h, node: 30h}",
      "{application: 0s, node: 0s}",
    ),
    availability: fc.constantFrom("99%", "99.999%"),
  })
  .map(
    ({ architecture, rpo, availability, ...more }) =>
      `architecture: ${architecture}\n${NODE}${Object.values(more).join("\n")}\nobjectives: {availability: ${availability}, rpo: ${rpo}}`,
  )
  .filter((text) => !("validationErrors" in buildDesignFromScenario(parseValidScenario(text))));

/** Lists each RPO objective with the row that reports it. */
function listRpoVerdicts({ rpo, objectives }: RunResult, isStateless: boolean) {
  const rows = objectives.filter(({ name }) => name.startsWith("rpo"));
  if (isStateless) {
    expect(rpo).toBeNull();
    expect(new Set(rows.map(({ verdict, got }) => `${verdict}: ${got}`))).toEqual(new Set([`met: ${NO_DATA_TO_LOSE}`]));
    return [];
  }
  const results: Pick<RpoResult, "objective" | "verdict" | "causes">[] = !rpo
    ? []
    : rpo.byClass
      ? Object.values(rpo.byClass)
      : [rpo];
  expect(rows).toHaveLength(results.length);
  return results.map((result, i) => ({ ...result, row: rows[i]! }));
}

it("warnings, verdicts, text and metrics agree with one another", () => {
  fc.assert(
    fc.property(scenarios, (text) => {
      const result = evaluateScenarioText(text, { method: "exact" });
      const brief = formatRunResultDetails(result, { width: 200, color: false });
      const codes = result.warnings.map(({ code }) => code);
      const times = listRpoVerdicts(result, text.includes("state: stateless"));
      for (const { row, verdict, causes } of times) {
        expect(row.verdict).toBe(verdict);
        const losses = Object.values(causes);
        if (/^no (data loss|replica)/.test(row.got)) expect(losses).toEqual([]);
        if (/^no replica/.test(row.got)) expect(verdict).toBe("missed");
        if (/lost$/.test(row.got)) expect(verdict).toBe("met");
      }
      const older = times.some(({ objective, causes }) =>
        Object.values(causes).some(
          ({ from, longest }) => ["backup", "logs", "snapshot"].includes(from) && (longest ?? 0) > objective!,
        ),
      );
      expect(codes.includes("backup-exceeds-rpo")).toBe(older);
      expect(/^ {2}Data loss /m.test(formatRunAnswer(result, { width: 200, color: false }))).toBe(
        times.some(({ causes }) => Object.keys(causes).length > 0),
      );
      expect(/\(without downtime; /.test(brief)).toBe(result.cost.total === null);
      const up = result.objectives.find(({ name }) => name === "availability")!;
      const target = Number.parseFloat(up.asked) / 100;
      expect(up.verdict).toBe(result.perService.unavailability.mean! <= 1 - target ? "met" : "missed");
      if (codes.includes("no-spare"))
        expect(result.insight!.cutSets.some(({ faults }) => faults.length === 1)).toBe(true);
    }),
    { numRuns: 4 },
  );
});
