import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatDurationEstimate } from "../../input/format/estimates.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ConfigReview, ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import type { Estimate } from "../../results/runResult.js";
import { formatBullets, prependHeading, type TerminalStyle } from "../format/textLayout.js";
import { formatFailoverTime } from "./reviewText.js";

type Service = ConfigReview["services"][number];

/**
 * Describes how a review differs from a saved baseline, in one sentence per change. A finding that only moved to
 * another line is not a change.
 */
export function diffConfigReviews(before: ConfigReview, now: ConfigReview): string[] {
  const findService = ({ services }: ConfigReview, { name }: Service) => services.find((one) => one.name === name);
  return [
    ...now.services.flatMap((service) => {
      const old = findService(before, service);
      return old ? diffService(old, service) : [`${service.name} is new: ${service.understood}`];
    }),
    ...before.services.filter((old) => !findService(now, old)).map(({ name }) => `${name} is gone`),
    ...subtractFindings(now, before).map(
      (one) => `new ${one.severity} at ${formatSourceLocation(one)}: ${one.text} [${one.code}]`,
    ),
    ...subtractFindings(before, now).map(({ text, code }) => `no longer: ${text} [${code}]`),
  ];
}

export const formatConfigReviewDiff = (changes: readonly string[], { width }: TerminalStyle): string =>
  `\n${prependHeading("Since it was kept", formatBullets(changes, width)).join("\n") || "Nothing has moved since it was kept."}\n`;

const findingKey = ({ service, code, text }: ConfigReviewFinding): string =>
  `${service} ${code} ${text.replace(/:\d+/g, "")}`;

const subtractFindings = ({ findings }: ConfigReview, other: ConfigReview): ConfigReviewFinding[] =>
  findings.filter((finding) => !other.findings.some((known) => findingKey(known) === findingKey(finding)));

function diffService(old: Service, now: Service): string[] {
  const change = (what: string, from: string, to: string) => from !== to && `${now.name}: ${what} ${from} → ${to}`;
  const metric = (what: string, key: "downtimePerYear" | "failover", format: (metric: Estimate) => string) => {
    const [from, to] = [old[key], now[key]];
    return change(what, from ? format(from) : "none", to ? format(to) : "none");
  };
  return flattenAndDropFalsy(
    ...Object.keys({ ...old.values, ...now.values }).map((path) =>
      change(path, formatValue(old.values[path]), formatValue(now.values[path])),
    ),
    metric("down a year", "downtimePerYear", formatDurationEstimate),
    metric("a failover", "failover", formatFailoverTime),
  );
}

const formatValue = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value) ?? "not set");
