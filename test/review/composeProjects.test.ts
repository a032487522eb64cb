// @module-tag deep
import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { interpolate, parseEnvFile } from "../../src/review/formats/compose/variables.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { overridePoolSizes } from "../../src/review/repository/serviceOverrides.js";
import { buildStackDocument } from "../../src/review/scenario/toScenario.js";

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
    formats: listProjectFormats(),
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

  it("needs only one of the different services in an upstream", () => {
    const system = importFolder({
      "compose.yaml": compose(
        "lb: {build: lb, ports: ['80:80'], depends_on: [blue, green]}, blue: {build: b}, green: {build: g}",
      ),
      "lb/site.conf":
        "upstream a {\nserver blue;\nserver green;\nserver __EXTRA_HOST__;\n}\nserver { location / { proxy_pass http://a; } }\n",
    });
    expect(system.find("lb").dependsOn).toMatchObject([
      { name: "blue", fallbacks: ["green"] },
      { name: "Docker host" },
    ]);
  });

  it("groups lettered replicas, and knows a worker by its command", () => {
    const text = "web-a: {image: x}, web-b: {image: x}, long: {image: x, command: bench worker --queue long}";
    expect(importFolder({ "compose.yaml": compose(text) }).entryPoints.map(({ name }) => name)).toEqual(["web"]);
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

const compose = (text: string) => `services: {${text}}\n`;
const APP = ["Docker host", "web", "db"];

describe("several Compose projects", () => {
  it("leaves out add-ons and the files of single components, but not a project on the main network", () => {
    const { names, repository } = importFolder({
      "compose.yaml": `${BASE}networks: {edge: {}}\n`,
      "web/compose.yaml": BASE,
      "addons/search.yml": compose("search: {image: x}"),
      "blog/compose.yaml": `${compose("blog: {image: x}")}networks: {shop_edge: {external: true}}\n`,
    });
    expect(names.toSorted()).toEqual([...APP, "blog"].sort());
    expect(repository.skipped.map(({ file }) => file)).toEqual(["addons/search.yml", "web/compose.yaml"]);
  });

  it.each(["deploy/compose.yaml", "docker/prod/compose.yaml", "ops/compose.prod.yaml"])("prefers %s", (path) => {
    const system = importFolder({ "compose.yaml": BASE, [path]: BASE });
    expect(system.names).toEqual(APP);
    expect(system.find("web").at.file).toBe(path);
  });

  it("reads the largest of several alternatives", () => {
    const files = { "small.yml": BASE, "full.yml": `${BASE}  search: {image: x}\n` };
    expect(importFolder(files).names).toEqual([...APP, "search"]);
    expect(importFolder(files, "small").names).toEqual(APP);
  });

  it("joins the parts of a production deployment", () => {
    const app = compose("web: {image: shop, depends_on: [db]}");
    const db = compose("db: {image: postgres}");
    const system = importFolder({ "compose.yaml": BASE, "compose.prod.app.yaml": app, "compose.prod.db.yaml": db });
    expect(system.listEdges("web")).toEqual(["db compose.prod.app.yaml:1"]);
  });
});

describe("entry points of a Compose project", () => {
  const listEntries = (text: string) =>
    importFolder({ "compose.yaml": compose(text) }).entryPoints.map(({ name }) => name);

  it.each([
    ["8000:8000", ["ui"]],
    ["127.0.0.1:80:80", ["ui"]],
    ["443:8000", ["api", "ui"]],
  ])("with %s published behind a front end are %j", (port, names) => {
    const text = `ui: {image: a, ports: ['3000:80'], depends_on: [api]}, api: {image: b, ports: ['${port}']}`;
    expect(listEntries(text)).toEqual(names);
  });

  it("are only the API gateway, which needs its config server only to start", () => {
    const system = importFolder({
      "compose.yaml": compose(`api-gateway: {image: a, ports: ['8080:8080'], depends_on: [config-server]},
  config-server: {image: b, ports: ['8888:8888']}, orders: {image: c, ports: ['8081:8081']}, orders-mongodb: {image: d}`),
    });
    expect(system.entryPoints.map(({ name }) => name)).toEqual(["api-gateway"]);
    expect(system.find("api-gateway").dependsOn![0]).toMatchObject({ name: "config-server", isSoft: true });
    expect(system.listEdges("orders")).toEqual(["orders-mongodb compose.yaml:2"]);
  });
});

describe("the machines of a Compose project", () => {
  const toStack = ({ services }: Pick<ImportedRepository, "services">) => buildStackDocument(services).stack;

  it("charges for the host, and not for each container", () => {
    expect(toStack(importFolder({ "compose.yaml": BASE }))).toMatchObject({
      services: { web: { price: "$0/y" }, db: { price: "$0/y" } },
    });
  });

  it("puts a swarm's services on one pool, which --nodes resizes", () => {
    const system = importFolder({
      "stack.yml": compose(`web: {image: shop, deploy: {replicas: 2}},
  db: {image: postgres, deploy: {placement: {constraints: [node.hostname == a]}}}`),
    });
    const pool = "Swarm nodes";
    expect(toStack(system)).toMatchObject({
      pools: { [pool]: { hosts: 3 } },
      services: { web: { pool, replicas: 2 }, db: { pool, pinnedTo: "host" } },
    });
    expect(toStack({ services: overridePoolSizes(system.services, 5) })).toMatchObject({
      pools: { [pool]: { hosts: 5 } },
    });
  });

  it("needs every replica of a database that does not replicate", () => {
    const { fields, findings } = importFolder({
      "stack.yml": compose("db: {image: postgres, deploy: {replicas: 3}}"),
    }).find("db");
    expect(fields["pods.need"]!.value).toBe(3);
    expect(findings![0]!.text).toContain("its own data");
  });

  it("takes the only virtual machine for the Docker host", () => {
    const template = "Resources:\n  Server:\n    Type: AWS::EC2::Instance\n    Properties: {InstanceType: t3.small}\n";
    const system = importFolder({ "compose.yaml": BASE, "infra/server.yaml": template });
    expect(system.names).toEqual(APP);
    expect(system.find("Docker host").at.file).toBe("infra/server.yaml");
    expect(system.entryPoints.map(({ name }) => name)).toEqual(["web"]);
  });
});

describe("config files that describe no cluster of their own", () => {
  const sample = "broker.id=0\nlog.dirs=/tmp/kafka-logs\nzookeeper.connect=localhost:2181\n";

  it("are neither services nor invalid", () => {
    const { names, repository } = importFolder({
      "compose.yaml": BASE,
      "kafka/config/server.properties": sample,
      "kafka/config/zookeeper.properties": "dataDir=/tmp/zookeeper\nclientPort=2181\n",
      "etc/mongod.conf": "replication:\n  replSetName: rs0\n",
      "etc/my.cnf": "[mysqld]\nport=3306\n",
    });
    expect(names).toEqual(APP);
    expect(repository.unreadable).toEqual([]);
  });

  it("include those of a daemon that runs in a container, unless they are for production", () => {
    const files = { "compose.yaml": compose("kafka1: {image: custom}") };
    const text = sample.replace("localhost", "zk");
    expect(importFolder({ ...files, "image/server.properties": text }).names).toEqual(["Docker host", "kafka1"]);
    expect(importFolder({ ...files, "prod/server.properties": text }).names).toContain("kafka");
  });
});

it("takes a container for a job by its Dockerfile or script, unless it restarts or has a port", () => {
  const { names } = importFolder({
    "compose.yaml": `services:
  app: {build: ., command: ./migrate-and-serve.sh, ports: ["80:80"]}
  keys: {build: ., command: ./generate-keys.sh}
  legacy: {build: {dockerfile: db-upgrade.dockerfile}}
  thumbnails: {build: ., command: ./generate-thumbnails.sh, restart: always}
`,
  });
  expect(names.toSorted()).toEqual(["Docker host", "app", "thumbnails"]);
});
