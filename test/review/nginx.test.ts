// @module-tag deep
import { describe, expect, it } from "vitest";
import { nginxProjectFormat } from "../../src/review/formats/nginx/projectFormat.js";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("nginx.conf");
const upstream = (each = "", more = "") => `upstream web {\nserver a ${each};\nserver b ${each};\n${more}\n}\n`;
const site = (lines = "") => `server {\nlisten 80;\nlocation / { proxy_pass http://web/x; ${lines} }\n}\n`;
const backend = (...texts: string[]) => importChecked(...texts).services[1]!.values;

describe("nginx.conf", () => {
  testImporterProperties("nginx.conf", file);

  it("reads the servers and the timeout that a location inherits", () => {
    expect(backend(file)).toMatchObject({
      architecture: "active-active",
      nodes: 3,
      "platform.name": "nginx",
      "platform.settings.maxFails": 2,
      "platform.settings.failTimeout": "15s",
    });
    expect(importChecked(file).findings[1]).toMatchObject({ code: "slow-connect-timeout", at: { line: 10 } });
  });

  it.each([
    ['set $backend "http://web";', "proxy_pass $backend;"],
    ["set $backend web; set $other x;", "proxy_pass http://$backend$request_uri;"],
    ["set $backend elsewhere;", "set $backend web; proxy_pass http://$backend/api;"],
  ])("follows a backend through a variable (%#)", (server, location) => {
    const text = `${upstream()}server {\nlisten 80;\n${server}\nlocation / { ${location} proxy_connect_timeout 7s; }\n}\n`;
    expect(backend(text)["platform.settings.connectTimeout"]).toBe("7s");
  });

  it.each([
    ["60s", [upstream() + site()]],
    ["90s", [upstream() + site("proxy_connect_timeout 1m30s;")]],
    ["3s", [upstream(), site(), "http {\nproxy_connect_timeout 3;\ninclude conf.d/*;\n}"]],
    ["4s", [`stream {\n${upstream()}server { proxy_pass web; proxy_connect_timeout 4s; }\n}`]],
    ["60s", [upstream() + site("fastcgi_connect_timeout 2s; # proxy_connect_timeout 1s;\n")]],
  ])("has a connect timeout of %s (%#)", (timeout, texts) => {
    expect(backend(...texts)["platform.settings.connectTimeout"]).toBe(timeout);
  });

  it.each([
    ["active-active", 2, upstream("", "server c down;\nserver d backup;")],
    ["active-passive", 3, upstream("backup", "server c;")],
  ])("is %s with %i nodes", (architecture, nodes, text) => {
    expect(backend(text + site())).toMatchObject({ architecture, nodes });
  });

  it.each([
    [[], "", ""],
    [["no-health-check"], "max_fails=0", ""],
    [["requests-not-retried"], "", "proxy_next_upstream off;"],
    [["no-health-check", "requests-not-retried"], "fail_timeout=0", "proxy_next_upstream_tries 1;"],
  ])("finds %j", (codes, each, lines) => {
    const found = importChecked(upstream(each) + site(`proxy_connect_timeout 2s; ${lines}`));
    expect(found.codes).toEqual(["single-balancer", ...codes]);
    expect(found.services[1]!.values["service.need"]).toBe(codes.length === 2 ? 2 : undefined);
  });

  it.each([
    [site(), "no failover to analyze"],
    [upstream("fail_timeout=soon"), '"soon" is not a time'],
    [file.slice(0, -3), "file1:2:1: this block has no closing"],
  ])("rejects invalid input with the reason (%#)", (text, message) => {
    expect(getImportErrors(text)).toContain(message);
  });

  it("keeps a repository's plain web servers out of the system", () => {
    const texts = new Map([
      ["app/nginx.conf", `upstream web { server a; }\n${site()}`],
      ["lb/conf.d/site.conf", site()],
      ["lb/nginx.conf", upstream()],
    ]);
    const files = {
      paths: [...texts.keys()],
      has: (path: string) => texts.has(path),
      read: (path: string) => texts.get(path),
    };
    expect(nginxProjectFormat.find(files).claimed).toEqual(["app/nginx.conf"]);
  });

  testWithRealSample("nginx/four-servers-connect-300.conf", (source) => {
    const { services, codes } = importChecked(source);
    expect(services.map(({ values }) => values.nodes)).toEqual([1, 4]);
    expect(codes).toEqual(["single-balancer", "slow-connect-timeout"]);
  });
});
