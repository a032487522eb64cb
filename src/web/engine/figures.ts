import { questionIn, stackIn } from "../../api/question.js";
import { varied } from "../../api/varied.js";
import { printableAnswer } from "../../input/diagnostics/printable.js";
import { YEAR } from "../../input/units/time.js";
import {
  describeLargestCauses,
  describeRisk,
  type Forecasted,
  formatClusterDowntime,
  formatProduction,
  formatRange,
  listRisks,
  listWarnings,
  nameEnvironment,
  nameSubject,
} from "../../report/forecast/words.js";
import { briefText } from "../../report/run/briefText.js";
import { briefStack } from "../../report/stack.js";
import { inJson } from "../../results/json.js";
import { type Result, resultSchema } from "../../results/result.js";
import { type StackResult, stackSchema } from "../../results/stack.js";
import type { Scenario } from "../../scenario/scenario.js";
import { answer } from "../../study/answer.js";
import { inputUncertainty } from "../../study/inputUncertainty.js";
import { type Ask, DEFAULT_ASK } from "../../study/method/ask.js";
import { answerStack } from "../../study/stack/stackAnswer.js";
import { type Draft, draftOf, PLAIN, read } from "./draft.js";

/** The long-run metrics that the page shows. Unavailability, downtime and outages are per service. */
export interface Figures
  extends Pick<Result, "unavailability" | "downtimePerYear" | "outagesPerYear" | "objectives" | "warnings"> {
  readonly forecast: ShownForecast | undefined;
  readonly name: string;
  /** The scenario's other settings, field by field, which distinguish designs with the same name. */
  readonly fields: readonly string[];
  readonly services: number;
  readonly cost: Pick<StackResult["cost"], "infrastructure" | "outage" | "currency">;
  /** How often per year an active node is falsely declared dead, because it stalls or its heartbeats are lost. */
  readonly falseFailovers: number;
  /** The text and JSON output of `hasim run`. Rough estimates have none. */
  readonly printed?: { readonly text: string; readonly json: string };
}

/** A production forecast, phrased as on the command line. Downtimes are per year and service. */
export interface ShownForecast {
  readonly isModeled: boolean;
  /** "cluster" or "stack". `alone` is its downtime without the environment. */
  readonly subject: string;
  readonly alone: string;
  readonly inProduction: string;
  /** The environment, the range and the largest causes. */
  readonly context: string;
  readonly risks: readonly string[];
}

function showForecast(result: Forecasted, modeled: Result["downtimePerYear"]): ShownForecast | undefined {
  const { forecast } = result;
  const subject = nameSubject(result);
  return (
    forecast && {
      isModeled: forecast.isModeled,
      subject,
      alone: formatClusterDowntime(forecast, modeled),
      inProduction: formatProduction(forecast),
      context: `In a typical ${nameEnvironment(forecast)}; 90% range ${formatRange(forecast)}. Largest causes: ${describeLargestCauses(forecast, subject)}.`,
      risks: listRisks(forecast).map(describeRisk),
    }
  );
}

export const ROUGH: Partial<Ask> = { method: "crude", maxEvents: 20_000, mttfEvents: 1000 };

/**
 * Evaluates a scenario as `hasim run` does or, if `limit` is given, computes a rough first estimate.
 * @throws InputError
 */
export function figuresOf(text: string, limit?: Partial<Ask>): Figures {
  const ask = { ...DEFAULT_ASK, ...limit };
  const asked = read(text);
  const fields = fieldsOf(draftOf(text)).filter((field) => !UNTOLD.test(field));
  const stack = stackIn(asked);
  if (stack) {
    const result = answerStack(stack, ask);
    const figures = {
      ...result,
      warnings: listWarnings(result),
      forecast: showForecast(result, result.downtimePerYear),
      name: result.understood,
      fields,
      services: 1,
      falseFailovers: 0,
    };
    if (limit) return figures;
    return {
      ...figures,
      printed: { text: briefStack(printableAnswer(result), PLAIN), json: inJson(stackSchema)(result) },
    };
  }
  const question = questionIn(asked);
  const found = answer(question.scenario, question.design, ask);
  const { architecture, understood, perService, cost, objectives } = found;
  const name = `${architecture}: ${understood}`;
  const figures = {
    ...perService,
    name,
    fields,
    cost,
    objectives,
    warnings: listWarnings(found),
    forecast: showForecast(found, perService.downtimePerYear),
    falseFailovers: falseFailoversOf(question.scenario),
  };
  if (limit) return figures;
  const result = { ...found, ...inputUncertainty(varied(question, asked), found, ask) };
  return {
    ...figures,
    printed: { text: briefText(printableAnswer(result), PLAIN), json: inJson(resultSchema)(result) },
  };
}

const UNTOLD = /^(title|description|architecture|nodes|expect|experiment)\b/;

/**
 * Describes each field of a block, such as "takeover 5s" or "detection heartbeat misses 3". A list is described by its
 * length.
 */
const fieldsOf = (block: Draft): string[] =>
  Object.entries(block).flatMap(([key, value]) => {
    const inner = Array.isArray(value) ? [value.length] : value instanceof Object ? fieldsOf(value) : [value];
    return inner.length > 0 ? inner.map((field) => `${key} ${field}`) : [key];
  });

function falseFailoversOf({ spec }: Scenario): number {
  const suspicion = spec.network?.suspicion;
  const stall = spec.classes[0].modes.find(({ passes, recovery }) => passes && recovery === "failover");
  return (suspicion ? YEAR / (suspicion.again.mean + suspicion.heard.mean) : 0) + (stall ? YEAR / stall.life.mean : 0);
}
