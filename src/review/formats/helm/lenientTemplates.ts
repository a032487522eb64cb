import type { HelmRenderRequest } from "./renderer.js";

export const TEMPLATE_FILE = /(?:^|\/)templates\/.*\.(?:ya?ml|tpl)$/;
/** An action of a template. Only its strings can hold braces. */
export const ACTION = /\{\{(?:"(?:[^"\\\n]|\\.){0,1000}"|`[^`]{0,1000}`|[^{}"`]){1,2000}\}\}/g;
/** What stands for a value that is not set. The importers take it for a placeholder. */
const UNSET = '"$UNSET"';

const PRODUCTION_TEST = /(?<=[\s(])(?:contains|hasPrefix) ("prod(?:uction)?") (\$?\.Values[\w.]*)/g;

/** Rewrites of an action that change nothing if its values are set. */
const REWRITES: readonly (readonly [pattern: RegExp, replace: (whole: string, ...groups: string[]) => string])[] = [
  [
    /(?<=[\s(])((?:contains|has(?:Pre|Suf)fix|trim(?:Pre|Suf)fix|splitList) "[^"]*"|b64enc|lower|upper|tpl) (\$?\.Values[\w.]*)/g,
    (_, call, value) => `${call} (${value} | default "")`,
  ],
  // `((.Values.a).b).c` is empty where `.Values.a.b.c` fails. Inside `with` or `range`, a path begins in lower case.
  [
    /(?<=[\s(|{])([$\w.]{0,60}\.Values\.\w+|(?:\$\w{1,60})?\.[a-z]\w*)((?:\.\w+)+)/g,
    (_, head, rest) =>
      rest
        .split(".")
        .slice(1)
        .reduce((inner, key) => `(${inner}).${key}`, head),
  ],
  [
    /(?<=[\s(|{])required\s+(?:"(?:[^"\\]|\\.)*"|`[^`]*`)/g,
    (whole) => `default ${UNSET}${whole.replace(/[^\n]/g, "")}`,
  ],
  [/(?<=[\s(|{])required(?=\s+[($])/g, () => "default"],
  [/(?<=[\s(|{])fail(?=\s+["`($.]|\s*-?\}\})/g, () => 'and ""'],
  [/\| ?(?=(?:b64enc|b64dec|trim|lower|upper|trunc|replace|n?indent|sha256sum)\b)/g, () => '| default "" | '],
];

/** An action that prints the last part of an image's name. Without it, the line ends in a colon. */
const IMAGE_TAG = /^([ -]{0,40}image: .{0,300}:\{\{[^{}\n]{1,300}?)( ?-?\}\})$/gm;

/**
 * Rewrites a chart's templates so that they render without the values that a pipeline passes at deployment, such as
 * image tags and passwords. Every line keeps its number.
 * @param isProduction whether a test for the production environment succeeds if its value is not set.
 */
export const tolerateMissingValues = (
  files: HelmRenderRequest["files"],
  isProduction: boolean,
): HelmRenderRequest["files"] =>
  new Map(
    [...files].map(([name, content]) => [
      name,
      typeof content === "string" && TEMPLATE_FILE.test(name)
        ? rewriteTemplate(isProduction ? assumeProduction(content) : content)
        : content,
    ]),
  );

/** Whether a chart's templates test a value for the production environment. */
export const testsForProduction = (files: HelmRenderRequest["files"]): boolean =>
  [...files.values()].some((content) => typeof content === "string" && content.search(PRODUCTION_TEST) >= 0);

const assumeProduction = (text: string): string =>
  text.replace(PRODUCTION_TEST, (whole, name: string, value: string) =>
    whole.replace(value, () => `(${value} | default ${name})`),
  );

const rewriteTemplate = (text: string): string =>
  text
    .replace(ACTION, (action) =>
      REWRITES.reduce((current, [pattern, replace]) => current.replace(pattern, replace), action),
    )
    .replace(IMAGE_TAG, (whole, start: string, end: string) =>
      /\{\{-? ?end$/.test(start) ? whole : `${start} | default ${UNSET}${end}`,
    );
