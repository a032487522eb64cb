import type { Argv } from "yargs";
import { InputProblems, inputProblem } from "../../api/inputProblems.js";
import { printableAnswer } from "../../input/diagnostics/printable.js";
import { quote } from "../../input/diagnostics/problem.js";
import { PLATFORMS, type Platform, platformNamed } from "../../platforms/registry.js";
import { briefExperiment, experimentText } from "../../report/drill/clusterText.js";
import { evidenceOf, historyOf, junitXml } from "../../report/drill/evidence.js";
import { briefDrill, drillText } from "../../report/drill/platformText.js";
import { trendText } from "../../report/drill/trendText.js";
import type { Style } from "../../report/format/layout.js";
import { type DrillResult, drillSchema, type ExperimentResult } from "../../results/drill.js";
import { inJson } from "../../results/json.js";
import type { Overrides } from "../../scenario/overrides.js";
import type { Scenario } from "../../scenario/scenario.js";
import { NOT_ONE_CLUSTER } from "../../scenario/stack/stackChecks.js";
import { playDrill } from "../../study/drill/drill.js";
import { playExperiment } from "../../study/drill/experiment.js";
import { camelCase, type Flags, settingOverrides, text, textsOf, yesNo } from "../flags/given.js";
import { textStyle, withChartFlags, withDetailsFlag } from "../flags/outputFlags.js";
import { inYaml, overridesOf, withScenarioFlags } from "../flags/scenarioFlags.js";
import { withShardFlags } from "../flags/shardFlags.js";
import { conclude, told } from "../outputs/conclude.js";
import { fileToWrite } from "../outputs/fileToWrite.js";
import { writeWhole } from "../outputs/write.js";
import { picturesAsked, writePictures } from "../pictures.js";
import { drillOnItsPlatform, hasExperiment, questionOf, scenarioRead } from "../question.js";
import { circumstancesOf, keepInHistory, requireHistory } from "../records.js";
import { Exit } from "../terminal/exit.js";
import { endProgress, progressLine } from "../terminal/progress.js";

export const command = "drill [scenario]";
export const about = "platform";
export const isLong = true;
export const describe =
  "a chaos experiment on a cluster, or one fault on a platform: detected when, recovered when, at what price";

const platforms = Object.keys(PLATFORMS).join(", ");
const protocols = (Object.keys(PLATFORMS) as Platform[]).map(platformNamed);
const faults = [...new Set(protocols.flatMap(({ faults: own, passing = [] }) => [...own, ...passing]))].join(", ");
const FAULTS_OF_MEMBERS = "repeatable for members: kill:sentinel-3@10s, kill:member-2@0s+90s";

export const builder = (yargs: Argv): Argv =>
  withChartFlags(withDetailsFlag(withShardFlags(withScenarioFlags(yargs))), ["timeline"])
    .positional("scenario", { type: "string", describe: "scenario file with experiment: or drill:; flags win over it" })
    .option("platform", text("Drill:", platforms))
    .option("fault", text("Drill:", `${faults}; which of them, the platform says; ${FAULTS_OF_MEMBERS}`))
    .option("for", text("Drill:", "how long a partition, freeze, linkDown, dcsCut or fault of the disk lasts: 12s"))
    .option("set", text("Drill:", "a setting of the platform, repeatable: heartbeat=200ms"))
    .option("trials", text("Drill:", "how often the fault is played: 1000"))
    .option("threshold", text("Drill:", "what must hold, repeatable: 'ttr p99 < 5s'"))
    .option("json", yesNo("Output:", "print the result as JSON"))
    .option("junit", text("Output:", "write the thresholds as test cases to this .xml file"))
    .option("evidence", text("Output:", "write a record for auditors to this .json file"))
    .option("history", text("Output:", "keep a line of this drill in this file, and show the trend"))
    .example("$0 drill scenarios/drills/node-shutdown.yaml --trials 1000", "an experiment, played a thousand times")
    .example("$0 drill --platform etcd --fault kill --threshold 'ttr p95 < 3s'", "the leader of etcd is killed")
    .example("$0 drill --platform sentinel --fault partition --set downAfter=5s", "a setting changed")
    .example(
      "$0 drill --platform sentinel --fault kill --fault kill:sentinel-2@0s+90s",
      "a sentinel is killed with the master, and back after 90 s",
    );

/** Runs a drill. The exit code is 1 if a threshold fails. */
export async function handler(flags: Flags): Promise<number> {
  const history = fileToWrite(flags, "history");
  if (history !== undefined) requireHistory(history);
  const junit = fileToWrite(flags, "junit", [".xml"]);
  const pictures = await picturesAsked(flags);
  const evidence = fileToWrite(flags, "evidence", [".json"]);
  const file = flags.scenario as string | undefined;
  const onCluster = file !== undefined && hasExperiment(file);
  const overrides = onCluster
    ? { ...overridesOf(flags), ...playOverrides(flags, "experiment") }
    : { ...impliedBy(file, flags), ...platformOverrides(flags) };
  const result = onCluster ? playedOnCluster(file, overrides) : playedOnPlatform(file, overrides);
  const circumstances = circumstancesOf(file, overrides);
  endProgress();
  let trend = "";
  await conclude(
    [
      junit && (() => writeWhole(junit, junitXml(result))),
      evidence && (() => writeWhole(evidence, `${JSON.stringify(evidenceOf(result, circumstances), null, 2)}\n`)),
      history !== undefined &&
        (() => {
          const kept = keepInHistory(history, historyOf(result, circumstances));
          trend = trendText(printableAnswer(kept), textStyle());
        }),
      () => writePictures(pictures, "drill", result, { scenarios: [file] }),
    ],
    () => `${told(flags, result, inJson(drillSchema), flags.details ? detailsOf : briefOf)}${flags.json ? "" : trend}`,
  );
  return result.passed ? Exit.DONE : Exit.MISSED;
}

type Played = ExperimentResult | DrillResult;

const briefOf = (result: Played, style: Style): string =>
  "lanes" in result ? briefExperiment(result, style) : briefDrill(result, style);
const detailsOf = (result: Played, style: Style): string =>
  "lanes" in result ? experimentText(result, style) : drillText(result, style);

function playedOnCluster(file: string, overrides: Overrides): ExperimentResult {
  const { scenario, design } = questionOf(file, overrides);
  return playExperiment(scenario, design, scenario.experiment!, undefined, progressLine("playings"));
}

/** Injects a fault into a platform. */
function playedOnPlatform(file: string | undefined, overrides: Overrides): DrillResult {
  const scenario = scenarioOf(file, overrides);
  if (!scenario.drill)
    throw inputProblem(
      file ?? "drill",
      "has no drill: block, and no platform that fails over",
      "drill: {platform: etcd, fault: kill}",
    );
  try {
    return playDrill(scenario, scenario.drill, undefined, progressLine("trials"));
  } catch (error) {
    if (error instanceof RangeError) throw inputProblem(file ?? "--set", error.message);
    throw error;
  }
}

function scenarioOf(file: string | undefined, overrides: Overrides): Scenario {
  const platform = overrides["drill.platform"];
  const fault = overrides["drill.fault"] ?? overrides["drill.faults"];
  if (file === undefined && platform === undefined)
    throw inputProblem("--platform", `say what to strike: a scenario file or one of ${platforms}`, "--platform etcd");
  if (file === undefined && fault === undefined)
    throw inputProblem("--fault", `say what befalls it: one of ${faults}`, "--fault kill");
  const read = scenarioRead(file, `${platform}, ${overrides["drill.fault"] ?? "several faults"}`, overrides);
  if (read.scenario.stack) throw new InputProblems([read.problemAt(NOT_ONE_CLUSTER)]);
  return read.scenario;
}

/**
 * Returns the default drill for a scenario's own platform: a host loss, or a partition if `--for` is given.
 * `--platform` and `--fault` take precedence.
 */
function impliedBy(file: string | undefined, flags: Flags): Overrides {
  const own = file === undefined || flags.platform !== undefined ? {} : drillOnItsPlatform(file);
  if (Object.keys(own).length === 0 || flags.fault !== undefined) return own;
  return { ...own, "drill.fault": flags.for === undefined ? "hostLoss" : "partition" };
}

/** The scenario field that each flag of a platform drill sets. */
const FIELDS: Readonly<Record<string, string>> = {
  platform: "drill.platform",
  for: "drill.for",
  rto: "objectives.rto",
  "rto-at": "objectives.rtoAt",
  seed: "seed",
};

function platformOverrides(flags: Flags): Overrides {
  const overrides: Record<string, string> = {};
  for (const [flag, field] of Object.entries(FIELDS)) {
    const given = textsOf(flags[flag]).at(-1);
    if (given !== undefined) overrides[field] = inYaml(field, given);
  }
  Object.assign(overrides, faultOverrides(textsOf(flags.fault)));
  return { ...overrides, ...settingOverrides(flags.set, "drill.settings"), ...playOverrides(flags, "drill") };
}

/**
 * Converts `--fault` values to overrides. Later faults can target members: `kill:sentinel-3@10s+90s` starts at 10 s and
 * lasts 90 s.
 */
function faultOverrides(given: readonly string[]): Record<string, string> {
  const [only, ...more] = given;
  if (only === undefined) return {};
  // Fault names use dashes on the command line: dcs-cut.
  if (more.length === 0 && !/[:@+]/.test(only)) return { "drill.fault": camelCase(only) };
  return { "drill.faults": JSON.stringify(given.map(faultIn)) };
}

function faultIn(text: string): Record<string, string> {
  const parts = /^([\w-]+)(?::([\w-]+))?(?:@([^+@]+))?(?:\+([^+@]+))?$/.exec(text);
  if (!parts)
    throw inputProblem(
      "--fault",
      `${quote(text)} is not a fault: kind, then :member, @when and +how long`,
      "kill:sentinel-3@10s+90s",
    );
  const [, kind, target, at, lasts] = parts;
  return {
    kind: camelCase(kind!),
    ...(target !== undefined && { target }),
    ...(at !== undefined && { at }),
    ...(lasts !== undefined && { for: lasts }),
  };
}

/** Converts `--trials` and `--threshold` to overrides, for a platform drill or a cluster experiment. */
function playOverrides(flags: Flags, block: "drill" | "experiment"): Overrides {
  const trials = textsOf(flags.trials).at(-1);
  const thresholds = textsOf(flags.threshold);
  return {
    ...(trials !== undefined && { [`${block}.trials`]: trials }),
    ...(thresholds.length > 0 && { [`${block}.thresholds`]: JSON.stringify(thresholds) }),
  };
}
