import { lawOf } from "../../../input/distributions/law.js";
import type { Defaults } from "../../../input/presets/defaults.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { racksOf } from "../../network/section/networkChecks.js";
import { wireOf } from "../../network/section/networkOf.js";
import type { WrittenNetwork } from "../../network/section/networkSchema.js";
import type { Ground } from "../../section.js";
import { domainNames } from "../../site/sitesSection.js";
import type { QuorumSpec, VotequorumSpec, WitnessSpec } from "../quorumSpec.js";
import type { QuorumDocument } from "./quorumChecks.js";
import type { QuorumBlock } from "./quorumSchema.js";

/** Builds the quorum spec of a validated scenario, or returns undefined if it specifies neither quorum nor votes. */
export function quorumOf(
  { quorum, network, sites }: QuorumDocument,
  { nodes, defaults }: Ground,
): QuorumSpec | undefined {
  const votes = votesOf(network);
  if (quorum === undefined && votes === undefined) return undefined;
  const written: QuorumBlock = typeof quorum === "string" ? { policy: quorum } : (quorum ?? {});
  const names = racksOf({ network });
  const policy = written.policy ?? "majority";
  const whenLost = written.noQuorumPolicy ?? (policy === "none" ? "ignore" : lostWord(defaults));
  const stops = policy !== "none" && whenLost === "stop";
  return {
    policy,
    commits: false,
    whenLost,
    stop: lawOf(written.stop ?? (stops ? defaults.law("quorum.stop") : "immediate")),
    votes,
    tieBreaker: written.tieBreaker === undefined ? undefined : names.indexOf(written.tieBreaker),
    witness: witnessOf(written.witness ?? deviceWitness(written.device, nodes), names, domainNames(sites), defaults),
    ...(policy === "autopilot" && {
      autopilot: {
        stable: lawOf(written.stabilization ?? defaults.law("quorum.stabilization")),
        redundancyZones: written.redundancyZones ?? false,
      },
    }),
    ...(policy === "votequorum" && { votequorum: votequorumOf(written, defaults) }),
  };
}

function lostWord(defaults: Defaults): "stop" | "freeze" | "ignore" {
  const word = defaults.word("quorum.noQuorumPolicy");
  return word === "freeze" || word === "ignore" ? word : "stop";
}

function votesOf(network: WrittenNetwork | undefined): number[] | undefined {
  const racks = network?.racks ?? [];
  if (racks.every(({ votes }) => votes === undefined)) return undefined;
  return racks.flatMap(({ nodes, votes }) => new Array<number>(nodes).fill(votes ?? 1));
}

function witnessOf(
  written: QuorumBlock["witness"],
  racks: readonly string[],
  domains: readonly string[],
  defaults: Defaults,
): WitnessSpec | undefined {
  if (written === undefined) return undefined;
  const given = typeof written === "string" ? { kind: written } : written;
  return {
    ...wireOf(given, given.kind ?? "node", defaults, "witness"),
    votes: given.votes ?? 1,
    rack: given.rack === undefined ? undefined : racks.indexOf(given.rack),
    domain: given.in === undefined ? undefined : domains.indexOf(given.in),
    grants: given.grants ?? "largest",
  };
}

type WrittenDevice = QuorumBlock["device"];

/** Builds Corosync's votequorum options from a validated scenario. */
function votequorumOf(written: QuorumBlock, defaults: Defaults): VotequorumSpec {
  const { twoNode, waitForAll, autoTieBreaker, lastManStanding, lastManStandingWindow, allowDownscale } = written;
  const window = (): NonNullable<typeof lastManStandingWindow> =>
    lastManStandingWindow ?? defaults.law("quorum.lastManStandingWindow");
  const device = blockOf(written.device);
  return {
    ...(twoNode !== undefined && { twoNode }),
    ...(waitForAll !== undefined && { waitForAll }),
    ...(autoTieBreaker !== undefined && {
      autoTieBreaker: typeof autoTieBreaker === "string" ? tieOf(autoTieBreaker) : autoTieBreaker.map(nodeNamed),
    }),
    ...(lastManStanding !== undefined && { lastManStanding }),
    ...(allowDownscale !== undefined && { allowDownscale }),
    window: lastManStanding ? lawOf(window()) : immediate(),
    device: device && { algorithm: device.algorithm, tieBreaker: tieBreakerOf(device.tieBreaker ?? "lowest") },
  };
}

/** Converts a quorum device to a witness, with its failure behavior, location and votes. */
function deviceWitness(written: WrittenDevice, nodes: number) {
  const device = blockOf(written);
  if (device === undefined) return undefined;
  const { algorithm, kind, life, repair, rack } = device;
  return { kind, life, repair, rack, votes: algorithm === "ffsplit" ? 1 : Math.max(1, nodes - 1) };
}

const blockOf = (written: WrittenDevice) => (typeof written === "string" ? { algorithm: written } : written);

/** Converts a node name to its index: node-1 is node 0. */
const nodeNamed = (name: string): number => Number(name.slice("node-".length)) - 1;

function tieOf(written: string): "lowest" | "highest" | readonly number[] {
  const tie = tieBreakerOf(written);
  return typeof tie === "number" ? [tie] : tie;
}

const tieBreakerOf = (written: string): "lowest" | "highest" | number =>
  written === "lowest" || written === "highest" ? written : nodeNamed(written);
