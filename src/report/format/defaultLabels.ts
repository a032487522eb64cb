// Describes defaults in words, where results identify them by scenario path and distribution.

import { camelCaseToWords } from "../../input/format/wordingHelpers.js";
import { formatDefaultName } from "../../input/presets/formatDefaultName.js";
import { formatCauseLabel } from "./labels.js";

const NAMES_BY_PATH = new Map(
  Object.entries({
    detection: "failure detection time",
    failover: "failover time",
    coverage: "failover success rate",
    manualRecovery: "manual recovery time",
    mttr: "hardware repair time (MTTR)",
    takeoverFailed: "retry after a failed failover",
    "rollout.canary.stops": "share of bad releases that the canary stops",
    "recovery.tests.halfLife": "half-life of an untested DR plan",
    crews: "number of technicians",
    "failures.application.mttr": "application restart time",
    "failures.os.mttr": "OS reboot time",
    "standby.latent": "share of undetected standby failures",
    "standby.factor": "relative failure rate of a standby",
    "standby.test": "time between standby tests",
    "commonCause.beta": "share of correlated failures",
    "commonCause.perNode": "chance that a correlated failure hits a node",
    "operator.error": "operator error rate",
    "operator.mttr": "time to fix an operator error",
    "backup.declare": "time to decide on a restore",
    "declared after": "time to declare a disaster",
    "recovery.declare": "time to declare a disaster",
    "recovery.detect": "time to detect a disaster",
    "recovery.manual": "time to finish a failed step by hand",
    "recovery.people": "number of people",
    "recovery.startRate": "rate of starts",
    "recovery.steps.promote.takes": "time to promote the replica",
    "recovery.steps.promote.success": "success rate of the promotion",
    "recovery.steps.verify.takes": "time to verify",
    "needs.data.restoreRate": "restore rate",
    "recovery.leadTime": "time to get new servers",
    "recovery.steps.scaleUp.takes": "server launch time",
    "recovery.steps.scaleUp.success": "launch success rate",
    "recovery.steps.scaleUp.rush": "launch success rate in a disaster",
    "backup.restore.rate": "restore rate",
    "backup.provision": "server provisioning time",
    "backup.restore": "restore time",
    "needs.data.writePeak": "ratio of peak to average writes",
    "needs.data.dailyChange": "share of the data that changes in a day",
    "backup.every": "backup interval",
    "backup.takes": "backup duration",
    "backup.dailyChange": "share of the data that changes in a day",
    "backup.immutable.retention": "retention of the immutable copy",
    "ransomware.every": "time between ransomware attacks",
    "ransomware.dwell": "ransomware dwell time",
    "ransomware.destroysBackups": "chance that ransomware destroys the backups",
    "ransomware.contain": "time to contain an attack",
    "ransomware.rebuildFirstTier": "time to rebuild the first tier",
    "ransomware.check": "time to check a restored system",
    "ransomware.restore": "restore time after ransomware",
    "ransomware.rebuild": "rebuild time after ransomware",
    "silentCorruption.every": "time between silent corruptions",
    "silentCorruption.dwell": "time until silent corruption is noticed",
    "silentCorruption.restore": "restore time after silent corruption",
    "silentCorruption.rebuild": "rebuild time after silent corruption",
    "dataValue.equals": "writes that are worth as much as all the data",
    "checkpoints.takes": "checkpoint duration",
    "checkpoints.restart": "restart time from a checkpoint",
    "changes.deploys": "deploy frequency",
    "changes.failureRate": "change failure rate",
    "fencing.success": "fencing success rate",
    "replication.sync.stall": "wait of a write for a failed standby",
    "replication.sql-server.stall": "wait of a write for a failed standby",
    "calibration.outageRate": "rate of data center outages, relative to the typical one",
    "replication.lag": "replication lag",
    "recovery.lag": "replication lag between sites",
    "platform.settings.clients.silenceFrom": "shortest client timeout",
    "platform.settings.clients.silenceTo": "longest client timeout",
    "site.redirect": "time to redirect traffic",
    "spareParts.reorder": "delivery time of spare parts",
  }),
);

const NAMES_BY_LAST_KEY = new Map(
  Object.entries({
    mtbf: "MTBF",
    every: "interval",
    mttr: "repair time",
    restart: "restart time",
    reboot: "reboot time",
    detection: "detection time",
    found: "detection time",
    mended: "recovery time",
    lasts: "duration",
    takes: "duration",
    outage: "outage duration",
    launch: "launch time",
    rollback: "rollback time",
    success: "success rate",
    oneTerabyte: "time for 1 TB",
  }),
);

/** Leading keys that only say where in a scenario the setting is. */
const SECTION_PREFIX = /^(failures|needs|disruptions?|sites?|recovery\.steps|platform\.settings)\./;

const isOutageInterval = (path: string): boolean => /^disruption.*\.every$/.test(path);

/** Names a default in words: "failures.os.life" gives "OS MTBF", and "takeover" gives "failover time". */
export function describeDefaultName(field: string): string {
  const path = field.replace(/^(defaults\.(operations\.)?|node\.(?=failures))/, "");
  const known = NAMES_BY_PATH.get(
    formatDefaultName(path).replace(/^recovery\.[\w-]+(?=\.\w+\.\w+$)/, "recovery.steps"),
  );
  if (known !== undefined) return known;
  const keys = path.replace(SECTION_PREFIX, "").replace(".takes.", ".").split(".");
  const last = keys.pop()!;
  // The plural labels of causes, such as "rack outages", do not fit before a noun.
  const subjects = keys.map((key) => (/^[A-Z]+$/.test(formatCauseLabel(key)) ? key.toUpperCase() : key));
  return [...subjects, isOutageInterval(path) ? "outages" : (NAMES_BY_LAST_KEY.get(formatDefaultName(last)) ?? last)]
    .map(camelCaseToWords)
    .join(" ");
}

const FAILED_FAILOVER_VALUES = new Map([
  ["goes back", "automatic"],
  ["waits for a person", "manual"],
]);

/** Describes the value of a default so that it fits the name from `describeDefaultName`. */
export const describeDefaultValue = (path: string, value: string): string =>
  isOutageInterval(path) ? `every ${value}` : (path === "takeoverFailed" && FAILED_FAILOVER_VALUES.get(value)) || value;
