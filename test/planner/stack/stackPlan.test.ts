// @module-tag deep
import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { check, planStack, stack } from "../../../src/index.js";
import { stackPlanResultSchema } from "../../../src/results/stackPlanResultSchema.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";

const HOURS = 8766;
const readDecision = (name: string) =>
  readFileSync(new URL(`../../../scenarios/decisions/${name}.yaml`, import.meta.url), "utf8");
const SHOP = readDecision("application-budget-25k");
const available = (down: number) => `${100 - 100 * down}%`;
const listChosen = (scenario: string | object, overrides = {}) =>
  planStack(scenario, overrides).recommendation?.changes.toSorted();

describe("a plan for a stack", () => {
  const service = fc.record({
    down: fc.integer({ min: 1, max: 300 }).map((n) => n * 1e-5),
    upgrades: fc.array(
      fc.record({ price: fc.integer({ min: 1, max: 20 }), kind: fc.constantFrom(0.1, 0.5, "second") }),
      { maxLength: 2 },
    ),
  });

  it("chooses the set that brute force over a closed form chooses", () => {
    fc.assert(
      fc.property(
        fc.array(service, { minLength: 2, maxLength: 3 }),
        fc.integer({ min: 3, max: 40 }),
        (services, budget) => {
          const upgrades = services.flatMap((entry, s) =>
            entry.upgrades.map((upgrade, i) => ({ ...upgrade, s, name: `s${s} option ${i}` })),
          );
          const totalCost = (set: typeof upgrades) => {
            const up = services.reduce((product, { down }, s) => {
              const own = set.filter((upgrade) => upgrade.s === s);
              return product * (1 - own.reduce((u, { kind }) => u * (kind === "second" ? 0.02 : kind), down));
            }, 1);
            const price = 1000 * set.reduce((sum, upgrade) => sum + upgrade.price, 0);
            const improved = set.filter(({ kind }) => kind !== "second").map(({ s }) => s);
            const isValid = new Set(improved).size === improved.length && price <= 1000 * budget;
            return isValid ? price + (1 - up) * HOURS * 2000 : Number.POSITIVE_INFINITY;
          };
          const sets = upgrades.reduce((all, upgrade) => all.flatMap((set) => [set, [...set, upgrade]]), [
            [],
          ] as (typeof upgrades)[]);
          const { recommendation } = planStack({
            stack: {
              services: Object.fromEntries(services.map(({ down }, s) => [`s${s}`, { availability: available(down) }])),
            },
            downtimeCost: "$2000/h",
            needs: {
              budget: `$${budget}k/y`,
              upgrades: upgrades.map(({ name, price, kind, s }) => ({
                name,
                price: `$${price}k/y`,
                ...(kind === "second"
                  ? { add: { [name]: { availability: "98%" } }, fallback: { for: `s${s}`, to: name } }
                  : { change: { [`s${s}`]: { availability: available(services[s].down * kind) } } }),
              })),
            },
          });
          expect(recommendation!.totalCost / Math.min(...sets.map(totalCost))).toBeCloseTo(1, 8);
        },
      ),
      { numRuns: 6 },
    );
  });

  const { downtimeCost: _, ...unpriced } = parse(SHOP);

  it("removes the most downtime if it has only a budget", () => {
    const plan = planStack(unpriced, { "needs.budget": "$14k/y" });
    expect([plan.minimizes, plan.recommendation?.changes]).toEqual(["downtime", ["second payment provider"]]);
  });

  it("buys the cheapest set that meets a target", () => {
    // 99.85% allows 13.1 h of today's 21.9 h. The standby and the queue remove 9.6 h for $16k, and nothing cheaper is enough.
    expect(listChosen(unpriced, { "objectives.availability": "99.85%" })).toEqual([
      "database standby",
      "replicated queue",
    ]);
  });

  it("names the budget that a target needs", () => {
    const plan = planStack(unpriced, { "objectives.availability": "99.95%" });
    expect(plan.recommendation).toBeNull();
    expect(plan.alternatives.find(({ is }) => is.includes("cheapestWithoutBudget"))?.extraCost).toBeCloseTo(29_000, 5);
  });

  it("meets the target of one service without improving the others", () => {
    const services = {
      erp: { availability: "99.9%", objectives: { availability: "99.99%" } },
      wiki: { availability: "99%" },
    };
    const upgrades = ["erp", "wiki"].map((name) => ({
      name,
      price: "$1k/y",
      add: { [`${name} copy`]: { availability: "99%" } },
      fallback: { for: name, to: `${name} copy` },
    }));
    expect(listChosen({ stack: { services }, needs: { upgrades } })).toEqual(["erp"]);
  });

  it("matches its schema", () => {
    expect(stackPlanResultSchema.safeParse(JSON.parse(JSON.stringify(planStack(SHOP)))).error).toBeUndefined();
  });
});

describe("an upgrade", () => {
  const services = {
    web: { availability: "99.99%", dependsOn: ["db", "etcd"] },
    db: { architecture: "single", mtbf: "1000h", mttr: { exponential: "10h" }, in: { a: 1 } },
    etcd: { availability: "99.9%" },
  };
  const sites = [{ name: "a", mtbf: "5y", mttr: { exponential: "5h" } }];
  const withUpgrades = (...upgrades: object[]) => ({
    stack: { sites, services },
    scope: "cluster",
    downtimeCost: "$1M/h",
    needs: { constraints: { keep: "all" }, upgrades: upgrades.map((upgrade, i) => ({ name: `u${i}`, ...upgrade })) },
  });
  const getPlanned = (...upgrades: object[]) => planStack(withUpgrades(...upgrades)).recommendation!;

  it("combines with one that changes another key of the same service", () => {
    const planned = getPlanned(
      { price: "$1/y", change: { db: { mtbf: "2000h" } } },
      { price: "$1/y", change: { db: { mttr: { exponential: "5h" } } } },
    );
    expect(planned.changes).toEqual(["u0", "u1"]);
    expect(planned.services.db.downtimePerYear / (HOURS * 3600 * (5 / 2005 + 5 / (5 * HOURS)))).toBeCloseTo(1, 1);
  });

  it("excludes one that changes the same key", () => {
    expect(
      getPlanned(...["2000h", "4000h"].map((mtbf) => ({ price: "$1/y", change: { db: { mtbf } } }))).changes,
    ).toEqual(["u1"]);
  });

  it("without a price costs what it adds to the infrastructure, and its purchases add up to that", () => {
    const planned = getPlanned({ change: { db: { architecture: "active-passive", nodes: 2 } } });
    const cost = (scenario: object) => stack(scenario, {}, { method: "exact" }).cost.infrastructure;
    expect(planned.extraCost).toBeCloseTo(cost(planned.scenario) - cost({ stack: { sites, services } }), 6);
    expect(planned.purchases.reduce((sum, { costPerYear }) => sum + costPerYear, 0)).toBeCloseTo(planned.extraCost, 6);
    expect(planned.purchases).toContainEqual(expect.objectContaining({ for: "db", item: "server", quantity: 1 }));
  });

  it("that would be free only because nothing prices it gets a warning", () => {
    const { warnings } = planStack(withUpgrades({ change: { etcd: { availability: "99.99%" } } }));
    expect(warnings.map(({ code }) => code)).toEqual(["upgrade-without-price"]);
  });

  it("that replaces a cluster leaves it in its site", () => {
    const { scenario } = getPlanned({ price: "$1/y", replace: { db: { architecture: "active-passive", nodes: 2 } } });
    expect(scenario).toMatchObject({ stack: { services: { db: { in: ["a"] } } } });
  });

  it("can remove a service and empty a site, and still gives a scenario that runs", () => {
    const { scenario, availability } = getPlanned({
      price: "$1/y",
      replace: { db: { availability: "99.95%" } },
      remove: ["etcd"],
    });
    expect(availability).toBeCloseTo(0.9999 * 0.9995, 12);
    expect(stack(scenario, {}, { method: "exact" }).availability.mean).toBeCloseTo(availability, 12);
  });

  it.each([
    [{ change: { bd: { nodes: 2 } } }, "needs.upgrades[0].change.bd", /db/],
    [{ change: { db: { architecture: "quorom" } } }, "needs.upgrades[0].change.db.architecture", /quorum/],
    [{ add: { other: { availability: "99%" } } }, "needs.upgrades[0].add.other", /nothing depends on it/],
    [{ add: { db: { availability: "99%" } } }, "needs.upgrades[0].add.db", /already a service/],
    [{ change: { db: { dependsOn: ["web"] } } }, "needs.upgrades[0].name", /cycle/],
    [{ price: "€5/y", remove: ["etcd"] }, "needs.upgrades[0].price", /EUR/],
    [{ price: "$5/y" }, "needs.upgrades[0]", /no effect/],
  ])("%j is an error at %s", (upgrade, path, text) => {
    const [problem, ...others] = check(withUpgrades(upgrade));
    expect([problem.path, others]).toEqual([path, []]);
    expect(`${problem.message} ${problem.suggestion}`).toMatch(text);
  });

  it("is an error for a single cluster, as the keys for a single cluster are in a stack", () => {
    expect(check({ needs: { upgrades: [{ name: "x", remove: ["y"] }] } })[0].message).toMatch(/only to a stack/);
    expect(check({ stack: { sites, services }, needs: { today: { architecture: "single" } } })[0].message).toMatch(
      /only to a single cluster/,
    );
  });
});

describe("hasim plan on a stack", () => {
  const files = { "shop.yaml": SHOP };
  const unwrap = (text: string) => text.replaceAll(/\s+/g, " ");

  it("writes a scenario for which run gives the planned downtime, and compares with a saved plan", async () => {
    const folder = createTempFolder();
    const planned = await runHasim(
      ["plan", "shop.yaml", "--out", "best.yaml", "--save", "plan.json", "--json"],
      files,
      folder,
    );
    const solved = await runHasim(["solve", "best.yaml", "--json"], {}, folder);
    expect(JSON.parse(solved.stdout).downtimePerYear.mean).toBeCloseTo(
      JSON.parse(planned.stdout).recommendation.downtimePerYear,
      6,
    );
    const { stdout } = await runHasim(["plan", "shop.yaml", "--budget", "$20k/y", "--diff", "plan.json"], {}, folder);
    expect(unwrap(stdout)).toContain('replace "database standby" with "replicated queue"');
    expect((await runHasim(["plan", "--rto", "1h", "--diff", "plan.json"], {}, folder)).stderr).toContain(
      "holds a plan for a stack",
    );
  });
});
