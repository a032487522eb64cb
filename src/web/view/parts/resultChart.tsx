import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { KindedResult } from "../../engine/jobs/jobAnswer.js";
import { LiveResult } from "../../state/liveResult.js";
import { chartWorker } from "../../state/takeAway.js";
import { useWidth } from "../useWidth.js";

const darkScheme = matchMedia("(prefers-color-scheme: dark)");
const isDark = signal(darkScheme.matches);
darkScheme.addEventListener("change", () => (isDark.value = darkScheme.matches));

/** The result whose chart is on display. A tab has at most one. */
const shown = signal<{ readonly source: KindedResult; readonly width: number }>();
const ids = new WeakMap<KindedResult, number>();
let lastId = 0;

const drawing = new LiveResult(
  () => {
    if (!shown.value) return undefined;
    const { source, width } = shown.value;
    const theme = isDark.value ? ("dark" as const) : ("light" as const);
    if (!ids.has(source)) ids.set(source, ++lastId);
    return {
      key: `${ids.get(source)} ${width} ${theme}`,
      run: async (worker) => ({
        kind: source.kind,
        chart: await worker.call("drawChart", source, undefined, width, theme),
      }),
    };
  },
  { worker: chartWorker },
);

/** Widths are rounded down to this many pixels, so that resizing the window draws few charts. */
const WIDTH_STEP = 20;

/** Shows the main chart of a result, as the command draws it. */
export function ResultChart({ source }: { source: KindedResult }) {
  const { box, width: exact } = useWidth();
  const width = exact - (exact % WIDTH_STEP);
  useEffect(() => {
    shown.value = { source, width };
  }, [source, width]);
  useEffect(() => () => (shown.value = undefined), []);
  const drawn = drawing.result.value?.kind === source.kind ? drawing.result.value : undefined;
  const [problem] = drawing.problems.value;
  const isBusy = drawing.isBusy.value || shown.value?.source !== source;
  return (
    <div ref={box} class={drawn ? "chart" : "chart waiting"} aria-busy={isBusy}>
      {problem && <p class="complaint">The chart cannot be drawn: {problem.message}</p>}
      {drawn?.chart && !problem && (
        <figure>
          <figcaption>
            <h2>{drawn.chart.title}</h2>
            <p class="aside">{drawn.chart.subtitle}</p>
          </figcaption>
          <img alt={`Chart: ${drawn.chart.title}`} src={`data:image/svg+xml,${encodeURIComponent(drawn.chart.svg)}`} />
        </figure>
      )}
    </div>
  );
}
