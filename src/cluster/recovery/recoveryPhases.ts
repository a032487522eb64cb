import type { Nodes } from "../node/nodes.js";
import type { DomainSpec } from "../site/sitesSpec.js";
import { PHASES, Role } from "../vocabulary.js";
import { chargeOrigins, findReturnPhase } from "../work/causes.js";
import { byHand, NONE, type Recovery, stepOf, Wish } from "./recoveryBench.js";
import { PHASE_OF_STEP } from "./recoverySpec.js";

const { ACTIVE, LOST } = Role;

const PHASE = Object.fromEntries(PHASES.map((phase, i) => [phase, i])) as Readonly<
  Record<(typeof PHASES)[number], number>
>;

/**
 * Attributes downtime to the current phase of a site recovery. Within a serving site, the nodes' own attribution
 * applies.
 */
export function attribute(own: Recovery, seconds: number, sums: Float64Array, from: number): true | undefined {
  const phase = phaseOf(own);
  if (phase === undefined) return undefined;
  sums[from + phase]! += seconds;
  chargeOrigins(
    own.work.lostBy,
    own.cluster.plant.slots - own.nodes.count[ACTIVE]!,
    seconds,
    sums,
    from + PHASES.length,
  );
  return true;
}

function phaseOf(own: Recovery): number | undefined {
  const { stage, wish, spec, movingBack, charge, nodes, sites, gates, cluster } = own;
  const site = sites[charge[0]!]!;
  const returnsWithin = (seconds: number) => findReturnPhase(own, site.first, site.end, seconds);
  const at = stage[0]!;
  if (at === movingBack) return PHASE.planned;
  if (at !== NONE) {
    if (at !== byHand(stepOf(at))) return PHASE[PHASE_OF_STEP[spec.steps[stepOf(at)]!.name]];
    if (wish[0] === Wish.COME_BACK && spec.comeBack.mean < spec.manual.mean) return PHASE.failover;
    if (cluster.plant.takeover.waitsForPerson) return PHASE.manualRecovery;
    return returnsWithin(spec.manual.mean - spec.comeBack.mean) ?? PHASE.manualRecovery;
  }
  if (wish[0] === Wish.DETECT) return returnsWithin(spec.detect.mean + spec.declare.mean) ?? PHASE.detection;
  if (wish[0] === Wish.DECLARE) return returnsWithin(spec.declare.mean) ?? PHASE.manualRecovery;
  if (wish[0] === Wish.DECLARE_BY_HAND) return returnsWithin(spec.thirdSite!.declare.mean) ?? PHASE.manualRecovery;
  if (wish[0] === Wish.COME_BACK) return PHASE.failover;
  return isDark(nodes, site, gates) ? PHASE.site : undefined;
}

function isDark(nodes: Nodes, { first, end }: DomainSpec, { mayRepair }: Recovery["gates"]): boolean {
  for (let node = first; node < end; node++) if (nodes.role[node]! < LOST || mayRepair(node)) return false;
  return true;
}
