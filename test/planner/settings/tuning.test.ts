// @module-tag deep
import { describe, expect, test } from "vitest";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import { cachedPlan } from "../planHelpers.js";

/** A server with an RPO of 15 minutes. A daily backup that takes two hours can be 26 hours old. */
const LEDGER = (more = "", constraints = "") => `${more}
needs:
  services: [{kind: stateful}]
  objectives: {rto: 48h, rpo: 15min}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2${constraints}}
`;
const settings = ({ recommendation }: PlanResult) => recommendation?.candidate.settings;

describe("a setting that a plan tunes before buying more", () => {
  test("is reported with its price and with what is missed without it", () => {
    const { because, purchases, takesForGranted } = cachedPlan(LEDGER()).recommendation!;
    expect(because[0]).toMatchObject({ decides: "settings", instead: "backup-and-restore/1/four-hour" });
    expect(because[0]?.text).toMatch(/^Why log shipping every 5m\? This costs \$140\/year\. Without it, .*26h old/);
    expect(purchases).toContainEqual(expect.objectContaining({ item: "logArchive", unitPrice: 140 }));
    expect(takesForGranted).toContain("These settings are in place: log shipping every 5m.");
  });

  test("is not chosen if it costs more than another server", () => {
    const expensive = cachedPlan(LEDGER("prices: {like: own-hardware, logArchive: $20k/y}"));
    expect(expensive.recommendation?.candidate.architecture).toBe("active-passive");
  });

  test("is not changed if the constraints forbid it, which is named as the obstacle if nothing else helps", () => {
    expect(cachedPlan(LEDGER("", ", settings: false")).recommendation?.candidate.architecture).toBe("active-passive");
    const alone = cachedPlan(LEDGER("", ", settings: false").replace(", active-passive]", "]"));
    expect(alone.recommendation).toBeNull();
    const relaxation = alone.obstacle?.relaxations.find(({ objective }) => objective === "constraints.settings");
    expect(relaxation?.text).toMatch(
      /^Allow changes to settings, and choose backup and restore .*log shipping every 5m/,
    );
  });

  test("reduces the relaxation needed: logs shipped every minute, plus 10 s in transit", () => {
    const alone = cachedPlan(LEDGER().replace(", active-passive]", "]"), { "objectives.rpo": "10s" });
    expect(alone.recommendation).toBeNull();
    const [relaxation] = alone.obstacle?.relaxations ?? [];
    expect(relaxation).toMatchObject({ objective: "rpo", to: expect.stringContaining("logs-shipped-every-1-min") });
    expect(relaxation?.value).toBeGreaterThanOrEqual(70);
    expect(relaxation?.value).toBeLessThan(71);
  });

  test("is recognized as part of the current setup in the next plan", () => {
    const today = "{architecture: backup-and-restore, nodes: 1, settings: logs-shipped-every-5-min}";
    const again = cachedPlan(`${LEDGER().trimEnd()}\n  today: ${today}\n`);
    expect(again.options[0]).toMatchObject({ is: ["cheapest", "leastChange", "today"], changes: [] });
  });

  test("is chosen if data loss is priced, even without an RPO", () => {
    const priced = (perHour: string) =>
      cachedPlan(
        `needs: {dataLossCost: ${perHour}, objectives: {rto: 48h}, constraints: {architectures: [backup-and-restore], repairContracts: [four-hour]}}`,
      );
    expect(settings(priced("$1000/h"))).toBe("logs shipped every 5 min");
    expect(settings(priced("$1/h"))).toBeNull();
  });
});
