import type { Assumption } from "../../input/presets/assumption.js";
import { formatDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";
import { omitUndefined } from "../../kernel/collections.js";
import type { EnvironmentSummary } from "../../results/planEnvironment.js";
import type { EnvironmentName } from "../../scenario/environment/environmentSchema.js";
import type { Candidate } from "../candidates/candidates.js";
import { block, type Document } from "../document.js";
import { type Asked, scenarioWith } from "../question.js";
import { planPresets } from "../settings/planPresets.js";
import { findTypical } from "./assumeEnvironment.js";
import { listCauses } from "./causes.js";
import { describePractices } from "./describeExposure.js";
import { sumHours } from "./exposure.js";
import { adoptPractices, countPracticeHours } from "./practices.js";

/** Returns a candidate's environment, or else the one that is typical of its prices. */
export const nameSurroundings = ({ exposure, scenario }: Candidate): EnvironmentName =>
  exposure?.name ?? findTypical(scenario.prices.name);

/** Summarizes which environment a plan assumed and what it adds to a candidate, or what a typical one would add. */
export function summarizeEnvironment(asked: Asked, candidate: Candidate, isRecommended: boolean): EnvironmentSummary {
  const { exposure, changes, practices = [] } = candidate;
  const name = nameSurroundings(candidate);
  const isIncluded = exposure?.name !== undefined;
  const counted = exposure?.adopted.outages ?? [];
  const outages = isIncluded
    ? counted
    : (describePractices(asked, changes, name, practices)?.outages ?? []).filter(({ cause }) =>
        counted.every((one) => one.cause !== cause),
      );
  const downtimePerYear = outages.reduce((sum, { unavailability }) => sum + unavailability * YEAR, 0);
  const isSpecified = asked.document.environment !== undefined;
  const [added, place] = [
    formatDuration(downtimePerYear),
    `${isSpecified && isIncluded ? "" : "typical "}${name} environment`,
  ];
  const source = `${isSpecified ? "Includes the" : "Assumes a"} ${place}`;
  const included = isRecommended ? `${source}, which causes ${added}/year of the downtime.` : `${source}.`;
  return {
    name,
    isIncluded,
    isSpecified,
    downtimePerYear,
    causes: listCauses(outages),
    text: isIncluded ? included : `Not included: a ${place} would add ${added} of downtime/year.`,
  };
}

/** Returns notes on how to read a plan's metrics when an environment is included. */
export function explainEnvironment({ exposure, scenario }: Candidate): string[] {
  if (!exposure) return [];
  const { rangeFactor } = scenario.environment;
  return [
    "the RTO, the RPO, what moves the downtime and what takes the service down are those of the cluster alone",
    ...(exposure.name
      ? [
          `real services differ from a typical one by up to a factor of ${rangeFactor}; confidence intervals do not include that`,
        ]
      : []),
  ];
}

/** Adds the environment and the practices to the scenario of a candidate's cluster, so that `run` counts what the plan counted. */
export function writeEnvironment(scenario: Document, { exposure, copies }: Candidate): Document {
  if (!exposure) return scenario;
  const { adopted } = exposure;
  const objectives = block(scenario.objectives);
  const hours = sumHours(adopted) / copies;
  return {
    ...scenario,
    ...omitUndefined(adopted.keys),
    ...(hours > 0 && { staffHours: Number(scenario.staffHours ?? 0) + hours }),
    ...((objectives.rto ?? objectives.rpo) !== undefined && { objectives: { ...objectives, covers: "cluster" } }),
  };
}

/** Lists the presets behind a candidate's practices and its environment's outages. */
export function listEnvironmentAssumptions(asked: Asked, candidate: Candidate): Assumption[] {
  const { exposure, changes, scenario } = candidate;
  if (!exposure) return [];
  const { practices, keys } = exposure.adopted;
  const presets = planPresets(asked);
  adoptPractices(asked.document, practices, presets);
  for (const practice of practices) countPracticeHours(practice, presets);
  const modeled = scenarioWith(asked, { ...changes, ...keys, state: scenario.state });
  const isNew = ({ what }: Assumption): boolean => scenario.assumptions.every((one) => one.what !== what);
  return [...("problems" in modeled ? [] : modeled.assumptions.filter(isNew)), ...presets.assumptions];
}
