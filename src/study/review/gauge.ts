import type { Service } from "../../importers/description/service.js";
import { settingsIn } from "../../importers/inForce.js";
import { valuesIn } from "../../importers/scenarioOf.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { BoundedCache, remembered } from "../../kernel/remembered.js";
import { quantiles } from "../../metrics/quantiles.js";
import type { FaultKind } from "../../platforms/protocol.js";
import type { Estimate, Quantiles } from "../../results/result.js";
import { NO_ENVIRONMENT } from "../../scenario/environment/environment.js";
import { readScenario } from "../../scenario/readScenario.js";
import type { Scenario } from "../../scenario/scenario.js";
import { answer, designOf } from "../answer.js";
import { playDrill } from "../drill/drill.js";
import { type Ask, DEFAULT_ASK } from "../method/ask.js";

/** Rough run options: a finding needs only two digits, and there may be dozens of findings. */
const BRIEFLY: Ask = { ...DEFAULT_ASK, precision: 0.1, maxEvents: 250_000, mttfEvents: 1 };

/** The failover time if every failover waits for an operator. */
const NEVER = quantiles(Float64Array.of(Number.POSITIVE_INFINITY), DEFAULT_ASK.level);

/**
 * Evaluates services in isolation, caching identical ones. Each method returns undefined if the service cannot be
 * evaluated.
 */
export interface Gauge {
  /** Returns the downtime in seconds per year. `splitBrains` returns incidents per year. */
  downtime(service: Service): Estimate | undefined;
  splitBrains(service: Service): Estimate | undefined;
  /** Returns the seconds until the clients recover. */
  failover(service: Service, fault?: FaultKind): Quantiles | undefined;
}

/**
 * With more services than this, they share the event budget and use plain Monte Carlo: choosing a method would take
 * longer.
 */
const MANY = 8;

export function gaugeWith(catalogue: Catalogue, services: number): Gauge {
  const shared: Ask = { ...BRIEFLY, method: "crude", maxEvents: (BRIEFLY.maxEvents * MANY) / services };
  const once = <T>(find: (scenario: Scenario) => T | undefined) => {
    const evaluate = remembered((text: string) => {
      const read = readScenario(text, "service", catalogue);
      return "problems" in read ? undefined : find(read.scenario);
    }, new BoundedCache());
    return (written: object): T | undefined => evaluate(JSON.stringify(written));
  };
  const answered = (ask: Ask) =>
    once((scenario) => {
      const question = designOf({ ...scenario, environment: NO_ENVIRONMENT });
      return "complaints" in question ? undefined : answer(question.scenario, question.design, ask);
    });
  // Rare-event simulation favors only what leads to downtime, so split-brain incidents are counted at their natural
  // rate.
  const split = answered({ ...shared, maxEvents: 100_000 });
  const down = answered(services > MANY ? shared : BRIEFLY);
  const drill = once((scenario) => {
    try {
      return playDrill(scenario, scenario.drill!);
    } catch (error) {
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  });
  return {
    downtime: (service) => down(valuesIn(service))?.downtimePerYear,
    splitBrains: (service) => split(valuesIn(service))?.splitBrain.incidentsPerYear,
    failover(service, fault = "hostLoss") {
      const { fields, othersServe } = service;
      if (fields.coverage?.value === "0%") return NEVER;
      const played = drill({
        drill: { platform: fields["platform.name"]?.value, fault, settings: settingsIn(service) },
      });
      return othersServe ? played?.timeToDetect : played?.timeToClients;
    },
  };
}
