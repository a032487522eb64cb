import { z } from "zod";
import { lawOf } from "../../input/distributions/law.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, count, share } from "../../input/document/fields.js";
import type { Defaults } from "../../input/presets/defaults.js";
import type { RestartSpec } from "../node/repairSpec.js";

const restart = block({
  restart: law.describe("A restart in place, until it serves again: 10s."),
  tries: count.max(10).optional().describe("How often it is restarted before something else is done."),
  helps: share.optional().describe("Probability that a restart helps."),
});

/** The schemas for what is tried on a node before failover: a single restart, or a sequence of them. */
export const restarts = [restart, z.array(restart).min(1).max(10)] as const;

type Written = z.output<(typeof restarts)[number]>;

/** Returns every restart attempt in order. `field` names the field whose defaults are filled in. */
export function restartsOf(written: Written, what: string, defaults: Defaults): RestartSpec[] {
  const rows = Array.isArray(written) ? written : [written];
  return rows.flatMap(({ restart: takes, tries, helps }) => {
    const each = {
      takes: lawOf(takes),
      helps: helps ?? defaults.share(`${what}.helps`, "operations.restart.helps"),
    };
    const times = tries ?? defaults.count(`${what}.tries`, "operations.restart.tries");
    return Array.from({ length: times }, () => each);
  });
}
