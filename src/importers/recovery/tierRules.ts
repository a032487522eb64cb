// The rules by which a table of tiers selects VMs, such as `Name=dc*; Folder=*/erp* & OS!=*windows*`.

export const COMPARISONS = {
  "<": (a: number, b: number): boolean => a < b,
  "<=": (a: number, b: number): boolean => a <= b,
  ">": (a: number, b: number): boolean => a > b,
  ">=": (a: number, b: number): boolean => a >= b,
};

/** The pattern for a column that names an application or a system. */
export const SYSTEM_HEADER =
  "(business|it)?(system|app|application|service|process|function|workload|asset|anwendung)(name)?";

/** A test of one column. Without `column`, it tests the name of a VM, or the whole name of its system. */
export interface TierCondition {
  readonly column: string | undefined;
  /** In lower case. `*` stands for any text, and `?` for one character. */
  readonly pattern: string;
  readonly isNegated: boolean;
  /** If present, `pattern` is a number, with or without a unit. */
  readonly comparison?: keyof typeof COMPARISONS;
}

/** Conditions that must all hold, and how they were written. */
export interface TierRule {
  readonly text: string;
  readonly conditions: readonly TierCondition[];
}

const QUOTED = /^"[^"]*"$/;
const CONDITION = /^([^=*?]*?)\s*(!=|<>|(?<=\S\s*)[<>]=?|==?)\s*(.*)$/;
/** Splits before a further condition, and so not within "R&D". */
const AND = /\s*(?:&&?|\sand\s)\s*(?=[^=*?&]+[=<>])/i;
/** A comma within a compared number separates nothing. */
const ALTERNATIVE = /(?:"[^"]*"|(?<!<)[<>]=? ?\d+(?:,\d+)+|(?!\sor\s)[^;,|])+/gi;

/** Parses the alternatives in a cell. One without a column tests the same column as the one before it. */
export function parseTierRules(text: string): TierRule[] {
  let last: Omit<TierCondition, "pattern"> = { column: undefined, isNegated: false };
  const alternatives = (
    text
      .replace(/≥|=>|> =/g, ">=")
      .replace(/≤|=<|< =/g, "<=")
      .match(ALTERNATIVE) ?? []
  )
    .map((part) => part.trim().replace(/^or\s+/i, ""))
    .filter(Boolean);
  const rules: TierRule[] = [];
  for (const alternative of alternatives) {
    const conditions = (QUOTED.test(alternative) ? [alternative] : alternative.split(AND)).map(
      (part): TierCondition => {
        const [, column, operator, value = part] = (!QUOTED.test(part) && CONDITION.exec(part)) || [];
        if (operator)
          last = {
            column: column || undefined,
            isNegated: ["!=", "<>"].includes(operator),
            ...(operator in COMPARISONS && { comparison: operator as keyof typeof COMPARISONS }),
          };
        return { ...last, pattern: value.replace(/^(["'])(.*)\1$/, "$2").toLowerCase() };
      },
    );
    const previous = CONDITION.test(alternative) ? undefined : rules.at(-1);
    if (!previous) rules.push({ text: alternative, conditions });
    // "OS!=a,b" excludes both, and "Cluster=x & Name=a,b" keeps to the cluster.
    else if (last.isNegated) rules.splice(-1, 1, { ...previous, conditions: [...previous.conditions, ...conditions] });
    else rules.push({ text: alternative, conditions: [...previous.conditions.slice(0, -1), ...conditions] });
  }
  return rules;
}

/** Tests a whole text against a pattern, in time proportional to the product of their lengths. */
export function matchesWildcards(pattern: string, text: string): boolean {
  let at = 0;
  let read = 0;
  let star = -1;
  let resumeAt = 0;
  while (read < text.length) {
    if (pattern[at] === "*") [star, resumeAt] = [at++, read];
    else if (pattern[at] === "?" || pattern[at] === text[read]) [at, read] = [at + 1, read + 1];
    else if (star < 0) return false;
    else [at, read] = [star + 1, ++resumeAt];
  }
  return /^\**$/.test(pattern.slice(at));
}
