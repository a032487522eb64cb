import { expect, it } from "vitest";
import { hasDelay } from "../../../src/cluster/stack/incrementalHealthPropagation.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildWholeStackModel } from "../../../src/study/stack/clusterDesignsAndDomains.js";
import { parseStackQuery } from "./parseStack.js";

/** Failovers, recovery times, a cascade and nested sites, all failing so often that they overlap in every way. */
const TANGLE = `stack:
  sites:
    - {name: east, kind: region, mtbf: 90h, mttr: 3h, inside: [{name: a, mtbf: 40h, mttr: 2h}, {name: b, mtbf: 40h, mttr: 2h}]}
    - {name: west, kind: region, mtbf: 90h, mttr: 3h}
  services:
    front: {dependsOn: [{anyOf: [x, y], need: 2, failover: 30min, failoverSuccess: 80%}], recoveryTime: 10min}
    x: {availability: 90%, outage: 1h, count: 2, in: [a, b], dependsOn: [db], recoveryTime: 1h}
    y: {availability: 90%, outage: 1h, count: 2, in: [west], dependsOn: [{name: db, hard: false, takesDown: 50%, recoveryTime: 2h}]}
    db: {dependsOn: [{anyOf: [primary, replica], failover: {exponential: 20min}}]}
    primary: {architecture: single, in: [a], mtbf: 30h, mttr: 2h}
    replica: {availability: 80%, outage: 2h, in: [east]}`;

it("the switches and recoveries of a stack always match the services that are down", () => {
  const query = parseStackQuery(TANGLE);
  const model = buildWholeStackModel(query, true);
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("1"));
  const isPending = (name: string, subject: number) =>
    simulation.isPending(
      model.activities.findIndex((activity) => activity.name === name),
      subject,
    );
  const rewards = new Float64Array(model.levels.length);
  const isDown = (service: number) => rewards[model.levels.indexOf(`service:${service}`)] === 1;
  const delayed = query.stack.services.flatMap((list, service) =>
    list.filter(hasDelay).map((entry) => ({ ...entry, service })),
  );
  const DOWN = 1;
  const RECOVERING = 2;
  const BLOCKING = 2;
  const violations = new Set<string>();
  const phasesSeen = new Set<number>();
  const check = (invariant: string, holds: boolean) => holds || violations.add(invariant);
  simulation.reset(0);
  for (let step = 0; step < 20_000; step++) {
    simulation.step();
    model.measure(simulation.world, rewards);
    const { phases, alternatives } = simulation.world;
    let at = 0;
    for (const [d, { of, need, hard, failover, service }] of delayed.entries()) {
      let isBlocked = false;
      for (let i = 0; failover && i < of.length - 1; i++, at++) {
        const isBlocking = alternatives[at] === BLOCKING;
        const upBefore = of.slice(0, i).filter((target) => !isDown(target)).length;
        check("an alternative is known to be down if it is", (alternatives[at] !== 0) === isDown(of[i]!));
        check("only a service that would be in use blocks", !isBlocking || upBefore < need);
        check("a switch runs only for a blocking service", isBlocking || !isPending("dependencySwitched", at));
        isBlocked ||= isBlocking;
      }
      const hasTooFew = of.filter((target) => !isDown(target)).length < need;
      check("a dependency is down if it is blocked or has too few", (phases[d] === DOWN) === (isBlocked || hasTooFew));
      check("a recovery has a timer", (phases[d] === RECOVERING) === isPending("dependentRecovered", d));
      check("a service is down until it has recovered", !hard || phases[d] === 0 || isDown(service));
      phasesSeen.add(phases[d]!);
    }
  }
  expect([...violations]).toEqual([]);
  expect(phasesSeen.size).toBe(3);
});
