// @module-tag deep
// `hasim plan` for a table of applications.
import { describe, expect, it } from "vitest";
import { HOUR } from "../../../src/input/units/timeConstants.js";
import { sumBy } from "../../../src/kernel/collections.js";
import { runHasim } from "../../cli/runCli.js";

const TABLE = `Application,Cost per hour,RTO,RPO,Data size,Depends on
Directory,$0,,,50 GB,
ERP,$30000,15m,0,1 TB,Directory
Wiki,$20,14d,48h,50 GB,Directory
`;

const run = (table, ...args) => runHasim(["plan", "bia.csv", ...args], { "bia.csv": table });

async function plan(table, ...args) {
  const { code, stdout, stderr } = await run(table, ...args, "--json");
  expect(stderr).toBe("");
  const { answer, disasterRecovery } = JSON.parse(stdout);
  const rows = Object.fromEntries(disasterRecovery.portfolio.applications.map((row) => [row.name, row]));
  return { code, answer, rows, ...disasterRecovery };
}

describe("the plan", () => {
  it("gives an RPO of zero a synchronous pair, and protects what that waits for although it has no price", async () => {
    const { code, rows, tiers, obligations } = await plan(TABLE);
    expect(code).toBe(0);
    expect(rows.ERP).toMatchObject({ choice: "both", isSynchronous: true, isAutomatic: true });
    expect(rows.Directory.isAutomatic).toBe(true);
    expect(rows.Wiki.choice).toBe("neither");
    expect(tiers.find(({ name }) => name === "ERP").dataLoss).toBe(0);
    expect(obligations.map(({ kind }) => kind)).toContain("provideWitness");
  });

  it("adds up: the rows, the steps, the bill and the total", async () => {
    const { answer, portfolio } = await plan(TABLE);
    const { applications, steps, costPerYear, today, expectedLossPerYear } = portfolio;
    const sumCosts = (items) => sumBy(items, (item) => item.costPerYear);
    for (const cost of [sumCosts(applications) + portfolio.sharedCostPerYear, sumCosts(steps), sumCosts(answer.bill)])
      expect(cost).toBeCloseTo(costPerYear, 2);
    for (const items of [applications, steps])
      expect(sumBy(items, (item) => item.avoidsPerYear)).toBeCloseTo(
        today.expectedLossPerYear - expectedLossPerYear,
        2,
      );
    const priceRow = ({ downtimePerYear: { servers, environment, lostSite }, ...row }) =>
      ((servers + environment + lostSite) / HOUR) * row.downtimeCostPerHour + row.lostWritesCostPerYear;
    expect(answer.totalPerYear).toBeCloseTo(today.costPerYear + costPerYear + sumBy(applications, priceRow), 2);
  });

  it("never removes today's protection, and counts only what it adds", async () => {
    const { rows, answer, portfolio } = await plan("Application,Cost per hour,Today\nWiki,$1,HA\nForum,$1,\n");
    expect([rows.Wiki.choice, rows.Forum.choice, answer.costPerYear, answer.verdict]).toEqual([
      "ha",
      "neither",
      0,
      null,
    ]);
    expect(portfolio.assumed.withoutToday).toEqual(["Forum"]);
  });

  it("lets any of an application's servers stop it, and gives them one spare", async () => {
    const table = (servers) => `Application,Cost per hour,Servers,Data size\nWiki,$1,${servers},${servers}00 GB\n`;
    const one = (await plan(table(1))).rows.Wiki;
    const four = (await plan(table(4))).rows.Wiki;
    expect(four.downtimePerYear.servers).toBeCloseTo(4 * one.downtimePerYear.servers, 3);
    expect(four.downtimePerYear.environment).toBe(one.downtimePerYear.environment);
    const { rows } = await plan(table(4), "--rto", "node=5m,site=30d");
    expect([rows.Wiki.choice, rows.Wiki.servers]).toEqual(["ha", 5]);
  });

  it("leaves the lost site out with --survive none, and gives no standby to what cannot run twice", async () => {
    const table = "Application,Cost per hour,Runs twice\nERP,$9000,no\n";
    const local = await plan(table, "--survive", "none");
    expect([local.rows.ERP.downtimePerYear.lostSite, local.answer.siteIsLost]).toEqual([0, null]);
    expect((await plan(table)).tiers[0]).toMatchObject({
      strategy: "pilot-light",
      replica: expect.stringMatching(/vm|disk/),
    });
  });
});

it.each([
  ["A,$10,B,,", /row 2.*no application is named "B"/],
  ["A,$10,B,,\nB,$10,A,,", /row 3.*closes a cycle/],
  ["A,ten,,,", /row 2.*"ten.*is not an amount of money/],
  ["A,$10,,,\nB,,,,", /row 3: "B" has no cost of downtime, RTO or RPO/],
  ["Shop,$10,,,\nshop,$10,,,", /row 3.*is also the name in row 2/],
  ["A,€10,,,", /bia.csv.*has its costs in EUR.*--exchange-rate [\d.]+EUR/],
  ["A,$10,,0,", /row 2.*"0" leaves nothing to protect/],
  ["A,$10,,,gold", /row 2.*"gold" is not neither, DR, HA or both/],
])("rejects the rows %j", async (rows, message) => {
  const { code, stderr } = await run(`Application,Cost per hour,Depends on,Servers,Today\n${rows}\n`);
  expect([code, stderr]).toEqual([2, expect.stringMatching(message)]);
});

it("rejects a column without a role that names other applications", async () => {
  const table = "Application,Cost per hour,RTO,Owner,Depnds on\nERP,$100,15m,Sales,DB\nDB,$0,,IT,\n";
  const { code, stderr } = await run(table);
  expect([code, stderr]).toEqual([2, expect.stringMatching(/row 2.*names another application/)]);
  expect(stderr).toContain("--columns ignore='Depnds on'");
});

it("gives each target for a failed server its own verdict", async () => {
  const { answer } = await plan("Application,RTO,RPO,Data size\nHR,14d,15m,50 GB\n", "--budget", "$1/y");
  const verdicts = Object.fromEntries(answer.targets.map(({ name, verdict }) => [name, verdict]));
  expect(verdicts).toMatchObject({ rto: "met", rpo: "missed" });
});

it.each(["--availability 99.9%", "--arch n+1", "--scope production"])(
  "rejects %s, which it would not judge",
  async (flags) => {
    const { code, stderr } = await run(TABLE, ...flags.split(" "));
    expect([code, stderr]).toEqual([2, expect.stringContaining("a table of applications is planned by")]);
  },
);
