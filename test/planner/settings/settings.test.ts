import { describe, expect, test } from "vitest";
import { check, solve } from "../../../src/index.js";
import { scenarioText } from "../../../src/report/plan/scenarioText.js";
import type { PlanResult } from "../../../src/results/plan.js";
import { planOf } from "../ask.js";

/** A server that must lose no more than a quarter of an hour; a backup of two hours can be 26 hours old. */
const LEDGER = (more = "", constraints = "") => `${more}
needs:
  services: [{kind: stateful}]
  objectives: {rto: 48h, rpo: 15min}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2${constraints}}
`;
const settings = ({ recommendation }: PlanResult) => recommendation?.candidate.settings;

describe("what a plan sets before it buys more", () => {
  test("is written down, costs what the plan says, and keeps what is asked", () => {
    const planned = planOf(LEDGER());
    expect(settings(planned)).toBe("logs shipped every 5 min");
    const written = scenarioText(planned)!;
    expect(check(written)).toEqual([]);
    const { cost, rpo } = solve(written);
    const advised = planned.candidates.find(({ id }) => id === planned.recommendation?.candidate.id);
    expect(cost.infrastructure).toBeCloseTo(advised!.infrastructure, 6);
    expect(rpo?.verdict).toBe("met");
  });

  test("names its price, and what is missed without it", () => {
    const { because, purchases, takesForGranted } = planOf(LEDGER()).recommendation!;
    expect(because[0]).toMatchObject({ decides: "settings", instead: "backup-and-restore/1/four-hour" });
    expect(because[0]?.text).toMatch(/^logs shipped every 5 min costs \$140 a year; without, .*26 h old/);
    expect(purchases).toContainEqual(expect.objectContaining({ what: "logArchive", each: 140 }));
    expect(takesForGranted).toContain("logs shipped every 5 min");
  });

  test("is not worth it where it costs more than another server", { tags: "deep" }, () => {
    const dear = planOf(LEDGER("prices: {like: own-hardware, logArchive: $20k/y}"));
    expect(dear.recommendation?.candidate.architecture).toBe("active-passive");
  });

  test("stays as it is where the needs say so; where nothing else helps, that is named", { tags: "deep" }, () => {
    expect(planOf(LEDGER("", ", settings: false")).recommendation?.candidate.architecture).toBe("active-passive");
    const alone = planOf(LEDGER("", ", settings: false").replace(", active-passive]", "]"));
    expect(alone.recommendation).toBeNull();
    const lifted = alone.obstacle?.relaxations.find(({ objective }) => objective === "constraints.settings");
    expect(lifted?.text).toMatch(/^logs shipped every 5 min, with backup-and-restore of 1 node/);
  });

  test("shortens the way out where nothing is enough: a piece of log each minute, and 10 s until it has arrived", () => {
    const alone = planOf(LEDGER().replace(", active-passive]", "]"), { "objectives.rpo": "10s" });
    expect(alone.recommendation).toBeNull();
    const [way] = alone.obstacle?.relaxations ?? [];
    expect(way).toMatchObject({ objective: "rpo", to: expect.stringContaining("logs-shipped-every-1-min") });
    expect(way?.value).toBeGreaterThanOrEqual(70);
    expect(way?.value).toBeLessThan(71);
  });

  test("is there by the next plan, if it is said so in the words of this one", { tags: "deep" }, () => {
    const today = "{architecture: backup-and-restore, nodes: 1, settings: logs-shipped-every-5-min}";
    const again = planOf(`${LEDGER().trimEnd()}\n  today: ${today}\n`);
    expect(again.options[0]).toMatchObject({ is: ["cheapest", "leastChange", "today"], changes: [] });
  });

  test("starts from what is set: a backup each hour that is young enough is left alone", { tags: "deep" }, () => {
    const hourly = planOf(LEDGER("backup: {every: 5min, takes: 1min}"));
    expect(settings(hourly)).toBeNull();
  });

  test("counts where lost data has a price, though nobody asks how much may be lost", { tags: "deep" }, () => {
    const priced = (perHour: string) =>
      planOf(
        `needs: {dataLossCost: ${perHour}, objectives: {rto: 48h}, constraints: {architectures: [backup-and-restore], repairContracts: [four-hour]}}`,
      );
    expect(settings(priced("$1000/h"))).toBe("logs shipped every 5 min");
    expect(settings(priced("$1/h"))).toBeNull();
  });
});
