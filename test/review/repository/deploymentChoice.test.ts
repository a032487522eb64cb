// @module-tag deep
import { describe, expect, it } from "vitest";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, commitAll, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

type Files = Record<string, string>;

const review = (files: Files, env?: string) => reviewWithoutFigures(writeRepository(files), { env });

const listNames = async (files: Files, env?: string): Promise<string[]> =>
  (await review(files, env)).services.map(({ name }: { name: string }) => name).sort();

const kustomization = (folder: string, namespace: string, manifests: string): Files => ({
  [`${folder}/kustomization.yaml`]: `namespace: ${namespace}\nresources: [all.yaml]\n`,
  [`${folder}/all.yaml`]: manifests,
});

describe("a kustomization without an environment beside the production overlay", () => {
  const beside = (own: string, other: string): Files => ({
    ...kustomization("k8s/production", "shop", own),
    ...kustomization("k8s/tuned", "tuned", other),
  });

  it("is an alternative if it runs the same image", async () => {
    const files = beside(workload("web", 2), `${workload("site", 2, {}, "shop/web:2")}---\n${workload("api", 2)}`);
    expect(await listNames(files)).toEqual(["web"]);
    expect((await review(files)).repository.environment).toMatchObject({ name: "prod", others: ["tuned"] });
    expect(await listNames(files, "tuned")).toEqual(["api", "site"]);
  });

  it.each([
    ["another application", "shop/web", "wiki", "shop/wiki"],
    ["a worker with the same image", "shop/web", "worker", "shop/web"],
    ["another site on the same web server", "nginx", "wiki", "nginx"],
  ])("is deployed with it if it runs %s", async (_, image, name, otherImage) => {
    const files = beside(workload("web", 2, {}, image), workload(name, 2, {}, otherImage));
    expect(await listNames(files)).toEqual(["web", name]);
  });
});

describe("folders of cloud code", () => {
  const root = (...databases: string[]): string =>
    `provider "aws" {}\nresource "aws_vpc" "main" {}\nresource "aws_lb" "front" {\n internal = false\n}\n${databases
      .map((name) => `resource "aws_db_instance" "${name}" {\n engine = "postgres"\n}\n`)
      .join("")}`;
  const listRead = async (files: Files): Promise<string[]> =>
    (await review(files)).files.map(({ file }: { file: string }) => file);
  const ecs = root("orders", "users", "carts");
  const lambda = root("votes", "polls", "tags").replace('"front"', '"edge"');

  it("for different platforms are alternatives only if two of them define the same services", async () => {
    const files = { "ecs/main.tf": ecs, "lambda/main.tf": lambda };
    expect(await listRead(files)).toHaveLength(2);
    expect(await listRead({ ...files, "ec2/main.tf": root("orders", "users") })).toEqual(["ecs/main.tf"]);
  });

  it("for different platforms together are an alternative to manifests with the services of any of them", async () => {
    const files = {
      "aws/ec2/main.tf": root("orders", "users"),
      "aws/ecs/main.tf": root("orders", "users"),
      "aws/lambda/main.tf": lambda,
      "k8s/all.yaml": ["web", "orders-db", "users-db"].map((name) => workload(name, 1)).join("---\n"),
    };
    expect(await listRead(files)).toEqual(["aws/lambda/main.tf"]);
  });

  it("for different tools are alternatives if both serve users", async () => {
    const template =
      "Resources:\n  Site:\n    Type: AWS::ElasticLoadBalancingV2::LoadBalancer\n    Properties: {Scheme: internet-facing}\n";
    expect(await listRead({ "terraform/main.tf": ecs, "cfn/site.yaml": template })).toEqual(["terraform/main.tf"]);
  });
});

describe("the environment that is suggested", () => {
  it("has the most services among those that are not for development", async () => {
    const [web, api, jobs] = ["web", "api", "jobs"].map((name) => `${workload(name, 2)}---\n`);
    const folder = writeRepository({
      ...kustomization("overlays/dev", "shop", `${web}${api}${jobs}`),
      ...kustomization("overlays/media", "shop", web!),
      ...kustomization("overlays/vault", "shop", `${web}${api}`),
    });
    expect((await runIn(folder, "check .")).stderr).toContain('try "--env vault"');
  });
});

describe("an ApplicationSet", () => {
  const set = (generator: string, path: string, namespace = "shop"): string => `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: apps}
spec:
  generators: [${generator}]
  template:
    metadata: {name: app}
    spec: {source: {path: "${path}"}, destination: {namespace: "${namespace}"}}
`;

  it.each(["{{path}}", "{{ .path.path }}", "apps/{{path.basename}}", "apps/{{index .path.segments 1}}"])(
    "deploys the directories that %s names, each to its namespace",
    async (path) => {
      const directories = "{git: {directories: [{path: apps/*}]}}";
      const files = {
        "argocd/set.yaml": set(directories, path, "{{path.basename}}"),
        "apps/blog/all.yaml": workload("web", 2, {}, "blog/web"),
        "apps/shop/all.yaml": workload("web", 2),
      };
      expect(await listNames(files)).toEqual(["blog/web", "shop/web"]);
    },
  );

  const overlays = {
    "base/kustomization.yaml": "resources: [web.yaml]\n",
    "base/web.yaml": workload("web", 2),
    ...Object.fromEntries(
      ["metal", "edge", "production"].map((name) => [
        `overlays/${name}/kustomization.yaml`,
        `namespace: ${name}\nresources: [../../base]\n`,
      ]),
    ),
  };
  const deploying = (generator: string, path = "overlays/{{env}}"): Files => ({
    ...overlays,
    "argocd/set.yaml": set(generator, path),
  });

  it("selects the overlay that it deploys, once for all clusters", async () => {
    const result = await review(deploying("{list: {elements: [{env: metal, url: a}, {env: metal, url: b}]}}"));
    expect(result.repository.environment).toMatchObject({ name: "metal", why: "Argo CD or Flux deploys it" });
    expect(result.services).toHaveLength(1);
  });

  it("leaves out excluded directories", async () => {
    const excluded = "{path: overlays/prod*, exclude: true}, {path: overlays/edge, exclude: true}";
    const files = deploying(`{git: {directories: [{path: overlays/*}, ${excluded}]}}`, "{{path}}");
    expect((await review(files)).repository.environment.name).toBe("metal");
  });

  it("does not merge the environments that it deploys", async () => {
    const files = deploying("{list: {elements: [{env: metal}, {env: edge}, {env: production}]}}");
    expect((await review(files)).repository.environment).toMatchObject({ name: "prod", others: ["edge", "metal"] });
    expect(await listNames(files)).toEqual(["web"]);
  });
});

describe("an application that is defined elsewhere", () => {
  const compose = 'services:\n  web:\n    image: shop/web\n    ports: ["80:80"]\n    volumes:\n      - .:/app\n';
  const variables = { "infra/prod.tfvars": 'name = "prod"\n', "infra/dev.tfvars": 'name = "dev"\n' };
  const frontDoor = {
    ...variables,
    "compose.yaml": compose,
    "infra/main.tf": `variable "name" {}
data "azurerm_cdn_frontdoor_profile" "shared" {\n name = var.name\n}
resource "azurerm_cdn_frontdoor_origin_group" "web" {
  cdn_frontdoor_profile_id = data.azurerm_cdn_frontdoor_profile.shared.id
}
`,
  };
  const remoteModule = {
    ...variables,
    "compose.prod.yaml": compose,
    "infra/main.tf": `variable "name" {}
provider "azurerm" {}
module "postgres" {\n source = "git::https://example.org/team/modules//postgres"\n}
module "web" {
  source = "git::https://example.org/team/modules//application"
  docker_image = "shop/web"
  database_url = module.postgres.url
}
`,
  };

  it.each([
    ["behind Front Door", frontDoor, "data.azurerm_cdn_frontdoor_profile.shared", "compose.yaml"],
    ["in a remote module", remoteModule, "web", "compose.prod.yaml"],
  ])("%s is not replaced by a Compose file for development", async (_, files, name, file) => {
    const { endToEnd, repository } = (await checkAsJson(writeRepository(files))).review;
    expect(endToEnd.entryPoints).toMatchObject([{ name, file: "infra/main.tf" }]);
    expect(endToEnd.downtimePerYear).toBeNull();
    expect(repository.environment.name).toBe("prod");
    const text = (await runIn(writeRepository(files), "check .")).stdout.replace(/\s+/g, " ");
    expect(text).toMatch(/^End-to-end downtime is unknown: hasim cannot model /);
    expect(text).toContain(`Compose files ${file} (not in the estimates`);
    expect(repository.skipped).toContainEqual({
      file,
      kind: "secondaryCompose",
      reason: expect.stringContaining("another way to run"),
    });
  });
});

describe("the headline", () => {
  it("gives no figure for a side service if most entry points are unknown", async () => {
    const paths = ["shop", "api", "status"].map((name) => `{path: /${name}, backend: {service: {name: ${name}}}}`);
    const ingress = `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: main}\nspec: {rules: [{http: {paths: [${paths}]}}]}\n`;
    const { stdout } = await runIn(
      writeRepository({ "all.yaml": `${workload("status", 1)}---\n${ingress}` }),
      "check .",
    );
    expect(stdout.replace(/\s+/g, " ")).toMatch(
      /^End-to-end downtime is unknown, .* 2 of the 3 entry points: api, shop\./,
    );
    expect(stdout).not.toContain("Availability");
  });
});

describe("the pull request comment", () => {
  it.each(
    sampleCases(2, [
      ["changes nothing", ""],
      ["adds a service", "  db:\n    image: postgres\n"],
    ]),
  )("names a Compose file for development if the request %s", async (_, added) => {
    const compose = 'services:\n  web:\n    image: shop/web\n    ports: ["80:80"]\n    command: npm run dev\n';
    const folder = commitAll(writeRepository({ "compose.yaml": compose }));
    const { stdout } = await runIn(writeRepository({ "compose.yaml": compose + added }, folder), "check . --base main");
    expect(stdout.replace(/\s+/g, " ")).toContain("compose.yaml, which may be for development");
  });
});

describe("a kustomization that lists a missing file", () => {
  const listing = (path: string): Files => ({
    "k8s/kustomization.yaml": `resources:\n  - web.yaml\n  - ${path}\n`,
    "k8s/web.yaml": workload("web", 1),
    ".gitignore": "generated*\n",
  });

  it.each(["db.yaml", "../base", "db/all.yml"])("cannot be built if that is %s", async (path) => {
    const { repository, findings } = await review(listing(path));
    expect(findings.slice(0, 2)).toMatchObject([{ code: "cannot-be-built", line: 3 }, { code: "single-replica" }]);
    expect(repository.unreadable).toEqual([
      {
        file: "k8s/kustomization.yaml",
        line: 3,
        kind: "buildFailure",
        reason: expect.stringContaining(`${path}, which does not exist`),
      },
    ]);
  });

  it.each(["secret.yaml", "generated.yaml", "generated/a.yaml", "../../base", "github.com/team/base"])(
    "may be complete elsewhere if that is %s",
    async (path) => {
      const { repository, leftOut } = await review(listing(path));
      expect(repository.unreadable).toEqual([]);
      expect(leftOut).toContainEqual(expect.objectContaining({ file: "k8s/kustomization.yaml", line: 3 }));
    },
  );
});
