import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { dataRateSchema, dataSizeSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { type ArchitectureTraits, servesFromAllSites } from "../architectureTraits.js";
import { defineScenarioSection } from "../scenarioSection.js";

/** What a stateful service waits for before it serves again: access to its data, and the replay of its log. */
export interface VolumeFailoverSpec {
  /** The time to detach the storage from the failed node, and to attach it to the new one. */
  readonly detach: Distribution;
  readonly attach: Distribution;
  /** The time to replay the writes since the last checkpoint. It also applies to a restart in place. */
  readonly replay: Distribution;
}

const KINDS = ["san", "nas", "ceph", "glusterfs", "drbd", "local"] as const;
type Kind = (typeof KINDS)[number];

const kind = z.enum(KINDS);

const schema = z
  .union([
    kind,
    strictObjectSchema({
      kind: kind.describe("Where the data is; decides how long it takes to have it elsewhere, unless told."),
      detach: distributionSchema
        .optional()
        .describe("Until the storage is free of the lost node: reservations, leases, time-outs."),
      attach: distributionSchema.optional().describe("Until another node has it: mapped, checked, mounted."),
      log: dataSizeSchema
        .optional()
        .describe("The longest log there is to replay: max_wal_size, the redo logs. 0GB: none."),
      replay: dataRateSchema.optional().describe("How fast it is replayed."),
    }),
  ])
  .describe(
    "What a service with data waits for before it serves again, after takeover: storage attached, log replayed.",
  );

type RawVolume = z.output<typeof schema>;

type Document = {
  readonly volume?: RawVolume | undefined;
  readonly architecture?: string | undefined;
  readonly state?: string | undefined;
  readonly replication?: unknown;
};

/** The `volume:` section of a scenario, given as a keyword or a block. */
export const volumeSection = defineScenarioSection({
  schema,
  reads: ["architecture", "state", "replication"],
  spec({ volume: raw }: Document, { defaults }): VolumeFailoverSpec | undefined {
    if (raw === undefined) return undefined;
    const given = typeof raw === "string" ? { kind: raw } : raw;
    const resolve = (step: "detach" | "attach") =>
      buildDistribution(given[step] ?? defaults.law(`volume.${step}`, `volume.${given.kind}.${step}`));
    const log = given.log ?? defaults.data("volume.log");
    const rate = () => given.replay ?? defaults.dataRate("volume.replay");
    return {
      detach: resolve("detach"),
      attach: resolve("attach"),
      replay: log === 0 ? immediate() : replayTime(log, rate()),
    };
  },
  findings(document: Document, { design }): ValidationFinding[] {
    const { volume: raw } = document;
    if (raw === undefined) return [];
    const given = typeof raw === "string" ? { kind: raw } : raw;
    const findings = checkVolumeFitsDesign(given.kind, document, design);
    if (given.replay === 0)
      findings.push({ path: ["volume", "replay"], message: "would never end", example: "100MB/s" });
    if (given.replay !== undefined && given.log === 0)
      findings.push({
        path: ["volume", "replay"],
        message: "means nothing where there is no log (log: 0GB)",
        at: "key",
      });
    return findings;
  },
});

/**
 * Returns the log replay time. A crash is equally likely at any time between checkpoints and the log grows evenly, so
 * the amount to replay is uniform up to the full log.
 */
const replayTime = (log: number, rate: number): Distribution => uniform({ from: 0, to: log / rate });

function checkVolumeFitsDesign(
  kind: Kind,
  { architecture, state, replication }: Document,
  design: ArchitectureTraits,
): ValidationFinding[] {
  const reject = (message: string, suggestion?: string): ValidationFinding[] => [
    { path: ["volume"], message, ...(suggestion !== undefined && { suggestion }), at: "key" },
  ];
  if (state === "stateless") return reject("means nothing with state: stateless, which starts anywhere at once");
  if (design.majorityDecides || servesFromAllSites(design))
    return reject(`means nothing in ${architecture}: each member has the data already`);
  const isReplicated = replication !== undefined;
  if (isReplicated && kind !== "drbd" && kind !== "local")
    return reject(`${kind} is shared, and the standby has a copy of its own (replication:); keep one`, "volume: local");
  if (!isReplicated && kind === "drbd")
    return reject("drbd is a copy at the standby: say how it follows", "replication: {mode: drbd-c}");
  if (!isReplicated && kind === "local" && design.failsOver)
    return reject("local is a disk in the lost server: without a copy nobody can take over", "volume: san");
  return [];
}
