import { describe, expect, it } from "vitest";
import type { Estimate } from "../../../src/results/runResult.js";
import { sampleCases } from "../../sampling.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";
import { evaluate, expectCovered, MONTE_CARLO } from "../repair/helpers.js";

const YEAR = 8766;
const HOUR = 3600;

const hoursAYear = ({ mean }: Estimate): number => mean! / HOUR;

/** Servers that fail as specified, and are patched every 100 h for an hour. */
const patched = (design: string, hardware = "mtbf: {exponential: 1000000000y}", work = "") => `architecture: ${design}
node: {failures: {hardware: {${hardware}, mttr: {exponential: 10h}}}}
detection: immediate
failover: immediate
coverage: 100%
crews: unlimited
maintenance: [{kind: patching, every: {exponential: 100h}, takes: {exponential: 1h}${work}}]
`;

describe("planned maintenance", () => {
  it("is an outage on a single server, and planned and unplanned downtime add up to the total", () => {
    const text = patched("single", "mtbf: {exponential: 1000h}");
    const { downtimePerYear, planned, unplanned, downtimeByPhase, downtimeByOrigin } = evaluate(text);
    // Relative to uptime: 1 h of work per 100 h and 10 h of repair per 1000 h. In one repair of eleven the work becomes
    // due and follows at once.
    const work = 0.01 + 0.001 / 11;
    const repair = 0.01;
    expect(hoursAYear(planned)).toBeCloseTo((YEAR * work) / (1 + work + repair), 6);
    expect(hoursAYear(unplanned)).toBeCloseTo((YEAR * repair) / (1 + work + repair), 6);
    expect(downtimePerYear.mean).toBeCloseTo(planned.mean! + unplanned.mean!, 4);
    expect(downtimeByPhase.planned!.mean).toBeCloseTo(planned.mean!, 4);
    expect(downtimeByOrigin.patching!.mean).toBeCloseTo(planned.mean!, 4);
    expectCovered(evaluate(text, MONTE_CARLO).planned, planned.mean!);
    expectCovered(evaluate(text, MONTE_CARLO).unplanned, unplanned.mean!);
  });

  it("causes no outage if it is rolling and the other nodes carry the service", () => {
    for (const design of ["active-active\nnodes: 2\nservice: {need: 1}", "active-passive\nnodes: 2"]) {
      const { downtimePerYear, planned, figures } = evaluate(patched(design));
      expect(hoursAYear(planned)).toBeLessThan(1e-9);
      expect(hoursAYear(downtimePerYear)).toBeLessThan(1e-6);
      // After every 100 h, one of the two nodes is down for 2 h, an hour each.
      const away = 2 / 102;
      expect(figures.nodesUp!.mean).toBeCloseTo(2 - away, 7);
    }
  });

  it("moves the service once per round, in the specified time or by live migration", { tags: "deep" }, () => {
    const moved = (how: string) => evaluate(patched("active-passive\nnodes: 2", undefined, `, moves: ${how}`));
    // The standby goes first, and then the service moves to it.
    expect(hoursAYear(moved("{exponential: 6min}").planned)).toBeCloseTo((YEAR / 102) * 0.1, 2);
    expect(hoursAYear(moved("immediate").downtimePerYear)).toBeLessThan(1e-6);
    const machines = (how: string) =>
      evaluate(`architecture: orchestrated
nodes: 3
pods: {count: 2, perNode: 2, are: services}
node: {failures: {hardware: {mtbf: {exponential: 1000000000y}}}}
platform: {name: vsphere}
maintenance: [{kind: patching, every: {exponential: 100h}, takes: {exponential: 1h}${how}}]`);
    expect(machines("").planned.mean).toBe(0);
    // Each of the two machines must leave a host at least once per round, and moves at most once per host.
    const planned = hoursAYear(machines(", moves: {exponential: 6min}").planned);
    expect(planned).toBeGreaterThan((YEAR / 103) * 0.1);
    expect(planned).toBeLessThan((YEAR / 103) * 0.1 * 2 * 3);
  });

  it("gotcha 12: a failure while another node is in maintenance is an unplanned outage that the work made possible", () => {
    // Failures are so rare that only the shortest paths to an outage count: the rate times the time that both nodes
    // stay down.
    const text = patched("active-active\nnodes: 2\nservice: {need: 1}", "mtbf: {exponential: 1000000h}");
    const { downtimePerYear, planned, downtimeByOrigin } = evaluate(text);
    const away = 2 / 102;
    const inWork = (away * 1e-6) / (1 / 1 + 1 / 10);
    const twoFailures = 2e-6 * 10 * (1 - away) * 1e-6 * 5;
    expect(hoursAYear(downtimePerYear) / (YEAR * (inWork + twoFailures))).toBeCloseTo(1, 4);
    expect(planned.mean).toBe(0);
    // Each of the two nodes that are down gets half of the downtime.
    expect(hoursAYear(downtimeByOrigin.patching!) / ((YEAR * inWork) / 2)).toBeCloseTo(1, 4);
  });

  it.each(
    sampleCases(3, [
      ["active-passive", 2, 1],
      ["n+1", 6, 5],
      ["n+m\nservice: {spares: 2}", 6, 4],
    ]),
  )("moves each service of %s once per round, because standbys go first", { tags: "deep" }, (design, nodes, moves) => {
    const text = `${patched(design)}nodes: ${nodes}\n`
      .replace("failover: immediate", "failover: 30s")
      .replace("every: {exponential: 100h}, takes: {exponential: 1h}", "every: 30d, takes: 30min");
    // A round takes half an hour per node, and the next begins 30 days later.
    const rounds = YEAR / (720 + nodes / 2);
    const seen = evaluate(text, MONTE_CARLO);
    expectCovered(seen.outagesPerYear, moves * rounds);
    expectCovered(seen.planned, moves * rounds * 30);
    expect(seen.planned.mean! / (moves * rounds * 30)).toBeCloseTo(1, 2);
    // The exact solver uses the same means, but in one case of sixty the work on a node ends before the takeover from
    // it.
    expect(evaluate(text).planned.mean! / (moves * rounds * 30)).toBeCloseTo(1, 3);
    expect(Math.abs(evaluate(text).outagesPerYear.mean! / (moves * rounds) - 1)).toBeLessThan(1 / 60);
  });

  it.each([
    // Four nodes, two at a time: three are done at double speed and the last one alone.
    [4, 2, 3 / 2 + 1],
    // Two must serve, so only one of three may go down, whatever `atOnce` allows.
    [3, 3, 3],
  ])("takes down %i nodes, %i at once, as long as enough of them serve", { tags: "deep" }, (nodes, atOnce, round) => {
    const text = patched(`active-active\nnodes: ${nodes}\nservice: {need: 2}`, undefined, `, atOnce: ${atOnce}`);
    const exact = evaluate(text);
    expect(exact.figures.nodesUp!.mean).toBeCloseTo(nodes - nodes / (100 + round), 6);
    expect(hoursAYear(exact.downtimePerYear)).toBeLessThan(1e-6);
    expectCovered(evaluate(text, MONTE_CARLO).figures.nodesUp!, exact.figures.nodesUp!.mean!);
  });

  it("keeps enough spares for services to move to, and enough room for pods", { tags: "deep" }, () => {
    const moves = (design: string, atOnce: number) =>
      evaluate(
        patched(design, undefined, `, atOnce: ${atOnce}`).replace(
          "failover: immediate",
          "failover: {exponential: 30s}",
        ),
      );
    // Each of four services moves once per round regardless of `atOnce`; only the round gets shorter.
    const slow = moves("n+m\nnodes: 6\nservice: {spares: 2}", 1).outagesPerYear;
    const fast = moves("n+m\nnodes: 6\nservice: {spares: 2}", 2).outagesPerYear;
    expect(fast.mean! / slow.mean!).toBeGreaterThan(1);
    expect(fast.mean! / slow.mean!).toBeLessThan(106 / 103);
    const full = moves("orchestrated\nnodes: 3\npods: {count: 4, perNode: 2, need: 2}", 3);
    expect(full.figures.nodesUp!.mean).toBeCloseTo(3 - 3 / 103, 6);
  });

  it("counts an outage for each service, even if one begins as another ends", { tags: "deep" }, () => {
    const text = patched("n+1\nnodes: 3").replace("failover: immediate", "failover: {exponential: 2h}");
    // A round is 100 h, the spare, one active node until both its work and its takeover are done, and the last node.
    const untilBoth = 1 + 2 - 1 / (1 / 1 + 1 / 2);
    // Occasionally the next round is due before the last service is taken over, and waits for that.
    const waits = (2 / 3) * (2 / 102) * 2;
    const rounds = YEAR / (100 + waits + 1 + untilBoth + 1);
    expect(evaluate(text).perService.outagesPerYear.mean! / rounds).toBeCloseTo(1, 6);
    expectCovered(evaluate(text, MONTE_CARLO).perService.outagesPerYear, rounds);
  });

  it("is no more frequent under rare-event simulation, since replications do not all start with a round", {
    tags: "deep",
  }, () => {
    const text = `${patched("active-passive\nnodes: 2", "mtbf: {exponential: 100h}")}`
      .replace("mttr: {exponential: 10h}", "mttr: 1min")
      .replace("failover: immediate", "failover: 30s")
      .replace("every: {exponential: 100h}, takes: {exponential: 1h}", "every: 30d, takes: 30min");
    const seen = evaluate(text, { ...MONTE_CARLO, method: "accelerated" });
    expect(seen.solver).toBe("rare-event");
    expectCovered(seen.planned, (YEAR / 721) * 30);
  });

  it("is no longer due on a replaced machine, and continues on the others", { tags: "deep" }, () => {
    // Each launch brings a new node, and the rounds continue on the others.
    const text = `${patched("active-active\nnodes: 3\nservice: {need: 1}", "mtbf: {exponential: 300h}")}autoscaling: {launch: {exponential: 1h}, capacityError: 0%}\n`;
    const exact = evaluate(text);
    expectCovered(evaluate(text, MONTE_CARLO).figures.nodesUp!, exact.figures.nodesUp!.mean!);
    // In each 100 h plus a round, every node is down for at most an hour. Each also fails once in 300 h of uptime.
    expect(3 - exact.figures.nodesUp!.mean!).toBeLessThan(3 / 103 + 3 / 301);
    expect(3 - exact.figures.nodesUp!.mean!).toBeGreaterThan(0.95 * (3 / 103 + 3 / 301));
  });

  it("moves pods a few at a time under a disruption budget, and never starts if the budget allows none", {
    tags: "deep",
  }, () => {
    const pods = (budget: string) =>
      patched(`orchestrated\nnodes: 2\npods: {count: 2, perNode: 2, need: 1${budget}}`).replace(
        "failover: immediate",
        "failover: {exponential: 1h}",
      );
    // Without a budget, both pods are down for an hour whenever the node that holds them is patched.
    expect(hoursAYear(evaluate(pods("")).planned)).toBeGreaterThan(10);
    expect(hoursAYear(evaluate(pods(", minAvailable: 1")).downtimePerYear)).toBeLessThan(1e-6);
    expect(evaluate(pods(", minAvailable: 1"), MONTE_CARLO).downtimePerYear.mean).toBeNull();
    const blocked = evaluate(pods(", minAvailable: 2"));
    expect(blocked.figures.nodesUp!.mean).toBeCloseTo(2, 9);
    expect(blocked.warnings.map(({ code }) => code)).toContain("budget-blocks-work");
    expect(evaluate(patched("single")).warnings.map(({ code }) => code)).not.toContain("budget-blocks-work");
  });

  it("costs one switchover when the service must move, which succeeds because it is supervised", () => {
    const text = patched("active-passive\nnodes: 2").replace("failover: immediate", "failover: {exponential: 1min}");
    const { planned, unplanned, outagesPerYear } = evaluate(text.replace("100%", "50%"));
    expect(hoursAYear(planned) / outagesPerYear.mean!).toBeCloseTo(1 / 60, 6);
    expect(unplanned.mean).toBeLessThan(1e-3);
  });

  it("reports that failed moves are not modeled, and finds spares with latent failures", () => {
    const fails = 1e-7;
    const repair = 10;
    const pair = `${patched("active-passive\nnodes: 2", "mtbf: {exponential: 10000000h}")}standby: {factor: 1, latent: 100%, test: 1000000y}\n`;
    // A failed spare is found by the next round or by the takeover that needs it; then both nodes are in repair.
    const unseen = fails / (1 / 100 + fails);
    const inRepair = 2 * fails * repair;
    const { unplanned, notModelled } = evaluate(pair.replace("takes: {exponential: 1h}", "takes: immediate"));
    expect(hoursAYear(unplanned) / (YEAR * fails * (unseen + inRepair) * (repair / 2))).toBeCloseTo(1, 4);
    expect(notModelled.join()).toContain("failed planned switchovers");
    expect(evaluate(patched("single")).notModelled.join()).not.toContain("planned switchovers");
  });

  it("does not violate the RTO", () => {
    const objective = "objectives: {rto: 1min}\n";
    expect(evaluate(patched("single") + objective, MONTE_CARLO).rto!.violationsPerYear.high).toBeLessThan(0.1);
    expect(
      evaluate(patched("single", undefined, ", rolling: false") + objective, MONTE_CARLO).rto!.violationsPerYear.high,
    ).toBeLessThan(0.1);
    // Each failure does violate it, once per 1000 h of uptime.
    const { rto, outagesPerYear } = evaluate(patched("single", "mtbf: {exponential: 1000h}") + objective, MONTE_CARLO);
    expectCovered(rto!.violationsPerYear, (YEAR / 1020.1) * Math.exp(-1 / 600));
    expect(outagesPerYear.low).toBeGreaterThan(80);
  });

  it("counts as unplanned once it overruns its window", () => {
    const { planned, unplanned } = evaluate(patched("single", undefined, ", window: {exponential: 2h}"));
    // The part of a mean hour that comes before an independent 2 h clock: 1/(1/1 + 1/2).
    expect(hoursAYear(planned)).toBeCloseTo((YEAR * 0.01 * (2 / 3)) / 1.01, 5);
    expect(hoursAYear(unplanned)).toBeCloseTo((YEAR * 0.01 * (1 / 3)) / 1.01, 5);
  });

  it("still gives a result if it never ends", () => {
    const text = "architecture: single\nmaintenance: [{kind: patching, every: 30d, takes: 1e15y}]\n";
    expect(evaluate(text, { ...MONTE_CARLO, maxEvents: 1000 }).unavailability.mean).toBeCloseTo(1, 9);
  });

  it("stops every design if all nodes are taken down at once", { tags: "deep" }, () => {
    for (const design of ["single", "active-active\nnodes: 3", "n+1\nnodes: 3", "quorum\nnodes: 3"]) {
      const { planned, unplanned } = evaluate(patched(design, undefined, ", rolling: false"));
      expect(hoursAYear(planned)).toBeCloseTo((YEAR * 0.01) / 1.01, 5);
      expect(unplanned.mean).toBeLessThan(1e-2);
    }
  });

  it("is reported as not modeled by default, and invalid settings are rejected", () => {
    const left = "planned maintenance, such as patching and upgrades";
    expect(evaluate("architecture: single").notModelled).toContain(left);
    expect(evaluate(patched("single")).notModelled).not.toContain(left);
    const found = (work: string) => listScenarioProblems(`architecture: single\nmaintenance: [${work}]`).join("\n");
    expect(found("{kind: patchin}")).toMatch(/maintenance\[0\]\.kind.*patching/);
    expect(found("{kind: patching, every: 0s}")).toContain("must be greater than zero");
    expect(found("{kind: patching}, {kind: patching}")).toContain("is listed twice");
    expect(found("{kind: standstill, window: 1h}")).toContain("stops all nodes at once");
    expect(found("{kind: replacement, replaces: [fan]}")).toContain("unknown failure mode");
  });
});

describe("maintenance of a pair that needs both nodes from 07:00 to 20:00", () => {
  const hours = Array.from({ length: 24 }, (_, hour) => (hour >= 7 && hour < 20 ? "100%" : "10%"));
  const pair = (work: string) =>
    patched("active-active\nnodes: 2\nservice: {demand: 160/s, capacityPerNode: 100/s, minimum: 90%}")
      .replace("every: {exponential: 100h}, takes: {exponential: 1h}", `every: 30d, ${work}`)
      .concat(`pattern: {hours: [${hours}]}\n`);

  it("is an outage in busy hours, and none in quiet hours unless it outlasts them", { tags: "deep" }, () => {
    const yearly = (hours: number) => (2 * YEAR) / (720 + 2 * hours);
    expectCovered(evaluate(pair("takes: 30min"), MONTE_CARLO).planned, yearly(0.5) * 0.5 * (13 / 24) * HOUR);
    expect(evaluate(pair("takes: 30min, quiet: true"), MONTE_CARLO).planned.mean).toBeNull();
    const long = evaluate(pair("takes: 15h, quiet: true"), MONTE_CARLO);
    // Work starts at 20:00, and at 07:00 it becomes a four-hour outage, for each node in turn.
    expectCovered(long.planned, yearly(15) * 4 * HOUR);
    expectCovered(long.outagesPerYear, yearly(15));
  });

  it("needs an hourly pattern for quiet hours, and warns that a Markov chain does not keep them", {
    tags: "deep",
  }, () => {
    const found = (text: string) => listScenarioProblems(text).join("\n");
    expect(found("architecture: single\nmaintenance: [{kind: patching, quiet: true}]")).toMatch(/quiet.*pattern/);
    expect(found(pair("rolling: false, quiet: true"))).toContain("stops all nodes at once");
    expect(evaluate(pair("quiet: true")).warnings.map(({ code }) => code)).toContain("hours-solved-as-random");
  });
});

describe("age replacement", () => {
  const replaced = (life: string, every: string) => `architecture: single
node: {failures: {disk: {mtbf: ${life}, mttr: {exponential: 10h}}}}
detection: immediate
failover: immediate
coverage: 100%
maintenance: [{kind: replacement, every: ${every}, takes: {exponential: 1h}, replaces: [disk]}]
`;

  it("has the downtime that renewal theory gives: (1 h · R(T) + 10 h · (1 − R(T))) / ∫R", () => {
    // Weibull with shape 3 and a mean of 1000 h, replaced at 500 h; Γ(4/3) = 0.8929795115692493.
    const scale = 1000 / 0.8929795115692493;
    const survives = (age: number) => Math.exp(-((age / scale) ** 3));
    const steps = 10_000;
    let up = 0;
    for (let i = 0; i < steps; i++) up += (survives((500 * (i + 0.5)) / steps) * 500) / steps;
    const planned = survives(500);
    const unplanned = 10 * (1 - survives(500));
    const cycle = up + planned + unplanned;
    const seen = evaluate(replaced("{weibull: {mean: 1000h, shape: 3}}", "500h"), MONTE_CARLO);
    expectCovered(seen.planned, (planned / cycle) * YEAR * HOUR);
    expectCovered(seen.unplanned, (unplanned / cycle) * YEAR * HOUR);
    // The benefit: without replacement the disk fails once in 1010 h.
    expect(seen.unavailability.high).toBeLessThan(10 / 1010);
  });

  it("does not help a component that does not age", () => {
    const { planned, unplanned } = evaluate(replaced("{exponential: 1000h}", "{exponential: 500h}"));
    expect(hoursAYear(planned)).toBeCloseTo((YEAR * (1 / 500)) / (1 + 1 / 500 + 10 / 1000), 6);
    expect(hoursAYear(unplanned)).toBeCloseTo((YEAR * (10 / 1000)) / (1 + 1 / 500 + 10 / 1000), 6);
  });
});

describe("a redundant component that can be replaced only while its node is down", () => {
  const fails = 1 / 1000;
  const comes = 1 / 20;
  const goesIn = 1;
  const repaired = 1 / 10;
  const doubled = (design: string, takeover = "immediate") => `architecture: ${design}
node:
  failures:
    disk:
      mtbf: {exponential: 1000h}
      mttr: {exponential: 10h}
      parts: {count: 2, need: 1, swap: {exponential: 20h}, nodeDown: {exponential: 1h}}
detection: immediate
failover: ${takeover}
coverage: 100%
crews: unlimited
`;

  it("is a planned outage of a single server once the part arrives, and a failure if the other one fails first", () => {
    // Relative to the time with both disks: the time with one, the time to install the new one, and the time after the
    // second has failed.
    const one = (2 * fails) / (fails + comes);
    const planned = (one * comes) / goesIn;
    const unplanned = (one * fails) / repaired;
    const whole = 1 + one + planned + unplanned;
    const exact = evaluate(doubled("single"));
    expect(hoursAYear(exact.planned)).toBeCloseTo((YEAR * planned) / whole, 6);
    expect(hoursAYear(exact.unplanned)).toBeCloseTo((YEAR * unplanned) / whole, 6);
    expect(exact.downtimeByOrigin["replacement of disk"]!.mean).toBeCloseTo(exact.planned.mean!, 4);
    const seen = evaluate(doubled("single"), MONTE_CARLO);
    expectCovered(seen.planned, exact.planned.mean!);
    expectCovered(seen.unplanned, exact.unplanned.mean!);
  });

  it("moves a pair's service if it hits the active node, and waits while the other node is down", {
    tags: "deep",
  }, () => {
    const rare = (text: string) => text.replaceAll("1000h", "100000h");
    // Only the active node's two disks count; everything else is negligible.
    const moves = (YEAR * 2) / 100_000;
    const exact = evaluate(rare(doubled("active-passive\nnodes: 2", "{exponential: 1min}")));
    expect(exact.outagesPerYear.mean! / moves).toBeCloseTo(1, 2);
    expect(exact.planned.mean! / (moves * 60)).toBeCloseTo(1, 2);
    expectCovered(
      evaluate(rare(doubled("active-passive\nnodes: 2", "{exponential: 1min}")), MONTE_CARLO).planned,
      moves * 60,
    );
    // If one of two nodes is enough there is no outage, because both are never taken down together.
    expect(evaluate(doubled("active-active\nnodes: 2\nservice: {need: 1}")).planned.mean).toBeLessThan(1e-6);
  });

  it("leaves working components alone, so each disk is replaced after its own lifetime", () => {
    const text = doubled("single")
      .replace("{exponential: 1000h}", "{weibull: {mean: 1000h, shape: 3}}")
      .replace("{exponential: 20h}", "1min")
      .replace("{exponential: 1h}", "1min");
    // If both were renewed each time, the interval would be the shorter of two lifetimes, 1000 h / 2^(1/3), rather than
    // half of one.
    expectCovered(evaluate(text, MONTE_CARLO).outagesPerYear, (2 * YEAR) / (1000 + 3 / 60));
  });

  it("is rejected if every component is needed", () => {
    const found = listScenarioProblems(
      "architecture: single\nnode: {failures: {hardware: {parts: {count: 2, need: 2, nodeDown: 1h}}}}",
    );
    expect(found.join("\n")).toMatch(/parts\.nodeDown.*requires a redundant part/);
  });
});
