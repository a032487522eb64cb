import { z } from "zod";
import { checksFailed } from "../cluster/detectors/checks.js";
import { block, count } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { anyDisk } from "./shared/incident/disk.js";
import { inTime } from "./shared/incident/endingAfter.js";
import { inSteps, type Step } from "./shared/incident/steps.js";
import { inS } from "./shared/settings/fields.js";
import { cut, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  version: z.literal([2, 3]).describe("vrrp_version."),
  advert: inS.span.describe("advert_int: {default}."),
  backupPriority: count.max(254).describe("priority of the backup that takes over."),
  missed: count.max(1000).describe("vrrp_down_timer_adverts."),
  scriptInterval: inS.span.describe("interval of the vrrp_script that checks the service: {default}."),
  scriptFall: count.max(1000).describe("fall: its failures in a row until the address is given up."),
  scriptTimeout: inS.span.describe("timeout of a script that hangs; its interval unless told.").optional(),
  trackScript: z.boolean().describe("A track_script checks the service.").optional(),
});
type Settings = z.output<typeof settings>;

const { usesTime, usesNumber } = rulesFrom<Settings>(
  "keepalived 2.0 and later, vrrp_parser.c (vrrp_adv_handler, vrrp_down_timer_adverts_handler), vrrp.c (vrrp_complete_instance)",
);
/** The longest interval in VRRPv3, whose packets hold it as 12 bits of centiseconds. */
const MOST_IN_V3 = 40.95;

/** keepalived ignores an invalid value and keeps the default. */
const rules: readonly SettingRule<Settings>[] = [
  usesTime(
    "advert",
    (advert) => (advert >= 0.01 && advert <= 255 ? advert : 1),
    "an advert_int outside 0.01 to 255 s is ignored, and the default of 1 s stays",
  ),
  usesTime("advert", wholeSeconds, "version 2 has whole seconds: rounded, and 1 at least"),
  usesTime("advert", hundredths, "version 3 has hundredths of a second, 40.95 s at most"),
  usesNumber(
    "missed",
    (missed) => (missed <= 100 ? missed : 3),
    "a down_timer_adverts outside 1 to 100 is ignored, and the default of 3 stays",
  ),
];

function wholeSeconds(advert: number, { version }: Settings): number {
  return version === 2 ? Math.max(1, rounded(1)(advert)) : advert;
}

function hundredths(advert: number, { version }: Settings): number {
  if (version === 2) return advert;
  return cut(100)(advert) > MOST_IN_V3 ? MOST_IN_V3 : rounded(100)(advert);
}

/**
 * Failover model of keepalived's VRRP. A backup waits for `missed` advertisement intervals plus its skew time after the
 * last advertisement. A master that shuts down gracefully advertises priority 0, and the backup then waits only for the
 * skew time. A killed daemon leaves the virtual IP on its host, so both hold it for a while. If the parent process is
 * killed first, the kernel signals the child (PR_SET_PDEATHSIG), which sometimes advertises priority 0 before it is
 * killed too.
 * Sources: keepalived include/vrrp.h (VRRP_MS_DOWN_TIMER, VRRP_TIMER_SKEW), keepalived.conf(5), RFC 3768, RFC 5798.
 */
export const keepalived = platform({
  name: "keepalived",
  runs: ["standbysFollow"],
  settings,
  rules,
  faults: [
    "kill",
    "hostLoss",
    "partition",
    "freeze",
    "linkDown",
    "stop",
    "parentKill",
    "databaseKill",
    "databaseFreeze",
  ],
  disk: () =>
    anyDisk({
      does: "advertisements need no disk, so the master keeps the address; what a track script finds is databaseKill",
    }),
  told: () => ({
    affected: "all clients of the address",
    oldLeader:
      "takes the address back if its priority is higher, which breaks connections once more (not with nopreempt)",
  }),
  // A master whose link was down comes back as a backup, and the other node's timer has been running for longer.
  returns: (_, fault) => (fault === "linkDown" ? () => undefined : inTime),
  incident(settings, fault) {
    const { advert, missed } = settings;
    const skew = skewOf(settings);
    const silence: readonly Step[] = [
      { name: "first missed advertisement", law: uniform({ from: 0, to: advert }) },
      { name: "master down", law: deterministic({ value: (missed - 1) * advert + skew }), ends: "both" },
    ];
    const farewell: readonly Step[] = [{ name: "skew", law: deterministic({ value: skew }), ends: "both" }];
    if (fault === "databaseKill" || fault === "databaseFreeze")
      return inSteps(
        settings.trackScript === false ? [] : [...scriptFails(settings, fault === "databaseFreeze"), ...farewell],
      );
    if (fault === "parentKill") return inSteps(race(skew, (missed - 1) * advert, advert));
    return inSteps(fault === "stop" ? farewell : silence);
  },
});

/** Returns the steps in which a track script detects that the monitored service is dead or hung. */
function scriptFails(
  { scriptInterval: every, scriptFall: misses, scriptTimeout = every }: Settings,
  hangs: boolean,
): Step[] {
  const value = checksFailed({ every, misses, timeout: hangs ? scriptTimeout : 0, fixedRate: true });
  return [
    { name: "next script", law: uniform({ from: 0, to: every }) },
    { name: "failed scripts", law: deterministic({ value }), decides: true },
  ];
}

/**
 * Probability that the child advertises priority 0 before it is killed: 12 of 70 trials, with one script killing both
 * processes.
 */
const FAREWELL = 12 / 70;

/**
 * Returns the steps after the parent is killed: the missed advertisements, unless the child advertised priority 0, and
 * then the skew time.
 */
function race(skew: number, silence: number, advert: number): readonly Step[] {
  return [
    { name: "silence", law: uniform({ from: silence, to: silence + advert }), chance: 1 - FAREWELL },
    { name: "skew", law: deterministic({ value: skew }), ends: "both" },
  ];
}

/**
 * Returns VRRP's Skew_Time in seconds, which grows as priority falls. It is a fraction of a second in v2 and of the
 * advertisement interval in v3.
 */
function skewOf({ version, advert, backupPriority }: Settings): number {
  return ((256 - backupPriority) / 256) * (version === 2 ? 1 : advert);
}
