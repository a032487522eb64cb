import { toPlanRequest, unwrapOrThrowScenarioError } from "../src/api/argumentValidation.js";
import { evaluatePlan } from "../src/api/evaluatePlan.js";
import { range } from "../src/kernel/collections.js";
import { mapDecisions } from "../src/planner/advice/map/decisionMap.js";
import { chooseRecommendation, explainPlan } from "../src/planner/clusterPlan.js";
import type { ScenarioOverrides } from "../src/scenario/commandLineOverrides.js";
import { measureCpuSeconds, median, timeProcess } from "./measure.js";

/*
 * Measures what computing the decision map adds to a plan, in multiples of the CPU time of `run --arch n+1 --nodes 6`,
 * and how long `judge` takes. Each question gets its own process. `npm run bench -- map PATH/hasim.js` takes the unit
 * from another build.
 */
const QUESTIONS: Readonly<Record<string, ScenarioOverrides>> = {
  "RTO and downtime cost": { "objectives.rto": "4h", downtimeCost: "$12000/h" },
  "RTO and RPO": { "objectives.rto": "1h", "objectives.rpo": "15m" },
  availability: { "objectives.availability": "99.99%" },
  "stateless, in a cloud": { "objectives.availability": "99.9%", prices: "cloud", state: "stateless" },
  "loss of a region": { "objectives.rto": "{region: 1h}", "objectives.rpo": "{region: 5m}", prices: "cloud" },
  "two sites": { "objectives.rto": "4h", "objectives.rpo": "15m", "needs.sites.max": "2" },
  "three sites": { "objectives.rto": "1h", "needs.sites.max": "3" },
};

/** Returns the CPU seconds of a plan, of its map, and of the median and the slowest of 40 different judgments. */
function measureQuestion(overrides: ScenarioOverrides) {
  const [outcome, plan] = measureCpuSeconds(() => {
    const found = unwrapOrThrowScenarioError(chooseRecommendation(toPlanRequest("needs: {}", overrides)));
    explainPlan(found);
    return found;
  });
  const [, map] = measureCpuSeconds(() => mapDecisions(outcome));
  const { judge } = evaluatePlan("needs: {}", overrides);
  const judgments = range(40).map(
    (i) =>
      measureCpuSeconds(() => judge({ rto: `${1 + i * i}m`, downtimeCost: `$${1000 * (1 + ((7 * i) % 40))}/h` }))[1],
  );
  return { plan, map, judge: median(judgments), slowestJudge: Math.max(...judgments) };
}

function printTable(hasim: string): void {
  const unit = median(
    range(5).map(() => timeProcess(process.execPath, [hasim, "run", "--arch", "n+1", "--nodes", "6"]).cpu),
  );
  const rows = Object.keys(QUESTIONS).map((question) => {
    const { stdout } = timeProcess(process.execPath, [process.argv[1]!, question]);
    const { plan, map, judge, slowestJudge } = JSON.parse(stdout) as ReturnType<typeof measureQuestion>;
    return {
      question,
      plan: Number((plan / unit).toFixed(2)),
      map: Number((map / unit).toFixed(2)),
      "judge (ms)": Math.round(1000 * judge),
      "slowest (ms)": Math.round(1000 * slowestJudge),
    };
  });
  console.table(rows);
  console.log(`One unit is ${unit.toFixed(2)}s. The median map adds ${median(rows.map(({ map }) => map))} (aim: 1).`);
}

const [argument = "dist/bin/hasim.js"] = process.argv.slice(2);
if (argument in QUESTIONS) console.log(JSON.stringify(measureQuestion(QUESTIONS[argument]!)));
else printTable(argument);
