import { escapeControlCharsDeep } from "../input/diagnostics/escapeControlChars.js";
import { flattenAndDropFalsy, joinWithAnd } from "../input/format/wordingHelpers.js";
import { groupBy, unique } from "../kernel/collections.js";
import type { Section } from "../report/format/document.js";
import type { ConfigReview, ConfigReviewFinding } from "../results/configImportAndReviewSchemas.js";
import { restoreSecondaryServices } from "../review/inference/secondaryServices.js";
import { buildEndToEndFacts } from "../review/report/endToEndText.js";
import { buildFindingSection } from "../review/report/findingText.js";
import { formatNames } from "../review/report/nameLists.js";
import { formatRange, isWide } from "../review/report/questionText.js";
import { buildAnswerSections, buildImportLimitSections } from "../review/report/reviewText.js";
import type { ImportedSystem } from "../review/repository/importSystem.js";
import { groupAlikeFindings } from "../review/study/rankFindings.js";
import { createSystemReviewer } from "../review/study/reviewSystem.js";
import { buildImportSummaryAndScenario } from "../review/study/systemToScenario.js";
import { type ScenarioFix, serializeFixableScenario } from "./fixableScenario.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/** A finding in the words of `hasim check`. */
export interface DisplayedFinding extends Pick<ConfigReviewFinding, "severity" | "code"> {
  readonly blocks: Section;
  /** `index` is for `applyFixes`. Absent if the fix changes nothing that the scenario models. */
  readonly fix: (Pick<ScenarioFix, "standalone"> & { readonly index: number }) | undefined;
}

/** What `hasim check` says about a system, as JSON data that holds none of its files. */
export interface DisplayedReview {
  /** The downtime with its caveats, the open questions and the key facts. */
  readonly answer: Section;
  readonly findings: readonly DisplayedFinding[];
  /** What is assumed, and what is not modeled. */
  readonly limits: Section;
  readonly scenario: string;
  /** The downtime from none of the unconfirmed services being needed to all, if that makes a difference. */
  readonly range: string | undefined;
  /** What the scenario's figures leave out or take for granted. It may be empty. */
  readonly caveat: string;
  /** The first argument of `applyFixes`. */
  readonly fixable: string;
}

/** Markdown's blocks mark code without backticks. */
const STYLE = { color: false, width: 80, markdown: true };
const MAX_OTHER_SERVICES = 3;

/**
 * Reviews a system as `hasim check` does, for the web page.
 * @param rto the recovery time objective in seconds, if there is one.
 */
export function reviewForPage(system: ImportedSystem, rto?: number): DisplayedReview {
  const whole = restoreSecondaryServices(system);
  const reviewer = createSystemReviewer(whole, loadPresetCatalog(), rto);
  const review = reviewer.review(whole);
  const candidates = [...system.services, ...system.unmodeled.filter(({ design }) => design)].flatMap((service) =>
    reviewer.listFindings(service).map((finding) => ({ service: service.name, finding })),
  );
  const findFix = (group: readonly ConfigReviewFinding[]): ScenarioFix | undefined => {
    const { code, change } = group[0]!;
    const resolves = candidates.filter(({ service, finding }) => {
      if (finding.code !== code) return false;
      const own = review.findings.filter((other) => other.code === code && other.service === service);
      // The review merges some findings into that of another service.
      if (own.length === 0) return finding.change === change && finding.effect?.fixed;
      const { file, line } = finding.at;
      const shown = own.find((one) => one.change === finding.change && one.file === file && one.line === line);
      // Correcting what keeps a service from working needs no patch, if the service can then be evaluated.
      return shown && group.includes(shown) && (finding.effect?.fixed || (finding.isFatal && shown.effect));
    });
    if (resolves.length === 0) return undefined;
    const isInScenario = resolves.some(({ service }) => system.services.some(({ name }) => name === service));
    return { code, resolves, standalone: isInScenario ? undefined : resolves[0]!.service };
  };
  const groups = groupAlikeFindings(review.findings);
  const byRule = groupBy(groups, ([{ code }]) => code);
  const fixes: ScenarioFix[] = [];
  const findings = groups.map((group): DisplayedFinding => {
    const [{ severity, code }] = group;
    const fix = findFix(group);
    return {
      severity,
      code,
      blocks: buildFindingSection(group, STYLE, MAX_OTHER_SERVICES, review, byRule.get(code)!.length > 1),
      fix: fix && { standalone: fix.standalone, index: fixes.push(fix) - 1 },
    };
  });
  return {
    ...escapeControlCharsDeep({
      answer: [
        ...buildAnswerSections(review, STYLE, false).flat(),
        ...(review.endToEnd ? buildEndToEndFacts(review, false) : []),
      ],
      findings,
      limits: buildImportLimitSections(review, STYLE).flat(),
      range: describeRange(review),
      caveat: describeCaveats(system, review),
    }),
    scenario: buildImportSummaryAndScenario(system).scenario,
    fixable: serializeFixableScenario(system, fixes),
  };
}

function describeRange({ endToEnd, assessment }: ConfigReview): string | undefined {
  const range = endToEnd?.downtimeRange;
  return range && isWide(range)
    ? `${formatRange(range)} per year (${assessment?.scope ?? "cluster"} scope)`
    : undefined;
}

function describeCaveats(system: ImportedSystem, { services, endToEnd }: ConfigReview): string {
  const { unmodeled = [], questions = [] } = endToEnd ?? {};
  const setAside = services.filter(({ name }) => system.unmodeled.some((other) => other.name === name));
  const omitted = unique([
    ...[...unmodeled, ...setAside].map(({ name }) => name),
    ...questions.flatMap(({ service, isCounted }) => (isCounted ? [] : service)),
  ]);
  const assumed = questions.map(({ service }) => service).filter((name) => !omitted.includes(name));
  const down = system.services.flatMap(({ whyDown }) => whyDown ?? []);
  const clauses = flattenAndDropFalsy<string>(
    assumed.length > 0 && `assume that users need ${formatNames(assumed, false)}`,
    omitted.length > 0 && `do not count ${formatNames(omitted, false)}`,
    down.length > 0 && `hold only once this is fixed: ${joinWithAnd(down)}`,
  );
  return clauses.map((clause, i) => `${i === 0 ? "These figures" : "They"} ${clause}.`).join(" ");
}
