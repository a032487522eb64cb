import type { Architecture } from "../../architectures/architecture.js";
import { doesOneJob, launches, spansSites, type Traits } from "../../cluster/traits.js";
import { requiresSafeguard } from "../../scenario/prices/safeguardsSchema.js";
import type { Asked } from "../question.js";
import { findRequiredSafeguards } from "../safeguards/policy.js";
import { hostsSeveral, sharesOneService } from "./usualServices.js";
import { mostSites } from "./variants/mostSites.js";
import { MOST_PLACES, placesOf } from "./variants/places.js";
import { platformsFor, writesEverywhere } from "./variants/platforms.js";

/** Whether the request allows an architecture. All are allowed if it names none. */
export const isAskedFor = ({ needs, question }: Asked, architecture: string): boolean =>
  (question.overrides?.architecture ?? architecture) === architecture &&
  (needs.constraints?.architectures?.includes(architecture) ?? true);

/** Explains why an architecture is not considered at all. Returns undefined if it is considered. */
export function barredBy(asked: Asked, architecture: Architecture): string | undefined {
  const { needs, base, question, services } = asked;
  const { name } = architecture;
  const { architectures: allowed, cloud, platforms = [] } = needs.constraints ?? {};
  const only = question.overrides?.architecture;
  if (only !== undefined && only !== name) return `the question is about ${only}`;
  if (allowed && !allowed.includes(name)) return "the constraints do not allow it";
  if (isTraining(asked)) return doesOneJob(architecture) ? undefined : NO_STANDBY;
  if (services === 1 && hostsSeveral(architecture, base))
    return "it shares a spare among several services, and there is one";
  const isNamed = only === name || allowed?.includes(name);
  if (doesOneJob(architecture) && !isNamed) return "it does one job and serves nobody";
  if (architecture.majorityDecides && !isNamed && isLimitedToPair(asked))
    return "a majority needs three members that hold the data, and fewer nodes are allowed";
  if (architecture.placesPods && !base.spec.pods && !isNamed) return "nothing is said of pods that share nodes (pods:)";
  if (platformsFor(asked, architecture)?.length === 0) return `it does not run on ${platforms.join(" or ")}`;
  if (cloud === false && launches(architecture)) return "it launches servers when it needs them, which takes a cloud";
  if (spansSites(architecture)) {
    const { most, why } = mostSites(asked, architecture);
    if (most < 2) return `it takes two sites: ${why}`;
    if (placesOf(asked) < 2 && !isNamed)
      return "it takes two sites, and nothing is said of sites that are lost: name it under constraints.architectures";
  }
  return undefined;
}

/**
 * Explains why an otherwise acceptable architecture is excluded for a stateful service: every node would have to write
 * the data. Returns undefined if that does not apply.
 */
export function tornBy(asked: Asked, architecture: Architecture): string | undefined {
  const { base, needs, question } = asked;
  const { name } = architecture;
  const isNamed = question.overrides?.architecture === name || needs.constraints?.architectures?.includes(name);
  if (base.state === "stateless" || !sharesOneService(architecture, base) || isNamed) return undefined;
  // A job does not share its data.
  if (doesOneJob(architecture)) return undefined;
  if (isPairOfSites(asked, architecture) || writesEverywhere(asked, architecture)) return undefined;
  const isSaid = base.assumptions.every(({ what }) => what !== "state");
  const keeps = isSaid ? "the service keeps data" : "nobody says that the service keeps no data (--state stateless)";
  return `${keeps}, and every node would have to write it: name it under constraints.architectures if it can`;
}

/** Whether a plan that requires fencing or a witness may use no more than two nodes for a service. */
function isLimitedToPair(asked: Asked): boolean {
  const { needs, question, services } = asked;
  const maxNodes = (needs.constraints?.maxNodes ?? Number.POSITIVE_INFINITY) / services;
  const isPair = Math.min(maxNodes, Number(question.overrides?.nodes ?? maxNodes)) < 3;
  return isPair && requiresSafeguard(findRequiredSafeguards(asked), "fencing");
}

const NO_STANDBY = "a training job runs on all its nodes at once: there is nothing that a standby could take over";

/** Whether the workload is a training job. */
const isTraining = ({ needs: { services = [] } }: Asked): boolean => services.some(({ kind }) => kind === "training");

/** The traits of an active-passive pair. */
const PAIR: Traits = { strategy: "ha", failsOver: true };

/**
 * Whether a design has one server at each of two sites, for a stateful service with a single writer. This is considered
 * only if an ordinary pair may not span two sites with automatic failover.
 */
export const isPairOfSites = (asked: Asked, design: Traits): boolean =>
  design.secondSite !== undefined &&
  asked.base.state === "stateful" &&
  asked.nodesPerService === 1 &&
  mostSites(asked, PAIR).most === 1;

/** Lists the design choices that the needs rule out for an architecture that is otherwise considered. */
export function leftOut(asked: Asked, architecture: Architecture): string[] {
  if (architecture.defaultNodes === 1) return [];
  const { most, why } = mostSites(asked, architecture);
  const isHeld = most < Math.min(placesOf(asked), MOST_PLACES);
  const noWitness = asked.needs.sites?.third === false && asked.document.network !== undefined;
  return [
    ...(isHeld ? [`in more than ${most === 1 ? "one site" : `${most} sites`}: ${why}`] : []),
    ...(noWitness ? ["with a witness: there is no third place for it"] : []),
  ];
}
