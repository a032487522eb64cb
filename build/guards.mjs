// Checks that fail the build when a name or a pattern in the build scripts no longer fits the code it was written for.

/** Records which text patches matched, because a stale one would otherwise do nothing silently. */
export class PatchTracker {
  #unmatched;

  /** @param names the patches that must each match at least once. */
  constructor(names) {
    this.#unmatched = new Set(names);
  }

  markMatched(name) {
    this.#unmatched.delete(name);
  }

  /** Replaces every match of `pattern` in `text`, and marks the patch `name` as matched if the text changed. */
  replace(name, text, pattern, replacement) {
    const patched = text.replaceAll(pattern, replacement);
    if (patched !== text) this.markMatched(name);
    return patched;
  }

  /** @param script the build script that defines the patches, for the error message. */
  assertAllMatched(script) {
    if (this.#unmatched.size === 0) return;
    const names = [...this.#unmatched].join("; ");
    throw new Error(`${script}: these patches or filters matched nothing, so update or remove them: ${names}`);
  }
}

/** Throws unless each pattern matches the end of a function's name in `wat` (WebAssembly text format). `*` matches any text. */
export function assertFunctionsExist(wat, patterns) {
  const names = [...wat.matchAll(/^ \(func \$(\S+)/gm)].map(([, name]) => name);
  const missing = patterns.filter((pattern) => {
    const suffix = RegExp(`${pattern.replaceAll(/[^\w*]/g, "\\$&").replaceAll("*", ".*")}$`);
    return !names.some((name) => suffix.test(name));
  });
  if (missing.length === 0) return;
  throw new Error(`build/webAssembly.mjs: NO_INLINE lists functions that do not exist: ${missing.join(", ")}`);
}

/**
 * Throws if a function from `src/` divides two integers other than as `truncated(a / b)`: 7 / 2 is 3 in AssemblyScript and 3.5 in
 * JavaScript, so the two engines would disagree.
 * @param wat the unoptimized module in WebAssembly text format.
 */
export function assertNoIntegerDivision(wat) {
  const explicitDivision = /\(call \$\S*\/portable\/truncated\s+\(f64\.convert_i32_s\s+\(i32\.div_s/g;
  const offenders = wat
    .split(/^ \(func \$/m)
    .filter((body) => /^(start:)?src\//.test(body) && /\(i(32|64)\.div_/.test(body.replaceAll(explicitDivision, "")))
    .map((body) => body.split(/\s/, 1)[0]);
  if (offenders.length === 0) return;
  throw new Error(
    `Integer division truncates in WebAssembly but not in JavaScript: ${offenders.join(", ")}. ` +
      "Write truncated(a / b) for an integer quotient, or assign an operand to a variable of type number first.",
  );
}
