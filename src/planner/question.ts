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

/** What a plan is asked from: the text of a scenario with `needs:`, and what flags say on top. */
export interface Question {
  readonly text: string;
  readonly fileName: string;
  readonly catalogue: Catalogue;
  readonly overrides?: Overrides;
}

/** The question as understood: one scenario with its needs laid over, and what is bought for it. */
export interface Asked {
  readonly question: Question;
  /** The scenario as it is written, flags laid over it: a candidate is this with some fields changed. */
  readonly document: Document;
  /** What the file itself says. */
  readonly written: Document;
  /** The scenario as it stands, before a design is chosen. */
  readonly base: Scenario;
  readonly needs: Needs;
  /** What is asked of the most demanding service over the years; undefined where nothing is said of its load. */
  readonly demand: DemandCurve | undefined;
  /** Services alike that have to run. */
  readonly services: number;
  /** Nodes that one of them takes at least. */
  readonly nodesPerService: number;
  readonly notes: readonly string[];
  /** The price of downtime that stands in for a missing one; see `priceIdleNodes`. */
  readonly idlePrice?: Assumption;
  /** Set where outages from outside the cluster are added to its figures in closed form; see `assumeEnvironment`. */
  readonly environment?: PlanEnvironment;
  /** Scenarios read so far, by their text: without a constraint most candidates are those there were with it. */
  readonly known: Map<string, ReturnType<typeof readScenario>>;
  /** Where in the text something about it is wrong after all. */
  readonly problemAt: (finding: Finding) => Problem;
}

/** Fields a flag gives in the scenario that stand among the needs as well: the flag wins there too. */
const ALSO_NEEDS = ["objectives.", "downtimeCost", "horizon"];

/** The load belongs to what has to run, and not to a design of so many nodes. */
const OF_A_SERVICE: Readonly<Record<string, string>> = {
  "service.demand": "needs.services.0.demand",
  "service.capacityPerNode": "needs.services.0.capacityPerNode",
  "service.minimum": "needs.services.0.minimum",
};

/** Reads the question, or finds every problem of its text. */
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
 * The asked scenario with other fields, undefined for none, its needs laid over; or why that cannot be. What a plan may choose from is
 * left out: here it has chosen.
 */
export function scenarioWith(asked: Asked, changes: Document): Scenario | InvalidInput {
  const { fileName, catalogue } = asked.question;
  const needs = {
    ...(asked.document.needs as Document | undefined),
    prices: undefined,
    sites: undefined,
    constraints: undefined,
  };
  // The model of the cluster depends on the hours in which downtime counts, or costs more.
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
  // What is set says how often backups are made in place of the needs.
  const stated = changes.backup === undefined ? asked.needs : { ...asked.needs, backup: undefined };
  return "problems" in read ? read : withNeeds(read.scenario, stated);
}

/** The most nodes that a scenario may have. */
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

/** Services that have to run. If the needs do not count them and pods are services of their own, these are all the pods. */
function countServices({ services = [{}] }: Needs, { spec: { pods } }: Scenario): number {
  const isUncounted = services.length === 1 && services[0]!.count === undefined;
  if (isUncounted && pods?.are === "services" && pods.count !== undefined) return pods.count;
  return services.reduce((sum, { count }) => sum + (count ?? 1), 0);
}

/** A load in the notation of the file. */
export const written = ({ demand, capacityPerNode, minimum }: LoadSpec): Document => ({
  demand: `${demand}/s`,
  capacityPerNode: `${capacityPerNode}/s`,
  ...(minimum < 1 && { minimum }),
});

/** What flags say, where a plan reads it. */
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

/** The scenario's defaults but for those in whose place the needs say something. */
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

/** What is asked of a service, over the years and at the end of the horizon. */
interface Demanded {
  readonly curve: DemandCurve;
  readonly load: LoadSpec;
}

/** The service that takes the most nodes: others alike are sized by it. What needs do not say, the scenario may. */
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

/** Stateless only when every service is said to be; batch and training keep what they have computed. */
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
