// Overloads the survivors of a failover behind a real HAProxy or nginx, and compares the requests with hasim's prediction.
// See README.md.
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { createServer, get } from "node:http";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { refuse } from "./arguments.mjs";
import { HOST, Lab, now, request, sleep } from "./lab.mjs";

/** Times are in seconds. The rates are slow, so that a busy machine can keep up. */
const HAPROXY = { proxy: "haproxy", nodes: 3, workers: 4, serviceTime: 0.4, demand: 24, timeout: 4 };
const NGINX = { proxy: "nginx", nodes: 4, workers: 3, serviceTime: 0.6, demand: 10, timeout: 3, maxFails: 1 };
const FAULT_AT = 20;
const FAULT_FOR = 60;
const LASTS = 200;

/**
 * `queueLimit` is a backend's. `queueTimeout` is HAProxy's, which then sends a backend no more than it has workers.
 * Clients time out and retry in front of HAProxy, while nginx does both itself.
 */
const CASES = {
  "no-retries": { ...HAPROXY, retries: 0 },
  retries: { ...HAPROXY, retries: 2 },
  "queue-limit": { ...HAPROXY, retries: 2, queueLimit: 8 },
  "queue-timeout": { ...HAPROXY, retries: 2, queueTimeout: 1 },
  "nginx-default": NGINX,
  "nginx-max-fails-0": { ...NGINX, maxFails: 0 },
  "nginx-max-conns": { ...NGINX, maxConnections: 6 },
  "nginx-both": { ...NGINX, maxFails: 0, maxConnections: 6 },
  "nginx-advised": { ...NGINX, maxFails: 10, maxConnections: 6 },
};

const sampleExponential = (mean) => -mean * Math.log(1 - Math.random());

/** Starts a server whose workers sleep, behind one queue. It finishes abandoned work. Returns a function that kills it. */
async function startBackend(port, { workers, serviceTime, queueLimit = Number.POSITIVE_INFINITY }) {
  const waiting = [];
  let busy = 0;
  const work = async () => {
    for (busy++; waiting.length > 0; ) {
      const response = waiting.shift();
      await sleep(sampleExponential(serviceTime));
      response.end("{}");
    }
    busy--;
  };
  const server = createServer((_, response) => {
    if (waiting.length >= queueLimit) return response.writeHead(503).end();
    waiting.push(response);
    if (busy < workers) work();
  });
  await once(server.listen(port, HOST), "listening");
  return () => {
    waiting.length = 0;
    server.close().closeAllConnections();
  };
}

const formatHaproxyConfig = (port, backends, { workers, queueTimeout }) => `global
  maxconn 2000
  nbthread 1
listen web
  bind ${HOST}:${port}
  mode http
  balance roundrobin
  retries 0
  timeout connect 5s
  timeout client 300s
  timeout server 300s
  ${queueTimeout ? `timeout queue ${queueTimeout}s` : ""}
  default-server check inter 1s fall 3 rise 1 ${queueTimeout ? `maxconn ${workers}` : ""}
${backends.map((backend, i) => `  server web${i + 1} ${HOST}:${backend}\n`).join("")}`;

const formatNginxConfig = (port, backends, { timeout, maxFails, maxConnections = 0 }) => `daemon off;
master_process off;
pid nginx.pid;
events { worker_connections 2000; }
http {
  access_log off;
${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((module) => `  ${module}_temp_path .;\n`).join("")}
  upstream web {
${backends.map((backend) => `    server ${HOST}:${backend} max_fails=${maxFails} max_conns=${maxConnections};\n`).join("")}  }
  server {
    listen ${HOST}:${port};
    location / { proxy_pass http://web; proxy_read_timeout ${timeout}s; }
  }
}
`;

function startProxy(lab, port, backends, settings) {
  if (settings.proxy === "haproxy")
    return lab.start("haproxy", [
      "-db",
      "-f",
      lab.writeFile("haproxy.cfg", formatHaproxyConfig(port, backends, settings)),
    ]);
  const config = lab.writeFile("nginx.conf", formatNginxConfig(port, backends, settings));
  return lab.start("nginx", ["-p", dirname(config), "-e", "stderr", "-c", config]);
}

/** HAProxy's third failed check comes 2 to 3 s after the fault. */
function formatScenario(name, { proxy, nodes, workers, serviceTime, demand, timeout, queueTimeout, ...policy }) {
  const queueing = queueTimeout && { maxConnections: workers, queueTimeout: `${queueTimeout}s` };
  return `title: ${name}
architecture: active-active
nodes: ${nodes}
state: stateless
service: {demand: ${demand}/s, capacityPerNode: ${workers / serviceTime}/s, minimum: 50%}
detection: ${proxy === "haproxy" ? 2.5 : 0}s
failover: 0s
coverage: 100%
experiment:
  lasts: ${LASTS}s
  trials: 200
  requests: ${JSON.stringify({ concurrency: workers, timeout: `${timeout}s`, ...policy, ...queueing })}
  faults: [{at: ${FAULT_AT}s, kind: shutdown, target: one, for: ${FAULT_FOR}s}]
  thresholds: [errorRate < 10%]
`;
}

const attempt = (port, timeout) =>
  new Promise((resolve) => {
    const options = { host: HOST, port, agent: false, signal: AbortSignal.timeout(timeout * 1000) };
    get(options, (response) => resolve(response.resume().statusCode === 200)).on("error", () => resolve(false));
  });

/** Sends Poisson arrivals, and returns the log's rows. `lag_ms` is how late the generator sent a request. */
async function sendLoad(port, { proxy, nodes, demand, timeout, retries = 0 }) {
  const patience = proxy === "nginx" ? (nodes + 1) * timeout : timeout;
  const start = now();
  const requests = [];
  const send = async (due) => {
    const sent = now();
    let success = false;
    for (let i = 0; i <= retries && !success; i++) success = await attempt(port, patience);
    const [latency, lag] = [now() - sent, Math.max(0, sent - start - due)].map((time) => (1000 * time).toFixed(1));
    return `${(sent - start).toFixed(3)},${success},${latency},${lag}`;
  };
  for (let due = 0; due < LASTS; due += sampleExponential(1 / demand)) {
    await sleep(Math.max(0, start + due - now()));
    requests.push(send(due));
  }
  return Promise.all(requests);
}

async function measure(settings) {
  const lab = new Lab();
  process.on("exit", () => lab.close());
  const [port, ...backends] = await lab.findPorts(settings.nodes + 1);
  const stops = await Promise.all(backends.map((backend) => startBackend(backend, settings)));
  lab.onClose(() => stops.map((stop) => stop()));
  startProxy(lab, port, backends, settings);
  await lab.waitFor(settings.proxy, () => request(port, "GET", "/"));
  // Until its first check has passed, a server is removed by a single failed one.
  await sleep(3);
  const injectFault = async () => {
    await sleep(FAULT_AT);
    stops[0]();
    await sleep(FAULT_FOR);
    stops[0] = await startBackend(backends[0], settings);
  };
  const [rows] = await Promise.all([sendLoad(port, settings), injectFault()]);
  lab.close();
  return rows;
}

const HASIM = fileURLToPath(new URL("../../dist/bin/hasim.js", import.meta.url));

/** Writes a case's scenario, and its prediction unless it has been measured. */
function predict(folder, name) {
  const scenario = join(folder, `${name}.yaml`);
  writeFileSync(scenario, formatScenario(name, CASES[name]));
  if (existsSync(join(folder, `${name}.csv`))) return;
  const { stdout } = spawnSync(process.execPath, [HASIM, "drill", scenario, "--json"], { encoding: "utf8" });
  writeFileSync(join(folder, `${name}.predicted.json`), stdout);
}

async function runCase(folder, name) {
  const scenario = join(folder, `${name}.yaml`);
  const log = join(folder, `${name}.csv`);
  if (!existsSync(log)) {
    const rows = await measure(CASES[name]);
    writeFileSync(log, `time_s,success,latency_ms,lag_ms\n${rows.join("\n")}\n`);
    const lags = rows.map((row) => Number(row.split(",")[3]));
    const mean = lags.reduce((sum, lag) => sum + lag) / lags.length;
    console.log(`${name}: the load generator lagged by ${mean.toFixed(1)} ms on average, ${Math.max(...lags)} at most`);
  }
  return [scenario, "--measured", log];
}

const [folder, ...chosen] = process.argv.slice(2);
if (!folder || folder.startsWith("-") || chosen.some((name) => !Object.hasOwn(CASES, name)))
  refuse(`usage: node bench/daemons/overload.mjs FOLDER [${Object.keys(CASES).join(" | ")}]...`);
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(130));
mkdirSync(folder, { recursive: true });
const names = chosen.length > 0 ? chosen : Object.keys(CASES);
for (const name of names) predict(folder, name);
const drills = await Promise.all(names.map((name) => runCase(folder, name)));
for (const args of drills) spawnSync(process.execPath, [HASIM, "drill", ...args], { stdio: "inherit" });
