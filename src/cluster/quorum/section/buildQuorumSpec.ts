import { buildDistribution } from "../../../input/distributions/buildFromNotation.js";
import type { PresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { immediate } from "../../../kernel/distributions/immediate.js";
import { type Place, resolvePlaces } from "../../failureDomains/place.js";
import { listFailureDomainNames } from "../../failureDomains/sitesSection.js";
import { buildNetworkElementSpec } from "../../network/section/buildNetworkSpec.js";
import type { RawNetwork } from "../../network/section/networkSchema.js";
import { listRackNames } from "../../network/section/networkValidation.js";
import type { ScenarioSectionDefaultsContext } from "../../scenarioSection.js";
import type { QuorumSpec, VotequorumSpec, WitnessSpec } from "../quorumSpec.js";
import type { RawQuorumBlock } from "./quorumSchema.js";
import type { QuorumValidationInput } from "./quorumValidation.js";

/** Builds the quorum spec of a validated scenario, or returns undefined if it specifies neither quorum nor votes. */
export function buildQuorumSpec(
  { quorum, network, sites }: QuorumValidationInput,
  { nodes, defaults }: ScenarioSectionDefaultsContext,
): QuorumSpec | undefined {
  const votes = listVotes(network);
  if (quorum === undefined && votes === undefined) return undefined;
  const raw: RawQuorumBlock = typeof quorum === "string" ? { policy: quorum } : (quorum ?? {});
  const names = listRackNames({ network });
  const policy = raw.policy ?? "majority";
  const whenLost = raw.noQuorumPolicy ?? (policy === "none" ? "ignore" : defaultNoQuorumPolicy(defaults));
  const stops = policy !== "none" && whenLost === "stop";
  return {
    policy,
    commits: raw.majorityWrites ?? false,
    whenLost,
    stop: buildDistribution(raw.stop ?? (stops ? defaults.law("quorum.stop") : "immediate")),
    votes,
    tieBreaker: raw.tieBreaker === undefined ? undefined : names.indexOf(raw.tieBreaker),
    witness: buildWitness(
      raw.witness ?? deviceAsWitness(raw.device, nodes),
      names,
      (name) => resolvePlaces([name], listFailureDomainNames(sites), nodes)[0]!,
      defaults,
    ),
    ...(policy === "autopilot" && {
      autopilot: {
        stable: buildDistribution(raw.stabilization ?? defaults.law("quorum.stabilization")),
        redundancyZones: raw.redundancyZones ?? false,
      },
    }),
    ...(policy === "votequorum" && { votequorum: buildVotequorum(raw, defaults) }),
  };
}

function defaultNoQuorumPolicy(defaults: PresetDefaultsTracker): "stop" | "freeze" | "ignore" {
  const policy = defaults.word("quorum.noQuorumPolicy");
  return policy === "freeze" || policy === "ignore" ? policy : "stop";
}

function listVotes(network: RawNetwork | undefined): number[] | undefined {
  const racks = network?.racks ?? [];
  if (racks.every(({ votes }) => votes === undefined)) return undefined;
  return racks.flatMap(({ nodes, votes }) => new Array<number>(nodes).fill(votes ?? 1));
}

function buildWitness(
  raw: RawQuorumBlock["witness"],
  racks: readonly string[],
  locate: (name: string) => Place,
  defaults: PresetDefaultsTracker,
): WitnessSpec | undefined {
  if (raw === undefined || raw === "none") return undefined;
  const fields = typeof raw === "string" ? { kind: raw } : raw;
  return {
    ...buildNetworkElementSpec(fields, fields.kind ?? "node", defaults, "witness"),
    votes: fields.votes ?? 1,
    rack: fields.rack === undefined ? undefined : racks.indexOf(fields.rack),
    ...(fields.in !== undefined && locate(fields.in)),
    grants: fields.grants ?? "largest",
  };
}

type RawDevice = RawQuorumBlock["device"];

/** Builds Corosync's votequorum options from a validated scenario. */
function buildVotequorum(raw: RawQuorumBlock, defaults: PresetDefaultsTracker): VotequorumSpec {
  const { twoNode, waitForAll, autoTieBreaker, lastManStanding, lastManStandingWindow, allowDownscale } = raw;
  const window = (): NonNullable<typeof lastManStandingWindow> =>
    lastManStandingWindow ?? defaults.law("quorum.lastManStandingWindow");
  const device = toDeviceBlock(raw.device);
  return {
    ...(twoNode !== undefined && { twoNode }),
    ...(waitForAll !== undefined && { waitForAll }),
    ...(autoTieBreaker !== undefined && {
      autoTieBreaker:
        typeof autoTieBreaker === "string" ? parseAutoTieBreaker(autoTieBreaker) : autoTieBreaker.map(parseNodeName),
    }),
    ...(lastManStanding !== undefined && { lastManStanding }),
    ...(allowDownscale !== undefined && { allowDownscale }),
    window: lastManStanding ? buildDistribution(window()) : immediate(),
    device: device && { algorithm: device.algorithm, tieBreaker: parseTieBreaker(device.tieBreaker ?? "lowest") },
  };
}

/** Converts a quorum device to a witness, with its failure behavior, location and votes. */
function deviceAsWitness(raw: RawDevice, nodes: number) {
  const device = toDeviceBlock(raw);
  if (device === undefined) return undefined;
  const { algorithm, kind, mtbf, mttr, rack } = device;
  return { kind, mtbf, mttr, rack, in: device.in, votes: algorithm === "ffsplit" ? 1 : Math.max(1, nodes - 1) };
}

const toDeviceBlock = (raw: RawDevice) => (typeof raw === "string" ? { algorithm: raw } : raw);

/** Converts a node name to its index: node-1 is node 0. */
const parseNodeName = (name: string): number => Number(name.slice("node-".length)) - 1;

function parseAutoTieBreaker(raw: string): "lowest" | "highest" | readonly number[] {
  const tie = parseTieBreaker(raw);
  return typeof tie === "number" ? [tie] : tie;
}

const parseTieBreaker = (raw: string): "lowest" | "highest" | number =>
  raw === "lowest" || raw === "highest" ? raw : parseNodeName(raw);
