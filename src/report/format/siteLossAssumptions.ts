// What the expected loss of a site rests on, in the same words for `run`, `compare` and `plan`.

import type { ServerSource } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { advice, flag, type Message, say } from "../../input/format/messages/message.js";
import { formatDuration } from "../../input/units/duration.js";
import type { DisasterRecovery } from "../../results/disasterRecoverySchema.js";

const WAYS_TO_SERVERS: Readonly<Record<ServerSource, string>> = {
  cloud: "you rent servers in a cloud",
  region: "you set up another region",
  hardware: "you wait for new hardware",
};

/** Says how the first of these designs that has no prepared place gets its servers; undefined unless that time is assumed. */
export function describeAssumedNewServers(
  recoveries: readonly (Pick<DisasterRecovery, "newServers" | "pricedLoss"> | undefined)[],
): Message | undefined {
  const [servers] = recoveries.flatMap((recovery) => recovery?.pricedLoss?.newServers ?? recovery?.newServers ?? []);
  if (!servers?.isAssumed || !servers.from) return undefined;
  const { from, meanTime } = servers;
  const alternative = from === "cloud" ? say` and ${flag("--cloud")}` : "";
  const how = advice`; see ${flag("--new-servers-in")}${alternative}`;
  return say`Without DR, ${WAYS_TO_SERVERS[from]} (assumed: ${formatDuration(meanTime)}${how}).`;
}
