// @module-tag deep

import { expect, it } from "vitest";
import { parse } from "yaml";
import { isOlderKey } from "../../../src/input/document/olderKeys.js";
import { listUnusedPlanInputs } from "../../../src/planner/advice/explanation/unusedPlanInputs.js";
import { exportCandidateScenario } from "../../../src/planner/designs/exportScenario.js";
import { generateCandidates } from "../../../src/planner/designs/generateCandidates.js";
import { createCandidateEvaluator } from "../../../src/planner/evaluation/candidateEvaluator.js";
import { assessCandidate, computeCandidateCost } from "../../../src/planner/judgment/assessCandidate.js";
import { listDroppedPlanInputs } from "../../../src/planner/request/droppedRequestValues.js";
import { chooseExternalOutageSources } from "../../../src/planner/request/environment/assumedHostingEnvironment.js";
import { parsePlanRequest } from "../../../src/planner/request/planRequest.js";
import { extractPlanRequirements } from "../../../src/planner/request/planRequirements.js";
import { QUESTION_FIELDS } from "../../../src/scenario/question/questionSchema.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";

const REQUEST = `
environment: none
node: {failures: {hardware: {mtbf: {exponential: 10y}}}}
mttr: {exponential: 8h}
backup: {}
needs:
  downtimeCost: $100/min
  data: {size: 1TB, restoreRate: 100MB/s}
  constraints: {architectures: [backup-and-restore, active-passive], maxNodes: 2, settings: false}`;

/** An extreme value for each key. */
const EXTREME: Record<string, unknown> = parse(`
architecture: quorum
nodes: 9
gpus: 1024
service: {need: 2}
state: stateless
node: {failures: {hardware: {mtbf: 2y}}}
nodeClasses: [{name: old, count: 1}]
detection: 5h
failover: 5h
restartTime: 5h
startTime: 5h
defaults: {operations.coverage: 10%}
mtbf: 30d
mttr: 90d
stalls: {lasts: 1h, every: 30d}
coverage: 10%
manualRecovery: 9d
takeoverFailed: waits for a person
repairContract: four-hour
repairContracts: {gold: {mttr: 1h, price: $1/y}}
crews: unlimited
staffHours: 5000
size: m5.24xlarge
needs.upgrades: [{name: faster repair, change: {database: {mttr: 1h}}}]
survivorsFailWhileDown: false
standby: cold
pods: {count: 6, perNode: 6}
commonCause: {every: 5y}
backup.provision: 9d
backup.restore: 9d
autoscaling: {launch: 9h}
operator: {error: 50%}
workingHours: {days: 1, hours: 1h}
spareParts: {stock: 0, reorder: 90d}
network: {}
partitionClients: majority
quorum: {policy: majority}
fencing: {action: 5h}
safeguards: true
sites: [{name: house, mtbf: 5y}]
recovery: {declare: 3d}
storage: {kind: ceph, units: 3, survives: 2}
volume: {kind: san, attach: 5h}
replication: {mode: async, lag: 5h}
corruption: {every: 5y}
ransomware: {}
silentCorruption: {}
dataSize: 900TB
host: "price=$90k"
license: $9000/core/y
dataLossCost: $1M/min
dataValue: $9M
disruptions: [{kind: release, every: 5y}]
cascade: {power: 4}
maintenance: [{kind: patching, every: 5y, takes: 9h}]
checkpoints: {every: 10min, takes: 5min}
stragglers: {every: 1y, speed: 10%}
stream: {caughtUp: 1s}
batch: {every: 1d, takes: 23h, deadline: 23.1h}
requests: {takes: 10s}
pattern: {growth: 90%}
environment: server-room
scope: production
changes: {deploys: 9/day, failureRate: 50%}
practices: [on-call]
calibration: {outageRate: 100}
slo: {target: 99.99999%}
horizon: 90y
objectives: {availability: 99.99999%}
objectives.compliance: 99.999%
objectives.rtoFrom: declaration
objectives.rtoAt: server
downtimeCost: $1M/min
slaCredit: {fee: $40M/month, below: {99.99%: 100%}}
prices: {like: own-hardware, server: $1M}
neverWorks: the daemon rejects its config
platform: {name: patroni}
drill: {platform: etcd, fault: kill}
experiment: {faults: [{at: 1min, kind: kill, target: primary}]}
stack: {services: {shop: {availability: 50%}}}
needs.services: [{count: 2}]
needs.objectives: {rto: 1s}
needs.downtimeCost: $1M/min
needs.slaCredit: {fee: $40M/month, below: {99.99%: 100%}}
needs.dataLossCost: $1M/min
needs.dataValue: $9M
needs.immutableCopy: {price: $1/y}
needs.budget: $1/y
needs.prices: [{like: own-hardware, server: $1M}]
needs.horizon: 90y
needs.data.size: 900TB
needs.data.restoreRate: 1MB/s
needs.data.writeRate: 9GB/s
needs.backup: {every: 90d}
needs.safeguards: {required: true}
needs.survive: site
needs.surviveRansomware: true
needs.countSiteLoss: true
needs.siteLossEvery: 2y
needs.data.dailyChange: 90%
needs.data.writePeak: 20
needs.data.link: 1Mbit/s
needs.data.reduction: 90%
needs.sites.max: 2
needs.sites.writeWithin: 1ms
needs.sites.third: true
needs.constraints.maxNodes: 1
needs.constraints.repairContracts: [next-business-day]
`);

/** Keys that do not describe the cluster to buy. */
const NO_INPUT = [
  "$schema",
  "title",
  "description",
  "seed",
  "warmup",
  "expect",
  "unknownData",
  "needs.today",
  "needs.thorough",
];

/** The keys that do not fit this request, each with the reason that its error must give. All others must be accepted. */
const REFUSALS = {
  service: "2 nodes must be up",
  nodeClasses: "cannot be combined with nodeClasses",
  mtbf: "cannot be combined with node.failures",
  size: "add prices: cloud",
  pods: "does not schedule pods",
  checkpoints: "unless all nodes run a single job",
  stragglers: "unless all nodes run a single job",
  stream: "requires a load",
  requests: "requires a load",
  pattern: "requires a load",
  stack: "applies only to a single cluster",
  "needs.upgrades": "applies only to a stack",
  "objectives.rtoAt": "requires a platform",
};

const withKey = (document, [key, ...inner]: string[], value) =>
  key === undefined ? value : { ...document, [key]: withKey(document?.[key], inner, value) };

/**
 * Returns everything that a plan chooses by and the keys that it reports as ignored, or the problems of the request.
 */
function evaluateAll(document: unknown) {
  const parsed = parsePlanRequest({ text: JSON.stringify(document), fileName: "x.yaml", catalog: shippedCatalog });
  if ("problems" in parsed) return parsed;
  const context = chooseExternalOutageSources(parsed);
  const { candidates } = generateCandidates(context);
  const requirements = extractPlanRequirements(context);
  const evaluator = createCandidateEvaluator();
  const figures = candidates.map((tested) => {
    const { metrics, feasible } = assessCandidate(evaluator, tested, requirements);
    return [tested.id, feasible, computeCandidateCost(tested, metrics, requirements).total.high];
  });
  const designs = candidates.map((candidate) => () => exportCandidateScenario(context, candidate));
  const dropped = () => listDroppedPlanInputs(context.request, designs.values(), context.base, []);
  return {
    dropped,
    figures: JSON.stringify(figures),
    unused: listUnusedPlanInputs(context, candidates, true).map(({ field }) => field),
  };
}

const baseline = evaluateAll(parse(REQUEST));

it("every key of a scenario and of its needs has an extreme value here", async () => {
  const { properties } = JSON.parse((await runHasim(["schema"])).stdout);
  const current = Object.keys(properties).filter((key) => !isOlderKey(key));
  const keys = [...current, ...Object.keys(properties.needs.properties).map((key) => `needs.${key}`)];
  const tried = [...NO_INPUT, ...Object.keys(QUESTION_FIELDS), ...Object.keys(EXTREME)];
  expect(keys.filter((key) => !tried.some((tested) => `${tested}.`.startsWith(`${key}.`)))).toEqual([]);
});

it.each(Object.keys(QUESTION_FIELDS))("%s must be taken as flags before a plan, and is never ignored by it", (key) => {
  expect(evaluateAll({ ...parse(REQUEST), [key]: {} }).problems).toMatchObject([{ path: key }]);
});

it.each(sampleCases(8, Object.entries(EXTREME), 1))(
  "%s changes the plan, is refused for its reason, or is reported as ignored",
  (key, value) => {
    const path = key.split(".");
    const result = evaluateAll(withKey(parse(REQUEST), path, value));
    if (key in REFUSALS)
      return expect(result.problems.map(({ message }) => message)).toEqual([expect.stringContaining(REFUSALS[key])]);
    expect(result.problems).toBeUndefined();
    const namesKey = (field) => field.split(".").includes(path.at(-1)!);
    const isSame = "figures" in baseline && result.figures === baseline.figures;
    const isReported =
      result.unused.some(namesKey) || (isSame && result.dropped().some(({ field }) => namesKey(field)));
    expect({ isReported }).toEqual({ isReported: isSame });
  },
);
