// @module-tag deep
import { describe, expect, it } from "vitest";
import { createImportedTextFile, type ImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { cloudFormationImporter, translateTemplates } from "../../src/review/formats/cloudformation/importer.js";
import { cloudFormationProjectFormat } from "../../src/review/formats/cloudformation/project.js";
import { isCloudFormationTemplate } from "../../src/review/formats/cloudformation/template.js";
import { getNestedTerraformAttribute } from "../../src/review/formats/terraform/parseResources.js";
import { explainUnknownValue, listResourceReferences } from "../../src/review/formats/terraform/valueMarkers.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import type { RepositoryFiles } from "../../src/review/model/project.js";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const EXAMPLE = readExampleFile("cloudformation.yml");

function translateSources(sources: readonly ImportedTextFile[]) {
  const notes = new ImportDiagnostics();
  const resources = translateTemplates(sources, notes);
  const find = (name: string) => resources.find(({ translatedFrom }) => translatedFrom?.name === name)!;
  const get = (name: string, ...path: string[]) => getNestedTerraformAttribute(find(name).values, ...path);
  return { resources, notes, find, get, names: resources.map(({ translatedFrom }) => translatedFrom?.name) };
}

const translate = (files: Record<string, string>) =>
  translateSources(Object.entries(files).map(([file, text]) => createImportedTextFile(file, text)));

const listAddresses = (text = ""): string[] => listResourceReferences(text).map(({ address }) => address);

const HEADER = `
Parameters:
  Name: { Type: String, Default: shop }
  Ports: { Type: CommaDelimitedList, Default: "80, 443" }
  Size: { Type: Number }
  Secret: { Type: String, NoEcho: true, Default: hunter2 }
  Stored: { Type: "AWS::SSM::Parameter::Value<String>", Default: /shop/size }
Mappings:
  Regions:
    us-east-1: { Same: 2, Different: 1 }
    eu-west-1: { Same: 2, Different: 3 }
Conditions:
  IsShop: !Equals [!Ref Name, shop]
  IsOther: !Not [!Condition IsShop]
  Both: !And [!Condition IsShop, !Condition IsOther]
  Either: !Or [!Condition IsOther, !Condition IsShop]
  IsLarge: !Equals [!Ref Size, 3]
  Circular: !Not [!Condition Circular]
`;

const evaluate = (expression: string): string | undefined =>
  translate({
    "t.yml": `${HEADER}Resources:\n  R:\n    Type: AWS::SSM::Parameter\n    Properties:\n      Value: ${expression}\n`,
  }).get("R", "value").text;

describe("CloudFormation's intrinsic functions", () => {
  // The first four are the examples of the CloudFormation template reference.
  it.each([
    ['!Join [":", [a, b, c]]', "a:b:c"],
    ['!Select ["1", [apples, grapes, oranges, mangoes]]', "grapes"],
    ['!Join [",", !Split ["|", "a||c|"]]', "a,,c,"],
    ['!Sub ["www.${Domain}", { Domain: !Ref Name }]', "www.shop"],
    ['!Sub "${Name} ${!Literal}"', "shop ${Literal}"],
    ["{ Ref: Name }", "shop"],
    ["!Select [1, !Ref Ports]", "443"],
    ["!FindInMap [Regions, eu-west-1, Different]", "3"],
    ['!FindInMap [Regions, !Ref "AWS::Region", Same]', "2"],
    ['!FindInMap [Regions, !Ref "AWS::Region", Different]', "1"],
    ["!FindInMap [Regions, mars, Same, { DefaultValue: 7 }]", "7"],
    ["!If [Either, a, b]", "a"],
    ["!If [Both, a, b]", "b"],
    ['!If [IsShop, !Ref "AWS::NoValue", b]', undefined],
    ['!Select [1, !GetAZs ""]', "zone b"],
    ['!Sub "${AWS::Region}b"', "zone b"],
    ["{ Fn::Base64: !Ref Name }", "shop"],
    ["True", "true"],
  ])("%s is %s", (expression, expected) => {
    expect(evaluate(expression)).toBe(expected);
  });

  it.each([
    ["!Ref Size", "parameter Size has no default"],
    ["!Ref Secret", "parameter Secret is secret"],
    ["!Ref Stored", "parameter Stored comes from the Parameter Store"],
    ["!FindInMap [Regions, !Ref Size, Different]", "parameter Size has no default"],
    ['"{{resolve:ssm:size}}"', "it is filled in at deployment"],
    ["!ImportValue other", "it is imported from a stack that is not in the files"],
    ["!Cidr [10.0.0.0/16, 2, 8]", "hasim does not evaluate Fn::Cidr"],
  ])("%s is unknown, because %s", (expression, cause) => {
    expect(explainUnknownValue(evaluate(expression)!)).toBe(cause);
  });

  it.each(["!GetAtt R.Endpoint.Address", "!GetAtt [R, Arn]", '!Select [1, !Split [".", !Sub "a.${R.Arn}.b"]]'])(
    "%s refers to the resource",
    (expression) => {
      expect(listAddresses(evaluate(expression))).toEqual(["t.R"]);
    },
  );

  it("ends a condition that refers to itself", () => {
    expect(evaluate("!If [Circular, a, b]")).toMatch(/^[ab]$/);
  });
});

describe("CloudFormation's resources", () => {
  it("gives a value the line that the user would edit, and an attribute its name in the template", () => {
    const { get, find } = translate({ "shop.yml": EXAMPLE });
    const count = get("Shop", "desired_count");
    expect([count.text, EXAMPLE.split("\n")[count.at.line - 1]]).toEqual(["1", "    staging: { Tasks: 1 }"]);
    expect(find("Database").translatedFrom?.attributeNames.multi_az).toBe("MultiAZ");
  });

  it("writes out the defaults that differ from Terraform's", () => {
    const { get } = translate({ "shop.yml": EXAMPLE.replace(/ +DesiredCount.*\n/, "") });
    expect(get("Database", "backup_retention_period").text).toBe("1");
    expect(get("Shop", "desired_count").text).toBe("1");
    expect(get("Targets", "health_check", "unhealthy_threshold").text).toBe("2");
  });

  it("names what it assumes, for the resources whose availability depends on it", () => {
    const { find, notes, names } = translate({
      "t.yml": `${HEADER}Resources:
  Db: { Type: "AWS::RDS::DBInstance", Properties: { MultiAZ: !If [IsLarge, true, false] } }
  Other: { Type: "AWS::RDS::DBInstance", Properties: { Port: !If [IsLarge, 1, 2] } }
  Replica: { Type: "AWS::RDS::DBInstance", Condition: IsLarge }
  Absent: { Type: "AWS::RDS::DBInstance", Condition: IsOther }`,
    });
    const assumption = "The condition IsLarge is assumed to be false, because parameter Size has no default";
    expect(names).toEqual(["Db", "Other"]);
    expect([find("Db").assumptions, find("Other").assumptions]).toEqual([[assumption], []]);
    expect(notes.omissions.map(({ text }) => text)).toEqual([`Replica, which a condition turns off. ${assumption}.`]);
  });

  it("assumes a region where a condition needs one", () => {
    const { find } = translate({
      "t.yml": `Conditions: { Supported: !Equals [!Ref "AWS::Region", us-east-1] }
Resources: { Db: { Type: "AWS::RDS::DBInstance", Condition: Supported } }`,
    });
    expect(find("Db").assumptions).toEqual(["The region is us-east-1, because the template does not name it"]);
  });

  it("assumes production for a required parameter that allows it", () => {
    const { get, find } = translate({ "shop.yml": EXAMPLE.replace("    Default: staging\n", "") });
    expect(get("Database", "multi_az").text).toBe("true");
    expect(find("Database").assumptions).toEqual(["The parameter Environment, which has no default, is production"]);
  });

  it("names CDK's resources by their construct path, and drops the functions of custom resources", () => {
    const Resources = {
      ApiFn1234ABCD: { Type: "AWS::Lambda::Function", Metadata: { "aws:cdk:path": "Shop/Api/Fn/Resource" } },
      Provider: { Type: "AWS::Lambda::Function" },
      Cleanup: { Type: "Custom::Cleanup", Properties: { ServiceToken: { "Fn::GetAtt": ["Provider", "Arn"] } } },
    };
    expect(translate({ "Shop.template.json": JSON.stringify({ Resources }) }).names).toEqual(["Api.Fn", "Cleanup"]);
  });

  it("recognizes JSON that starts with a comment", () => {
    expect(isCloudFormationTemplate('// A bucket\n{"Resources": {"B": {"Type": "AWS::S3::Bucket"}}}')).toBe(true);
  });

  it("recognizes no file that only embeds resources", () => {
    expect(isCloudFormationTemplate("service: a\nresources:\n  Resources:\n    T:\n      Type: AWS::S3::Bucket")).toBe(
      false,
    );
  });
});

describe("several CloudFormation templates", () => {
  const database = (name: string): string => `
Parameters: { Standby: { Type: String, Default: false } }
Resources:
  Db: { Type: "AWS::RDS::DBInstance", Properties: { MultiAZ: !Ref Standby } }
Outputs:
  Host: { Value: !GetAtt Db.Endpoint.Address, Export: { Name: !Sub "${name}" } }`;
  const consumer = (value: string): string =>
    `Resources:\n  Host: { Type: "AWS::SSM::Parameter", Properties: { Value: ${value} } }\n`;

  it.each([
    ["shop-host", "shop-host"],
    ["${AWS::StackName}-host", "anything-host"],
  ])("resolves an import of the export %s", (exported, imported) => {
    const { get } = translate({ "app.yml": consumer(`!ImportValue ${imported}`), "data.yml": database(exported) });
    expect(listAddresses(get("Host", "value").text)).toEqual(["data.Db"]);
  });

  it("creates a nested stack once per use, with its parameters", () => {
    const { get, names } = translate({
      "main.yml": `${consumer("!GetAtt Orders.Outputs.Host")}
  Orders:
    Type: AWS::CloudFormation::Stack
    Properties: { TemplateURL: !Sub "https://\${Bucket}.s3.amazonaws.com/v1/data.yml", Parameters: { Standby: true } }
  Users: { Type: "AWS::CloudFormation::Stack", Properties: { TemplateURL: ./nested/data.yml } }`,
      "nested/data.yml": database("a"),
    });
    expect(names).toEqual(["Host", "Orders.Db", "Users.Db"]);
    expect(get("Orders.Db", "multi_az")).toMatchObject({ text: "true", at: { file: "main.yml", line: 6 } });
    expect(get("Users.Db", "multi_az")).toMatchObject({ text: "false", at: { file: "nested/data.yml", line: 2 } });
    expect(listAddresses(get("Host", "value").text)).toEqual(["main.Orders.Db"]);
  });

  it("does not deploy the template of the branch that a condition does not take", () => {
    const { names } = translate({
      "main.yml": `Conditions: { Big: !Equals [a, b] }
Resources:
  Data: { Type: "AWS::CloudFormation::Stack", Properties: { TemplateURL: !If [Big, big.yml, small.yml] } }`,
      "big.yml": 'Resources: { Cache: { Type: "AWS::ElastiCache::CacheCluster" } }',
      "small.yml": 'Resources: { Db: { Type: "AWS::RDS::DBInstance" } }',
    });
    expect(names).toEqual(["Db"]);
  });

  it("finds an environment in each parameter file", () => {
    const texts = new Map([
      ["params/data-dev.json", '{"Parameters": {"Standby": "false"}}'],
      ["params/data-prod.json", '[\n{"ParameterKey": "Standby", "ParameterValue": "true"}]'],
      ["templates/data.yml", database("a")],
    ]);
    const files = { paths: [...texts.keys()], read: (path) => texts.get(path) } as RepositoryFiles;
    const { projects, claimed } = cloudFormationProjectFormat.find(files);
    expect(claimed.toSorted()).toEqual(files.paths);
    expect(projects.map(({ environment }) => environment)).toEqual([undefined, "dev", "prod"]);
    const { get } = translateSources(projects[2]!.render(files, new ImportDiagnostics()));
    expect(get("Db", "multi_az")).toMatchObject({ text: "true", at: { file: "params/data-prod.json", line: 2 } });
  });
});

describe("the CloudFormation importer", () => {
  testImporterProperties("cloudformation.yml", EXAMPLE);

  /** Lists each service with the services that it depends on. */
  function listEdges(...files: string[]) {
    const sources = files.map((text, i) => createImportedTextFile(`file${i + 1}`, text));
    const services = cloudFormationImporter.parse(sources, new ImportDiagnostics());
    return Object.fromEntries(services.map(({ name, dependsOn = [] }) => [name, dependsOn.map((edge) => edge.name)]));
  }

  it("finds the path from the load balancer to the database, and words its fixes as properties", () => {
    expect(listEdges(EXAMPLE)).toEqual({ Balancer: ["Shop"], Shop: ["Database"], Database: [] });
    expect(importChecked(EXAMPLE).findings.map(({ change }) => change)).toEqual([
      "Set `MultiAZ: true`.",
      expect.stringContaining("`DesiredCount: 2`"),
    ]);
    expect(importChecked(EXAMPLE.replace("Default: staging", "Default: production")).codes).toEqual([]);
  });

  it("names a count that has no default as an assumption", () => {
    const template = EXAMPLE.replace(/!FindInMap.*/, "!Ref Tasks").replace(
      "Parameters:",
      "$&\n  Tasks: { Type: Number }",
    );
    expect(JSON.stringify(importChecked(template))).toContain(
      "DesiredCount is 2, because parameter Tasks has no default",
    );
  });

  it("adds the API that SAM creates for a function's event, and reads Globals", () => {
    const template = `
Transform: AWS::Serverless-2016-10-31
Globals: { Function: { Environment: { Variables: { TABLE: !Ref Table } } } }
Resources:
  Table: { Type: "AWS::Serverless::SimpleTable" }
  Queue: { Type: "AWS::SQS::Queue" }
  Handler:
    Type: AWS::Serverless::Function
    Properties:
      Environment: { Variables: { QUEUE_URL: !Ref Queue } }
      Events: { Get: { Type: Api, Properties: { Path: /, Method: get } } }`;
    expect(listEdges(template)).toEqual({
      ServerlessRestApi: ["Handler"],
      Handler: ["Table", "Queue"],
      Table: [],
      Queue: [],
    });
  });

  it("keeps a database in a missing nested stack as a dependency", () => {
    const nested = '  Postgres: { Type: "AWS::CloudFormation::Stack", Properties: { TemplateURL: rds.yml } }\n';
    const template = EXAMPLE.replace("Database.Endpoint.Address", "Postgres.Outputs.Host") + nested;
    expect(listEdges(template).Shop).toContain("Postgres");
  });

  testWithRealSample("cloudformation/group-behind-balancer.yaml", (source) => {
    expect(importChecked(source).findings).toMatchObject([
      { code: "single-replica", change: expect.stringContaining("`MinSize: 2`") },
    ]);
  });

  testWithRealSample("cloudformation/rds-read-replica.json", (source) => {
    expect(importChecked(source).findings).toMatchObject([{ code: "no-standby", change: "Set `MultiAZ: true`." }]);
  });
});

describe("several templates in one folder", () => {
  const declare = (...types: string[]): string =>
    `Resources:\n${types.map((type) => `  ${type.split("::")[1]}: { Type: "AWS::${type}" }\n`).join("")}`;
  const listFiles = (files: Record<string, string>) => [
    ...new Set(translate(files).resources.map(({ at }) => at.file)),
  ];
  const whole = declare("EC2::VPC", "EC2::Instance", "RDS::DBInstance");
  const service = declare("ECS::Service", "ECS::TaskDefinition");

  it("reads one of those that each build the same system with its network", () => {
    const files = { "main.yml": whole, "main-with-queue.yml": `${whole}  Queue: { Type: "AWS::SQS::Queue" }` };
    expect(listFiles(files)).toEqual(["main-with-queue.yml"]);
    expect(translate(files).notes.omissions).toMatchObject([
      { at: { file: "main.yml" }, text: expect.stringContaining("another version of main-with-queue.yml") },
    ]);
  });

  it("leaves out a packaged copy", () => {
    expect(listFiles({ "out.yaml": service, "template.yaml": service })).toEqual(["template.yaml"]);
  });

  it("keeps similar services, and the two sites of one system", () => {
    expect(listFiles({ "orders.yml": service, "users.yml": service })).toHaveLength(2);
    expect(listFiles({ "primary.yml": whole, "dr.yml": whole })).toHaveLength(2);
  });

  it("does not take a template's values from a sample", () => {
    const texts: Record<string, string> = {
      "app.yml": `Parameters:\n  Size: { Type: Number }\n${service}`,
      "samples/values.json": '[{ "ParameterKey": "Size", "ParameterValue": "1" }]',
    };
    const files = { paths: Object.keys(texts), read: (path: string) => texts[path] } as unknown as RepositoryFiles;
    expect(cloudFormationProjectFormat.find(files).projects).toEqual([]);
  });

  it("takes no appspec file for a template", () => {
    const appspec = "version: 0.0\nResources:\n  - TargetService:\n      Type: AWS::ECS::Service\n";
    expect(isCloudFormationTemplate(appspec)).toBe(false);
  });
});

describe("the limits on CloudFormation templates", () => {
  const nest = (other: string): string =>
    `Resources:\n  N: { Type: "AWS::CloudFormation::Stack", Properties: { TemplateURL: ${other} } }`;

  it("rejects templates that nest each other", () => {
    const files = [createImportedTextFile("a.yml", nest("b.yml")), createImportedTextFile("b.yml", nest("a.yml"))];
    expect(getImportErrors(...files)).toContain("check whether templates nest each other");
  });

  it("rejects a text that doubles again and again", () => {
    const bomb = Array.from({ length: 18 }).reduce((inner) => `!Sub ["\${A}\${A}", { A: ${inner} }]`, "x".repeat(999));
    expect(() => evaluate(String(bomb))).toThrow("expands to more than 500000 values");
  });

  it("rejects a long chain of conditions", () => {
    const chain = Array.from({ length: 400 }, (_, i) => `  C${i}: !Condition C${i + 1}\n`).join("");
    expect(
      getImportErrors(`Conditions:\n${chain}Resources:\n  R: { Type: "AWS::S3::Bucket", Condition: C0 }`),
    ).toContain("more than 300 levels deep");
  });
});
