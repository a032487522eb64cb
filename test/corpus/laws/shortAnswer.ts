// The key `answer` against the screen, whose figures are read back from its text.

import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { parseDuration } from "../../../src/input/units/duration.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { type AnswerOpening, layOutOpening } from "../../../src/report/answer/answer.js";
import { toPlainText } from "../../../src/report/format/document.js";
import { renderDocument } from "../../../src/report/format/renderDocument.js";
import { completeAnswer } from "../../../src/report/shortAnswer/figures.js";
import { summarizeClusterPlan } from "../../../src/report/shortAnswer/summarizePlan.js";
import { type AnswerFigures, type ShortAnswer, shortAnswerSchema } from "../../../src/results/shortAnswerSchema.js";
import type { Law } from "./law.js";
import { buildScreen } from "./screen.js";

const MONEY = String.raw`[$€£₹]?\d[\d,]*(?:\.\d+)?`;
/** A bound, such as "<1m 4s", is no figure in either of its parts. */
const TIME = /(?<![<>\d.]|[<>]\d+[hm] )\d[\d.]*(?:[mµ]s|[smhdy])\b(?: \d+[ms]\b)?/;

const readMoney = (text: string): number | undefined =>
  text.includes("<")
    ? undefined
    : Number(new RegExp(MONEY).exec(text)?.[0].replace(/[^\d.]/g, "")) * (text.startsWith("−") ? -1 : 1) || undefined;

function readTime(text: string): number | undefined {
  const [time] = TIME.exec(text.replace(/loses .*/, "")) ?? [];
  const parsed = time && parseDuration(time.replace(/(?<=\d)m\b/, "min").replace("µ", "u"));
  return parsed && "value" in parsed ? parsed.value : undefined;
}

type Figure = readonly [
  select: (figures: AnswerFigures) => number | null | undefined,
  read: typeof readMoney,
  error: number,
];

// A time may be rounded up, at most from just over 1h to 1h 10m. A price has three, and an expected loss two.
const time = (select: Figure[0]): Figure => [select, readTime, 1 / 7];
const money = (select: Figure[0], error = 0.006): Figure => [select, readMoney, error];

const SERVER = time((row) => row.serverFails?.recoverySeconds);
const SITE = time((row) => row.siteIsLost?.recoverySeconds);
const COST = money((row) => row.costPerYear);
const TOTAL = money((row) => row.totalPerYear, 0.05);
const PRICE = money((row) => row.priceNow);

/** The figure that each column of a screen shows. */
const COLUMNS: Readonly<Record<string, Figure>> = {
  "Downtime/yr": time((row) => row.downtimeSecondsPerYear),
  "Downtime caused": time((row) => row.downtimeSecondsPerYear),
  "A server fails": SERVER,
  "Server fails": SERVER,
  "A host fails": SERVER,
  "Back in": time((row) => (row.serverFails ?? row.siteIsLost)?.recoverySeconds),
  "The site is lost": SITE,
  "Site is lost": SITE,
  Recommended: SITE,
  Server: SERVER,
  Site: SITE,
  Servers: money((row) => row.servers, 0),
  "Cost/yr": COST,
  "Hosts/yr": COST,
  Total: TOTAL,
  "Total/yr": TOTAL,
  Price: PRICE,
};

/** The figure that each phrase of a screen states. The first one for a figure counts. */
const PHRASES: readonly (readonly [phrase: string, figure: Figure])[] = [
  [`With depreciation, that is (${MONEY})`, COST],
  [`(?:Cost +|It costs |: )about (${MONEY}) a year`, COST],
  [`plus (${MONEY}) of expected losses`, money((row) => row.expectedLossPerYear)],
  [`(?:now for (?:about )?|You pay (?:about )?|the plan costs (?=\\S+ now))(${MONEY})(?![\\d,]* a year)`, PRICE],
];

function compare(place: string, [select, read, error]: Figure, text: string, figures: AnswerFigures): string[] {
  const shown = read(text);
  const value = select(figures);
  if (shown === undefined || value === undefined) return [];
  const isEqual =
    value !== null && Math.abs(value - shown) <= error * Math.abs(shown) + (read === readMoney && error ? 0.5 : 0);
  return [isEqual ? "" : `${place} shows ${text}, but the answer has ${value}.`];
}

/** Compares each figure on a screen with the answer. Returns a problem, or an empty text, for each. */
export function compareWithScreen(answer: ShortAnswer, screen: AnswerOpening): string[] {
  const ofTables = screen.tables.flat().flatMap((block) => {
    if (block.kind !== "table" || !block.header) return [];
    const headers = block.header.map(toPlainText);
    return block.rows.flatMap((cells, i) => {
      const texts = cells.map(toPlainText);
      const names = texts.slice(0, 2).map((text) => (/N\+\d+/.exec(text)?.[0] ?? text).toLowerCase());
      const row = answer.rows.find(({ name }) => names.includes(name.toLowerCase()));
      return flattenAndDropFalsy<AnswerFigures>(row, row && i === block.highlight && answer).flatMap((figures) =>
        headers.flatMap((header, j) => {
          // A comparison has a column for each scope, and this one is the first.
          const isOtherScope = headers[0] === "Design" && header === "Downtime/yr" && figures.scope !== "cluster";
          return COLUMNS[header] && !isOtherScope
            ? compare(`${texts[0]}, ${header},`, COLUMNS[header], texts[j], figures)
            : [];
        }),
      );
    });
  });
  const text = renderDocument(layOutOpening(screen), { color: false, width: 160 }).replace(/\n(?=\S)/g, " ");
  const stated = PHRASES.flatMap(([phrase, figure]) => {
    const [, amount] = new RegExp(phrase).exec(text) ?? [];
    return amount ? [{ amount, figure }] : [];
  });
  const ofPhrases = stated
    .filter(({ figure }, i) => stated.findIndex((other) => other.figure === figure) === i)
    .flatMap(({ amount, figure }) => compare("The text", figure, amount, answer));
  return [...ofTables, ...ofPhrases];
}

const WORDS = { met: "PASS", missed: "FAIL", inconclusive: "INCONCLUSIVE" };

/**
 * Lists where an answer contradicts itself, the word on its screen or its exit code.
 * @param today what the applications of a table cost today, which only the total includes.
 */
export function listContradictions(
  answer: ShortAnswer,
  screen: AnswerOpening,
  isMet: boolean | undefined,
  today = 0,
): string[] {
  const { verdict, bill, targets, costPerYear, expectedLossPerYear, totalPerYear } = answer;
  const billed = sumBy(bill, (line) => line.costPerYear);
  const isOver = ({ name, limit, value, verdict }) =>
    verdict === "met" && /^(rto|rpo|budget)/.test(name) && limit !== null && value > limit * (1 + 1e-9);
  return flattenAndDropFalsy(
    shortAnswerSchema.safeParse(answer).error?.message,
    screen.verdict &&
      screen.verdict.text !== WORDS[verdict!] &&
      `The screen says ${screen.verdict.text}, and the answer ${verdict}.`,
    isMet !== undefined &&
      isMet !== ((verdict ?? "met") === "met") &&
      `The exit code does not follow the verdict ${verdict}.`,
    verdict === "met" &&
      targets.some((target) => target.verdict !== "met") &&
      "The verdict is met, but a target is not.",
    targets.filter(isOver).map(({ name }) => `The value of the met ${name} is over its limit.`),
    Math.abs(billed - (costPerYear ?? 0)) > 0.01 && `The bill adds up to ${billed}, and not to ${costPerYear}.`,
    totalPerYear !== null &&
      totalPerYear !== today + costPerYear! + (expectedLossPerYear ?? 0) &&
      "The total is not the sum of its parts.",
  );
}

export const checkShortAnswer: Law = ({ answers }) =>
  answers.flatMap((one) => {
    const { result, command } = one;
    const screen = buildScreen(one);
    // The JSON of an inventory's plan is that of a stack, but its screen is that of its hosts.
    if (!screen || (result.today && result.hosts)) return [];
    const isMet = result.screen?.areTargetsMet ?? one.isMet;
    const answer = result.answer ?? completeAnswer(summarizeClusterPlan(result.screen), isMet);
    const problems = [
      ...compareWithScreen(answer, screen),
      ...listContradictions(
        answer,
        screen,
        result.results ? undefined : isMet,
        result.disasterRecovery?.portfolio?.today.costPerYear,
      ),
    ];
    return problems.filter(Boolean).map((problem) => ({ problem, commands: [command, `${command} --format answer`] }));
  });
