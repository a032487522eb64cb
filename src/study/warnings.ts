import type { Design } from "../architectures/architecture.js";
import { designsFor } from "../architectures/registry.js";
import { repairsAtATime } from "../cluster/repair/repairsAtATime.js";
import type { Asked, Warning } from "../cluster/section.js";
import { SECTIONS } from "../cluster/sections.js";
import { formatDuration, writtenDuration } from "../input/units/duration.js";
import { roundedDown } from "../input/units/rounded.js";
import type { Figures } from "../metrics/figures.js";
import { askedOf, timesIn } from "../objectives/byClass.js";
import { findStaleCopy } from "../objectives/loss/schedule.js";
import { classesIn } from "../objectives/verdict.js";
import { absentText } from "../objectives/words.js";
import { settingChangeText } from "../platforms/shared/settings/findings.js";
import type { Scenario } from "../scenario/scenario.js";
import { listInputWarnings } from "./inputWarnings.js";
import { rpoOf } from "./lostData.js";
import { shorterTimeout } from "./shorterTimeout.js";
import { workWarnings } from "./work/accounts.js";

const sections = Object.values(SECTIONS);

/** Lists the warnings about common mistakes that the scenario shows without any evaluation. */
export const warningsAtSight = (scenario: Scenario, design: Design): Warning[] => [
  ...listInputWarnings(scenario),
  ...settingsNotAsGiven(scenario),
  ...(scenario.platform?.warnings ?? []),
  ...repairsPileUp(scenario),
  ...saidInVain(scenario),
  ...detectionBeyondRto(scenario),
  ...undecidable(scenario, design),
  ...overloadAfterOneLoss(scenario),
  ...withoutCopy(scenario, design),
  ...warnOfOrdinaryServers(scenario),
];

/** Lists all warnings of a result, which are printed before its metrics. */
export function warningsOf(scenario: Scenario, design: Design, figures: Figures): Warning[] {
  return [
    ...warningsAtSight(scenario, design),
    ...worthlessBackup(scenario, design, figures),
    ...sectionWarnings(scenario, figures),
    ...workWarnings(scenario, design),
    ...figures.warnings,
  ];
}

function settingsNotAsGiven({ platform }: Scenario): Warning[] {
  return (platform?.changes ?? []).map((change) => ({
    code: "setting-not-as-given",
    text: `platform ${platform?.name}: ${settingChangeText(change)}`,
  }));
}

/** Warns that with too few crews a large cluster breaks down permanently, which no other metric would explain. */
function repairsPileUp({ spec }: Scenario): Warning[] {
  const { crews, sites = [], network, autoscaling } = spec;
  const places = [...sites, ...(network?.racks ?? [])];
  const wanted = repairsAtATime(spec);
  if (wanted < crews || autoscaling || places.some((place) => place.crews !== undefined)) return [];
  const told = `${Number(wanted.toPrecision(2))} nodes would be in repair at a time, and there ${crews === 1 ? "is 1 crew" : `are ${crews} crews`}`;
  return [
    { code: "repairs-pile-up", text: `${told}: broken nodes become more and more (crews: ${Math.floor(wanted) + 1})` },
  ];
}

/** The warning code for a general `detection` or `repair` that every failure mode overrides. */
export const IN_VAIN = "said-in-vain";

function saidInVain({ general, spec, platform }: Scenario): Warning[] {
  const mode = spec.classes[0]?.modes[0]?.name;
  return Object.entries(general).flatMap(([field, isHeard]) => {
    if (isHeard) return [];
    const instead =
      platform && field === "detection"
        ? `${platform.name} finds failures as its settings say (platform.settings, --set)`
        : `each failure here has its own; say it there: failures: {${mode}: {${field}: …}}`;
    return [{ code: IN_VAIN, text: `${field}: changes nothing, as ${instead}` }];
  });
}

function detectionBeyondRto(scenario: Scenario): Warning[] {
  const { objectives, spec } = scenario;
  if (objectives.rtoFrom === "declaration") return [];
  const found = new Map<string, string[]>();
  for (const { name, detection, disruption = "node" } of spec.classes.flatMap((kind) => kind.modes)) {
    const rto = askedOf(objectives.rto, disruption);
    if (rto === undefined || detection.mean <= rto) continue;
    const times = `takes ${formatDuration(detection.mean)}, longer than the whole RTO of ${formatDuration(rto)}; ${whatWouldDo(scenario, name, rto)}`;
    found.set(times, [...new Set([...(found.get(times) ?? []), name])]);
  }
  return [...found].map(([times, names]) => {
    return { code: "detection-exceeds-rto", text: `detecting a failure of ${names.join(" or ")} ${times}` };
  });
}

function whatWouldDo({ platform, spec, objectives }: Scenario, mode: string, rto: number): string {
  const fault = spec.nodes > 1 ? platform?.faults[mode] : undefined;
  if (platform && fault) {
    const setting = shorterTimeout(platform, fault, rto, objectives.rtoAt);
    return setting ? `--set ${setting} would do` : `no single setting of ${platform.name} is enough`;
  }
  const takeover = spec.nodes > 1 ? spec.takeover.law.mean : 0;
  if (takeover >= rto) return `the takeover of ${formatDuration(takeover)} has to be shorter too`;
  const every = writtenDuration(roundedDown((rto - takeover) / 3));
  return `detection: {heartbeat: {every: ${every}, misses: 3}} is the slowest that fits`;
}

/** Warns that a lost disk loses the data, even if the user asks only about uptime. */
function withoutCopy({ state, spec }: Scenario, { recoveryPoint }: Design): Warning[] {
  if (state !== "stateful" || recoveryPoint !== "none" || spec.backup.isKept) return [];
  return [
    {
      code: "no-copy",
      text: "the data has no copy: what was on a lost disk is lost for good (backup:, or state: stateless)",
    },
  ];
}

/** Warns when a training job runs on the failure rate of servers without GPUs. */
function warnOfOrdinaryServers({ spec, assumptions }: Scenario): Warning[] {
  const isAssumed = assumptions.some(({ what }) => what === "failures.hardware.life");
  const hasGpus = spec.classes.some(({ modes }) => modes.some(({ name }) => /gpu/i.test(name)));
  if (spec.checkpoints === undefined || !isAssumed || hasGpus) return [];
  const text =
    "these are ordinary servers; GPU servers fail 27 times as often. Write node: {failures: {gpu: {}, os: {}, application: {}}}, " +
    "add spares, and set their price: prices: {like: cloud, instance: $55/h}";
  return [{ code: "no-gpu-failures", text }];
}

/** Warns of objectives for disruption classes that the model lacks, which are neither met nor missed. */
function undecidable({ objectives: { rto, rpo } }: Scenario, { model }: Design): Warning[] {
  const stated = [...timesIn(rto), ...timesIn(rpo)].flatMap(({ of }) => of ?? []);
  const present = classesIn(model);
  return [...new Set(stated)]
    .filter((of) => !present.includes(of))
    .map((of) => ({ code: "class-not-in-model", text: `what is asked for ${of} cannot be judged: ${absentText(of)}` }));
}

/**
 * Warns if losing one node causes overload. Applies only where nodes share the load; otherwise an idle spare replaces
 * the node.
 */
function overloadAfterOneLoss({ spec, architecture }: Scenario): Warning[] {
  const { load, nodes, need } = spec;
  if (!designsFor(architecture).design.sharesLoad) return [];
  const left = load ? (nodes - 1) * load.capacityPerNode : 0;
  if (load && left < load.demand) {
    const share = Math.round((100 * left) / load.demand);
    const when = spec.pattern ? " of the busiest hour" : "";
    return [{ code: "overload", text: `after the loss of one node the others carry ${share} % of the demand${when}` }];
  }
  if (need !== nodes) return [];
  return [{ code: "no-spare", text: `all ${nodes} nodes are needed: the loss of any one takes the service down` }];
}

/**
 * Warns if a copy that some recovery relies on can be older than the RPO. It names the oldest, taken from the RPO
 * verdict.
 */
function worthlessBackup(scenario: Scenario, design: Design, figures: Figures): Warning[] {
  const rpo = scenario.objectives.rpo === undefined ? null : rpoOf(scenario, design, figures, true);
  if (!rpo) return [];
  const judged = rpo.byClass ? Object.values(rpo.byClass) : [rpo];
  const stale = judged.flatMap((one) => {
    const copy = findStaleCopy(one);
    return copy ? [{ ...copy, objective: one.objective! }] : [];
  });
  const worst = stale.sort((a, b) => b.maxAge - a.maxAge)[0];
  if (!worst) return [];
  const text = `a ${worst.name} counts once complete: the newest can be ${formatDuration(worst.maxAge)} old, more than the RPO of ${formatDuration(worst.objective)}`;
  return [{ code: "backup-exceeds-rpo", text }];
}

/** Collects the warnings of the individual scenario sections, which depend on the unavailability. */
export function sectionWarnings(
  { spec, architecture, state, platform }: Scenario,
  {
    perService,
    method,
  }: Pick<Figures, "method"> & { readonly perService: Pick<Figures["perService"], "unavailability"> },
): Warning[] {
  const { mean, high } = perService.unavailability;
  const asked: Asked = {
    ...designsFor(architecture),
    architecture,
    state,
    onPlatform: platform !== undefined,
    isSolved: method === "exact",
    unavailability: mean ?? high,
  };
  return sections.flatMap((section) => section.warnings?.(spec, asked) ?? []);
}

/** The risks to the newest copy of the data that the model omits, by recovery point. */
const UNSAFE: Readonly<Record<Design["recoveryPoint"], string>> = {
  shared: "failure of the shared storage, data lost by replication",
  replicas: "corruption and deletion, which replication carries along",
  copy: "corruption and deletion, which replication carries along",
  backup: "a backup that cannot be read",
  checkpoint: "a checkpoint that cannot be read",
  none: "a backup that cannot be read",
};

function unsafe({ corruption, storage, backup, disruptions }: Scenario["spec"], { recoveryPoint }: Design): string {
  if (backup.success !== undefined && (corruption || UNSAFE[recoveryPoint] === UNSAFE.backup))
    return "the further data that is lost when a restore has to use an older backup";
  if (corruption) return UNSAFE.backup;
  if (!storage && recoveryPoint === "shared" && disruptions?.some(({ mending }) => mending === "storage"))
    return "data lost on the shared storage or by replication";
  return storage && recoveryPoint === "shared"
    ? "corruption and deletion, of which no disk saves a copy"
    : UNSAFE[recoveryPoint];
}

/** Lists what this run does not model. */
export function notModelled({ spec }: Scenario, design: Design): string[] {
  return [...sections.flatMap((section) => section.leavesOut?.(spec) ?? []), unsafe(spec, design)];
}
