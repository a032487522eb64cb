// The requests to the planner for one service from which the applications of a table get their designs.

import { createInputError, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { isObject } from "../../kernel/collections.js";
import { filterOverrides, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { readDocument } from "../recovery/recoverySelection.js";
import type { ParsedPlanRequest, PlanRequest } from "../request/planRequest.js";
import { extractPlanRequirements, listStatedObjectives } from "../request/planRequirements.js";
import { resolvePlanRequest } from "../search/planProblem.js";

/** The fields that the recovery of the whole site decides or reads, and those that each row has of its own. */
const FIELDS_OF_SITE =
  /^(?:needs\.)?(?:recovery\.(?:strategy|place)$|ransomware\b|downtimeCost$|objectives\.(?:rto|rpo)$|surviveRansomware|immutableCopy|budget|data\.(?:size|writeRate|link)|dataSize$)/;

/** Returns the keys of a scenario without those fields. */
const omitFieldsOfSite = (fields: unknown, prefix = ""): unknown =>
  isObject(fields) && !Array.isArray(fields)
    ? Object.fromEntries(
        Object.entries(fields)
          .filter(([key]) => !FIELDS_OF_SITE.test(prefix + key))
          .map(([key, value]) => [key, omitFieldsOfSite(value, `${prefix}${key}.`)]),
      )
    : fields;

/** What a table of applications asks of all its designs. */
export interface CommonNeeds {
  readonly request: PlanRequest;
  /** The highest cost of a second of downtime, with its currency. */
  readonly price: { readonly perSecond: number; readonly currency: string };
  readonly hasTargets: boolean;
}

/** @throws InputError if a request asks for something that only the plan for one service judges. */
function rejectOtherNeeds(context: ParsedPlanRequest): void {
  const { base, services, demand, needs, request } = context;
  const stated = (test: RegExp): boolean => Object.keys(request.overrides ?? {}).some((path) => test.test(path));
  const [other] = [
    ...listStatedObjectives(extractPlanRequirements(context)).map((name) => `a target for ${name}`),
    ...(demand || services > 1 ? ["a load or a number of services"] : []),
    ...(base.slaCredit ? ["SLA credits"] : []),
    ...(needs.today ? ["today's setup, which the column Today gives"] : []),
    ...(stated(/^(?:architecture|nodes)$/) || needs.constraints?.architectures
      ? ["an architecture or a number of nodes"]
      : []),
    ...(context.environment?.scope === "production" ? ["the production scope"] : []),
  ];
  if (other)
    throw createInputError(
      request.fileName,
      `a table of applications is planned by its prices, its RTOs and its RPOs, and does not take ${other}; remove that, or plan one application without the table`,
    );
}

/**
 * Resolves the request for the servers of one platform.
 * @param servers more than one asks for a spare that they share.
 * @throws InputError
 */
export function resolveDesignRequest(
  { request, price, hasTargets }: CommonNeeds,
  platform?: string,
  servers = 1,
): ParsedPlanRequest {
  const stated = filterOverrides(request.overrides ?? {}, (path) => !FIELDS_OF_SITE.test(path));
  const document = readDocument({ ...request, overrides: {} });
  const text = JSON.stringify(omitFieldsOfSite(document));
  const overrides: ScenarioOverrides = {
    ...(hasTargets && document.needs?.survive === undefined && { "needs.survive": "site" }),
    ...stated,
    downtimeCost: `${formatForInput(Math.max(1, Math.round(3600 * price.perSecond)))} ${price.currency}/h`,
    ...(platform && { "needs.constraints.platforms": platform }),
    ...(servers > 1 && { "needs.services.0.count": `${servers}` }),
  };
  const context = unwrapOrThrowInputError(resolvePlanRequest({ ...request, text, overrides }));
  if (servers === 1) rejectOtherNeeds(context);
  return context;
}
