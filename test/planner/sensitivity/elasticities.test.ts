// @module-tag deep
import { expect, test } from "vitest";
import type { PlanResult } from "../../../src/results/planResultSchema.js";
import { cachedPlan } from "../planHelpers.js";

/** Plans a pair with an MTBF of `life` hours, where `failing` percent of failovers fail. */
const pair = (life: number, failing = 10) =>
  cachedPlan(`state: stateless
node: {failures: {hardware: {mtbf: {exponential: ${life}h}, detection: {exponential: 30s}}}}
failover: {exponential: 60s}
manualRecovery: {exponential: 2h}
coverage: ${100 - failing}%
mttr: {exponential: 24h}
crews: 1
needs: {constraints: {architectures: [active-passive], maxNodes: 2}}`);

const down = ({ candidates }: PlanResult) => candidates[0]!.unavailability.mean!;

test("the elasticities of the recommendation match finite differences between plans", () => {
  const { sensitivity } = pair(2000).recommendation!.insight!;
  const elasticity = (name: string) => sensitivity.find(({ parameter }) => parameter === name)!.elasticity;
  const change = (more: PlanResult, less: PlanResult, by: number) => Math.log(down(more) / down(less)) / Math.log(by);
  expect(elasticity("life of hardware")).toBeCloseTo(change(pair(2002), pair(1998), 2002 / 1998), 4);
  expect(elasticity("share of takeovers that fail")).toBeCloseTo(
    change(pair(2000, 10.01), pair(2000, 9.99), 10.01 / 9.99),
    4,
  );
});
