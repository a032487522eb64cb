import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { KindedResult } from "../../engine/jobs/jobAnswer.js";
import { LiveResult } from "../../state/liveResult.js";
import { chartWorker } from "../../state/takeAway.js";
import { useWidth } from "../useWidth.js";

const darkScheme = matchMedia("(prefers-color-scheme: dark)");
const isDark = signal(darkScheme.matches);
darkScheme.addEventListener("change", () => (isDark.value = darkScheme.matches));

const ids = new WeakMap<KindedResult, number>();
let lastId = 0;

/** Creates the drawing of one chart, which follows `shown`: its result and its width, while it is on display. */
function createSlot(name: string | undefined) {
  const shown = signal<{ readonly source: KindedResult; readonly width: number }>();
  const drawing = new LiveResult(
    () => {
      if (!shown.value) return undefined;
      const { source, width } = shown.value;
      const theme = isDark.value ? ("dark" as const) : ("light" as const);
      if (!ids.has(source)) ids.set(source, ++lastId);
      return {
        key: `${ids.get(source)} ${width} ${theme}`,
        run: async (worker) => ({ chart: await worker.call("drawChart", source, name, width, theme) }),
      };
    },
    { worker: chartWorker },
  );
  return { shown, drawing };
}

/** By the kind of result and the name of the chart. A slot outlives its tab, so that the chart is there on return. */
const slots = new Map<string, ReturnType<typeof createSlot>>();

function getSlot({ kind }: KindedResult, name: string | undefined) {
  const key = `${kind} ${name}`;
  if (!slots.has(key)) slots.set(key, createSlot(name));
  return slots.get(key)!;
}

/** Widths are rounded down to this many pixels, so that resizing the window draws few charts. */
const WIDTH_STEP = 20;

/**
 * Shows a chart of a result as the command draws it, or nothing if the result has no such chart.
 * `name` is that of `--draw`, and differs among the charts of a tab. Default: the main chart.
 */
export function ResultChart({ source, name }: { source: KindedResult; name?: string | undefined }) {
  const { shown, drawing } = getSlot(source, name);
  const { box, width: exact } = useWidth();
  const width = exact - (exact % WIDTH_STEP);
  useEffect(() => {
    shown.value = { source, width };
  }, [shown, source, width]);
  useEffect(() => () => (shown.value = undefined), [shown]);
  const drawn = drawing.result.value;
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
