/** Longer names are cut before they are matched. */
const MAX_NAME_LENGTH = 300;

/** Rewrites a name as lower-case words joined by hyphens: `DB_HOST`, `db.host` and `dbHost` all give `db-host`. */
export const toWords = (name: string): string =>
  name
    .slice(0, MAX_NAME_LENGTH)
    .replace(/([a-z\d])([A-Z][a-z])/g, "$1-$2")
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter(Boolean)
    .join("-");

/** Builds a pattern that finds any of these blank-separated patterns as whole words in the result of `toWords`. */
export const anyWord = (patterns: string): RegExp =>
  new RegExp(`(?:^|-)(?:${patterns.trim().split(/\s+/).join("|")})(?:-|$)`);

/** Words that many names share, so that they do not show which service is meant. */
const COMMON_WORD =
  /^(?:\d+|.|service|svc|server|app|deployment|main|this|default|primary|cluster|instance|prod(?:uction)?|dev|staging|db|database|host|addr|ur[il]|secrets?|credentials|aws|from|in)$/;

/** Lists the words of a name that tell it from others: `orders` for `orders-service` and `ordersdb`. */
export const listDistinctiveWords = (name: string): string[] =>
  toWords(name)
    .replace(/(?<=[a-z]{4})db\b/g, "")
    .split("-")
    .filter((word) => word !== "" && !COMMON_WORD.test(word));

/** Words that mark a variable or a service as an API. */
export const API_WORD = anyWord("api back-?end graphql");
