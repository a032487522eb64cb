import { formatDistinctNames } from "../../importers/shared/replicaZonesAndFindings.js";
import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatAvailability, formatPercent } from "../../input/units/fraction.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import type { ConfigReview } from "../../results/configImportAndReviewSchemas.js";
import type { EndToEndReview, ReviewedTarget } from "../../results/systemReviewSchemas.js";
import { formatDowntimeAsAvailability } from "../forecast/phrases.js";
import {
  type Inline,
  muted,
  paragraph,
  preformatted,
  type Section,
  table,
  titledSection,
  verdictMark,
  warning,
} from "../format/document.js";
import { measureLine, wrapInline } from "../format/wrapInline.js";
import { formatDowntime, formatSeconds } from "./findingText.js";

export const formatMonthlyCost = (perYear: number, currency: string): string =>
  `${formatRoughMoney(perYear / 12, currency)}/month`;

/** Names what the end-to-end downtime is about. */
export function nameEntryPoints({ entryPoints }: EndToEndReview): string {
  const names = entryPoints.map(({ name }) => name);
  return names.length > 3 ? `any of ${names.length} entry points` : joinWithAnd(names, "or");
}

/** States the end-to-end downtime in one sentence, with the needed services that it leaves out. */
export function describeEndToEnd(endToEnd: EndToEndReview): string {
  const { downtimePerYear, whyNotEstimated, unmodeled, entryPoints } = endToEnd;
  if (downtimePerYear === null) return `End-to-end downtime is unknown: ${whyNotEstimated}.`;
  const missing =
    unmodeled.length > 0 ? `, not counting ${formatDistinctNames(unmodeled.map(({ name }) => name))}` : "";
  const each = entryPoints.flatMap((entry) => entry.downtimePerYear ?? []);
  if (entryPoints.length === 1 || each.length === 0)
    return `Expected downtime of ${nameEntryPoints(endToEnd)}: ${formatSeconds(downtimePerYear)}/year${missing}.`;
  const [min, max] = [Math.min(...each), Math.max(...each)].map(formatSeconds);
  return `Expected downtime of ${entryPoints.length} entry points: ${min === max ? min : `${min} to ${max}`}/year each${missing}.`;
}

export function describeTarget({ objective, service, target, result, required }: ReviewedTarget): string {
  const subject = service === null ? "" : ` of ${service}`;
  return objective === "availability"
    ? `availability${subject} is ${formatDowntimeAsAvailability((1 - result) * YEAR)}; the target is ${formatAvailability(target)}`
    : `the ${objective.toUpperCase()}${subject} of ${formatDuration(target)} is met in ${formatPercent(result)} of cases; the target is ${formatPercent(required)}`;
}

/** Lists the single points of failure. It says that there is none only if everything that users need was modeled. */
function describeSinglePoints({ endToEnd, repository }: ConfigReview): string {
  const { singlePoints, unmodeled } = endToEnd!;
  const unread = (repository?.unsupported.length ?? 0) + (repository?.unreadable.length ?? 0);
  const isComplete = unmodeled.length + unread === 0;
  if (singlePoints.length > 0)
    return `${isComplete ? "" : "at least "}${singlePoints.length}: ${singlePoints.length > 10 ? formatDistinctNames(singlePoints) : singlePoints.join(", ")}`;
  if (isComplete) return "none found";
  return `unknown, because ${unmodeled.length > 0 ? "a needed service is not modeled" : "some files were not read"}`;
}

/** A shared cause is named if it accounts for at least this share of the downtime. */
const MIN_CAUSE_SHARE = 0.05;

/** Says how much of the downtime hits several services at once: "region outages 31m, host failures 4m". */
function describeSharedCauses({ sharedCauses, downtimePerYear }: EndToEndReview): string {
  return [...groupBy(sharedCauses, ({ kind }) => kind)]
    .map(([kind, causes]) => ({ kind, seconds: sumBy(causes, (cause) => cause.downtimePerYear) }))
    .filter(({ seconds }) => seconds >= Math.max(1, MIN_CAUSE_SHARE * (downtimePerYear ?? 0)))
    .sort((a, b) => b.seconds - a.seconds)
    .map(
      ({ kind, seconds }) =>
        `${formatSeconds(seconds)} from ${kind === "pool" ? "failures of shared nodes" : `outages of a whole ${kind}`}`,
    )
    .join(", ");
}

/** Builds the table of key figures. */
export function buildEndToEndFacts(review: ConfigReview): Section {
  const endToEnd = review.endToEnd!;
  const { downtimePerYear, costPerYear, downtimeCostPerYear, currency, unmodeled, entryPoints, pools } = endToEnd;
  const { environment } = review.repository ?? {};
  const row = (label: string, value: Inline | false | null | undefined): Inline[][] => (value ? [[label, value]] : []);
  const scope =
    entryPoints.length > 1 ? ` for all entry points at once (${formatSeconds(downtimePerYear ?? 0)}/year down)` : "";
  const bound = unmodeled.length > 0 ? "at most " : "";
  return [
    table([
      ...row(
        "Availability",
        downtimePerYear !== null && `${bound}${formatDowntimeAsAvailability(downtimePerYear)}${scope}`,
      ),
      ...row("Downtime includes", describeSharedCauses(endToEnd)),
      ...endToEnd.targets.flatMap((target) => row("Target", [verdictMark(target.isMet), ` ${describeTarget(target)}`])),
      ...row(
        "Not modeled",
        unmodeled.length > 0 &&
          warning(
            `${formatDistinctNames(unmodeled.map(({ name }) => name))} (needed; describe ${unmodeled.length > 1 ? "them" : "it"} in hasim.yaml)`,
          ),
      ),
      ...row("Single points of failure", describeSinglePoints(review)),
      ...row(
        "Cost",
        costPerYear !== null &&
          `about ${formatMonthlyCost(costPerYear, currency)}${downtimeCostPerYear ? `, plus ${formatMonthlyCost(downtimeCostPerYear, currency)} for downtime` : ""}`,
      ),
      ...row("Runs on", pools.map(({ understood }) => understood).join("; ")),
      ...row(
        "Environment",
        environment &&
          `${environment.name}, because ${environment.why}${environment.others.length > 0 ? ` (others, for --env: ${formatDistinctNames(environment.others)})` : ""}`,
      ),
    ]),
  ];
}

/** A line of the dependency tree. */
interface TreeRow {
  /** The branch characters before the name, and those that continue them on further lines. */
  readonly branch: string;
  readonly continuation: string;
  readonly name: string;
  readonly figure: string;
  readonly evidence: string;
}

/** Deeper levels are not indented further. */
const MAX_INDENT_LEVELS = 6;

/** Lists every entry point and edge. A service's own dependencies are shown at its first appearance. */
function listTreeRows(endToEnd: EndToEndReview, modeled: ConfigReview["services"]): TreeRow[] {
  const edges = groupBy(endToEnd.dependencies, ({ from }) => from);
  const services = new Map(modeled.map((service) => [service.name, service]));
  const shown = new Set<string>();
  const rows: TreeRow[] = [];
  type Link = EndToEndReview["entryPoints"][number] | EndToEndReview["dependencies"][number];
  const visit = (name: string, link: Link, branch: string, inner: string): void => {
    const isOptional = "hard" in link && !link.hard;
    const fallbacks = "fallbacks" in link ? link.fallbacks : [];
    const isRepeat = shown.has(name);
    if (!isOptional) shown.add(name);
    const children = isRepeat || isOptional ? [] : (edges.get(name) ?? []);
    const own = services.get(name)?.downtimePerYear;
    const figure = own ? formatDowntime(own) : "unknown";
    rows.push({
      branch,
      continuation: inner + (children.length > 0 ? "│" : ""),
      name: joinWithAnd([name, ...fallbacks], "or"),
      figure: isOptional ? "optional" : isRepeat ? "see above" : figure,
      evidence: `${formatSourceLocation(link)} (${link.evidence})`,
    });
    const base = inner.slice(0, 3 * (MAX_INDENT_LEVELS - 1));
    for (const [i, edge] of children.entries())
      visit(
        edge.to,
        edge,
        base + (i < children.length - 1 ? "├─ " : "└─ "),
        base + (i < children.length - 1 ? "│  " : "   "),
      );
  };
  for (const entry of endToEnd.entryPoints) visit(entry.name, entry, "", "");
  return rows;
}

const measure = (text: string): number => measureLine([{ text }]);
const padEnd = (text: string, width: number): string => text + " ".repeat(Math.max(0, width - measure(text)));
const wrapPlain = (text: string, width: number): string[] =>
  wrapInline(text, width).map((line) => line.map((span) => span.text).join(""));

/** Draws the rows with the evidence in a third column or, if that does not fit, on lines of its own. */
function drawTree(body: readonly TreeRow[], width: number): string[] {
  const rows = [{ branch: "", continuation: "", name: "Service", figure: "Down/year", evidence: "Found at" }, ...body];
  const widest = (getText: (row: TreeRow) => string): number =>
    rows.reduce((max, row) => Math.max(max, measure(getText(row))), 0);
  const figureWidth = widest(({ figure }) => figure);
  const nameWidth = Math.min(
    widest(({ branch, name }) => branch + name),
    width - figureWidth - 4,
  );
  const margin = nameWidth + figureWidth + 4;
  const isBeside = margin + widest(({ evidence }) => evidence.split(" (")[0]!) <= width - 2;
  return rows.flatMap(({ branch, continuation, name, figure, evidence }, i) => {
    const [first = "", ...more] = wrapPlain(name, nameWidth - branch.length);
    const head = `${padEnd(branch + first, nameWidth)}  ${figure.padStart(figureWidth)}  `;
    const indent = isBeside ? margin : Math.max(continuation.length, branch.length) + 2;
    const lines = isBeside || i > 0 ? wrapPlain(evidence, width - 2 - indent) : [];
    return [
      head + (isBeside ? lines.shift() : ""),
      ...more.map((text) => padEnd(continuation, branch.length) + text),
      ...lines.map((text) => padEnd(continuation, indent) + text),
    ].map((line) => `  ${line}`.trimEnd());
  });
}

/** Builds the tree of what the entry points need, and the list of the services that they do not need. */
export function buildDependencySections(endToEnd: EndToEndReview, services: ConfigReview["services"]): Section[] {
  const rows = listTreeRows(endToEnd, services);
  const unneeded = groupBy(
    endToEnd.services.filter(({ isNeeded }) => !isNeeded),
    ({ role }) => role ?? "no entry point is seen to need it",
  );
  const others = [...unneeded].map(([role, group]) => {
    const why = group.length > 1 ? role.replace(/need it$/, "need them") : role;
    return `${group.length > 12 ? formatCountWithNoun(group.length, "service") : group.map(({ name }) => name).join(", ")} (${why})`;
  });
  const legend =
    "Each figure is for that service without its dependencies. Outages that services share, of a node, zone or region, count once in the total. To correct an entry point or a dependency, use hasim.yaml.";
  return [
    rows.length === 0
      ? []
      : titledSection(
          "What users depend on",
          preformatted((width) => drawTree(rows, width)),
        ),
    flattenAndDropFalsy(
      others.length > 0 && paragraph(`Not counted: ${others.join("; ")}.`, { indent: 2 }),
      rows.length > 0 && paragraph(muted(legend), { indent: 2 }),
    ),
  ];
}
