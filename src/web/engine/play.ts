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

/** A setting, played: all that stage, time line and controls show. */
export interface Play extends Cast {
  readonly setting: Setting;
  readonly title: string | undefined;
  /** The clusters of a stack. */
  readonly services: readonly string[];
  /** The scenario that `hasim drill` tells the same of, and what it prints with --json. */
  readonly drill: string;
  readonly json: string;
  readonly result: ExperimentResult;
  /** Its faults, and the second at which each strikes first. */
  readonly faults: readonly { readonly at: number; readonly fault: Fault }[];
  /** Have its nodes a say among themselves, so that a link between them can be cut? And is all done against two writers? */
  readonly divisible: boolean;
  readonly guarded: boolean;
  readonly timeout: number;
  readonly outcome: Outcome;
  readonly controls: readonly Control[];
  readonly notes: readonly string[];
}

const FIRST_FAILURE: Fault = { at: "2s", kind: "shutdown", target: "primary", for: "10min" };

/** Plays a setting once; null where it names needs and no design. @throws InputProblems */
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
  // Cuts that were struck in another design do not come along; those that the scenario names itself stay.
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

/** The platform of a drill, under the first design that it runs. */
function onCluster({ title, seed, drill }: Draft): Draft {
  const [trait = "sharesLoad"] = platformNamed(drill.platform).runs;
  const architecture = ARCHITECTURES.find((design) => design[trait])!.name;
  return { title, seed, architecture, platform: { name: drill.platform, settings: drill.settings } };
}

const STAND_IN = { cluster: { architecture: ARCHITECTURES.find(({ strategy }) => strategy === "none")!.name } };

/** What can be put on the stage: the cluster of a scenario, or each one of a stack as if it stood alone. */
function clustersOf({ stack }: Scenario, whole: Draft): { service?: string; cluster: Draft }[] {
  if (!stack) return [{ cluster: whole }];
  const clusters = stack.members.flatMap(({ name, own }) => {
    if (own?.kind !== "cluster") return [];
    const written = { ...whole.stack.services[name], nodes: own.scenario.spec.nodes };
    return [{ service: name, cluster: scenarioOfService(whole as Written, name, written) }];
  });
  return clusters.length > 0 ? clusters : [STAND_IN];
}

/** Asked of the design, as only it knows. */
function takesQuorum(architecture: string): boolean {
  const asked = readScenario(JSON.stringify({ architecture, quorum: {} }), "", loadCatalogue());
  return "scenario" in asked && !("complaints" in designOf(asked.scenario));
}

/** A cluster with its experiment, to be played once and not judged. Faults are left out that find nothing to strike in it. */
function drilled(cluster: Draft, setting: Setting): Question & { drill: string; faults: readonly Fault[] } {
  // The environment counts over the years; on the stage only the faults that are injected happen.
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

/** What comes of the last fault. */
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
