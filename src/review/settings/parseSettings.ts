import { mapArchitectureSpellings } from "../../architectures/registry.js";
import {
  formatSourceLocation,
  type ImportedTextFile,
  type SourceLocation,
} from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, createYamlScalar } from "../../input/configFiles/yamlTreeEdits.js";
import {
  compareBySourcePosition,
  type FieldPathSegment,
  type InvalidInputResult,
  MAX_REPORTED_INPUT_ERRORS,
  type Problem,
  type ValidationFinding,
} from "../../input/diagnostics/inputProblem.js";
import { maskSecrets } from "../../input/diagnostics/maskSecrets.js";
import { zodIssuesToFindings } from "../../input/diagnostics/zodIssues.js";
import { normalizeInputSpelling } from "../../input/document/normalizeSpelling.js";
import type { CommentedYamlField } from "../../input/yaml/commentedYaml.js";
import { parseYaml } from "../../input/yaml/parseYaml.js";
import { isObject, listEntries, range, unique } from "../../kernel/collections.js";
import { CLUSTER_ONLY_OBJECTIVES } from "../../objectives/registry.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import type { ConfiguredNodes } from "../model/importerInterface.js";
import { type RawRepositorySettings, repositorySettingsSchema, TOP_LEVEL_OBJECTIVES } from "./settingsSchema.js";

type Path = readonly FieldPathSegment[];

/** What a repository's hasim.yaml adds to the other files, or corrects in them. */
export interface RepositorySettings {
  readonly file: string;
  readonly values: RawRepositorySettings;
  /** The targets and the downtime cost, as top-level keys of a scenario. */
  readonly scenarioFields: readonly CommentedYamlField[];
  readonly nodes: ConfiguredNodes;
  /** The values that a pipeline passes at deployment, as a mapping of scalars. */
  readonly variables: YamlConfigNode;
  /** Returns a value in the notation of the file, such as "99.9%". */
  getNotation(path: Path): unknown;
  locate(path: Path): SourceLocation;
  toProblem(finding: ValidationFinding): Problem;
}

const MAX_VARIABLES = 100;

/** `hasim init` writes a scenario under the same name. One of these keys marks it. */
const SCENARIO_KEYS = ["needs", "architecture", "stack", "drill"];
/** The targets of a scenario that apply to a whole system. */
const SYSTEM_OBJECTIVES = ["availability", "rto", "compliance"];

/**
 * Parses a repository's hasim.yaml, or returns all its problems. If the file is a scenario, only its targets and
 * downtime cost are taken, and it has no problems.
 */
export function parseRepositorySettings({ file, text }: ImportedTextFile): RepositorySettings | InvalidInputResult {
  const yaml = parseYaml(text.replace(/[\u00a0\u2007\u202f]/g, " "), file);
  if (yaml.data === undefined) return { problems: yaml.problems.map(withoutValue) };
  const isScenario = SCENARIO_KEYS.some((key) => isObject(yaml.data) && Object.hasOwn(yaml.data, key));
  const root =
    isScenario && ["objectives", "downtimeCost"].some((key) => getValueAtPath(yaml.data, ["needs", key]))
      ? ["needs"]
      : [];
  const given = isScenario ? pickTargets(getValueAtPath(yaml.data, root)) : yaml.data;
  const { data, findings, sourcePath } = normalizeInputSpelling(
    repositorySettingsSchema,
    given,
    { architecture: mapArchitectureSpellings() },
    (path, value) => yaml.textAt([...root, ...path]) ?? String(value),
  );
  const toProblem = (finding: ValidationFinding): Problem =>
    withoutValue(yaml.locate({ ...finding, path: [...root, ...sourcePath(finding.path)] }));
  const locate = (path: Path): SourceLocation => ({
    file,
    line: toProblem({ path, message: "", at: typeof path.at(-1) === "number" ? "value" : "key" }).line ?? 1,
  });
  const parsed = repositorySettingsSchema.safeParse(data, { reportInput: true });
  const errors = parsed.success ? checkSettings(parsed.data) : zodIssuesToFindings(parsed.error.issues);
  const problems = [
    ...yaml.problems.map(withoutValue),
    ...[...findings, ...errors].slice(0, MAX_REPORTED_INPUT_ERRORS).map(withoutVariableValue).map(toProblem),
  ];
  if (problems.length > 0 && !isScenario) return { problems: problems.sort(compareBySourcePosition) };
  const valid = parsed.success && errors.length === 0 ? data : {};
  const getNotation = (path: Path): unknown => getValueAtPath(valid, path);
  const sources: (readonly [from: Path, to: Path])[] = [
    ...listEntries(getNotation(["objectives"])).map(
      ([key]) =>
        [
          ["objectives", key],
          ["objectives", key],
        ] as const,
    ),
    ...TOP_LEVEL_OBJECTIVES.map((key) => [[key], ["objectives", key]] as const),
    ...["downtimeCost", "environment", "scope"].map((key) => [[key], [key]] as const),
  ];
  const scenarioFields = sources
    .filter(([from]) => getNotation(from) !== undefined)
    .map(([from, path]) => ({ path, value: getNotation(from), comment: formatSourceLocation(locate(from)) }));
  const { hosts, zones } = parsed.data?.pool ?? {};
  const nodes = {
    count: hosts ? { value: hosts, origin: "pool.hosts", at: locate(["pool", "hosts"]) } : undefined,
    zones:
      typeof zones === "number"
        ? range(zones).map((i) => `zone ${String.fromCharCode(97 + i)}`)
        : zones && unique(zones),
  };
  const variables = createYamlMapping(
    { key: "variables", at: locate(["variables"]) },
    Object.entries(parsed.data?.variables ?? {}).map(([key, text]) =>
      createYamlScalar(
        { key, at: locate(["variables", key]) },
        /^(?:true|false)$/i.test(text) ? text.toLowerCase() : text,
      ),
    ),
  );
  return { file, values: parsed.data ?? {}, scenarioFields, nodes, variables, getNotation, locate, toProblem };
}

const pickTargets = (scenario: unknown): object =>
  Object.fromEntries(
    [
      [
        "objectives",
        Object.fromEntries(
          listEntries(getValueAtPath(scenario, ["objectives"])).filter(([key]) => SYSTEM_OBJECTIVES.includes(key)),
        ),
      ],
      ["downtimeCost", getValueAtPath(scenario, ["downtimeCost"])],
    ].filter(([, value]) => value !== undefined),
  );

/** Problems end up in CI logs, so they must not repeat a password that was pasted into the file. */
const withoutValue = ({ value: _value, parts: _parts, message, suggestion, ...problem }: Problem): Problem => ({
  ...problem,
  message: maskSecrets(message),
  suggestion: suggestion && maskSecrets(suggestion),
});

/** Any variable may hold a password, whatever it looks like. */
const withoutVariableValue = (finding: ValidationFinding): ValidationFinding =>
  finding.path[0] === "variables" && finding.at !== "key"
    ? {
        path: finding.path,
        message: 'must map each name to one line of at most 1,000 characters, as in {DB_HOST: db, SUFFIX: ""}',
      }
    : finding;

/** Finds the keys that contradict each other. */
function checkSettings({
  objectives = {},
  services = {},
  pool = {},
  entryPoints = [],
  variables = {},
  ...rest
}: RawRepositorySettings): ValidationFinding[] {
  const reject = (path: Path, message: string): ValidationFinding => ({ path, message, at: "key" });
  const zones = typeof pool.zones === "number" ? pool.zones : (pool.zones?.length ?? 1);
  return [
    ...TOP_LEVEL_OBJECTIVES.filter((key) => rest[key] !== undefined && objectives[key] !== undefined).map((key) =>
      reject([key], "is also set under objectives; remove one of them"),
    ),
    ...CLUSTER_ONLY_OBJECTIVES.filter((key) => key in objectives).map((key) =>
      reject(
        ["objectives", key],
        "applies only to a single cluster; remove it, and check it on the output of hasim import",
      ),
    ),
    ...(Object.keys(variables).length > MAX_VARIABLES
      ? [reject(["variables"], `has more than ${MAX_VARIABLES} names; keep those that affect availability`)]
      : []),
    ...entryPoints.flatMap((name, i) =>
      Object.hasOwn(services, name) && (services[name]!.ignore || services[name]!.optional === true)
        ? [
            {
              path: ["entryPoints", i],
              message: `is ${services[name]!.ignore ? "ignored" : "optional"} under services; remove it from one of the two`,
            },
          ]
        : [],
    ),
    ...Object.entries(services).flatMap(([name, { ignore, optional }]) =>
      ignore && optional === false
        ? [reject(["services", name, "ignore"], "contradicts optional: false; remove one of them")]
        : [],
    ),
    ...Object.entries(services).flatMap(([name, { dependsOn = [], doesNotDependOn = [] }]) => {
      const removed = new Set(doesNotDependOn);
      return dependsOn.flatMap((entry, i) => {
        const targets = typeof entry === "string" ? [entry] : (entry.anyOf ?? [entry.name!]);
        const path = ["services", name, "dependsOn", i];
        if (targets.includes(name)) return [{ path, message: "a service cannot depend on itself; remove this entry" }];
        return targets.some((target) => removed.has(target))
          ? [{ path, message: "is also under doesNotDependOn; remove it from one of the two" }]
          : [];
      });
    }),
    ...(zones > (pool.hosts ?? zones)
      ? [{ path: ["pool", "hosts"], message: `is too few to be spread over ${zones} zones`, suggestion: `${zones}` }]
      : []),
  ];
}
