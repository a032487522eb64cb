import { duration, sum } from "../../input/format/numbers.js";
import type { Figures } from "../engine/figures.js";
import type { Play } from "../engine/play.js";
import { show } from "../state/changes.js";
import { figures, kept, MOST_KEPT, refusals } from "../state/years.js";

/** Returns the annual cost per service, so that five services on six nodes can be compared with five pairs. */
const costOf = ({ cost, services }: Figures): number => (cost.infrastructure + (cost.outage?.mean ?? 0)) / services;

export function Compare({ play }: { play: Play }) {
  const { scenario } = play.setting;
  const all = [...new Set([...kept.value, scenario])].slice(0, MOST_KEPT);
  const isFull = kept.value.length === MOST_KEPT;
  const isKept = kept.value.includes(scenario);
  return (
    <section class="card compare" aria-label="Compare">
      <div class="row">
        <h2>Compare</h2>
        <span class="aside">
          {isFull
            ? "Six are kept; remove one to keep another."
            : isKept
              ? "Kept. Now change the design."
              : "Keep a design, change it, see both."}
        </span>
        <button type="button" class="last" aria-disabled={isFull || isKept} onClick={() => (kept.value = all)}>
          Keep this design
        </button>
      </div>
      {kept.value.length > 0 && <Chart all={all} current={scenario} />}
    </section>
  );
}

function Chart({ all, current }: { all: readonly string[]; current: string }) {
  const known = all.flatMap((scenario) => figures.value.get(scenario) ?? []);
  const longest = Math.max(...known.map(({ downtimePerYear: { mean, high } }) => Math.min(high, 2 * (mean ?? high))));
  const dearest = Math.max(...known.map(costOf));
  const isOwn = (field: string) => !known.every(({ fields }) => fields.includes(field));
  const own = all.map((scenario) => figures.value.get(scenario)?.fields.filter(isOwn).join(" · "));
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">for one service</th>
          <th scope="col">down a year</th>
          <th scope="col">costs a year{known.some(({ cost }) => cost.outage) && ", with outages"}</th>
        </tr>
      </thead>
      <tbody>
        {all.map((scenario, i) => {
          const found = figures.value.get(scenario);
          return (
            <tr key={scenario} aria-busy={!found?.printed && !refusals.value.has(scenario)}>
              <th scope="row">
                {found?.name ?? refusals.value.get(scenario) ?? "working…"}
                <small class="own" title={own[i]}>
                  {own[i]}
                </small>
                <span class="row">
                  {scenario === current ? (
                    <small>on the stage</small>
                  ) : (
                    <button type="button" class="small" onClick={() => show({ scenario })}>
                      Show
                    </button>
                  )}
                  {kept.value.includes(scenario) && (
                    <button type="button" class="small" onClick={() => (kept.value = kept.value.toSpliced(i, 1))}>
                      Remove
                    </button>
                  )}
                </span>
              </th>
              <td>
                {found && (
                  <Bar
                    {...found.downtimePerYear}
                    most={longest}
                    told={`${duration(found.downtimePerYear)}${found.printed ? "" : ", rough"}`}
                  />
                )}
                {found?.forecast && (
                  <small class="other">
                    {found.forecast.isModeled
                      ? `${found.forecast.subject} alone: ${found.forecast.alone}`
                      : `in production: ${found.forecast.inProduction}`}
                  </small>
                )}
              </td>
              <td>
                {found && <Bar mean={costOf(found)} most={dearest} told={sum(costOf(found), found.cost.currency)} />}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Draws a bar from zero to the mean, with the confidence interval as a line across its end. */
function Bar({
  mean,
  low = 0,
  high = 0,
  most,
  told,
}: {
  mean: number | null;
  low?: number;
  high?: number;
  most: number;
  told: string;
}) {
  const x = (value: number) => `${Math.min(100, (100 * value) / most) || 0}%`;
  return (
    <>
      <svg class="bar" aria-hidden="true">
        <rect width={x(mean ?? 0)} height="100%" rx="3" />
        <line x1={x(low)} x2={x(high)} y1="50%" y2="50%" />
      </svg>
      {told}
    </>
  );
}
