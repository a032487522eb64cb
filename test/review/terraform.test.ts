// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("tfplan.json");
const state = (resources: Record<string, object | undefined>) =>
  JSON.stringify({
    version: 4,
    terraform_version: "1.9.2",
    resources: Object.entries(resources).map(([address, attributes]) => {
      const [type, name = "a"] = address.split(".");
      return { type, name, instances: [{ attributes }] };
    }),
  });

describe("Terraform's plans and states", () => {
  testImporterProperties("tfplan.json", file);

  it("finds zones and health checks through a plan's references", () => {
    const { services, codes } = importChecked(file);
    expect(services[1]!.values).toMatchObject({
      nodes: 2,
      "platform.settings.interval": "60s",
      sites: [{ name: "eu-west-1a" }, { name: "eu-west-1b" }],
    });
    expect(codes).toEqual(["no-standby", "no-backups"]);
  });

  it("ignores a comment above the JSON", () => {
    expect(importChecked(`// staging\n${file}`).values).toEqual(importChecked(file).values);
  });

  it("follows the variables of a module", () => {
    const plan = JSON.parse(file);
    const group = { type: "aws_autoscaling_group", name: "this", values: { min_size: 2 } };
    const declaration = {
      address: "aws_autoscaling_group.this",
      expressions: { vpc_zone_identifier: { references: ["var.subnets[1]", "var.subnets"] } },
    };
    plan.planned_values.root_module.child_modules = [{ address: "module.api", resources: [group] }];
    plan.configuration.root_module.module_calls = {
      api: { expressions: { subnets: { references: ["aws_subnet.private"] } }, module: { resources: [declaration] } },
    };
    expect(importChecked(JSON.stringify(plan)).services[2]).toMatchObject({
      name: "api",
      values: { sites: [{ name: "eu-west-1b", nodes: 2 }] },
    });
  });

  it("shortens the health check to the RTO: 3 × 15 s + 5 s", () => {
    expect(
      importChecked(file)
        .reviewed(60)
        .findings.map(({ change }) => change),
    ).toContain("interval: 60 → 15");
  });

  it.each([
    ["one-zone", file.replace("eu-west-1b", "eu-west-1a")],
    ["health-check-unheeded", file.replace('"ELB"', '"EC2"')],
    ["one-gateway", file.replace('"aws_db_instance"', '"aws_nat_gateway"')],
    [
      "database-replaced",
      file.replace(
        "{",
        '{"resource_changes": [{"address": "aws_db_instance.orders", "change": {"actions": ["delete", "create"]}}],',
      ),
    ],
  ])("finds %s", (code, text) => {
    expect(importChecked(text).codes).toContain(code);
  });

  it.each([
    ["RDS with Multi-AZ in 2 zones, 2 nodes", [], { aws_db_instance: { multi_az: true, backup_retention_period: 7 } }],
    [
      "Aurora, 2 nodes",
      [],
      {
        aws_rds_cluster: { id: "c" },
        "aws_rds_cluster_instance.a": { cluster_identifier: "c" },
        "aws_rds_cluster_instance.b": { cluster_identifier: "c" },
      },
    ],
    [
      "EC2 behind a load balancer, 2 nodes",
      [],
      {
        aws_elb: { instances: ["i", "j"], health_check: [{ interval: 10, unhealthy_threshold: 2 }] },
        "aws_instance.a": { id: "i", subnet_id: "s" },
        "aws_instance.b": { id: "j", subnet_id: "t" },
      },
    ],
    [
      "ElastiCache, 2 nodes",
      ["no-automatic-failover"],
      { aws_elasticache_replication_group: { num_cache_clusters: 2 } },
    ],
    [
      "EKS in 1 zone, 3 nodes",
      ["one-zone"],
      { aws_eks_node_group: { scaling_config: [{ desired_size: 3 }], subnet_ids: ["s"] } },
    ],
    [
      "Azure scale set in 2 zones, 4 nodes",
      [],
      { azurerm_linux_virtual_machine_scale_set: { instances: 4, zones: ["1", "2"] } },
    ],
    [
      "Azure flexible server in 1 zone, 2 nodes",
      ["one-zone"],
      { azurerm_mysql_flexible_server: { high_availability: [{ mode: "SameZone" }] } },
    ],
    [
      "AKS in 1 zone, 1 node",
      ["single-replica"],
      { azurerm_kubernetes_cluster: { default_node_pool: [{ node_count: 1 }] } },
    ],
    [
      "Cloud SQL in 2 zones, 2 nodes",
      ["no-backups"],
      { google_sql_database_instance: { settings: [{ availability_type: "REGIONAL" }] } },
    ],
    [
      "GKE in 1 zone, 2 nodes",
      ["one-zone"],
      {
        google_container_cluster: { name: "c", location: "us-east1-b", node_pool: [{ name: "p", node_count: 2 }] },
        google_container_node_pool: { name: "p", cluster: "c", node_count: 2 },
      },
    ],
  ])("reads %s in a state", (understood, codes, resources) => {
    expect(importChecked(state(resources))).toMatchObject({ services: [{ understood }], codes });
  });

  it.each([
    ["PK\u0003\u0004\u0014\u0000tfplanUT", "binary Terraform plan"],
    ['resource "aws_instance" "a" {\n}\n', "hasim check ."],
    [state({ aws_vpc: {} }), "it contains aws_vpc"],
    [file.slice(0, 400), "truncated"],
  ])("rejects invalid input with the reason (%#)", (text, message) => {
    expect(getImportErrors(text)).toContain(message);
  });

  for (const [name, understood, codes] of [
    [
      "state-two-zones-database",
      ["RDS without Multi-AZ in 1 zone, 1 instance", ...Array(6).fill("EC2 in 1 zone, 1 node")],
      ["no-standby", "no-backups", ...Array(6).fill("single-replica")],
    ],
    ["plan-regional-gke", ["GKE in 3 zones, 6 nodes"], []],
    ["plan-json-lines", ["EC2, 1 node", "EC2, 1 node"], ["single-replica", "single-replica"]],
  ])
    testWithRealSample(`terraform/${name}.json`, (source) => {
      const found = importChecked(source);
      expect(found.services.map((one) => one.understood)).toEqual(understood);
      expect(found.codes).toEqual(codes);
    });
});
