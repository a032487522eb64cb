import type { Finding } from "../../../input/diagnostics/problem.js";
import { type About, section, type Warning } from "../../section.js";
import type { NetworkSpec, WireSpec } from "../networkSpec.js";
import { lossFindings } from "./lossChecks.js";
import { linkFindings, rackFindings } from "./networkChecks.js";
import { networkOf } from "./networkOf.js";
import { type NetworkDocument, network as schema } from "./networkSchema.js";
import { partitionFindings } from "./partitionChecks.js";

type Whole = {
  readonly nodes: number;
  readonly network?: NetworkSpec | undefined;
  readonly quorum?: object | undefined;
  readonly fencing?: object | undefined;
  readonly partitionHandling?: { readonly warnings: readonly Warning[] } | undefined;
};

/** The `network:` section of a scenario: racks, links and their failures. */
export const network = section({
  schema,
  reads: ["nodes", "nodeClasses", "architecture"],
  spec: ({ network: written }: NetworkDocument, ground) => networkOf(written, ground),
  findings: (document: NetworkDocument, { nodes }: About): Finding[] => [
    ...rackFindings(document, nodes),
    ...linkFindings(document),
    ...partitionFindings(document, nodes),
    ...lossFindings(document, nodes),
  ],
  /** Warns about a failover pair whose scenario does not say how it prevents split-brain. */
  warnings({ nodes, network, quorum, fencing, partitionHandling }: Whole, { design, state, onPlatform }) {
    if (partitionHandling) return [...partitionHandling.warnings];
    const isFailoverPair = nodes === 2 && design.failsOver && state !== "stateless";
    if (!isFailoverPair || network || quorum || fencing || onPlatform) return [];
    const text =
      "two nodes, no witness, no fencing: that they lose sight of each other is not in these figures (network:)";
    return [{ code: "pair-partition-not-modelled", text }];
  },
  delays: ({ network }: Whole) => (network ? [...wiresOf(network).map(({ repair }) => repair), network.resync] : []),
  lives: ({ network }: Whole) => (network ? wiresOf(network).map(({ life }) => life) : []),
  leavesOut({ network, quorum, fencing, partitionHandling }: Whole) {
    if (partitionHandling) return ["latency and loss in the network; clients on the smaller side of a partition"];
    if (network) return ["latency and loss in the network; clients that reach only some racks"];
    return [quorum || fencing ? "network partitions (network:)" : "network partitions, quorum and split-brain"];
  },
});

/** Returns every element of a network that can fail. */
const wiresOf = ({ links, partitions = [], switch: box, nic }: NetworkSpec): WireSpec[] => [
  ...links,
  ...partitions,
  ...(box ? [box] : []),
  ...(nic ? [nic] : []),
];
