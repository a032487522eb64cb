import { omitUndefined } from "../../kernel/collections.js";
import { latencyP99 } from "../../objectives/latencyP99.js";
import type { Candidate } from "../candidates/candidates.js";
import type { Document } from "../document.js";
import { writeEnvironment } from "../environment/summary.js";
import { takesOf } from "../evaluation/underLoad.js";
import { restoreSeconds } from "../implied.js";
import { type Asked, written } from "../question.js";

/**
 * Exports a candidate as a standalone scenario in the request's own notation. Fields under `needs:` move to where a
 * scenario has them, so that `run` checks the same objectives and reproduces the plan's metrics.
 */
export function scenarioOf(asked: Asked, candidate: Candidate): Document {
  const { changes, scenario } = candidate;
  const { needs: stated = {}, expect: _, ...document } = asked.document as Document & { needs?: WrittenNeeds };
  const { data, downtimeCost, slaCredit, horizon, objectives } = stated;
  const cluster = omitUndefined({
    ...document,
    ...changes,
    state: scenario.state,
    service: filled({
      ...block(document.service),
      ...block(changes.service),
      ...serviceOf(asked),
      need: scenario.spec.need,
    }),
    backup: filled({
      ...block(document.backup),
      ...stated.backup,
      ...block(changes.backup),
      restore: restoreTime(asked) ?? block(document.backup).restore,
    }),
    objectives: filled({ ...block(document.objectives), ...objectives }),
    requests: requestsOf(asked),
    needs: filled({ data, safeguards: scenario.needs?.safeguards }),
    downtimeCost: downtimeCost ?? document.downtimeCost,
    slaCredit: slaCredit ?? document.slaCredit,
    horizon: horizon ?? document.horizon,
  });
  return writeEnvironment(cluster, candidate);
}

/** The raw `needs:` section. */
interface WrittenNeeds {
  readonly objectives?: Document;
  readonly backup?: Document;
  readonly data?: Document;
  readonly downtimeCost?: unknown;
  readonly slaCredit?: unknown;
  readonly horizon?: unknown;
}

/** Returns the load that the plan is sized for, including growth. */
function serviceOf({ needs, base }: Asked): Document {
  const { load } = base.spec;
  if (!needs.services || !load) return {};
  return written(load);
}

/** Returns the latency target, with the service time that it was computed from. */
function requestsOf(asked: Asked): Document | undefined {
  const { document, base } = asked;
  const { load } = base.spec;
  const p99 = latencyP99.elsewhere({ needs: asked.needs, spec: asked.base.spec });
  if (!load || p99 === undefined) return document.requests as Document | undefined;
  return { takes: `${takesOf(base.spec, load)}s`, p99: `${p99}s` };
}

/** Returns the restore time, if the data size and restore rate are specified. */
function restoreTime({ needs }: Asked): string | undefined {
  const seconds = restoreSeconds(needs);
  return seconds === undefined ? undefined : `${seconds}s`;
}

const block = (value: unknown): Document => (value ?? {}) as Document;

/** Drops undefined fields, and returns undefined if none remain. */
function filled(fields: Document): Document | undefined {
  const said = omitUndefined(fields);
  return Object.keys(said).length === 0 ? undefined : said;
}
