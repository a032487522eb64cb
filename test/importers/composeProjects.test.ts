import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { composeProjectFormat } from "../../src/importers/compose/projectFormat.js";
import { interpolate, parseEnvFile } from "../../src/importers/compose/variables.js";
import { type ImportedRepository, importRepository } from "../../src/importers/repository/importRepository.js";

/** Imports a repository that holds these files. */
function importFolder(texts: Readonly<Record<string, string>>, environment?: string) {
  const byPath = new Map(Object.entries(texts));
  const files = {
    paths: [...byPath.keys()].sort(),
    has: (path: string) => byPath.has(path),
    read: (path: string) => byPath.get(path),
    readBytes: () => undefined,
  };
  const system = importRepository({ roots: ["."], files, skipped: [] }, loadPresetCatalog(), {
    formats: [composeProjectFormat],
    environment: environment ? { name: environment, by: "--env" } : undefined,
  }) as ImportedRepository;
  const find = (name: string) => system.services.find((service) => service.name === name)!;
  const listEdges = (name: string) =>
    find(name).dependsOn!.flatMap(({ name, at }) => (name === "Docker host" ? [] : `${name} ${at.file}:${at.line}`));
  return { ...system, names: system.services.map(({ name }) => name), find, listEdges };
}

const BASE =
  "services:\n  web:\n    image: shop\n    ports: ['80:80']\n    depends_on: [db]\n  db:\n    image: postgres\n";
const scale = (count: string) => `services:\n  web:\n    deploy:\n      replicas: ${count}\n`;

describe("interpolation", () => {
  const env = "export A=a # note\nEMPTY=\nB=\"$A b\"\nC='$A'\n";
  const variables = new Map(parseEnvFile(".env", env).map((entry) => [entry.key, entry]));

  it.each([
    ["$A ${B} $C $$A }", "a a b $A $A }"],
    ["${EMPTY:-x}|${EMPTY-x}|${NONE-x}", "x||x"],
    ["${A:+y}|${EMPTY:+y}|${EMPTY+y}|${NONE+y}", "y||y|"],
    ["${NONE:-${OTHER:-$A}}", "a"],
    ["${A:?unset} ${NONE:?unset} $NONE ${A", "${A:?unset} ${NONE:?unset} $NONE ${A"],
    ["${A:?unset} ${NONE:?unset} $NONE", "a ${NONE} ${NONE}"],
  ])("turns %s into %s", (text, expected) => {
    expect(interpolate(text, variables)).toBe(expected);
  });

  it("does not let variables double without limit", () => {
    expect(parseEnvFile(".env", `A=aa\n${"A=$A$A\n".repeat(100)}`).at(-1)!.text!.length).toBeLessThan(70_000);
  });
});

describe("Compose files in a repository", () => {
  it("uses the override by default, and the production variant instead of it", () => {
    const files = { "compose.yaml": BASE, "compose.override.yaml": scale("2") };
    expect(importFolder(files).find("web").fields.nodes!.value).toBe(2);
    const both = { ...files, "compose.prod.yaml": scale("3"), "compose.dev.yaml": scale("4") };
    expect(importFolder(both).find("web").fields.nodes).toMatchObject({ value: 3, at: { file: "compose.prod.yaml" } });
    expect(importFolder(both, "dev").find("web").fields.nodes!.value).toBe(4);
  });

  it("reads a complete stack file alone, as production", () => {
    const stack = "services:\n  web: {image: shop, deploy: {replicas: 2}}\n  cache: {image: redis}\n";
    expect(importFolder({ "docker-compose.yml": BASE, "docker-stack.yml": stack }).names).toEqual(["web", "cache"]);
  });

  it("takes a count from .env at its line, and names one that no file sets", () => {
    const files = { "compose.yaml": BASE, "compose.override.yaml": scale("${WEB}") };
    const { nodes } = importFolder({ ...files, ".env": "A=1\nWEB=5\n" }).find("web").fields;
    expect(nodes).toMatchObject({ value: 5, at: { file: ".env", line: 2 } });
    expect(importFolder(files).find("web").fields.nodes).toMatchObject({ value: 1, isAssumed: true });
  });

  it("follows include, extends and env_file relative to each file, and survives cycles", () => {
    const system = importFolder({
      "compose.yaml": "include:\n  - app/compose.yaml\n  - path: [data/db.yml]\n",
      "app/compose.yaml":
        "include: [../compose.yaml]\nservices:\n  web:\n    extends: {file: ../lib/web.yml, service: any}\n",
      "lib/web.yml": "services:\n  any:\n    image: shop\n    env_file: web.env\n",
      "lib/web.env": "PASSWORD=hunter2\nDATABASE_URL=postgres://app:hunter2@db/shop\n",
      "data/db.yml": "services:\n  db:\n    image: ${IMAGE}\n",
      "data/.env": "IMAGE=postgres\n",
    });
    expect(system.names).toEqual(["Docker host", "web", "db"]);
    expect(system.listEdges("web")).toEqual(["db lib/web.env:2"]);
    expect(system.find("db").engine).toBe("postgres");
    expect(JSON.stringify(system)).not.toContain("hunter2");
  });

  it("starts the profiles that COMPOSE_PROFILES selects", () => {
    const files = { "compose.yaml": `${BASE}  search: {image: x, profiles: [full]}\n` };
    expect(importFolder(files).names).not.toContain("search");
    expect(importFolder({ ...files, ".env": "COMPOSE_PROFILES=full" }).names).toContain("search");
  });

  it("makes a mounted nginx.conf the edges of its container, not a second balancer", () => {
    const system = importFolder({
      "compose.yaml":
        "services:\n  proxy: {image: nginx, ports: ['80:80'], volumes: ['./lb:/etc/nginx/conf.d']}\n  web1: {image: x}\n  web2: {image: x}\n",
      "lb/site.conf": "upstream a {\nserver web1;\nserver web2;\n}\nserver { location / { proxy_pass http://a; } }\n",
    });
    expect(system.names).toEqual(["Docker host", "proxy", "web"]);
    expect(system.listEdges("proxy")).toEqual(["web lb/site.conf:2"]);
  });

  it("enters through Traefik's routes, and leaves admin tools and jobs out", () => {
    const system = importFolder({
      "compose.yaml": `services:
  proxy: {image: traefik, ports: ['443:443']}
  web: {image: shop, labels: [traefik.enable=true], depends_on: {schema: {condition: service_completed_successfully}}}
  schema: {image: shop, links: ['db:database']}
  db: {image: postgres, ports: ['5432:5432']}
  adminer: {image: adminer, ports: ['8080:8080']}
`,
    });
    expect(system.entryPoints.map(({ name }) => name)).toEqual(["web"]);
    expect(system.listEdges("web")).toEqual(["db compose.yaml:4", "proxy compose.yaml:3"]);
  });

  it("assumes the routes of a proxy whose config is in its image", () => {
    const text = "services:\n  router: {image: x, ports: ['80:80']}\n  shop: {image: a}\n  worker: {image: b}\n";
    expect(importFolder({ "compose.yaml": text }).listEdges("router")).toEqual(["shop compose.yaml:3"]);
  });

  it("keeps the services of separate projects apart, and ignores a CI pipeline", () => {
    const pipeline = "steps:\n  a: {image: x}\nservices:\n  cache:\n    image: redis\n";
    const system = importFolder({ "a/compose.yaml": BASE, "b/compose.yaml": BASE, "ci.yml": pipeline });
    expect(system.names).toEqual(["Docker host", "a-web", "a-db", "b-web", "b-db"]);
    expect(system.listEdges("b-web")).toEqual(["b-db b/compose.yaml:5"]);
  });

  it("reports a broken project and reads the other", () => {
    const { names, repository } = importFolder({
      "a/compose.yaml": BASE,
      "b/compose.yaml": "services:\n  a: {image: [",
    });
    expect(names).toEqual(["Docker host", "web", "db"]);
    expect(repository.unreadable).toMatchObject([{ file: "b/compose.yaml" }]);
  });
});
