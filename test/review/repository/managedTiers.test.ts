// @module-tag deep
import { describe, expect, it } from "vitest";
import { scaleDownFleet } from "../../../src/review/study/scaleDownFleet.js";
import { toHcl } from "../terraformSystemHelpers.js";
import { checkAsJson, writeRepository } from "./repositoryHelpers.js";
import { importTexts } from "./systemHelpers.js";

describe("a managed service in another tier", () => {
  it.each([
    ['aws_db_instance.a { engine = "sqlserver-ee"; }', "price and license of engine sqlserver-ee"],
    ['azurerm_mssql_database.a { sku_name = "BC_Gen5_8"; }', "price and SLA of sku_name BC_Gen5_8"],
    ['azurerm_api_management.a { sku_name = "Premium_1"; }', "price and SLA of sku_name Premium_1"],
    ["google_spanner_instance.a { num_nodes = 3; }", "price of num_nodes 3"],
  ])("says what is not modeled for %s", (text, what) => {
    const { system, find } = importTexts(text);
    expect(find("a").summary).toContain(`${what} not modeled`);
    expect(system.omissions.map(({ text }) => text).join()).toContain(what);
  });

  it("has no figure if that tier has no SLA", () => {
    const gateway = 'azurerm_api_management.a { sku_name = "Developer_1"; }';
    const { system } = importTexts(`${gateway}\nazurerm_linux_web_app.b { }`);
    expect(system.unmodeled).toMatchObject([{ summary: expect.stringContaining("has no SLA") }]);
    expect(importTexts(gateway).system).toMatchObject({ services: [], unmodeled: system.unmodeled });
  });

  it.each([
    ['google_bigtable_instance.a { cluster { zone = "us-east1-b"; } }', true],
    ["google_bigtable_instance.a { cluster { num_nodes = 1; }; cluster { num_nodes = 1; } }", false],
    ["azurerm_cosmosdb_account.a { geo_location { zone_redundant = false; } }", true],
    ["azurerm_cosmosdb_account.a { geo_location { zone_redundant = true; } }", false],
  ])("warns about one zone for %s: %s", (text, isZonal) => {
    expect(importTexts(text).codes.includes("zonal-storage")).toBe(isZonal);
  });
});

it("lets null replace the default of a module's argument", () => {
  const call = (more: string) =>
    importTexts(
      `module "db" {;source = "terraform-google-modules/sql-db/google//modules/mysql"; ${more}}`,
    ).codes.sort();
  expect(call("")).toEqual([]);
  expect(call("availability_type = null;")).toEqual(["no-backups", "no-standby"]);
});

it("counts the readers that Aurora's autoscaler keeps", () => {
  const { find, codes } = importTexts(
    'module "db" {;source = "terraform-aws-modules/rds-aurora/aws"; instances = { one = {} }; autoscaling_enabled = true; autoscaling_min_capacity = 2;}',
  );
  expect([find("db").fields.nodes?.value, codes]).toEqual([3, []]);
});

describe("a large fleet", () => {
  const write = (count: number, zone = "null"): string =>
    `aws_instance.web { count = ${count}; instance_type = "t3.small"; availability_zone = ${zone}; }`;

  it.each([
    [100, 2, 0],
    [101, 2, 0],
    [100, 2, 2],
    [100, 3, 0],
    [100, 1, 0],
    [90, 3, 50],
  ])("of %d in %d zones, %d more in the first, survives a zone as its stand-in does", (count, zones, more) => {
    const zone = `"us-east-1\${["a", "b", "c"][count.index < ${more} ? 0 : count.index % ${zones}]}"`;
    const fleet = importTexts(write(count + more, zone)).find("web");
    const survives = ({ fields, domains }: typeof fleet) =>
      domains!.map(({ nodes }) => Number(fields.nodes!.value) - nodes >= Number(fields["service.need"]!.value));
    expect(scaleDownFleet(fleet).fields.nodes!.value).toBeLessThan(12);
    expect(survives(scaleDownFleet(fleet))).toEqual(survives(fleet));
  });

  it("is priced in full, and has the downtime of a small one", async () => {
    const check = async (count: number) =>
      (await checkAsJson(writeRepository({ "main.tf": toHcl(write(count)) }))).review.endToEnd;
    const small = await check(4);
    const medium = await check(40);
    const large = await check(400);
    expect(large.downtimePerYear).toBe(small.downtimePerYear);
    expect((large.costPerYear - small.costPerYear) / 396).toBeCloseTo((medium.costPerYear - small.costPerYear) / 36);
    expect(medium.costPerYear).toBeGreaterThan(5 * small.costPerYear);
  });
});
