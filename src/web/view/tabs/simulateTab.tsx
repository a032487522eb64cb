import type { ExperimentPlayback } from "../../engine/experimentPlayback.js";
import { addToCompare, isAddedAlone } from "../../state/compareState.js";
import { currentPlayback } from "../../state/playbackState.js";
import { refusedText } from "../../state/refusedText.js";
import { ApplicationPanel, DownBanner } from "../applicationPanel.js";
import { AnimatedClusterDiagram } from "../clusterDiagramView.js";
import { ConfigFilesPanel } from "../configFilesPanel.js";
import { DesignControls } from "../designControls.js";
import { LatestEventsCaption, PlaybackEventLogPanel } from "../eventLog.js";
import { ExampleGallery, PreviewNote } from "../exampleGallery.js";
import { ExampleFaultButtons, FaultPicker } from "../faultControls.js";
import { LongRunAnswer, LongRunEvidence, ScopeChooser } from "../longRunMetricsPanel.js";
import { ScenarioEditAndExportPanel } from "../scenarioEditAndExportPanel.js";
import { PlaybackTimeline } from "../timeline.js";

export function SimulateTab() {
  const play = currentPlayback.value;
  if (refusedText.value?.isOfDesign) return <ExampleGallery />;
  return (
    <>
      <ExampleGallery />
      <PreviewNote />
      {!play && <h1>Loading…</h1>}
      {play && (
        <>
          <ConfigFilesPanel />
          <div class="job">
            <LongRunAnswer play={play} />
            {play.application && <ApplicationPanel application={play.application} setting={play.setting} />}
            <section class="card inputs design" aria-label="Design">
              <div class="stack">
                {play.application && play.hasCluster && <h2>Design of {play.setting.service}</h2>}
                <DesignControls play={play} />
              </div>
              <div class="stack secondary">
                <ScopeChooser play={play} />
                <AddToCompare />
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

const AddToCompare = () => (
  <div class="stack">
    <button type="button" onClick={addToCompare}>
      Add to Compare
    </button>
    <small role="status">{isAddedAlone.value && "Added. Now change the design, and add that too."}</small>
  </div>
);
