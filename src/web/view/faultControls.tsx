import { signal } from "@preact/signals";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { ScheduledFault } from "../shareLink.js";
import { userNoticeMessage } from "../state/activeTab.js";
import { playClusterOfService } from "../state/applicationState.js";
import { currentPlayback } from "../state/playbackState.js";
import { injectFaultNow, playScenarioFromStart } from "../state/scenarioAndFaultActions.js";

const KILL_ACTION = { verb: "power off", kind: "shutdown", lasts: "4h" };
const FREEZE_ACTION = { verb: "freeze", kind: "freeze", lasts: "5s" };
export const PARTITION_FAULT_OPTION = { verb: "isolate", kind: "partition", lasts: "1min" };
export const STORAGE_DISCONNECT_FAULT_OPTION = {
  verb: "disconnect the storage of",
  kind: "storageDisconnect",
  lasts: "1min",
};
const FAULT_ACTIONS = [
  KILL_ACTION,
  FREEZE_ACTION,
  PARTITION_FAULT_OPTION,
  STORAGE_DISCONNECT_FAULT_OPTION,
  { verb: "kill the process on", kind: "kill", lasts: "1min" },
  { verb: "gracefully stop", kind: "stop", lasts: "1min" },
];

/** The fault that a click on a node or failure domain injects. */
export const selectedFaultOption = signal(KILL_ACTION);

export function injectSelectedFault(
  target: NonNullable<ScheduledFault["target"]>,
  { kind, lasts } = selectedFaultOption.value,
): void {
  if (kind !== PARTITION_FAULT_OPTION.kind || currentPlayback.value!.canPartition)
    injectFaultNow({ kind, target, for: lasts });
  else userNoticeMessage.value = "Network partitions between nodes are not modeled for this architecture.";
}

export function FaultPicker() {
  return (
    <p class="strikes">
      Click to
      <select
        aria-label="Fault to inject"
        value={selectedFaultOption.value.verb}
        onChange={(event) => (selectedFaultOption.value = FAULT_ACTIONS[event.currentTarget.selectedIndex])}
      >
        {FAULT_ACTIONS.map(({ verb }) => (
          <option key={verb}>{verb}</option>
        ))}
      </select>
      a node or zone for
      <select
        aria-label="Fault duration"
        value={selectedFaultOption.value.lasts}
        onChange={(event) =>
          (selectedFaultOption.value = { ...selectedFaultOption.value, lasts: event.currentTarget.value })
        }
      >
        {["1s", "2s", "5s", "10s", "30s", "1min", "10min", "4h"].map((lasts) => (
          <option key={lasts}>{lasts}</option>
        ))}
      </select>
      <span>or click a link or disk to disconnect it.</span>
    </p>
  );
}

const EXAMPLES = {
  "Fail the active node": KILL_ACTION,
  "Freeze it for 5s": FREEZE_ACTION,
  "Partition the network": PARTITION_FAULT_OPTION,
};

/** Shows buttons that each play one example fault and, for a stack, a selector for the service. */
export function ExampleFaultButtons({
  play: { setting, services, canPartition, siteLoss },
}: {
  play: ExperimentPlayback;
}) {
  return (
    <div class="row">
      {Object.entries(EXAMPLES).map(([name, { kind, lasts }]) => (
        <button
          key={name}
          type="button"
          disabled={kind === PARTITION_FAULT_OPTION.kind && !canPartition}
          onClick={() =>
            playScenarioFromStart({ ...setting, faults: [{ at: "2s", kind, target: "primary", for: lasts }] })
          }
        >
          {name}
        </button>
      ))}
      {siteLoss && (
        <button type="button" onClick={() => playScenarioFromStart({ ...setting, faults: [siteLoss] })}>
          Lose the site
        </button>
      )}
      {services.length > 0 && (
        <label class="row last">
          Service
          <select value={setting.service} onChange={(event) => playClusterOfService(event.currentTarget.value)}>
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
