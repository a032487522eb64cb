import { advice, flag, forTerminal, type Message, say } from "../../../../input/format/messages/message.js";
import { formatNumber, formatRoughMoney } from "../../../../input/format/numbers.js";
import { formatInterval, formatRoughDuration } from "../../../../input/units/duration.js";
import { formatPercent } from "../../../../input/units/fraction.js";
import { YEAR } from "../../../../input/units/timeConstants.js";
import type { DecisiveAssumption } from "../../../../results/planRobustnessSchema.js";

const DRILL = "Time it in a disaster recovery test.";
const DR_TESTS = "Count failures in disaster recovery tests.";
const HISTORY = "Look it up in your incident records.";
const RESTORE = "Time a test restore.";

/** For the first pattern that matches a preset's id: what the preset is called, and how to measure it. */
const DESCRIPTIONS: readonly (readonly [pattern: RegExp, subject: string, measure: Message])[] = [
  [
    /^environment\..*/,
    "the rate of data center outages",
    say`Compare your outage history with ${forTerminal("hasim run --history", "these figures")}.`,
  ],
  [/^prices\..*\.staffHour$/, "the cost of a staff hour", "Ask for your team's fully loaded hourly rate."],
  [/^prices\..*\.(\w+)$/, "the $1 price", "Get a quote."],
  [/^repair\.(.*)\.price$/, "the price of the $1 repair contract", "Get a quote."],
  [/^repair\.(.*)\.\w+$/, "the mean $1 hardware repair time", "Look it up in your past support cases."],
  [
    /.*\.(takeover|promotion)$/,
    "the mean failover time",
    say`Time a failover${advice`, then set ${flag("--failover-time")}`}.`,
  ],
  [
    /^operations\.coverage$/,
    "the failover success rate",
    say`Count failed failovers in tests and incidents${advice`, then set ${flag("--failover-success")}`}.`,
  ],
  [
    /^operations\.detection$/,
    "the mean detection time",
    say`Check the heartbeat settings${advice`, then set ${flag("--detection")}`}.`,
  ],
  [/^(operations\.manualRecovery|recovery\.manual)$/, "the mean manual recovery time", HISTORY],
  [/^operations\.restart\.helps$/, "the share of crashes that a restart fixes", HISTORY],
  [/^failures\.application\.repair$/, "the application's mean restart time", "Kill the process and time its return."],
  [/^failures\.os\.repair$/, "the mean reboot time", "Time a reboot."],
  [/^failures\.(\w+)\.detection$/, "the mean time to detect $1 failures", "Check the health check's settings."],
  [/^failures\.(\w+)\.life$/, "a node's mean time between $1 failures", HISTORY],
  [/^failures\.(\w+)\.repair$/, "the mean $1 repair time", HISTORY],
  [
    /^replication\..*\.stall$/,
    "a write's wait for a failed standby",
    "Stop the replica and time how long writes wait.",
  ],
  [/.*\.lag$/, "the mean replication lag", "Monitor it at peak load."],
  [/^site\.(\w+)\.life$/, "the mean time between $1 outages", HISTORY],
  [/^site\.(\w+)\.repair$/, "the mean length of $1 outages", HISTORY],
  [/^site\.(\w+)\.restart$/, "the mean restart time after $1 outages", "Time a cold start."],
  [/^witness\..*\.life$/, "the mean time between outages of the witness", HISTORY],
  [/^witness\..*\.repair$/, "the mean length of a witness outage", HISTORY],
  [/^fencing\.success$/, "the fencing success rate", "Fence a node repeatedly in a test."],
  [/.*\.(declare|declaration\.takes)$/, "the mean time to declare a disaster", "Time it in an unannounced exercise."],
  [/^recovery\.dailyChange$/, "the daily change of the data", "Look up the size of an incremental backup."],
  [/^recovery\.detect$/, "the mean time to detect a site outage", DRILL],
  [/^recovery\..*\.scaleUp\.takes$/, "the mean time to start the servers at the other site", DRILL],
  [/^recovery\..*\.verify\.success$/, "the share of recoveries that pass their final check", DR_TESTS],
  [/^recovery\..*\.(\w+)\.takes$/, "the mean time of a site recovery's $1 step", DRILL],
  [/^recovery\..*\.(\w+)\.(success|rush)$/, "the success rate of a site recovery's $1 step", DR_TESTS],
  [/.*\.restore$/, "the mean restore time", RESTORE],
  [
    /^backup\.restoreRate$/,
    "the transfer time of a restore",
    say`Time a test restore${advice`, then set ${flag("--restore-rate")}`}.`,
  ],
  [/^backup\.provision$/, "the mean time to set up a new server", RESTORE],
  [/^backup\.takes$/, "the time that a backup takes", "Look it up in the backup log."],
  [/^safeguards\.backupSuccess$/, "the share of backups that can be restored", "Test restores regularly."],
];

const splitWords = (text: string): string =>
  text
    .replace(/([a-z])([A-Z])/g, (_, last: string, first: string) => `${last} ${first.toLowerCase()}`)
    .replace(/\b(os|gpu)\b/, (word) => word.toUpperCase());

/** Names an assumption within a sentence, and says how to measure it. */
export function describeAssumption({ what, preset }: Pick<DecisiveAssumption, "what" | "preset">) {
  if (what.endsWith(".oneTerabyte")) return { subject: "the mean time to restore 1 TB", measure: RESTORE };
  const [pattern, subject, measure] = DESCRIPTIONS.find(([pattern]) => pattern.test(preset)) ?? [];
  return pattern
    ? { subject: splitWords(preset.replace(pattern, subject!)), measure: measure! }
    : { subject: what, measure: "Measure it on your own system, then set it in the scenario." };
}

/** Formats a value of an assumption, rounded as befits an estimate. */
export function formatAssumedValue(value: number, unit: DecisiveAssumption["unit"], currency: string): string {
  switch (unit) {
    case "seconds":
      return value < YEAR / 12 ? formatRoughDuration(value) : formatInterval(value);
    case "fraction":
      return formatPercent(Number(value.toFixed(3)));
    case "factor":
      return `${formatNumber(value, Math.abs(value - 1) < 0.1 ? 3 : 2)} times the typical one`;
    default:
      return `${formatRoughMoney(value, currency)}${unit === "money/year" ? "/year" : ""}`;
  }
}
