import type { Design } from "../../architectures/architecture.js";
import { designsThat } from "../../architectures/registry.js";
import { PRICED_DOWN } from "../../cluster/demands/priceProfile.js";
import { isClusterModel } from "../../cluster/model.js";
import type { Warning } from "../../cluster/section.js";
import { withRecipe } from "../../kernel/tasks/recipes.js";
import { serviceHoursOf } from "../../objectives/availability.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Account } from "../../solvers/simulation/observers/account.js";
import { PricedDowntime } from "../../solvers/simulation/observers/pricedDowntime.js";
import { describeHourlyPrice } from "../outageCost.js";
import { backlog } from "./backlog.js";
import { savedWork } from "./checkpoints/savedWork.js";
import { deadlines } from "./deadlines.js";
import { demandOver } from "./demandOver.js";
import { enoughNodes, latencyByNodes } from "./pools.js";
import { downInHours, goesByHours } from "./serviceHours.js";

/** Builds an account for each thing that a scenario tracks about its workload beyond availability. */
export const accountsOf = withRecipe("accounts", (scenario: Scenario, { model }: Design): Account[] => {
  const hours = serviceHoursOf(scenario.objectives);
  const inHours = hours && goesByHours(scenario) ? [downInHours(hours)] : [];
  const hourly = model.levels.includes(PRICED_DOWN) ? describeHourlyPrice(scenario) : undefined;
  // This needs an account because no state of the model records how long an outage has lasted.
  const priced = hourly && scenario.downtimeCost?.later ? [new PricedDowntime(model, hourly)] : [];
  return [...inHours, ...priced, ...workOf(scenario, model)];
});

function workOf({ spec }: Scenario, model: Design["model"]): Account[] {
  const { checkpoints, stream, batch, requests, pattern } = spec;
  const demand = demandOver(pattern);
  const { slots, room = 1 } = isClusterModel(model) ? model.cluster.plant : { slots: 1 };
  // If several pods share a node, each has its share of the capacity, and a lost node takes all its pods down.
  const load = spec.load && { ...spec.load, capacityPerNode: spec.load.capacityPerNode / room };
  const pool = { slots, lostAtOnce: room > 1 ? Math.ceil(slots / spec.nodes) : 1 };
  if (model.services.count > 1) return [];
  return [
    ...(checkpoints ? [savedWork(checkpoints, model)] : []),
    ...(stream && load ? [backlog(stream, load, demand, slots, model)] : []),
    ...(batch ? [deadlines(batch, model)] : []),
    ...(requests && load ? [latencyByNodes(requests, load, demand, pool, model)] : []),
    ...(pattern && pattern.growth > 0 && load ? [enoughNodes(pattern.growth, load, pool)] : []),
  ];
}

/** Warns of workload requirements that this design cannot evaluate or meet. */
export function workWarnings({ spec }: Scenario, { model }: Design): Warning[] {
  const { stream, batch, requests, load, pattern } = spec;
  const { count } = model.services;
  const asked = Object.entries({ stream, batch, requests }).flatMap(([name, is]) => (is ? [name] : []));
  if (asked.length > 0 && count > 1) {
    const text = `${asked.join(", ")}: what waits is followed for one service, and this design runs ${count}; ask for one of them (${designsThat(({ standbysFollow }) => standbysFollow).join(", ")})`;
    return [{ code: "several-services", text }];
  }
  const usesHours = stream || requests || model.levels.includes(PRICED_DOWN);
  if (demandOver(pattern).mean < 1 && !usesHours && isClusterModel(model) && model.cluster.periods === null) {
    const text = "the hours of pattern: change nothing here: a node serves alone, whatever is asked of it";
    return [{ code: "pattern-without-shared-load", text }];
  }
  const slots = isClusterModel(model) ? model.cluster.plant.slots : 1;
  if (!stream || !load || slots * load.capacityPerNode > demandOver(pattern).mean * load.demand) return [];
  const text = "all nodes together do no more than comes in: after an outage it is never caught up with";
  return [{ code: "never-caught-up", text }];
}
