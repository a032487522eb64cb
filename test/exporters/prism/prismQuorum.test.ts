import { fileURLToPath } from "node:url";
import fc, { type Arbitrary } from "fast-check";
import { describe, expect, it } from "vitest";
import { quorumArchitecture } from "../../../src/architectures/quorum.js";
import { loadScenarioAndClusterDesign } from "../../../src/cli/scenarioLoading.js";
import type { ClusterConfig } from "../../../src/cluster/clusterConfig.js";
import type { ClusterModel } from "../../../src/cluster/clusterModel.js";
import type { ClusterSpec, FailureModeSpec } from "../../../src/cluster/clusterSpec.js";
import type { MembershipConfig } from "../../../src/cluster/membership/membershipConfig.js";
import type { InterRackLinkSpec, NetworkSpec } from "../../../src/cluster/network/networkSpec.js";
import type { QuorumSpec } from "../../../src/cluster/quorum/quorumSpec.js";
import { listPrismExportBlockers } from "../../../src/exporters/prism/exportBlockers.js";
import { exportPrismModel } from "../../../src/exporters/prism/prismModel.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import { computeHasimMetrics, expectSameMetrics, solvePrismExport } from "./prismMetrics.js";

const HOUR = 3600;
const hours = (mean: number) => exponential({ mean: mean * HOUR });
const now = immediate();

const reference = (name: string) =>
  loadScenarioAndClusterDesign(
    fileURLToPath(new URL(`../../../scenarios/reference/${name}.yaml`, import.meta.url)),
    {},
  );

function exportOrThrow(config: ClusterConfig, title = "votes", horizon = 300 * HOUR) {
  const text = exportPrismModel(config, title, horizon);
  if ("blockers" in text) throw new Error(text.blockers.join("; "));
  return text;
}

/**
 * Static-majority quorum over two racks, as a Markov chain; solved with PRISM 4.10 and with an independent elimination without
 * subtraction (Grassmann, Taksar & Heyman, 1985). Times in hours.
 */
const PUBLISHED = {
  Q1: [7.1260314437316e-5, 0.00099498932837683, 0.62376120648384, 0.22671756504037, 34059.965369258],
  Q2: [1.344994405729e-5, 0.0009989689066709, 0.11775088358361, 0.080221400358724, 104717.5915204],
} as const;
const NAMES = ["unavailability", "partitionedShare", "missionDowntime", "unreliability", "mttf"];

describe.each(["Q1", "Q2"] as const)("the PRISM export of %s", (name) => {
  const { scenario, design } = reference(name);
  const text = exportOrThrow((design.model as ClusterModel).cluster.config, scenario.title, scenario.horizon);
  const published = new Map(PUBLISHED[name].map((value, i) => [NAMES[i], value]));

  it("gives the published metrics within 1e-9", () => expectSameMetrics(published, solvePrismExport(text), 1e-9));

  it("gives different metrics if any rate, crew or command changes", () => {
    const expectDifferent = (from: string, to: string) => {
      expect(text.model).toContain(from);
      const model = text.model.replace(from, to);
      expect(
        () => expectSameMetrics(published, solvePrismExport({ ...text, model }), 1e-9),
        `${from} > ${to}`,
      ).toThrow();
    };
    const rates = text.model.match(/const double \w+ = [^;]+/g) ?? [];
    const commands = text.model.match(/^ {2}\[\w*\] .* -> .*$/gm) ?? [];
    expect([rates.length, commands.length]).toEqual([4, 6]);
    for (const rate of rates) expectDifferent(rate, `${rate}*0.999999`);
    for (const command of commands) expectDifferent(command, "");
    expectDifferent("crews_A = 1", "crews_A = 2");
    expectDifferent(">=need", ">need");
  });
});

describe("reports what the quorum model cannot express", () => {
  const { config } = (reference("Q1").design.model as ClusterModel).cluster;
  const { network, quorum: votes } = config.membership as MembershipConfig;
  const [kind] = config.classes;
  const [mode] = kind.modes;
  const withNetwork = (changes: Partial<NetworkSpec>): Partial<ClusterConfig> => ({
    membership: { network: { ...network, ...changes }, quorum: votes, fencing: undefined },
  });
  const withQuorum = (changes: Partial<QuorumSpec>): Partial<ClusterConfig> => ({
    membership: { network, quorum: { ...votes, ...changes }, fencing: undefined },
  });
  const withModes = (...modes: FailureModeSpec[]): Partial<ClusterConfig> => ({ classes: [{ ...kind, modes }] });
  const wire = { life: hours(1000), repair: hours(2) };

  it.each<[string, Partial<ClusterConfig>, RegExp]>([
    ["no majority", withQuorum({ commits: false }), /writes do not all need a majority$/],
    ["detection", withModes({ ...mode, detection: hours(1) }), /delays in a quorum cluster \(detection\)/],
    [
      "delayed partition detection",
      withNetwork({ detection: hours(1) }),
      /delays in a quorum cluster \(network.detection\)/,
    ],
    [
      "people",
      { takeover: { ...config.takeover, coverage: 0.9, manual: hours(1) } },
      /delays in a quorum cluster \(takeover\)/,
    ],
    [
      "restarts in place",
      withModes({ ...mode, recovery: "in-place" }),
      /keeps its role while it restarts after "hardware"/,
    ],
    ["two failure modes", withModes(mode, { ...mode, name: "os" }), /2 failure modes/],
    ["followers that age less", { standby: { ...config.standby, factor: 0 } }, /different failure rates/],
    ["a common cause", { commonCause: { ...mode, every: hours(9000), needsCrew: true } }, /correlated failures/],
    ["unequal votes", withQuorum({ votes: [1, 2, 1] }), /different votes in rack A/],
    [
      "one crew for two racks",
      withNetwork({ racks: network.racks.map(({ name, nodes }) => ({ name, nodes })) }),
      /A, B sharing 1 technician/,
    ],
    ["rings", withNetwork({ rings: 2 }), /2 redundant network rings/],
    ["switches", withNetwork({ switch: wire }), /switch/],
    ["ports", withNetwork({ nic: wire }), /NIC failures/],
    [
      "five racks",
      withNetwork({
        racks: [...network.racks, ..."CDE"].map((rack) => (typeof rack === "string" ? { name: rack, nodes: 0 } : rack)),
      }),
      /5 racks/,
    ],
    ["dynamic quorum", withQuorum({ policy: "dynamic" }), /depends on earlier membership \(policy: dynamic\)/],
    [
      "Corosync's votequorum",
      withQuorum({ policy: "votequorum" }),
      /depends on earlier membership \(policy: votequorum\)/,
    ],
    [
      "a witness that recovers immediately",
      withQuorum({ witness: { ...wire, repair: now, votes: 1, grants: "first" } }),
      /MTBF or MTTR of zero/,
    ],
  ])("%s", (_, changes, clause) => {
    const text = exportPrismModel({ ...config, ...changes }, "x", HOUR);
    expect("blockers" in text && text.blockers.join("; ")).toMatch(clause);
  });
});

/** A random network and vote assignment to export. */
interface Draft {
  readonly racks: readonly { readonly nodes: number; readonly votes: number; readonly crews: number | undefined }[];
  readonly links: readonly { readonly pair: number; readonly paths: number; readonly repair: number }[];
  readonly witness:
    | { readonly votes: number; readonly rack: number | undefined; readonly grants: "largest" | "first" }
    | undefined;
  readonly tieBreaker: number | undefined;
  readonly life: number;
  readonly survivorsFailWhileDown: boolean;
}

const drafts: Arbitrary<Draft> = fc.record({
  racks: fc.array(
    fc.record({
      nodes: fc.integer({ min: 0, max: 2 }),
      votes: fc.integer({ min: 0, max: 2 }),
      crews: fc.constantFrom(1, 2),
    }),
    { minLength: 2, maxLength: 3 },
  ),
  links: fc.array(
    fc.record({
      pair: fc.integer({ min: 0, max: 2 }),
      paths: fc.constantFrom(1, 1, 2),
      repair: fc.integer({ min: 1, max: 40 }),
    }),
    { minLength: 1, maxLength: 3 },
  ),
  witness: fc.option(
    fc.record({
      votes: fc.integer({ min: 1, max: 2 }),
      rack: fc.option(fc.integer({ min: 0, max: 1 }), { nil: undefined }),
      grants: fc.constantFrom("largest", "first"),
    }),
    { nil: undefined },
  ),
  tieBreaker: fc.option(fc.integer({ min: 0, max: 1 }), { nil: undefined }),
  life: fc.integer({ min: 20, max: 200 }),
  survivorsFailWhileDown: fc.boolean(),
});

const PAIRS = [
  [0, 1],
  [1, 2],
  [0, 2],
] as const;

function buildSpec({ racks, links, witness, tieBreaker, life, survivorsFailWhileDown }: Draft): ClusterSpec {
  const nodes = racks.reduce((sum, rack) => sum + rack.nodes, 0);
  const withModes = { name: "hardware", life: hours(life), detection: now, repair: hours(5), needsCrew: true };
  const wired = links
    .map(
      ({ pair, paths, repair }): InterRackLinkSpec => ({
        between: PAIRS[pair],
        paths,
        life: hours(3 * life),
        repair: hours(repair),
      }),
    )
    .filter(({ between }) => between[1] < racks.length);
  return {
    nodes,
    classes: [
      {
        name: "node",
        count: nodes,
        modes: [{ ...withModes, recovery: "failover", parts: { count: 1, need: 1, swap: now } }],
      },
    ],
    crews: 1,
    takeover: { law: now, coverage: 1, manual: now },
    standby: { factor: 1, latent: 0, test: now },
    survivorsFailWhileDown,
    backup: { every: HOUR, takes: 0, declare: now, provision: now, restore: now },
    network: {
      racks: racks.map(({ nodes, crews }, i) => ({ name: `room ${i}`, nodes, crews })),
      rings: 1,
      links: wired,
      detection: now,
      resync: now,
    },
    quorum: {
      policy: "majority",
      commits: true,
      whenLost: "stop",
      stop: now,
      votes: racks.flatMap(({ nodes, votes }) => new Array<number>(nodes).fill(votes)),
      tieBreaker,
      witness: witness && { ...witness, life: hours(2 * life), repair: hours(7) },
    } satisfies QuorumSpec,
  };
}

/** Returns whether a draft is a valid cluster with votes, and small enough for the reader's simple solver. */
function isSmall({ racks, links, witness }: Draft): boolean {
  const nodes = racks.reduce((sum, rack) => sum + rack.nodes, 0);
  const states =
    racks.reduce((all, rack) => all * (rack.nodes + 1), witness ? 2 : 1) *
    links.reduce((all, { paths }) => all * (paths + 1), 1);
  return nodes >= 2 && states <= 72 && racks.some((rack) => rack.nodes * rack.votes > 0);
}

/** Returns a draft of two rooms joined by a link. The nodes of the first room have one vote each. */
const rooms = (first: number, second: number, votes: number, changes: Partial<Draft>): Draft => ({
  racks: [
    { nodes: first, votes: 1, crews: 1 },
    { nodes: second, votes, crews: 1 },
  ],
  links: [{ pair: 0, paths: 1, repair: 20 }],
  witness: undefined,
  tieBreaker: undefined,
  life: 100,
  survivorsFailWhileDown: true,
  ...changes,
});

/** Cases in which a tie is broken, a repair takes away the witness's vote, and equal groups compete for it. */
const EDGE_CASES: readonly Draft[] = [
  rooms(2, 2, 1, { tieBreaker: 0 }),
  rooms(1, 2, 1, { witness: { votes: 1, rack: undefined, grants: "first" } }),
  rooms(2, 1, 2, { witness: { votes: 1, rack: undefined, grants: "largest" } }),
];

describe("the export blockers", () => {
  const plain = rooms(2, 1, 1, {});
  const blockersWith = (network: object) => {
    const spec = buildSpec(plain);
    const { model } = quorumArchitecture.design({ ...spec, network: { ...spec.network!, ...network } });
    return listPrismExportBlockers((model as ClusterModel).cluster.config);
  };
  const distribution = exponential({ mean: HOUR });

  it("name partitions and false suspicion, and nothing else", () => {
    const partition = { kind: "one" as const, life: distribution, repair: distribution };
    const link = { lossGood: 0.1, lossBad: 0.1, toBad: 0.5, toGood: 0.5 };
    const suspicion = { first: distribution, again: distribution, heard: distribution, link };
    expect(blockersWith({})).toEqual([]);
    expect(blockersWith({ partitions: [partition], suspicion })).toEqual([
      "network partitions without a link failure",
      "false failure detection after lost heartbeats",
    ]);
  });
});

describe("the export of any quorum cluster", () => {
  it("matches hasim within 1e-9", { tags: "deep" }, () => {
    let partitioned = 0;
    fc.assert(
      fc.property(drafts.filter(isSmall), (draft) => {
        const { model } = quorumArchitecture.design(buildSpec(draft));
        const ours = computeHasimMetrics(model, 300 * HOUR);
        if (!Number(ours.get("mttf"))) return; // It is down in its initial state.
        if (Number(ours.get("partitionedShare")) > 0) partitioned++;
        expectSameMetrics(solvePrismExport(exportOrThrow((model as ClusterModel).cluster.config)), ours, 1e-9);
      }),
      { numRuns: 8, examples: EDGE_CASES.map((draft) => [draft]) },
    );
    expect(partitioned).toBeGreaterThanOrEqual(EDGE_CASES.length);
  });
});
