// Every chart from a scenario, on one page for light and dark screens: node gallery/gallery.mjs [FILE.html]
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { loadCatalogue } from "../dist/api/catalogue.js";
import { questionFrom } from "../dist/api/given.js";
import { compare, DEFAULT_ASK, drill, fit as fitted, plan, simulate, solve, stack } from "../dist/index.js";
import { capacity } from "../dist/planner/capacity/capacity.js";
import * as charts from "../dist/report/charts/chartsOf.js";
import { figures, page } from "../dist/report/charts/style/page.js";
import { placesOf, sweep } from "../dist/study/compare/sweep.js";
import { playExperiment } from "../dist/study/drill/experiment.js";

/** Enough for a picture; a command looks closer. */
const ASK = { method: "crude", replications: 200, mttfEvents: 2_000 };
const FEW = { ...ASK, replications: 20 };
const text = (name) => readFileSync(new URL(`../scenarios/${name}.yaml`, import.meta.url), "utf8");

function experiment(name) {
  const { scenario, design } = questionFrom(text(name), {});
  return playExperiment(scenario, design, scenario.experiment);
}

/** Ten designs of two sizes. */
function twenty() {
  const small = ["single", "backup-and-restore", "active-passive", "active-active", "n+1", "quorum"];
  const between = ["pilot-light", "warm-standby", "hot-standby", "multi-site"];
  const designs = [...small, ...between].flatMap((architecture) => {
    const nodes = { single: [1, 1], "backup-and-restore": [1, 1] }[architecture] ?? [4, 6];
    // With spare nodes, an active-active cluster rarely has an outage in so short a run.
    const service = (count) => (architecture === "active-active" ? { service: { need: count } } : {});
    return nodes.map((count, i) => ({
      architecture,
      nodes: count,
      ...service(count),
      downtimeCost: "$200/min",
      seed: String(i),
    }));
  });
  return { results: designs.map((design) => simulate(design, {}, FEW)) };
}

/** Takeovers that work and the time of a person, each with the others. */
function grid() {
  const vary = [
    { name: "coverage", values: ["90%", "95%", "99%"] },
    { name: "manualRecovery", values: ["30min", "2h"] },
  ];
  const questions = placesOf(vary).map((place) => questionFrom({ architecture: "active-passive", ...place }, {}));
  return sweep(vary, questions, { ...DEFAULT_ASK, ...ASK });
}

/** Three years of a demand that grows. */
function growing() {
  const asked = "{demand: 4000/s, capacityPerNode: 1500/s, growth: 40%}";
  const text = `title: Three years of growth\nneeds: {services: [${asked}], objectives: {availability: 99.95%}, horizon: 3y}`;
  return capacity({ text, fileName: "gallery", catalogue: loadCatalogue() }, { zones: 3 });
}

const file = resolve(process.argv[2] ?? ".cache/gallery.html");
const sections = {
  "solve scenarios/two-node-database.yaml": () => charts.chartsOfResult(solve(text("two-node-database"), {}, ASK)),
  "run scenarios/two-regions-pilot-light.yaml": () =>
    charts.chartsOfResult(simulate(text("two-regions-pilot-light"), {}, ASK)),
  "run scenarios/reference/Q1.yaml --draw layout": () =>
    only("layout", charts.chartsOfResult(simulate(text("reference/Q1"), {}, ASK))),
  "run scenarios/training-on-16384-gpus.yaml --draw checkpoints": () =>
    only("checkpoints", charts.chartsOfResult(simulate(text("training-on-16384-gpus"), {}, FEW))),
  "run scenarios/stack/shop-in-three-zones.yaml": () =>
    charts.chartsOfStack(stack(text("stack/shop-in-three-zones"), {}, FEW)),
  "compare --arch active-passive,n+1,active-active": () =>
    charts.chartsOfComparison(
      compare(
        [{ architecture: "active-passive" }, { architecture: "n+1" }, { architecture: "active-active" }],
        {},
        ASK,
      ),
    ),
  "compare, with twenty designs": () => charts.chartsOfComparison(twenty()),
  "sweep --arch active-passive --vary coverage=90%,95%,99% --vary manualRecovery=30min,2h": () =>
    charts.chartsOfSweep(grid()),
  "capacity --demand 4000/s --capacity-per-node 1500/s --growth 40% --horizon 3y --availability 99.95% --zones 3": () =>
    charts.chartsOfCapacity(growing()),
  "fit scenarios/files/outages.csv": () =>
    charts.chartsOfFit(fitted(readFileSync(new URL("../scenarios/files/outages.csv", import.meta.url), "utf8"))),
  "plan scenarios/decisions/two-day-recovery.yaml": () => charts.chartsOfPlan(plan(text("decisions/two-day-recovery"))),
  "drill scenarios/drills/two-nodes-split.yaml": () => charts.chartsOfDrill(experiment("drills/two-nodes-split")),
  "drill scenarios/drills/busy-hour.yaml": () => charts.chartsOfDrill(experiment("drills/busy-hour")),
  "drill scenarios/drills/etcd-leader-lost.yaml": () => charts.chartsOfDrill(drill(text("drills/etcd-leader-lost"))),
};
const only = (name, all) => new Map([[name, all.get(name)]]);

const parts = [];
for (const [command, drawn] of Object.entries(sections)) {
  parts.push(`<section>\n<h2><code>hasim ${command}</code></h2>\n${await figures(drawn())}\n</section>`);
}
mkdirSync(dirname(file), { recursive: true });
writeFileSync(file, page("The charts of hasim", parts.join("\n")));
process.stdout.write(`${file}\n`);
