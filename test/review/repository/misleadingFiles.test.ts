// @module-tag deep
import { describe, expect, it } from "vitest";
import { commitAll, git, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const listNames = async (files: Record<string, string>): Promise<string[]> =>
  (await reviewWithoutFigures(writeRepository(files))).services.map(({ name }) => name).sort();

describe("a Compose file that may be for development", () => {
  const compose = (line = "") => `services:\n  web:\n    image: shop/web\n    ports: ["80:80"]\n    ${line}\n`;
  const cloud = {
    "infra/main.tf": 'variable "name" {}\nresource "azurerm_resource_group" "main" {\n  name = var.name\n}\n',
    "infra/prod.tfvars": 'name = "prod"\n',
    "infra/dev.tfvars": 'name = "dev"\n',
  };

  it("may be named for production if cloud code deploys that too", async () => {
    const files = { ...cloud, "compose.prod.yaml": compose("volumes:\n      - .:/app") };
    expect((await reviewWithoutFigures(writeRepository(files))).repository).toMatchObject({
      developmentCompose: { file: "compose.prod.yaml", reason: "it mounts the source code" },
      environment: { name: "prod" },
    });
  });

  it("is named below the headline, and does not take the name of the cloud's environment", async () => {
    const folder = writeRepository({ ...cloud, "compose.yaml": compose() });
    const text = (await runIn(folder, "check .")).stdout.replace(/\s+/g, " ");
    expect(text).toMatch(/^Expected downtime of web: [^.]+\. These figures are for compose.yaml, which may be for dev/);
    expect(text).not.toContain("Environment prod");
  });

  it("is named by run", async () => {
    const { stdout, stderr } = await runIn(
      writeRepository({ "compose.yaml": compose("command: npm run dev") }),
      "run .",
    );
    expect((stdout + stderr).replace(/\s+/g, " ")).toContain(
      "These figures are for compose.yaml, which may be for dev",
    );
  });

  it.each([
    ["compose.yaml", "command: npm run start:dev", "it runs a development server"],
    ["compose.yaml", "environment: [NODE_ENV=local]", "it sets a development mode"],
    ["compose.yaml", "volumes:\n      - .:/app", "it mounts the source code"],
    ["compose.yaml", "\n  other:\n    image: wiremock/wiremock", "it runs a mock server"],
    ["compose.yaml", "# command: npm run dev", undefined],
    ["compose.yaml", "volumes:\n      - ./data:/app/data", undefined],
    ["compose.prod.yaml", "command: npm run dev", undefined],
  ])("is judged in %s by %j", async (file, line, reason) => {
    const review = await reviewWithoutFigures(writeRepository({ [file]: compose(line) }));
    expect(review.repository.developmentCompose).toEqual(reason && { file, reason });
  });
});

describe("files that are not the application", () => {
  it("include the folder of a maintenance page", async () => {
    const files = { "k8s/web.yaml": workload("web", 2), "maintenance_page/app.yaml": workload("shop-maintenance", 2) };
    expect(await listNames(files)).toEqual(["web"]);
  });

  it.each(["netlify.toml", "vercel.json"])("include %s beside nothing but examples", async (file) => {
    const text = file.endsWith("json") ? '{"cleanUrls": true}\n' : '[build]\npublish = "site"\n';
    expect(await listNames({ [file]: text, "examples/web.yaml": workload("web", 2) })).toEqual(["web"]);
  });

  it("include an overlay without services, which is not suggested for --env", async () => {
    const overlay = (name: string, text: string) => ({
      [`overlays/${name}/kustomization.yaml`]: "resources: [all.yaml]\n",
      [`overlays/${name}/all.yaml`]: text,
    });
    const issuer = "apiVersion: cert-manager.io/v1\nkind: Issuer\nmetadata: {name: ca}\n";
    const folder = writeRepository({ ...overlay("certificates", issuer), ...overlay("eu", workload("web", 2)) });
    expect((await runIn(folder, "check .")).stderr).toContain('try "--env eu"');
  });
});

describe("a chart's values.yaml that .gitignore lists", () => {
  it("is named as the cause, unless git tracks it", async () => {
    const folder = writeRepository({
      ".gitignore": "values.yaml\n",
      "shop/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
      "shop/values.yaml": "replicas: 2\n",
      "shop/templates/web.yaml": workload("web", 2),
    });
    expect((await runIn(folder, "check .")).stderr).toMatch(/shop\/values.yaml: skipped: ignored by .gitignore/);
    git(commitAll(folder), "add", "-f", "shop/values.yaml");
    expect((await runIn(folder, "check .")).stderr).not.toContain(".gitignore");
  });
});

describe("a ConfigMap that several services import", () => {
  const importing = (name: string) =>
    workload(name, 2)
      .replace("env:", "envFrom: [{configMapRef: {name: shared}}]")
      .replace("ports:", "type: LoadBalancer, ports:");

  it.each([
    ["backend", ["backend"]],
    ["worker", ["frontend", "worker"]],
  ])("beside a front end and a %s links the database to %j", async (other, callers) => {
    const review = await reviewWithoutFigures(
      writeRepository({
        "config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shared}\ndata: {DB_HOST: postgres}\n",
        "frontend.yaml": importing("frontend"),
        "other.yaml": other === "worker" ? importing(other).split("---")[0]! : importing(other),
        "postgres.yaml": workload("postgres", 1, {}, "postgres:16"),
      }),
    );
    const edges = review.endToEnd.dependencies.filter(({ to }) => to === "postgres");
    expect(edges.map(({ from }) => from).sort()).toEqual(callers);
  });
});
