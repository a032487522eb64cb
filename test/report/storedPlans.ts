// Tests of reports and charts render stored plans, because computing a plan takes seconds. To rewrite the files:
//   npx vitest run test/report/storedPlans --update

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { plan, planStack } from "../../src/index.js";
import { cachedPlan } from "../planner/planHelpers.js";

const readDecision = (name: string) => readFileSync(`scenarios/decisions/${name}.yaml`, "utf8");

const LIMITS = "maxNodes: 2, repairContracts: [four-hour]";
const FEW_DESIGNS = `architectures: [single, backup-and-restore, active-passive], ${LIMITS}`;
const planAmongFew = (needs: string) => cachedPlan(`needs: {${needs}, constraints: {${FEW_DESIGNS}, settings: false}}`);
const planWithinLimits = (needs: string) => plan(`needs: {${needs}, constraints: {${LIMITS}}}`);

/** Computes each stored plan, by the name of its file. */
export const PLAN_SOURCES = {
  pair: () => planAmongFew("objectives: {rto: 15min}, downtimeCost: $10/min"),
  "over-budget": () => planAmongFew("objectives: {availability: 99.99%}, budget: $1000/y"),
  upgrade: () =>
    cachedPlan(`needs:
  today: {architecture: single, nodes: 1}
  objectives: {rto: 15min, rpo: 15min}
  downtimeCost: $120000/h
  constraints: {${FEW_DESIGNS}}`),
  "lost-site": () =>
    planWithinLimits(
      "objectives: {rto: {node: 10min, site: 8h}, rpo: 15min}, survive: site, data: {size: 6TB}, downtimeCost: $12000/h, today: {architecture: single}",
    ),
  "out-of-reach": () => planWithinLimits("objectives: {availability: 99.9999%, rto: 2s}, budget: $8k/y"),
  "five-targets": () =>
    planWithinLimits(
      "objectives: {availability: 99.95%, rto: 15min, rpo: 5min, degraded: 1%}, budget: $900k/y, downtimeCost: $500/min",
    ),
  "crm-rto-2d": () => plan(readDecision("crm-rto-2d")),
  "region-outage-rto-1h": () => plan(readDecision("region-outage-rto-1h")),
  "fleet-spares-repair-40h": () => plan(readDecision("fleet-spares-repair-40h")),
  "application-budget-25k": () => planStack(readDecision("application-budget-25k")),
};

export type StoredPlanName = keyof typeof PLAN_SOURCES;

export const getStoredPlanPath = (name: StoredPlanName): string =>
  resolve(import.meta.dirname, `../fixtures/plans/${name}.json`);

/** Reads a plan in the format of `--json`. */
export const readStoredPlan = <Name extends StoredPlanName>(name: Name): ReturnType<(typeof PLAN_SOURCES)[Name]> =>
  JSON.parse(readFileSync(getStoredPlanPath(name), "utf8"));
