import type { LoadSpec } from "../cluster/spec.js";
import type { Finding, InvalidInput, Problem } from "../input/diagnostics/problem.js";
import type { Assumption } from "../input/presets/assumption.js";
import type { Catalogue } from "../input/presets/presets.js";
import { formatDuration } from "../input/units/duration.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { readDocument } from "../scenario/document.js";
import { type Overrides, overlaid } from "../scenario/overrides.js";
import { busiest, curveOf, type DemandCurve } from "../scenario/prices/demand.js";
import type { Needs } from "../scenario/prices/needsSchema.js";
import { withOwnContracts } from "../scenario/prices/ownContracts.js";
import { readScenario } from "../scenario/readScenario.js";
import type { Scenario } from "../scenario/scenario.js";
import { NOT_ONE_CLUSTER } from "../scenario/stack/stackChecks.js";
import { block, type Document } from "./document.js";
import type { PlanEnvironment } from "./environment/exposure.js";
import { implied, restoreSeconds, restoresImplied } from "./implied.js";

/** The input of a plan: the text of a scenario with `needs:`, and overrides from flags. */
export interface Question {
  readonly text: string;
  readonly fileName: string;
  readonly catalogue: Catalogue;
  readonly overrides?: Overrides;
}

/** A parsed plan request: the base scenario with its needs applied, and the workload that candidates must carry. */
export interface Asked {
  readonly question: Question;
  /** The raw scenario with flags applied. A candidate is this document with some fields changed. */
  readonly document: Document;
  /** The raw scenario as in the file, without flags. */
  readonly written: Document;
  /** The validated scenario before a design is chosen. */
  readonly base: Scenario;
  readonly needs: Needs;
  /** The demand curve of the most demanding service; undefined if no load is specified. */
  readonly demand: DemandCurve | undefined;
  /** The number of identical services to run. */
  readonly services: number;
  /** The minimum number of nodes per service. */
  readonly nodesPerService: number;
  readonly notes: readonly string[];
  /** The downtime cost assumed in place of a missing one; see `withIdleNodesAsDowntimeCost`. */
  readonly idlePrice?: Assumption;
  /**
   * Set if outages from outside the cluster are added to its metrics in closed form; see `chooseExternalOutageSources`.
   */
  readonly environment?: PlanEnvironment;
  /** Parsed scenarios by their text. Dropping a constraint regenerates mostly the same candidates. */
  readonly known: Map<string, ReturnType<typeof readScenario>>;
  /** Locates a finding in the source text. */
  readonly problemAt: (finding: Finding) => Problem;
}

/** Fields that exist both in a scenario and under `needs:`. A flag overrides the latter too. */
const ALSO_NEEDS = ["objectives.", "downtimeCost", "horizon"];

/** In a plan, load flags describe the service under `needs:`, not a design of a fixed size. */
const OF_A_SERVICE: Readonly<Record<string, string>> = {
  "service.demand": "needs.services.0.demand",
  "service.capacityPerNode": "needs.services.0.capacityPerNode",
  "service.minimum": "needs.services.0.minimum",
};

/** Parses a plan request, or returns all problems in its text. */
export function readQuestion(question: Question): Asked | InvalidInput {
  const { text, fileName } = question;
  const flags = flagsOf(question);
  const { data } = readDocument(text, fileName, question.catalogue);
  const catalogue = withOwnContracts(question.catalogue, data);
  const stated = { ...implied((overlaid(data, flags).data ?? {}) as Document), ...flags };
  const first = readScenario(text, fileName, catalogue, stated);
  if ("problems" in first) return first;
  const overrides = { ...stated, ...restoresImplied(first.scenario) };
  const read = readScenario(text, fileName, catalogue, overrides);
  if ("problems" in read) return read;
  if (read.scenario.stack) return { problems: [read.problemAt(NOT_ONE_CLUSTER)] };
  const needs = read.scenario.needs ?? {};
  const base = withNeeds(read.scenario, needs);
  const services = countServices(needs, base);
  const raw = overlaid(data, overrides).data as Document;
  // The planner compares the environment by name, so other spellings (None, aws) are resolved here.
  const document = raw.environment === undefined ? raw : { ...raw, environment: base.environment.name };
  const demand = hardest(needs, read.scenario.spec.load)?.curve;
  const nodesPerService = nodesFor(base);
  const { problemAt } = read;
  return {
    question: { ...question, catalogue },
    document,
    written: (data ?? {}) as Document,
    base,
    needs,
    demand,
    services,
    nodesPerService,
    notes: notesOf(needs),
    known: new Map(),
    problemAt,
  };
}

/**
 * Builds the request's scenario with some fields changed (undefined removes one) and its needs applied, or returns the
 * problems. Price lists, sites and constraints are dropped from the needs, because the changes already reflect a choice
 * among them.
 */
export function scenarioWith(asked: Asked, changes: Document): Scenario | InvalidInput {
  const { fileName, catalogue } = asked.question;
  const needs = {
    ...(asked.document.needs as Document | undefined),
    prices: undefined,
    sites: undefined,
    constraints: undefined,
  };
  // The cluster model depends on the hours in which downtime counts or costs more.
  const { downtimeCost = asked.document.downtimeCost } = block(asked.document.needs);
  const { hours, days } = block(block(asked.document.needs).objectives);
  const inHours = (hours ?? days) !== undefined && {
    objectives: {
      ...block(asked.document.objectives),
      ...(hours !== undefined && { hours }),
      ...(days !== undefined && { days }),
    },
  };
  const clusterOnly = asked.environment && { environment: undefined, changes: undefined, practices: undefined };
  const whole: Document = { ...asked.document, ...clusterOnly, downtimeCost, ...inHours, needs, ...changes };
  const needsLoad = (whole.requests ?? whole.stream ?? whole.pattern) !== undefined;
  const load = needsLoad ? hardest(asked.needs, asked.base.spec.load)?.load : undefined;
  const text = JSON.stringify(load ? { ...whole, service: { ...(whole.service as object), ...written(load) } } : whole);
  const read = asked.known.get(text) ?? readScenario(text, fileName, catalogue);
  asked.known.set(text, read);
  // A tuned backup schedule takes precedence over the one in the needs.
  const stated = changes.backup === undefined ? asked.needs : { ...asked.needs, backup: undefined };
  return "problems" in read ? read : withNeeds(read.scenario, stated);
}

/** The maximum number of nodes in a scenario. */
export const MAX_NODES = 20_000;
const MAX_SERVICES = 1_000_000;

/** Finds a number of services, or a demand, that is too large to plan for. */
export function checkSize({ services, nodesPerService, needs }: Asked): Finding | undefined {
  if (services > MAX_SERVICES)
    return { path: ["needs", "services"], message: `are ${services} in all; a plan is for at most ${MAX_SERVICES}` };
  if (nodesPerService <= MAX_NODES) return undefined;
  const demands = (needs.services ?? []).map(({ demand = 0, capacityPerNode = 1 }) => demand / capacityPerNode);
  const largest = demands.indexOf(demands.reduce((max, nodes) => Math.max(max, nodes), 0));
  return {
    path: demands[largest] ? ["needs", "services", largest, "demand"] : ["service", "demand"],
    message: `takes ${nodesPerService} nodes, and a cluster has at most ${MAX_NODES}: check the capacity per node, or split the demand among services`,
  };
}

/** Counts the services to run. If the needs give no count and each pod is a service, that is the number of pods. */
function countServices({ services = [{}] }: Needs, { spec: { pods } }: Scenario): number {
  const isUncounted = services.length === 1 && services[0]!.count === undefined;
  if (isUncounted && pods?.are === "services" && pods.count !== undefined) return pods.count;
  return services.reduce((sum, { count }) => sum + (count ?? 1), 0);
}

/** Converts a load to the notation of a scenario file. */
export const written = ({ demand, capacityPerNode, minimum }: LoadSpec): Document => ({
  demand: `${demand}/s`,
  capacityPerNode: `${capacityPerNode}/s`,
  ...(minimum < 1 && { minimum }),
});

/** Maps flag overrides to the paths at which a plan reads them. */
function flagsOf({ overrides = {} }: Question): Overrides {
  const among = Object.entries(overrides).map(([field, value]) => {
    const isNeed = ALSO_NEEDS.some((prefix) => field.startsWith(prefix));
    return [OF_A_SERVICE[field] ?? (isNeed ? `needs.${field}` : field), value];
  });
  return Object.fromEntries(among);
}

function withNeeds(scenario: Scenario, needs: Needs): Scenario {
  const { spec } = scenario;
  const load = hardest(needs, spec.load)?.load;
  const { objectives: stated } = scenario;
  const { rtoFrom = stated.rtoFrom, rtoAt = stated.rtoAt, compliance = stated.compliance } = needs.objectives ?? {};
  const { every = spec.backup.every, takes = spec.backup.takes } = needs.backup ?? {};
  const backup = { ...spec.backup, every, takes, restore: restoreLaw(needs) ?? spec.backup.restore };
  return {
    ...scenario,
    objectives: { ...stated, ...needs.objectives, rtoFrom, rtoAt, compliance },
    downtimeCost: needs.downtimeCost ?? scenario.downtimeCost,
    slaCredit: needs.slaCredit ?? scenario.slaCredit,
    horizon: needs.horizon ?? scenario.horizon,
    state: stateOf(needs) ?? scenario.state,
    spec: { ...spec, load, backup },
    assumptions: stillAssumed(scenario, needs),
  };
}

/** Returns the scenario's defaults, except those that the needs override. */
function stillAssumed({ assumptions }: Scenario, needs: Needs): Scenario["assumptions"] {
  const said: Readonly<Record<string, unknown>> = {
    horizon: needs.horizon,
    state: stateOf(needs),
    "objectives.compliance": needs.objectives?.compliance,
    "backup.every": needs.backup?.every,
    "backup.takes": needs.backup?.takes,
    "backup.restore": restoreLaw(needs),
  };
  return assumptions.filter(({ what }) => said[what] === undefined);
}

/** The demand on a service over time, and its peak load within the horizon. */
interface Demanded {
  readonly curve: DemandCurve;
  readonly load: LoadSpec;
}

/**
 * Finds the service that needs the most nodes; all others are sized like it. Values missing from the needs come from
 * the scenario.
 */
function hardest({ services = [{}], horizon = 0 }: Needs, stated: LoadSpec | undefined): Demanded | undefined {
  const loads = services.flatMap((service): Demanded[] => {
    const {
      demand = stated?.demand,
      capacityPerNode = stated?.capacityPerNode,
      minimum = stated?.minimum ?? 1,
    } = service;
    if (demand === undefined || capacityPerNode === undefined) return [];
    const curve = curveOf({ ...service, demand });
    return [{ curve, load: { demand: busiest(curve, horizon), capacityPerNode, minimum } }];
  });
  const size = ({ load }: Demanded) => load.demand / load.capacityPerNode;
  return loads.reduce<Demanded | undefined>((most, one) => (most && size(most) >= size(one) ? most : one), undefined);
}

/** Returns stateless only if every service is declared so. Batch and training jobs are stateful. */
function stateOf({ services = [] }: Needs): Scenario["state"] | undefined {
  const kinds = services.flatMap(({ kind }) => kind ?? []);
  if (kinds.length < services.length || kinds.length === 0) return kinds.some(keepsData) ? "stateful" : undefined;
  return kinds.some(keepsData) ? "stateful" : "stateless";
}

const keepsData = (kind: string): boolean => kind !== "stateless";

function restoreLaw(needs: Needs) {
  const value = restoreSeconds(needs);
  return value === undefined ? undefined : deterministic({ value });
}

function nodesFor({ spec: { load, need } }: Scenario): number {
  if (need !== undefined) return need;
  return load ? Math.max(1, Math.ceil((load.minimum * load.demand) / load.capacityPerNode)) : 1;
}

function notesOf({ services = [], horizon }: Needs): string[] {
  const shape = (service: object) => JSON.stringify({ ...service, name: undefined, count: undefined });
  const differ = new Set(services.map(shape)).size > 1;
  return [
    ...(differ ? ["the services differ: each is sized and judged as the most demanding of them"] : []),
    ...(horizon !== undefined && services.some(({ growth }) => growth)
      ? [`sized for the demand in ${formatDuration(horizon)}; fewer nodes are needed before (--buy)`]
      : []),
  ];
}
