import type { DomainKind } from "../../cluster/site/sitesSpec.js";
import { doesOneJob, spansSites, type Traits } from "../../cluster/traits.js";
import type { Finding } from "../../input/diagnostics/problem.js";
import type { EnvironmentName } from "../../scenario/environment/environmentSchema.js";
import { priceListName } from "../../scenario/prices/prices.js";
import { block, fieldsOf } from "../document.js";
import { type Asked, scenarioWith } from "../question.js";

/** Matches the path of a failure rate. Heartbeats and health checks have an `every` too, but under `detection`. */
const FAILURE_RATE =
  /^(node|nodeClasses|sites|network|storage|commonCause|disruptions|corruption)\b(?!.*\.(detection|heartbeat)\b).*\.(life|every)\b/;

/** Whether a request specifies any failure rate instead of leaving all of them to the presets. */
const hasOwnFailureData = ({ document }: Asked): boolean =>
  [...fieldsOf(document).keys()].some((path) => FAILURE_RATE.test(path));

/**
 * Decides which outages from outside the cluster a plan counts: those of the environment that the request names (or of
 * a typical one, if all failure data come from presets), and always the bad releases of `changes:`. Candidates are then
 * parsed without these outages.
 */
export function assumeEnvironment(asked: Asked): Asked {
  const { document, base } = asked;
  const specified = document.environment as EnvironmentName | undefined;
  const assumed = hasOwnFailureData(asked) ? undefined : "typical";
  const name = specified === "none" ? undefined : (specified ?? assumed);
  if (name === undefined && document.changes === undefined) return asked;
  // `environment: cloud` also selects cloud prices, which the cluster must keep when it is parsed alone.
  const prices = name === "cloud" && document.prices === undefined && base.prices.name === name && { prices: name };
  const separated: Asked = {
    ...asked,
    document: { ...document, ...prices },
    environment: { name, exposures: new Map(), disruptions: new Map() },
  };
  const cluster = scenarioWith(separated, {});
  return "problems" in cluster
    ? separated
    : { ...separated, base: { ...base, spec: cluster.spec, assumptions: cluster.assumptions } };
}

/** Reports an RTO or RPO that is meant to cover the environment's outages too, which a plan cannot design for. */
export function checkCoverage({ environment, base, document }: Asked): Finding | undefined {
  const { covers, rto, rpo } = base.objectives;
  if (!environment || covers !== "all" || (rto ?? rpo) === undefined) return undefined;
  const isNeed = block(block(document.needs).objectives).covers !== undefined;
  return {
    path: [...(isNeed ? ["needs"] : []), "objectives", "covers"],
    message:
      'a plan cannot meet "all": it designs for failures of the cluster, and for the classes that an RTO or RPO names',
    suggestion: "cluster",
  };
}

/** Returns the environment that is typical of a price list. */
export const findTypical = (priceList: string | undefined): EnvironmentName =>
  priceList === "cloud" ? "cloud" : "datacenter";

/** Returns the environment of candidates with a given price list; undefined if the plan assumes none. */
export const nameEnvironment = ({ environment }: Asked, priceList: string | undefined): EnvironmentName | undefined =>
  environment?.name === "typical" ? findTypical(priceList) : environment?.name;

/** Returns the kind of failure domain that an environment offers for spreading nodes. */
export const findSpreadKind = (name: EnvironmentName): DomainKind => (name === "cloud" ? "zone" : "rack");

/**
 * Lists the kinds of failure domain over which a plan may spread a design, one for each environment that its price
 * lists imply.
 */
export function listSpreadKinds(asked: Asked, design: Traits): DomainKind[] {
  // Racks under `network:` already say where the nodes are.
  if (spansSites(design) || doesOneJob(design) || block(asked.document.network).racks !== undefined) return [];
  const lists = asked.needs.prices?.map(priceListName) ?? [asked.base.prices.name];
  return [...new Set(lists.flatMap((list) => nameEnvironment(asked, list) ?? []).map(findSpreadKind))];
}
