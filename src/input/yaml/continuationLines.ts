/**
 * Indents the continuation lines of flow collections and quoted strings beyond their key. The YAML spec requires this,
 * but the Go and Python parsers do not.
 */
export const indentContinuationLines = (text: string): string => indentFlowCollections(indentQuotedStrings(text));

const MAX_SCANNED_LENGTH = 1000;
const OPENING_QUOTE = /^([ -]*)(?:[\w./][^:'"]*(?:::\w+)?: +|(?<=- ))(?:[!&]\S* +){0,2}(["'])(.*)/;
const BLOCK_SCALAR = /[ :][|>][-+\d]{0,2} {0,40}$/;

const hasClosingQuote = (text: string, quote: string): boolean =>
  text.replace(quote === "'" ? /''/g : /\\./g, "").includes(quote);

function indentQuotedStrings(text: string): string {
  let quote: string | undefined;
  let min = 0;
  let blockIndent = Number.POSITIVE_INFINITY;
  return text.replace(/.+/g, (line) => {
    if (quote) {
      if (hasClosingQuote(line, quote)) quote = undefined;
      return line.replace(/^ */, (indent) => indent.padEnd(min));
    }
    if (line.search(/\S|$/) > blockIndent || line.length > MAX_SCANNED_LENGTH) return line;
    blockIndent = BLOCK_SCALAR.test(line) ? line.search(/\S/) : Number.POSITIVE_INFINITY;
    const [, indent, opening, rest] = OPENING_QUOTE.exec(line) ?? [];
    if (opening && !hasClosingQuote(rest!, opening)) [quote, min] = [opening, indent!.length + 1];
    return line;
  });
}

function indentFlowCollections(text: string): string {
  let depth = 0;
  let min = 0;
  return text.replace(/.+/g, (line) => {
    const isWithin = depth > 0;
    const key = isWithin ? null : /^([ -]*)(?:[\w"'./][^:]*(?:::\w+)?: +|(?<=- ))(?:[!&]\S* +){0,2}[[{]/.exec(line);
    if (!isWithin && !key) return line;
    if (key) [depth, min] = [0, key[1]!.length + 1];
    for (const bracket of line.replace(/(?<!\\)"(?:[^"\\]|\\.)*"|'[^']*'|(^|\s)#.*/g, "").match(/[[\]{}]/g) ?? [])
      depth += "[{".includes(bracket) ? 1 : -1;
    return isWithin ? line.replace(/^ */, (indent) => indent.padEnd(min)) : line;
  });
}
