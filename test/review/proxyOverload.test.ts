// @module-tag deep

import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { type ImportedSystem, importSystemFromFiles } from "../../src/review/repository/importSystem.js";
import { checkOverload } from "../../src/review/study/checkOverload.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { importChecked } from "./importHelpers.js";

const haproxy = (lines = "", server = "") => `defaults
  mode http
  maxconn 2000
  timeout connect 5s
  timeout server 30s
listen web
  bind :80
  option httpchk
  ${lines}
${[1, 2, 3].map((i) => `  server web${i} 10.0.0.${i}:80 check ${server}\n`).join("")}`;

const nginx = (upstream = "", server = "", location = "") => `worker_processes 2;
events {}
http {
  upstream web { ${upstream} ${[1, 2, 3].map((i) => `server 10.0.0.${i} ${server};`).join(" ")} }
  server { listen 80; location / { proxy_pass http://web; proxy_connect_timeout 2s; ${location} } }
}`;

it.each([
  [haproxy("retries 5\noption redispatch", "maxqueue 5"), {}],
  [haproxy("", "maxconn $UNSET"), {}],
  [haproxy("", "maxconn 4"), { maxConnections: 4, queueTimeout: "5s" }],
  [haproxy("timeout queue 1s\ndefault-server maxconn 4"), { maxConnections: 4, queueTimeout: "1s" }],
  [
    haproxy("retry-on all-retryable-errors\nbalance leastconn"),
    { retries: 3, timeout: "30s", balancer: "least-connections" },
  ],
  [haproxy("retry-on conn-failure 503"), {}],
  [nginx(), { retries: 2 }],
  [
    nginx("least_conn;", "max_conns=4"),
    { retries: 2, maxConnections: 8, queueLimit: 0, balancer: "least-connections" },
  ],
  [
    nginx("zone web 64k; queue 30 timeout=2s;", "max_conns=4"),
    { retries: 2, maxConnections: 4, queueLimit: 10, queueTimeout: "2s" },
  ],
  [nginx("", "", "proxy_read_timeout 2s;"), { retries: 2, timeout: "2s" }],
  [
    nginx("", "", "proxy_read_timeout 2s; proxy_next_upstream_timeout 3s;"),
    { retries: 1, connectRetries: 2, timeout: "2s" },
  ],
  [nginx("", "", "proxy_read_timeout 2s; proxy_next_upstream error;"), { retries: 0, connectRetries: 2 }],
  [nginx("", "max_fails=0"), { retries: 2, maxFails: 0 }],
  [nginx("", "weight=5"), { retries: 2 }],
  [nginx("ip_hash; server 10.0.0.4 weight=3;"), { retries: 3, unmodeled: ["weight", "ip_hash"] }],
  [nginx("", "", "limit_req zone=one;"), { retries: 2, unmodeled: ["limit_req"] }],
  [haproxy("balance source", "slowstart 30s"), { unmodeled: ["balance", "slowstart"] }],
])("imports how a load balancer queues and retries requests (%#)", (file, expected) => {
  const { values } = importChecked(file).services.find(({ name }) => name === "web")!;
  const requests = Object.entries(values).filter(([path]) => path.startsWith("requests."));
  expect(Object.fromEntries(requests.map(([path, value]) => [path.split(".")[1], value]))).toEqual(expected);
});

function check(file: string, demand: number, clients: object = { timeout: 4, retries: 2 }) {
  const system = importSystemFromFiles([createImportedTextFile("file", file)], loadPresetCatalog()) as ImportedSystem;
  const backend = system.services.find(({ name }) => name === "web")!;
  const load = { demand, capacityPerNode: 10, concurrency: 4, ...clients };
  return checkOverload(backend, backend.requestHandling!, load);
}

it("finds a collapse, and settings with which only the excess load fails", () => {
  const { code, change } = check(haproxy(), 24);
  expect(code).toBe("overload-collapse");
  const [maxconn, timeout] = [...change.matchAll(/`(.*?)`/g)].map(([, setting]) => setting);
  const fixed = check(haproxy(timeout, maxconn), 24);
  expect(fixed.code).toBe("survivors-overloaded");
  // Two servers answer 20 of 24 requests a second. The standard error of 72,000 arrivals is 0.5 points.
  expect(Math.abs(Number(/([\d.]+)% of requests fail/.exec(fixed.text)![1]) - 100 / 6)).toBeLessThan(2);
});

it.each(sampleCases(2, [24, 33]))(
  "advises as many servers as capacity does for %i requests a second",
  async (demand) => {
    const scenario = `architecture: active-active
nodes: 6
state: stateless
service: {demand: ${demand}/s, capacityPerNode: 10/s}
requests: {concurrency: 4, timeout: 4s, retries: 2}
objectives: {availability: 99%}`;
    const { stdout } = await runHasim(["capacity", "load.yaml", "--json"], { "load.yaml": scenario });
    expect(check(haproxy(), demand).change).toContain(`add ${JSON.parse(stdout).steps[0].nodes - 3} server`);
  },
);

it("passes a backend with headroom", () => {
  expect(check(haproxy(), 12)).toMatchObject({ code: "load-carried", severity: "note" });
});

it.each([haproxy("cookie SERVERID insert"), nginx("hash $request_uri;")])(
  "does not pass a backend with a setting that is not modeled (%#)",
  (file) => {
    expect(check(file, 6)).toMatchObject({ code: "load-inconclusive", severity: "warning" });
  },
);

it.each([12, 15])("finds that nginx skips slow servers at %i/s, and suggests settings that work", (demand) => {
  const route = "proxy_read_timeout 2s;";
  const { code, change } = check(nginx("", "", route), demand, {});
  expect(code).not.toBe("load-carried");
  const parameters = /`(max_.*?)`/.exec(change)![1];
  const connect = /`(proxy_connect_timeout .*?)`/.exec(change)![1];
  const fixed = check(
    nginx("zone web 64k;", parameters, route).replace("proxy_connect_timeout 2s", connect),
    demand,
    {},
  );
  const readErrors = (text) => Number(/([\d.]+)% of requests fail/.exec(text)![1]);
  expect(readErrors(fixed.text)).toBe(readErrors(change));
  expect(readErrors(change) < 1 || change.includes("and also add")).toBe(true);
  expect(readErrors(change)).toBeLessThan(3);
});

it("fails the share of a lost host if clients leave before nginx gives up connecting", () => {
  const { text, change } = check(nginx("", "max_fails=0").replace("proxy_connect_timeout 2s;", ""), 6, { timeout: 8 });
  // The standard error of 18,000 requests is far below the 1 point allowed, since servers take turns.
  expect(Math.abs(Number(/([\d.]+)% of requests fail/.exec(text)![1]) - 100 / 3)).toBeLessThan(1);
  expect(change).toMatch(/^Set `proxy_connect_timeout 2s` \(0/);
});

it("fails the check of an overloaded backend", async () => {
  const args = ["check", "nginx.conf", "--demand", "3/s", "--capacity-per-node", "1/s"];
  const { code, stdout } = await runHasim(args, { "nginx.conf": nginx() });
  expect([code, stdout]).toEqual([1, expect.stringContaining("max_conns=")]);
});

it("asks for the rest of the load", async () => {
  const { code, stderr } = await runHasim(["check", "lb.conf", "--demand", "5/s"], { "lb.conf": haproxy() });
  expect([code, stderr]).toEqual([2, expect.stringContaining("needs --capacity-per-node")]);
});
