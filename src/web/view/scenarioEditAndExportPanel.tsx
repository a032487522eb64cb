import { useSignal } from "@preact/signals";
import { download } from "../downloadFile.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { encodeShareLink } from "../shareLink.js";
import { applyEditorText } from "../state/configFilesState.js";
import { metricsByScenario } from "../state/longRunMetrics.js";
import { capturePageState, userNoticeMessage } from "../state/scenarioAndFaultActions.js";

/** Whether the page has an address that others can open. A page opened from disk does not. */
const IS_HOSTED = /^https?:$/.test(location.protocol);

async function copyLink(): Promise<void> {
  history.replaceState(null, "", await encodeShareLink(capturePageState()));
  try {
    await navigator.clipboard.writeText(location.href);
    userNoticeMessage.value = "Link copied. It includes the scenario, the seed and the playback time.";
  } catch {
    userNoticeMessage.value = "Copy the link from the address bar.";
  }
}

/** Downloads the page as a file that opens in its current state. */
function savePage(): void {
  const copy = document.documentElement.cloneNode(true) as HTMLElement;
  copy.querySelector("#page")!.replaceChildren();
  copy.querySelector("#given")!.textContent = JSON.stringify(capturePageState()).replaceAll("<", "\\u003c");
  download("failover.html", `<!doctype html>\n${copy.outerHTML}`);
  userNoticeMessage.value = "Send the downloaded file to anyone. It opens offline, at this scenario and playback time.";
}

export const ShareButtons = () => (
  <div class="row last">
    <button type="button" class={IS_HOSTED ? "" : "main"} onClick={savePage}>
      Save page
    </button>
    {IS_HOSTED && (
      <button type="button" class="main" onClick={copyLink}>
        Copy link
      </button>
    )}
  </div>
);

export function ScenarioEditAndExportPanel({ play }: { play: ExperimentPlayback }) {
  const { setting, drill, json } = play;
  const { scenario } = setting;
  const typed = useSignal({ base: scenario, text: scenario });
  const text = typed.value.base === scenario ? typed.value.text : scenario;
  const apply = async () => {
    if (await applyEditorText(text)) typed.value = { base: text, text };
  };
  return (
    <section class="card" aria-label="Files and commands">
      <EquivalentCliCommand
        name="run"
        file="scenario.yaml"
        text={scenario}
        json={metricsByScenario.value.get(scenario)?.printed?.json}
      />
      <textarea
        aria-label="Scenario text"
        spellcheck={false}
        rows={Math.min(16, text.split("\n").length)}
        value={text}
        onInput={(event) => (typed.value = { base: scenario, text: event.currentTarget.value })}
      />
      {text !== scenario && (
        <button type="button" class="main" onClick={apply}>
          Apply changes
        </button>
      )}
      {play.hasCluster && (
        <>
          {" "}
          <EquivalentCliCommand name="drill" file="drill.yaml" text={drill} json={json} />
          <details>
            <summary>Show drill.yaml (the scenario with the injected faults)</summary>
            <pre>{drill}</pre>
          </details>
        </>
      )}
    </section>
  );
}

/**
 * Shows the command that gives the same result as the page, with buttons to save its input file and its JSON output.
 */
export const EquivalentCliCommand = ({
  name,
  file,
  text,
  json,
}: {
  name: string;
  file: string;
  text: string;
  json?: string | undefined;
}) => (
  <p class="row command">
    <code>
      hasim {name} {file}
    </code>
    {json && (
      <button
        type="button"
        class="small"
        aria-label={`Download the JSON output of ${name}`}
        onClick={() => download(`${name}.json`, json)}
      >
        JSON
      </button>
    )}
    <button type="button" class="small" aria-label={`Save ${file}`} onClick={() => download(file, text)}>
      Save
    </button>
  </p>
);
