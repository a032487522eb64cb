import type { PresetCatalog } from "../../input/presets/catalog.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { exactEstimate } from "../../kernel/statistics/estimateArithmetic.js";
import { measureFixedTime } from "../../objectives/failures/failureRow.js";
import { judgeCertainFailure } from "../../objectives/failures/judgeFailures.js";
import { type Assessment, withoutMetTargets } from "../../results/assessmentSchema.js";
import type { ConfigReview, ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import type { EndToEndReview, RepositoryReview } from "../../results/systemReviewSchemas.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import { ROUND_NUMBER_TIMEOUTS } from "../../study/warnings/suggestShorterTimeout.js";
import { getStoreKind } from "../catalog/serviceTraits.js";
import { listNeededUnmodeledServices } from "../inference/modeledSystem.js";
import { restoreSecondaryServices } from "../inference/secondaryServices.js";
import type { ConfigFinding, FindingBeforeAfterSpec, ImportedService } from "../model/importedService.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { applyDaemonSettingLimits } from "../rules/daemonSettingLimits.js";
import { explainNeverWorks, withoutFatalFindings } from "../scenario/fatalFindings.js";
import {
  getServiceNodeCount,
  importedValueToScenarioNotation,
  listImportedServiceFields,
  patchImportedService,
} from "../scenario/toScenario.js";
import { createImportedServiceEvaluator, type ImportedServiceEvaluator } from "./cachedServiceEvaluator.js";
import { estimateRange } from "./estimateRange.js";
import { mergeAlikeFindings, rankFindings } from "./rankFindings.js";
import { reviewEndToEnd } from "./reviewEndToEnd.js";
import { noteScaledFleet } from "./scaleDownFleet.js";
import { createSystemEstimator, type SystemEstimator } from "./systemEstimator.js";
import { summarizeImportedSystem } from "./systemToScenario.js";

/**
 * Reviews an imported system: its findings, each with its effect, the metrics of each service, and the end-to-end ones.
 * @param rto the recovery time objective in seconds, if there is one.
 */
export function reviewImportedSystem(
  system: ImportedSystem,
  catalog: PresetCatalog,
  rto?: number,
  progress?: ProgressCallback,
): ConfigReview {
  const whole = restoreSecondaryServices(system);
  return createSystemReviewer(whole, catalog, rto).review(whole, progress);
}

/** Reviews versions of one system. What they have in common is evaluated once, and so gets the same figures in each. */
export interface SystemReviewer {
  review(system: ImportedSystem, progress?: ProgressCallback): ConfigReview;
  /** Lists the findings about a service, before their effects are computed. */
  listFindings(service: ImportedService): ConfigFinding[];
  readonly estimateSystem: SystemEstimator;
}

/** @param typical the version whose size sets the effort for each service. */
export function createSystemReviewer(
  typical: ImportedSystem,
  catalog: PresetCatalog,
  rto?: number,
  evaluator: ImportedServiceEvaluator = createImportedServiceEvaluator(catalog, typical),
  estimateSystem: SystemEstimator = createSystemEstimator(catalog),
): SystemReviewer {
  const listFindings = (service: ImportedService): ConfigFinding[] => {
    const late =
      rto === undefined || !failsOver(service) ? [] : checkFailoverAgainstRto(service, rto, evaluator, catalog);
    return [...(service.findings ?? []), ...late];
  };
  const quantifyFindings = (service: ImportedService): ConfigReviewFinding[] =>
    listFindings(service).map(({ code, severity, at, text, change, settings, caveats, effect, isFatal }) => {
      const working = withoutFatalFindings(service);
      const computed = service.whyDown
        ? null
        : isFatal
          ? computeEffectOfFatalFinding(working, effect, evaluator)
          : ((effect && computeEffect(working, effect, evaluator)) ?? null);
      const fix = { change, ...(settings && { settings }), ...(caveats && { caveats }) };
      return { code, severity, service: service.name, ...at, text, ...fix, effect: computed };
    });
  /** Assesses a system end to end or, if it is a single cluster, by the evaluation that the review shows for it. */
  function assess(system: ImportedSystem, endToEnd: EndToEndReview | undefined): Assessment | undefined {
    const [only] = system.services;
    if (endToEnd?.downtimePerYear === null || !only || (!endToEnd && only.whyDown)) return undefined;
    const alone = endToEnd ? undefined : evaluator.assess(only, system.scenarioFields);
    const estimate = alone ? undefined : estimateSystem(system);
    return estimate && !("failure" in estimate) ? estimate.assess() : alone;
  }
  function review(system: ImportedSystem, progress: ProgressCallback = () => {}): ConfigReview {
    const services = [...system.services, ...system.unmodeled];
    const findings = services.flatMap((service, i) => {
      progress(i, services.length);
      return quantifyFindings(service);
    });
    const summary = summarizeImportedSystem({ ...system, services: system.services.map(noteScaledFleet) });
    const isWhole =
      summary.repository || system.slo || system.services.length > 1 || listNeededUnmodeledServices(system).length > 0;
    const targeted = withSloAsTarget(system);
    const open = isWhole ? estimateRange(targeted, estimateSystem, catalog) : undefined;
    const endToEnd = open && reviewEndToEnd(targeted, estimateSystem, open);
    const markIfConditional = (finding: ConfigReviewFinding): ConfigReviewFinding =>
      open?.needs.get(finding.service)?.status === "unconfirmed" ? { ...finding, isConditional: true } : finding;
    const isInDoubt = endToEnd?.unknown.length || endToEnd?.targets.some(({ verdict }) => verdict === "inconclusive");
    const assessment = assess(targeted, endToEnd);
    const unreadable = (summary.repository?.unreadable ?? []).map(reportUnreadableFile);
    const databases = new Set(
      services.flatMap((one) =>
        getStoreKind({ format: "Kubernetes", ...one })?.family === "database" ? one.name : [],
      ),
    );
    // What cannot be built cannot be deployed, which matters more than how it would fail.
    const ranked = rankFindings(
      [...findings.map(markIfConditional), ...unreadable],
      endToEnd,
      summary.repository !== undefined,
      databases,
      new Set(system.backgroundWork.map(({ name }) => name)),
    ).sort((a, b) => Number(b.code === CANNOT_BE_BUILT) - Number(a.code === CANNOT_BE_BUILT));
    return {
      ...summary,
      services: system.services.map((service, i) => ({
        ...summary.services[i]!,
        downtimePerYear: service.whyDown ? null : estimateDowntime(service, evaluator),
        failover:
          service.whyDown || !failsOver(service) ? null : evaluateMetric(service, { metric: "failover" }, evaluator),
      })),
      // A comparison of revisions needs a finding for each service of a repository.
      findings: summary.repository ? ranked : mergeAlikeFindings(ranked),
      ...(endToEnd && { endToEnd }),
      ...(assessment && { assessment: isInDoubt ? withoutMetTargets(assessment) : assessment }),
    };
  }
  return { review, listFindings, estimateSystem };
}

/** Makes the SLO among a system's files its availability target. One in hasim.yaml comes later, and so replaces it. */
const withSloAsTarget = ({ slo, ...system }: ImportedSystem): ImportedSystem =>
  slo
    ? {
        ...system,
        scenarioFields: [{ path: ["objectives", "availability"], value: slo.slo.target }, ...system.scenarioFields],
      }
    : system;

const CANNOT_BE_BUILT = "cannot-be-built";

const reportUnreadableFile = ({
  file,
  line,
  reason,
  kind,
}: RepositoryReview["unreadable"][number]): ConfigReviewFinding => ({
  severity: "warning",
  service: "",
  file,
  line,
  effect: null,
  ...(kind === "buildFailure"
    ? {
        code: CANNOT_BE_BUILT,
        text: `${reason}. The estimates cover the rest of it.`,
        change: "Correct the path or, if a pipeline generates the file, list it in `.gitignore`.",
      }
    : {
        code: "cannot-be-read",
        text: `${reason}. The estimates do not include what it describes.`,
        change: `${kind === "placeholder" ? "Give the placeholders their values under `variables` in hasim.yaml" : "Correct it"} or, if it is not deployed, list the file under \`ignore\` in hasim.yaml.`,
      }),
});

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

const ALL_YEAR = exactEstimate(YEAR);

/** Compares a service that never works with the working one that the fix gives. */
function computeEffectOfFatalFinding(
  working: ImportedService,
  effect: FindingBeforeAfterSpec | undefined,
  evaluator: ImportedServiceEvaluator,
): ConfigReviewFinding["effect"] {
  const mended = evaluator.downtime(effect?.fixed ? patchImportedService(working, effect.fixed) : working);
  return mended ? { of: "downtime", now: ALL_YEAR, mended } : null;
}

const estimateDowntime = (service: ImportedService, evaluator: ImportedServiceEvaluator): Estimate | null =>
  explainNeverWorks(service) === undefined ? (evaluator.downtime(service) ?? null) : ALL_YEAR;

const failsOver = (service: ImportedService): boolean =>
  getServiceNodeCount(service) > 1 && explainNeverWorks(service) === undefined;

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
  const meetsRto = (one: ImportedService): boolean => judgeCertainFailure(measureFixedTime(getP95(one)), rto) === "met";
  if (evaluator.failover(service) === undefined || meetsRto(service)) return [];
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
    if (!meetsRto(fixed)) continue;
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
