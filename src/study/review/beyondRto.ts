import type { Finding, Service } from "../../importers/description/service.js";
import { inForce } from "../../importers/inForce.js";
import { notated, valuesOf } from "../../importers/scenarioOf.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { formatDuration } from "../../input/units/duration.js";
import { ROUND_TIMES } from "../shorterTimeout.js";
import type { Gauge } from "./gauge.js";

/** That the failover after a lost host takes longer than the RTO, with the longest round time-out that keeps it. */
export function beyondRto(service: Service, rto: number, gauge: Gauge, catalogue: Catalogue): Finding[] {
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
