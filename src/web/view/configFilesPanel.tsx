import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import {
  closeFiles,
  configImport,
  configReview,
  isCheckingFiles,
  openedFiles,
  openPastedText,
  rtoText,
  setRto,
  unloadedFileProblems,
} from "../state/configFilesState.js";
import { openAnyFiles } from "../state/openAnyFiles.js";
import { ConfigFindings, renderBlock } from "./configFindings.js";
import { renderCodeSpans } from "./renderInline.js";

export function ConfigFilesPanel() {
  const panel = useRef<HTMLElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const isPasting = useSignal(false);
  const files = openedFiles.value;
  const problems = [...unloadedFileProblems.value, ...(configImport.value?.problems ?? [])];
  const review = configReview.value;
  // A control that disappears hands the focus to the panel's first button.
  const keepFocus = () => panel.current!.querySelector("button")!.focus();
  const close = (names: readonly string[]) => {
    closeFiles(names);
    keepFocus();
  };
  useEffect(() => {
    if (files.length > 0) panel.current!.firstElementChild!.scrollIntoView({ block: "nearest" });
  }, [files]);
  return (
    <section ref={panel} class="card config-files" aria-label="Your config files" aria-busy={isCheckingFiles.value}>
      <div class="row">
        <h2>Check your own system</h2>
        <button type="button" onClick={() => picker.current!.click()}>
          Open config files
        </button>
        <button type="button" aria-expanded={isPasting.value} onClick={() => (isPasting.value = !isPasting.value)}>
          Paste
        </button>
        <p class="aside">
          <span>Or drop them here: Patroni, HAProxy, Compose, Kubernetes, Terraform plans and more.</span> Files never
          leave your browser.
        </p>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            openAnyFiles([...currentTarget.files!]);
            currentTarget.value = "";
          }}
        />
      </div>
      {isPasting.value && (
        <PasteForm
          onDone={() => {
            isPasting.value = false;
            keepFocus();
          }}
        />
      )}
      {files.length > 0 && <OpenedFileList close={close} />}
      <div role="status" class="review-status">
        {problems.map((problem) => (
          <p key={problem} class="problem bad">
            {renderCodeSpans(problem)}
          </p>
        ))}
        {typeof review === "string" && <p class="problem bad">{review}</p>}
        {typeof review === "object" ? review.answer.map(renderBlock) : isCheckingFiles.value && <p>Checking…</p>}
      </div>
      {typeof review === "object" && <ConfigFindings review={review} />}
    </section>
  );
}

function PasteForm({ onDone }: { onDone: () => void }) {
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => field.current!.focus(), []);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        openPastedText(field.current!.value);
        onDone();
      }}
    >
      <textarea
        ref={field}
        required
        aria-label="Config file text"
        placeholder="Paste one file or, for several, the output of: tail -n +1 FILES"
        autocomplete="off"
        spellcheck={false}
      />
      <button type="submit" class="main">
        Check
      </button>
    </form>
  );
}

function OpenedFileList({ close }: { close: (names: readonly string[]) => void }) {
  const names = openedFiles.value.map(({ name }) => name);
  const imported = configImport.value;
  const isRejected = (name: string) => imported && !imported.isScenarioFile && !imported.read.includes(name);
  return (
    <div class="row">
      {names.map((name) => (
        <button
          key={name}
          type="button"
          class={`small file ${isRejected(name) ? "bad" : "idle"}`}
          aria-label={`Remove ${name}`}
          onClick={() => close([name])}
        >
          {name} <span aria-hidden="true">×</span>
        </button>
      ))}
      {names.length > 1 && (
        <button type="button" class="small" onClick={() => close(names)}>
          Remove all
        </button>
      )}
      {Boolean(imported?.read.length ?? true) && (
        <label class="last">
          Check failover against an RTO of{" "}
          <input
            size={8}
            placeholder="e.g. 30s"
            defaultValue={rtoText.value}
            onChange={({ currentTarget }) => setRto(currentTarget.value)}
          />
        </label>
      )}
    </div>
  );
}
