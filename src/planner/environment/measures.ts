import { ARCHITECTURES, architectureNamed } from "../../architectures/registry.js";
import { sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import { sum } from "../../input/format/numbers.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import type { Measure, Measures } from "../../results/planEnvironment.js";
import { type Candidate, contractsFor, purchasesOf } from "../candidates/candidates.js";
import type { Market } from "../candidates/search.js";
import { secondsDown } from "../evaluation/measure.js";
import type { Asked } from "../question.js";
import { findCluster } from "./cluster.js";
import { labelPractice, PRACTICE_NAMES } from "./practices.js";
import { withPractices } from "./variants.js";

/**
 * Compares practices with hardware: what each improvement costs and saves if everything else is as recommended. Returns
 * null if no practice could make a difference and the nodes cannot be spread.
 * @param considered all clusters of the search; the candidate set may be only a shortlist of them.
 */
export function weighMeasures(
  asked: Asked,
  { gauge }: Market,
  considered: readonly Candidate[],
  chosen: Candidate,
): Measures | null {
  const { exposure, practices = [] } = chosen;
  if (!exposure) return null;
  const compare = (measure: string, label: string, without: Candidate, added: Candidate): Measure => ({
    measure,
    label,
    costPerYear: added.infrastructure - without.infrastructure,
    downtimeSavedPerYear: secondsDown(gauge.measure(without)) - secondsDown(gauge.measure(added)),
    isChosen: added.id === chosen.id,
  });
  const open = PRACTICE_NAMES.filter((name) => exposure.all.some((set) => set.practices.includes(name)));
  const ofPractices = open.map((name) => {
    const others = practices.filter((other) => other !== name);
    return compare(name, labelPractice(name), withPractices(chosen, others), withPractices(chosen, [...others, name]));
  });
  const cluster = findCluster(chosen);
  const plain = cluster.plain ?? cluster;
  const equip = (one: Candidate): Candidate => withPractices(one, practices);
  const ofHardware: Measure[] = [];
  const twin = findSpreadTwin(considered, plain);
  if (twin) {
    const [together, spread] = plain.isSpread ? [twin, plain] : [plain, twin];
    const measure = compare("spread", labelSpread(spread, together), equip(together), equip(spread));
    ofHardware.push({ ...measure, isChosen: spread === plain });
  }
  if (ofPractices.length + ofHardware.length === 0) return null;
  const larger = findLarger(asked, considered, plain);
  if (larger) ofHardware.push(compare("node", labelNodes(plain, larger), equip(plain), equip(larger)));
  const rows = [...ofPractices, ...ofHardware];
  return { rows, conclusion: compareCanary(rows, chosen.scenario.prices.currency) };
}

/** Scores how much two clusters differ, apart from their size. */
function countDifferences(one: Candidate, other: Candidate): number {
  const [own, others] = [one, other].map(({ settings }) => settings?.split(", ") ?? []);
  const settings = own!.length + others!.length - 2 * own!.filter((words) => others!.includes(words)).length;
  return 100 * Number(one.architecture !== other.architecture) + settings;
}

/** Finds the cluster with the same repair contract that is nearest to `cluster` in design and size. */
function findNearest(clusters: readonly Candidate[], cluster: Candidate): Candidate | undefined {
  const distance = (one: Candidate): number =>
    countDifferences(one, cluster) + 10 * Math.min(9, Math.abs(one.nodes - cluster.nodes));
  return clusters
    .filter(
      ({ repairContract, scenario }) =>
        repairContract === cluster.repairContract && scenario.prices.name === cluster.scenario.prices.name,
    )
    .sort((a, b) => distance(a) - distance(b) || a.infrastructure - b.infrastructure)[0];
}

/** Finds the single-zone counterpart of a spread cluster, or the spread counterpart of a single-zone one. */
const findSpreadTwin = (considered: readonly Candidate[], cluster: Candidate): Candidate | undefined =>
  findNearest(
    considered.filter(({ isSpread }) => !isSpread !== !cluster.isSpread),
    cluster,
  );

/** Finds the cluster with one more node, or two more for a quorum; for a single machine, the cheapest pair. */
function findLarger(asked: Asked, considered: readonly Candidate[], cluster: Candidate): Candidate | undefined {
  const architecture =
    cluster.nodes === 1
      ? ARCHITECTURES.find(({ standbysFollow }) => standbysFollow)!
      : architectureNamed(cluster.architecture)!;
  const nodes = cluster.nodes + (architecture.majorityDecides && cluster.nodes % 2 === 1 ? 2 : 1);
  const isNext = (one: Candidate): boolean =>
    one.nodes === nodes &&
    one.copies === cluster.copies &&
    !one.isSpread === !cluster.isSpread &&
    (cluster.nodes === 1 || one.architecture === cluster.architecture);
  const known = findNearest(considered.filter(isNext), cluster);
  if (known) return known;
  const contracts = contractsFor(asked).filter(({ words }) => words === cluster.repairContract);
  const places = sitesWithNodes(cluster.scenario.spec.sites ?? []).length;
  // The table says what another node would buy even if the constraints rule it out.
  const free = {
    ...asked,
    needs: { ...asked.needs, constraints: { ...asked.needs.constraints, maxNodes: undefined } },
  };
  const more = purchasesOf(free, architecture, nodes, contracts, places).filter((one) => typeof one !== "string");
  return findNearest(more.filter(isNext), cluster);
}

function labelSpread(spread: Candidate, together: Candidate): string {
  const domains = sitesWithNodes(spread.scenario.spec.sites!);
  const { kind } = domains[0]!;
  const label = domains.length === 2 ? `a second ${kind}` : `${domains.length} ${kind}s`;
  return spread.nodes === together.nodes ? label : `${label}, with ${spread.nodes} nodes`;
}

const ORDINALS = ["second", "third", "fourth", "fifth"];

function labelNodes({ nodes, copies }: Candidate, larger: Candidate): string {
  const ordinal = ORDINALS[nodes - 1];
  const label = larger.nodes > nodes + 1 ? "two more nodes" : ordinal ? `a ${ordinal} node` : "one more node";
  return copies > 1 ? `${label} for each service` : label;
}

/** Formats seconds of downtime saved per year. Less than a second is shown as "nothing". */
export const formatSaving = (seconds: number): string =>
  seconds < 1 ? "nothing" : formatDuration(Math.min(seconds, YEAR));

/**
 * Says whether canary releases or more nodes save more downtime, provided that the same one wins both in total and per
 * unit of cost.
 */
function compareCanary(rows: readonly Measure[], currency: string): string | null {
  const [canary, node] = ["canary", "node"].map((name) => rows.find(({ measure }) => measure === name));
  if (!canary || !node) return null;
  const [better, worse] = canary.downtimeSavedPerYear > node.downtimeSavedPerYear ? [canary, node] : [node, canary];
  if (better.downtimeSavedPerYear * worse.costPerYear < worse.downtimeSavedPerYear * better.costPerYear) return null;
  const describe = ({ downtimeSavedPerYear, costPerYear }: Measure, per: string): string =>
    `${formatSaving(downtimeSavedPerYear)}${per} for ${sum(costPerYear, currency)}`;
  const subject = better === canary ? `A canary buys more than ${node.label}` : `A canary buys less than ${node.label}`;
  return `${subject}: it saves ${describe(canary, "/year")}; the hardware saves ${describe(node, "")}.`;
}
