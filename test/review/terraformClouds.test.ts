import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { inferEnvironment } from "../../src/review/catalog/environments.js";
import { cloudFormationImporter } from "../../src/review/formats/cloudformation/importer.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { importTexts } from "./repository/systemHelpers.js";
import { read, render } from "./terraformSystemHelpers.js";

const webApp = (name: string, more = "") => `\nazurerm_linux_web_app.${name} { name = "shop-${name}"; ${more} }`;

describe("Azure systems", () => {
  it("fails over between the origins of one Front Door group, and not between groups", () => {
    const origin = (app: string, group: string) => `
      azurerm_cdn_frontdoor_origin.${app} { cdn_frontdoor_origin_group_id = azurerm_cdn_frontdoor_origin_group.${group}.id; host_name = azurerm_linux_web_app.${app}.default_hostname }`;
    const { edges } = read(`
      azurerm_cdn_frontdoor_profile.fd { }
      azurerm_cdn_frontdoor_origin_group.web { cdn_frontdoor_profile_id = azurerm_cdn_frontdoor_profile.fd.id }
      azurerm_cdn_frontdoor_origin_group.api { cdn_frontdoor_profile_id = azurerm_cdn_frontdoor_profile.fd.id }
      ${["a", "b", "c"].map((app) => webApp(app) + origin(app, app === "c" ? "api" : "web")).join("")}`);
    expect(edges.map((edge) => edge.split(":")[0])).toEqual(["fd -> c", "fd -> a|b"]);
  });

  it("follows Traffic Manager through public addresses", () => {
    const site = (name: string) => `
      azurerm_public_ip.${name} { }
      azurerm_lb.${name} { frontend_ip_configuration { public_ip_address_id = azurerm_public_ip.${name}.id;} }
      azurerm_traffic_manager_azure_endpoint.${name} { profile_id = azurerm_traffic_manager_profile.dns.id; target_resource_id = azurerm_public_ip.${name}.id }`;
    const { edges, exposed } = read(`azurerm_traffic_manager_profile.dns { }${site("east")}${site("west")}`);
    expect(edges).toEqual(["dns -> east|west: target of azurerm_traffic_manager_profile.dns"]);
    expect(exposed).toEqual(["dns"]);
  });

  it("takes the members of an Application Gateway's only pool as interchangeable", () => {
    const { edges } = read(`${webApp("a")}${webApp("b")}
      azurerm_application_gateway.gw { backend_address_pool { fqdns = [azurerm_linux_web_app.a.default_hostname, azurerm_linux_web_app.b.default_hostname];} }`);
    expect(edges).toEqual(["gw -> a|b: target of azurerm_application_gateway.gw"]);
  });

  it("finds dependencies by host name and by role assignment", () => {
    const { edges } = read(`
      ${webApp("ui", 'app_settings = { API = "https://shop-api.azurewebsites.net/v1" }')}
      ${webApp("api", 'app_settings = { HOST = "orders.postgres.database.azure.com" }; identity { type = "SystemAssigned";}')}
      azurerm_postgresql_server.orders { name = "orders" }
      azurerm_postgresql_server.other { name = "other" }
      azurerm_storage_account.files { }
      azurerm_role_assignment.files { scope = azurerm_storage_account.files.id; principal_id = azurerm_linux_web_app.api.identity[0].principal_id }`);
    expect(edges).toEqual([
      "api -> orders: HOST",
      "api ~> files: azurerm_role_assignment.files gives access to it",
      "ui -> api: API",
    ]);
  });

  it("puts the gateway of AKS's ingress controller before the cluster", () => {
    const { edges } = read(`azurerm_application_gateway.gw { }
      azurerm_kubernetes_cluster.aks { ingress_application_gateway { gateway_id = azurerm_application_gateway.gw.id;} }`);
    expect(edges).toEqual(["gw -> aks: gateway_id"]);
  });

  it("takes the size of a plan from its autoscaler", () => {
    const { values } = read(`azurerm_service_plan.p { }${webApp("a", "service_plan_id = azurerm_service_plan.p.id")}
      azurerm_monitor_autoscale_setting.s { target_resource_id = azurerm_service_plan.p.id; profile { capacity { minimum = 3;};} }`);
    expect(values).toMatchObject({ nodes: 3 });
  });

  it.each([
    ["", []],
    ["high_availability = null", ["no-standby"]],
    ['high_availability = { mode = "SameZone" }', ["one-zone"]],
  ])("reads the verified module for PostgreSQL with `%s`", (setting, codes) => {
    const source = 'source = "Azure/avm-res-dbforpostgresql-flexibleserver/azurerm"';
    expect(read(`module "db" {\n${source}\n${setting}\n}`).codes).toEqual(codes);
  });

  it("reads the pools of the verified module for AKS", () => {
    const { services } = read(`module "aks" {
      source = "Azure/avm-res-containerservice-managedcluster/azurerm"
      default_agent_pool = { availability_zones = ["1", "2", "3"] }
      agent_pools = { user = { min_count = 2, availability_zones = ["1", "2"] } }
    }`);
    expect(services).toMatchObject([{ summary: "AKS in 3 zones", fields: { nodes: { value: 5 } } }]);
  });

  it("starts at an application in a remote module, and not at its stores", () => {
    const { exposed } = read(`azurerm_redis_cache.cache { }
      module "web" {\nsource = "github.com/acme/modules//app-service"\nhost = azurerm_redis_cache.cache.hostname\n}`);
    expect(exposed).toEqual(["web"]);
  });

  it("names no zone for a service that has none", () => {
    const { findings } = read("azurerm_mssql_database.db { }");
    expect(findings).toMatchObject([{ code: "one-zone", text: expect.stringContaining("is not spread over zones") }]);
  });

  it("puts a static web app before the only function app", () => {
    const { edges, entries } = importTexts("azurerm_static_web_app.site { }\nazurerm_linux_function_app.api { }");
    expect([entries, edges]).toEqual([["site"], ["site -> api"]]);
  });

  it("charges a plan once, however many apps share it", () => {
    const plan = "service_plan_id = azurerm_service_plan.p.id";
    const { values } = read(`azurerm_service_plan.p { sku_name = "P1v3" }${webApp("a", plan)}${webApp("b", plan)}`);
    expect(values).toMatchObject({ size: { cores: 1, memory: "4GB" } });
  });

  it.each([
    ['{ vm1 = "shop-web-1", vm2 = "shop-web-2" }', "name", 1],
    ['{ vm1 = "shop-web", vm2 = "shop-api" }', "name", 2],
    ['{ eastus = "eastus", eastus2 = "eastus2" }', "size", 2],
    ['{ a = "eastus", b = "westus" }', "location", 2],
  ])("groups the machines of %s with it as their %s", (keys, attribute, count) => {
    const text = `resource "azurerm_linux_virtual_machine" "vm" {\nfor_each = ${keys}\n${attribute} = each.value\n}`;
    expect(read(text).services).toHaveLength(count);
  });
});

describe("Google Cloud systems", () => {
  it("assumes that the database is used even if only a bucket is seen to be", () => {
    const files = render(`google_sql_database_instance.db { }
      google_storage_bucket.files { }
      google_compute_instance.shop { metadata = { files = google_storage_bucket.files.url } }
      google_compute_instance.worker { }`);
    const { services } = importSystemFromFiles(files, loadPresetCatalog()) as ImportedSystem;
    expect(services.find(({ name }) => name.endsWith("shop"))!.dependsOn).toMatchObject([
      { name: "google_storage_bucket.files" },
      { name: "google_sql_database_instance.db", origin: expect.stringMatching(/^assumed/) },
    ]);
  });

  it("follows a target pool to the instance group that joins it", () => {
    const { edges } = read(`google_compute_target_pool.pool { }
      google_compute_forwarding_rule.lb { target = google_compute_target_pool.pool.id }
      google_compute_region_instance_group_manager.web { target_pools = [google_compute_target_pool.pool.id] }`);
    expect(edges).toEqual(["lb -> web: target of google_compute_target_pool.pool"]);
  });

  it("names the variable of an edge, and finds Cloud SQL by its connection name", () => {
    const { edges } = read(`
      google_sql_database_instance.a { name = "orders" }
      google_sql_database_instance.b { name = "users" }
      google_storage_bucket.files { name = "x" }
      google_cloud_run_v2_service.api { template { containers { env { name = "DB"; value = "/cloudsql/shop:europe-west1:users";}; env { name = "UPLOADS"; value = google_storage_bucket.files.name;};};} }`);
    expect(edges).toEqual(["api -> b: DB", "api -> files: UPLOADS"]);
  });
});

describe("other providers", () => {
  it("reads the servers of smaller clouds as machines, and says what that assumes", () => {
    const { services, codes } = read('hcloud_server.web { count = 2; location = "nbg1" }');
    expect(codes).toEqual(["one-zone"]);
    expect(services[0]!.assumptions!.join()).toContain("no data on Hetzner Cloud");
  });

  it("lists the counted machines of a hypervisor once, without a figure", () => {
    expect(read("proxmox_vm_qemu.node { count = 3 }").services).toMatchObject([{ stub: { isUnmodeled: true } }]);
  });
});

describe("CloudFormation systems", () => {
  const parse = (files: Record<string, string>) =>
    cloudFormationImporter.parse(
      Object.entries(files).map(([file, text]) => createImportedTextFile(file, text)),
      new ImportDiagnostics(),
    );

  it("leaves out dead-letter queues, whatever they are called", () => {
    const services = parse({
      "t.yml": `Resources:
  Failed: { Type: "AWS::SQS::Queue" }
  Lost: { Type: "AWS::SQS::Queue" }
  Jobs: { Type: "AWS::SQS::Queue", Properties: { RedrivePolicy: { deadLetterTargetArn: !GetAtt Failed.Arn } } }
  Work: { Type: "AWS::Serverless::Function", Properties: { DeadLetterQueue: { TargetArn: !GetAtt Lost.Arn } } }`,
    });
    expect(services.map(({ name }) => name)).toEqual(["Jobs", "Work"]);
  });

  it("shows an edge in the template's own words, where the reference is used", () => {
    const services = parse({
      "db.yml": `Resources:\n  Site: { Type: "AWS::S3::Bucket" }\nOutputs:\n  O: { Value: !Ref Site, Export: { Name: site } }`,
      "web.yml": `Resources:
  Cdn: { Type: "AWS::CloudFront::Distribution", Properties: { DistributionConfig: { Origins: [{ DomainName: !ImportValue site }] } } }
  Get: { Type: "AWS::Serverless::Function", Properties: { Events: { List: { Type: Api } } } }`,
    });
    expect(services.flatMap(({ dependsOn = [] }) => dependsOn)).toMatchObject([
      { name: "Site", origin: "DomainName", at: { file: "web.yml", line: 2 } },
      { name: "Get", origin: "event List" },
    ]);
  });
});

describe("the environment of Terraform code", () => {
  it("is not changed by the ending of an example file, and a network layer has none", () => {
    expect(inferEnvironment(["envs", "prod"], "", "envs/prod/prod.tfvars.example")).toBe("prod");
    expect(inferEnvironment(["environments", "network"])).toBeUndefined();
  });
});
