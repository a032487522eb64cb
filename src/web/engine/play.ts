import { loadCatalogue } from "../../api/catalogue.js";
import { problemsIn } from "../../api/inputProblems.js";
import { questionIn } from "../../api/question.js";
import { ARCHITECTURES } from "../../architectures/registry.js";
import { said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { platformNamed } from "../../platforms/registry.js";
import { drillSchema, type ExperimentResult } from "../../results/drill.js";
import { inJson } from "../../results/json.js";
import { readScenario } from "../../scenario/readScenario.js";
import { rewritten } from "../../scenario/rewritten.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Written } from "../../scenario/schema.js";
import { scenarioOfService } from "../../scenario/stack/stackAsked.js";
import { designOf, type Question } from "../../study/answer.js";
import { playExperiment } from "../../study/drill/experiment.js";
import type { Fault, Setting } from "../link.js";
import { type Cast, castOf } from "./cast.js";
import { type Control, controlsOf, timeoutOf } from "./controls.js";
import { type Draft, draftOf, read, requireSound } from "./draft.js";

/** One simulated experiment, with everything that the diagram, the timeline and the controls show. */
export interface Play extends Cast {
  readonly setting: Setting;
  readonly title: string | undefined;
  /** The names of a stack's clusters. */
  readonly services: readonly string[];
  /** The scenario with which `hasim drill` gives the same result. `json` is that command's `--json` output. */
  readonly drill: string;
  readonly json: string;
  readonly result: ExperimentResult;
  /** The injected faults, each with the second at which it first occurs. */
  readonly faults: readonly { readonly at: number; readonly fault: Fault }[];
  /**
   * Whether the nodes decide among themselves, so that a partition can be simulated. `isSplitBrainGuarded` is true if
   * both majority quorum and fencing are on.
   */
  readonly divisible: boolean;
  readonly guarded: boolean;
  readonly timeout: number;
  readonly outcome: Outcome;
  readonly controls: readonly Control[];
  readonly notes: readonly string[];
}

const FIRST_FAILURE: Fault = { at: "2s", kind: "shutdown", target: "primary", for: "10min" };

/**
 * Runs the experiment of a setup once. Returns null if the scenario has needs but no design.
 * @throws InputError
 */
export function play(setting: Setting): Play | null {
  const asked = read(setting.scenario);
  if (asked.isForPlan) return null;
  const whole = draftOf(setting.scenario);
  if (asked.scenario.drill?.alone) {
    const note = "The file drills a platform alone; here its settings run a cluster that loses a server.";
    return { ...play({ scenario: rewritten(onCluster(whole), setting.scenario) })!, notes: [note] };
  }
  requireSound(asked);
  const clusters = clustersOf(asked.scenario, whole);
  const { service, cluster } =
    clusters.find((one) => one.service === setting.service) ??
    clusters.find((one) => one.cluster.nodes > 1) ??
    clusters[0];
  const divisible = takesQuorum(cluster.architecture);
  // Partitions injected into a previous design are dropped if this one cannot have them. Those in the scenario itself
  // stay.
  const struck = setting.faults?.filter(({ kind }) => divisible || cluster.experiment || kind !== "partition");
  const { drill, faults, scenario, design } = drilled(cluster, { ...setting, faults: struck });
  const result = playExperiment(scenario, design, scenario.experiment!);
  const cast = castOf({ scenario, design }, result, cluster);
  return {
    ...cast,
    setting: { ...setting, service },
    title: whole.title,
    services: clusters.flatMap((one) => one.service ?? []),
    drill,
    json: inJson(drillSchema)(result),
    result,
    faults: faults.map((fault, i) => ({ at: result.experiment.faults[i].at, fault })),
    divisible,
    guarded: cluster.quorum?.policy === "majority" && cast.fencing,
    timeout: timeoutOf(scenario),
    outcome: outcomeOf(result),
    controls: clusters[0] === STAND_IN ? [] : controlsOf(scenario, cluster, whole),
    notes: said(
      clusters[0] === STAND_IN && "No service of this stack is a cluster; one server stands for them on the stage.",
      (result.warnings ?? []).map(({ text }) => `Warning: ${text}.`),
    ),
  };
}

/** Converts a platform drill into a scenario with the first architecture that the platform can run. */
function onCluster({ title, seed, drill }: Draft): Draft {
  const [trait = "sharesLoad"] = platformNamed(drill.platform).runs;
  const architecture = ARCHITECTURES.find((design) => design[trait])!.name;
  return { title, seed, architecture, platform: { name: drill.platform, settings: drill.settings } };
}

const STAND_IN = { cluster: { architecture: ARCHITECTURES.find(({ strategy }) => strategy === "none")!.name } };

/** Lists the clusters that can be displayed: the scenario's own, or each of a stack's as if it stood alone. */
function clustersOf({ stack }: Scenario, whole: Draft): { service?: string; cluster: Draft }[] {
  if (!stack) return [{ cluster: whole }];
  const clusters = stack.members.flatMap(({ name, own }) => {
    if (own?.kind !== "cluster") return [];
    const written = { ...whole.stack.services[name], nodes: own.scenario.spec.nodes };
    return [{ service: name, cluster: scenarioOfService(whole as Written, name, written) }];
  });
  return clusters.length > 0 ? clusters : [STAND_IN];
}

/** Checks whether an architecture accepts a quorum section, by trying to resolve it with one. */
function takesQuorum(architecture: string): boolean {
  const asked = readScenario(JSON.stringify({ architecture, quorum: {} }), "", loadCatalogue());
  return "scenario" in asked && !("complaints" in designOf(asked.scenario));
}

/** Builds a single-trial experiment without thresholds for a cluster. Faults that have no target in it are dropped. */
function drilled(cluster: Draft, setting: Setting): Question & { drill: string; faults: readonly Fault[] } {
  // The environment counts only in the long-run metrics. In the playback, only injected faults occur.
  const { expect, drill: _, objectives, environment, experiment = {}, ...design } = cluster;
  const { trials, thresholds, steadyState, lasts, faults: own, ...how } = experiment;
  const faults: readonly Fault[] = setting.faults?.length ? setting.faults : (own ?? [FIRST_FAILURE]);
  const drill = rewritten(
    {
      ...design,
      ...(design.platform && objectives?.rtoAt && { objectives: { rtoAt: objectives.rtoAt } }),
      experiment: { ...how, ...(faults === own && { lasts }), faults },
    },
    setting.scenario,
  );
  try {
    return { ...questionIn(read(drill, "drill.yaml")), drill, faults };
  } catch (error) {
    const unfit = problemsIn(error).map(({ path }) => /^experiment\.faults\[(\d+)\]\.(target|kind)/.exec(path)?.[1]);
    if (faults !== setting.faults || unfit.includes(undefined)) throw error;
    const left = faults.filter((_, i) => !unfit.includes(String(i)));
    return drilled(cluster, { ...setting, faults: left });
  }
}

/** What the last injected fault led to. */
interface Outcome {
  readonly kind: "split brain" | "failover" | "no failover";
  readonly text: string;
}

function outcomeOf({ faults, timeline, lanes, requests }: ExperimentResult): Outcome {
  const { at = 0, target = "", detectedAfter = null, recoveredAfter = 0 } = faults.at(-1) ?? {};
  const split = lanes.flatMap(({ spans }) => spans).find(({ state, to }) => state === "two at once" && to > at);
  if (split)
    return {
      kind: "split brain",
      text: `Split brain: two nodes write at once for ${formatDuration(split.to - split.from)}.`,
    };
  const struck = target.split(", ");
  const since = timeline.filter((one) => one.at >= at);
  const heir = since.find(({ what, subject }) => what === "restored" && !struck.includes(subject));
  if (heir)
    return { kind: "failover", text: `Failover: ${heir.subject} serves after ${formatDuration(heir.at - at)}.` };
  const without = (text: string): Outcome => ({ kind: "no failover", text });
  if (target === "") return without("The fault finds nothing to strike.");
  if (recoveredAfter === null) return without("The service does not come back.");
  if (recoveredAfter === 0) {
    const felt = requests.findLast(({ to, offered, failed, queued }) => to > at && failed + queued > 1e-9 * offered);
    return without(
      felt
        ? `Requests fail or wait until ${formatDuration(felt.to - at)} later.`
        : "The service goes on, and no request fails.",
    );
  }
  const after = formatDuration(recoveredAfter);
  if (detectedAfter === null) return without(`No failover: it is over after ${after}, before the cluster notices.`);
  return without(`Noticed after ${formatDuration(detectedAfter)}, recovered after ${after}.`);
}
