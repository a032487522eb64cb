/**
 * Patterns that precede a secret in a config file: `password=`, `requirepass `, `api_key: `, or any `ENV_VARIABLE=`.
 */
const SECRET_PREFIXES = [
  /(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|auth|(?:api|access|private)[-_]?key)["']?[\s=:]+(?=\S)/i,
  /[A-Z][A-Z\d_]{2}=(?=[^\s=])/,
  // A line of .pgpass is host:port:database:user:password.
  /:(?:\d{2,5}|\*):(?=[^:\s]*:[^:\s]*:)/,
];

/**
 * Replaces possible credentials in a user's text with `***`: the user and password of a URL, and everything after a
 * word that introduces a secret. Returns the text unchanged if there are none.
 */
export function maskSecrets(text: string): string {
  return SECRET_PREFIXES.reduce((masked, prefix) => {
    const match = prefix.exec(masked);
    return match ? `${masked.slice(0, match.index + match[0].length)}***` : masked;
  }, maskUserInfo(text));
}

/** Masks everything between the first colon and the last `@`, because a password may contain any character. */
function maskUserInfo(text: string): string {
  const colon = text.indexOf(":");
  const at = text.lastIndexOf("@");
  if (colon < 0 || at < colon) return text;
  return `${text.slice(0, colon + (text.startsWith("://", colon) ? 3 : 1))}***${text.slice(at)}`;
}
