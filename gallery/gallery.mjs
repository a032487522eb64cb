// Renders every kind of chart on one page, with light and dark themes: node gallery/gallery.mjs [FILE.html [OMITTED]]
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseScenarioWithDesign } from "../dist/api/argumentValidation.js";
import { loadPresetCatalog } from "../dist/api/presetCatalog.js";
import {
  compare,
  drill,
  evaluatePlan,
  fit as fitOutages,
  parseCapacityFile,
  parseQuotesFile,
  parseTiersFile,
  planPurchase,
  planSiteRecovery,
  simulate,
  solve,
  stack,
} from "../dist/index.js";
import { planCapacity } from "../dist/planner/sizing/capacity/planCapacity.js";
import * as charts from "../dist/report/charts/chartsByCommand.js";
import { renderChartFigures } from "../dist/report/charts/style/htmlPage.js";
import { renderHtmlPage } from "../dist/report/format/renderHtmlPage.js";
import { simulateChaosExperiment } from "../dist/study/drill/simulateExperiment.js";
import { DEFAULT_RUN_OPTIONS } from "../dist/study/method/solverRunOptions.js";
import { listSweepPoints, runParameterSweep } from "../dist/study/sweep/parameterSweep.js";

/** Enough replications for a chart. The commands use more. */
const OPTIONS = { method: "crude", replications: 200, mttfEvents: 2_000 };
const QUICK_OPTIONS = { ...OPTIONS, replications: 20 };
const readScenario = (name) => readFileSync(new URL(`../scenarios/${name}.yaml`, import.meta.url), "utf8");
/** A plan takes seconds to compute, so these are the ones that test/report/storedPlans.ts stores. */
const readStoredPlan = (name) =>
  JSON.parse(readFileSync(new URL(`../test/fixtures/plans/${name}.json`, import.meta.url), "utf8"));
const readExample = (name) => ({
  name,
  bytes: readFileSync(new URL(`../scenarios/inventory/${name}`, import.meta.url)),
});

function runExperiment(name) {
  const { scenario, design } = parseScenarioWithDesign(readScenario(name), {});
  return simulateChaosExperiment(scenario, design, scenario.experiment);
}

/** Simulates ten architectures at two sizes each. */
function compareTwentyDesigns() {
  const singleSite = ["single", "backup-and-restore", "active-passive", "active-active", "n+1", "quorum"];
  const multiSite = ["pilot-light", "warm-standby", "hot-standby", "multi-site"];
  const designs = [...singleSite, ...multiSite].flatMap((architecture) => {
    const nodes = { single: [1, 1], "backup-and-restore": [1, 1] }[architecture] ?? [4, 6];
    // With spare nodes, an active-active cluster rarely has an outage in so short a run.
    const service = (count) => (architecture === "active-active" ? { service: { need: count } } : {});
    // Nor has one in two sites, unless its servers are very unreliable.
    const failures = architecture === "multi-site" ? { mtbf: "90d", mttr: { exponential: "3d" } } : {};
    return nodes.map((count, i) => ({
      architecture,
      nodes: count,
      ...service(count),
      ...failures,
      downtimeCost: "$200/min",
      seed: String(i),
    }));
  });
  return { results: designs.map((design) => simulate(design, {}, QUICK_OPTIONS)) };
}

/** Sweeps the failover success rate against the manual recovery time. */
function sweepRecovery() {
  const vary = [
    { name: "coverage", values: ["90%", "95%", "99%"] },
    { name: "manualRecovery", values: ["30min", "2h"] },
  ];
  const questions = listSweepPoints(vary).map((place) =>
    parseScenarioWithDesign({ architecture: "active-passive", ...place }, {}),
  );
  return runParameterSweep(vary, questions, { ...DEFAULT_RUN_OPTIONS, ...OPTIONS });
}

/** Plans capacity for three years of growing demand. */
function planGrowth() {
  const service = "{demand: 4000/s, capacityPerNode: 1500/s, growth: 40%}";
  const text = `title: Three years of growth\nneeds: {services: [${service}], objectives: {availability: 99.95%}, horizon: 3y}`;
  return planCapacity({ text, fileName: "gallery", catalog: loadPresetCatalog() }, { zones: 3 }).result;
}

const file = resolve(process.argv[2] ?? ".cache/gallery.html");
/** A second argument is a pattern for the commands to leave out. */
const omitted = process.argv[3] && new RegExp(process.argv[3]);
const sections = {
  "solve scenarios/postgres-two-node.yaml": () =>
    charts.createRunResultCharts(solve(readScenario("postgres-two-node"), {}, OPTIONS)),
  "run scenarios/two-regions-pilot-light.yaml": () =>
    charts.createRunResultCharts(simulate(readScenario("two-regions-pilot-light"), {}, OPTIONS)),
  "run scenarios/reference/Q1.yaml --draw layout": () =>
    selectChart("layout", charts.createRunResultCharts(simulate(readScenario("reference/Q1"), {}, OPTIONS))),
  "run scenarios/training-on-16384-gpus.yaml --draw checkpoints": () =>
    selectChart(
      "checkpoints",
      charts.createRunResultCharts(simulate(readScenario("training-on-16384-gpus"), {}, QUICK_OPTIONS)),
    ),
  "run scenarios/stack/shop-in-three-zones.yaml": () =>
    charts.createServiceStackCharts(stack(readScenario("stack/shop-in-three-zones"), {}, QUICK_OPTIONS)),
  "plan scenarios/decisions/application-budget-25k.yaml": () => {
    const all = charts.createStackPlanCharts(readStoredPlan("application-budget-25k"));
    return new Map([
      ["changes", all.get("front")],
      ["after", all.get("after")],
    ]);
  },
  "compare --arch active-passive,n+1,active-active": () =>
    charts.createComparisonCharts(
      compare(
        [{ architecture: "active-passive" }, { architecture: "n+1" }, { architecture: "active-active" }],
        {},
        OPTIONS,
      ),
    ),
  "compare, with twenty designs": () => charts.createComparisonCharts(compareTwentyDesigns()),
  "sweep --arch active-passive --vary coverage=90%,95%,99% --vary manualRecovery=30min,2h": () =>
    charts.createSweepCharts(sweepRecovery()),
  "capacity --demand 4000/s --capacity-per-node 1500/s --growth 40% --horizon 3y --availability 99.95% --zones 3": () =>
    selectChart("growth", charts.createCapacityCharts(planGrowth())),
  "capacity scenarios/inventory/vms.csv --quotes scenarios/inventory/quotes.csv --growth 15%": async () =>
    charts.createInventoryCapacityCharts(
      planPurchase(
        await parseCapacityFile(readExample("vms.csv")),
        {},
        {
          quotes: await parseQuotesFile(readExample("quotes.csv")),
          growth: "15%",
        },
      ),
    ),
  "plan scenarios/recovery/vms.csv --tiers scenarios/recovery/tiers.csv --restore-rate 400MB/s": async () =>
    charts.createRecoveryPlanCharts(
      planSiteRecovery(
        await parseCapacityFile(readExample("../recovery/vms.csv")),
        { "needs.data.restoreRate": "400MB/s" },
        { tiers: await parseTiersFile(readExample("../recovery/tiers.csv")) },
      ),
    ),
  "fit scenarios/files/outages.csv": () =>
    charts.createOutageHistoryCharts(
      fitOutages(readFileSync(new URL("../scenarios/files/outages.csv", import.meta.url), "utf8")),
    ),
  "plan scenarios/decisions/crm-rto-2d.yaml": () => charts.createPlanCharts(readStoredPlan("crm-rto-2d")),
  "plan --rto 4h --downtime-cost '$12000/h' --draw map": () =>
    selectChart(
      "map",
      charts.createPlanCharts(evaluatePlan({ needs: {} }).plan({ rto: "4h", downtimeCost: "$12000/h" })),
    ),
  "drill scenarios/drills/two-node-split-brain.yaml": () =>
    charts.createDrillCharts(runExperiment("drills/two-node-split-brain")),
  "drill scenarios/drills/retry-storm.yaml": () => charts.createDrillCharts(runExperiment("drills/retry-storm")),
  "drill scenarios/drills/etcd-leader-lost.yaml": () =>
    charts.createDrillCharts(drill(readScenario("drills/etcd-leader-lost"))),
};
const selectChart = (name, all) => new Map([[name, all.get(name)]]);

const htmlSections = [];
for (const [command, draw] of Object.entries(sections)) {
  if (omitted?.test(command)) continue;
  htmlSections.push(
    `<section>\n<h2><code>hasim ${command}</code></h2>\n${await renderChartFigures(await draw())}\n</section>`,
  );
}
mkdirSync(dirname(file), { recursive: true });
writeFileSync(
  file,
  renderHtmlPage("The charts of hasim", ["<h1>The charts of hasim</h1>", ...htmlSections].join("\n")),
);
process.stdout.write(`${file}\n`);
