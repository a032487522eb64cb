// The figures beside a ✓, as a reader sees them on the default screen.

import { formatDuration, parseDuration } from "../../../src/input/units/duration.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { toPlainText } from "../../../src/report/format/document.js";
import type { Answer } from "../answerSystem.js";
import type { Targets } from "../questions.js";
import type { Law } from "./law.js";
import { buildScreen } from "./screen.js";

/** A row of a table, as its cells by their headers. A table of facts has the headers "0" and "1". */
type Row = Readonly<Record<string, string>>;

const listRows = (answer: Answer): Row[] =>
  (buildScreen(answer)?.tables ?? [])
    .flat()
    .flatMap((block) =>
      block.kind === "table"
        ? block.rows.map((cells) =>
            Object.fromEntries(cells.map((cell, i) => [toPlainText(block.header?.[i] ?? `${i}`), toPlainText(cell)])),
          )
        : [],
    );

const TIME = String.raw`\d[\d.]*(?:µs|ms|s|min|m|h|d|y)\b(?: \d+[ms]\b)?`;

/** Reads the first time that follows some words. */
function readTime(text: string | undefined, after = ""): number | undefined {
  const found = new RegExp(`${after}(${TIME})`).exec(text ?? "");
  return found ? parseDuration(found[1]).value : undefined;
}

/** The start of a cell whose figure is a recovery time or a downtime. */
const START = "^(?:✓ )?(?:back in )?";

type Pair = readonly [figure: number | undefined, target: number | undefined];

/** Pairs each figure of a row that a ✓ vouches for with its target. A tier, and a fact about a target, state their own. */
function pairWithTargets(row: Row, { rto, serverRto = rto, siteRto, rpo, unavailability }: Targets): Pair[] {
  const isRowTicked = Object.entries(row).some(
    ([header, cell]) => /^Targets?$|%$/.test(header) && cell.startsWith("✓"),
  );
  const [label, ...facts] = Object.values(row);
  if (label.startsWith("✓ ") && facts.length > 0)
    return [[readTime(facts.at(-1), "(?:^|takes |loses |at most )"), readTime(label)]];
  return Object.entries(row).flatMap(([header, cell]): Pair[] => {
    const hasOwnTick = cell.startsWith("✓");
    if (!hasOwnTick && !isRowTicked) return [];
    const time = readTime(cell, START);
    const loss = readTime(cell, "loses ");
    if (header === "Downtime/yr") return [[time, unavailability && unavailability * YEAR]];
    if (header === "Loses") return [[time, rpo]];
    const limit = readTime(row.RTO) ?? (/lost/i.test(header) ? (siteRto ?? rto) : serverRto);
    // A ✓ for all targets does not vouch for a lost site that none of them covers.
    const isJudged = hasOwnTick || /server fails/.test(header) || (/is lost/.test(header) && siteRto !== undefined);
    return isJudged
      ? [
          [time, limit],
          [loss, readTime(row.RPO) ?? rpo],
        ]
      : [];
  });
}

/** Whether a printed figure exceeds a target, as it is given and as hasim prints it. */
const exceeds = ([figure, target]: Pair): boolean =>
  figure !== undefined &&
  target !== undefined &&
  figure > (1 + 1e-9) * Math.max(target, parseDuration(formatDuration(target)).value);

/** Lists the rows of a table of failures that meet a target with a longer time. Details and reports print those. */
const listLateRows = ({ result: { failureTable = [] } }: Answer): object[] =>
  failureTable.filter(
    ({ rto, rpo, recoveryTime, dataLoss }) =>
      (rto?.verdict === "met" && recoveryTime > rto.target) || (rpo?.verdict === "met" && dataLoss > rpo.target),
  );

/** No figure beside a ✓ is over its target, whatever the rounding. */
export const checkTickedFigures: Law = ({ answers }) =>
  answers.flatMap((answer) =>
    [
      ...listRows(answer).filter((row) => pairWithTargets(row, answer.question.targets).some(exceeds)),
      ...listLateRows(answer),
    ].map((row) => ({
      problem: `A figure is over the target that it meets: ${JSON.stringify(row)}`,
      commands: [answer.command],
    })),
  );
