import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, serializeDuration } from "../../input/units/duration.js";
import type { ConfigFinding } from "../shared/importedService.js";
import { formatFirstFewNames } from "../shared/listHelpers.js";
import { CLIENT_SETTINGS_FIELD_PATH } from "./healthCheck.js";
import { type HaproxyServerPool, redispatchesOnFailure } from "./serverPool.js";

/** An `inter` of 60 (ms) or less was probably meant in seconds. */
const MEANT_AS_SECONDS = 0.06;

export function listHaproxyBackendFindings(pool: HaproxyServerPool): ConfigFinding[] {
  const { proxy, servers, check, software, findsPrimary, isBalanced } = pool;
  if (servers.length < 2) return [];
  const [{ at }, name] = [proxy, proxy.text];
  const hasOnePrimary = software === "Patroni" || software === "Redis Sentinel";
  const asksRole = /httpchk|external-check|role:|send-binary/.test(check?.request ?? "");
  const isForReading = /read|replica|slave|standby|(^|[_-])ro($|[_-])/i.test(name);
  const isTooFrequent = check && check.settings.inter.value <= MEANT_AS_SECONDS;
  return flattenAndDropFalsy<ConfigFinding>(
    checkMissingHealthChecks(pool),
    check &&
      findsPrimary &&
      !check.cutsSessions && {
        code: "sessions-not-cut",
        severity: "warning",
        at,
        text: `sessions of ${name} stay with a primary that is lost until they time out`,
        change: "default-server on-marked-down shutdown-sessions",
        effect: {
          metric: "failover",
          fixed: {
            fields: {
              [`${CLIENT_SETTINGS_FIELD_PATH}.silenceFrom`]: serializeDuration(check.markDownTime[0]),
              [`${CLIENT_SETTINGS_FIELD_PATH}.silenceTo`]: serializeDuration(check.markDownTime[1]),
            },
          },
        },
      },
    hasOnePrimary &&
      isBalanced &&
      !asksRole &&
      !isForReading && {
        code: "no-role-check",
        severity: "warning",
        at,
        text: `nothing asks which server of ${name} is the primary: if the others are replicas, they get writes too`,
        change:
          software === "Patroni"
            ? "with Patroni: option httpchk GET /primary, and check port 8008"
            : "send info replication, and tcp-check expect string role:master",
      },
    check?.settings.asks.value === "connection" &&
      proxy.get("mode")?.text === "http" && {
        code: "check-only-connects",
        severity: "note",
        at,
        text: `the check of ${name} only connects: a server that hangs or answers with errors stays in`,
        change: "option httpchk, with a path that tells the server's health",
      },
    isTooFrequent && {
      code: "check-too-hasty",
      severity: "warning",
      at: check.settings.inter.at ?? at,
      text: `inter is ${formatDuration(check.settings.inter.value)}, and a check may take no longer to connect: sound servers are taken out`,
      change: "a bare number is milliseconds: write the unit, as in inter 2s",
    },
  );
}

/** Reports servers without a health check. The last backup needs none, as it is the last resort. */
function checkMissingHealthChecks(pool: HaproxyServerPool): ConfigFinding | undefined {
  const last = pool.servers.findLast(({ isBackup }) => isBackup);
  const unchecked = pool.servers.filter((server) => !server.isChecked && server !== last);
  const isRetried = redispatchesOnFailure(pool);
  const consequence = isRetried
    ? "a dead one is still tried first, and one that hangs keeps its requests"
    : "a dead one keeps getting requests";
  const fixed = { fields: { coverage: undefined, service: undefined, "platform.name": "haproxy" } };
  return (
    unchecked[0] && {
      code: "no-health-check",
      severity: isRetried ? "warning" : "error",
      at: unchecked[0].options.at,
      text: `servers of ${pool.proxy.text} have no check (${formatFirstFewNames([...new Set(unchecked.map(({ name }) => name))])}): ${consequence}`,
      change: "add check to each server line",
      effect: pool.check || isRetried ? undefined : { metric: "downtime", fixed },
    }
  );
}
