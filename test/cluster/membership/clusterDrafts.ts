import fc, { type Arbitrary } from "fast-check";
import type { ClusterSpec } from "../../../src/cluster/clusterSpec.js";
import type { FencingSpec } from "../../../src/cluster/fencing/fencingSpec.js";
import type {
  FalseSuspicionSpec,
  NetworkPartitionSpec,
  NetworkSpec,
} from "../../../src/cluster/network/networkSpec.js";
import { PARTITION_KINDS, type PartitionKind } from "../../../src/cluster/network/partitionKindsAndSides.js";
import { resolvePartitionSides } from "../../../src/cluster/network/section/partitionValidation.js";
import type { QuorumSpec, VotequorumSpec } from "../../../src/cluster/quorum/quorumSpec.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";

/**
 * A cluster of nodes in racks, as plain data that fast-check can print and shrink. Times are in hours, and 0 is
 * immediate. `draftToScenario` writes it as a scenario.
 */
export interface ClusterDraft {
  readonly architecture: "active-passive" | "n+m" | "active-active" | "quorum";
  readonly racks: readonly number[];
  readonly links: readonly (readonly [number, number])[];
  readonly rings: number;
  readonly wires: { readonly link: number; readonly switch: number; readonly nic: number; readonly repair: number };
  /** A random partition and false suspicion, or null for none. */
  readonly partition: { readonly kind: PartitionKind; readonly life: number; readonly repair: number } | null;
  readonly suspicion: { readonly until: number; readonly heard: number } | null;
  readonly life: number;
  readonly inPlace: boolean;
  readonly detection: number;
  readonly notice: number;
  readonly takeover: number;
  readonly coverage: number;
  readonly repair: number;
  readonly quorum: {
    readonly policy: "majority" | "votequorum" | "dynamic" | "none";
    /** The Corosync options to enable under the votequorum policy. */
    readonly options: Options;
    readonly noQuorumPolicy: "stop" | "freeze";
    readonly stop: number;
    readonly tieBreaker: boolean;
    readonly witness: "no" | "apart" | "in the first rack";
  };
  readonly fencing: {
    readonly delay: number;
    readonly action: number;
    readonly success: number;
    readonly attempts: number;
    /** The watchdog timeout, or 0 for a fence device. */
    readonly watchdog: number;
  } | null;
  readonly seed: number;
}

const HOUR = 3600;
const hours = (mean: number): Distribution => (mean === 0 ? immediate() : exponential({ mean: mean * HOUR }));
const delay = fc.constantFrom(0, 0.01, 0.3, 2);

const window = exponential({ mean: 600 });
const DEVICE = { life: hours(20), repair: hours(5) };

/** Corosync options, each as a spec and as scenario text. */
const OPTIONS = {
  plain: [{ window }, ""],
  "waits for all": [{ window, waitForAll: true }, ", waitForAll: true"],
  "two node": [{ window, twoNode: true }, ", twoNode: true"],
  "last man": [
    { window, lastManStanding: true },
    ", lastManStanding: true, lastManStandingWindow: {exponential: 10min}",
  ],
  tie: [{ window, waitForAll: true, autoTieBreaker: "highest" }, ", waitForAll: true, autoTieBreaker: highest"],
  "last man and tie": [
    { window, waitForAll: true, lastManStanding: true, autoTieBreaker: "lowest" },
    ", waitForAll: true, lastManStanding: true, lastManStandingWindow: {exponential: 10min}, autoTieBreaker: lowest",
  ],
  device: [
    { window, device: { algorithm: "lms", tieBreaker: "lowest" } },
    ", device: {algorithm: lms, mtbf: 20h, mttr: {exponential: 5h}}",
  ],
} as const satisfies Record<string, readonly [VotequorumSpec, string]>;
type Options = keyof typeof OPTIONS;

/** Generates small clusters with very frequent faults. */
export const clusterDrafts: Arbitrary<ClusterDraft> = fc
  .record({
    architecture: fc.constantFrom("active-passive", "n+m", "active-active", "quorum"),
    racks: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 3 }),
    chain: fc.boolean(),
    rings: fc.constantFrom(1, 1, 2),
    wires: fc.record({
      link: fc.constantFrom(5, 50),
      switch: fc.constantFrom(0, 60),
      nic: fc.constantFrom(0, 60),
      repair: fc.constantFrom(0.5, 5),
    }),
    partition: fc.option(
      fc.record({
        kind: fc.constantFrom(...PARTITION_KINDS),
        life: fc.constantFrom(5, 50),
        repair: fc.constantFrom(0.5, 5),
      }),
    ),
    suspicion: fc.option(fc.record({ until: fc.constantFrom(2, 20), heard: fc.constantFrom(0.01, 1) })),
    life: fc.constantFrom(10, 100, 1000),
    inPlace: fc.boolean(),
    detection: delay,
    notice: delay,
    takeover: delay,
    coverage: fc.constantFrom(1, 0.7),
    repair: fc.constantFrom(1, 20),
    quorum: fc.record({
      policy: fc.constantFrom("majority", "majority", "votequorum", "dynamic"),
      options: fc.constantFrom(...(Object.keys(OPTIONS) as Options[])),
      noQuorumPolicy: fc.constantFrom("stop", "freeze"),
      stop: delay,
      tieBreaker: fc.boolean(),
      witness: fc.constantFrom("no", "apart", "in the first rack"),
    }),
    fencing: fc.record({
      delay,
      action: delay,
      success: fc.constantFrom(1, 0.5, 0.1),
      attempts: fc.integer({ min: 1, max: 3 }),
      watchdog: fc.constantFrom(0, 0, 0.05, 1),
    }),
    seed: fc.nat(1_000_000),
  })
  .map(({ chain, ...draft }) => ({
    ...draft,
    racks: draft.racks.length === 1 && draft.racks[0]! < 2 ? [2] : draft.racks,
    links: draft.racks.slice(1).map((_, i): readonly [number, number] => [chain ? i : 0, i + 1]),
  }))
  .map((draft) => (draft.partition && !fits(draft.partition.kind, draft.racks) ? { ...draft, partition: null } : draft))
  .map((draft) => ({ ...draft, ...makeConsistent(draft) }));

/** Returns whether there are enough nodes for this kind of partition. */
function fits(kind: PartitionKind, racks: readonly number[]): boolean {
  const nodes = racks.reduce((sum, n) => sum + n, 0);
  return nodes >= (kind === "ring" ? 4 : kind === "majority" || kind === "bridge" ? 3 : 2);
}

/**
 * Makes the policy valid: two_node needs two nodes, watchdogs need quorum, and the quorum architecture uses a plain
 * majority.
 */
function makeConsistent({
  architecture,
  racks,
  quorum,
  fencing,
}: ClusterDraft): Pick<ClusterDraft, "quorum" | "fencing"> {
  const pair = racks.reduce((sum, n) => sum + n, 0) === 2;
  const options = quorum.options === "two node" && !pair ? "plain" : quorum.options;
  const isTwoNode = quorum.policy === "votequorum" && options === "two node";
  return {
    quorum: { ...quorum, options, policy: architecture === "quorum" ? "majority" : quorum.policy },
    fencing: fencing && { ...fencing, watchdog: isTwoNode ? 0 : fencing.watchdog },
  };
}

/** Builds the cluster spec of a draft. A network element with a lifetime of 0 never fails. */
export function draftToSpec(draft: ClusterDraft): ClusterSpec {
  const { racks, quorum, fencing } = draft;
  const nodes = racks.reduce((sum, n) => sum + n, 0);
  const mode = {
    name: "hardware",
    life: hours(draft.life),
    detection: hours(draft.detection),
    repair: hours(draft.repair),
    needsCrew: true,
    recovery: draft.inPlace ? ("in-place" as const) : ("failover" as const),
    parts: { count: 1, need: 1, swap: immediate() },
  };
  return {
    nodes,
    classes: [{ name: "node", count: nodes, modes: [mode] }],
    spares: draft.architecture === "n+m" ? Math.max(1, Math.floor(nodes / 2)) : undefined,
    crews: 1,
    takeover: { law: hours(draft.takeover), coverage: draft.coverage, manual: hours(1) },
    standby: { factor: 1, latent: 0, test: immediate() },
    survivorsFailWhileDown: true,
    backup: { every: 1, takes: 1, declare: immediate(), provision: immediate(), restore: immediate() },
    network: buildNetwork(draft),
    quorum: quorum.policy === "votequorum" ? buildVotequorum(quorum, nodes) : buildQuorum(quorum),
    fencing: fencing ? buildFencing(fencing) : undefined,
  };
}

function buildNetwork({ racks, links, rings, wires, notice, partition, suspicion }: ClusterDraft): NetworkSpec {
  const wire = (life: number) => (life > 0 ? { life: hours(life), repair: hours(wires.repair) } : undefined);
  return {
    racks: racks.map((nodes, i) => ({ name: `r${i}`, nodes })),
    rings,
    links: links.map((between) => ({ between, paths: 1, ...wire(wires.link)! })),
    switch: wire(wires.switch),
    nic: wire(wires.nic),
    detection: hours(notice),
    resync: hours(1),
    partitions: partition ? [buildPartition(partition, racks)] : [],
    suspicion: suspicion ? buildSuspicion(suspicion) : undefined,
  };
}

/** Builds a partition. A split or one-way partition isolates the first node, and a bridge uses the middle one. */
function buildPartition(
  { kind, life, repair }: NonNullable<ClusterDraft["partition"]>,
  racks: readonly number[],
): NetworkPartitionSpec {
  const raw = { kind, nodes: kind === "split" || kind === "one-way" ? ["node-1"] : undefined };
  const named = racks.map((nodes, i) => ({ name: `r${i}`, nodes }));
  return { kind, sides: resolvePartitionSides(raw, named), life: hours(life), repair: hours(repair) };
}

function buildSuspicion({ until, heard }: NonNullable<ClusterDraft["suspicion"]>): FalseSuspicionSpec {
  const first = hours(until);
  return { first, again: first, heard: hours(heard), link: { lossGood: 0.1, lossBad: 0.1, toBad: 0.5, toGood: 0.5 } };
}

function buildQuorum({ policy, noQuorumPolicy, stop, tieBreaker, witness }: ClusterDraft["quorum"]): QuorumSpec {
  return {
    policy,
    commits: false,
    whenLost: policy === "none" ? "ignore" : noQuorumPolicy,
    stop: hours(stop),
    tieBreaker: tieBreaker && policy !== "dynamic" ? 0 : undefined,
    witness:
      witness === "no"
        ? undefined
        : { life: hours(20), repair: hours(5), votes: 1, rack: witness === "apart" ? undefined : 0, grants: "largest" },
  };
}

/** Builds a votequorum spec, which has a quorum device instead of a witness and breaks ties by node. */
function buildVotequorum(quorum: ClusterDraft["quorum"], nodes: number): QuorumSpec {
  const [votequorum] = OPTIONS[quorum.options];
  const witness = { ...DEVICE, votes: Math.max(1, nodes - 1), grants: "largest" as const };
  return {
    ...buildQuorum({ ...quorum, tieBreaker: false, witness: "no" }),
    votequorum,
    witness: "device" in votequorum ? witness : undefined,
  };
}

function buildFencing({
  delay,
  action,
  success,
  attempts,
  watchdog,
}: NonNullable<ClusterDraft["fencing"]>): FencingSpec {
  return {
    delay: hours(delay),
    delayIfServing: delay === 0 ? deterministic({ value: 60 }) : hours(2 * delay),
    action: hours(action),
    success,
    attempts,
    confirm: hours(2),
    reboot: hours(0.1),
    failsWith: [],
    watchdog: watchdog > 0 ? { timeout: hours(watchdog), wait: hours(2 * watchdog) } : undefined,
  };
}

/** Writes a draft as a runnable scenario, to trace a counterexample. */
export function draftToScenario(draft: ClusterDraft): string {
  const { racks, links, wires, quorum, fencing, partition, suspicion } = draft;
  const distribution = (mean: number) => (mean === 0 ? "immediate" : `{exponential: ${mean}h}`);
  const wire = (life: number) => `{mtbf: {exponential: ${life}h}, mttr: {exponential: ${wires.repair}h}}`;
  const witness = {
    no: "",
    apart: ", witness: {mtbf: 20h, mttr: {exponential: 5h}}",
    "in the first rack": ", witness: {mtbf: 20h, mttr: {exponential: 5h}, rack: r0}",
  };
  const stop =
    quorum.policy === "none" ? "" : `, noQuorumPolicy: ${quorum.noQuorumPolicy}, stop: ${distribution(quorum.stop)}`;
  const counts = quorum.policy === "votequorum";
  const tie = quorum.tieBreaker && !counts && quorum.policy !== "dynamic" ? ", tieBreaker: r0" : "";
  const options = counts ? OPTIONS[quorum.options][1] : witness[quorum.witness];
  const nodes = racks.reduce((sum, n) => sum + n, 0);
  return [
    "title: Two writers",
    `architecture: ${draft.architecture}`,
    `nodes: ${nodes}`,
    ...(draft.architecture === "n+m" ? [`service: {spares: ${Math.max(1, Math.floor(nodes / 2))}}`] : []),
    `node: {failures: {hardware: {mtbf: ${draft.life}h, mttr: ${distribution(draft.repair)}, recovery: ${draft.inPlace ? "in-place" : "failover"}}}}`,
    `detection: ${distribution(draft.detection)}`,
    `failover: ${distribution(draft.takeover)}`,
    `coverage: ${100 * draft.coverage}%`,
    "manualRecovery: {exponential: 1h}",
    "crews: 1",
    "network:",
    `  racks: [${racks.map((n, i) => `{name: r${i}, nodes: ${n}}`).join(", ")}]`,
    `  links: [${links.map(([a, b]) => `{between: [r${a}, r${b}]}`).join(", ")}]`,
    `  link: ${wire(wires.link)}`,
    `  rings: ${draft.rings}`,
    ...(wires.switch > 0 ? [`  switch: ${wire(wires.switch)}`] : []),
    ...(wires.nic > 0 ? [`  nic: ${wire(wires.nic)}`] : []),
    `  detection: ${distribution(draft.notice)}`,
    ...(partition
      ? [
          `  partitions: [{kind: ${partition.kind}${/split|one-way/.test(partition.kind) ? ", nodes: [node-1]" : ""}, mtbf: ${partition.life}h, mttr: ${distribution(partition.repair)}}]`,
        ]
      : []),
    ...(suspicion ? [`  # a living node is taken for dead every ${suspicion.until} h, for ${suspicion.heard} h`] : []),
    "  resync: {exponential: 1h}",
    `quorum: {policy: ${quorum.policy}${stop}${tie}${options}}`,
    ...(fencing && fencing.watchdog > 0
      ? [
          `fencing: {watchdog: ${distribution(fencing.watchdog)}, watchdogWait: ${distribution(2 * fencing.watchdog)}, confirm: {exponential: 2h}, reboot: {exponential: 0.1h}}`,
        ]
      : []),
    ...(fencing && fencing.watchdog === 0
      ? [
          `fencing: {delay: ${distribution(fencing.delay)}, delayIfServing: ${fencing.delay === 0 ? "60s" : distribution(2 * fencing.delay)}, action: ${distribution(fencing.action)}, success: ${100 * fencing.success}%, attempts: ${fencing.attempts}, confirm: {exponential: 2h}, reboot: {exponential: 0.1h}}`,
        ]
      : []),
    `seed: ${draft.seed}`,
    "",
  ].join("\n");
}
