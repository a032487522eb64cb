import type { Effect, Service } from "../../importers/description/service.js";
import { changed, nodesOf } from "../../importers/scenarioOf.js";
import type { System } from "../../importers/system.js";
import type { Catalogue } from "../../input/presets/presets.js";
import type { Estimate } from "../../results/result.js";
import { type Review, type Reviewed, SEVERITIES } from "../../results/review.js";
import type { Progress } from "../method/ask.js";
import { beyondRto } from "./beyondRto.js";
import { type Gauge, gaugeWith } from "./gauge.js";
import { readOf } from "./imported.js";

/** The findings of a system, each with its effect, and the figures of each service. @param rto in seconds, where one is asked. */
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
