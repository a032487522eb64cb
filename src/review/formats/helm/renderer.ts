/** What `helm template` is given. */
export interface HelmRenderRequest {
  /** The chart's files, by their paths inside it. */
  readonly files: ReadonlyMap<string, Uint8Array | string>;
  /** The texts of values files that override the chart's own. The last one wins. */
  readonly values: readonly string[];
  /** A valid name of a namespace. */
  readonly namespace: string | undefined;
  /** A valid name of a release. */
  readonly releaseName: string;
}

export type HelmRenderResult =
  | { readonly output: string }
  /** What Helm printed when it failed. It may contain secrets. */
  | { readonly helmError: string }
  /** Why Helm did not start or finish, as a clause: "helm is not installed". */
  | { readonly failure: string };

/** Runs `helm template`. Only the command line has one, because nothing below it starts processes. */
export type HelmRenderer = (request: HelmRenderRequest) => HelmRenderResult;

const MAX_ERROR_LENGTH = 4000;

/** A subchart that is not among the files could explain those that are marked. */
const ERROR_CAUSES: readonly (readonly [pattern: RegExp, cause: string, mayLackSubchart?: true])[] = [
  [/unknown flag/, "Helm 3.16 or later is needed"],
  [/execution error at/, "a template rejects the values, probably because a required one is not set", true],
  [/nil pointer evaluating/, "a template reads a value that is not set", true],
  [/no template "|template "[^"]*" not defined|missing in charts\//, "a template or a dependency is missing", true],
  [/requires kubeVersion/, "it needs another version of Kubernetes"],
  [/YAML parse error on/, "a template produces invalid YAML"],
  [/parse error at/, "a template has a syntax error"],
  [/values\.yaml/, "a values file is not valid YAML"],
  [/Chart\.yaml|chart\.metadata/, "Chart.yaml is not valid"],
];

/** Explains Helm's error in our own words, because it may quote values. Only the place is taken from it. */
export function explainHelmError(error: string) {
  const text = error.slice(0, MAX_ERROR_LENGTH);
  const place = text.split(/[\s()"]+/).find((word) => word.includes("/templates/"));
  const [source, line] = place?.split(":") ?? [];
  const [, cause = "Helm reports an error", mayLackSubchart] = ERROR_CAUSES.find(([form]) => form.test(text)) ?? [];
  return { cause, mayLackSubchart, source, line: /^\d{1,6}$/.test(line ?? "") ? Number(line) : 1 };
}
