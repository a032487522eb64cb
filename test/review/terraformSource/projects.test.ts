// @module-tag deep
import { describe, expect, it } from "vitest";
import { runHasim, spawnHasim } from "../../cli/runCli.js";
import { evaluateFiles, findProjects } from "./sourceHelpers.js";

const ROOT = `variable "size" { default = 0 }
variable "name" { default = "none" }
resource "a_b" "c" {
  size = var.size
  name = var.name
}
`;

const listProjects = (texts: Record<string, string>): string[] =>
  findProjects(texts).projects.map(({ path, variant }) => [path, variant].filter(Boolean).join(" with "));

describe("root modules", () => {
  it("are the folders that no other calls, except unused modules of a library", () => {
    const files = {
      "envs/prod/main.tf": 'module "a" { source = "../../stack" }\n# source = "../dev"',
      "envs/dev/main.tf": ROOT,
      "stack/main.tf": ROOT,
      "modules/unused/main.tf": ROOT,
    };
    expect(listProjects(files)).toEqual(["envs/dev", "envs/prod"]);
    expect(findProjects(files).unused).toMatchObject([{ file: "modules/unused" }]);
  });

  it("include a module that only its examples call, and a library if there is nothing else", () => {
    expect(listProjects({ "main.tf": ROOT, "examples/a/main.tf": 'module "a" { source = "../.." }' })).toContain(".");
    expect(listProjects({ "modules/a/main.tf": ROOT })).toEqual(["modules/a"]);
  });
});

describe("variable files", () => {
  it("make one variant each, on top of the shared ones", () => {
    const files = {
      "main.tf": ROOT,
      "env/common.tfvars": 'name = "shop"\nsize = 9',
      "env/dev.tfvars": "size = 1",
      "env/prod.tfvars": "size = 3",
      "env/prod.backend.tfvars": 'bucket = "state"\nname = "state"',
    };
    expect(listProjects(files)).toEqual([". with env/dev.tfvars", ". with env/prod.tfvars"]);
    expect(evaluateFiles(files, "env/prod.tfvars").values).toEqual({ "a_b.c": { size: "3", name: "shop" } });
  });

  // In the order in which Terraform loads them, after two that it reads only with -var-file.
  const LOAD_ORDER = [
    "common.tfvars",
    "defaults.tfvars",
    "terraform.tfvars",
    "terraform.tfvars.json",
    "backend.auto.tfvars",
    "example.auto.tfvars.json",
    "launch-template.auto.tfvars",
    "prod.auto.tfvars",
  ];
  const setSize = (name: string, size: number) => ({
    [name]: name.endsWith(".json") ? `{"size": ${size}}` : `size = ${size}`,
  });

  it.each(LOAD_ORDER)("let %s override the earlier ones, as an assumption if it is only guessed", (later) => {
    const rank = LOAD_ORDER.indexOf(later);
    for (const earlier of LOAD_ORDER.slice(0, rank + 1)) {
      const { values, resources } = evaluateFiles({ "main.tf": ROOT, ...setSize(earlier, 1), ...setSize(later, 2) });
      expect(values["a_b.c"], earlier).toMatchObject({ size: "2" });
      expect(resources["a_b.c"]!.assumptions ?? []).toEqual(
        rank < 2 ? [`Terraform is assumed to run with -var-file=${later}`] : [],
      );
    }
  });

  it("are loaded in a Terragrunt unit too, where they override its inputs", () => {
    const unit = 'terraform { source = "../app" }\ninputs = { size = 1, name = "input" }';
    const files = { "app/main.tf": ROOT, "app/a.auto.tfvars": 'name = "shop"', "prod/terragrunt.hcl": unit };
    const { values } = evaluateFiles({
      ...files,
      "prod/terraform.tfvars": "size = 2",
      "prod/b.auto.tfvars": "size = 3",
    });
    expect(Object.values(values)).toEqual([{ size: "3", name: "shop" }]);
  });

  it("include one named after a backend if it sets the module's variables", () => {
    const { values } = evaluateFiles({ "main.tf": ROOT, "prod-backend.tfvars": "size = 2" });
    expect(values["a_b.c"]).toMatchObject({ size: "2" });
  });

  it("are matched to the root module beside them that declares their variables", () => {
    const files = {
      "app/main.tf": ROOT,
      "dns/main.tf": 'variable "zone" {}\nresource "a_b" "c" {}',
      "environments/prod/terraform.tfvars": "size = 3",
      "environments/staging/terraform.tfvars": "size = 1",
    };
    expect(listProjects(files)).toEqual(["app with environments/prod", "app with environments/staging", "dns"]);
  });

  it.each([
    [
      ["prod/app/terraform.tfvars", "dev/app/terraform.tfvars"],
      ["dev", "prod"],
    ],
    [
      ["env/prod.auto.tfvars", "env/dev.auto.tfvars"],
      ["env/dev.auto.tfvars", "env/prod.auto.tfvars"],
    ],
    [
      ["prod/eu.tfvars", "prod/us.tfvars"],
      ["prod/eu.tfvars", "prod/us.tfvars"],
    ],
  ])("are alternatives if they are %s", (paths, variants) => {
    const files = { "app/main.tf": ROOT, ...Object.fromEntries(paths.map((path) => [path, "size = 1"])) };
    expect(listProjects(files)).toEqual(variants.map((variant) => `app with ${variant}`));
  });

  it("apply together if they are in one environment's folder and set different variables", () => {
    const files = { "main.tf": ROOT, "prod/compute.tfvars": "size = 2", "prod/naming.tfvars": 'name = "shop"' };
    expect(evaluateFiles(files, "prod").values).toEqual({ "a_b.c": { size: "2", name: "shop" } });
  });

  it("count as examples only if there are no others, and then as an assumption", () => {
    const files = { "main.tf": ROOT, "terraform.tfvars.example": "size = 2" };
    const { values, resources } = evaluateFiles(files);
    expect(values["a_b.c"]).toMatchObject({ size: "2" });
    expect(resources["a_b.c"]!.assumptions).toEqual(["Variables are assumed to be as in terraform.tfvars.example"]);
    expect(evaluateFiles({ ...files, "terraform.tfvars": "" }).values["a_b.c"]).toMatchObject({ size: "0" });
  });

  it("do not let an example override the only real file", () => {
    const files = { "main.tf": ROOT, "terraform.tfvars": "size = 2", "prod.tfvars.example": "size = 1" };
    expect(findProjects(files).projects.map(({ variant }) => variant)).toEqual([undefined]);
    expect(evaluateFiles(files).values["a_b.c"]).toMatchObject({ size: "2" });
  });

  it("include the example of an environment whose real file is not committed", () => {
    const files = { "main.tf": ROOT, "dev.tfvars": "size = 1", "dev.tfvars.example": "size = 2" };
    const withExample = { ...files, "prod.tfvars.example": "size = 3" };
    expect(findProjects(withExample).projects.map(({ variant }) => variant)).toEqual([
      "dev.tfvars",
      "prod.tfvars.example",
    ]);
    expect(evaluateFiles(withExample, "prod.tfvars.example").values["a_b.c"]).toMatchObject({ size: "3" });
  });

  it.each(["Prod", "PROD", "Production"])("assume the workspace %s if the code spells it so", (name) => {
    const { values } = evaluateFiles({
      "main.tf": `resource "a_b" "c" { size = terraform.workspace == "${name}" ? 3 : 1 }`,
    });
    expect(values["a_b.c"]).toMatchObject({ size: "3" });
  });

  it("name the workspace, which is otherwise assumed to be the production one", () => {
    const main = { "main.tf": 'resource "a_b" "c" { size = { staging = 1, production = 3 }[terraform.workspace] }' };
    expect(evaluateFiles({ ...main, "staging.tfvars": "" }).values["a_b.c"]).toEqual({ size: "1" });
    const { values, resources } = evaluateFiles(main);
    expect(values["a_b.c"]).toEqual({ size: "3" });
    expect(resources["a_b.c"]!.assumptions).toEqual(['terraform.workspace is assumed to be "production"']);
  });
});

describe("Terragrunt", () => {
  const files = {
    "modules/app/main.tf": ROOT,
    "live/terragrunt.hcl":
      'locals { env = read_terragrunt_config(find_in_parent_folders("env.hcl")) }\ninputs = { name = local.env.locals.name, size = 1 }',
    "live/prod/env.hcl": 'locals { name = "shop" }',
    "live/prod/app/terragrunt.hcl": `include { path = find_in_parent_folders() }
      terraform { source = "\${get_parent_terragrunt_dir()}/../modules//app" }
      inputs = { size = 3 }`,
    "live/prod/dns/terragrunt.hcl": 'terraform { source = "git::https://example.com/dns.git" }',
  };

  it("applies a local module with the inputs of a unit and its includes", () => {
    const { values, resources } = evaluateFiles(files, "live/prod");
    expect(listProjects(files)).toEqual(["live/prod"]);
    expect(values).toEqual({
      "module.app.a_b.c": { size: "3", name: "shop" },
      "module.dns": { source: "git::https://example.com/dns.git" },
    });
    expect(resources["module.app.a_b.c"]!.values.get("size").at).toEqual({
      file: "live/prod/app/terragrunt.hcl",
      line: 3,
    });
  });

  it("skips a unit whose module is elsewhere", () => {
    expect(findProjects(files).skipped).toMatchObject([{ file: "live/prod/dns/terragrunt.hcl" }]);
  });
});

describe("the command line", () => {
  const files = {
    "main.tf": `variable "multi_az" { default = false }
resource "aws_db_instance" "orders" {
  engine   = "postgres"
  multi_az = var.multi_az
}
`,
    "dev.tfvars": "",
    "prod.tfvars": "multi_az = true\n",
  };

  it("loads the parser from the bundle, and reads a folder for production", async () => {
    const { stdout, code } = await spawnHasim(["import", "."], files);
    expect(code).toBe(0);
    expect(stdout).toContain("prod.tfvars:1");
  });

  it("evaluates named files together, and refuses to mix environments", async () => {
    expect((await runHasim(["import", "main.tf", "prod.tfvars"], files)).stdout).toContain("prod.tfvars:1");
    expect(await runHasim(["import", ...Object.keys(files)], files)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("are for different environments"),
    });
  });
});
