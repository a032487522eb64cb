import { z } from "zod";
import type { Finding } from "../../input/diagnostics/problem.js";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, data, dataRate } from "../../input/document/fields.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { Law } from "../../kernel/distributions/law.js";
import { uniform } from "../../kernel/distributions/uniform.js";
import { section } from "../section.js";
import { servesEverywhere, type Traits } from "../traits.js";

/** What a stateful service waits for before it serves again: access to its data, and the replay of its log. */
export interface VolumeSpec {
  /** The time to detach the storage from the failed node, and to attach it to the new one. */
  readonly detach: Law;
  readonly attach: Law;
  /** The time to replay the writes since the last checkpoint. It also applies to a restart in place. */
  readonly replay: Law;
}

const KINDS = ["san", "nas", "ceph", "glusterfs", "drbd", "local"] as const;
type Kind = (typeof KINDS)[number];

const kind = z.enum(KINDS);

const schema = z
  .union([
    kind,
    block({
      kind: kind.describe("Where the data is; decides how long it takes to have it elsewhere, unless told."),
      detach: law.optional().describe("Until the storage is free of the lost node: reservations, leases, time-outs."),
      attach: law.optional().describe("Until another node has it: mapped, checked, mounted."),
      log: data.optional().describe("The longest log there is to replay: max_wal_size, the redo logs. 0GB: none."),
      replay: dataRate.optional().describe("How fast it is replayed."),
    }),
  ])
  .describe(
    "What a service with data waits for before it serves again, after takeover: storage attached, log replayed.",
  );

type Written = z.output<typeof schema>;

type Document = {
  readonly volume?: Written | undefined;
  readonly architecture?: string | undefined;
  readonly state?: string | undefined;
  readonly replication?: unknown;
};

/** The `volume:` section of a scenario, given as a keyword or a block. */
export const volume = section({
  schema,
  reads: ["architecture", "state", "replication"],
  spec({ volume: written }: Document, { defaults }): VolumeSpec | undefined {
    if (written === undefined) return undefined;
    const given = typeof written === "string" ? { kind: written } : written;
    const timed = (step: "detach" | "attach") =>
      lawOf(given[step] ?? defaults.law(`volume.${step}`, `volume.${given.kind}.${step}`));
    const log = given.log ?? defaults.data("volume.log");
    const rate = () => given.replay ?? defaults.dataRate("volume.replay");
    return {
      detach: timed("detach"),
      attach: timed("attach"),
      replay: log === 0 ? immediate() : replayOf(log, rate()),
    };
  },
  findings(document: Document, { design }): Finding[] {
    const { volume: written } = document;
    if (written === undefined) return [];
    const given = typeof written === "string" ? { kind: written } : written;
    const found = unfit(given.kind, document, design);
    if (given.replay === 0) found.push({ path: ["volume", "replay"], message: "would never end", example: "100MB/s" });
    if (given.replay !== undefined && given.log === 0)
      found.push({ path: ["volume", "replay"], message: "means nothing where there is no log (log: 0GB)", at: "key" });
    return found;
  },
});

/**
 * Returns the log replay time. A crash is equally likely at any time between checkpoints and the log grows evenly, so
 * the amount to replay is uniform up to the full log.
 */
const replayOf = (log: number, rate: number): Law => uniform({ from: 0, to: log / rate });

function unfit(kind: Kind, { architecture, state, replication }: Document, design: Traits): Finding[] {
  const at = (message: string, suggestion?: string): Finding[] => [
    { path: ["volume"], message, ...(suggestion !== undefined && { suggestion }), at: "key" },
  ];
  if (state === "stateless") return at("means nothing with state: stateless, which starts anywhere at once");
  if (design.majorityDecides || servesEverywhere(design))
    return at(`means nothing in ${architecture}: each member has the data already`);
  const isCopied = replication !== undefined;
  if (isCopied && kind !== "drbd" && kind !== "local")
    return at(`${kind} is shared, and the standby has a copy of its own (replication:); keep one`, "volume: local");
  if (!isCopied && kind === "drbd")
    return at("drbd is a copy at the standby: say how it follows", "replication: {mode: drbd-c}");
  if (!isCopied && kind === "local" && design.failsOver)
    return at("local is a disk in the lost server: without a copy nobody can take over", "volume: san");
  return [];
}
