import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { NEVER_FAILS, runDrill } from "../../study/drill/siteLossHelpers.js";

const OUTAGE = 10 * DAY;
const REBUILD = 7 * HOUR;

interface Layout {
  readonly kind: string;
  readonly prices?: string;
  /** True if the scenario names an empty domain of the same kind. */
  readonly hasOther?: boolean;
  readonly copyIn?: string | undefined;
  readonly destroys?: boolean;
}

/** One server that only its domain takes down, once a year. */
const describeServer = ({ kind, prices = "own-hardware", hasOther, copyIn, destroys = false }: Layout) => ({
  architecture: "backup-and-restore",
  environment: "none",
  prices,
  ...NEVER_FAILS,
  sites: [
    { name: "home", kind, nodes: 1, destroys, detection: "1min", mtbf: "1y", mttr: { exponential: "10d" } },
    ...(hasOther ? [{ name: "other", kind, nodes: 0, fails: false }] : []),
  ],
  backup: { in: copyIn, declare: "1h", provision: "2h", restore: "4h" },
});

const evaluate = (document: object) => evaluateLongRun(JSON.stringify(document), { method: "exact" });

/** Returns the mean downtime for each outage of the domain. */
const measureOutage = (layout: Layout): number =>
  evaluate(describeServer(layout)).unavailability.mean! * (YEAR + OUTAGE);

describe("a server whose failure domain is down", () => {
  it.each<[Layout, boolean]>([
    [{ kind: "host" }, true],
    [{ kind: "rack" }, false],
    [{ kind: "rack", hasOther: true }, true],
    [{ kind: "rack", hasOther: true, copyIn: "home" }, false],
    [{ kind: "zone", prices: "cloud" }, false],
    [{ kind: "zone", prices: "cloud", hasOther: true }, true],
    [{ kind: "zone", prices: "cloud", hasOther: true, copyIn: "on-site" }, false],
    [{ kind: "zone", hasOther: true }, false],
    [{ kind: "site", hasOther: true, copyIn: "other" }, false],
    [{ kind: "region", prices: "cloud", hasOther: true }, false],
  ])("in %j is rebuilt outside it: %s", (layout, isRebuilt) => {
    expect(measureOutage(layout) / (isRebuilt ? MINUTE + REBUILD : OUTAGE)).toBeCloseTo(1, 1);
  });

  it("is restored after the return of a domain that was destroyed", () => {
    // The operator decides during the outage, and the other six hours follow it.
    const added = measureOutage({ kind: "site", destroys: true }) - OUTAGE;
    expect(added / (6 * HOUR)).toBeCloseTo(1, 1);
  });

  it("names its other place, and loses what the copy outside the domain lacks", () => {
    const server = describeServer({ kind: "zone", prices: "cloud", hasOther: true });
    const backup = { every: "24h", takes: "2h", in: "home", copy: { in: "other", every: "7d" } };
    const moved = evaluate({ ...server, backup, objectives: { rpo: { zone: "30h" } } });
    expect(JSON.stringify(moved)).toContain("(in other if home fails)");
    expect(moved.rpo!.byClass!.zone).toMatchObject({ verdict: "missed", causes: { storage: { longest: 170 * HOUR } } });
    const waited = evaluate({ ...server, backup: { in: "home" }, objectives: { rpo: { zone: "1h" } } });
    expect(waited.rpo!.verdict).toBe("met");
  });

  it("starts an interrupted restore again when the domain is back", () => {
    const faults = [
      { at: "0s", kind: "shutdown", target: "primary" },
      { at: "5h", kind: "zoneDown", target: "zone:home", for: "1d" },
    ];
    const experiment = { faults, lasts: "3d", thresholds: ["ttr max <= 1s"] };
    const { thresholds } = runDrill({ ...describeServer({ kind: "site" }), experiment });
    expect(thresholds[0]!.value).toBe(5 * HOUR + DAY + 4 * HOUR);
  });

  it("is rebuilt outside a domain that is destroyed during its restart", () => {
    const measure = (failures: object): number => {
      const server = describeServer({ kind: "rack", hasOther: true, destroys: true });
      const backup = { ...server.backup, in: "other" };
      return evaluate({ ...server, mtbf: undefined, mttr: undefined, backup, node: { failures } }).unavailability.mean!;
    };
    const restarts = { application: { mtbf: "10h", detection: "1s", mttr: "1h", recovery: "in-place" } };
    // The restarts take one hour in eleven. Waiting for the rack in one case of eleven would add 22 hours a year.
    const added = (measure(restarts) - 1 / 11) * YEAR;
    expect(added).toBeGreaterThan(0.8 * REBUILD);
    expect(added).toBeLessThan(1.2 * REBUILD);
  });

  it("does not leave its region for a standby in the next zone", () => {
    const server = { ...describeServer({ kind: "region", prices: "cloud" }), recovery: { strategy: "pilot-light" } };
    const measure = (survive: string): number =>
      evaluateLongRun(JSON.stringify({ ...server, needs: { survive } })).unavailability.mean! * YEAR;
    expect(measure("zone")).toBeGreaterThan(0.9 * OUTAGE);
    expect(measure("region")).toBeLessThan(DAY);
  });

  it("never recovers faster than the domain without a place and a copy outside it", { tags: "deep" }, () => {
    const layouts = fc.record({
      kind: fc.constantFrom("region", "zone", "site", "room", "rack", "power"),
      prices: fc.constantFrom("cloud", "own-hardware"),
      destroys: fc.boolean(),
      lack: fc.constantFrom(
        { hasOther: false },
        { hasOther: false, copyIn: "off-site" },
        { hasOther: true, copyIn: "home" },
      ),
    });
    fc.assert(
      fc.property(layouts, ({ lack, ...layout }) => {
        // An outage that ends before it is detected is the only one that can be shorter.
        expect(measureOutage({ ...layout, ...lack })).toBeGreaterThan(0.999 * OUTAGE);
      }),
      { numRuns: 10 },
    );
  });
});

const REGION_OUTAGE = `
architecture: backup-and-restore
prices: cloud
sites: [{name: region-1, kind: region, nodes: 1, mtbf: 1y, mttr: {constant: 10d}}]
objectives: {rto: 9h}
`;

it("misses an RTO of hours in region outages of ten days", () => {
  expect(evaluateLongRun(REGION_OUTAGE).rto).toMatchObject({ verdict: "missed", kept: { high: expect.closeTo(0, 2) } });
});
