import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildTwoRackPartitionPatch,
  type ConfigFinding,
  createAssumedValue,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { createFinding, WITH_AUTOMATIC_FAILOVER } from "../../rules/findings.js";
import { getCibProperty, isFenceDevice, type PacemakerCib, parsePacemakerInterval } from "./cib.js";

/** How a Pacemaker cluster makes sure that a lost node is off. */
export interface PacemakerFencing {
  readonly summary: string;
  /** The setting that turns fencing off. */
  readonly disabledBy?: ImportedValueWithOrigin<boolean>;
  /** The time until fencing is confirmed. If undefined, the preset applies. */
  readonly duration?: ImportedValueWithOrigin | undefined;
  /** The finding that explains why only an operator can confirm fencing. */
  readonly manualFinding?: ConfigFinding | undefined;
  readonly findings: readonly ConfigFinding[];
}

/** Matches agents that rely on the lost node itself, or on an operator. */
const UNRELIABLE_AGENT = /^(external\/|fence_)?(ssh|suicide|meatware|manual)$/;
/** Matches agents with which two nodes cannot power each other off. */
const RACE_FREE_AGENT = /scsi|mpath|kdump|watchdog/;
/** The duration of a fence action, as in the platform's presets. */
const FENCE_SECONDS = 10;

/**
 * Analyzes a CIB's fencing setup.
 * @param isPair whether each of two nodes continues without the other.
 */
export function analyzePacemakerFencing(
  cib: PacemakerCib,
  isPair: boolean,
  notes: ImportDiagnostics,
): PacemakerFencing {
  const enabled = notes.parseFlag(getCibProperty(cib, "stonith-enabled"));
  if (enabled?.value === false)
    return { summary: "no fencing", disabledBy: enabled, duration: { ...enabled, value: "0s" }, findings: [] };
  const devices = cib
    .findAll("primitive")
    .filter((block) => isFenceDevice(block) && block.get("target-role")?.text.toLowerCase() !== "stopped");
  const reliable = devices.filter((device) => !UNRELIABLE_AGENT.test(getAgent(device)));
  const watchdog = parsePacemakerInterval(getCibProperty(cib, "stonith-watchdog-timeout"), notes);
  if (reliable[0]) return analyzeDevices(cib, reliable, isPair, notes);
  if (watchdog?.value)
    return { summary: "fencing by watchdog", duration: watchdog.value > 0 ? watchdog : undefined, findings: [] };
  const [unreliable] = devices;
  if (!unreliable && cib.findAll("property").every(({ children }) => children.length === 0)) {
    notes.omit(cib.at, "Cluster properties and fence devices, because the file has none. Fencing is assumed to work.");
    return { summary: "fencing unknown", findings: [] };
  }
  const text = unreliable
    ? `${getAgent(unreliable)} cannot fence a host that is dead or unreachable. Failover waits until an operator confirms that the host is down.`
    : "STONITH is enabled, but no fence device is configured. Pacemaker does not start or fail over any resource.";
  const at = unreliable?.at ?? enabled?.at ?? cib.at;
  const manualFinding = createFinding("no-fence-device", { at, text, effect: WITH_AUTOMATIC_FAILOVER });
  return {
    summary: unreliable ? `fencing by ${getAgent(unreliable)}` : "no fence device",
    manualFinding,
    findings: [],
  };
}

const getAgent = ({ args }: ConfigFileDirective): string => args[2] ?? "";

function analyzeDevices(
  cib: PacemakerCib,
  devices: readonly ConfigFileDirective[],
  isPair: boolean,
  notes: ImportDiagnostics,
): PacemakerFencing {
  const priority = parsePacemakerInterval(getCibProperty(cib, "priority-fencing-delay"), notes)?.value ?? 0;
  const delay = priority + devices.reduce((max, device) => Math.max(max, meanDelay(device, notes)), 0);
  const racing = isPair && delay === 0 && devices.find((device) => !RACE_FREE_AGENT.test(getAgent(device)));
  const origin = `fencing the active node takes ${formatDuration(FENCE_SECONDS)}, plus the longest configured fencing delay (${formatDuration(delay)} on average)`;
  return {
    summary: `fencing by ${[...new Set(devices.map(getAgent))].join(" and ")}`,
    duration: delay > 0 ? createAssumedValue(`${FENCE_SECONDS + delay}s`, origin) : undefined,
    findings: flattenAndDropFalsy<ConfigFinding>(
      racing &&
        createFinding("fence-race", {
          at: racing.at,
          effect: {
            metric: "downtime",
            conditions: {
              fields: { ...buildTwoRackPartitionPatch(2).fields, fencing: {}, "platform.settings.fencing": "0s" },
            },
            fixed: { fields: { fencing: { delayIfServing: "15s" } } },
          },
        }),
    ),
  };
}

/**
 * Returns a device's mean delay in seconds: the agent's own, plus Pacemaker's between base and max. The base may be set
 * per node: `a:0s;b:10s`.
 */
function meanDelay(device: ConfigFileDirective, notes: ImportDiagnostics): number {
  const [agentDelay = 0, base = 0, max = 0] = ["delay", "pcmk_delay_base", "pcmk_delay_max"].map((key) => {
    const { text = "", at = device.at } = device.get(key) ?? {};
    const delays = text
      .split(/[;\s]+/)
      .map((part) => parsePacemakerInterval({ key, at, text: part.split(":").at(-1) }, notes));
    return delays.reduce((longest, value) => Math.max(longest, value?.value ?? 0), 0);
  });
  return agentDelay + (max > 0 ? (Math.min(base, max) + max) / 2 : base);
}
