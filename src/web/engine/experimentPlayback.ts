import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { ARCHITECTURES } from "../../architectures/registry.js";
import { TIMELINE_STATE_LABELS } from "../../cluster/trace/timelineStates.js";
import { formatTraceSubject } from "../../cluster/trace/traceEvent.js";
import { catchInputProblems, extractInputProblems } from "../../input/diagnostics/inputError.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import {
  resolveClusterOrStackOrThrow,
  resolveDesignOrThrow,
  resolveStackDesignsOrThrow,
  withStatedScope,
} from "../../jobs/requests/resolveScenarioDesigns.js";
import { getPlatform } from "../../platforms/registry.js";
import { formatEventKind } from "../../report/drill/drillLabels.js";
import { summarizeOutcome } from "../../report/shortAnswer/summarizeOutcome.js";
import { type ChaosExperimentResult, type DrillTimelineEvent, drillResultSchema } from "../../results/drillResult.js";
import { formatJson, toPublicJson } from "../../results/json.js";
import { USUAL_SAFEGUARDS_CODE } from "../../results/safeguardWarningCodes.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { RawScenario } from "../../scenario/schema.js";
import { serializeScenario } from "../../scenario/serializeScenario.js";
import { extractServiceScenario } from "../../scenario/stack/stackSpec.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { simulateChaosExperiment } from "../../study/drill/simulateExperiment.js";
import { wordForPage } from "../forms/wordForPage.js";
import type { PlaybackScenarioAndFaults, ScheduledFault } from "../shareLink.js";
import { type ApplicationDiagram, buildApplicationDiagram } from "./application/applicationDiagram.js";
import type { DirectOutage } from "./application/directOutages.js";
import type { DownVerdict } from "./application/permanentOutages.js";
import {
  buildDesignControls,
  buildTargetControls,
  type DesignSettingControl,
  getDetectionTimeout,
} from "./designControls.js";
import { buildClusterDiagram, type ClusterDiagram } from "./diagramModel.js";
import { parseScenarioOrThrow, parseScenarioUnvalidated, type UnvalidatedScenarioObject } from "./parseScenarioText.js";
import { classifyPlayedOutcome, type PlayedOutcome } from "./playedOutcome.js";
import { showRecoveryPlace } from "./recoveryPlace.js";
import { describeSiteLoss, hasSecondPlace } from "./siteLossFault.js";

/** One simulated experiment, with everything that the diagram, the timeline and the controls show. */
export interface ExperimentPlayback extends ClusterDiagram {
  readonly setting: PlaybackScenarioAndFaults;
  readonly title: string | undefined;
  /** The scope that decides the long-run results. */
  readonly scope: DowntimeScope;
  /** The diagram of the whole stack, if the scenario is one. */
  readonly application: ApplicationDiagram | undefined;
  /** Why the cluster on display never works, if it does not. */
  readonly whyDown: DownVerdict | undefined;
  /** False for a stack without a cluster, whose playback is that of a placeholder. */
  readonly hasCluster: boolean;
  /** The names of a stack's clusters. */
  readonly services: readonly string[];
  /** The scenario with which `hasim drill` gives the same result. `json` is that command's `--json` output. */
  readonly drill: string;
  readonly json: string;
  readonly result: ChaosExperimentResult;
  /** The result's timeline and the names of its states, as users see them. */
  readonly events: readonly DisplayedEvent[];
  readonly stateLabels: typeof TIMELINE_STATE_LABELS;
  /** The injected faults, each with the second at which it first occurs. */
  readonly faults: readonly { readonly at: number; readonly fault: ScheduledFault }[];
  /** The fault that takes its site, if that is worth playing. */
  readonly siteLoss: ScheduledFault | undefined;
  /**
   * Whether the nodes decide among themselves, so that a partition can be simulated. `isSplitBrainGuarded` is true if
   * both majority quorum and fencing are on.
   */
  readonly canPartition: boolean;
  readonly isSplitBrainGuarded: boolean;
  readonly timeout: number;
  readonly outcome: PlayedOutcome;
  readonly controls: readonly DesignSettingControl[];
  readonly notes: readonly string[];
}

/** An event of the log. `detail` completes the sentence that `subject` begins, and `label` names its kind. */
export interface DisplayedEvent extends DrillTimelineEvent {
  readonly label: string;
}

const DEFAULT_FAULT: ScheduledFault = { at: "2s", kind: "shutdown", target: "primary", for: "10min" };

/**
 * Runs the experiment of a setup once. Returns null if the scenario has needs but no design.
 * @param lasts the seconds after which it ends once the service has recovered. Default: until all faults have ended.
 * @throws InputError
 */
export function simulateExperimentPlayback(
  setting: PlaybackScenarioAndFaults,
  lasts?: number,
): ExperimentPlayback | null {
  const parsed = parseScenarioOrThrow(setting.scenario);
  if (parsed.isForPlan) return null;
  const root = parseScenarioUnvalidated(setting.scenario);
  if (parsed.scenario.drill?.alone) {
    const note =
      "The file describes a platform drill. This page applies its settings to a cluster in which one host fails.";
    return {
      ...simulateExperimentPlayback({ scenario: serializeScenario(toClusterScenario(root), setting.scenario) })!,
      notes: [note],
    };
  }
  resolveClusterOrStackOrThrow(parsed);
  const clusters = listClusters(parsed.scenario, root);
  const findCluster = (name: string | undefined) => clusters.find((entry) => entry.service === name);
  const stack = resolveStackDesignsOrThrow(parsed);
  const application = stack
    ? buildApplicationDiagram(stack, setting.outage, (name, fault) =>
        measureOutage(findCluster(name)!.cluster, { ...setting, faults: [fault] }),
      )
    : undefined;
  const hits = application?.outage?.clusterFaults ?? [];
  const { service, cluster } =
    findCluster(setting.service) ??
    findCluster(hits[0]?.service) ??
    clusters.find((entry) => entry.cluster.nodes > 1) ??
    clusters[0];
  const canPartition = supportsQuorum(cluster.architecture);
  // Partitions injected into a previous design are dropped if this one cannot have them. Those in the scenario itself
  // stay.
  const injected =
    setting.faults?.filter(
      ({ kind }) => canPartition || cluster.experiment || cluster.platform || kind !== "partition",
    ) ?? hits.flatMap((hit) => (hit.service === service ? hit.fault : [])).slice(0, 1);
  const { drill, faults, scenario, design, result } = runExperiment(cluster, { ...setting, faults: injected }, lasts);
  const { neverWorks } = scenario.spec;
  const diagram = buildClusterDiagram({ scenario, design }, result, cluster);
  // A stack's own diagram fails its sites, and single requests take too long to simulate for days.
  const canLoseSite = !stack && !result.overload && hasSecondPlace(parsed.scenario);
  const play: ExperimentPlayback = {
    ...diagram,
    setting: { ...setting, service },
    title: root.title,
    scope: parsed.scenario.environment.scope,
    application,
    whyDown: neverWorks ? { verdict: "This service does not work.", reasons: [`${neverWorks}.`] } : undefined,
    hasCluster: clusters[0] !== PLACEHOLDER_CLUSTER,
    services: clusters.flatMap((entry) => entry.service ?? []),
    drill,
    json: formatJson({
      answer: summarizeOutcome({ kind: "drill", result, areTargetsMet: result.passed }),
      ...toPublicJson(drillResultSchema, result),
    }),
    result,
    events: result.timeline.map((event) => ({
      ...event,
      label: formatEventKind(event.what),
      subject: formatTraceSubject(event.subject),
    })),
    stateLabels: TIMELINE_STATE_LABELS,
    faults: faults.map((fault, i) => ({ at: result.experiment.faults[i].at, fault })),
    siteLoss: canLoseSite ? describeSiteLoss(parsed.scenario, cluster) : undefined,
    canPartition,
    isSplitBrainGuarded: cluster.quorum?.policy === "majority" && diagram.fencing === "on",
    timeout: getDetectionTimeout(scenario),
    outcome: classifyPlayedOutcome(result),
    controls:
      clusters[0] === PLACEHOLDER_CLUSTER ? buildTargetControls(root) : buildDesignControls(scenario, cluster, root),
    notes: (result.warnings ?? [])
      .filter(({ code }) => code !== USUAL_SAFEGUARDS_CODE)
      .map((warning) => `Warning: ${wordForPage(warning, [])}.`),
  };
  return showRecoveryPlace(play, scenario);
}

/**
 * Returns the controls of a scenario's cluster, or of that of a service, without playing it.
 * @throws InputError
 */
export function listDesignControls(text: string, service: string | undefined): DesignSettingControl[] {
  const root = parseScenarioUnvalidated(text);
  const clusters = listClusters(parseScenarioOrThrow(text).scenario, root);
  if (clusters[0] === PLACEHOLDER_CLUSTER) return buildTargetControls(root);
  const { cluster } = clusters.find((entry) => entry.service === service) ?? clusters[0];
  return buildDesignControls(buildExperiment(cluster, { scenario: text }).scenario, cluster, root);
}

/** How long a playback shows a service running after a recovery that would have ended it. */
const SECONDS_AFTER_RECOVERY = 10;

function runExperiment(
  cluster: UnvalidatedScenarioObject,
  setting: PlaybackScenarioAndFaults,
  lasts: number | undefined,
): ReturnType<typeof buildExperiment> & { result: ChaosExperimentResult } {
  const built = buildExperiment(cluster, setting, lasts);
  const result = simulateChaosExperiment(built.scenario, built.design, built.scenario.experiment!);
  const backAt = Math.max(...result.faults.map(({ at, recoveredAfter }) => (recoveredAfter ? at + recoveredAfter : 0)));
  const isCutShort = lasts === undefined && setting.faults?.length && backAt > result.experiment.lasts - 1;
  return isCutShort
    ? runExperiment(cluster, setting, Math.ceil(backAt + SECONDS_AFTER_RECOVERY))
    : { ...built, result };
}

/** Converts a platform drill into a scenario with the first architecture that the platform can run. */
function toClusterScenario({ title, seed, drill }: UnvalidatedScenarioObject): UnvalidatedScenarioObject {
  const [trait = "sharesLoad"] = getPlatform(drill.platform).runs;
  const architecture = ARCHITECTURES.find((design) => design[trait])!.name;
  return { title, seed, architecture, platform: { name: drill.platform, settings: drill.settings } };
}

/** Stands in for the cluster of a stack that has none. The page does not show it. */
const PLACEHOLDER_CLUSTER = {
  cluster: { architecture: ARCHITECTURES.find(({ strategy }) => strategy === "none")!.name },
};

/** Lists the clusters that can be displayed: the scenario's own, or each of a stack's as if it stood alone. */
function listClusters(
  { stack }: Scenario,
  root: UnvalidatedScenarioObject,
): { service?: string; cluster: UnvalidatedScenarioObject }[] {
  if (!stack) return [{ cluster: root }];
  const clusters = stack.members.flatMap(({ name, own }) => {
    if (own?.kind !== "cluster") return [];
    const raw = { ...root.stack.services[name], nodes: own.scenario.spec.nodes };
    return [{ service: name, cluster: extractServiceScenario(root as RawScenario, name, raw) }];
  });
  return clusters.length > 0 ? clusters : [PLACEHOLDER_CLUSTER];
}

/** Checks whether an architecture accepts a quorum section, by trying to resolve it with one. */
function supportsQuorum(architecture: string): boolean {
  const parsed = parseScenario(JSON.stringify({ architecture, quorum: {} }), "", loadPresetCatalog());
  return "scenario" in parsed && !("problems" in catchInputProblems(() => resolveDesignOrThrow(parsed)));
}

/** Builds a single-trial experiment without thresholds for a cluster. Faults that have no target in it are dropped. */
export function buildExperiment(
  cluster: UnvalidatedScenarioObject,
  setting: PlaybackScenarioAndFaults,
  seconds?: number,
): ScenarioWithDesign & { drill: string; faults: readonly ScheduledFault[] } {
  // The environment counts only in the long-run metrics. In the playback, only injected faults occur.
  const { expect, drill: _, objectives, environment, scope, experiment = {}, ...design } = cluster;
  const { trials, thresholds, steadyState, lasts, faults: own, ...settings } = experiment;
  const faults: readonly ScheduledFault[] = setting.faults?.length ? setting.faults : (own ?? [DEFAULT_FAULT]);
  const drill = serializeScenario(
    {
      ...design,
      ...(design.platform && objectives?.rtoAt && { objectives: { rtoAt: objectives.rtoAt } }),
      experiment: {
        ...settings,
        ...(faults === own && { lasts }),
        ...(seconds && { lasts: `${formatForInput(seconds)}s` }),
        faults,
      },
    },
    setting.scenario,
  );
  try {
    return { ...resolveDesignOrThrow(withStatedScope(parseScenarioOrThrow(drill, "drill.yaml"))), drill, faults };
  } catch (error) {
    const invalid = extractInputProblems(error).map(
      ({ path }) => /^experiment\.faults\[(\d+)\]\.(target|kind)/.exec(path)?.[1],
    );
    if (faults !== setting.faults || invalid.includes(undefined)) throw error;
    const valid = faults.filter((_, i) => !invalid.includes(String(i)));
    return buildExperiment(cluster, { ...setting, faults: valid }, seconds);
  }
}

/** Runs the experiment of a setup with one fault, and returns how long that takes a cluster down. */
function measureOutage(cluster: UnvalidatedScenarioObject, setting: PlaybackScenarioAndFaults): DirectOutage {
  const { scenario, design } = buildExperiment(cluster, setting);
  const { faults, availability, experiment } = simulateChaosExperiment(scenario, design, scenario.experiment!);
  const [{ at, recoveredAfter }] = faults;
  const seconds = Math.round(1000 * (1 - availability.mean!) * experiment.lasts) / 1000;
  const isStillDown = recoveredAfter === null && at + seconds > experiment.lasts - 1;
  return {
    seconds: isStillDown ? Number.POSITIVE_INFINITY : seconds,
    impairedSeconds: recoveredAfter ?? Number.POSITIVE_INFINITY,
  };
}
