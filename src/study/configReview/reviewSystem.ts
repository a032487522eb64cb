import { applyDaemonSettingLimits } from "../../importers/daemonSettingLimits.js";
import type { ImportedSystem } from "../../importers/importSystem.js";
import type { ConfigFinding, FindingBeforeAfterSpec, ImportedService } from "../../importers/shared/importedService.js";
import {
  getServiceNodeCount,
  importedValueToScenarioNotation,
  listImportedServiceFields,
  patchImportedService,
} from "../../importers/toScenario.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { formatDuration } from "../../input/units/duration.js";
import {
  type ConfigReview,
  type ConfigReviewFinding,
  FINDING_SEVERITIES,
} from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import type { ProgressCallback } from "../method/solverRunOptions.js";
import { ROUND_NUMBER_TIMEOUTS } from "../suggestShorterTimeout.js";
import { createImportedServiceEvaluator, type ImportedServiceEvaluator } from "./cachedServiceEvaluator.js";
import { summarizeImportedSystem } from "./systemToScenario.js";

/**
 * Reviews an imported system: its findings, each with its effect, and the metrics of each service.
 * @param rto the recovery time objective in seconds, if there is one.
 */
export function reviewImportedSystem(
  system: ImportedSystem,
  catalog: PresetCatalog,
  rto?: number,
  progress: ProgressCallback = () => {},
): ConfigReview {
  const evaluator = createImportedServiceEvaluator(catalog, system.services.length);
  const services = [...system.services, ...system.unmodeled];
  const findings = services.flatMap((service, i) => {
    progress(i, services.length);
    const late =
      rto === undefined || getServiceNodeCount(service) < 2
        ? []
        : checkFailoverAgainstRto(service, rto, evaluator, catalog);
    return [...(service.findings ?? []), ...late].map(
      ({ code, severity, at, text, change, effect }): ConfigReviewFinding => {
        const computed = effect ? computeEffect(service, effect, evaluator) : null;
        return { code, severity, service: service.name, ...at, text, change, effect: computed };
      },
    );
  });
  const summary = summarizeImportedSystem(system);
  return {
    ...summary,
    services: system.services.map((service, i) => ({
      ...summary.services[i]!,
      downtimePerYear: evaluateMetric(service, { metric: "downtime" }, evaluator),
      failover: getServiceNodeCount(service) < 2 ? null : evaluateMetric(service, { metric: "failover" }, evaluator),
    })),
    findings: findings.sort((a, b) => FINDING_SEVERITIES.indexOf(a.severity) - FINDING_SEVERITIES.indexOf(b.severity)),
  };
}

function computeEffect(
  service: ImportedService,
  effect: FindingBeforeAfterSpec,
  evaluator: ImportedServiceEvaluator,
): ConfigReviewFinding["effect"] {
  const current = patchImportedService(service, effect.conditions);
  const now = evaluateMetric(current, effect, evaluator);
  const fixed = effect.fixed && evaluateMetric(patchImportedService(current, effect.fixed), effect, evaluator);
  return now === null || fixed === null ? null : { of: effect.metric, now, mended: fixed ?? null };
}

const evaluateMetric = (
  service: ImportedService,
  { metric, fault }: FindingBeforeAfterSpec,
  evaluator: ImportedServiceEvaluator,
): Estimate | null =>
  (metric === "failover" ? evaluator.failover(service, fault)?.mean : evaluator[metric](service)) ?? null;

/** Reports if the failover after a lost host exceeds the RTO, and suggests the longest round timeout that meets it. */
function checkFailoverAgainstRto(
  service: ImportedService,
  rto: number,
  evaluator: ImportedServiceEvaluator,
  catalog: PresetCatalog,
): ConfigFinding[] {
  const getP95 = (service: ImportedService): number =>
    evaluator.failover(service)?.p95.mean ?? Number.POSITIVE_INFINITY;
  if (evaluator.failover(service) === undefined || getP95(service) <= rto) return [];
  const p95 = getP95(service);
  const takes = Number.isFinite(p95)
    ? `p95 failover time is ${formatDuration(p95)}`
    : "failover may never complete without an operator";
  const text = `After a host failure, ${takes}. Your RTO is ${formatDuration(rto)}.`;
  const finding = { code: "failover-exceeds-rto", severity: "error", text } as const;
  const [path, timeout] = listImportedServiceFields(service).find(([path]) => path === service.timeoutPath) ?? [];
  const at = timeout?.at ?? service.at;
  for (const value of ROUND_NUMBER_TIMEOUTS.filter((seconds) => seconds < Number(timeout?.value))) {
    const shorter = { ...timeout!, value };
    const fixed = { ...service, fields: { ...service.fields, [path!]: shorter }, findings: [] as ConfigFinding[] };
    if (getP95(fixed) > rto) continue;
    const { origin, formatTime } = shorter;
    const following = applyDaemonSettingLimits(fixed, catalog).findings.map(({ change }) => change);
    const change = [`${origin}: ${formatTime!(Number(timeout!.value))} → ${formatTime!(value)}`, ...following].join(
      ", ",
    );
    return [
      {
        ...finding,
        at,
        change,
        effect: { metric: "failover", fixed: { fields: { [path!]: importedValueToScenarioNotation(shorter) } } },
      },
    ];
  }
  const change = `${timeout ? `Shortening \`${timeout.origin}\` alone is not enough` : "No single timeout is the cause"}. Run \`hasim drill\` to see where the time goes.`;
  return [{ ...finding, at, change, effect: { metric: "failover" } }];
}
