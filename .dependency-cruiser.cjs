/** The floors of src/, lowest first; a file may import its own floor and the floors below it. ARCHITECTURE.md says more. */
const floors = [
  ["kernel", "It knows no clusters: pass what it needs as numbers, laws or functions."],
  ["notation", "It turns what a person writes into numbers and laws, and does not know what they are for."],
  ["cluster", "It is the vocabulary of every design: let the design or the reading call it, not the other way."],
  ["platforms", "It is what a software does by itself: let the scenario, the study or the plan ask it."],
  ["architectures", "A design declares laws to the model and does not know how it was described: pass a ClusterSpec."],
  ["objectives", "What is asked knows no file and no study: take what it judges by as an argument (objective.ts)."],
  ["scenario", "It turns text into a plant and does not know how the plant is read: return the plant."],
  ["imports", "It turns the files of other programs into a scenario: what comes of that belongs to src/study."],
  ["readings", "A reading sees one model: many replications, stopping and merging belong to src/study."],
  ["figures", "A figure is found in one sample or chain: how many replications, and objectives, belong to src/study."],
  ["answers", "It says what an answer holds: how that is found belongs to src/study, how it is told to src/report."],
  ["study", "It returns results as data: tables, charts and words are made from them in src/report."],
  ["report", "Data in, string out: choosing among candidates belongs to src/planner."],
  ["planner", "It judges results: files, terminal and flags belong to src/cli, which calls it."],
  ["library", "It is what src/index.ts offers: terminal, flags and files that a person names belong to src/cli."],
  ["page", "It runs in a browser, beside src/cli: move what both need into src/api."],
  ["pool", "It runs tasks in threads and on other machines: flags, and what is said to a person, belong to src/cli."],
];
const cli = "cli";

/** The folders of src/cluster/, lowest first: a file may import its own and those before it. src/cluster/README.md says what each is. */
const rooms = [
  ...["detectors", "disruption", "node", "demands", "work", "site", "training", "failover", "repair"],
  ...[
    "storage",
    "maintenance",
    "pods",
    "recovery",
    "replication",
    "network",
    "quorum",
    "fencing",
    "membership",
    "drill",
  ],
];
/** What looks at a cluster as a whole. */
const roof = "^src/cluster/((sections|unfold|wiring|model|drillModel)\\.ts$|(story|prism|stack)/)";
/** Packages that only the bundled command or the page needs: they are inside it, and installed for nobody. */
const bundled = "node_modules/(@modelcontextprotocol/server|@preact/signals|preact|cli-table3|csv-stringify|yargs)/";

const above = (floor) => [...floors.slice(floors.findIndex(([name]) => name === floor) + 1).map(([name]) => name), cli];

module.exports = {
  forbidden: [
    ...floors.map(([floor, instead]) => ({
      name: `${floor}-imports-down-only`,
      comment: `Why: each floor of src/ is understood and tested without the ones above it. Do: ${instead}`,
      severity: "error",
      from: { path: `^src/${floor}/` },
      to: { path: `^src/(${above(floor).join("|")}|index\\.ts$)` },
    })),
    ...rooms.map((room, i) => ({
      name: `cluster-${room}-imports-down-only`,
      comment:
        "Why: the parts of a cluster are understood one after another. Do: tell the others by a signal or ask them at a gate " +
        "(signals.ts), or move what both need into the lower one.",
      severity: "error",
      from: { path: `^src/cluster/${room}/` },
      to: { path: [roof, ...rooms.slice(i + 1).map((above) => `^src/cluster/${above}/`)] },
    })),
    {
      name: "cluster-words-import-types-only",
      comment:
        "Why: every part of a cluster speaks in the words of spec.ts, plant.ts, signals.ts… Do: import the type alone, or move the " +
        "code to the part that it is about.",
      severity: "error",
      from: { path: "^src/cluster/[^/]+\\.ts$", pathNot: roof },
      to: { path: "^src/cluster/[^/]+/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "every-part-on-a-floor",
      comment: "Why: a folder without a place escapes the rules above. Do: put it into the list of rooms here.",
      severity: "error",
      from: {},
      to: { path: "^src/cluster/[^/]+/", pathNot: [roof, `^src/cluster/(${rooms.join("|")})/`] },
    },
    {
      name: "cli-is-not-the-library",
      comment: "Why: src/index.ts is what other programs import. Do: let src/cli import the module it means.",
      severity: "error",
      from: { path: `^src/${cli}/` },
      to: { path: "^src/index\\.ts$" },
    },
    {
      name: "page-stands-beside-the-cli",
      comment: "Why: the page is published as one file, not as modules. Do: move what both need into src/api.",
      severity: "error",
      from: { path: `^src/(${cli}/|pool/|index\\.ts$)` },
      to: { path: "^src/web/" },
    },
    {
      name: "engine-in-the-worker",
      comment:
        "Why: the page would hold the engine twice, and stand still while it works. Do: add a call to engine/worker.ts.",
      severity: "error",
      from: { path: "^src/web/", pathNot: "^src/web/engine/" },
      to: {
        path: "^src/",
        pathNot: "^src/(page/(?!engine/)|notation/(units|words)/)",
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "library-without-the-cli",
      comment: "Why: programs that import hasim need no terminal. Do: move what both need into src/api.",
      severity: "error",
      from: { path: "^src/index\\.ts$" },
      to: { path: `^src/${cli}/` },
    },
    {
      name: "every-module-on-a-floor",
      comment:
        "Why: a folder without a floor escapes the rules above. Do: put the file on a floor, or add the floor here.",
      severity: "error",
      from: {},
      to: { path: "^src/", pathNot: `^src/(${[...floors.map(([name]) => name), cli].join("|")})/|^src/index\\.ts$` },
    },
    {
      name: "pure-below-the-cli",
      comment:
        "Why: the same code runs in Node, in a worker and in a browser, and gives the same bytes. Do: take data as an " +
        "argument; src/cli does the reading and writing (and src/api/catalogue.ts reads the presets of the package).",
      severity: "error",
      from: { path: "^src/", pathNot: `^src/(${cli}|pool)/|^src/api/catalogue\\.ts$` },
      to: { dependencyTypes: ["core"] },
    },
    {
      name: "charts-only-when-asked",
      comment: "Why: vega takes a third of a second to load. Do: await import(…) where the chart is drawn.",
      severity: "error",
      from: { path: "^src/" },
      to: { path: "node_modules/vega(-lite)?/", dynamic: false, dependencyTypesNot: ["type-only"] },
    },
    {
      name: "no-cycles",
      comment: "Why: modules in a ring cannot be read one by one. Do: move what they share into a module both import.",
      severity: "error",
      from: {},
      to: { circular: true },
    },
    {
      name: "no-orphans",
      comment: "Why: a module nothing uses is dead weight. Do: import it or delete it; an entry point is listed here.",
      severity: "error",
      from: { orphan: true, path: "^src/", pathNot: ["^src/index\\.ts$", `^src/${cli}/hasim\\.ts$`] },
      to: {},
    },
    {
      name: "no-unresolvable",
      comment: "Why: the import fails when it runs. Do: correct the path (it ends in .js) or install the package.",
      severity: "error",
      from: {},
      to: { couldNotResolve: true },
    },
    {
      name: "no-dev-dependencies",
      comment: "Why: users do not have them installed. Do: move the package to dependencies in package.json.",
      severity: "error",
      from: { path: "^src/" },
      to: {
        dependencyTypes: ["npm-dev"],
        dependencyTypesNot: ["type-only"],
        pathNot: `node_modules/@types/|${bundled}`,
      },
    },
    {
      name: "library-without-what-is-bundled",
      comment:
        "Why: the library is published as modules, and would not load. Do: move what it needs out of the module that imports the package.",
      severity: "error",
      from: { path: "^src/index\\.ts$" },
      to: { path: bundled, reachable: true },
    },
    {
      name: "src-stands-alone",
      comment: "Why: tests and benchmarks are not published. Do: move what both need into src/.",
      severity: "error",
      from: { path: "^src/" },
      to: { path: "^(test|bench)/" },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "types", "default"] },
  },
};
