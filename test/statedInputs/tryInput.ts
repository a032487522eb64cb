import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { catchInputProblems, unwrapOrThrowInputError } from "../../src/input/diagnostics/inputError.js";
import { planJob } from "../../src/jobs/plan.js";
import { createRunRequest, runJob } from "../../src/jobs/run.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { withRoughPlatformTiming } from "../../src/study/platform/platformFaultTiming.js";

const catalog = loadPresetCatalog();
const CONTEXTS = Object.entries(parse(readFileSync(new URL("contexts.yaml", import.meta.url), "utf8")));

const FRAIL_PAIR = {
  architecture: "active-passive",
  nodes: 2,
  node: { failures: { hardware: { mtbf: "9d" }, application: { mtbf: "30d" } } },
  mttr: { exponential: "1d" },
  coverage: "70%",
  environment: "none",
  horizon: "2y",
  // The default follows the longest delay, used or not.
  warmup: "30d",
};

const withoutNulls = (document) => Object.fromEntries(Object.entries(document).filter(([, value]) => value !== null));

const findContext = (key: string, among = /./) =>
  CONTEXTS.find(([pattern]) => among.test(pattern) && new RegExp(pattern).test(key))?.[1];

/** Returns a scenario that should use a key, and the same one with an architecture that may not. */
export function listContexts(key: string) {
  const [, kind, name, inner] =
    /^(?:stack\.(pools|services)\.(\w)\.|needs\.(?=objectives|downtimeCost|slaCredit))?(.*)/.exec(key);
  let document = { ...FRAIL_PAIR, ...findContext(inner) };
  if (key.startsWith("stack.")) {
    const { stack } = structuredClone(findContext(key, /^\^stack/));
    const [section] = inner.split(".");
    if (["node", "downtimeCost", "platform"].includes(section)) stack[kind][name][section] = document[section];
    return [withoutNulls({ ...FRAIL_PAIR, stack, architecture: null, nodes: null })];
  }
  if (key.startsWith("nodeClasses"))
    document = { ...document, node: null, nodes: null, nodeClasses: [{ name: "a", count: 2, ...document.node }] };
  const other = document.architecture === "active-active" ? "active-passive" : "active-active";
  return [document, { ...document, architecture: other, ...(document.nodes === 1 && { nodes: 2 }) }].map(withoutNulls);
}

/** Returns the same scenario as a small request for a plan. */
export function toPlanContext({
  architecture,
  nodes,
  node,
  mttr,
  horizon,
  warmup,
  objectives,
  downtimeCost,
  slaCredit,
  ...rest
}) {
  const constraints = { architectures: [rest.needs?.services ? "active-active" : architecture], settings: false };
  return {
    ...rest,
    mtbf: "1y",
    needs: { objectives: objectives ?? { availability: "99%" }, downtimeCost, slaCredit, constraints, ...rest.needs },
  };
}

/** These repeat the input, whatever is done with it. An interval allows for an outage as long as the longest delay. */
const ECHOES = [
  "low",
  "high",
  "warnings",
  "notes",
  "assumptions",
  "defaultCounts",
  "assumed",
  "understood",
  "layout",
  "settingChanges",
  "scenario",
  "read",
];

/** Returns the figures and the verdicts of a result. */
export const describeFigures = ({ asked, ...result }) =>
  JSON.stringify(result, (key, value) => (ECHOES.includes(key) ? undefined : value));

const SOLVER = { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 6, mttfEvents: 1 };

/** By command, a function that checks a scenario with overrides, and returns the function that answers it. */
const COMMANDS = {
  run(text, overrides) {
    const parsed = unwrapOrThrowInputError(parseScenario(text, "test", catalog, overrides));
    const request = createRunRequest({ ...parsed, scenario: withRoughPlatformTiming(parsed.scenario) }, catalog);
    return () => runJob(request, SOLVER).result;
  },
  plan(text, overrides) {
    const scenario = { text, fileName: "test", catalog, overrides };
    unwrapOrThrowInputError(parsePlanRequest(scenario));
    return () => planJob({ kind: "plan", scenario }).result;
  },
};

/** A shorter time between events would make a run take minutes. */
const isTooFrequent = (key, value) => /(life|every|mtbf|test|horizon|after)$/.test(key) && /^\d+(s|min)$/.test(value);

/**
 * Answers a scenario with the lowest and the highest of these values that it accepts for a key, given as to `--set`.
 * @returns "refused" if it accepts fewer than two, "changed", "warned", "dropped" if neither, and "misreported" if a result
 * has changed although both say that the key has no effect.
 */
export function tryInput(document, key: string, values: readonly unknown[], command = "run") {
  const prepare = (value) =>
    catchInputProblems(() =>
      COMMANDS[command](JSON.stringify(document), { [`platform.settings.${key}`]: String(value) }),
    );
  const isAccepted = (value) => !isTooFrequent(key, value) && typeof prepare(value) === "function";
  const low = values.find(isAccepted);
  const high = values.findLast(isAccepted);
  if (low === high) return "refused";
  // Words have no order, so any two may be equivalent.
  const tried = /\d/.test(String(low)) ? [low, high] : values.filter(isAccepted).slice(0, 5);
  const results = tried.map((value) => catchInputProblems(prepare(value)));
  if (results.some((result) => result.problems)) return "refused";
  const name = key.replace(/^scenario\./, "");
  const word = new RegExp(
    name
      .split(".")
      .filter((part) => part.length > 1)
      .join("|"),
    "i",
  );
  const warnings = results.map((result) => [...result.warnings, ...(result.recommendation?.warnings ?? [])]);
  if (new Set(results.map(describeFigures)).size > 1)
    return warnings.every((all) => all.some(({ text }) => text.startsWith(`--set ${key} has no effect`)))
      ? "misreported"
      : "changed";
  const isNamed = warnings
    .flat()
    .some(({ field, text }) =>
      field
        ? word.test(field) || text.startsWith(`--set ${key} `)
        : word.test(text) && /no effect|cannot be evaluated/.test(text),
    );
  return isNamed || new Set(warnings.map((all) => JSON.stringify(all))).size > 1 ? "warned" : "dropped";
}

/** Returns a platform's usual design, with every kind of fault that a long run has. */
export const createPlatformContext = (name: string) => ({
  ...withoutNulls({ ...FRAIL_PAIR, architecture: null, nodes: null }),
  platform: { name },
  node: { failures: { hardware: { mtbf: "30d" }, application: { mtbf: "30d" } } },
  horizon: "1y",
});
