import { signal } from "@preact/signals";
import type { Play } from "../engine/play.js";
import type { Fault } from "../link.js";
import { notice, show, strike } from "../state/changes.js";
import { shown } from "../state/player.js";

const KILL = { verb: "kill", kind: "shutdown", lasts: "4h" };
const FREEZE = { verb: "freeze", kind: "freeze", lasts: "5s" };
export const CUT = { verb: "cut off", kind: "partition", lasts: "1min" };
export const DISK = { verb: "take the disk of", kind: "storageDisconnect", lasts: "1min" };
const WAYS = [
  KILL,
  FREEZE,
  CUT,
  DISK,
  { verb: "crash the process of", kind: "kill", lasts: "1min" },
  { verb: "gently stop", kind: "stop", lasts: "1min" },
];

/** The fault that a click on a node or failure domain injects. */
export const way = signal(KILL);

export function hit(target: NonNullable<Fault["target"]>, { kind, lasts } = way.value): void {
  if (kind !== CUT.kind || shown.value!.divisible) strike({ kind, target, for: lasts });
  else
    notice.value =
      "The nodes of this architecture do not decide among themselves, so a cut between them is not played.";
}

export function Strikes() {
  return (
    <p class="strikes">
      Click to
      <select
        aria-label="What a click does"
        value={way.value.verb}
        onChange={(event) => (way.value = WAYS[event.currentTarget.selectedIndex])}
      >
        {WAYS.map(({ verb }) => (
          <option key={verb}>{verb}</option>
        ))}
      </select>
      a node or zone for
      <select
        aria-label="How long it lasts"
        value={way.value.lasts}
        onChange={(event) => (way.value = { ...way.value, lasts: event.currentTarget.value })}
      >
        {["1s", "2s", "5s", "10s", "30s", "1min", "10min", "4h"].map((lasts) => (
          <option key={lasts}>{lasts}</option>
        ))}
      </select>
      <span>or click a link or a disk.</span>
    </p>
  );
}

const EXAMPLES = { "Kill the leader": KILL, "Freeze it for 5 s": FREEZE, "Cut the network": CUT };

/** Shows buttons that each play one example fault and, for a stack, a selector for the service. */
export function Examples({ play: { setting, services, divisible } }: { play: Play }) {
  return (
    <div class="row">
      {Object.entries(EXAMPLES).map(([name, { kind, lasts }]) => (
        <button
          key={name}
          type="button"
          disabled={kind === CUT.kind && !divisible}
          onClick={() => show({ ...setting, faults: [{ at: "2s", kind, target: "primary", for: lasts }] })}
        >
          {name}
        </button>
      ))}
      {services.length > 0 && (
        <label class="row last">
          Service
          <select
            value={setting.service}
            onChange={(event) => show({ scenario: setting.scenario, service: event.currentTarget.value })}
          >
            {services.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}
