import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Finding, noFailover, partitioned, type Value } from "../description/service.js";
import { type Cib, intervalOf, isFenceDevice, propertyOf } from "./cib.js";

/** How a Pacemaker cluster makes sure that a lost node is off. */
export interface Fencing {
  readonly told: string;
  /** The setting that turns fencing off. */
  readonly off?: Value<boolean>;
  /** The time until fencing is confirmed. If undefined, the preset applies. */
  readonly takes?: Value | undefined;
  /** The finding that explains why only an operator can confirm fencing. */
  readonly byHand?: Finding | undefined;
  readonly findings: readonly Finding[];
}

/** Matches agents that rely on the lost node itself, or on an operator. */
const UNFIT = /^(external\/|fence_)?(ssh|suicide|meatware|manual)$/;
/** Matches agents with which two nodes cannot power each other off. */
const WITHOUT_RACE = /scsi|mpath|kdump|watchdog/;
/** The duration of a fence action, as in the platform's presets. */
const SHOT = 10;

/**
 * Analyzes a CIB's fencing setup.
 * @param isPair whether each of two nodes continues without the other.
 */
export function fencingOf(cib: Cib, isPair: boolean, notes: Notes): Fencing {
  const enabled = notes.flag(propertyOf(cib, "stonith-enabled"));
  if (enabled?.value === false)
    return { told: "no fencing", off: enabled, takes: { ...enabled, value: "0s" }, findings: [] };
  const devices = cib
    .all("primitive")
    .filter((one) => isFenceDevice(one) && one.get("target-role")?.text.toLowerCase() !== "stopped");
  const fit = devices.filter((device) => !UNFIT.test(agentOf(device)));
  const watchdog = intervalOf(propertyOf(cib, "stonith-watchdog-timeout"), notes);
  if (fit[0]) return byDevices(cib, fit, isPair, notes);
  if (watchdog?.value)
    return { told: "fencing by watchdog", takes: watchdog.value > 0 ? watchdog : undefined, findings: [] };
  const [unfit] = devices;
  if (!unfit && cib.all("property").every(({ inside }) => inside.length === 0)) {
    notes.leaveOut(cib.at, "properties and fence devices, which are not in the file: fencing is taken to work");
    return { told: "fencing not in the file", findings: [] };
  }
  const text = unfit
    ? `${agentOf(unfit)} cannot fence a host that is dead or cut off: nothing is taken over until a person confirms it`
    : "fencing is on and there is no fence device: Pacemaker starts no resource, and takes none over";
  const byHand = {
    ...noFailover(unfit?.at ?? enabled?.at ?? cib.at, text, "add a device that cuts the power or the storage, or SBD"),
    code: "no-fence-device",
  };
  return { told: unfit ? `fencing by ${agentOf(unfit)}` : "no fence device", byHand, findings: [] };
}

const agentOf = ({ words }: Block): string => words[2] ?? "";

function byDevices(cib: Cib, devices: readonly Block[], isPair: boolean, notes: Notes): Fencing {
  const priority = intervalOf(propertyOf(cib, "priority-fencing-delay"), notes)?.value ?? 0;
  const delay = priority + devices.reduce((most, device) => Math.max(most, delayOf(device, notes)), 0);
  const racing = isPair && delay === 0 && devices.find((device) => !WITHOUT_RACE.test(agentOf(device)));
  const why = `${SHOT} s to fence the node that serves, after the longest delay in the file (${formatDuration(delay)} on average)`;
  return {
    told: `fencing by ${[...new Set(devices.map(agentOf))].join(" and ")}`,
    takes: delay > 0 ? assumed(`${SHOT + delay}s`, why) : undefined,
    findings: said<Finding>(
      racing && {
        code: "fence-race",
        severity: "warning",
        at: racing.at,
        text: "when the two lose sight of each other both fence at once, and both may go off",
        change: "priority-fencing-delay=15s with a priority on the resources, or pcmk_delay_base=15s for one node",
        effect: {
          of: "downtime",
          given: { fields: { ...partitioned(2).fields, fencing: {}, "platform.settings.fencing": "0s" } },
          mended: { fields: { fencing: { delayIfServing: "15s" } } },
        },
      },
    ),
  };
}

/**
 * Returns a device's mean delay in seconds: the agent's own, plus Pacemaker's between base and max. The base may be set
 * per node: `a:0s;b:10s`.
 */
function delayOf(device: Block, notes: Notes): number {
  const [own = 0, base = 0, most = 0] = ["delay", "pcmk_delay_base", "pcmk_delay_max"].map((key) => {
    const { text = "", at = device.at } = device.get(key) ?? {};
    const each = text.split(/[;\s]+/).map((part) => intervalOf({ key, at, text: part.split(":").at(-1) }, notes));
    return each.reduce((longest, one) => Math.max(longest, one?.value ?? 0), 0);
  });
  return own + (most > 0 ? (Math.min(base, most) + most) / 2 : base);
}
