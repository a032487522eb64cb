import { fileURLToPath } from "node:url";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, it } from "vitest";
import { resultCsv } from "../../../src/report/csv.js";
import { briefStack } from "../../../src/report/stack.js";
import { jsonSchema } from "../../../src/results/json.js";
import { stackSchema } from "../../../src/results/stack.js";
import { DEFAULT_ASK } from "../../../src/study/method/ask.js";
import { answerStack } from "../../../src/study/stack/stackAnswer.js";
import { hasim } from "../../cli/hasim.js";
import { stackIn } from "./ask.js";

const folder = fileURLToPath(new URL("../../../scenarios/stack/", import.meta.url));

it("published composites and closed forms match exactly, and lie in the intervals of a whole-stack simulation", {
  tags: "deep",
}, async () => {
  const files = ["eight-dependencies", "shared-database", "web-and-database-tiers", "two-regions"].map(
    (name) => `${folder}${name}.yaml`,
  );
  const { stdout, code } = await hasim(["verify", ...files, "--max-events", "100000"]);
  expect(stdout.trim().split("\n")).toHaveLength(files.length);
  expect(code).toBe(0);
});

it.each(["compare", "plan", "drill", "trace"])(
  "%s rejects a stack, because it needs a single cluster",
  async (command) => {
    const { stderr, code } = await hasim([command, `${folder}web-and-database-tiers.yaml`]);
    expect(stderr).toMatch(/web-and-database-tiers\.yaml:7:1 stack: .*this asks for one cluster$/m);
    expect(code).toBe(2);
  },
);

it("prints JSON that matches the published schema", async () => {
  const { stdout, code } = await hasim(["solve", `${folder}web-and-database-tiers.yaml`, "--json"]);
  const result = JSON.parse(stdout);
  const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(jsonSchema("stack", stackSchema));
  expect(validate(result), JSON.stringify(validate.errors)).toBe(true);
  const { services, singlePoints } = result;
  expect(Object.keys(services)).toEqual(["web", "database", "sign-in"]);
  expect(singlePoints).toEqual([
    { service: "database", faults: ["hardware"] },
    { service: "sign-in", faults: [] },
  ]);
  expect(code).toBe(0);
});

it("the brief text shows end-to-end availability, what limits it, and the single points of failure", async () => {
  const { stdout } = await hasim(["solve", `${folder}two-regions.yaml`]);
  const lines = stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(25);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  expect(stdout).toMatch(/^ {2}end to end +99\.98996 %$/m);
  expect(stdout).toMatch(/^ {2}single points of failure: traffic manager$/m);
});

it("writes every metric as CSV, including those of the services", () => {
  const question = stackIn("stack: {services: {bought: {availability: 99.9%}}}");
  const rows = resultCsv([answerStack(question, { ...DEFAULT_ASK, method: "exact" })]).split("\n");
  expect(rows.filter((row) => /,unavailability,/.test(row))).toHaveLength(1);
  expect(rows.find((row) => row.includes(",services.bought.unavailability,"))).toMatch(
    /,0\.001\d*,0\.001\d*,0\.001\d*,1$/,
  );
});

it("the brief text shows the cost of outages if they have a price", () => {
  const told = (price: string) => {
    const question = stackIn(`stack: {services: {bought: {availability: 99.9%}}}\n${price}`);
    return briefStack(answerStack(question, { ...DEFAULT_ASK, method: "exact" }), { colour: false, width: 100 });
  };
  // 8.766 h a year.
  expect(told("downtimeCost: $100/min")).toMatch(/^ {2}costs a year +\$52,596: \$0 and \$52,596 for outages$/m);
  expect(told("")).not.toContain("costs a year");
});
