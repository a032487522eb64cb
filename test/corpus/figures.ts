import type { Answer } from "./answerSystem.js";
import { isClusterPlan, nameQuestion } from "./questions.js";
import type { Figures, Store } from "./store.js";

/** Names the items of a list, and reads a value from each. Items with the same name are numbered. */
function tabulate(items, name, read) {
  const table = {};
  for (const item of items ?? []) {
    let key = name(item);
    for (let n = 2; key in table; n++) key = `${name(item)} (${n})`;
    table[key] = read(item);
  }
  return table;
}

const pick = (object, ...keys: string[]) => object && Object.fromEntries(keys.map((key) => [key, object[key]]));

/** Joins several values into one. */
const join = (...values) =>
  values
    .filter((value) => value !== undefined && value !== null)
    .map((value) => (typeof value === "number" ? Number(value.toPrecision(4)) : value))
    .join(" ") || undefined;

const listCodes = (warnings) => warnings && { codes: join(...warnings.map(({ code }) => code)) };

const describeAssessment = (assessment) =>
  assessment && {
    verdict: tabulate(
      assessment.targets,
      ({ service, name }) => join(service, name),
      ({ verdict }) => verdict,
    ),
    downtime: assessment.downtimePerYear,
    cost: { infrastructure: assessment.infrastructureCost, total: assessment.annualCost },
  };

function describeFailures(rows) {
  const read = (figure) =>
    tabulate(
      rows,
      ({ subject, fault, cause, partition }) =>
        join(subject, partition ? `partition-${partition.index}` : (fault ?? cause)),
      figure,
    );
  return {
    rate: read(({ perYear }) => perYear ?? undefined),
    outcome: read(({ outcome, outcomeShare }) => join(outcome, outcomeShare < 1 ? outcomeShare : undefined)),
    time: read(({ recoveryTime, unknown }) =>
      unknown?.includes("recoveryTime") ? "unknown" : (recoveryTime ?? "never"),
    ),
    loss: read(({ dataLoss, unknown }) => (unknown?.includes("dataLoss") ? "unknown" : (dataLoss ?? "all"))),
    rto: read(({ rto }) => rto?.verdict),
    rpo: read(({ rpo }) => rpo?.verdict),
  };
}

const describeSiteLoss = (recovery) =>
  recovery && {
    "site loss": {
      ...pick(recovery, "strategy", "place", "recoveryTime", "dataLoss"),
      link: recovery.link?.bitsPerSecond,
    },
  };

const describeRun = (result) => ({
  bill: tabulate(
    result.cost?.lines,
    ({ item }) => item,
    ({ costPerYear }) => costPerYear,
  ),
  losses: pick(result.cost, "outage", "credits", "dataLoss", "siteLoss"),
  cluster: {
    ...pick(result, "outagesPerYear", "served"),
    splitBrains: result.splitBrain?.incidentsPerYear,
    withinRto: result.rto?.withinShare,
  },
  phase: Object.fromEntries(Object.entries(result.downtimeByPhase ?? {}).filter(([, { mean }]) => mean > 0)),
  ...describeSiteLoss(result.disasterRecovery),
});

function describeComparison({ recommended, purchases, results }) {
  const read = (figure) => tabulate(purchases, ({ name }) => name, figure);
  return {
    choice: { design: recommended ?? "nothing" },
    nodes: read(({ nodes }) => nodes),
    cost: read(({ cost }) => cost.infrastructure),
    losses: read(({ cost }) => cost.outage),
    downtime: read(({ allUp }) => allUp.downtimePerYear),
    time: read(({ recovery }) => recovery?.serverFailure?.recoveryTime),
    loss: read(({ recovery }) => recovery?.serverDataLoss),
    verdict: read(({ design }) => join(...results[design].assessment.targets.map(({ verdict }) => verdict))),
  };
}

const describeClusterPlan = ({ outcome: { chosen, requirements }, cost, purchases, disasterRecovery, screen }) => ({
  choice: { design: chosen?.candidate.id ?? "nothing", isCloseCall: requirements.acceptsCloseCall || undefined },
  bill: tabulate(
    purchases,
    ({ item }) => item,
    ({ costPerYear }) => costPerYear,
  ),
  losses: pick(cost, "outage", "credits", "dataLoss", "siteLoss"),
  ...describeSiteLoss(disasterRecovery),
  ...(screen && describeScreen(screen)),
});

const describeRelaxation = ({ objective, of, value, after }): string =>
  join(after && `${describeRelaxation(after)} and`, objective, of, value);

function describeScreen({
  summary: { comparison, obstacle, options, recommendation, notCovered, warnings },
  areTargetsMet,
}) {
  return {
    screen: {
      exit: areTargetsMet ? 0 : 1,
      because: join(...(recommendation?.because ?? []).map(({ decides }) => decides)),
      notCovered: join(...notCovered.map((gap) => gap.class)),
      nearMiss: recommendation?.nearMiss?.id,
      cheaperWithRisk: recommendation?.cheaperWithRisk?.id,
      ...tabulate(
        options,
        ({ is }) => join(...is),
        ({ id, verdict }) => join(id, verdict),
      ),
    },
    option: tabulate(
      comparison.rows,
      ({ id }) => id,
      ({ total, serverFailure, disasterRecovery, verdicts }) =>
        join(total.mean, serverFailure?.recoveryTime, disasterRecovery?.recoveryTime, ...Object.values(verdicts)),
    ),
    relax: tabulate(obstacle?.relaxations, ({ to }) => to, describeRelaxation),
    warning: listCodes([...warnings, ...(recommendation?.warnings ?? [])]),
  };
}

const describeStackPlan = ({ recommendation, closest, today, changes }) => ({
  choice: {
    changes: recommendation ? recommendation.changes.join(" + ") || "none" : "nothing",
    closest: closest?.changes.join(" + "),
  },
  today: pick(today, "downtimePerYear", "totalCost", "meetsTargets"),
  change: tabulate(
    changes,
    ({ id }) => id,
    ({ extraCost, downtimeRemoved }) => join(extraCost, downtimeRemoved),
  ),
});

const describePurchase = (purchase, outOfReach) => ({
  choice: {
    ...pick(purchase, "model", "hosts", "minimumHosts", "basis", "limit"),
    hostsInZones: outOfReach && (outOfReach.nodesInZones ?? outOfReach.hostsInZones ?? "none"),
  },
  purchase: pick(purchase, "totalCost", "hostsForGrowth", "hostsToRebuild", "ownedHosts"),
  "without a spare": purchase.withoutSpare,
  utilization: purchase.utilization,
  order: tabulate(
    purchase.orders,
    () => "hosts after",
    ({ hosts, after }) => join(hosts, after),
  ),
  bill: tabulate(
    purchase.billOfMaterials,
    ({ item }) => item,
    ({ cost }) => cost,
  ),
  size: tabulate(
    purchase.sizes,
    ({ spares }) => `N+${spares}`,
    (size) => join(size.hosts, size.costPerYear, size.downtimePerYear, size.meetsTarget, size.paysAbovePerMinute),
  ),
  quote: tabulate(
    purchase.quotes,
    ({ name }) => name,
    ({ hosts, totalCost }) => join(hosts, totalCost),
  ),
  design: tabulate(
    purchase.designs,
    ({ kind }) => kind,
    ({ hosts, totalCost, afterDiskFailure, verdict }) => join(hosts, totalCost, afterDiskFailure, verdict),
  ),
});

const describeRecovery = (recovery) => ({
  recovery: {
    ...pick(recovery, "place", "verdict", "hosts", "costPerYear", "costPerYearInCloud", "costPerYearAtSecondSite"),
    ...pick(recovery, "downtimeCost", "bottleneck"),
    link: recovery.link?.bitsPerSecond,
    restoreOnly: recovery.restoreOnly?.recoveryTime,
    today: recovery.today?.recoveryTime,
  },
  tier: tabulate(
    recovery.tiers,
    ({ name }) => name,
    ({ strategy, replica, backupInterval, costPerYear }) => join(strategy, replica, backupInterval, costPerYear),
  ),
  "recovery bill": tabulate(
    recovery.purchases,
    ({ item }) => item,
    ({ costPerYear }) => costPerYear,
  ),
  ransomware: pick(recovery.ransomware, "recoveryTime", "noCleanCopy", "retention", "costPerYear"),
});

function describeByKind({ question, result }: Answer) {
  if (isClusterPlan(question)) return describeClusterPlan(result);
  if (question.subject.startsWith("run")) return describeRun(result);
  if (question.subject.startsWith("compare")) return describeComparison(result);
  return {
    ...("closest" in result && describeStackPlan(result)),
    ...(result.purchase && describePurchase(result.purchase, result.outOfReach)),
    ...(result.disasterRecovery && describeRecovery(result.disasterRecovery)),
    total: pick(result.total, "now", "perYear", "verdict"),
  };
}

/** Writes a value as the store has it. An estimate gives its mean, or else its upper bound. */
function formatValue(value): string {
  if (typeof value === "object") return formatValue(value.mean ?? value.high ?? "unknown");
  return `${typeof value === "number" ? Number(value.toPrecision(4)) : value}`;
}

/** Returns the figures behind an answer. Times are in seconds, and bills and rates are for a year, except the bill of a purchase. */
function describeAnswer(answer: Answer): Figures {
  const { question, result, isMet } = answer;
  const kinds = {
    answer: { isMet, ...(question.edge && question.targets) },
    ...describeAssessment(result.assessment),
    ...describeFailures(result.failureTable && [...result.failureTable, ...(result.otherFailures ?? [])]),
    warning: listCodes(result.warnings),
    ...describeByKind(answer),
  };
  return Object.fromEntries(
    Object.entries(kinds).flatMap(([kind, values]) => {
      const known = Object.entries(values ?? {}).filter(([, value]) => value !== undefined && value !== null);
      return known.length > 0
        ? [[kind, Object.fromEntries(known.map(([name, value]) => [name, formatValue(value)]))]]
        : [];
    }),
  );
}

export const describeAnswers = (answers: readonly Answer[]): Store =>
  new Map(answers.map((answer) => [nameQuestion(answer.question), describeAnswer(answer)]));
