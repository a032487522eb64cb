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
/** A packet of version 3 has twelve bits for hundredths of a second. */
const MOST_IN_V3 = 40.95;

/** What keepalived cannot read it ignores: the default stays. */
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
 * Keepalived's VRRP. A backup waits `missed` advertisement intervals and its skew from the last advertisement it
 * heard; a master that stops in good order says so (priority 0), and the backup waits its skew alone. A killed
 * daemon leaves its address on its host: for a while both hold it. Where its parent process is killed first, the child
 * is told to end by its kernel (PR_SET_PDEATHSIG) and sometimes says so before it is killed too.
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
  // A master whose link was down comes back as a backup, and the other's timer has been running for longer.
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

/** The service beside keepalived is dead or hangs, and a track script finds that. */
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

/** How often the child won the race of its farewell against its own end: 12 of 70 measured, with one script that killed both. */
const FAREWELL = 12 / 70;

/** The farewell or, without it, the advertisements missed; then the skew. */
function race(skew: number, silence: number, advert: number): readonly Step[] {
  return [
    { name: "silence", law: uniform({ from: silence, to: silence + advert }), chance: 1 - FAREWELL },
    { name: "skew", law: deterministic({ value: skew }), ends: "both" },
  ];
}

/** Seconds by which a backup waits longer, the lower its priority: parts of a second in v2, of the interval in v3. */
function skewOf({ version, advert, backupPriority }: Settings): number {
  return ((256 - backupPriority) / 256) * (version === 2 ? 1 : advert);
}
