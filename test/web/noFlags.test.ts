// Neither the page nor the printed part of a report has a terminal, so neither shows a flag or a command.

import { expect, it } from "vitest";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { getChartAndReportBuilders } from "../../src/report/chartAndReportBuilders.js";
import { type DisplayedAnswer, displayAnswer } from "../../src/web/engine/jobs/jobAnswer.js";
import { describeProblem, type Form } from "../../src/web/forms/field.js";
import * as forms from "../../src/web/forms/jobFields.js";
import { wordForPage } from "../../src/web/forms/wordForPage.js";
import { readPrintedText, renderWithoutCharts } from "../report/html/reportHelpers.js";
import { PLAN_SOURCES, readStoredPlan, type StoredPlanName } from "../report/storedPlans.js";
import { sampleCases } from "../sampling.js";
import { askPage, dropFiles, showWork } from "./askPage.js";

const ONLY_FOR_TERMINALS = /(?<![\w-])--[a-z]|\bhasim (run|solve|compare|sweep|plan|capacity|drill|check)\b|\[object/;

const name = (texts: readonly string[]) => Object.fromEntries(texts.map((text, i) => [`${i}.csv`, text]));

const VMS = "Name,vCPUs,Memory (GB),Disk (GB)\nweb,2,8,100\ndb,4,16,500\n";
const DOUBTFUL_VMS = "Name,vCPUs,Memory,Disk 1 (GB),Disk 2 (GB),Score,Tier\nweb,2,8,10,70,17,1\ndb,4,16,50,20,45,2\n";
const WITH_HOSTS = "Name,Type,Cores,Memory (GB)\nh1,host,16,128\nh2,host,16,128\nweb,vm,12,8\ndb,vm,14,16\n";
const QUOTES = "Model,Threads,Memory (GB),Price,Qty\nA,64,512,€20000,3\n";
const HISTORY = "day,web rps,api rps\n2026-01-01,600,70\n2026-01-02,900,40\n";
const HOST = { cores: "32", memory: "512GB", price: "$20k" };

const buy = (form: Form, ...files: string[]) => askPage("inventory", form, name(files));
const carry = (form: Form, ...files: string[]) =>
  askPage("load", { "capacity-per-node": "5000/s", ...form }, name(files));
const compare = (form: Form) =>
  askPage("architectures", { arch: "active-passive,active-active", services: "", safeguards: "", ...form });
const recover = (form: Form, ...files: string[]) => askPage("site", form, name(files));

/** Returns the texts of an answer on the page, and of its printed report. */
async function readBoth({ source, conclusion, tables, caveats, otherCaveats }: DisplayedAnswer): Promise<string[]> {
  const report = getChartAndReportBuilders(source.kind).report(JSON.parse(JSON.stringify(source.result)));
  return [
    [...conclusion, tables, ...[...caveats, ...otherCaveats].map(({ text }) => text)].join("\n"),
    readPrintedText(await renderWithoutCharts(report)),
  ];
}

it.each(
  sampleCases(
    8,
    Object.entries({
      "doubtful columns": () => buy({ ...HOST, delivery: "8w" }, DOUBTFUL_VMS),
      "present hosts": () => buy({}, WITH_HOSTS),
      "a target out of reach": () => buy({ ...HOST, availability: "99.9999%", license: "$300/core/y" }, WITH_HOSTS),
      "a short history": () => carry({ delivery: "8w", availability: "99.99%" }, HISTORY),
      "a comparison": () => compare({ availability: "99.99%" }),
      "a site with foreign quotes": () => recover({}, DOUBTFUL_VMS, QUOTES),
      "a site without sizes": () => recover({}, "Name,vCPUs,Memory (GB),RTO,RPO\nweb,2,8,1m,0\ndb,4,16,,\n"),
      ransomware: () => recover({ survive: "ransomware", link: "1Gbit/s" }, VMS, "Tier,RTO,Match,Score\nA,4h,web,17\n"),
    }),
  ),
)("the answer and the report for %s show no flag", { tags: "deep" }, async (_, ask) => {
  for (const text of await readBoth(await ask())) expect(text).not.toMatch(ONLY_FOR_TERMINALS);
});

it("nor do those for a service", async () => {
  const plans = (Object.keys(PLAN_SOURCES) as StoredPlanName[]).map(readStoredPlan);
  for (const result of plans.filter((plan) => "candidates" in plan))
    for (const text of await readBoth(displayAnswer({ kind: "plan", result }, forms.FIELDS_OF_VIEWS.service)))
      expect(text).not.toMatch(ONLY_FOR_TERMINALS);
});

it.each(
  Object.entries({
    "two currencies": () => compare({ "downtime-cost": "€2000/h" }),
    "a license in another currency": () => buy({ ...HOST, license: "€300/core/y" }, VMS),
    "a host that is too small": () => buy({ ...HOST, memory: "4GB" }, DOUBTFUL_VMS),
    "no host": () => buy({}, VMS),
    "endless growth": () => carry({ demand: "900/s", growth: "900%", horizon: "10y" }),
  }),
)("the error for %s shows no flag", async (_, ask) => {
  const error = await ask().catch((thrown) => thrown);
  expect(error).toBeInstanceOf(InputError);
  for (const problem of error.problems) expect(describeProblem(problem, [])).not.toMatch(ONLY_FOR_TERMINALS);
});

it.each([DOUBTFUL_VMS, HISTORY, "a,b\n1,2\n", "day,value\n2026-01-01,600\n2026-01-02,900\n"])(
  "what is said of the file %j names the page's lists",
  async (file) => {
    const opened = await dropFiles(name([file]));
    const { summary, problems } = opened.refused[0]?.account ?? (await showWork(opened, opened.view)).read.accounts[0];
    const fields = forms.TABLE_FIELDS;
    const text = [wordForPage(summary, fields), ...problems.map((one) => describeProblem(one, fields))].join(" ");
    expect(text).not.toMatch(ONLY_FOR_TERMINALS);
    expect(text).toMatch(new RegExp(`under Columns|${forms.LOAD_UNIT.label}`));
  },
);

it("a VM that is named like a flag keeps its name", { tags: "deep" }, async () => {
  const answer = await recover({}, "Name,vCPUs,Memory (GB),Disk (GB)\n--link,2,8,\ndb,4,16,500\n");
  for (const text of await readBoth(answer)) expect(text).toContain('no size: "--link".');
});
