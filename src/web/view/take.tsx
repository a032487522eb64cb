import { useSignal } from "@preact/signals";
import type { Play } from "../engine/play.js";
import { hashOf } from "../link.js";
import { notice, rewrite, toSend } from "../state/changes.js";
import { figures } from "../state/years.js";

function save(file: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: file }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

async function copyLink(): Promise<void> {
  history.replaceState(null, "", await hashOf(toSend()));
  const local =
    location.protocol === "file:"
      ? " It names a file on this computer: for somebody elsewhere, use Save page and send that."
      : "";
  try {
    await navigator.clipboard.writeText(location.href);
    notice.value = `Link copied: scenario, seed and this moment.${local}`;
  } catch {
    notice.value = `The link is in the address bar; copy it from there.${local}`;
  }
}

/** Downloads the page as a file that opens in its current state. */
function savePage(): void {
  const copy = document.documentElement.cloneNode(true) as HTMLElement;
  copy.querySelector("#page")!.replaceChildren();
  copy.querySelector("#given")!.textContent = JSON.stringify(toSend()).replaceAll("<", "\\u003c");
  save("failover.html", `<!doctype html>\n${copy.outerHTML}`);
}

export const Send = () => (
  <div class="row last">
    <button type="button" onClick={savePage}>
      Save page
    </button>
    <button type="button" class="main" onClick={copyLink}>
      Copy link
    </button>
  </div>
);

export function Take({ play: { setting, drill, json } }: { play: Play }) {
  const { scenario } = setting;
  const typed = useSignal({ over: scenario, text: scenario });
  const text = typed.value.over === scenario ? typed.value.text : scenario;
  const apply = async () => {
    await rewrite(text);
    if (notice.value === "") typed.value = { over: text, text };
  };
  return (
    <section class="card" aria-label="Take it with you">
      <Command name="run" file="scenario.yaml" text={scenario} json={figures.value.get(scenario)?.printed?.json} />
      <textarea
        aria-label="The scenario"
        spellcheck={false}
        rows={Math.min(16, text.split("\n").length)}
        value={text}
        onInput={(event) => (typed.value = { over: scenario, text: event.currentTarget.value })}
      />
      {text !== scenario && (
        <button type="button" class="main" onClick={apply}>
          Play this text
        </button>
      )}
      <Command name="drill" file="drill.yaml" text={drill} json={json} />
      <details>
        <summary>The same with its faults</summary>
        <pre>{drill}</pre>
      </details>
    </section>
  );
}

/**
 * Shows the command that gives the same result as the page, with buttons to save its input file and its JSON output.
 */
export const Command = ({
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
      <button type="button" class="small" aria-label={`JSON of ${name}`} onClick={() => save(`${name}.json`, json)}>
        JSON
      </button>
    )}
    <button type="button" class="small" aria-label={`Save ${file}`} onClick={() => save(file, text)}>
      Save
    </button>
  </p>
);
