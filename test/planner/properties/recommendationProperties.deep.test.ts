// @module-tag deep

import fc from "fast-check";
import { describe, test } from "vitest";
import type { PlanRequirements } from "../../../src/planner/request/planRequirements.js";
import { sampleCases } from "../../sampling.js";
import {
  applyVariation,
  expectLooserIsCheaper,
  expectMonotoneInDowntimeCost,
  expectNotDominated,
  getSelectionProblem,
  requirementsVariation,
  type SelectionProblem,
} from "./recommendationProperties.js";

const SERVER = `
mttr: {exponential: 8h}
node: {failures: {hardware: {mtbf: {exponential: 200d}}}}`;

/**
 * Requests for other designs. Some are solved; others are simulated, because their chains are too large or their
 * distributions are not exponential.
 */
const REQUESTS = {
  "data loss of replicas and backups": `${SERVER}
needs:
  objectives: {rto: {node: 10min}, rpo: {node: 1min}}
  dataLossCost: $50/min
  constraints: {maxNodes: 2}`,
  "sites, some of which fail often": `${SERVER}
state: stateless
sites:
  - {name: here, kind: zone, nodes: 1, mtbf: 2y, mttr: {exponential: 6h}}
  - {name: there, kind: zone, nodes: 0, mtbf: 6y, mttr: {exponential: 2d}}
needs:
  objectives: {rto: {node: 5min, zone: 1h}}
  constraints: {architectures: [single, active-passive, active-active], maxNodes: 2}`,
  "distant synchronous replicas": `${SERVER}
architecture: active-passive
replication: {mode: sync, distance: 800km, writeWithin: 20ms}
sites:
  - {name: here, kind: region, nodes: 1, mtbf: 10y, mttr: {exponential: 1d}}
  - {name: there, kind: region, nodes: 1, mtbf: 5y, mttr: {exponential: 12h}}
needs:
  objectives: {rto: 1h, rpo: 5min}
  constraints: {architectures: [single, active-passive, backup-and-restore], maxNodes: 2}`,
  "spares for several services": `${SERVER}
state: stateless
needs:
  services: [{kind: stateless, count: 4}]
  objectives: {rto: 30min}
  constraints: {architectures: [single, active-passive, n+1, n+m]}`,
  "quorum and fencing": `${SERVER}
needs:
  objectives: {rto: 10min, rpo: 0s}
  constraints: {architectures: [active-passive, quorum], maxNodes: 3}`,
  "non-exponential lifetimes, and Markov chains that are too large": `
state: stateless
architecture: active-active
nodes: 3
mttr: {lognormal: {mean: 9h, sigma: 1}}
node: {failures: {hardware: {mtbf: {weibull: {shape: 0.7, mean: 100d}}}}}
sites: [${["a", "b", "c"].map((name, i) => `{name: ${name}, kind: rack, nodes: ${i === 0 ? 3 : 0}, mtbf: ${i + 1}y, mttr: {exponential: ${9 - 2 * i}h}}`).join(", ")}]
needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 1000/s, maxUtilization: 100%}]
  objectives: {rto: 10min}
  constraints: {architectures: [active-active], maxNodes: 4}`,
};

describe.each(sampleCases(6, Object.entries(REQUESTS)))("%s", (_name, text) => {
  const holds = (property: (problem: SelectionProblem, requirements: PlanRequirements) => void) =>
    fc.assert(
      fc.property(requirementsVariation, (change) =>
        property(getSelectionProblem(text), applyVariation(getSelectionProblem(text), change)),
      ),
      { numRuns: 100 },
    );

  test("a higher downtime cost never raises the recommended downtime", () => holds(expectMonotoneInDowntimeCost));
  test("looser requirements never raise the cost", () => holds(expectLooserIsCheaper));
  test("a dominated candidate is never recommended", () => holds(expectNotDominated));
});
