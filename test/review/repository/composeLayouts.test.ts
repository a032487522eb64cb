// @module-tag deep
import { describe, expect, it } from "vitest";
import { writeApp } from "../graphHelpers.js";
import { runIn, writeRepository } from "./repositoryHelpers.js";
import { importTexts } from "./systemHelpers.js";

describe("the routes of a proxy", () => {
  const compose = (more = "") => `services:
  nginx: {build: ./proxy, ports: ['80:80']}
  shop: {image: acme/shop}
  blog: {image: acme/blog}
${more}`;

  it.each([
    ["a location", "server { location / { proxy_pass http://shop:80; } }"],
    ["only an upstream", "upstream app { server shop:80; }\nserver { include locations/*; }"],
  ])("come from the file with %s that its Dockerfile copies", (_, site) => {
    const { edges } = importTexts({
      "compose.yaml": compose(),
      "proxy/Dockerfile": "FROM nginx\nCOPY --chown=nginx templates/site /etc/nginx/conf.d/default.conf\n",
      "proxy/templates/site": site,
    });
    expect(edges).toContain("nginx -> shop");
    expect(edges).not.toContain("nginx -> blog");
  });

  it("are not assumed to lead to the certificate companion", () => {
    const { needed } = importTexts({
      "compose.yaml": `services:
  nginx: {image: nginx, ports: ['80:80'], restart: always}
  letsencrypt: {image: jrcs/letsencrypt-nginx-proxy-companion, restart: always}
  shop: {image: acme/shop, restart: always}`,
    });
    expect(needed).toEqual(["Docker host", "nginx", "shop"]);
  });

  it("are assumed to lead to an application that only a worker calls", () => {
    const { edges } = importTexts({
      "compose.yaml": compose("  worker: {image: acme/worker, depends_on: [shop]}"),
    });
    expect(edges).toContain("nginx -> shop");
  });
});

it.each(["['db:10.0.0.5', 'docs:10.0.0.6']", "['db=10.0.0.5']", "{db: 10.0.0.5}"])(
  "needs the outside database in extra_hosts: %s",
  (hosts) => {
    const { unknown } = importTexts({
      "compose.yaml": `services:\n  web: {image: shop, ports: ['80:80'], extra_hosts: ${hosts}}`,
    });
    expect(unknown).toEqual(["db"]);
  },
);

it("reads a production file alone if it redefines the services that mount their source", () => {
  const { needed, system } = importTexts({
    "compose.yaml": `services:
  web: {build: ./web, volumes: ['./web:/app'], ports: ['80:80'], depends_on: [api]}
  api: {build: ./api, volumes: ['./api:/app'], depends_on: [db, cache, queue]}
  db: {image: postgres}
  cache: {image: redis}
  queue: {image: rabbitmq}`,
    "compose.prod.yaml": `services:
  web: {image: acme/web, ports: ['80:80'], depends_on: [api]}
  api: {image: acme/api}`,
  });
  expect(system.repository.environment).toMatchObject({ name: "prod" });
  expect(needed).toEqual(["Docker host", "api", "web"]);
});

it("selects compose.override.prod.yaml as prod", () => {
  const { system } = importTexts({
    "compose.yaml": "services:\n  web: {image: shop, ports: ['80:80']}",
    "compose.override.prod.yaml": "services:\n  web: {restart: always}",
  });
  expect(system.repository.environment).toMatchObject({ name: "prod" });
});

it.each(["celeryworker", "rqworker", "shop-tasks", "shop-monitor"])("counts %s as background work", (name) => {
  const { background } = importTexts({
    "compose.yaml": `services:
  web: {image: acme/shop, ports: ['80:80'], depends_on: [db]}
  ${name}: {image: acme/shop, depends_on: [db]}
  db: {image: postgres}`,
  });
  expect(background).toEqual([name]);
});

it("takes a relative path for no host", () => {
  const { edges } = importTexts({
    "compose.yaml": `services:
  web: {image: acme/shop, ports: ['80:80'], environment: {DJANGO_ADMIN_URL: admin/}}
  admin: {image: acme/admin, ports: ['81:80']}`,
  });
  expect(edges).toEqual([]);
});

it.each([".env_sample", ".env-example", "env.example", "sample.env"])("reads %s in place of .env", (name) => {
  const { edges } = importTexts({
    "compose.yaml": "services:\n  web: {image: shop, ports: ['80:80'], env_file: .env}",
    [name]: "DB_HOST=db.example.org",
  });
  expect(edges).toEqual(["web -> db.example.org"]);
});

it("finds a service by the name of one of its containers", () => {
  const { edges } = importTexts({
    "compose.yaml": `services:
  web: {image: shop, ports: ['80:80'], environment: {COVERS_URL: "http://library-covers-2:7075"}}
  covers: {image: covers, scale: 2}`,
  });
  expect(edges).toEqual(["web -> covers"]);
});

it("leaves out a service whose profile disables it, even if all have profiles", () => {
  const { system } = importTexts({
    "compose.yaml": "services:\n  web: {image: shop, profiles: [host1]}\n  old: {image: old, profiles: [never]}",
  });
  expect(system.services.map(({ name }) => name)).not.toContain("old");
});

it("resolves the name of a stack's tasks", () => {
  const { edges } = importTexts({
    "compose.yaml": `services:
  web: {image: shop, ports: ['80:80'], environment: {DB_HOST: tasks.production_db}}
  db: {image: postgres}`,
  });
  expect(edges).toEqual(["web -> db"]);
});

it.each(["x", "changeme", "REPLACE_ME"])("takes the example value %s for an unknown address", (value) => {
  const { unknown } = importTexts({
    "compose.yaml": `services:\n  web: {image: shop, ports: ['80:80'], environment: {DB_HOST: ${value}, SES_ENDPOINT: ${value}}}`,
  });
  expect(unknown).toEqual(["database"]);
});

it("borrows no dependency from the Compose file beside manifests", () => {
  const { edges } = importTexts({
    "compose.yaml": "services:\n  web: {build: ., depends_on: [db]}\n  db: {image: postgres}",
    "k8s/web.yaml": writeApp("web"),
  });
  expect(edges).toEqual([]);
});

describe("an env file", () => {
  const write = (path: string) =>
    `services:\n  web: {image: acme/web, restart: always, ports: ["80:80"], env_file: ${path}}`;

  it("is named as not modeled if it is missing", () => {
    const { system, find } = importTexts({ "compose.yaml": write("app.env") });
    expect(system.omissions).toMatchObject([
      { at: { line: 2 }, text: expect.stringContaining("variables in app.env") },
    ]);
    expect(find("web").otherUses).toMatchObject([{ kind: "unknownSettings" }]);
  });

  it.each([".\\conf\\app.env", "conf/app.env"])("is read from %s", (path) => {
    const { edges } = importTexts({ "compose.yaml": write(path), "conf/app.env": "REDIS_URL=redis://cache" });
    expect(edges).toEqual(["web -> cache"]);
  });
});

it("gives advice that ends in a result for a file that only includes another", async () => {
  const folder = writeRepository({
    "app/compose.yaml": "include: [../web/compose.yaml]",
    "app/chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0",
    "web/compose.yaml": "services:\n  web: {image: acme/web, restart: always}",
  });
  expect((await runIn(folder, "check app")).stderr).toContain("app/compose.yaml");
  const [, command] = /hasim (check [^"\n]+)/.exec((await runIn(folder, "check app/compose.yaml")).stderr)!;
  expect(command).toBe("check app/compose.yaml web/compose.yaml");
  expect((await runIn(folder, command!)).stdout).toContain("Expected downtime of web");
});

it("reads a file whose only service has a disabling profile", () => {
  expect(importTexts({ "compose.yaml": "services:\n  web: {image: shop, profiles: [disabled]}" }).entries).toEqual([
    "web",
  ]);
});

it("does not take SFTP or rsync beside a site for its entry point", () => {
  const { entries } = importTexts({
    "compose.yaml": `services:
  web: {image: acme/shop}
  sftp: {image: atmoz/sftp, ports: ["2222:22"]}
  rsync: {image: acme/rsync, ports: ["873:873"]}`,
  });
  expect(entries).toEqual(["web"]);
});

it("reads the other projects beside one that only overrides services", () => {
  const { entries, system } = importTexts({
    "shop/compose.yaml": "services:\n  web: {image: acme/shop}",
    "mail/compose.yaml": "services:\n  relay: {restart: always}",
  });
  expect(entries).toEqual(["web"]);
  expect(system.repository.unreadable).toMatchObject([{ file: "mail/compose.yaml" }]);
});

it("takes a stack file beside one for staging for production", () => {
  const write = (name: string) =>
    `services:\n  ${name}: {image: acme/shop}\n  api: {image: acme/api}\n  db: {image: postgres}`;
  const { needed } = importTexts({
    "docker-stack.yml": write("live"),
    "docker-stack-staging.yml": write("trial"),
    "docker-compose.dev.yml": "services:\n  laptop: {image: acme/dev}",
  });
  expect(needed).toContain("live");
});

it.each([
  ["8816:8816", ["app", "bot"]],
  ["443:443", ["bot"]],
])("beside the published port %s, an application on localhost gives the entry points %j", (port, entries) => {
  const text = `services:
  app: {image: acme/shop, ports: ["127.0.0.1:8814:8814"]}
  bot: {image: acme/bot, ports: ["${port}"]}
  queue: {image: acme/shop}`;
  expect(importTexts({ "compose.yaml": text })).toMatchObject({ entries, background: ["queue"] });
});

it("needs the store whose address is a secret", () => {
  const text = "services:\n  web: {image: acme/shop, secrets: [JWT_SECRET, MONGODB_URI]}";
  expect(importTexts({ "compose.yaml": text }).unknown).toEqual(["MongoDB"]);
});

it("does not take a workflow's services for a Compose file", () => {
  const { entries } = importTexts({ ".github/workflows/ci.yml": "services:\n  db:\n    image: postgres" });
  expect(entries).toEqual([]);
});

it("does not merge a production file that runs the application and its database under other names", () => {
  const { system } = importTexts({
    "compose.yaml": "services:\n  db: {image: postgres}\n  dev: {build: .}",
    "compose.production.yaml": "services:\n  postgres: {image: postgres}\n  app: {build: .}",
  });
  expect(system.services.map(({ name }) => name)).toEqual(["Docker host", "postgres", "app"]);
});

it("keeps services of the same name in two stack files apart", () => {
  const write = (image: string) => `services:\n  web: {image: ${image}, deploy: {replicas: 1}}`;
  const { entries, codes } = importTexts({
    "docker-stack-site.yml": write("acme/site"),
    "docker-stack-agent.yml": write("acme/agent"),
  });
  expect(entries).toEqual(["agent-web", "site-web"]);
  expect(codes).toEqual(["single-replica", "single-replica"]);
});

it("gives a database no dependencies from the application's env file", () => {
  const { edges } = importTexts({
    ".env": "REDIS_URL=redis://redis:6379",
    "compose.yaml": `services:
  api: {image: acme/api, depends_on: [db, redis]}
  db: {image: postgres, env_file: .env}
  redis: {image: redis}`,
  });
  expect(edges).toEqual(["api -> db", "api -> redis"]);
});

it("does not merge a complete stack file for a depends_on that the swarm ignores", () => {
  const { needed } = importTexts({
    "compose.yaml": "services:\n  app: {image: acme/app}\n  old: {image: mongo}",
    "docker-stack.yml": "services:\n  app: {image: acme/app, depends_on: [old]}\n  new: {image: mongo}",
  });
  expect(needed).toContain("new");
  expect(needed).not.toContain("old");
});

it("suggests the file without a suffix if production is asked for beside staging", async () => {
  const text = "services:\n  web: {image: acme/shop}";
  const folder = writeRepository({ "docker-stack.yml": text, "docker-stack-staging.yml": text });
  expect((await runIn(folder, "check . --env prod")).stderr).toContain('try "--env default"');
  expect((await runIn(folder, "check . --env default")).stdout).toContain("docker-stack.yml");
});

it("does not take the bootstrap node of a network for a one-off job", () => {
  const text = 'services:\n  bootstrap: {image: acme/node, ports: ["4001:4001"]}';
  expect(importTexts({ "compose.yaml": text }).entries).toEqual(["bootstrap"]);
});

it("says what it assumes about a pair of RabbitMQ containers", () => {
  const { find } = importTexts({
    "stack.yml": { services: { "rabbit-master": { image: "rabbitmq" }, "rabbit-slave": { image: "rabbitmq" } } },
  });
  expect(find("rabbit-master").assumptions).toContainEqual(expect.stringContaining("replicates its queues"));
});
