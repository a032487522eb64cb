import fc, { type Arbitrary } from "fast-check";
import type { Architecture } from "../../src/architectures/architecture.js";
import { isMultiSiteArchitecture } from "../../src/cluster/architectureTraits.js";
import type { ClusterModel } from "../../src/cluster/clusterModel.js";
import type { ClusterSpec } from "../../src/cluster/clusterSpec.js";
import {
  createBridgePartitionSides,
  createSplitPartitionSides,
  partitionHasRandomSides,
} from "../../src/cluster/network/partitionKindsAndSides.js";
import { deterministic } from "../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../src/kernel/distributions/distribution.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../src/kernel/distributions/lognormal.js";
import { uniform } from "../../src/kernel/distributions/uniform.js";
import { weibull } from "../../src/kernel/distributions/weibull.js";
import type { Model } from "../../src/kernel/stochasticModel.js";

/**
 * A distribution as plain data, so that it can be printed, shrunk and rebuilt with all times scaled. Means are in
 * hours.
 */
export interface DistributionDraft {
  readonly law: "never" | "immediate" | "exponential" | "deterministic" | "uniform" | "weibull" | "lognormal";
  readonly mean: number;
}

/** The type `T` with every distribution replaced by a draft. */
type Drafted<T> = T extends Distribution
  ? DistributionDraft
  : T extends object
    ? { readonly [K in keyof T]: Drafted<T[K]> }
    : T;
export type SpecDraft = Drafted<ClusterSpec>;
export type ModeDraft = SpecDraft["classes"][number]["modes"][number];

export const HOUR = 3600;

/** Builds the specification that a draft describes, with all times multiplied by `scale`. */
export function buildSpec(draft: SpecDraft, scale = 1): ClusterSpec {
  const built = build(draft, scale) as ClusterSpec;
  return {
    ...built,
    backup: { ...built.backup, every: built.backup.every * scale, takes: built.backup.takes * scale },
  };
}

function build(value: unknown, scale: number): unknown {
  if (Array.isArray(value)) return value.map((item) => build(item, scale));
  if (typeof value !== "object" || value === null) return value;
  if (isDistributionDraft(value)) return buildDistribution(value, scale);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, build(item, scale)]));
}

const isDistributionDraft = (value: object): value is DistributionDraft =>
  "law" in value && typeof value.law === "string";

function buildDistribution({ law, mean: hours }: DistributionDraft, scale: number): Distribution {
  const mean = hours * HOUR * scale;
  switch (law) {
    case "never":
      return exponential({ mean: Number.POSITIVE_INFINITY });
    case "immediate":
      return immediate();
    case "exponential":
      return exponential({ mean });
    case "deterministic":
      return deterministic({ value: mean });
    case "uniform":
      return uniform({ from: mean / 2, to: 1.5 * mean });
    case "weibull":
      return weibull({ mean, shape: 1.5 });
    case "lognormal":
      return lognormal({ mean, sigma: 0.75 });
  }
}

/** Generates log-uniform means between `low` and `high` hours, rounded to three digits. */
const hoursBetween = (low: number, high: number): Arbitrary<number> =>
  fc
    .double({ min: Math.log(low), max: Math.log(high), noNaN: true })
    .map((x) => Math.min(high, Math.max(low, Number(Math.exp(x).toPrecision(3)))));

type Times = (low: number, high: number) => Arbitrary<DistributionDraft>;
type Delays = (low: number, high: number) => Arbitrary<DistributionDraft>;

const exponentialTimes: Times = (low, high) =>
  fc.record({ law: fc.constant("exponential" as const), mean: hoursBetween(low, high) });
const anyTimes: Times = (low, high) =>
  fc.record({
    law: fc.constantFrom("exponential", "deterministic", "uniform", "weibull", "lognormal"),
    mean: hoursBetween(low, high),
  });
const orImmediate =
  (times: Times): Delays =>
  (low, high) =>
    fc.oneof({ weight: 4, arbitrary: times(low, high) }, { weight: 1, arbitrary: fc.constant(IMMEDIATE) });

const IMMEDIATE: DistributionDraft = { law: "immediate", mean: 0 };

/** The names of modes 0, 1, 2… of a class. */
const MODE_NAMES = ["hardware", "os", "application"];

function modes(times: Times, max: number): Arbitrary<ModeDraft[]> {
  const delays = orImmediate(times);
  const doubled = fc.record({
    count: fc.constant(2),
    need: fc.constantFrom(1, 2),
    swap: times(1, 50),
    nodeDown: fc.option(times(0.1, 5), { nil: undefined }),
  });
  const one: Arbitrary<Omit<ModeDraft, "name">> = fc.record({
    life: times(50, 3000),
    detection: delays(0.01, 5),
    repair: delays(0.5, 50),
    needsCrew: fc.boolean(),
    recovery: fc.constantFrom("failover", "failover", "in-place"),
    parts: fc.oneof(
      { weight: 3, arbitrary: fc.constant({ count: 1, need: 1, swap: IMMEDIATE }) },
      { weight: 1, arbitrary: doubled },
    ),
    restarts: fc.oneof(
      { weight: 7, arbitrary: fc.constant(undefined) },
      { weight: 1, arbitrary: fc.tuple(fc.record({ takes: delays(0.01, 0.5), helps: fc.constantFrom(0, 0.5, 0.9) })) },
    ),
  });
  return fc
    .array(one, { minLength: 1, maxLength: max })
    .map((list) => list.map((mode, i) => ({ name: MODE_NAMES[i], ...mode })));
}

/** Generates node classes with the given total number of nodes. */
function classes(times: Times, nodes: number, max: number): Arbitrary<SpecDraft["classes"]> {
  const cut = nodes > 1 ? fc.integer({ min: 1, max: nodes }) : fc.constant(1);
  return fc.tuple(cut, modes(times, max), modes(times, max)).map(([first, a, b]) =>
    first === nodes
      ? [{ name: "a", count: nodes, modes: a }]
      : [
          { name: "a", count: first, modes: a },
          { name: "b", count: nodes - first, modes: b },
        ],
  );
}

/** Generates nodes and sites without maintenance, which would need too many states together with a network. */
function withoutMaintenance(
  architecture: Architecture,
  times: Times,
  nodes: number,
  maxModes: number,
): Arbitrary<SpecDraft> {
  return fc
    .tuple(nodesAlone(times, nodes, maxModes), severalSites(architecture, times, nodes))
    .map(([cluster, sites]) => ({ ...cluster, ...sites }));
}

/** Generates any combination of cluster settings. */
function anyCluster(architecture: Architecture, times: Times, nodes: number, maxModes: number): Arbitrary<SpecDraft> {
  return fc
    .tuple(
      nodesAlone(times, nodes, maxModes),
      severalSites(architecture, times, nodes),
      maintenancePlans(architecture, times),
      severalPods(architecture, nodes),
    )
    .map(([cluster, sites, maintenance, pods]) => ({ ...cluster, ...sites, maintenance, ...pods }));
}

/** Generates pods for the design that has them, and nothing for the others. */
function severalPods(architecture: Architecture, nodes: number): Arbitrary<Partial<SpecDraft>> {
  if (!architecture.placesPods) return fc.constant({});
  const pods = fc.record({
    count: fc.integer({ min: 1, max: nodes }),
    perNode: fc.constantFrom(1, 2, 3),
    are: fc.constantFrom("replicas", "services"),
  });
  return fc.record({ pods });
}

function nodesAlone(times: Times, nodes: number, maxModes: number): Arbitrary<SpecDraft> {
  const delays = orImmediate(times);
  return fc.record({
    nodes: fc.constant(nodes),
    classes: classes(times, nodes, maxModes),
    need: fc.option(fc.integer({ min: 1, max: nodes }), { nil: undefined }),
    spares: fc.option(fc.integer({ min: 0, max: nodes - 1 }), { nil: undefined }),
    load: fc.option(
      fc.record({
        demand: fc.integer({ min: 1, max: 10 * nodes }),
        capacityPerNode: fc.constant(10),
        minimum: fc.constantFrom(0.5, 0.8, 1),
      }),
      { nil: undefined },
    ),
    crews: fc.constantFrom(1, 2, Number.POSITIVE_INFINITY),
    takeover: fc.record({
      law: delays(0.01, 2),
      coverage: fc.constantFrom(0, 0.7, 0.95, 1),
      manual: delays(0.5, 10),
      waitsForPerson: fc.constantFrom(undefined, true),
    }),
    standby: fc.record({
      factor: fc.constantFrom(0, 0.5, 1),
      latent: fc.constantFrom(0, 0, 0.3, 1),
      test: times(5, 200),
    }),
    commonCause: fc.option(
      fc.record({
        every: times(500, 5000),
        detection: delays(0.01, 5),
        repair: delays(0.5, 50),
        needsCrew: fc.boolean(),
      }),
      { nil: undefined },
    ),
    survivorsFailWhileDown: fc.constantFrom(true, true, false),
    backup: fc.record({
      every: fc.constant(24 * HOUR),
      takes: fc.constant(HOUR),
      declare: delays(0.1, 5),
      provision: delays(0.1, 5),
      restore: delays(0.1, 20),
    }),
  });
}

/**
 * Generates rolling maintenance, which may replace components. It is rare, and absent from multi-site designs, because
 * it multiplies the states and would leave too few small chains.
 */
function maintenancePlans(architecture: Architecture, times: Times): Arbitrary<SpecDraft["maintenance"]> {
  if (isMultiSiteArchitecture(architecture)) return fc.constant(undefined);
  const plan = fc.record({
    origin: fc.constant("patching"),
    every: times(200, 2000),
    takes: orImmediate(times)(0.1, 5),
    window: fc.option(times(1, 5), { nil: undefined }),
    rolling: fc.constant(true),
    replaces: fc.constantFrom([], MODE_NAMES.slice(0, 1)),
    atOnce: fc.constantFrom(1, 2),
  });
  return fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: plan.map((one) => [one]) });
}

/** Generates two sites that can be destroyed or go down, and a recovery between them, for multi-site designs only. */
function severalSites(architecture: Architecture, times: Times, nodes: number): Arbitrary<Partial<SpecDraft>> {
  if (!isMultiSiteArchitecture(architecture) || nodes < 2) return fc.constant({});
  const delays = orImmediate(times);
  const fails = fc.record({
    life: times(500, 5000),
    repair: delays(1, 200),
    detection: delays(0.01, 1),
    restart: delays(0.01, 1),
    destroys: fc.boolean(),
  });
  const step = fc.record({
    name: fc.constantFrom("redirect", "scaleUp", "verify"),
    takes: delays(0.1, 2),
    success: fc.constantFrom(1, 0.8),
  });
  const first = Math.ceil(nodes / 2);
  const site = (name: string, first: number, end: number) =>
    fc.record({
      name: fc.constant(name),
      kind: fc.constant("site" as const),
      first: fc.constant(first),
      end: fc.constant(end),
      within: fc.constant(-1),
      fails,
    });
  const recovery = fc.record({
    detect: delays(0.01, 1),
    declare: delays(0.1, 2),
    automatic: fc.constant(false),
    steps: fc.array(step, { minLength: 1, maxLength: 2 }),
    manual: times(0.5, 10),
    failback: fc.option(fc.record({ after: delays(1, 100), takes: delays(0.01, 1) }), { nil: undefined }),
    comeBack: delays(0.1, 2),
    lag: delays(0.01, 1),
  });
  const sites = fc.tuple(site("main", 0, first), site("other", first, nodes));
  const drawn = architecture.secondSite ? fc.record({ sites, recovery }) : fc.record({ sites });
  return drawn as Arbitrary<Partial<SpecDraft>>;
}

/** Returns the draft without anything that takes down several nodes at once. */
export const withoutShocks = (draft: SpecDraft): SpecDraft => ({
  ...draft,
  commonCause: undefined,
  maintenance: undefined,
  sites: draft.sites?.map((site) => ({ ...site, fails: undefined })),
});

/** Returns whether an architecture accepts a draft, and the service is up when everything is new. */
function fits(architecture: Architecture, draft: SpecDraft): boolean {
  const spec = buildSpec(draft);
  return architecture.complaints(spec).length === 0 && servesWhenNew(architecture, spec);
}

function servesWhenNew(architecture: Architecture, spec: ClusterSpec): boolean {
  const { model } = architecture.design(spec);
  const levels = new Float64Array(model.levels.length);
  model.measure(model.newWorld(), levels);
  return levels[0] === 0;
}

/** Generates clusters of an architecture with arbitrary distributions, for tests that only simulate. */
export const anyDraft = (architecture: Architecture): Arbitrary<SpecDraft> =>
  nodeCounts(architecture, 6)
    .chain((nodes) => anyCluster(architecture, anyTimes, nodes, 3))
    .filter((draft) => fits(architecture, draft));

/** Generates clusters of an architecture that are exact Markov chains. */
export const exponentialDraft = (architecture: Architecture): Arbitrary<SpecDraft> =>
  nodeCounts(architecture, 4)
    .chain((nodes) => anyCluster(architecture, exponentialTimes, nodes, 2))
    .filter((draft) => fits(architecture, draft));

/**
 * Generates clusters with base semantics: one node class with one failure mode, hot spares and exponential
 * distributions.
 */
export function baseDraft(architecture: Architecture, cluster = anyCluster): Arbitrary<SpecDraft> {
  // Each failback costs an outage, so an improvement could increase downtime by causing more of them.
  const stays = ({ recovery }: SpecDraft) => recovery && { ...recovery, failback: undefined };
  const plain = (draft: SpecDraft): SpecDraft => ({
    ...draft,
    recovery: stays(draft),
    // With several pods per node, pods spread out as nodes return, so a service that needs all of them depends on more
    // nodes.
    pods: draft.pods && { ...draft.pods, perNode: 1 },
    classes: [{ name: "a", count: draft.nodes, modes: draft.classes[0].modes.slice(0, 1).map(ordinary) }],
    standby: { ...draft.standby, factor: 1, latent: 0 },
    commonCause: undefined,
    maintenance: undefined,
    survivorsFailWhileDown: true,
  });
  return nodeCounts(architecture, 5)
    .chain((nodes) => cluster(architecture, exponentialTimes, nodes, 1))
    .map(plain)
    .filter((draft) => fits(architecture, draft));
}

const ordinary = (mode: ModeDraft): ModeDraft => ({
  ...mode,
  recovery: "failover",
  needsCrew: true,
  restarts: undefined,
  parts: { count: 1, need: 1, swap: IMMEDIATE },
});

/** Generates the node counts that an architecture accepts, up to `max`. */
function nodeCounts(architecture: Architecture, max: number): Arbitrary<number> {
  const accepted = Array.from({ length: max }, (_, i) => i + 1).filter((nodes) => {
    const [draft] = fc.sample(anyCluster(architecture, exponentialTimes, nodes, 1), { numRuns: 1 });
    return (
      architecture.complaints(buildSpec({ ...draft, need: undefined, spares: undefined, load: undefined })).length === 0
    );
  });
  return fc.constantFrom(...accepted);
}

/** Returns a distribution draft with its mean divided by `factor`. */
export function speedUp(draft: DistributionDraft, factor: number): DistributionDraft {
  return { ...draft, mean: draft.mean / factor };
}

/** Returns the draft with `change` applied to every failure mode. */
export function withModes(draft: SpecDraft, change: (mode: ModeDraft) => ModeDraft): SpecDraft {
  return { ...draft, classes: draft.classes.map((kind) => ({ ...kind, modes: kind.modes.map(change) })) };
}

/** Which side may continue in a partitioned cluster, and whether lost nodes are fenced. */
export interface MembershipPolicy {
  readonly quorum: "none" | "majority" | "majority with witness" | "votequorum, waiting for all" | "dynamic";
  readonly fencing: boolean | "watchdog";
}

const QUORUMS = ["none", "majority", "majority with witness", "votequorum, waiting for all", "dynamic"] as const;
export const POLICIES: readonly MembershipPolicy[] = [
  ...QUORUMS.flatMap((quorum) => [false, true].map((fencing) => ({ quorum, fencing }))),
  { quorum: "majority", fencing: "watchdog" },
];

function getQuorumPolicy({ quorum }: MembershipPolicy): "none" | "majority" | "votequorum" | "dynamic" {
  if (quorum === "none") return "none";
  if (quorum.startsWith("majority")) return "majority";
  return quorum.startsWith("dynamic") ? "dynamic" : "votequorum";
}

/**
 * Generates clusters of at most three nodes with base semantics and the given policy, in two racks whose link fails
 * often. Fencing is reliable: if an attempt fails, an operator confirms that the node is off.
 */
export function partitionableDraft(architecture: Architecture, policy: MembershipPolicy): Arbitrary<SpecDraft> {
  const delays = orImmediate(exponentialTimes);
  const divided = fc.record({
    link: fc.record({ life: exponentialTimes(50, 500), repair: exponentialTimes(0.5, 20) }),
    notice: delays(0.01, 2),
    stop: delays(0.01, 2),
    delay: exponentialTimes(0.01, 2),
    action: delays(0.01, 2),
    success: fc.constantFrom(1, 0.5),
    witness: fc.record({ life: exponentialTimes(100, 1000), repair: exponentialTimes(1, 20) }),
  });
  return fc
    .tuple(
      baseDraft(architecture, withoutMaintenance).filter(({ nodes }) => nodes <= 3),
      divided,
    )
    .map(([draft, { link, notice, stop, delay, action, success, witness }]) => ({
      ...draft,
      network: {
        racks: [
          { name: "east", nodes: draft.nodes - 1 },
          { name: "west", nodes: 1 },
        ],
        rings: 1,
        links: [{ between: [0, 1] as const, paths: 1, ...link }],
        detection: notice,
        resync: { law: "exponential" as const, mean: 1 },
      },
      quorum: {
        policy: getQuorumPolicy(policy),
        votequorum: { window: IMMEDIATE, waitForAll: true },
        commits: false,
        whenLost: policy.quorum === "none" ? ("ignore" as const) : ("stop" as const),
        stop,
        witness: policy.quorum.endsWith("with witness")
          ? { ...witness, votes: 1, grants: "largest" as const }
          : undefined,
      },
      fencing: policy.fencing
        ? {
            delay,
            delayIfServing: { ...delay, mean: 2 * delay.mean },
            action,
            success,
            attempts: 2,
            confirm: { law: "exponential" as const, mean: 2 },
            reboot: { law: "exponential" as const, mean: 0.1 },
            failsWith: [],
            watchdog:
              policy.fencing === "watchdog" ? { timeout: delay, wait: { ...delay, mean: 2 * delay.mean } } : undefined,
          }
        : undefined,
    }));
}

const PARTITION_KINDS = ["split", "one-way", "bridge", "one", "majority"] as const;

/** Adds a recurring partition, whose kind cycles with `i`, and false suspicions of live nodes. */
export function withNetworkFaults(draft: SpecDraft, i: number): SpecDraft {
  const kinds = PARTITION_KINDS.filter((kind) => draft.nodes > 2 || (kind !== "bridge" && kind !== "majority"));
  const kind = kinds[i % kinds.length]!;
  const sides =
    kind === "bridge"
      ? createBridgePartitionSides(draft.nodes, (node) => node === 1)
      : createSplitPartitionSides(draft.nodes, (node) => node === 0);
  const hours = (mean: number) => ({ law: "exponential" as const, mean });
  const partition = {
    kind,
    sides: partitionHasRandomSides(kind) ? undefined : sides,
    life: hours(40),
    repair: hours(4),
  };
  const link = { lossGood: 0.1, lossBad: 0.1, toBad: 0.5, toGood: 0.5 };
  const suspicion = { first: hours(20), again: hours(20), heard: hours(0.2), link };
  return { ...draft, network: { ...draft.network!, partitions: [partition], suspicion } };
}

export const buildDraftModel = (architecture: Architecture, draft: SpecDraft, scale = 1): Model =>
  architecture.design(buildSpec(draft, scale)).model;

export const isCluster = (model: Model): model is ClusterModel => "cluster" in model;
