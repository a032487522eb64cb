import { NEVER } from "../cluster/faultInjection/strike.js";
import type { ByPlatform, ClusterSpec, FailureModeSpec, IncidentClass, Met } from "../cluster/spec.js";
import { said } from "../input/format/said.js";
import { formatDuration } from "../input/units/duration.js";
import { mixture } from "../kernel/distributions/composite/mixture.js";
import { inTurn } from "../kernel/distributions/composite/sum.js";
import { immediate } from "../kernel/distributions/immediate.js";
import type { Law } from "../kernel/distributions/law.js";
import { BoundedCache, getOrCompute } from "../kernel/remembered.js";
import type { FaultKind, Protocol } from "../platforms/protocol.js";
import { platformNamed } from "../platforms/registry.js";
import { isOfDisk } from "../platforms/shared/incident/disk.js";
import type { PlatformInForce, RtoAt, Scenario } from "../scenario/scenario.js";
import { type Distilled, distil, type Unseen } from "../solvers/simulation/drill/distil.js";
import { buildModels, listNetworkFaults } from "./cutTiming.js";
import { decideNetworkFaults, findNodeQuorum } from "./platformNetwork.js";
import { withStalls } from "./stalls.js";

/** A failure mode as the platform changes it, with a note that explains the change. */
interface Replaced {
  readonly mode: FailureModeSpec;
  /** The fields of the mode that the platform now determines. */
  readonly fields: readonly ("detection" | "repair" | "crew" | "recovery")[];
  readonly note: string;
}

/** Merges the failure modes that have the same note into one line. */
function gathered(all: readonly Replaced[]): string[] {
  const modes = (said: string) => all.filter(({ note }) => note === said).map(({ mode }) => mode.name);
  return [...new Set(all.map(({ note }) => note))].map((said) => `${[...new Set(modes(said))].join(", ")}: ${said}`);
}

/**
 * Applies the platform's detection and failover to a scenario's failure modes, and adds its stalls as failure modes.
 */
export const onPlatform = (scenario: Scenario): Scenario => withStalls(withItsLaws(scenario));

/**
 * Replaces each failure mode's detection and failover times with distributions distilled from the platform's protocol.
 * Whatever the platform does not model is kept and listed in the notes.
 */
function withItsLaws(scenario: Scenario): Scenario {
  const { platform, spec } = scenario;
  if (platform === undefined || platform.notes !== undefined) return scenario;
  if (spec.nodes < 2)
    return {
      ...scenario,
      platform: { ...platform, notes: [`platform ${platform.name}: has nothing to do on one node`] },
    };
  const replace = (mode: FailureModeSpec) => replaced(scenario, platform, mode);
  const all = spec.classes.flatMap(({ modes }) => modes.map(replace));
  const protocol = platformNamed(platform.name);
  const networkFaults = listNetworkFaults(spec);
  const partitionHandling =
    networkFaults.length > 0 ? decideNetworkFaults(scenario, platform, networkFaults) : undefined;
  const voting = partitionHandling ? undefined : findNodeQuorum(scenario, platform);
  const notes = said(gathered(all), (partitionHandling ?? voting)?.note, staying(protocol)).map(
    (note) => `platform ${platform.name}: ${note}`,
  );
  return {
    ...scenario,
    spec: {
      ...spec,
      evictions: protocol.evictions,
      byPlatform: byPlatform(scenario, platform),
      partitionHandling,
      platformQuorum: voting?.quorum,
      takeover: { ...spec.takeover, law: startOf(scenario, platform) },
      classes: spec.classes.map((kind) => ({ ...kind, modes: kind.modes.map((mode) => replace(mode).mode) })),
    },
    platform: { ...platform, notes },
    assumptions: [...platform.assumptions, ...stillAssumed(scenario, protocol, all)],
    general: stillHeard(scenario, all),
  };
}

/** Marks the general `detection` as unused if the platform replaces it in every failure mode. */
const stillHeard = ({ general }: Scenario, all: readonly Replaced[]): Scenario["general"] =>
  general.detection && all.every(({ fields }) => fields.includes("detection"))
    ? { ...general, detection: false }
    : general;

/**
 * Returns a failure mode with the platform's detection and failover for a fault; unchanged if the platform does not
 * model that fault.
 */
export function platformMode(scenario: Scenario, mode: FailureModeSpec, fault: FaultKind): FailureModeSpec {
  const { platform, spec, objectives } = scenario;
  if (platform === undefined || spec.nodes < 2 || !platformNamed(platform.name).faults.includes(fault)) return mode;
  const laws = distilled(platform, fault, objectives.rtoAt);
  return typeof laws === "string" ? { ...mode, detection: NEVER } : takenOver(mode, laws, spec);
}

/** Returns the failure mode with the platform's failover as its recovery. */
const takenOver = (mode: FailureModeSpec, laws: Distilled, spec: ClusterSpec): FailureModeSpec => ({
  ...mode,
  ...met(laws, spec),
  recovery: "failover",
});

/**
 * Returns the detection and failover of a fault. If the platform never recovers by itself an operator does, as after a
 * failed failover.
 */
function met({ detection, classes }: Distilled, { takeover }: ClusterSpec): Met {
  const byPerson = [{ share: 1, detection, recovery: takeover.manual }];
  return { detection, incidents: classes.length > 0 ? classes : byPerson };
}

/**
 * Builds the platform's response to any other loss of a node: a lost host or a graceful shutdown. A shutdown is known
 * at once, so the whole incident counts as failover.
 */
function byPlatform({ spec, objectives }: Scenario, platform: PlatformInForce): ByPlatform {
  const protocol = platformNamed(platform.name);
  const lost = distilled(platform, "hostLoss", objectives.rtoAt);
  const planned = { ...platform, settings: { ...platform.settings, ...protocol.plannedWork } };
  const stopped = movesOnStop(protocol) ? classesOf(planned, "stop", objectives.rtoAt) : [];
  const recovery = stopped.length > 0 ? wholeOf(stopped) : spec.takeover.law;
  const detection = immediate();
  return {
    hostLoss:
      typeof lost === "string" ? undefined : launchesNodes(protocol) ? { detection: lost.detection } : met(lost, spec),
    stop: {
      detection,
      incidents: [{ share: 1, detection, recovery }],
      moves: protocol.movesRunning ? immediate() : undefined,
    },
  };
}

/** Checks whether a platform moves the workload off a node that is shut down gracefully. */
const movesOnStop = ({ faults, inPlace = [] }: Protocol<object>): boolean =>
  faults.includes("stop") && !inPlace.includes("stop");

/** Returns the time that work waiting for a node takes to start on one. */
function startOf({ spec, objectives }: Scenario, platform: PlatformInForce): Law {
  const { startsAsAfter: fault } = platformNamed(platform.name);
  const started = fault ? classesOf(platform, fault, objectives.rtoAt) : [];
  return started.length > 0 ? recoveryOf(started) : spec.takeover.law;
}

/** Lists the classes of incident from which a platform recovers by itself. */
function classesOf(platform: PlatformInForce, fault: FaultKind, at: RtoAt): readonly IncidentClass[] {
  const laws = distilled(platform, fault, at);
  return typeof laws === "string" ? [] : laws.classes;
}

const distilledCache = new BoundedCache<Distilled | Unseen>();

function distilled(platform: PlatformInForce, fault: FaultKind, at: RtoAt): Distilled | Unseen {
  const { whole, end } = buildModels(platform, at, fault);
  const key = JSON.stringify([platform.name, platform.settings, fault, at]);
  return getOrCompute(distilledCache, key, () => distil(whole(), end));
}

function replaced(scenario: Scenario, platform: PlatformInForce, mode: FailureModeSpec): Replaced {
  const { name, faults } = platform;
  const fault = Object.hasOwn(faults, mode.name) ? faults[mode.name] : undefined;
  const protocol = platformNamed(name);
  const kept = (why: string): Replaced => ({
    mode,
    fields: [],
    note: `detection and takeover stay the scenario's, for ${why}`,
  });
  if (fault === undefined)
    return kept(`nobody says what it is to ${name} (platform.faults: {${mode.name}: ${protocol.faults[0]}})`);
  if (!protocol.faults.includes(fault)) return kept(`${name} knows no ${fault}`);
  const { rtoAt } = scenario.objectives;
  const laws = distilled(platform, fault, rtoAt);
  if (typeof laws === "string" && isOfDisk(fault)) {
    return {
      mode: takenOver(mode, { detection: mode.detection, classes: [], sampled: 0 }, scenario.spec),
      fields: ["recovery"],
      note: `${fault} is ${laws} by ${name}: a person takes over (manualRecovery), after the scenario's detection`,
    };
  }
  if (typeof laws === "string") {
    return {
      mode: { ...mode, detection: inTurn([mode.detection, scenario.spec.takeover.manual]) },
      fields: [],
      note: `${fault} is ${laws} by ${name}: recovery begins when an operator acts (manualRecovery), after the scenario's detection`,
    };
  }
  const { detection, classes, sampled } = laws;
  const how = sampled === 0 ? "exactly" : `from ${sampled} incidents played`;
  const told = (what: string) => `${what} are those after ${fault}, distilled ${how}`;
  const until = untilOf(platform, fault, rtoAt);
  const isInPlace = protocol.inPlace?.includes(fault) === true && classes.length > 0;
  if (isInPlace && scenario.spec.autoscaling && launchesNodes(protocol) && !mode.restarts) {
    return {
      mode: { ...mode, detection, needsCrew: true, recovery: "failover" },
      fields: ["detection", "repair", "crew", "recovery"],
      note: `${told("times of detection")}; a new node comes as autoscaling: says`,
    };
  }
  if (isInPlace && !mode.restarts) {
    const repair = recoveryOf(classes);
    return {
      mode: { ...mode, detection, repair, needsCrew: false, recovery: "in-place" },
      fields: ["detection", "repair", "crew", "recovery"],
      note: `${told("detection and restart in place")}, ${until}`,
    };
  }
  if (isInPlace || (mode.recovery === "in-place" && !defaulted(scenario, mode, "recovery"))) {
    const stays = isInPlace ? "begins with the restarts that the scenario says" : "stays in place";
    return {
      mode: { ...mode, detection },
      fields: ["detection"],
      note: told(`detection, not recovery (which ${stays}),`),
    };
  }
  return {
    mode: takenOver(mode, laws, scenario.spec),
    fields: ["detection", "recovery"],
    note:
      classes.length > 0
        ? `${told("detection and takeover")}, ${until}`
        : `${fault} is never recovered from by ${name} itself: a person does it (manualRecovery)`,
  };
}

/**
 * Checks whether a platform launches a new machine after any fault, as it does if it recovers a lost host "in place".
 */
const launchesNodes = ({ inPlace = [] }: Protocol<object>): boolean => inPlace.includes("hostLoss");

/**
 * Returns the recovery time over all incident classes: a restart in place does not depend on how soon the fault was
 * detected.
 */
const recoveryOf = (classes: readonly IncidentClass[]): Law => overall(classes, ({ recovery }) => recovery);

/** Returns the time from the fault to the end of the incident, over all incident classes. */
const wholeOf = (classes: readonly IncidentClass[]): Law =>
  overall(classes, ({ detection, held, recovery }) => inTurn([detection, ...(held ? [held] : []), recovery]));

function overall(classes: readonly IncidentClass[], lawOf: (one: IncidentClass) => Law): Law {
  const parts = classes.map((one) => ({ weight: one.share, law: lawOf(one) }));
  return parts.length === 1 ? parts[0]!.law : mixture({ parts });
}

/** Describes when an outage counts as over, with the mean times until the server and the clients are back. */
function untilOf(platform: PlatformInForce, fault: FaultKind, at: RtoAt): string {
  const [server, clients] = (["server", "clients"] as const).map((end) => meanOf(distilled(platform, fault, end)));
  if (server === undefined || clients === undefined) return "until a person has done it";
  const means = `it serves again after ${formatDuration(server)}, its clients are back after ${formatDuration(clients)}, on average`;
  return at === "clients" ? `until the clients are back (${means})` : `until it serves again, as rtoAt says (${means})`;
}

/** Returns the mean time from the fault to the end of an incident, in seconds. */
function meanOf(laws: Distilled | Unseen): number | undefined {
  if (typeof laws === "string" || laws.classes.length === 0) return undefined;
  const meanTime = ({ detection, held, recovery }: IncidentClass) => detection.mean + (held?.mean ?? 0) + recovery.mean;
  return laws.classes.reduce((sum, one) => sum + one.share * meanTime(one), 0);
}

/** Describes how the platform handles events other than failure modes, and which settings it leaves unchanged. */
function staying(protocol: Protocol<object>): string {
  const own = ["coverage"];
  if (!protocol.startsAsAfter) own.push("takeover of work that had to wait for a repaired node");
  if (!movesOnStop(protocol) && !protocol.movesRunning) own.push("takeover from planned work");
  const stop = protocol.movesRunning
    ? "; planned work moves what runs without a stop (unless maintenance.moves says how long)"
    : movesOnStop(protocol)
      ? ", planned work as stop"
      : "";
  const met = `whatever else takes a node (its site, a common cause) is met as hostLoss${stop}`;
  return `${met}; ${own.join(", ")} stay the scenario's; start and warm-up of what runs on top of the platform are left out`;
}

/** Returns the scenario's defaults that the platform has not replaced. */
function stillAssumed(
  scenario: Scenario,
  protocol: Protocol<object>,
  all: readonly Replaced[],
): Scenario["assumptions"] {
  const gone = new Set(all.flatMap(({ mode, fields }) => fields.map((field) => `failures.${mode.name}.${field}`)));
  if (all.every(({ fields }) => fields.includes("detection"))) gone.add("detection");
  if (protocol.startsAsAfter && movesOnStop(protocol)) gone.add("takeover");
  return scenario.assumptions.filter(({ what }) => !gone.has(what));
}

/** Checks whether a field of a failure mode was left at its default, in which case the platform decides. */
function defaulted({ assumptions }: Scenario, { name }: FailureModeSpec, field: string): boolean {
  return assumptions.some(({ what }) => what === `failures.${name}.${field}`);
}
