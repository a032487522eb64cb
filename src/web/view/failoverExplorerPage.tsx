import { computed } from "@preact/signals";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { currentPlayback } from "../state/playbackState.js";
import { pendingScenarioEditCount, userNoticeMessage } from "../state/scenarioAndFaultActions.js";
import { ApplicationPanel, DownBanner } from "./applicationPanel.js";
import { AnimatedClusterDiagram } from "./clusterDiagramView.js";
import { ScenarioComparisonPanel } from "./comparePanel.js";
import { ConfigFilesPanel } from "./configFilesPanel.js";
import { DesignControls } from "./designControls.js";
import { LatestEventsCaption, PlaybackEventLogPanel } from "./eventLog.js";
import { ExampleGallery } from "./exampleGallery.js";
import { ExampleFaultButtons, FaultPicker } from "./faultControls.js";
import { LongRunMetricsPanel } from "./longRunMetricsPanel.js";
import { PlannerFormPanel } from "./plannerPanel.js";
import { PurchasePanel } from "./purchasePanel.js";
import { ScenarioEditAndExportPanel, ShareButtons } from "./scenarioEditAndExportPanel.js";
import { PlaybackTimeline } from "./timeline.js";

const isBusy = computed(() => pendingScenarioEditCount.value > 0);

export function FailoverExplorerPage() {
  const play = currentPlayback.value;
  return (
    <>
      <header>
        <span class="brand">hasim</span>
        <p class="tagline">Simulates failures in your cluster or application, and estimates its downtime and cost.</p>
        {play && <ShareButtons />}
      </header>
      <main aria-busy={isBusy}>
        <ExampleGallery />
        {!play && <h1>Loading…</h1>}
        {play && (
          <>
            <ConfigFilesPanel />
            <h1>{play.title ?? (play.application ? "Application" : play.result.experiment.architecture)}</h1>
            {play.application && <ApplicationPanel application={play.application} setting={play.setting} />}
            <div class="workspace">
              {play.hasCluster && <ClusterPanel play={play} />}
              <section class="card design" aria-label="Design and long-term results">
                <DesignControls play={play} />
                <LongRunMetricsPanel play={play} />
              </section>
              <ScenarioEditAndExportPanel play={play} />
            </div>
            <ScenarioComparisonPanel play={play} />
            <PlannerFormPanel />
            <PurchasePanel />
          </>
        )}
        <Notice />
      </main>
    </>
  );
}

const ClusterPanel = ({ play }: { play: ExperimentPlayback }) => (
  <section class="card theatre" aria-label="Failure simulation">
    {play.application && <h2 tabIndex={-1}>Failover of {play.setting.service}</h2>}
    {play.whyDown && !play.application?.whyDown && <DownBanner {...play.whyDown} />}
    <ExampleFaultButtons play={play} />
    <AnimatedClusterDiagram play={play} />
    <FaultPicker />
    <LatestEventsCaption play={play} />
    <PlaybackTimeline play={play} />
    <PlaybackEventLogPanel play={play} />
  </section>
);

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
