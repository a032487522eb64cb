import type { Finding } from "../../importers/description/service.js";
import { duration, rate } from "../../input/format/numbers.js";
import { counted, said } from "../../input/format/said.js";
import { placeText } from "../../input/source/source.js";
import type { Estimate } from "../../results/result.js";
import { type Read, type Review, type Reviewed, SEVERITIES } from "../../results/review.js";
import { columns, inSections, listed, type Paint, titled, wrapped } from "../format/layout.js";

/** Describes the imported config files, as the first line of any output about them. */
function understoodLine({ files, services }: Read): string {
  const formats = [...new Set(files.map(({ format }) => format))].join(", ");
  const what = services.length === 1 ? services[0]!.understood : `${formats}, ${services.length} services`;
  return `${files.map(({ file }) => file).join(", ")}: ${what}`;
}

const assumedIn = ({ services }: Read): string[] => [...new Set(services.flatMap(({ assumed }) => assumed))];

/**
 * Formats the header that precedes a command's output when its input is imported config files.
 * @param others the services in the files that the output does not cover.
 */
export function understoodText(
  read: Read,
  findings: readonly Finding[],
  others: readonly string[],
  width: number,
): string {
  const more = said(
    findings.length > 0 && counted(findings.length, "finding"),
    read.leftOut.length > 0 && `${counted(read.leftOut.length, "thing")} left out`,
  );
  const gravest = findings.find(({ severity }) => severity === "error");
  const lines = said(
    gravest && `error at ${placeText(gravest.at)}: ${gravest.text}`,
    others.length > 0 &&
      `of ${others.length + 1} services this is ${read.services[0]!.name}; --service for ${some(others)}`,
    assumedIn(read).map((text) => `assumed: ${text}`),
    `failure rates, repair and prices are presets${more.length > 0 ? `; hasim check tells ${more.join(" and ")}` : ""}`,
  );
  return `${[understoodLine(read), ...lines.flatMap((line) => wrapped(`  ${line}`, width, 4))].join("\n")}\n`;
}

const some = (names: readonly string[]): string => said(names.slice(0, 6), names.length > 6 && "…").join(", ");

export const failoverText = (seconds: Estimate): string =>
  Number.isFinite(seconds.mean) ? duration(seconds) : "never by itself";

const EFFECTS = {
  downtime: ["down a year", duration],
  failover: ["a failover", failoverText],
  splitBrains: ["two writers at once", rate],
} as const;

export function effectText({ of, now, mended }: NonNullable<Reviewed["effect"]>): string {
  const [what, told] = EFFECTS[of];
  return `${what}: ${told(now)}${mended ? `; after the change: ${told(mended)}` : ""}`;
}

function findingLines(finding: Reviewed, paint: Paint, width: number): string[] {
  const { severity, text, code, effect, change } = finding;
  const colour = { error: paint.red, warning: paint.yellow, note: paint.dim }[severity];
  const [first = "", ...others] = wrapped(`${placeText(finding)}: ${severity}: ${text} [${code}]`, width, 4);
  const below = said(`change: ${change}`, effect && effectText(effect));
  return [
    first.replace(` ${severity}:`, colour),
    ...others,
    ...below.flatMap((line) => wrapped(`  ${line}`, width, 4)),
  ];
}

function tally({ findings }: Review): string {
  const counts = SEVERITIES.map((of) => [findings.filter(({ severity }) => severity === of).length, of] as const);
  return counts.flatMap(([count, of]) => (count > 0 ? counted(count, of) : [])).join(", ") || "no findings";
}

const figureRows = ({ services }: Review): string[][] => [
  ["each by itself", "down a year", "failover after a lost host"],
  ...services.map(({ name, downtimePerYear, failover }) => [
    name,
    downtimePerYear ? duration(downtimePerYear) : "as its provider promises",
    failover ? failoverText(failover) : "",
  ]),
];

/** Formats the output of `check` for imported config files. */
export const reviewText = inSections<Review>(
  (review, paint) => [paint.bold(understoodLine(review)), tally(review)],
  ({ findings }, paint, width) => findings.flatMap((finding) => findingLines(finding, paint, width)),
  (review) => columns(figureRows(review)),
  (review, _, width) => {
    const assumed = [...assumedIn(review), "failure rates and repair are presets: hasim run --details"];
    const leftOut = review.leftOut.map((one) => `${placeText(one)}: ${one.text}`);
    return [...titled("Assumed", listed(assumed, width)), ...titled("Left out", listed(leftOut, width))];
  },
);
