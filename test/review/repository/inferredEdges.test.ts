import { expect, it } from "vitest";
import { writeApp, writeEnv, writeIngress } from "../graphHelpers.js";
import { importTexts, writeEcsService } from "./systemHelpers.js";

const writeCaller = (name: string, variables: Record<string, string>) =>
  writeApp(name, { image: name, container: writeEnv(variables) });

const read = (...objects: string[]) => importTexts({ "all.yaml": objects.join("") + writeIngress("web") });

const DATABASE = writeApp("db", { image: "postgres" });

it.each([
  ["true", ["web -> search.example.org"]],
  ["false", []],
])("with ES_ENABLED=%s, a search index gives %j", (ES_ENABLED, edges) => {
  expect(read(writeCaller("web", { ES_HOST: "search.example.org", ES_ENABLED })).edges).toEqual(edges);
});

it("takes Cosmos DB for the MongoDB whose address is not in the files", () => {
  const { needed } = importTexts({
    "main.tf": 'azurerm_cosmosdb_account.data { kind = "MongoDB" }',
    "all.yaml": writeCaller("web", { MONGODB_HOST_NAME: "$(HOST)" }) + writeIngress("web"),
  });
  expect(needed).toEqual(["data", "web"]);
});

it("does not put a static site in front of the application that loads assets from it", () => {
  const { edges } = importTexts(`
azurerm_static_web_app.files { name = "files" }
azurerm_static_web_app_custom_domain.files { static_web_app_id = azurerm_static_web_app.files.id }
azurerm_linux_web_app.shop { app_settings = {STATIC_FILES_HOST = azurerm_static_web_app_custom_domain.files.id} }`);
  expect(edges).toEqual(["shop -> files"]);
});

it("gives a store without a known user to the application behind a proxy", () => {
  const { edges } = importTexts({
    "compose.yaml": {
      services: {
        front: { image: "nginx", ports: ["80:80"], depends_on: ["shop"] },
        shop: { image: "shop", depends_on: ["db"] },
        db: { image: "postgres" },
        cache: { image: "memcached" },
      },
    },
  });
  expect(edges).toEqual(["front -> shop", "shop -> cache", "shop -> db"]);
});

it("needs the storage account of a function app", () => {
  const { edges } = importTexts(`
azurerm_storage_account.host { name = "host" }
azurerm_linux_function_app.api { storage_account_name = azurerm_storage_account.host.name }`);
  expect(edges).toEqual(["api -> host"]);
});

it("names the variable of a table that the template does not define", () => {
  const Policies = ["votes", "state"].map((TableName) => ({ DynamoDBCrudPolicy: { TableName } }));
  const { find } = importTexts({
    "template.yaml": {
      Transform: "AWS::Serverless-2016-10-31",
      Resources: {
        State: { Type: "AWS::DynamoDB::Table", Properties: { TableName: "state" } },
        Api: {
          Type: "AWS::Serverless::Function",
          Properties: { Policies, Environment: { Variables: { table_name: "secret" } } },
        },
      },
    },
  });
  expect(find("Api").otherUses!.map(({ origin }) => origin)).toEqual(["table_name"]);
});

it("takes a test pod for no entry point", () => {
  const { entries } = importTexts({ "all.yaml": writeApp("web") + writeApp("test-pod") });
  expect(entries).toEqual(["web"]);
});

it("reads root modules that are named after parts of one system together", () => {
  const root = 'aws_vpc.main { cidr_block = "10.0.0.0/16" }\naws_instance.server { instance_type = "t3.small" }';
  const { system, skipped } = importTexts({ "infra/api/main.tf": root, "infra/analytics/main.tf": root });
  expect({ count: system.services.length, skipped }).toEqual({ count: 2, skipped: [] });
});

it("draws an application's custom resource, with its Ingress and the services that its spec names", () => {
  const chat = `---
apiVersion: chat.example.com/v1
kind: Chat
metadata: {name: chat}
spec: {ingress: {enabled: true}, database: {host: db}}
`;
  const { entries, edges, unknown } = importTexts({ "all.yaml": DATABASE + chat });
  expect({ entries, edges, unknown }).toEqual({ entries: ["chat"], edges: ["chat -> db"], unknown: ["chat"] });
});

it("takes a machine that admits only SSH, Mosh and WinRM for no entry point", () => {
  const rules = [22, 60000, 5986].map((port) => `ingress { from_port = ${port}; cidr_blocks = ["0.0.0.0/0"]; }`);
  const { entries } = importTexts(`${writeEcsService("web")}
aws_security_group.shell { ${rules.join("; ")} }
aws_instance.shell { vpc_security_group_ids = [aws_security_group.shell.id] }`);
  expect(entries).toEqual(["web_lb"]);
});

it("does not put a container app that only a queue wakes behind its neighbor", () => {
  const writeContainerApp = (name: string, template: string) =>
    `azurerm_container_app.${name} { container_app_environment_id = azurerm_container_app_environment.main.id; ingress { external_enabled = true; }; template { ${template}; } }`;
  const { needed } = importTexts(`azurerm_container_app_environment.main { name = "main" }
${writeContainerApp("web", "min_replicas = 2")}
${writeContainerApp("publisher", 'custom_scale_rule { custom_rule_type = "azure-queue"; }')}`);
  expect(needed).toEqual(["web"]);
});
