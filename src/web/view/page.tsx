import { computed } from "@preact/signals";
import { changesUnderWay, notice } from "../state/changes.js";
import { shown } from "../state/player.js";
import { Answer } from "./answer.js";
import { Compare } from "./compare.js";
import { Controls } from "./controls.js";
import { Decide } from "./decide.js";
import { Stage } from "./stage.js";
import { Sentence, Story } from "./story.js";
import { Examples, Strikes } from "./strikes.js";
import { Send, Take } from "./take.js";
import { Timeline } from "./timeline.js";

const isBusy = computed(() => changesUnderWay.value > 0);

export function Page() {
  const play = shown.value;
  return (
    <>
      <header>
        <span class="brand">hasim</span>
        <h1>{play ? (play.title ?? play.result.experiment.architecture) : "Starting the cluster…"}</h1>
        {play && <Send />}
      </header>
      <main aria-busy={isBusy}>
        {play && (
          <>
            <div class="column">
              <section class="card theatre" aria-label="A failure, played">
                <Examples play={play} />
                <Stage play={play} />
                <Strikes />
                <Sentence play={play} />
                <Timeline play={play} />
                <Story play={play} />
              </section>
            </div>
            <div class="column">
              <section class="card" aria-label="The design over the years">
                <Controls play={play} />
                <Answer play={play} />
              </section>
              <Take play={play} />
            </div>
            <div class="column">
              <Compare play={play} />
              <Decide />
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
      {notice.value !== "" && (
        <>
          <p>{notice.value}</p>
          <button type="button" onClick={() => (notice.value = "")}>
            Close
          </button>
        </>
      )}
    </div>
  );
}
