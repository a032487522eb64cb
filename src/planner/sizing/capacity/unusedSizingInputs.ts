import { advice, flag, forTerminal, say } from "../../../input/format/messages/message.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { explainUnusedSimulationFields, explainUnusedStackFields } from "../../../study/stack/stackInputs.js";
import { explainUnusedFailoverFields, explainUnusedQualifiers } from "../../../study/unusedInputs/clusterInputs.js";
import {
  findUnusedInputs,
  type ReasonsForNoEffect,
  type UnusedInput,
} from "../../../study/unusedInputs/findUnusedInputs.js";
import type { ParsedPlanRequest, PlanRequest } from "../../request/planRequest.js";
import { listRequestInputs } from "../../request/requestInputs.js";
import type { PurchaseRequest } from "../purchase/purchaseRequest.js";
import {
  explainUnusedPurchaseOptions,
  explainUnusedServerPrice,
  listPurchaseInputs,
} from "../purchase/unusedPurchaseInputs.js";

const AROUND_THE_CLOCK = "the size is chosen for the availability around the clock";

const explainUnusedSiteLoss = (request: PlanRequest): ReasonsForNoEffect => ({
  "needs.survive":
    listRequestInputs(request)["needs.survive"]?.value !== "none" &&
    say`the size is chosen for the failures of nodes${forTerminal(" (see hasim plan --survive)")}`,
});

/**
 * Lists the inputs that cannot affect the size for a load.
 * @param bought the design at the size that is recommended.
 */
export const listUnusedLoadInputs = (
  { request, base, demand }: ParsedPlanRequest,
  purchase: PurchaseRequest,
  bought: ScenarioWithDesign,
): UnusedInput[] =>
  findUnusedInputs(
    { ...listRequestInputs(request), ...listPurchaseInputs(purchase) },
    {
      ...explainUnusedSiteLoss(request),
      // In a file, the number of nodes describes today's cluster.
      nodes:
        request.overrides?.nodes &&
        say`the command chooses the number of nodes${advice` (state those that you have with ${flag("--owned")})`}`,
      "objectives.hours": AROUND_THE_CLOCK,
      "objectives.days": AROUND_THE_CLOCK,
      ...explainUnusedFailoverFields(bought.scenario, bought.design),
      ...explainUnusedQualifiers([base.objectives]),
      ...explainUnusedPurchaseOptions(purchase, demand!.growth),
      ...explainUnusedServerPrice(purchase),
    },
  );

/** Lists the inputs that cannot affect the sizes of a stack's pools. */
export const listUnusedPoolInputs = (
  request: PlanRequest,
  purchase: PurchaseRequest,
  today: ServiceStackWithDesigns,
): UnusedInput[] =>
  findUnusedInputs(
    { ...listRequestInputs(request), ...listPurchaseInputs(purchase) },
    {
      ...explainUnusedStackFields(today),
      ...(!today.clusters.some(Boolean) && {
        "prices.server":
          today.stack.pools!.every(({ pricePerHost }) => pricePerHost !== undefined) && "each pool has its own price",
      }),
      ...explainUnusedSiteLoss(request),
      ...explainUnusedSimulationFields(today.clusters.some(Boolean)),
      ...explainUnusedPurchaseOptions(purchase, purchase.growth ?? 0),
    },
  );
