// @module-tag deep
import { expect, test } from "vitest";
import { simulate, stack } from "../../src/index.js";
import type { Assessment } from "../../src/results/assessmentSchema.js";
import { type DowntimeScope, SCOPES } from "../../src/scenario/environment/scope.js";
import { sampleCases } from "../sampling.js";
import { getTolerance } from "./routes.js";

const recovery = { strategy: "pilot-light", place: "cloud" };
const TWO_SITES = ["a", "b"].map((name) => ({ name, nodes: 1 }));
const THREE_ZONES = ["a", "b", "c"].map((name) => ({ name, kind: "zone", nodes: 1 }));
const single = { architecture: "single" };
const pair = { architecture: "active-passive" };
const quorum = { architecture: "quorum", nodes: 3 };

/** By name, a cluster and the keys that a stack has at its top level. */
const DESIGNS: Record<string, readonly [cluster: object, shared?: object]> = {
  "a server with a pilot light": [{ ...single, recovery }],
  "a server with a restore in a cloud": [
    { ...single, dataSize: "100GB", recovery: { ...recovery, strategy: "restore" } },
  ],
  "a server with a pilot light, and a site to survive": [{ ...single, recovery }, { needs: { survive: "site" } }],
  "a server with a pilot light in another zone": [
    { ...single, recovery },
    { prices: "cloud", needs: { survive: "zone" } },
  ],
  "a server with a backup, and a site to survive": [
    { ...single, backup: { every: "1h" } },
    { needs: { survive: "site" } },
  ],
  "a server whose contract implies a cloud": [{ ...single, repairContract: "cloud-replace" }],
  "a quorum whose move loses data": [{ ...quorum, recovery }],
  "a quorum that survives a zone": [
    { ...quorum, sites: THREE_ZONES },
    { prices: "cloud", needs: { survive: "zone" } },
  ],
  "a pair with a witness and fencing": [
    { ...pair, quorum: { witness: "cloud" }, fencing: {}, replication: { mode: "sync" } },
  ],
  "a pair in two sites": [{ ...pair, sites: TWO_SITES, replication: { mode: "async" } }],
  "the architecture pilot-light": [{ architecture: "pilot-light" }],
  "the architecture multi-site": [{ architecture: "multi-site", state: "stateless" }],
};

const objectives = { availability: "99.99%", rto: "12h", rpo: "0s" };

/** A cluster has a row of its own for a lost place, which a stack merges into the row of the objective. */
const listWorstVerdicts = ({ targets }: Assessment) =>
  Object.keys(objectives).map((objective) => {
    const verdicts = targets.filter(({ name }) => name.startsWith(objective)).map(({ verdict }) => verdict);
    return (["missed", "inconclusive", "met"] as const).find((verdict) => verdicts.includes(verdict));
  });

/** The short simulation of the zones in several sites sees about 200 outages of very different lengths. */
const ZONE_ERROR = 0.3;

function findTolerance(assessment: Assessment, scope: DowntimeScope): number {
  const { causes, environment } = assessment;
  const zones = environment === "datacenter" && scope !== "cluster" && causes.find(({ cause }) => cause === "zone");
  return getTolerance(assessment, scope, false) + (zones ? ZONE_ERROR * zones.downtimePerYear : 0);
}

test.each(
  sampleCases(
    8,
    Object.keys(DESIGNS).flatMap((name) => SCOPES.map((scope) => [name, scope] as const)),
  ),
)("a stack of one gets the figures and verdicts of its cluster: %s, in the %s scope", (name, scope) => {
  const [cluster, shared] = DESIGNS[name];
  const question = { ...shared, scope, objectives };
  const alone = simulate({ ...cluster, ...question }).assessment;
  const stacked = stack({ stack: { services: { app: cluster } }, ...question }).assessment;
  for (const counted of SCOPES)
    expect(Math.abs(stacked.downtimePerYear[counted] - alone.downtimePerYear[counted]), counted).toBeLessThanOrEqual(
      findTolerance(alone, counted) + findTolerance(stacked, counted),
    );
  expect(stacked.infrastructureCost).toBeCloseTo(alone.infrastructureCost, 2);
  expect(listWorstVerdicts(stacked)).toEqual(listWorstVerdicts(alone));
});
