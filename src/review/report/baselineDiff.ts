import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { list, paragraph, type Section, titledSection } from "../../report/format/document.js";
import { explainOtherRelease } from "../../report/format/otherRelease.js";
import type { ConfigReview, ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import { formatDowntime, formatFailoverTime, getRuleTitle } from "./findingText.js";

type Service = ConfigReview["services"][number];

/** A saved review, with the release that its file states. */
export type Baseline = ConfigReview & { readonly release?: string | undefined };

/**
 * Describes how a review differs from a saved baseline, in one line per change. A finding that only moved to another
 * line is not a change. If another release saved the baseline, the first line says so.
 */
export function diffConfigReviews(before: Baseline, now: ConfigReview): string[] {
  const note = explainOtherRelease("baseline", before.release);
  const findService = ({ services }: ConfigReview, { name }: Service) => services.find((one) => one.name === name);
  const wasUnmodeled = ({ name }: Service): boolean =>
    before.leftOut.some(({ text }) => text.toLowerCase().startsWith(`outages of ${name.toLowerCase()},`));
  const changes = [
    ...diffFindings(before.findings, now.findings),
    ...now.services.flatMap((service) => {
      const old = findService(before, service);
      if (old) return diffService(old, service, note === undefined);
      return `${wasUnmodeled(service) ? "Now modeling" : "New service"} ${service.name}: ${service.understood}`;
    }),
    ...before.services.filter((old) => !findService(now, old)).map(({ name }) => `Removed service ${name}`),
  ];
  return note && changes.length > 0 ? [note, ...changes] : changes;
}

export const buildBaselineDiffSection = (changes: readonly string[]): Section =>
  changes.length === 0
    ? [paragraph("No changes since the baseline.")]
    : titledSection("Changes since the baseline", list(changes));

const hasSameRule = (a: ConfigReviewFinding, b: ConfigReviewFinding): boolean =>
  a.service === b.service && a.code === b.code && a.severity === b.severity;

const removeLineNumbers = (text: string): string => text.replace(/:\d+/g, "");

/** Findings saved by 0.2.0 are not full sentences, so their text cannot be compared with the current wording. */
const hasCurrentWording = ({ text }: ConfigReviewFinding): boolean => text.endsWith(".");

/**
 * Matches findings one to one by service, rule and severity, so that new wording never makes a finding new or resolved.
 * If several match, equal text decides, and then an equal location.
 */
function diffFindings(before: readonly ConfigReviewFinding[], now: readonly ConfigReviewFinding[]): string[] {
  const resolved = new Set(before);
  const added = new Set(now);
  const takePairs = (matches: (old: ConfigReviewFinding, current: ConfigReviewFinding) => boolean) =>
    [...added].flatMap((current) => {
      const old = [...resolved].find((candidate) => hasSameRule(candidate, current) && matches(candidate, current));
      if (!old) return [];
      resolved.delete(old);
      added.delete(current);
      return [{ old, current }];
    });
  takePairs((old, current) => removeLineNumbers(old.text) === removeLineNumbers(current.text));
  const changed = [
    ...takePairs((old, current) => old.file === current.file && old.line === current.line),
    ...takePairs(() => true),
  ].filter(({ old }) => hasCurrentWording(old));
  const describe = (status: string, finding: ConfigReviewFinding): string =>
    `${status} ${finding.severity} at ${formatSourceLocation(finding)}: ${finding.text} [${finding.code}]`;
  // The location and the text of a resolved finding are out of date.
  const describeResolved = ({ severity, service, code }: ConfigReviewFinding): string =>
    `Resolved ${severity} for ${service}: ${getRuleTitle(code)} [${code}]`;
  return [
    ...[...added].map((finding) => describe("New", finding)),
    ...changed.map(({ current }) => describe("Changed", current)),
    ...[...resolved].map(describeResolved),
  ];
}

/** @param isSameRelease if false, a value that only one side has shows what a release reads, and is left out. */
function diffService(old: Service, now: Service, isSameRelease: boolean): string[] {
  const change = (what: string, from: string, to: string) => from !== to && `${now.name}: ${what} ${from} → ${to}`;
  const metric = (what: string, key: "downtimePerYear" | "failover", format: (metric: Estimate) => string) => {
    const from = old[key];
    const to = now[key];
    return change(what, from ? format(from) : "not estimated", to ? format(to) : "not estimated");
  };
  return flattenAndDropFalsy(
    ...Object.keys({ ...old.values, ...now.values })
      .filter((path) => isSameRelease || (path in old.values && path in now.values))
      .map((path) => change(path, formatValue(old.values[path]), formatValue(now.values[path]))),
    metric("downtime/year", "downtimePerYear", formatDowntime),
    metric("mean failover time", "failover", formatFailoverTime),
  );
}

const formatValue = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value) ?? "not set");
