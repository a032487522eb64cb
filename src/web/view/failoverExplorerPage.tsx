import { computed } from "@preact/signals";
import { currentPlayback } from "../state/playbackState.js";
import { pendingScenarioEditCount, userNoticeMessage } from "../state/scenarioAndFaultActions.js";
import { AnimatedClusterDiagram } from "./clusterDiagramView.js";
import { ScenarioComparisonPanel } from "./comparePanel.js";
import { DesignControls } from "./designControls.js";
import { LatestEventsCaption, PlaybackEventLogPanel } from "./eventLog.js";
import { ExampleFaultButtons, FaultPicker } from "./faultControls.js";
import { LongRunMetricsPanel } from "./longRunMetricsPanel.js";
import { PlannerFormPanel } from "./plannerPanel.js";
import { ScenarioEditAndExportPanel, ShareButtons } from "./scenarioEditAndExportPanel.js";
import { PlaybackTimeline } from "./timeline.js";

const isBusy = computed(() => pendingScenarioEditCount.value > 0);

export function FailoverExplorerPage() {
  const play = currentPlayback.value;
  return (
    <>
      <header>
        <span class="brand">hasim</span>
        <h1>{play ? (play.title ?? play.result.experiment.architecture) : "Loading…"}</h1>
        {play && <ShareButtons />}
        <p class="tagline">
          hasim simulates failures in high-availability clusters and estimates their downtime and cost.
        </p>
      </header>
      <main aria-busy={isBusy}>
        {play && (
          <>
            {/* The user's config files and their findings */}
            <div class="workspace">
              <section class="card theatre" aria-label="Failure simulation">
                <ExampleFaultButtons play={play} />
                <AnimatedClusterDiagram play={play} />
                <FaultPicker />
                <LatestEventsCaption play={play} />
                <PlaybackTimeline play={play} />
                <PlaybackEventLogPanel play={play} />
              </section>
              <div class="column">
                <section class="card" aria-label="Design and long-term results">
                  <DesignControls play={play} />
                  <LongRunMetricsPanel play={play} />
                </section>
                <ScenarioEditAndExportPanel play={play} />
              </div>
            </div>
            <ScenarioComparisonPanel play={play} />
            <PlannerFormPanel />
          </>
        )}
        <Notice />
      </main>
    </>
  );
}

function Notice() {
  return (
    <div role="alert" class="notice">
      {userNoticeMessage.value !== "" && (
        <>
          <p>{userNoticeMessage.value}</p>
          <button type="button" onClick={() => (userNoticeMessage.value = "")}>
            Close
          </button>
        </>
      )}
    </div>
  );
}
