import type { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { durationSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { isMultiSiteArchitecture } from "../architectureTraits.js";
import { type DataFields, readStatedTransfer, resolveTransferTime } from "../restoreTime.js";
import { defineScenarioSection, type ScenarioSectionDefaultsContext } from "../scenarioSection.js";

/** Work that accumulates as a backlog during an outage and must be caught up on. */
export interface StreamBacklogSpec extends Readonly<z.output<typeof schema>> {
  /** The seconds that a standby without a copy of the state needs to load it. */
  readonly stateLoad?: number;
}

const schema = strictObjectSchema({
  caughtUp: durationSchema
    .optional()
    .describe("Target time to clear the backlog after the service recovers, such as 10min. Optional."),
}).describe(
  "Work queues up during an outage and is processed afterward, as with a message queue or a log. Enable it with stream: yes. Default: off.",
);

type Document = DataFields & {
  readonly state?: string | undefined;
  readonly replication?: unknown;
  readonly volume?: unknown;
  readonly platform?: unknown;
  readonly stream?: z.output<typeof schema> | undefined;
  readonly service?: { readonly demand?: number | undefined } | undefined;
};

/** The `stream:` section of a scenario. */
export const streamBacklogSection = defineScenarioSection({
  schema,
  reads: ["service"],
  spec(document: Document, context): StreamBacklogSpec | undefined {
    const { stream: raw } = document;
    const state = readStatedTransfer(document);
    if (!raw || state.size === undefined || !hasStandbyWithoutCopy(document, context)) return raw;
    return { ...raw, stateLoad: resolveTransferTime("stream.state", state, context.defaults) };
  },
  findings: ({ stream: raw, service }: Document): ValidationFinding[] => checkDemandIsSet("stream", raw, service),
});

/** Checks whether the node that takes over has neither a replica of the state nor access to the failed node's disks. */
function hasStandbyWithoutCopy(
  { state, replication, storage, volume, platform }: Document,
  { design, nodes }: ScenarioSectionDefaultsContext,
): boolean {
  if (state === "stateless" || nodes < 2 || (replication ?? storage ?? volume) !== undefined) return false;
  if (!design.failsOver || design.sharesLoad || design.majorityDecides || isMultiSiteArchitecture(design)) return false;
  // Apart from a scheduler, a platform replicates or shares the data itself.
  return platform === undefined || design.placesPods === true;
}

/**
 * Reports an error if a section is present without `service.demand`. Waiting times depend on the arrival rate and on a
 * node's capacity.
 */
export function checkDemandIsSet(section: string, raw: unknown, service: Document["service"]): ValidationFinding[] {
  if (raw === undefined || service?.demand !== undefined) return [];
  const message = "requires a load; state the demand and the capacity of a node";
  return [{ path: [section], message, example: "service: {demand: 700/s, capacityPerNode: 1000/s}", at: "key" }];
}
