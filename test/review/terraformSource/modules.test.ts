// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatSourceLocation } from "../../../src/input/configFiles/configFileText.js";
import { range } from "../../../src/kernel/collections.js";
import { evaluateFiles } from "./sourceHelpers.js";

const evaluateMain = (text: string) => evaluateFiles({ "main.tf": text });

const SHOP = {
  "main.tf": `provider "aws" { region = var.region }
provider "aws" {
  alias  = "backup"
  region = "us-west-2"
}
variable "region" { default = "eu-west-1" }
variable "databases" {
  type = map(object({ size = number, multi_az = optional(bool, false) }))
}
data "aws_availability_zones" "all" {}
resource "aws_subnet" "private" {
  count             = 2
  availability_zone = data.aws_availability_zones.all.names[count.index]
}
module "db" {
  source    = "./modules/db"
  for_each  = var.databases
  providers = { aws = aws.backup }
  settings  = each.value
  days      = 7
}
resource "aws_dynamodb_table" "carts" { name = "carts" }
resource "aws_lambda_function" "api" {
  depends_on = [aws_subnet.private]
  environment {
    variables = {
      TABLE = aws_dynamodb_table.carts.name
      DB    = module.db["orders"].host
    }
  }
  dynamic "vpc_config" {
    for_each = aws_subnet.private[*].id
    iterator = subnet
    content { id = subnet.value }
  }
}
output "hosts" { value = [for db in module.db : db.host] }
`,
  "terraform.tfvars": `databases = {
  orders = { size = "20", multi_az = true }
  users  = { size = 10 }
}
`,
  "modules/db/main.tf": `variable "settings" {}
variable "days" { default = 0 }
variable "engine" { default = "postgres" }
resource "aws_db_instance" "this" {
  engine                  = var.engine
  multi_az                = var.settings.multi_az
  backup_retention_period = var.days
}
output "host" { value = aws_db_instance.this.address }
`,
};
const [ORDERS, USERS] = ["orders", "users"].map((key) => `module.db["${key}"].aws_db_instance.this`) as [
  string,
  string,
];

describe("a root module", () => {
  it("gives the values of a plan, with markers for what is computed", () => {
    const { values, outputs, problems } = evaluateFiles(SHOP);
    const region = "eu-west-1";
    const database = { engine: "postgres", backup_retention_period: "7", region: "us-west-2" };
    expect(problems).toEqual([]);
    expect(values).toEqual({
      "aws_dynamodb_table.carts": { name: "carts", region },
      "aws_lambda_function.api": {
        environment: [{ variables: { TABLE: "carts", DB: `⟦${ORDERS}|address⟧` } }],
        vpc_config: [{ id: "⟦aws_subnet.private[0]|id⟧" }, { id: "⟦aws_subnet.private[1]|id⟧" }],
        region,
      },
      "aws_subnet.private[0]": { availability_zone: "eu-west-1a", region },
      "aws_subnet.private[1]": { availability_zone: "eu-west-1b", region },
      "data.aws_availability_zones.all": { region },
      [ORDERS]: { ...database, multi_az: "true" },
      [USERS]: { ...database, multi_az: "false" },
    });
    expect(outputs).toEqual({ hosts: [`⟦${ORDERS}|address⟧`, `⟦${USERS}|address⟧`] });
  });

  it("is the same with a byte order mark, tabs and non-breaking spaces", () => {
    const pasted = `\ufeff${SHOP["main.tf"].replaceAll("  ", "\t").replaceAll("= ", "=\u00a0")}`;
    expect(evaluateFiles({ ...SHOP, "main.tf": pasted }).values).toEqual(evaluateFiles(SHOP).values);
  });

  it("locates each value where a user would change it", () => {
    const { resources } = evaluateFiles(SHOP);
    const locate = (address: string, key: string) => formatSourceLocation(resources[address]!.values.get(key).at);
    expect(locate(ORDERS, "multi_az")).toBe("terraform.tfvars:2");
    expect(locate(USERS, "multi_az")).toBe("main.tf:8");
    expect(locate(ORDERS, "backup_retention_period")).toBe("main.tf:20");
    expect(locate(ORDERS, "engine")).toBe("modules/db/main.tf:3");
  });

  it("lists references at the line that makes them, also to known values", () => {
    const { references } = evaluateFiles(SHOP).resources["aws_lambda_function.api"]!;
    expect(references!.map(({ path, address, at }) => `${path.join(".")} ${address} ${at.line}`)).toEqual([
      "environment.0.variables.TABLE aws_dynamodb_table.carts 27",
      `environment.0.variables.DB ${ORDERS} 28`,
      "vpc_config.0.id aws_subnet.private[0] 32",
      "vpc_config.1.id aws_subnet.private[1] 32",
      "depends_on aws_subnet.private[0] 24",
      "depends_on aws_subnet.private[1] 24",
    ]);
  });

  it("assumes one instance if count or for_each is unknown, and says so", () => {
    const { resources } = evaluateMain(`variable "n" {}
      resource "a_b" "c" { count = var.n }
      resource "a_b" "d" { for_each = toset(var.n) }
      resource "a_b" "none" { count = 0 }`);
    expect(Object.values(resources).map(({ assumptions }) => assumptions)).toEqual([
      ["a_b.c is assumed to have one instance, because its count is unknown: var.n has no default"],
      ["a_b.d is assumed to have one instance, because its for_each is unknown: var.n has no default"],
    ]);
  });

  it("evaluates modules that use each other's outputs, and makes a true cycle unknown", () => {
    const { values } = evaluateFiles({
      "main.tf": `module "a" {\n source = "./m"\n name = "a"\n peer = module.b.name\n}
        module "b" {\n source = "./m"\n name = "b"\n peer = module.a.name\n}
        locals {\n x = local.y\n y = local.x\n}
        resource "a_b" "c" { v = local.x }`,
      "m/main.tf": `resource "a_b" "c" { peer = var.peer }\noutput "name" { value = var.name }`,
    });
    expect(values).toEqual({
      "a_b.c": { v: "⟦|a value depends on itself⟧" },
      "module.a.a_b.c": { peer: "b" },
      "module.b.a_b.c": { peer: "a" },
    });
  });

  it("reads templates and data files of the repository, and no others", () => {
    const { values, resources } = evaluateFiles({
      "main.tf": `resource "a_b" "c" {
        for_each = yamldecode(file("\${path.module}/apps.yaml"))
        size     = each.value.size
        json     = templatefile("task.tpl", { host = a_db.d["x"].address, port = a_db.d["x"].port })
        outside  = file("../other.txt")
      }
      resource "a_db" "d" { for_each = toset(["x"]) }`,
      "apps.yaml": "web:\n  size: 2\n",
      "task.tpl": '{"host": "${host}", "port": ${port}}',
    });
    const { json, ...rest } = values['a_b.c["web"]'] as { json: string };
    expect(JSON.parse(json)).toEqual({ host: '⟦a_db.d["x"]|address⟧', port: '⟦a_db.d["x"]|port⟧' });
    expect(rest).toEqual({ size: "2", outside: "⟦|it is read from a file that is not in the repository⟧" });
    expect(resources['a_b.c["web"]']!.values.get("size").at).toEqual({ file: "apps.yaml", line: 2 });
  });

  it("applies override files, .tofu files and JSON files", () => {
    const { values } = evaluateFiles({
      "a_override.tf": `resource "a_b" "c" {\n x = 2\n disk { size = 9 }\n}`,
      "main.tf": `resource "a_b" "replaced" {}`,
      "main.tofu": `resource "a_b" "c" {\n x = 1\n y = var.y\n disk { size = 1 }\n disk { size = 2 }\n}`,
      "more.tf.json": JSON.stringify({
        variable: { y: { type: "list(number)", default: [1] } },
        resource: { a_b: { d: { count: 1, x: "${a_b.c.x + 1}", name: "n-${count.index}" } } },
      }),
      "z.auto.tfvars.json": '{"y": ["05"]}',
      "terraform.tfvars": "y = [4]",
    });
    expect(values).toEqual({
      "a_b.c": { x: "2", y: ["5"], disk: [{ size: "9" }] },
      "a_b.d[0]": { x: "3", name: "n-0" },
    });
  });

  it("resolves a git source that points into the repository, and keeps any other module as one resource", () => {
    const { resources, values } = evaluateFiles({
      "live/main.tf": `module "own" { source = "git::https://example.com/infra.git//modules/x?ref=v1" }
        module "other" {\n source = "git::https://me:hunter2@example.com/queue.git?ref=v2"\n size = 3\n}
        resource "a_b" "c" { url = module.other.url }`,
      "modules/x/main.tf": `resource "a_b" "c" {}`,
    });
    expect(values).toEqual({
      "a_b.c": { url: "⟦module.other|url⟧" },
      "module.other": { source: "git::https://example.com/queue.git", size: "3" },
      "module.own.a_b.c": {},
    });
    expect(resources["module.other"]!.type).toBe("module");
    expect(resources["module.own.a_b.c"]!.assumptions![0]).toContain("folders of the same name in this repository");
  });
});

describe("bad input", () => {
  it.each([
    ['resource "a_b" "d" {\n  x = 1\n  y = = "hunter2"\n}\n', 3],
    ['locals {\n  x = 1\n}\n\nresource "a_b" "d" {\n  x = 1\n', 6],
    ["locals {\n  x = 1\n}\n<<<<<<< HEAD\n", 4],
    ["locals {\n  x = [\n    1\n    2\n  ]\n}\n", 4],
  ])("reports a syntax error at its line and evaluates the other files: %j", (text, line) => {
    const { values, problems } = evaluateFiles({ "bad.tf": text, "main.tf": 'resource "a_b" "c" {}' });
    expect(values).toEqual({ "a_b.c": {} });
    expect(problems).toMatchObject([{ file: "bad.tf", line }]);
    expect(JSON.stringify(problems)).not.toContain("hunter2");
  });

  it("never throws because of a corrupted file", () => {
    const junk = fc.constantFrom(
      ...'|{|}|[|]|(|"|${|%{if a}|<<E\n|.|[*]|?|:|=|null|for|count|\\|\0|⟦|__proto__|-1'.split("|"),
    );
    const edits = fc.array(fc.tuple(fc.nat(400), fc.nat(2), junk), { minLength: 1, maxLength: 2 });
    fc.assert(
      fc.property(fc.constantFrom(...Object.entries(SHOP)), edits, ([file, text], changes) => {
        const edit = (parts: string[], [at, removed, added]: [number, number, string]) =>
          parts.toSpliced(at % parts.length, removed, added);
        const { problems } = evaluateFiles({ ...SHOP, [file]: changes.reduce(edit, text.split(/\b/)).join("") });
        expect(problems.filter((problem) => problem.file !== file || !problem.line)).toEqual([]);
      }),
      { numRuns: 40 },
    );
  });

  it("makes a value unknown that grows exponentially or nests too deeply", () => {
    const chain = (name: string, length: number, build: (previous: string) => string): string =>
      `locals {\n${name}0 = "x"\n${range(length, 1)
        .map((i) => `${name}${i} = ${build(`local.${name}${i - 1}`)}\n`)
        .join("")}}\n`;
    const { values } = evaluateMain(
      chain("text", 40, (x) => `"\${${x}}\${${x}}"`) +
        chain("link", 1000, (x) => x) +
        `resource "a_b" "c" {\n text = length(local.text40)\n link = local.link1000\n}`,
    );
    expect(values["a_b.c"]).toEqual({
      text: "⟦|a value is too large to evaluate⟧",
      link: "⟦|references are nested too deeply⟧",
    });
  });

  it("reports brackets that nest too deeply", () => {
    const { problems } = evaluateMain(`resource "a_b" "c" { x = ${"[".repeat(3000)}${"]".repeat(3000)} }`);
    expect(problems[0]!.message).toContain("nested too deeply");
  });

  it.each([
    ["more than 20,000 resources", { "main.tf": 'resource "a_b" "c" { count = 1e15 }' }],
    [
      "more than 2 million steps",
      {
        "main.tf":
          'locals { r = setproduct(range(99), range(99)) }\nresource "a_b" "c" { x = [for a in local.r : length(sensitive(local.r))] }',
      },
    ],
    [
      "more than 16 deep",
      {
        "main.tf": 'module "a" { source = "./a" }',
        "a/main.tf": 'module "b" { source = "../b" }',
        "b/main.tf": 'module "a" { source = "../a" }',
      },
    ],
  ])("refuses a root module with %s", (message, files) => {
    expect(() => evaluateFiles(files)).toThrow(message);
  });
});
