import type { Architecture } from "../../architectures/architecture.js";
import { ARCHITECTURES, architectureNamed } from "../../architectures/registry.js";
import type { DomainKind } from "../../cluster/site/sitesSpec.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import { sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import type { NotCovered } from "../../results/planEnvironment.js";
import { barredBy, tornBy } from "../candidates/barred.js";
import { type Candidate, contractsFor, purchasesOf, withWay } from "../candidates/candidates.js";
import { nameCluster } from "../candidates/names.js";
import { afterALoss, sizesOf } from "../candidates/sizes.js";
import { findCluster } from "../environment/cluster.js";
import { describePractices } from "../environment/describeExposure.js";
import { sumHours } from "../environment/exposure.js";
import { formatPractices, type PracticeName } from "../environment/practices.js";
import { nameSurroundings } from "../environment/summary.js";
import { misfits, only, type Terms } from "../evaluation/judge.js";
import { restoreSeconds } from "../implied.js";
import type { Asked } from "../question.js";
import { backupInterval, shippedLogs, snapshots } from "../settings/backups.js";
import { settingsOpen } from "../settings/bettered.js";
import { estimateCorruption, estimateDisruption, estimateSiteLoss, type Outcome } from "./estimateRecovery.js";

/** One way to cover a disruption class, with its annual cost on top of the recommendation. */
interface Remedy extends Outcome {
  readonly name: string;
  readonly extraCost: number;
  readonly plusTraffic?: boolean;
}

interface Subject {
  readonly asked: Asked;
  readonly terms: Terms;
  readonly chosen: Candidate;
  /** The RTO and RPO in seconds; infinite if one is given per class or not at all. */
  readonly rto: number;
  readonly rpo: number;
}

const AS_RECOMMENDED = "the recommendation as it is";

/**
 * Lists the classes of disruption that an RTO or RPO without a class leaves out, and estimates what covering each would cost. It compares
 * list prices and the durations of recovery steps, and neither solves nor simulates a cluster, so that it adds little to a plan's time.
 */
export function listNotCovered(asked: Asked, terms: Terms, chosen: Candidate): NotCovered[] {
  const { spec, state } = chosen.scenario;
  const [rto, rpo] = [terms.objectives.rto, state === "stateful" ? terms.objectives.rpo : undefined].map((time) =>
    typeof time === "number" ? time : Number.POSITIVE_INFINITY,
  ) as [number, number];
  if (!Number.isFinite(Math.min(rto, rpo)) || doesOneJob(architectureNamed(chosen.architecture)!)) return [];
  const subject = { asked, terms, chosen, rto, rpo };
  const isModeled = (...kinds: DomainKind[]): boolean =>
    (spec.sites ?? []).some(({ kind, fails }) => fails && kinds.includes(kind));
  const hasReleases = spec.disruptions?.some(({ origin }) => origin === "release");
  const wide = nameSurroundings(chosen) === "cloud" ? "region" : "site";
  const classes: [name: string, label: string, isLeftOut: boolean, listRemedies: () => Remedy[]][] = [
    ["zone", "zone loss", !isModeled("zone", "site", "region"), () => listSiteRemedies(subject, "zone")],
    ["region", `${wide} loss`, !isModeled("site", "region"), () => listSiteRemedies(subject, "region")],
    ["corruption", "corruption", state === "stateful" && !spec.corruption, () => listCorruptionRemedies(subject)],
    ["release", "bad releases", Number.isFinite(rto) && !hasReleases, () => listReleaseRemedies(subject)],
  ];
  return classes.flatMap(([name, label, isLeftOut, list]) =>
    isLeftOut ? [describe(subject, name, label, list())] : [],
  );
}

const covers = ({ rto, rpo }: Subject, { recoveryTime, dataAge }: Outcome): boolean =>
  recoveryTime <= rto && dataAge <= rpo;

function describe(subject: Subject, name: string, label: string, remedies: readonly Remedy[]): NotCovered {
  const [best] = remedies.filter((one) => covers(subject, one)).sort((a, b) => a.extraCost - b.extraCost);
  const common = { class: name, label, isEstimate: true, plusTraffic: best?.plusTraffic ?? false };
  if (!best) {
    const text = `${label}: nothing considered covers it${explainShortfall(subject, remedies)}`;
    return { ...common, extraCostPerYear: null, coveredBy: null, text };
  }
  const extraCostPerYear = Math.max(0, best.extraCost);
  const traffic = common.plusTraffic ? " apart from replication traffic" : "";
  const cost = `about ${sum(extraCostPerYear, subject.chosen.scenario.prices.currency)}/year more`;
  const text = `${label}: ${extraCostPerYear < 1 ? "probably no extra cost" : cost}${traffic}, with ${best.name}`;
  return { ...common, extraCostPerYear, coveredBy: best.name, text };
}

function explainShortfall({ rto, rpo }: Subject, remedies: readonly Remedy[]): string {
  const quickest = Math.min(...remedies.map(({ recoveryTime }) => recoveryTime));
  const newest = Math.min(...remedies.map(({ dataAge }) => dataAge));
  if (Number.isFinite(quickest) && quickest > rto)
    return `; the fastest recovery takes about ${formatDuration(quickest)}`;
  return Number.isFinite(newest) && newest > rpo ? `; up to ${formatDuration(newest)} of data are lost` : "";
}

/**
 * Lists the recommended cluster with the given changes as remedies: untuned, and with each setting that keeps its
 * backup fresher.
 */
function listBackupRemedies(
  { asked, terms, chosen }: Subject,
  changes: Candidate["changes"],
  estimate: (candidate: Candidate) => Outcome,
): Remedy[] {
  const cluster = findCluster(chosen);
  const candidate = withWay(asked, cluster, { words: null, changes });
  if (!candidate) return [];
  const document = { ...asked.document, ...candidate.changes };
  const ways = (settingsOpen(asked) ? [backupInterval, snapshots, shippedLogs] : []).flatMap(
    (setting) => setting.on({ asked, terms, candidate, document }) ?? [],
  );
  return [candidate, ...ways.flatMap((way) => withWay(asked, candidate, way) ?? [])].map((one) => {
    const extraCost = one.infrastructure - cluster.infrastructure;
    return { name: one.set?.words ?? (extraCost < 1 ? AS_RECOMMENDED : "a backup"), extraCost, ...estimate(one) };
  });
}

function listCorruptionRemedies(subject: Subject): Remedy[] {
  const seconds = restoreSeconds(subject.asked.needs);
  const corruption = seconds === undefined ? {} : { restore: `${seconds}s` };
  return listBackupRemedies(subject, { corruption }, (one) => estimateCorruption(one, subject.terms.objectives));
}

/**
 * Lists the remedies for losing a zone or region: waiting for it to come back, or else the smallest designs with nodes
 * elsewhere.
 */
function listSiteRemedies(subject: Subject, kind: "zone" | "region"): Remedy[] {
  const { asked, terms, chosen, rto, rpo } = subject;
  const estimate = (one: Candidate): Outcome => estimateSiteLoss(one, kind, terms.objectives);
  const site = { name: `first ${kind}`, kind, nodes: chosen.nodes, destroys: Number.isFinite(rpo) };
  const inPlace = listBackupRemedies(subject, { sites: [site] }, estimate);
  if (inPlace.some((one) => covers(subject, one))) return inPlace;
  const byClass = (seconds: number) => (Number.isFinite(seconds) ? { [kind]: seconds } : undefined);
  const elsewhere: Asked = {
    ...asked,
    document: { ...asked.document, sites: undefined },
    base: { ...asked.base, objectives: { ...asked.base.objectives, rto: byClass(rto), rpo: byClass(rpo) } },
  };
  const cluster = findCluster(chosen);
  const { infrastructure } = cluster.plain ?? cluster;
  const { state, prices } = chosen.scenario;
  const plusTraffic = state === "stateful" && "crossRegionTraffic" in prices.items && !asked.needs.data?.writeRate;
  const listRemedies = (architecture: Architecture): Remedy[] =>
    listSpreadDesigns(elsewhere, architecture, chosen)
      .filter((one) => misfits(one, only(terms, "latency")).length === 0)
      .map((one) => ({
        name: nameCluster(one),
        extraCost: one.infrastructure - infrastructure,
        plusTraffic,
        ...estimate(one),
      }));
  // An HA design must keep failing over automatically after a node loss, which a design with a standby site leaves to
  // an operator.
  const own = architectureNamed(chosen.architecture)!;
  const alike = own.strategy === "ha" ? listRemedies(own) : [];
  if (alike.some((one) => covers(subject, one))) return alike;
  const others = ARCHITECTURES.filter((one) => (own.strategy === "ha" ? spansSites(one) : one.defaultNodes > 1));
  return [...inPlace, ...alike, ...others.flatMap(listRemedies)];
}

/**
 * Lists an architecture spread over several failure domains, with the recommended repair contract, at the smallest
 * sizes that could survive the loss of one.
 */
function listSpreadDesigns(asked: Asked, architecture: Architecture, chosen: Candidate): Candidate[] {
  if (barredBy(asked, architecture) ?? tornBy(asked, architecture)) return [];
  const contracts = contractsFor(asked).filter(({ words }) => words === chosen.repairContract);
  const smallest =
    architecture.name === chosen.architecture
      ? { nodes: chosen.nodes }
      : sizesOf(asked, architecture, asked.base).find(({ nodes }) => nodes >= (architecture.majorityDecides ? 3 : 2));
  return [...(smallest ? [smallest] : []), ...afterALoss(asked, architecture)]
    .flatMap(({ nodes, places = 2 }) => purchasesOf(asked, architecture, nodes, contracts, places))
    .filter((one) => typeof one !== "string")
    .filter(({ scenario }) => scenario.spec.sites?.every(({ fails }) => fails));
}

/** The practices that shorten an outage from a bad release. A canary makes such outages rarer, but no shorter. */
const SHORTER: readonly (readonly PracticeName[])[] = [
  [],
  ["fast-rollback"],
  ["on-call"],
  ["fast-rollback", "on-call"],
];

function listReleaseRemedies({ asked, terms, chosen }: Subject): Remedy[] {
  const { practices = [], changes, scenario, exposure } = chosen;
  const open = asked.needs.constraints?.newPractices === false ? [[]] : SHORTER;
  return open.flatMap((more: readonly PracticeName[]) => {
    if (more.some((name) => practices.includes(name))) return [];
    const set = describePractices(asked, changes, nameSurroundings(chosen), [...practices, ...more]);
    const release = set?.outages.find(({ cause }) => cause === "release");
    if (!set || !release) return [];
    const hours = sumHours(set) - (exposure ? sumHours(exposure.adopted) : 0);
    return {
      name: more.length === 0 ? AS_RECOMMENDED : formatPractices(more),
      extraCost: hours * (scenario.prices.items.staffHour?.amount ?? 0),
      recoveryTime: estimateDisruption(release.disruption, terms.objectives),
      dataAge: 0,
    };
  });
}
