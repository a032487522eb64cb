import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration, serializeDuration } from "../../../input/units/duration.js";
import type { ConfigFinding } from "../../model/importedService.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { createFinding } from "../../rules/findings.js";
import { CLIENT_SETTINGS_FIELD_PATH } from "./healthCheck.js";
import { type HaproxyServerPool, redispatchesOnFailure } from "./serverPool.js";

/** An `inter` of 60 (ms) or less was probably meant in seconds. */
const MEANT_AS_SECONDS = 0.06;

export function listHaproxyBackendFindings(pool: HaproxyServerPool): ConfigFinding[] {
  const { proxy, servers, check, software, findsPrimary, isBalanced } = pool;
  if (servers.length < 2) return [];
  const { at } = proxy;
  const name = proxy.text;
  const hasOnePrimary = software === "Patroni" || software === "Redis Sentinel";
  const asksRole = /httpchk|external-check|role:|send-binary/.test(check?.request ?? "");
  const isForReading = /read|replica|slave|standby|(^|[_-])ro($|[_-])/i.test(name);
  const isTooFrequent = check && check.settings.inter.value <= MEANT_AS_SECONDS;
  return flattenAndDropFalsy<ConfigFinding>(
    checkMissingHealthChecks(pool),
    check &&
      findsPrimary &&
      !check.cutsSessions &&
      createFinding("sessions-not-cut", {
        at,
        text: `When the primary of ${name} fails, open sessions stay connected to it until they time out.`,
        effect: {
          metric: "failover",
          fixed: {
            fields: {
              [`${CLIENT_SETTINGS_FIELD_PATH}.silenceFrom`]: serializeDuration(check.markDownTime[0]),
              [`${CLIENT_SETTINGS_FIELD_PATH}.silenceTo`]: serializeDuration(check.markDownTime[1]),
            },
          },
        },
      }),
    hasOnePrimary &&
      isBalanced &&
      !asksRole &&
      !isForReading &&
      createFinding("no-role-check", {
        at,
        text: `No health check tests which server of ${name} is the primary. If the others are replicas, HAProxy sends writes to them too.`,
        change:
          software === "Patroni"
            ? "With Patroni, add `option httpchk GET /primary`, and `check port 8008` on each server line."
            : "Send `info replication` with tcp-check, and add `tcp-check expect string role:master`.",
      }),
    check?.settings.asks.value === "connection" &&
      proxy.get("mode")?.text === "http" &&
      createFinding("check-only-connects", {
        at,
        text: `The health check of ${name} only opens a TCP connection. A server that hangs or returns errors stays in rotation.`,
      }),
    isTooFrequent &&
      createFinding("check-too-hasty", {
        at: check.settings.inter.at ?? at,
        text: `inter is only ${formatDuration(check.settings.inter.value)}, and it also limits how long a check may take to connect. Healthy servers will be marked down.`,
      }),
  );
}

/** Reports servers without a health check. The last backup needs none, as it is the last resort. */
function checkMissingHealthChecks(pool: HaproxyServerPool): ConfigFinding | undefined {
  const last = pool.servers.findLast(({ isBackup }) => isBackup);
  const unchecked = pool.servers.filter((server) => !server.isChecked && server !== last);
  const isRetried = redispatchesOnFailure(pool);
  const consequence = isRetried
    ? "HAProxy still tries a failed server before it redispatches, and requests to a hung server are not retried."
    : "A failed server keeps getting requests.";
  const fixed = { fields: { coverage: undefined, service: undefined, "platform.name": "haproxy" } };
  return (
    unchecked[0] &&
    createFinding("no-health-check", {
      severity: isRetried ? "warning" : "error",
      at: unchecked[0].options.at,
      text: `These servers of ${pool.proxy.text} have no health check: ${formatDistinctNames(unchecked.map(({ name }) => name))}. ${consequence}`,
      change: "Add `check` to each server line.",
      effect: pool.check || isRetried ? undefined : { metric: "downtime", fixed },
    })
  );
}
