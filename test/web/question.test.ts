// The page's one state: what a field or a design writes into the question, and what the other tabs then show.
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { applyDesignControlToScenario } from "../../src/web/engine/designControls.js";
import { addComparedDesign, findPlayed, readDesign, writeDesign } from "../../src/web/engine/question/design.js";
import { readQuestionFile, reduceForSharing, writeQuestionFiles } from "../../src/web/engine/question/questionFile.js";
import { chooseView, showQuestion } from "../../src/web/engine/question/showQuestion.js";
import { EXAMPLES } from "../../src/web/examples.js";
import { FIELDS_OF_VIEWS } from "../../src/web/forms/jobFields.js";
import { TABS, VIEWS } from "../../src/web/forms/views.js";
import { fillView, listDesigns } from "./askPage.js";

const readView = (question: string, view: string) => showQuestion(chooseView(question, view), VIEWS[view].tab).form;

/** Changes a control of Simulate, as the page does. */
function change(question: string, name: string, value: string, shown?: string): string {
  const { scenario: before, preview } = findPlayed(question, shown);
  const after = applyDesignControlToScenario(before, undefined, before, name, value).scenario;
  return writeDesign(question, { before, after, preview }).question;
}

describe("a field", () => {
  it.each(Object.entries(FIELDS_OF_VIEWS))(
    "of %s shows what was typed, and forgets it when cleared",
    { tags: "deep" },
    (view, fields) => {
      const base = fillView(view, {}, view === "designs" ? listDesigns("architecture: single") : "");
      for (const { name, whenOn, options, isMultiple } of fields.filter(
        (field) => !["arch", "safeguards"].includes(field.name),
      ))
        for (const text of whenOn ? [whenOn] : options ? [options.at(-1)[0]] : ["a: {b"]) {
          const question = fillView(view, { [name]: isMultiple ? options.map(([one]) => one).join() : text }, base);
          const expected = isMultiple ? options.map(([one]) => one).join() : text;
          expect.soft(readView(question, view)[name], question).toBe(expected);
          const cleared = readView(fillView(view, { [name]: "" }, question), view)[name];
          expect.soft([undefined, readView(base, view)[name]], question).toContain(cleared);
        }
    },
  );

  it("drops the example's targets with the first value, and does not bring them back", () => {
    expect(showQuestion("", "decide").examples).toContain("rto");
    const question = fillView("service", { "downtime-cost": "$1/h" });
    expect(showQuestion(question, "decide")).toMatchObject({ form: { "downtime-cost": "$1/h" }, examples: [] });
    expect(readView(question, "service")).not.toHaveProperty("rto");
    expect(readView(question, "load")).not.toHaveProperty("availability");
    expect(readView(fillView("service", { "downtime-cost": "" }, question), "service")).toEqual({});
  });

  it("for a target or a price holds in every tab", () => {
    const question = fillView("service", { rto: "20m", "downtime-cost": "$900/h" });
    expect(readView(question, "architectures")).toMatchObject({ rto: "20m", "downtime-cost": "$900/h" });
    expect(readView(question, "inventory")).toMatchObject({ "host-rto": "20m", "downtime-cost": "$900/h" });
    expect(parse(findPlayed(question).scenario)).toMatchObject({ objectives: { rto: "20m" }, downtimeCost: "$900/h" });
  });

  it.each([
    ["load", { demand: "90000/s", growth: "30%", zones: "3", price: "$5k", horizon: "2y" }],
    ["inventory", { growth: "30%", zones: "3", platform: "vsphere,proxmox", license: "none" }],
    ["architectures", { arch: "single,quorum", services: "3", state: "stateless", safeguards: "" }],
  ])("of %s that is meant for one job changes no other", (view, form) => {
    const before = fillView("service", { "downtime-cost": "$5000/h", budget: "$50k/y" });
    const after = fillView(view, form, before);
    expect(readView(after, view)).toMatchObject(form);
    expect(readView(after, view)).not.toHaveProperty("budget");
    expect(showQuestion(after, "decide")).toMatchObject({
      view: "service",
      mapKey: showQuestion(before, "decide").mapKey,
    });
  });

  it("keeps both halves of Buy apart", () => {
    const question = fillView("load", { growth: "30%" }, fillView("inventory", { growth: "5%" }));
    expect(["inventory", "load"].map((view) => readView(question, view).growth)).toEqual(["5%", "30%"]);
  });

  it("for VMs does not apply to a history of load", () => {
    const tables = "tables: {inventory: vms.csv, load: load.csv}\n";
    const question = fillView("load", { "capacity-per-node": "5/s" }, fillView("inventory", { growth: "5%" }, tables));
    expect(readView(question, "load")).toEqual({ "capacity-per-node": "5/s" });
  });

  it("of Compare is marked as an example until it is stated", () => {
    const question = fillView("service", { rto: "4h" });
    expect(showQuestion(question, "compare").examples).toEqual(["arch", "safeguards", "services"]);
    expect(showQuestion(fillView("architectures", { services: "2" }, question), "compare").examples).not.toContain(
      "services",
    );
  });

  it("changes the key that a file has, and nothing else of it", () => {
    const text =
      "# Reviewed\nneeds:\n  services: [{demand: 900/s, capacityPerNode: 500/s}]\nobjectives: {rto: 4h} # SLA\n";
    const edited = fillView("load", { demand: "1200/s" }, text);
    expect(edited).toBe(`${text.replace("900", "1200")}capacity:\n  subject: load\n`);
  });

  it("for a host in Buy leaves the site its target", () => {
    const question = fillView("inventory", { "host-rto": "15m" }, fillView("service", { rto: "4h", survive: "site" }));
    expect(readView(question, "service")).toMatchObject({ rto: "15m", "site-rto": "4h" });
  });
});

describe("a design", () => {
  it("from an example loses its targets, and stays out of the other jobs", () => {
    const question = change("", "nodes", "3");
    expect(Object.keys(parse(question))).toEqual(["run"]);
    expect(parse(question).run).toEqual({
      ...parse(EXAMPLES[0].setting.scenario),
      nodes: 3,
      title: undefined,
      downtimeCost: undefined,
    });
    expect(readView(question, "service")).toEqual({});
  });

  it.each(EXAMPLES.map(({ name, setting }) => [name, setting.scenario]))(
    "of %s takes a price, and shares it",
    (_, scenario) => {
      const { question } = writeDesign("", {
        before: scenario,
        after: `${scenario.replace(/downtimeCost.*\n/, "")}downtimeCost: $7/h\n`,
        preview: scenario,
      });
      expect(readView(question, "service")).toEqual({ "downtime-cost": "$7/h" });
      expect(parse(readDesign(fillView("service", { "downtime-cost": "$8/h" }, question))).downtimeCost).toBe("$8/h");
    },
  );

  it("at the top level of a file is changed there", () => {
    const question = change("architecture: n+1 # ours\nnodes: 4\npurchase: {growth: 5%}\n", "nodes", "6");
    expect(question).toBe("architecture: n+1 # ours\nnodes: 6\npurchase: {growth: 5%}\n");
  });

  it("gives up its own target for one that is entered elsewhere", () => {
    const question = fillView("service", { rto: "9m" }, "run: {architecture: single, objectives: {rto: 1h}}\n");
    expect(parse(readDesign(question)).objectives).toEqual({ rto: "9m" });
  });

  it("is added to Compare once, and shown there from the second on", () => {
    const add = (question: string) => addComparedDesign(question, findPlayed(question).scenario).question;
    const first = add(add(change("", "nodes", "3")));
    expect(showQuestion(first, "compare")).toMatchObject({ view: "architectures", designs: [expect.any(String)] });
    const { view, designs } = showQuestion(add(change(first, "nodes", "4")), "compare");
    expect([view, designs.map((text) => parse(text).nodes)]).toEqual(["designs", [3, 4]]);
  });
});

it.each(TABS)("opens a question in %s if it was saved there", (tab) => {
  const question = change(fillView("inventory", { growth: "5%" }), "nodes", "3");
  const [saved, ...tables] = writeQuestionFiles({ question, files: [] }, tab, undefined);
  const opened = readQuestionFile(Buffer.from(saved.bytes).toString());
  expect(opened.tab).toBe(tab);
  expect(parse(opened.question)).toMatchObject(parse(question));
  expect(tables.map(({ name }) => name)).toEqual(["example-vms.csv", "example-quotes.csv"]);
});

it("shares no comment, folder or name of a cluster", () => {
  const shared = reduceForSharing("# hunter2\ntables: {inventory: /home/hunter2/vms.csv, cluster: hunter2}\n");
  expect(shared).not.toContain("hunter2");
  expect(Object.keys(parse(shared).tables)).toEqual(["inventory", "cluster"]);
});
