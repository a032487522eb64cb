import type { Law } from "../../kernel/distributions/law.js";
import type { ClusterPart } from "../clusterPart.js";
import { nodesFrom } from "../failover/near.js";
import { DISRUPTION_OF, sitesWithNodes } from "../site/sitesSpec.js";
import { Mark, Role } from "../vocabulary.js";
import { suffices } from "../work/service.js";
import { loseData, mostCharged, serve, slotLost } from "../work/work.js";
import { leave, nodeBack, nodeGone, takeCharge } from "./inCharge.js";
import { byHand, NONE, type Recovery, running, stepOf, Wish } from "./recoveryBench.js";
import { attribute } from "./recoveryPhases.js";
import type { RecoverySpec } from "./recoverySpec.js";

const { ACTIVE, LOST, LATENT } = Role;

/**
 * Disaster recovery between two sites, of which one serves. When it cannot and the other could, the loss is detected
 * and declared, and the other site takes over step by step, in either direction. Later the service fails back. Within
 * the active site, nodes take over from each other.
 */
export const siteRecovery: ClusterPart = {
  name: "siteRecovery",
  /** Failback is the last stage of recovering from the loss of a site. */
  origins: ({ recovery, sites = [] }) =>
    recovery?.failback
      ? sites.slice(0, 1).map(({ kind }) => ({ name: "failback", disruption: DISRUPTION_OF[kind] }))
      : [],
  build({ plant: { recovery: spec, sites }, originNamed }) {
    if (!spec || !sites) return undefined;
    const movingBack = running(spec.steps.length);
    return {
      groups: [{ name: "recovery", size: 1, fields: { charge: "value", wish: "value", stage: "value" } }],
      activities: {
        /** The loss of the active site is detected; then the failover to the other site is declared. */
        siteMissed: { of: "recovery", reaction: true },
        siteDeclared: { of: "recovery" },
        /** A recovery step ends, automatically or by an operator. */
        recoveryStep: { of: "recovery" },
        recoveryByHand: { of: "recovery" },
        /**
         * The service fails back once both sites work. If the second site is lost while it serves, the move back is
         * unplanned.
         */
        failbackBegins: { of: "recovery" },
        failbackEnds: { of: "recovery" },
        comesBack: { of: "recovery" },
      },
      choices: { stepWorks: { of: "recovery", mayFail: true } },
      plans: true,
      levels: ["onRecoverySite", "bothSitesDown"],
      bind(bench) {
        const both = sitesWithNodes(sites);
        const own: Recovery = {
          ...bench,
          spec,
          sites: both,
          domains: both.map((site) => sites.indexOf(site)),
          nears: both.map(({ first, end }) => nodesFrom(bench.nodes, first, end)),
          movingBack,
          failbackOrigin: originNamed("failback"),
          charge: bench.view("recovery", "charge"),
          wish: bench.view("recovery", "wish"),
          stage: bench.view("recovery", "stage"),
          waits: [
            null,
            bench.activity("siteMissed"),
            bench.activity("siteDeclared"),
            bench.activity("failbackBegins"),
            bench.activity("comesBack"),
            bench.activity("siteDeclared"),
          ],
          step: bench.activity("recoveryStep"),
          finish: bench.activity("recoveryByHand"),
          movedBack: bench.activity("failbackEnds"),
          works: bench.choice("stepWorks"),
        };
        return {
          hears: {
            nodeStops(node, origin) {
              if (own.nodes.role[node] === ACTIVE) slotLost(own, own.nodes.slotOf[node]!, origin);
            },
            nodeGone: (node, takeover) => nodeGone(own, node, takeover),
            takeoverWorks: (node) => serve(own, node),
            nodeBack: (node, asBefore) => nodeBack(own, node, asBefore),
            settled: () => look(own),
          },
          ends: {
            siteMissed: () => siteMissed(own),
            siteDeclared: () => declared(own),
            recoveryStep: () => stepEnded(own),
            recoveryByHand: () => next(own),
            failbackBegins: () => moveBack(own),
            failbackEnds: () => takeCharge(own, 0),
            comesBack: () => comeBack(own),
          },
          answers: { attribute: (seconds, sums, from) => attribute(own, seconds, sums, from) },
          measure(levels, from) {
            levels[from] = own.charge[0] === 1 && own.stage[0] !== movingBack ? 1 : 0;
            levels[from + 1] = couldServe(own, 0) || couldServe(own, 1) ? 0 : 1;
          },
        };
      },
    };
  },
};

/** Returns whether a site has enough nodes that work, appear to work, or are known to return soon. */
function couldServe({ cluster, nodes, work, sites, gates }: Recovery, site: number): boolean {
  const { first, end } = sites[site]!;
  let working = 0;
  for (let node = first; node < end; node++) {
    const role = nodes.role[node]!;
    if (role < LOST || role === LATENT || gates.isAttended(node)) working++;
  }
  return suffices(cluster, work, working);
}

/** Returns what to wait for in the current state. */
function wishOf(own: Recovery): number {
  const serving = own.charge[0]!;
  if (own.stage[0] !== NONE) return isStuck(own) && couldServe(own, serving) ? Wish.COME_BACK : Wish.NOTHING;
  if (!couldServe(own, 1 - serving)) return Wish.NOTHING;
  if (couldServe(own, serving)) return serving === 1 && own.spec.failback ? Wish.FAIL_BACK : Wish.NOTHING;
  if (serving === 1 && !own.spec.isSymmetric) return Wish.COME_BACK;
  return own.wish[0] === Wish.DECLARE || own.wish[0] === Wish.DECLARE_BY_HAND ? decision(own) : Wish.DETECT;
}

/**
 * Returns whether a step has failed, so that the outage ends with whichever comes first: the operator finishing it, or
 * the return of the lost site, which has all its data.
 */
function isStuck({ cluster, stage }: Recovery): boolean {
  return !cluster.plant.takeover.waitsForPerson && stage[0] === byHand(stepOf(stage[0]!));
}

/** Returns who declares the failover. If it needs the vote of a third site that is down, an operator does. */
function decision({ spec: { thirdSite }, gates }: Recovery): number {
  return thirdSite && gates.isDark(thirdSite.domain) ? Wish.DECLARE_BY_HAND : Wish.DECLARE;
}

/** Checks after every activity whether the pending wait is obsolete and another should start. */
function look(own: Recovery): void {
  wishFor(own, wishOf(own));
}

function wishFor(own: Recovery, wish: number): void {
  const old = own.wish[0]!;
  if (wish === old) return;
  own.waits[old]?.cancel(0);
  own.wish[0] = wish;
  if (wish === Wish.DETECT) own.mark(Mark.UNNOTICED, 0);
  own.waits[wish]?.start(0, lawOfWish(own.spec, wish));
}

function lawOfWish({ detect, declare, thirdSite, failback, comeBack }: RecoverySpec, wish: number): Law {
  if (wish === Wish.DETECT) return detect;
  if (wish === Wish.DECLARE) return declare;
  if (wish === Wish.DECLARE_BY_HAND) return thirdSite!.declare;
  return wish === Wish.FAIL_BACK ? failback!.after : comeBack;
}

function siteMissed(own: Recovery): void {
  own.mark(Mark.NOTICED, 0);
  wishFor(own, decision(own));
}

/**
 * Stops the active site and starts the first recovery step. Recovery continues as long as steps succeed, even if the
 * site returns.
 */
function declared(own: Recovery): void {
  own.wish[0] = Wish.NOTHING;
  own.mark(Mark.SITE_DECLARED, 0);
  leave(own, own.charge[0]!, mostCharged(own.work));
  begin(own, 0);
}

function begin(own: Recovery, step: number): void {
  own.stage[0] = running(step);
  own.step.start(0, own.spec.steps[step]!.takes);
}

function stepEnded(own: Recovery): void {
  const step = stepOf(own.stage[0]!);
  const { success: alone, rush = alone } = own.spec.steps[step]!;
  const success = own.gates.isDark(own.domains[own.charge[0]!]!) ? rush : alone;
  if (success === 1 || own.works(0, [success, 1 - success]) === 0) return next(own);
  own.stage[0] = byHand(step);
  own.finish.start(0, own.spec.manual);
}

function next(own: Recovery): void {
  const step = stepOf(own.stage[0]!) + 1;
  if (step < own.spec.steps.length) return begin(own, step);
  const target = 1 - own.charge[0]!;
  if (target === 1) own.mark(Mark.SITE_TAKEN, 0);
  loseData(own, 0, "takeover", mostCharged(own.work));
  takeCharge(own, target);
}

function moveBack(own: Recovery): void {
  own.wish[0] = Wish.NOTHING;
  own.mark(Mark.PLANNED, 0);
  leave(own, 1, own.failbackOrigin);
  own.stage[0] = own.movingBack;
  own.movedBack.start(0, own.spec.failback!.takes);
}

function comeBack(own: Recovery): void {
  own.wish[0] = Wish.NOTHING;
  if (own.stage[0] !== NONE) {
    own.finish.cancel(0);
    return takeCharge(own, own.charge[0]!);
  }
  loseData(own, 0, "takeover", mostCharged(own.work));
  leave(own, 1, mostCharged(own.work));
  takeCharge(own, 0);
}
