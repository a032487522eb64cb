import { createInputError } from "../../api/inputError.js";
import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { parseDuration } from "../../input/units/duration.js";
import { buildFindingSection } from "../../report/configReview/findingText.js";
import {
  buildImportLimitSections,
  describeFindingCount,
  describeImportedSystem,
} from "../../report/configReview/reviewText.js";
import type { Section } from "../../report/format/document.js";
import type { ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import { groupAlikeFindings } from "../../study/configReview/rankFindings.js";
import { createSystemReviewer } from "../../study/configReview/reviewSystem.js";
import { importSystem, type OpenedFile, type ScenarioFix } from "./configFiles.js";
import { PLAIN_TEXT_STYLE } from "./parseScenarioText.js";

/** A finding in the words of `hasim check`. */
export interface DisplayedFinding extends Pick<ConfigReviewFinding, "severity"> {
  readonly blocks: Section;
  /** Absent if the fix changes nothing that the scenario models. */
  readonly fix: ScenarioFix | undefined;
}

/** What `hasim check` says about config files. */
export interface DisplayedReview {
  readonly headline: string;
  readonly checked: string;
  readonly findings: readonly DisplayedFinding[];
  /** What is assumed, and what is not modeled. */
  readonly limits: Section;
}

/** Markdown's blocks mark code without backticks. */
const STYLE = { ...PLAIN_TEXT_STYLE, markdown: true };
const MAX_OTHER_SERVICES = 3;

/**
 * Reviews config files.
 * @param rto the recovery time objective, or an empty text.
 * @throws InputError
 */
export function reviewConfigFiles(files: readonly OpenedFile[], rto: string): DisplayedReview {
  const limit = rto.trim() === "" ? { value: undefined } : parseDuration(rto);
  if (!("value" in limit)) throw createInputError("RTO", limit.message, limit.suggestion);
  const system = importSystem(files);
  const reviewer = createSystemReviewer(system, loadPresetCatalog(), limit.value);
  const review = reviewer.review(system);
  const fixable = [...system.services, ...system.unmodeled.filter(({ design }) => design)].flatMap((service) =>
    reviewer
      .listFindings(service)
      .flatMap(({ code, change, at, effect }) =>
        effect?.fixed ? { code, change, ...at, service: service.name, ...effect } : [],
      ),
  );
  const findFix = (group: readonly ConfigReviewFinding[]): ScenarioFix | undefined => {
    const { code, change } = group[0]!;
    const isAlike = (other: { code: string; change: string }) => other.code === code && other.change === change;
    const changes = fixable.filter(isAlike).filter(({ service, file, line }) => {
      const own = review.findings.filter((other) => isAlike(other) && other.service === service);
      // The review merges some findings into that of another service.
      return own.length === 0 || own.some((one) => group.includes(one) && one.file === file && one.line === line);
    });
    if (changes.length === 0) return undefined;
    const isInScenario = changes.some(({ service }) => system.services.some(({ name }) => name === service));
    return { code, changes, standalone: isInScenario ? undefined : changes[0]!.service };
  };
  return {
    headline: describeFindingCount(review),
    checked: describeImportedSystem(review),
    findings: groupAlikeFindings(review.findings).map((group) => ({
      severity: group[0].severity,
      blocks: buildFindingSection(group, STYLE, MAX_OTHER_SERVICES),
      fix: findFix(group),
    })),
    limits: buildImportLimitSections(review, STYLE).flat(),
  };
}
