import type { BadWeeksSpec, ClusterSpec, FailureModeSpec } from "../../cluster/clusterSpec.js";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { advice, flag, say } from "../../input/format/messages/message.js";
import { toProblemText } from "../../input/format/messages/problemText.js";
import type { PresetDefaultsTracker } from "../../input/presets/defaultsTracker.js";
import { listEntries } from "../../kernel/collections.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { RawFailureMode } from "../clusterSchema.js";
import type { RawScenario } from "../schema.js";
import { countGpusPerServer, GPUS_PER_SERVER, peekGpusPerServer } from "./gpuServers.js";

/** The faults of a GPU server that need a repair, and those that a restart ends. */
const REPAIR_MODE = "gpu";
export const GPU_RESTART_MODE = "gpuRestart";
export const GPU_SERVER_MODES: readonly string[] = [REPAIR_MODE, GPU_RESTART_MODE];

/** Whether a cluster fails as the presets of GPU servers say, instead of by failure modes of its own. */
export const hasGpuServerFailures = ({ classes }: Pick<ClusterSpec, "classes">): boolean =>
  classes.some(({ modes }) => modes.some(({ name, badWeeks }) => badWeeks || name === GPU_RESTART_MODE));

/**
 * Completes the lifetime of a failure mode. Unless the mode states it, that of a GPU server is in proportion to its GPUs, and
 * its repairs come in bad weeks.
 */
export function adaptGpuLifetime(
  life: Distribution,
  name: string,
  mode: RawFailureMode,
  raw: RawScenario,
  defaults: PresetDefaultsTracker,
): Pick<FailureModeSpec, "life" | "badWeeks"> {
  const isPreset =
    GPU_SERVER_MODES.includes(name) && (mode.mtbf ?? mode.every) === undefined && life.kind === "exponential";
  if (!isPreset) return { life };
  const gpus = countGpusPerServer(raw) || GPUS_PER_SERVER;
  const badWeeks = name === REPAIR_MODE && !mode.parts && !mode.repeats && resolveBadWeeks(defaults);
  return { life: exponential({ mean: (life.mean * GPUS_PER_SERVER) / gpus }), ...(badWeeks && { badWeeks }) };
}

function resolveBadWeeks(defaults: PresetDefaultsTracker): BadWeeksSpec | undefined {
  const factor = defaults.count("failures.gpu.badWeeks.factor");
  if (factor === 1) return undefined;
  const share = defaults.fraction("failures.gpu.badWeeks.share");
  const length = defaults.seconds("failures.gpu.badWeeks.length");
  return share > 0 && share < 1 && length > 0 ? { share, length, factor } : undefined;
}

/** Whether a technician has to repair a node in less than the measured time of GPU servers. */
export function hasFasterGpuRepairs(spec: ClusterSpec, defaults: PresetDefaultsTracker): boolean {
  const measured = buildDistribution(defaults.unrecorded.law("failures.gpu.repair")).mean;
  return spec.classes.some(({ modes }) => modes.some(({ needsCrew, repair }) => needsCrew && repair.mean < measured));
}

/** Warns if GPU servers have their own failure rates but no repair time, in a document that is not validated yet. */
export function warnOfOrdinaryRepairs(document: unknown): ValidationFinding[] {
  const { node, mttr, repairContract } = Object(document);
  const modes = listEntries(node?.failures).map(([name, mode]) => ({ name, ...Object(mode) }));
  const own = modes.find(({ name }) => name === REPAIR_MODE) ?? modes.find(({ name }) => name === "hardware");
  if (!own?.mtbf || (own.mttr ?? mttr ?? repairContract) !== undefined || peekGpusPerServer(document) === 0) return [];
  const message = say`with its own MTBF, a GPU server is repaired within hours, under an ordinary contract, and has no bad weeks. Measured repairs take days${advice`; give yours with ${flag("--mttr")}`}`;
  return [{ path: ["node", "failures", own.name, "mtbf"], ...toProblemText(message) }];
}
