import type { Effect, Finding, Service } from "../../importers/description/service.js";
import { inForce } from "../../importers/inForce.js";
import { changed, nodesOf, notated, valuesOf } from "../../importers/scenarioOf.js";
import type { System } from "../../importers/system.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Estimate } from "../../results/result.js";
import { type Review, type Reviewed, SEVERITIES } from "../../results/review.js";
import type { Progress } from "../method/ask.js";
import { ROUND_TIMES } from "../shorterTimeout.js";
import { type Gauge, gaugeWith } from "./gauge.js";
import { readOf } from "./imported.js";

/**
 * Reviews an imported system: its findings, each with its effect, and the metrics of each service.
 * @param rto the recovery time objective in seconds, if there is one.
 */
export function review(system: System, catalogue: Catalogue, rto?: number, progress: Progress = () => {}): Review {
  const gauge = gaugeWith(catalogue, system.services.length);
  const all = [...system.services, ...system.aside];
  const findings = all.flatMap((service, i) => {
    progress(i, all.length);
    const late = rto === undefined || nodesOf(service) < 2 ? [] : beyondRto(service, rto, gauge, catalogue);
    return [...(service.findings ?? []), ...late].map(({ code, severity, at, text, change, effect }): Reviewed => {
      const computed = effect ? effectOn(service, effect, gauge) : null;
      return { code, severity, service: service.name, ...at, text, change, effect: computed };
    });
  });
  const read = readOf(system);
  return {
    ...read,
    services: system.services.map((service, i) => ({
      ...read.services[i]!,
      downtimePerYear: figureOf(service, { of: "downtime" }, gauge),
      failover: nodesOf(service) < 2 ? null : figureOf(service, { of: "failover" }, gauge),
    })),
    findings: findings.sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity)),
  };
}

function effectOn(service: Service, effect: Effect, gauge: Gauge): Reviewed["effect"] {
  const asItIs = changed(service, effect.given);
  const now = figureOf(asItIs, effect, gauge);
  const mended = effect.mended && figureOf(changed(asItIs, effect.mended), effect, gauge);
  return now === null || mended === null ? null : { of: effect.of, now, mended: mended ?? null };
}

const figureOf = (service: Service, { of, fault }: Effect, gauge: Gauge): Estimate | null =>
  (of === "failover" ? gauge.failover(service, fault)?.mean : gauge[of](service)) ?? null;

/** Reports if the failover after a lost host exceeds the RTO, and suggests the longest round timeout that meets it. */
function beyondRto(service: Service, rto: number, gauge: Gauge, catalogue: Catalogue): Finding[] {
  const slowOf = (one: Service): number => gauge.failover(one)?.p95.mean ?? Number.POSITIVE_INFINITY;
  if (gauge.failover(service) === undefined || slowOf(service) <= rto) return [];
  const slow = slowOf(service);
  const takes = Number.isFinite(slow) ? `is over within ${formatDuration(slow)} (95 %)` : "does not end by itself";
  const text = `the failover after a lost host ${takes}, and the RTO is ${formatDuration(rto)}`;
  const found = { code: "failover-exceeds-rto", severity: "error", text } as const;
  const [path, timeout] = valuesOf(service).find(([path]) => path === service.timeout) ?? [];
  const at = timeout?.at ?? service.at;
  for (const value of ROUND_TIMES.filter((seconds) => seconds < Number(timeout?.value))) {
    const shorter = { ...timeout!, value };
    const mended = { ...service, fields: { ...service.fields, [path!]: shorter }, findings: [] as Finding[] };
    if (slowOf(mended) > rto) continue;
    const following = inForce(mended, catalogue).findings.map(({ change }) => change);
    const change = [`set ${shorter.why} to ${shorter.written!(value)}`, ...following].join(", and ");
    return [{ ...found, at, change, effect: { of: "failover", mended: { fields: { [path!]: notated(shorter) } } } }];
  }
  const change = `no ${timeout ? `shorter ${timeout.why}` : "single time-out"} is enough: hasim drill shows where the time goes`;
  return [{ ...found, at, change, effect: { of: "failover" } }];
}
