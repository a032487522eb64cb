// A cluster keeps its outages and its targets in a wider scope, in a stack and when it is selected from one.
import { expect, test } from "vitest";
import { selectStackService } from "../../src/api/selectStackService.js";
import { simulate } from "../../src/index.js";
import { parseValidScenario } from "../scenario/fixtures.js";

test.each([
  [{ rpo: "0s" }, "missed"],
  [{ rpo: "1m" }, "met"],
])("the verdict for production is that of the production scope: %j", { tags: "deep" }, (objectives, verdict) => {
  const design = { architecture: "quorum", recovery: { strategy: "pilot-light", place: "cloud" }, objectives };
  const forecast = simulate(design).assessment.targets.map(({ verdicts }) => verdicts.production);
  const decided = simulate({ ...design, scope: "production" }).assessment.targets.map((target) => target.verdict);
  expect(forecast).toEqual([verdict]);
  expect(decided).toEqual(["met", verdict]);
});

const sites = [{ name: "a" }, { name: "b" }];
const server = (site, dependsOn) => ({ architecture: "single", in: [site], dependsOn });
const spread = (dependsOn) => ({
  architecture: "active-active",
  state: "stateless",
  nodes: 2,
  in: ["a", "b"],
  dependsOn,
});
const either = [{ anyOf: ["left", "right"] }];

const SERVICES = {
  "depends on one site": [{ web: spread(["db"]), db: server("a") }, true],
  "has an alternative in each site": [{ web: spread(either), left: server("a"), right: server("b") }, false],
  "needs both alternatives": [
    { web: spread([{ ...either[0], need: 2 }]), left: server("a"), right: server("b") },
    true,
  ],
  "has alternatives that share a database": [
    { web: spread(either), left: server("a", ["db"]), right: server("b", ["db"]), db: server("a") },
    true,
  ],
};

test.each(Object.keys(SERVICES))(
  "a stack in two sites has a rack's outages only if it needs one rack: it %s",
  (name) => {
    const [services, hasRack] = SERVICES[name];
    const { environment } = parseValidScenario(JSON.stringify({ stack: { sites, services } }));
    expect(environment.otherOutages.some(({ origin }) => origin === "rack")).toBe(hasRack);
  },
);

test.each([
  ["db", 20],
  ["left", undefined],
])("a selected service keeps the stack's RTO if users cannot do without it: %s", (name, rto) => {
  const [services] = SERVICES["has alternatives that share a database"];
  const text = JSON.stringify({ objectives: { rto: "20s" }, stack: { sites, services } });
  expect(parseValidScenario(selectStackService(text, "s.yaml", name, "--service")).objectives.rto).toBe(rto);
});
