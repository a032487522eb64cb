import { describe, expect, it } from "vitest";
import { describeGraph, writeApp, writeEnv, writeIngress } from "./graphHelpers.js";
import { readRepository } from "./repositoryHelpers.js";

const writeOwnApp = (name: string, variables = {}) =>
  writeApp(name, { image: `acme/shop-${name}`, container: writeEnv(variables) });

const readGraph = (files: Record<string, string>) => describeGraph(readRepository(files));

it("takes no dependency from a client library", () => {
  const files = { "web/requirements.txt": "psycopg2", "web/Dockerfile": "FROM python" };
  expect(readGraph({ ...files, "app.yaml": writeOwnApp("web") + writeIngress("web") })).toMatchObject({
    needed: ["web"],
    unknown: [],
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

  it("belong to the container with that folder's Dockerfile, and not to others with the same context", () => {
    const { edges } = readGraph({
      "compose.yaml":
        "services:\n  app: {build: .}\n  other: {build: {context: ., dockerfile: other/Dockerfile}}\n  stock: {image: stock}",
      "src/main/resources/application.properties": "stock.url=http://stock:80",
    });
    expect(edges.filter((edge) => edge.endsWith("stock"))).toEqual(["app -> stock"]);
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
