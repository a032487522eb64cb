// The stated values that the designs of a plan or a purchase do not depend on.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { lazily } from "../../kernel/memoize.js";
import { getCoordinatorRules } from "../../platforms/clusterRules/coordinators.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { readBlock, type ScenarioFields } from "../../scenario/scenarioFields.js";
import { listStatedValues, type StatedValue } from "../../scenario/statedValues.js";
import {
  createValueProbe,
  isDroppedByAll,
  isWarnedOf,
  selectExaminedValues,
  type ValueProbe,
} from "../../study/droppedValues/droppedValues.js";
import { explainDroppedValues, listObjectivesMissedBy } from "../../study/droppedValues/explainDroppedValues.js";
import type { UnusedInput } from "../../study/unusedInputs/findUnusedInputs.js";
import type { RequestWithOverrides } from "./resolveRequestKeys.js";

/** Lists the values of a request to examine. Of a stack's services, these are the ones that flags set. */
export const listRequestValues = ({ text = "{}", catalog, overrides }: RequestWithOverrides): StatedValue[] =>
  selectExaminedValues(listStatedValues(parseAndNormalizeScenario(text, "", catalog, overrides))).filter(
    ({ path, isFlag }) => isFlag || path[0] !== "stack",
  );

/** Creates the probe of a design, given as the scenario that `--out` would write. */
export const createDesignProbe = (
  { catalog }: RequestWithOverrides,
  write: () => ScenarioFields | undefined,
): ValueProbe =>
  createValueProbe(() => {
    const parsed = parseScenario(JSON.stringify(write() ?? {}), "", catalog);
    return "problems" in parsed ? undefined : parsed;
  });

const omitCoordinatorPlaces = (design: ScenarioFields): ScenarioFields =>
  design.platform ? { ...design, platform: { ...readBlock(design.platform), coordinatorsIn: undefined } } : design;

/** Checks whether a value is the number of coordinators that a design has placed, and so pays for. */
function countsPlacedCoordinators({ path }: StatedValue, { platform, spec }: Scenario): boolean {
  if (!platform?.coordinatorsIn) return false;
  const setting = getCoordinatorRules(platform.name, platform.settings, spec.nodes)?.setting;
  return path.join(".") === `platform.settings.${setting}`;
}

/** What the planner reads itself, to build and to choose designs. A finished design need not depend on it. */
const READ_BY_PLANNER =
  /^(needs(?!\.data\.(dailyChange|link|reduction)|\.siteLossEvery)|replication|requests|dataLossCost|dataValue|changes|repairContracts)\b|^defaults\.(settings|safeguards|practice|rollout|licenses|hosts\.(horizon|availability)|backup\.(every|restore)$|recovery\.lag|fencing\.success)|\.minHosts$/;

/** An automatic decision is also a consent, as `needs.constraints.automaticSiteFailover` is. */
const isReadByPlanner = ({ path, value }: StatedValue): boolean =>
  READ_BY_PLANNER.test(path.join(".")) || (path.join(".") === "recovery.declare" && value === "automatic");

/**
 * Lists the values that none of a plan's designs uses, and the times that the first one drops although they would miss a target.
 * @param designs the recommended one first. The others are read only if it leaves a value unused.
 * @param recommended its scenario, with the targets of the request.
 * @param warnings those that the plan has already.
 */
export function listDroppedPlanInputs(
  request: RequestWithOverrides,
  designs: IterableIterator<() => ScenarioFields>,
  recommended: Scenario,
  warnings: readonly ScenarioWarning[],
): UnusedInput[] {
  const values = listRequestValues(request);
  // The places that a plan gives to coordinators follow from the platform's settings, and would fit no other value of those.
  const keepsPlaces = values.some(({ path }) => path.includes("coordinatorsIn"));
  const createProbe = (write: () => ScenarioFields) =>
    createDesignProbe(request, () => (keepsPlaces ? write() : omitCoordinatorPlaces(write())));
  const first = designs.next();
  const own = first.done ? [] : [createProbe(first.value)];
  const listOthers = lazily(() => Array.from(designs, createProbe));
  function* yieldProbes(): Generator<ValueProbe> {
    yield* own;
    yield* listOthers();
  }
  const dropped = values.filter((value) => {
    if (isReadByPlanner(value)) return false;
    // The probes lack the places, and with them the effect of their number.
    if (!keepsPlaces && countsPlacedCoordinators(value, recommended)) return false;
    if (listObjectivesMissedBy(value, recommended).length > 0) return isDroppedByAll(value, own);
    return !isWarnedOf(value, warnings) && isDroppedByAll(value, yieldProbes());
  });
  return explainDroppedValues(dropped, recommended, "the recommendation does not depend on it").map(limitToRecommended);
}

/** A time that would miss a target was tried on the recommendation alone. It may be what has ruled out the other designs. */
const limitToRecommended = (input: UnusedInput): UnusedInput =>
  input.wouldMiss?.length
    ? {
        ...input,
        unaffected: "the recommended design",
        ...(input.field === "recovery.declare" && {
          reason: "no operator decides in it. That input also rules out a standby site that takes over by itself",
        }),
      }
    : input;
