// @module-tag deep
// Each flag that takes a number changes the answer, gets a warning, or is refused for a listed reason, in every job.
import { expect, test } from "vitest";
import { loadCommand } from "../../src/cli/commandRegistry.js";
import { describeCommandFlags } from "../../src/cli/help/flagCatalog.js";
import { getFlagPlaceholder } from "../../src/cli/help/flagPlaceholders.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { describeFigures } from "./tryInput.js";

const FILES = { "vms.csv": "Name,Type,Count,CPUs,Memory (GB),Disk (GB)\nh,host,3,32,256,\nv,vm,40,4,8,200\n" };

const QUESTIONS = [
  ["run", { arch: "active-passive", mtbf: "30d", environment: "none", method: "monte-carlo", runs: "4" }],
  [
    "plan",
    { architectures: "active-passive", mtbf: "1y", environment: "none", availability: "90%", settings: "false" },
  ],
  ["plan vms.csv", { survive: "site", rto: "4h" }],
  ["capacity", { demand: "250/s", "capacity-per-node": "100/s", mtbf: "1y", availability: "99%", environment: "none" }],
  ["capacity vms.csv", {}],
];

const EXEMPT_GROUPS = /Input|Output|Simulation|Method|Parallel|History|Help/i;

/** The kinds of value that are names, files or blocks of keys. Such a flag is tried only if `VALUES` names it. */
const NO_NUMBERS = /^(name|file|list|kind|event|spec|design|place|scope|true\|false|name=values?|text|date)$/;

/** By command and flag, by flag or else by kind, two values that are far apart. */
const VALUES = {
  duration: ["3s", "9h"],
  n: ["2", "5"],
  percent: ["20%", "95%"],
  cost: ["$7/h", "$90000/h"],
  rate: ["2MB/s", "900MB/s"],
  factor: ["1", "4"],
  size: ["2GB", "90TB"],
  target: ["50%", "99%"],
  days: ["1", "6"],
  "from-to": ["08:00-09:00", "01:00-23:00"],
  ...Object.fromEntries(["mtbf", "delivery", "window", "backup-every"].map((flag) => [flag, ["30d", "300d"]])),
  ...Object.fromEntries(["demand", "capacity-per-node"].map((flag) => [flag, ["90/s", "400/s"]])),
  ...Object.fromEntries(
    ["server-price", "array-price", "data-value", "power-price"].map((flag) => [flag, ["$1", "$90000"]]),
  ),
  ...Object.fromEntries(["regions", "max-sites", "max-nodes"].map((flag) => [flag, ["1", "2"]])),
  // A pair has no use for more than two.
  crews: ["1", "2"],
  zones: ["2", "3"],
  "run zones": ["1", "2"],
  "host-overhead": ["2%", "60%"],
  gpus: ["8", "32"],
  "start-rate": ["5/h", "5000/h"],
  "site-loss-every": ["2y", "900y"],
  "backup-in": ["on-site", "off-site"],
  ...Object.fromEntries(["cloud", "count-site-loss"].map((flag) => [flag, ["true", "false"]])),
  "request-time": ["20ms", "3s"],
  "exchange-rate": ["0.5EUR", "2EUR"],
};

/** The flags that do not fit a question, and the reason that the error must give. All others must be accepted. */
const REFUSALS: [commandAndFlag: RegExp, reason: string][] = [
  [/ --(missed-heartbeats|timeout)$/, "needs the interval of the heartbeats"],
  [/^run --gpus$/, "describes a training job"],
  [/^run --spares$/, "no node is active"],
  [/^run --(demand|capacity-per-node)$/, "also requires the"],
  [/^(run|plan|capacity) --need$/, "nodes must be up"],
  [/^(run|plan|capacity) --checkpoint-/, "unless all nodes run a single job"],
  [/^(plan|capacity) --(overcommit|memory-overcommit|host-overhead|array-price)$/, "applies only to an inventory"],
  [/^plan --latency-p99$/, "requires a load"],
  [/^(run|plan) --request-time$/, "requires a load"],
  [/^plan vms.csv --max-sites$/, "takes a second place"],
  [/^capacity --power-price$/, "only if you describe its nodes"],
  [/^capacity( vms.csv)? --regions$/, "sizes the cluster of one region"],
  [/^capacity vms.csv --(nodes|season|peak|latency-p99|request-time)$/, "is not supported when sizing an inventory"],
  [/^capacity vms.csv --(gpus$|checkpoint-)/, "is not allowed at the top level"],
  [
    /^capacity vms.csv --(need|demand|capacity-per-node|minimum|data-size|restore-rate|hours|days|degraded|data-loss-cost|data-value|site-loss-every|count-site-loss|new-servers-in|cloud)$/,
    "does not apply to an inventory",
  ],
];

/** The flags that a message may name by the block that they set, or that they need. */
const OTHER_NAMES = { heartbeat: "detection", "power-price": "host" };

const cases: object[] = [];
for (const [command, flags] of QUESTIONS)
  for (const { key, names, group, takesValue, isPositional } of describeCommandFlags(
    await loadCommand(command.split(" ")[0]),
  )) {
    const kind = getFlagPlaceholder(key);
    if (takesValue && !isPositional && !EXEMPT_GROUPS.test(group) && (key in VALUES || !NO_NUMBERS.test(kind)))
      cases.push({
        command,
        flags,
        flag: names[0],
        values: VALUES[`${command} ${key}`] ?? VALUES[key] ?? VALUES[kind],
      });
  }

test("every kind of value has its extremes", () => {
  expect(cases.filter(({ values }) => !values).map(({ flag }) => flag)).toEqual([]);
});

async function checkFlag({ command, flags, flag, values }) {
  const [, reason] = REFUSALS.find(([pattern]) => pattern.test(`${command} --${flag}`)) ?? [];
  const name = flag in OTHER_NAMES ? `(${flag}|--${OTHER_NAMES[flag]})` : flag;
  const outcomes: Record<string, string>[] = [];
  for (const value of values) {
    const args = Object.entries({ ...flags, [flag]: value }).flatMap(([name, text]) => [`--${name}`, text]);
    const { code, stdout, stderr } = await runHasim([...command.split(" "), ...args, "--json"], FILES);
    if (code === 2 && reason) return expect(stderr).toMatch(new RegExp(`^-*${name}\\b.*${reason}`, "m"));
    expect(code, stderr).toBeLessThan(2);
    const result = JSON.parse(stdout);
    const warnings = [...result.warnings, ...(result.recommendation?.warnings ?? [])];
    outcomes.push({ figures: describeFigures(result), said: stderr + warnings.map(({ text }) => text) });
  }
  expect(reason, "the flag is accepted, so remove it from REFUSALS").toBeUndefined();
  if (outcomes[0].figures === outcomes[1].figures)
    expect(outcomes[0].said + outcomes[1].said).toMatch(new RegExp(name));
}

test.each(sampleCases(160, cases))("$command $flag", checkFlag);
