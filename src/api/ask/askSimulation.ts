// The jobs of `ask` that simulate what a question states: run, compare and drill.

import type { OutageHistoryOptions } from "../../importers/outages/options.js";
import { createDataFile } from "../../input/configFiles/configFileText.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { runStepsCollectingProblems, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { compareJob } from "../../jobs/compare.js";
import { drillJob } from "../../jobs/drill.js";
import { addPurchaseToRun, addSparesForTarget } from "../../jobs/orderJobServers.js";
import { createDrillRequest } from "../../jobs/question/drillRequest.js";
import { listRepeatedFlagValues } from "../../jobs/question/flagValues.js";
import { prepareMeasuredDrill } from "../../jobs/question/measuredDrill.js";
import { parseMethodOptions } from "../../jobs/question/methodOptions.js";
import type { StatedScenario } from "../../jobs/question/statedScenario.js";
import { parseStatedDesign } from "../../jobs/question/statedScenario.js";
import { drillsAllFaults, resolveSurvivalSubject } from "../../jobs/question/survivalSubject.js";
import { createRunRequest, runJob } from "../../jobs/run.js";
import { surviveJob } from "../../jobs/survive.js";
import type { ServiceHours } from "../../objectives/availability.js";
import { stackComparisonResultSchema } from "../../results/comparisonResultSchema.js";
import { drillResultSchema } from "../../results/drillResult.js";
import { toPublicResult } from "../../results/json.js";
import type { RunResult } from "../../results/runResult.js";
import { runResultSchema } from "../../results/runResult.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { stackResultSchema } from "../../results/serviceStackResult.js";
import { survivalResultSchema } from "../../results/survivalResult.js";
import { isWithin } from "../../scenario/question/flagsOfKeys.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { addOutageHistoryComparison } from "../../study/history/compareWithModel.js";
import type { FilteredOutageHistory } from "../../study/history/parseOutageHistorySources.js";
import { parseOutageHistorySources } from "../../study/history/parseOutageHistorySources.js";
import { loadPresetCatalog } from "../presetCatalog.js";
import { readMachineFiles } from "../readQuestionTables.js";
import type { AskedQuestion } from "./askedQuestion.js";
import { describeAsStack, listOverrides, QUESTION_NAME, toStatedScenario } from "./askedQuestion.js";
import { readCompareRequest } from "./comparedDesigns.js";
import { readGivenLog } from "./givenTables.js";
import type { OutcomesByJob } from "./outcomes.js";

/** Returns the scenario of a question, or that of its inventory. */
async function openAskedScenario(question: AskedQuestion): Promise<StatedScenario> {
  const { split, flags, store } = question;
  const paths = [flags.scenario, flags.files].flatMap(listRepeatedFlagValues);
  const inventory = split.subject === "inventory" && (await readMachineFiles(store, paths, flags));
  const text = inventory ? describeAsStack(inventory, flags) : split.text;
  return toStatedScenario(question, text);
}

/** Reads the outage history of a question, if it has one, and returns the function that compares a result with it. */
function prepareHistory(
  { flags, taken, store, machine: { findTimeZone } }: AskedQuestion,
  scenario: Scenario,
): <Result extends RunResult | StackResult>(result: Result) => Result {
  if (flags.history === undefined) return (result) => result;
  const { name, bytes } = store.readFile(String(flags.history));
  const sources = [createDataFile(name, decodeText(bytes))];
  const options: OutageHistoryOptions = Object.fromEntries(
    taken
      .filter(({ path, flag }) => isWithin(path, "history") || flag === "columns")
      .map(({ path, flag }) => {
        const value = flags[flag!];
        return [path.split(".")[1], Array.isArray(value) ? value.join() : value];
      }),
  );
  const load = (chosen: OutageHistoryOptions, serviceHours?: ServiceHours): FilteredOutageHistory =>
    unwrapOrThrowInputError(parseOutageHistorySources(sources, chosen, { findTimeZone, serviceHours }));
  // Problems in the history are reported before the simulation runs.
  load(options);
  return (result) => addOutageHistoryComparison(result, scenario, options, load);
}

/**
 * Answers as `hasim run` does.
 * @param ordersServers true if `capacity` has passed a training job on.
 */
export async function askRun(question: AskedQuestion, ordersServers = false): Promise<OutcomesByJob["run"]> {
  const stated = await openAskedScenario(question);
  const overrides = listOverrides(question);
  const [asked, method] = runStepsCollectingProblems(
    () => createRunRequest(parseStatedDesign(stated, overrides), loadPresetCatalog()),
    () => parseMethodOptions(question.flags, question.machine),
  );
  const addHistory = prepareHistory(question, asked.subject.scenario);
  const request = ordersServers ? addSparesForTarget(asked, stated.read(QUESTION_NAME, overrides)) : asked;
  const outcome = runJob(request, method, { varyDefaults: true });
  if (outcome.kind === "stack")
    return { ...outcome, result: toPublicResult(stackResultSchema, addHistory(outcome.result)) };
  const result = addHistory(outcome.result);
  const ordered = ordersServers && "design" in request.subject ? addPurchaseToRun(result, request.subject) : result;
  return { ...outcome, result: toPublicResult(runResultSchema, ordered) };
}

/** Answers as `hasim compare` does. */
export async function askCompare(question: AskedQuestion): Promise<OutcomesByJob["compare"]> {
  const scenario = await openAskedScenario(question);
  const [request, method] = runStepsCollectingProblems(
    () => readCompareRequest(question, "all", scenario),
    () => parseMethodOptions(question.flags, question.machine),
  );
  const outcome = compareJob(request, method);
  return { ...outcome, result: toPublicResult(stackComparisonResultSchema, outcome.result) };
}

/** Answers as `hasim drill` does. */
export async function askDrill(question: AskedQuestion): Promise<OutcomesByJob["drill"]> {
  const { flags, store } = question;
  const drill = { scenario: await openAskedScenario(question), flags, readOverrides: () => listOverrides(question) };
  if (drillsAllFaults(flags)) {
    const { result, areTargetsMet } = surviveJob(resolveSurvivalSubject(drill));
    return { kind: "survival", result: toPublicResult(survivalResultSchema, result), areTargetsMet };
  }
  const request = createDrillRequest(drill);
  const measured = prepareMeasuredDrill(request, flags);
  const result = measured
    ? measured.judge(await readGivenLog(store.readFile(measured.logFile), measured.columns))
    : drillJob(request).result;
  return { kind: "drill", result: toPublicResult(drillResultSchema, result), areTargetsMet: result.passed };
}
