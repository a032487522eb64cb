import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { usesSimulation } from "../../metrics/solverMetricsResult.js";
import { identifyBehavior } from "../design/identifyBehavior.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import {
  combineOutageUnavailability,
  combineUnavailability,
  type UnavailabilityByCause,
} from "../environment/environmentOutages.js";
import { listOutagesInSeries } from "../environment/measureInSeries.js";
import { isolateCluster } from "../judgeDesign.js";
import type { DowntimeReadings } from "./downtimeReadings.js";
import type { DowntimeReader } from "./simulatedReadings.js";

/** Reads the variants of a scenario as its result was found: the cluster alone, and the environment in closed form. */
interface SeriesReading {
  /** Returns the cluster of a variant. Variants that differ only in their environment share one. */
  isolate(variant: ScenarioWithDesign): ScenarioWithDesign;
  /** Turns a reader of such clusters into one of the variants. */
  addEnvironment(readCluster: DowntimeReader): DowntimeReader;
}

/** The model of a cluster can be large. */
const KEPT_CLUSTERS = 16;

export function createSeriesReading(): SeriesReading {
  const clusters = new BoundedCache<ScenarioWithDesign>(KEPT_CLUSTERS);
  const isolate = memoize(({ scenario }: ScenarioWithDesign) => {
    const cluster = isolateCluster(scenario);
    return getOrCompute(clusters, identifyBehavior(cluster.scenario), () => cluster);
  }, new WeakMap());
  return {
    isolate,
    addEnvironment(readCluster) {
      const read = memoize(readCluster, new WeakMap());
      return (variant) => {
        const own = read(isolate(variant));
        return own && addOutages(own, listOutagesInSeries(variant.scenario));
      };
    },
  };
}

function addOutages(own: DowntimeReadings, outages: readonly UnavailabilityByCause[]): DowntimeReadings {
  const down = combineOutageUnavailability(outages);
  // A simulation has a reading of each cause for each replication.
  const count = usesSimulation(own.method) ? own.total.length : 1;
  const added = outages.map(
    ({ cause, unavailability }) => [`environment:${cause}`, Array<number>(count).fill(unavailability)] as const,
  );
  return {
    ...own,
    total: own.total.map((reading) => combineUnavailability(reading, down)),
    breakdowns: own.breakdowns.map((causes) => new Map([...causes, ...added])),
  };
}
