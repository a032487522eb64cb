import { normalizeColumnHeader } from "./columnPatterns.js";
import { type IncidentSeverityLevel, STATUSPAGE_IMPACT_LEVELS } from "./historyTypes.js";
import { toLabelComparisonKey } from "./normalizeLabels.js";

/** Severity words of status pages, monitors and ticket systems, in lowercase and without accents. */
const SEVERITY_WORDS: Readonly<Record<IncidentSeverityLevel, RegExp>> = {
  critical:
    /^(crit(ical)?|catastrophic|blocker|emergency|disaster|fatal|highest|very high|urgent|(full|total|complete) outage|kritisch|sehr hoch|critique|critic[ao])$/,
  major:
    /^(major|high|severe|serious|significant|error|down|(major |partial )?outage|hoch|schwer|majeure?|haute?|elevee?|alt[ao]|grave|mayor)$/,
  minor:
    /^(minor( outage)?|med(ium)?|moderate|average|normal|low(est)?|very low|trivial|warn(ing)?|degrad(ed|ation)( performance)?|disruption|mittel|niedrig|gering|mineure?|moyen(ne)?|faible|basse|medi[ao]|baj[ao]|baix[ao]|menor)$/,
  none: /^(none|no|info(rmation(al)?)?|notice|cosmetic|keine?|aucune?|ningun[ao])$/,
};

const FILLER = /\b(impact|severity|priority|level|service|incident)\b/g;
/** Matches `SEV1`, `Sev 2`, `P3` or `S1`, optionally followed by a word. */
const NUMBERED = /^(sev|severity|p|prio|priority|s)? ?(\d)(?: (.+))?$/;

/**
 * Maps a severity label to an impact level, or to undefined if it is unknown. On a numbered scale (`SEV2`, `P2`), 0 and
 * 1 are critical, 2 is major and the rest are minor. After a bare number, as in `2 - High`, the word decides.
 * @param isRank whether a bare number is a rank on such a scale, rather than a count of users, for example.
 */
export function parseSeverity(label: string, isRank = false): IncidentSeverityLevel | undefined {
  const words = normalizeColumnHeader(label);
  const [, prefix, digit, rest = ""] = NUMBERED.exec(words) ?? [];
  const word = (digit === undefined ? words : rest).replace(FILLER, "").replace(/ +/g, " ").trim();
  const named = STATUSPAGE_IMPACT_LEVELS.find((impact) => SEVERITY_WORDS[impact].test(word));
  // "S3 bucket unreachable" and "3 users" are not ranks.
  const isRanked = digit !== undefined && (rest === "" ? isRank || prefix : prefix && prefix !== "s");
  if (!isRanked || named === "none") return named;
  return Number(digit) <= 1 ? "critical" : digit === "2" ? "major" : "minor";
}

/**
 * Parses the value of `--impact`, which may also be a synonym of major or critical such as `high` or `SEV1`. Other text
 * is returned unchanged: `medium` and `low` are both minor, so neither can serve as a threshold.
 */
export function parseSeverityThreshold(text: string): string {
  const impact = parseSeverity(text);
  return impact === "major" || impact === "critical" ? impact : text;
}

/** A cell of a severity, impact or priority column, with the column's name in lowercase words. */
export interface OutageSeverityValue {
  readonly text: string;
  readonly column: string;
}

/**
 * Rates an entry by the first of its cells that is recognized. Also returns that cell's label, or else the first
 * unknown one.
 * @param overrides the user's own mapping (`--severities`), by normalized label.
 */
export function classifyIncidentSeverity(
  cells: readonly OutageSeverityValue[],
  overrides: ReadonlyMap<string, IncidentSeverityLevel>,
): { impact: IncidentSeverityLevel | undefined; severity: string | undefined } {
  const rated = cells
    // A priority of "none" means that nobody set one, not that the incident was harmless.
    .filter(({ text, column }) => text !== "" && !(/prio|urgency/.test(column) && /^no(ne)?$/i.test(text)))
    .map(({ text, column }) => ({
      severity: text,
      impact: overrides.get(toLabelComparisonKey(text)) ?? parseSeverity(text, !column.includes("impact")),
    }));
  const overridden = rated.find(({ severity }) => overrides.has(toLabelComparisonKey(severity)));
  return overridden ?? rated.find(({ impact }) => impact) ?? rated[0] ?? { impact: undefined, severity: undefined };
}
