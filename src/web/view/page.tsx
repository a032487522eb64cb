import { computed } from "@preact/signals";
import { pendingScenarioEditCount, userNoticeMessage } from "../state/actions.js";
import { currentPlayback } from "../state/player.js";
import { AnimatedClusterDiagram } from "./clusterDiagramView.js";
import { ComparePanel } from "./comparePanel.js";
import { DesignControls } from "./designControls.js";
import { EventLog, LatestEvents } from "./eventLog.js";
import { ExportPanel, ShareButtons } from "./exportPanel.js";
import { ExampleFaultButtons, FaultPicker } from "./faultControls.js";
import { PlannerFormPanel } from "./plannerPanel.js";
import { ResultsPanel } from "./resultsPanel.js";
import { PlaybackTimeline } from "./timeline.js";

const isBusy = computed(() => pendingScenarioEditCount.value > 0);

export function ExplorePage() {
  const play = currentPlayback.value;
  return (
    <>
      <header>
        <span class="brand">hasim</span>
        <h1>{play ? (play.title ?? play.result.experiment.architecture) : "Starting the cluster…"}</h1>
        {play && <ShareButtons />}
      </header>
      <main aria-busy={isBusy}>
        {play && (
          <>
            <div class="column">
              <section class="card theatre" aria-label="A failure, played">
                <ExampleFaultButtons play={play} />
                <AnimatedClusterDiagram play={play} />
                <FaultPicker />
                <LatestEvents play={play} />
                <PlaybackTimeline play={play} />
                <EventLog play={play} />
              </section>
            </div>
            <div class="column">
              <section class="card" aria-label="The design over the years">
                <DesignControls play={play} />
                <ResultsPanel play={play} />
              </section>
              <ExportPanel play={play} />
            </div>
            <div class="column">
              <ComparePanel play={play} />
              <PlannerFormPanel />
            </div>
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
