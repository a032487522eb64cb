import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";

/** One token of a pattern: a parenthesis, a bar, an anchor, or a single character's pattern with its quantifier. */
const TOKEN = /\((?:\?:)?|\)\??|[|^$]|(\\.|\[(?:\\.|[^\]\\])+\]|[^\\[*+?{])([*+?]?)\??/gy;
const MAX_PATTERN_LENGTH = 1000;
/** The longest name that Kubernetes accepts. */
const MAX_NAME_LENGTH = 253;

/**
 * Compiles the regular expression in a patch's target, which must match a whole name. It is matched by tracking the set
 * of reachable positions instead of backtracking, so no pattern is slow. Returns undefined for what that cannot
 * express: repeated groups and counted repetition.
 */
export function compileTargetPattern(pattern: string): ((name: string) => boolean) | undefined {
  if (isLiteralPattern(pattern)) return (name) => name === pattern;
  if (pattern.length > MAX_PATTERN_LENGTH) return undefined;
  const matches = [...pattern.matchAll(TOKEN)];
  if (matches.map(([token]) => token).join("") !== pattern || !isValidRegExp(pattern)) return undefined;
  const tokens = matches.map(([text, atom, quantifier]) => ({ text, quantifier, atom: atom && new RegExp(atom) }));
  return (name) => {
    if (name.length > MAX_NAME_LENGTH) return false;
    let positions = new Set([0]);
    const groups = [{ starts: positions, ends: [] as number[] }];
    for (const { text, atom, quantifier } of tokens) {
      const group = groups.at(-1)!;
      if (atom) positions = advance(positions, (i) => i < name.length && atom.test(name[i]!), quantifier);
      else if (text[0] === "(") groups.push({ starts: positions, ends: [] });
      else if (text[0] === ")") {
        groups.pop();
        positions = new Set([...group.ends, ...positions, ...(text === ")?" ? group.starts : [])]);
      } else if (text === "|") {
        group.ends.push(...positions);
        positions = group.starts;
      } else positions = new Set([text === "^" ? 0 : name.length].filter((i) => positions.has(i)));
    }
    return positions.has(name.length) || groups[0]!.ends.includes(name.length);
  };
}

/** Whether a pattern matches only itself. */
export const isLiteralPattern = (pattern: string): boolean => /^[\w:-]+$/.test(pattern);

function advance(positions: ReadonlySet<number>, accepts: (i: number) => boolean, quantifier = ""): Set<number> {
  const next = new Set([...positions].filter(accepts).map((i) => i + 1));
  if (quantifier === "*" || quantifier === "+") for (const i of next) if (accepts(i)) next.add(i + 1);
  return quantifier === "*" || quantifier === "?" ? new Set([...positions, ...next]) : next;
}

const isValidRegExp = (pattern: string): boolean => undefinedIfThrows(() => new RegExp(pattern)) !== undefined;
