import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ARCHITECTURES } from "../../../src/architectures/registry.js";
import { withInvariantChecks } from "../../../src/cluster/invariants.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { formatDesignName } from "../../../src/results/namedRunResults.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { listInfrastructureItems } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { listEnvironmentOutages } from "../../../src/study/environment/environmentOutages.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { runDrill } from "../drill/siteLossHelpers.js";
import { assessLoss } from "./siteLossHelpers.js";

function build(document) {
  const built = buildDesignFromScenario(parseValidScenario(JSON.stringify(document)));
  if ("validationErrors" in built) throw new Error(JSON.stringify(built.validationErrors));
  return built;
}
const solve = (document) => evaluateLongRun(JSON.stringify(document), { method: "episodes" });
const listItems = (document) => {
  const { scenario, design } = build(document);
  return listInfrastructureItems(scenario, design);
};
const count = (document, prefix) =>
  sumBy(listItems(document), ({ name, quantity }) => (name.startsWith(prefix) ? quantity : 0));

const STANDBYS = ["pilot-light", "warm-standby", "hot-standby"];
const SURVIVE = { needs: { survive: "site" } };

/** A recovery of exactly two hours, and a return of ten minutes. */
const FIXED_RECOVERY = {
  detect: "0s",
  declare: "30min",
  steps: [{ name: "scaleUp", takes: "90min", success: "100%" }],
  failback: { after: "1d", takes: "10min" },
};
const FIXED = { environment: "none", failover: "0s", detection: "immediate" };
const withFailure = (failure) => ({ ...FIXED, node: { failures: { hardware: { mtbf: "20y", ...failure } } } });
const NOTATIONS = [
  ["a strategy", { architecture: "single", recovery: { ...FIXED_RECOVERY, strategy: "pilot-light" } }],
  ["an architecture", { architecture: "pilot-light", nodes: 2, recovery: FIXED_RECOVERY, ...SURVIVE }],
];

describe.each(NOTATIONS)("a standby that is written as %s", (_, design) => {
  test.each([0.5, 2, 36])("ends the outage of a dead server, unless its repair of %d hours ends first", (hours) => {
    const { perService } = solve({ ...design, ...withFailure({ mttr: { exponential: `${hours}h` } }) });
    const moves = Math.exp(-2 / hours);
    const expected = (hours * HOUR * (1 - moves) + moves * 10 * MINUTE) / (20 * YEAR);
    expect(perService.unavailability.mean / expected).toBeCloseTo(1, 1);
    expect(perService.unavailability.low).toBeLessThan(1.001 * expected);
    expect(perService.unavailability.high).toBeGreaterThan(0.999 * expected);
  });

  test("is not used for a reboot, even if it takes over by itself", () => {
    const recovery = { ...design.recovery, declare: "automatic", thirdSite: true, steps: [{ name: "redirect" }] };
    const result = solve({ ...design, ...withFailure({ mttr: { constant: "10min" }, crew: false }), recovery });
    expect((result.perService.unavailability.mean * 20 * YEAR) / MINUTE).toBeCloseTo(10, 1);
  });

  test("loses the lag of its replica, and so misses a tighter RPO", () => {
    const recovery = { ...design.recovery, lag: "1min" };
    const judge = (rpo) =>
      solve({ ...design, ...withFailure({ mttr: { constant: "2d" } }), recovery, objectives: { rpo } }).rpo;
    expect([judge("61s").verdict, judge("59s").verdict]).toEqual(["met", "missed"]);
  });

  test("takes over in a drill", () => {
    const faults = [{ at: "0s", kind: "shutdown", target: "primary" }];
    const experiment = { faults, lasts: "10s", trials: 5, thresholds: ["ttr max <= 1d"] };
    const { thresholds } = runDrill({ ...design, ...withFailure({ mttr: { constant: "2d" } }), experiment });
    expect(thresholds[0].value).toBeCloseTo(2 * HOUR, 0);
  });

  test("ends the outages of a rack that last longer than the recovery", () => {
    const { scenario } = build({ ...design, ...FIXED, environment: "datacenter" });
    const { duration } = listEnvironmentOutages(scenario).find(({ cause }) => cause === "rack");
    // A rack is out for 1 to 6 hours, uniformly, and its servers boot in 3 minutes.
    const shortest = 63 * MINUTE;
    const recovery = 2 * HOUR;
    const waits = (recovery - shortest) / (5 * HOUR);
    const expected = (waits * (shortest + recovery)) / 2 + (1 - waits) * (recovery + 10 * MINUTE);
    expect(duration.mean / expected).toBeCloseTo(1, 3);
  });
});

test.each([
  ["1h", false, 60],
  ["10h", false, 130],
  ["1h", true, 60],
  ["30d", true, 130],
])(
  "a described site that is out for %s (destroyed: %s) is left after two hours at most",
  (repair, destroys, minutes) => {
    const site = {
      name: "main",
      kind: "site",
      nodes: 1,
      mtbf: "10y",
      mttr: { constant: repair },
      restart: "0s",
      destroys,
    };
    const { sites } = build({ ...NOTATIONS[0][1], ...FIXED, sites: [site] }).scenario.spec;
    expect(sites[0].fails.repair.mean / MINUTE).toBeCloseTo(minutes, 6);
  },
);

describe("a restore at a prepared place", () => {
  const backup = { every: "6h", takes: "1h", restore: "5h" };
  const design = {
    architecture: "single",
    recovery: { ...FIXED_RECOVERY, strategy: "restore", place: "cloud" },
    backup,
  };

  test("replaces a dead server, and loses the age of the backup", () => {
    const { perService, rpo } = solve({
      ...design,
      ...withFailure({ mttr: { constant: "2d" } }),
      objectives: { rpo: "6h" },
    });
    expect((perService.unavailability.mean * 20 * YEAR) / MINUTE).toBeCloseTo(7 * 60 + 10, -1);
    expect(rpo).toMatchObject({ verdict: "missed", causes: { storage: { longest: 7 * HOUR } } });
  });

  test("is not started if the place has an older copy than the site, and then loses nothing", () => {
    const copies = { ...backup, in: "on-site", copy: { every: "7d", in: "recovery-place" } };
    const { design: waits } = build({ ...design, backup: copies, storage: { kind: "raid" } });
    expect(waits.recoveryPoint).toBe("shared");
  });

  test("is not used if the place is not prepared", () => {
    const recovery = { ...design.recovery, place: "new-hardware" };
    const { perService } = solve({ ...design, recovery, ...withFailure({ mttr: { constant: "2d" } }) });
    expect((perService.unavailability.mean * 20 * YEAR) / DAY).toBeCloseTo(2, 1);
  });
});

test("another zone does not end an outage of the region", () => {
  const findMeans = (more) => {
    const { scenario } = build({ architecture: "active-passive", prices: "cloud", ...more });
    return Object.fromEntries(listEnvironmentOutages(scenario).map(({ cause, duration }) => [cause, duration.mean]));
  };
  const [alone, inZone] = [{}, { recovery: { strategy: "hot-standby" }, needs: { survive: "zone" } }].map(findMeans);
  expect(inZone.zone).toBeLessThan(alone.zone / 2);
  expect([inZone.region, inZone.release]).toEqual([alone.region, alone.release]);
});

describe("the same servers, as an architecture and as a strategy", () => {
  const anyDesign = fc.record({
    strategy: fc.constantFrom(...STANDBYS),
    prices: fc.constantFrom("own-hardware", "cloud"),
    state: fc.constantFrom("stateful", "stateless"),
    decision: fc.constantFrom({}, { declare: "10min" }, { declare: "automatic", thirdSite: true }),
    size: fc.constantFrom("100GB", "20TB"),
  });
  const write = ({ strategy, decision, size, ...rest }) => {
    const common = { ...rest, needs: { survive: "site", data: { size } } };
    return [
      { ...common, architecture: strategy, nodes: 2, recovery: decision },
      { ...common, architecture: "single", recovery: { ...decision, strategy } },
    ];
  };

  test("have the same bill, loss of the site and outages of the environment", () => {
    const summarize = (document) => {
      const { spec: _, ...loss } = assessLoss(document);
      const outages = listEnvironmentOutages(build(document).scenario);
      return [loss, listItems(document), outages.map(({ cause, unavailability }) => [cause, unavailability])];
    };
    fc.assert(
      fc.property(anyDesign, (design) => {
        const [architecture, strategy] = write(design).map(summarize);
        expect(architecture).toEqual(strategy);
      }),
      { numRuns: 10 },
    );
  });

  test("have the same name and downtime", { tags: "deep" }, () => {
    fc.assert(
      fc.property(anyDesign, (design) => {
        const [architecture, strategy] = write(design).map(solve);
        expect([formatDesignName(architecture), architecture.understood]).toEqual([
          formatDesignName(strategy),
          strategy.understood,
        ]);
        const [a, b] = [architecture, strategy].map(({ perService }) => perService.unavailability);
        expect(Math.max(a.low, b.low)).toBeLessThanOrEqual(Math.min(a.high, b.high));
      }),
      { numRuns: 3 },
    );
  });

  test("have the same bill and loss of the site, with a pair in each place", () => {
    const pairs = { architecture: "hot-standby", nodes: 4, service: { spares: 3 }, ...SURVIVE };
    const pair = { architecture: "active-passive", recovery: { strategy: "hot-standby" }, ...SURVIVE };
    const [a, b] = [pairs, pair].map(assessLoss);
    expect([a.cost, a.recoveryTime, a.dataLoss]).toEqual([b.cost, b.recoveryTime, b.dataLoss]);
  });
});

describe("the bill", () => {
  test.each([
    ["on own hardware", {}, 1],
    ["with a spare on the shelf", { repairContract: "spare-on-shelf" }, 0],
    ["in a cloud", { prices: "cloud" }, 0],
  ])("of backup and restore has a spare server only if nothing else provides one: %s", (_, more, spares) => {
    expect(count({ architecture: "backup-and-restore", ...more }, "spareServer")).toBe(spares);
  });

  test("has ten staff hours for each server, and twenty for a cluster, whatever the architecture", () => {
    for (const { name, defaultNodes: nodes, strategy } of ARCHITECTURES.filter(({ secondSite }) => !secondSite)) {
      const forSites = strategy === "ha+dr" ? 60 + 20 : 0;
      const hours = count({ architecture: name, nodes, state: "stateless" }, "staffHour");
      expect([name, hours]).toEqual([name, 10 * nodes + (nodes > 1 ? 20 : 0) + forSites]);
    }
  });

  test("grows with each step of the ladder, and is never less than that of the primary site alone", () => {
    const anyCluster = fc.record({
      nodes: fc.integer({ min: 2, max: 30 }),
      prices: fc.constantFrom("own-hardware", "cloud"),
      state: fc.constantFrom("stateful", "stateless"),
    });
    fc.assert(
      fc.property(anyCluster, ({ nodes, ...rest }) => {
        const common = { ...rest, service: { need: nodes - 1 }, ...SURVIVE };
        const local = { ...common, architecture: "active-active", nodes };
        const ladders = [
          STANDBYS.map((strategy) => ({ ...local, recovery: { strategy } })),
          STANDBYS.map((architecture) => ({ ...common, architecture, nodes: 2 * nodes })),
        ];
        for (const ladder of ladders) {
          const costs = [local, ...ladder].map((document) => assessLoss(document).cost);
          expect(costs).toEqual(costs.toSorted((a, b) => a - b));
        }
      }),
      { numRuns: 4 },
    );
  });
});

test("a place of recovery keeps the invariants of the cluster", { tags: "deep" }, () => {
  const anyDocument = fc.record({
    design: fc.constantFrom(
      { architecture: "single" },
      { architecture: "single", storage: { kind: "raid" } },
      {
        architecture: "single",
        sites: [{ name: "rack", kind: "rack", nodes: 1, mtbf: "1d", mttr: { constant: "3h" } }],
      },
      { architecture: "single", maintenance: [{ kind: "patching", every: "2d" }] },
      { architecture: "backup-and-restore" },
      { architecture: "active-active", nodes: 3, state: "stateless", service: { need: 3 } },
    ),
    strategy: fc.constantFrom("restore", ...STANDBYS),
    detection: fc.constantFrom("1s", "5h"),
  });
  fc.assert(
    fc.property(anyDocument, ({ design, strategy, detection }) => {
      const failures = { hardware: { mtbf: "12h", mttr: { exponential: "3h" } }, os: { mtbf: "12h" }, application: {} };
      const recovery = { strategy, place: "cloud", failback: { after: { exponential: "6h" } } };
      const { model } = build({ ...design, detection, node: { failures }, recovery }).design;
      const simulation = new StepwiseSimulation(withInvariantChecks(model), deriveRngKeyFromSeed("standby"));
      simulation.reset(0);
      for (let step = 0; step < 1500; step++) simulation.step();
      expect(simulation.now).toBeGreaterThan(10 * DAY);
    }),
    { numRuns: 10 },
  );
});
