import { foldCaseAndSeparators } from "../../input/document/foldCaseAndSeparators.js";

/** Patterns for anything that looks like a server address or password, well formed or not. */
const ADDRESS_PATTERNS = [
  /(rediss?|valkeys?|postgres(ql)?)(:\/|[:/].*:.*@)/i,
  /\w\w:\/\/.*@/s,
  /@[\w.-]+:\d{4,5}(\/|\?|$)/,
  /(^|[?&;,\s])password=/i,
];

/** Matches the part of such an argument that may be shown: its flag and its URL scheme. */
const SAFE_PREFIX = /^(-+[a-z-]+[= ]|\w*queue=)?([a-z]+:\/\/)?/i;

const isQueueFlag = (arg = ""): boolean => /^-[\w-]+$/.test(arg) && foldCaseAndSeparators(arg) === "queue";

/**
 * Redacts arguments that may contain a password before anything reads them, so that no message, result or file can
 * repeat it. The unredacted value of `--queue` is returned separately.
 */
export function redactPasswordsInArgs(argv: readonly string[]): { redacted: string[]; queue: string | undefined } {
  let queue: string | undefined;
  const redacted = argv.map((arg, i) => {
    const [, flag, value] = /^([^=]*)=(.*)$/s.exec(arg) ?? [];
    if (isQueueFlag(flag)) queue = value;
    else if (isQueueFlag(argv[i - 1]) && !arg.startsWith("-")) queue = arg;
    else if (!ADDRESS_PATTERNS.some((pattern) => pattern.test(arg))) return arg;
    return `${SAFE_PREFIX.exec(arg)![0]}***`;
  });
  return { redacted, queue };
}
