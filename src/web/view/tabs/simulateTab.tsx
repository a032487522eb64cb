import type { ExperimentPlayback } from "../../engine/experimentPlayback.js";
import { activeTab } from "../../state/activeTab.js";
import { compareSubject, keepScenario, keptScenarios } from "../../state/compareState.js";
import { currentPlayback } from "../../state/playbackState.js";
import { ApplicationPanel, DownBanner } from "../applicationPanel.js";
import { AnimatedClusterDiagram } from "../clusterDiagramView.js";
import { ConfigFilesPanel } from "../configFilesPanel.js";
import { DesignControls } from "../designControls.js";
import { LatestEventsCaption, PlaybackEventLogPanel } from "../eventLog.js";
import { ExampleGallery } from "../exampleGallery.js";
import { ExampleFaultButtons, FaultPicker } from "../faultControls.js";
import { LongRunAnswer, LongRunEvidence, ScopeChooser } from "../longRunMetricsPanel.js";
import { RefusedScenario } from "../refusedScenario.js";
import { ScenarioEditAndExportPanel } from "../scenarioEditAndExportPanel.js";
import { PlaybackTimeline } from "../timeline.js";

export function SimulateTab() {
  const play = currentPlayback.value;
  return (
    <>
      <RefusedScenario />
      <ExampleGallery />
      {!play && <h1>Loading…</h1>}
      {play && (
        <>
          <ConfigFilesPanel />
          <div class="job">
            <LongRunAnswer play={play} />
            {play.application && <ApplicationPanel application={play.application} setting={play.setting} />}
            <section class="card inputs design" aria-label="Design">
              {play.hasCluster && (
                <div class="stack">
                  {play.application && <h2>Design of {play.setting.service}</h2>}
                  <DesignControls play={play} />
                </div>
              )}
              <div class="stack secondary">
                <ScopeChooser play={play} />
                <AddToCompare scenario={play.setting.scenario} />
              </div>
            </section>
            {play.hasCluster && <ClusterPanel play={play} />}
            <div class="evidence">
              <LongRunEvidence play={play} />
              <ScenarioEditAndExportPanel play={play} />
            </div>
          </div>
        </>
      )}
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

/** Keeps this design. From the second on, that shows them in Compare. */
function AddToCompare({ scenario }: { scenario: string }) {
  const kept = keptScenarios.value;
  const isAlone = kept.length === 1 && kept[0] === scenario;
  const add = () => {
    keepScenario(scenario);
    if (compareSubject.value === "scenarios" && keptScenarios.value.length > 1) activeTab.value = "compare";
  };
  return (
    <div class="stack">
      <button type="button" aria-disabled={isAlone} onClick={add}>
        Add to Compare
      </button>
      <small role="status">{isAlone && "Added. Now change the design, and add that too."}</small>
    </div>
  );
}
