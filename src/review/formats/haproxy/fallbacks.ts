import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { groupBy } from "../../../kernel/collections.js";

/** A `use_backend` or `default_backend` line. */
export interface HaproxyRoute {
  readonly line: ConfigFileDirective;
  /** The backend whose place it takes, if it applies only while that one lacks servers. */
  readonly replaces: string | undefined;
}

/** A term of a condition that tests a backend's servers. */
interface HealthTest {
  readonly backend: string;
  /** Whether the term is true while the backend is down. */
  readonly holdsWhenDown: boolean;
}

/** Lists the routes of a frontend or listen section, in the order in which HAProxy tries them. */
export function listHaproxyRoutes(proxy: ConfigFileDirective): HaproxyRoute[] {
  const acls = groupBy(proxy.findAll("acl"), ({ text }) => text);
  const lines = flattenAndDropFalsy(proxy.findAll("use_backend"), proxy.get("default_backend"));
  /** By the other terms of its condition, the backend of an earlier route that applies only while it is up. */
  const preferred = new Map<string, string>();
  return lines.map((line) => {
    const [, keyword, ...words] = line.args;
    const terms = (words.join(" ").match(/!? ?(?:\{[^{}]*\}|[^\s!{}]+)/g) ?? []).map((term) => term.trim());
    const tests = terms.map((term) => {
      const name = term.replace(/^! ?/, "");
      const test = parseHealthTest(
        name.startsWith("{") ? name.split(" ").slice(1, -1) : acls.get(name)?.[0].args.slice(1),
        proxy,
      );
      const isNegated = (name !== term) !== (keyword === "unless");
      return test && { ...test, holdsWhenDown: test.holdsWhenDown !== isNegated };
    });
    const others = terms.filter((_, i) => !tests[i]).join(" ");
    // With an alternative, the route also applies while the backend is up.
    const isConjunction = keyword === "unless" ? terms.length === 1 : !terms.some((term) => /^(or|\|\|)$/.test(term));
    const down = isConjunction ? tests.find((test) => test?.holdsWhenDown && test.backend !== line.text) : undefined;
    const replaces = down?.backend ?? preferred.get(others);
    if (isConjunction && tests.some((test) => test?.backend === line.text && !test.holdsWhenDown))
      preferred.set(others, replaces ?? line.text);
    return { line, replaces };
  });
}

/** Parses an ACL expression such as `nbsrv(web) lt 1` or `srv_is_up(web/a)`. */
function parseHealthTest(words: readonly string[] = [], proxy: ConfigFileDirective): HealthTest | undefined {
  const [, fetch, backend = proxy.text] = /^(nbsrv|srv_is_up)(?:\(([^/)]+)[^)]{0,200}\))?$/.exec(words[0] ?? "") ?? [];
  if (!fetch) return undefined;
  const comparison = words.slice(1).join(" ").replace("-m int ", "");
  return { backend, holdsWhenDown: fetch === "nbsrv" && /^(?:l[te] \d+|(?:eq )?0)$/.test(comparison) };
}
