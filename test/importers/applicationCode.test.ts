import { describe, expect, it } from "vitest";
import { listClientLibraries } from "../../src/importers/inference/applicationCode/clientLibraries.js";
import { describeGraph, writeApp, writeEnv, writeIngress } from "./graphHelpers.js";
import { readRepository } from "./repositoryHelpers.js";

const writePackage = (...names: string[]) =>
  JSON.stringify(
    { dependencies: Object.fromEntries(names.map((name) => [name, "1"])), devDependencies: { mysql2: "1" } },
    null,
    2,
  );

const writeOwnApp = (name: string, variables = {}) =>
  writeApp(name, { image: `acme/shop-${name}`, container: writeEnv(variables) });

const readGraph = (files: Record<string, string>) => describeGraph(readRepository(files));

describe("client libraries", () => {
  it.each([
    ["package.json", writePackage("express", "pg"), 4],
    ["package.json", writePackage("express", "pg").replace(/\s/g, ""), 1],
    ["pyproject.toml", '[project]\nkeywords = ["redis"]\ndependencies = ["flask", "asyncpg"]', 3],
    [
      "package.json",
      JSON.stringify({ homepage: "shop#readme", scripts: { redis: "x" }, dependencies: { pg: "8" } }),
      1,
    ],
    ["pyproject.toml", '[project]\ndependencies = ["asyncpg"] # not flask, redis', 2],
    ["requirements.txt", "# pymysql\npsycopg[binary]>=3", 2],
    [
      "pyproject.toml",
      '[project]\ndependencies = [\n  "asyncpg>=1",\n]\n[dependency-groups]\ndev = [\n  "redis",\n]',
      3,
    ],
    ["Pipfile", '[dev-packages]\nredis = "*"\n[packages]\npsycopg2 = "*"', 4],
    [
      "go.mod",
      "require (\n\tgithub.com/jackc/pgx/v5 v5.1.0\n\tgithub.com/go-sql-driver/mysql v1.7.0 // indirect\n)",
      2,
    ],
    [
      "pom.xml",
      "<artifactId>postgresql</artifactId>\n<artifactId>h2</artifactId>\n<scope>test</scope>\n<!--\n<artifactId>jedis</artifactId> -->",
      1,
    ],
    ["build.gradle.kts", 'testImplementation("com.h2database:h2")\nruntimeOnly("org.postgresql:postgresql")', 2],
    ["Gemfile", 'group :test do\n  gem "sqlite3"\nend\ngem "pg"\ngem "redis", group: :development', 4],
    ["mix.exs", '{:postgrex, ">= 0"},', 1],
    ["Shop.csproj", '<PackageReference Include="Npgsql" Version="8" />', 1],
  ])("in %s count only if production has them", (file, text, line) => {
    expect(listClientLibraries({ file, text })).toMatchObject([{ store: "PostgreSQL", at: { line } }]);
  });
});

describe("a database driver", () => {
  const manifests = writeOwnApp("backend") + writeIngress("backend");

  it.each(["backend", "services/shop-backend", "ShopAPI"])("in %s shows a database that runs elsewhere", (folder) => {
    const system = readRepository({ "app.yaml": manifests, [`${folder}/package.json`]: writePackage("pg", "redis") });
    expect(describeGraph(system).edges).toEqual(["backend -> PostgreSQL"]);
    expect(system.files).toContainEqual({ file: `${folder}/package.json`, format: "Application code" });
  });

  it.each([
    ["backend", ["pg", "sqlite3"]],
    ["backend", ["pg", "mysql2"]],
    ["examples/backend", ["pg"]],
    ["importer", ["pg"]],
  ])("in %s shows none with %j", (folder, names) => {
    expect(readGraph({ "app.yaml": manifests, [`${folder}/package.json`]: writePackage(...names) }).edges).toEqual([]);
  });

  it("leads to each database of the system that it is for", () => {
    const app = manifests + writeApp("mongo", { image: "mongo" }) + writeApp("postgres", { image: "postgres" });
    const { services } = readRepository({ "app.yaml": app, "backend/package.json": writePackage("mongodb", "pg") });
    expect(services.find(({ name }) => name === "backend")!.dependsOn).toMatchObject([
      { origin: "the library mongodb" },
      { origin: "the library pg" },
    ]);
  });

  it("gives way to the deployment's own setting", () => {
    const app = writeOwnApp("backend", { DB_HOST: "db" }) + writeApp("db", { image: "mysql" });
    expect(readGraph({ "app.yaml": app, "backend/package.json": writePackage("pg") }).edges).toEqual(["backend -> db"]);
  });

  it("does not lead to the database of another service", () => {
    const app = writeOwnApp("orders") + writeOwnApp("users") + writeApp("orders-db", { image: "postgres" });
    expect(readGraph({ "app.yaml": app, "users/package.json": writePackage("pg") }).edges).toEqual([
      "orders -> orders-db",
    ]);
  });

  it("belongs to the container with that folder's Dockerfile, and not to others with the same context", () => {
    const compose = "services:\n  app: {build: .}\n  proxy: {build: {context: ., dockerfile: proxy/Dockerfile}}";
    const { edges } = readGraph({ "compose.yaml": compose, "package.json": writePackage("pg") });
    expect(edges.filter((edge) => edge.endsWith("PostgreSQL"))).toEqual(["app -> PostgreSQL"]);
  });
});

describe("settings that are built into an image", () => {
  it("make the servers of one upstream alternatives", () => {
    const { edges } = readGraph({
      "app.yaml": ["site", "east", "west"].map((name) => writeOwnApp(name)).join(""),
      "site/nginx.conf": "upstream shop {\n  server east:80;\n  server west:80;\n}",
    });
    expect(edges).toEqual(["site -> east|west"]);
  });

  it("link the services of the system, and show neither other hosts nor passwords", () => {
    const system = readRepository({
      "app.yaml": ["site", "orders", "stock", "reports"].map((name) => writeOwnApp(name)).join(""),
      "site/nginx.conf": "server {\n  location /api { proxy_pass http://orders:8080; }\n}",
      "orders/src/main/resources/application.properties": `stock.url=\${STOCK_URL:http://me:hunter2@stock-service}\nold.url=http://legacy:80`,
      "orders/src/main/resources/application-dev.properties": "reports.url=http://reports",
    });
    expect(describeGraph(system).edges).toEqual(["orders -> stock", "site -> orders"]);
    expect(JSON.stringify(system)).not.toContain("hunter2");
  });
});
