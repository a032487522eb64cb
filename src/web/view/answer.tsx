import { useRef } from "preact/hooks";
import { availability, duration, money, rate, sum } from "../../input/format/numbers.js";
import { counted } from "../../input/format/said.js";
import type { Figures, ShownForecast } from "../engine/figures.js";
import type { Play } from "../engine/play.js";
import { before } from "../state/player.js";
import { figures, refusals, wanted } from "../state/years.js";
import { difference, twoDigits } from "../words.js";

const VERDICTS = { met: "good", missed: "bad", undecided: "doubt" };

export function Answer({ play }: { play: Play }) {
  const { scenario } = play.setting;
  const found = figures.value.get(scenario);
  // While a slider moves, the previous metrics stay grayed out until the next ones arrive.
  const last = useRef(found);
  last.current = found ?? (refusals.value.has(scenario) ? undefined : last.current);
  const refusal = refusals.value.get(scenario);
  const whose =
    play.services.length > 0
      ? ", end to end"
      : found && found.services > 1
        ? `, each of ${found.services} services`
        : "";
  return (
    <div class="answer" aria-busy={!found?.printed && !refusal}>
      <h2>
        Over the years{whose} {!found?.printed && !refusal && <small>{found ? "rough, refining…" : "working…"}</small>}
      </h2>
      {refusal && <p class="complaint">{refusal}</p>}
      {last.current?.forecast && <BothNumbers {...last.current.forecast} />}
      {last.current && <Headlines {...last.current} />}
      <p class="change" role="status" aria-busy={wanted.value !== undefined}>
        {found && changeTold(play, found)}
      </p>
      {found?.printed && (
        <>
          {found.objectives.map(({ verdict, name, asked, got }) => (
            <p key={name + asked} class="verdict">
              <b class={VERDICTS[verdict]}>{verdict}</b> {name}: asked {asked}, got {got}
            </p>
          ))}
          {found.forecast?.risks.map((risk) => (
            <p key={risk} class="verdict">
              <b class="doubt">at risk</b> {risk}
            </p>
          ))}
          <details>
            <summary>
              Why{found.warnings.length > 0 && `, ${counted(found.warnings.length, "warning")}`}, and what is assumed
            </summary>
            <pre>{found.printed.text}</pre>
          </details>
        </>
      )}
    </div>
  );
}

/**
 * Shows the downtime of the cluster alone next to the forecast for production, and a heading for the metrics that
 * follow.
 */
function BothNumbers({ isModeled, subject, alone, inProduction, context }: ShownForecast) {
  return (
    <>
      <dl>
        <Figure name={`downtime/year, ${subject} alone`} told={alone} />
        <Figure name="expected in production" told={inProduction} />
      </dl>
      <p class="causes">{context}</p>
      <h3>{isModeled ? "With" : "Without"} the environment</h3>
    </>
  );
}

function Headlines({ unavailability, downtimePerYear, outagesPerYear, cost, services, falseFailovers }: Figures) {
  const all = services > 1 ? `, all ${services}` : "";
  return (
    <dl>
      <Figure name="availability" told={availability(unavailability)} />
      <Figure name="down a year" told={duration(downtimePerYear)} />
      <Figure name={`infrastructure a year${all}`} told={sum(cost.infrastructure, cost.currency)} />
      {cost.outage ? (
        <Figure name={`outages cost${all}`} told={money(cost.outage, cost.currency)} />
      ) : (
        <Figure name="outages" told={rate(outagesPerYear)} />
      )}
      {falseFailovers >= 0.01 && <Figure name="false failovers" told={`${twoDigits(falseFailovers)}/year`} />}
    </dl>
  );
}

/** Shows a metric formatted as in `run`, with its confidence interval in small print. */
function Figure({ name, told }: { name: string; told: string }) {
  const [value, ...interval] = told.split(/ (?=\()/);
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <b>{value}</b> <small>{interval.join(" ")}</small>
      </dd>
    </div>
  );
}

function changeTold({ controls, setting }: Play, now: Figures): string {
  const other = before.value;
  const was = other && other.setting.scenario !== setting.scenario && figures.value.get(other.setting.scenario);
  if (!was) return "";
  const moved = controls.flatMap(({ name, label, value, range }) => {
    const old = other.controls.find((one) => one.name === name)?.value ?? value;
    return old === value ? [] : [`${label} ${old || "unset"} → ${value || "unset"}${range?.unit ?? ""}`];
  });
  const roughly = was.printed && now.printed ? "" : ", roughly";
  return `${moved.join(", ") || "Since the change"}${roughly}: ${difference(was, now)}.`;
}
