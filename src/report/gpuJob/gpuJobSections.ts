// The parts that the papers of `run`, `compare` and `plan` share for a training job on GPUs.

import { formatInteger, formatMoneyAmount, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, formatInterval, formatRoughDuration } from "../../input/units/duration.js";
import type { GpuJobOption } from "../../results/gpuJobSchema.js";
import type { ReportedAssumption } from "../../results/runResult.js";
import {
  type Block,
  type Inline,
  list,
  muted,
  paragraph,
  type Section,
  strong,
  titledSection,
} from "../format/document.js";
import { buildColumnTable } from "../format/tableColumns.js";
import { markVerdict } from "../format/verdictBlocks.js";
import { type KeyFigure, keyFigures, type ReportBlock } from "../html/reportDocument.js";
import { formatHourPrice, formatMachines, formatUsefulShare, formatWaitingShare } from "../run/gpuJobPhrases.js";
import { formatCheckpointInterval, type JobOption } from "./jobOptions.js";

const formatUseful = ({ usefulShare }: GpuJobOption): string =>
  usefulShare == null ? "–" : formatUsefulShare(usefulShare);

/** Explains the terms of these papers to a reader who runs no such jobs. */
export const JOB_TERMS: ReportBlock = paragraph(
  muted(
    "Any failed server stops the whole job. A spare takes its place, and the job resumes from its last checkpoint, which is its saved progress. If no spare is left, the job waits for a repair. Useful time is the time spent on work that is kept.",
  ),
);

/**
 * Builds the key figures of one option.
 * @param checkpointEvery in seconds; null without checkpoints.
 */
export const buildJobFigures = (
  { job, currency, costPerYear, checkpoints }: Pick<JobOption, "job" | "currency" | "costPerYear" | "checkpoints">,
  checkpointEvery: number | null | undefined,
): ReportBlock =>
  keyFigures(
    flattenAndDropFalsy<KeyFigure>(
      { label: "Spares", value: formatInteger(job.spares), note: `besides ${formatMachines(job.servers, "server")}` },
      checkpointEvery
        ? { label: "Checkpoint every", value: formatCheckpointInterval(checkpointEvery, checkpoints) }
        : { label: "Checkpoints", value: "None" },
      { label: "Useful time", value: formatUseful(job) },
      { label: "Per useful GPU-hour", value: formatHourPrice(job, currency) },
      { label: "Cost per year", value: formatRoughMoney(costPerYear, currency), note: "with the spares" },
    ),
  );

type Column = readonly [header: string, cell: (option: JobOption) => Inline];

/** Builds the table of the options, with their cost, their useful time and its price. */
export function buildJobOptionsSection(options: readonly JobOption[]): Section {
  const hasTargets = options.some(({ verdict }) => verdict);
  const columns: (Column | false)[] = [
    ["Option", ({ name }) => name],
    ["Servers", ({ job }) => formatInteger(job.servers + job.spares)],
    ["Cost per year", ({ costPerYear, currency }) => formatRoughMoney(costPerYear, currency)],
    options.every(({ costWithDowntime }) => costWithDowntime !== undefined) && [
      "With downtime",
      ({ costWithDowntime, currency }) => formatRoughMoney(costWithDowntime!, currency),
    ],
    ["Waits for repairs", ({ job }) => formatWaitingShare(job.waitingShare)],
    ["Useful time", ({ job }) => formatUseful(job)],
    ["Per useful GPU-hour", ({ job, currency }) => formatHourPrice(job, currency)],
    hasTargets && ["Targets", ({ verdict }) => (verdict ? markVerdict(verdict) : "–")],
  ];
  return titledSection(
    "Options compared",
    buildColumnTable(
      options,
      columns.filter((column) => column !== false),
      { highlight: options.findIndex(({ isChosen }) => isChosen) },
    ),
    ...(hasTargets ? [paragraph(muted("✓ all targets met, ✗ a target missed, ? inconclusive."))] : []),
    list(options.flatMap(({ name, objection }) => (objection ? `${name}: ${objection}.` : []))),
  );
}

/** Builds the paragraph with the values on which a job's figures depend, and marks those that are defaults. */
export function buildJobInputsParagraph(
  { gpus, servers, gpusPerServer, inputs }: GpuJobOption,
  currency: string,
  assumptions: readonly ReportedAssumption[],
  title = "The job",
): Block {
  /** @param fields those of the scenario that a value can come from. */
  const mark = (...fields: readonly string[]): string =>
    assumptions.some(({ what }) => fields.includes(what)) ? " (default)" : "";
  const { serverPrice, serverMtbf, repairEvery, repairTime, checkpointPause, restartTime } = inputs ?? {};
  const markRate = mark("failures.gpu.life", "failures.hardware.life");
  const sentences = flattenAndDropFalsy(
    `${formatMachines(gpus, "GPU")} on ${formatMachines(servers, "server")}, with ${gpusPerServer} in each.`,
    !!serverPrice && `A server costs ${formatMoneyAmount(serverPrice, currency)}${mark("prices.server")}.`,
    !!serverMtbf &&
      serverMtbf !== repairEvery &&
      `Each server fails every ${formatInterval(serverMtbf)}${markRate}, and a restart cures some failures.`,
    !!repairEvery && `Each server needs a repair every ${formatInterval(repairEvery)}${markRate}.`,
    !!repairTime &&
      `A repair takes ${formatRoughDuration(repairTime)} on average${mark("failures.gpu.repair", "failures.hardware.repair", "repair")}.`,
    !!checkpointPause &&
      `A checkpoint pauses the job for ${formatDuration(checkpointPause)}${mark("checkpoints.takes", "checkpoints.stall")}.`,
    !!restartTime && `Resuming from a checkpoint takes ${formatDuration(restartTime)}${mark("checkpoints.restart")}.`,
  );
  return paragraph([strong(`${title}:`), ` ${sentences.join(" ")}`]);
}

/** What no paper on such a job counts. */
export const JOB_LIMITS =
  "Costs leave out the network between the servers. A job that goes on with fewer servers is not modeled.";
