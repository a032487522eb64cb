// @module-tag deep
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { fit as fitHistory } from "../../../src/index.js";
import { createTempFolder } from "../../cli/runCli.js";
import { findFreePort, LONG_WAIT } from "../../parallel/queueServers.js";
import { findExecutable } from "../../prerequisites.js";

const HOST = "127.0.0.1";
const MINUTE = 60;
const START = 1_704_067_200;
/** The server is killed after this long even if the test hangs. */
const LIFETIME_MS = 110_000;

/**
 * Two hours of samples, a minute apart. The probe fails in minutes 10 to 16 and has no samples in minutes 40 to 69. There are 100 requests
 * a minute, of which 25 fail in each of minutes 21 to 24, and none in minutes 51 to 60.
 */
function writeOpenMetrics(): string {
  const minutes = Array.from({ length: 120 }, (_, minute) => minute);
  const countMinutes = (minute: number, first: number, last: number) => Math.max(0, Math.min(minute, last) - first + 1);
  const requests = (minute: number) => 100 * (minute - countMinutes(minute, 51, 60));
  const lines = (name: string, value: (minute: number) => number, at = minutes) =>
    at.map((minute) => `${name}{instance="shop"} ${value(minute)} ${START + minute * MINUTE}\n`).join("");
  return [
    lines(
      "probe_success",
      (minute) => Number(minute < 10 || minute > 16),
      minutes.filter((minute) => minute < 40 || minute > 69),
    ),
    lines("requests", requests),
    lines("good_requests", (minute) => requests(minute) - 25 * countMinutes(minute, 21, 24)),
    "# EOF\n",
  ].join("");
}

/** Starts a target that fails its fourth to sixth scrape. */
async function startTarget(): Promise<{ port: number; countScrapes: () => number }> {
  let scrapes = 0;
  const server = createServer((_, response) => {
    scrapes++;
    response.writeHead(scrapes >= 4 && scrapes <= 6 ? 503 : 200).end("ready 1\n");
  }).listen(0, HOST);
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return { port: (server.address() as AddressInfo).port, countScrapes: () => scrapes };
}

/** Starts Prometheus with the recorded samples and one target, and returns a function that calls its API. */
async function startPrometheus(targetPort: number) {
  const cwd = createTempFolder();
  const job = { job_name: "mock", scrape_interval: "200ms", static_configs: [{ targets: [`${HOST}:${targetPort}`] }] };
  writeFileSync(join(cwd, "prometheus.yml"), JSON.stringify({ scrape_configs: [job] }));
  writeFileSync(join(cwd, "samples.txt"), writeOpenMetrics());
  const backfill = ["tsdb", "create-blocks-from", "openmetrics", "samples.txt", "data"];
  execFileSync(findExecutable("promtool")!, backfill, { cwd, stdio: "pipe", timeout: LIFETIME_MS });
  const address = `${HOST}:${await findFreePort()}`;
  const flags = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", `--web.listen-address=${address}`];
  const options = { cwd, stdio: "ignore", timeout: LIFETIME_MS, killSignal: "SIGKILL" } as const;
  const server = spawn(findExecutable("prometheus")!, flags, options);
  onTestFinished(async () => {
    if (server.kill("SIGKILL")) await once(server, "exit");
    rmSync(cwd, { recursive: true });
  });
  await vi.waitFor(async () => expect((await fetch(`http://${address}/-/ready`)).ok).toBe(true), LONG_WAIT);
  return async (endpoint: string, parameters: Record<string, string | number>): Promise<string> => {
    const query = new URLSearchParams(Object.entries(parameters).map(([key, value]) => [key, String(value)]));
    return (await fetch(`http://${address}/api/v1/${endpoint}?${query}`)).text();
  };
}

it("parses the responses of a real Prometheus server", { tags: "prometheus" }, async () => {
  const target = await startTarget();
  const call = await startPrometheus(target.port);
  const range = { start: START, end: START + 119 * MINUTE, step: MINUTE };
  const fitRange = async (query: string, changes = {}) =>
    fitHistory(await call("query_range", { query, ...range, ...changes }));

  const raw = fitHistory(await call("query", { query: "probe_success[3h]", time: range.end }));
  expect(raw).toMatchObject({ of: "shop", outages: 1, downtime: 7 * MINUTE, unknown: 30 * MINUTE });
  expect(raw.availability.mean).toBeCloseTo(1 - 7 / 90, 12);

  // A range query repeats the last sample for five minutes. Prometheus 2 includes the fifth, and Prometheus 3 does not.
  const evaluated = await fitRange("probe_success");
  expect(evaluated.downtime).toBe(7 * MINUTE);
  expect([25 * MINUTE, 26 * MINUTE]).toContain(evaluated.unknown);

  // Without requests the ratio is NaN.
  const ratio = await fitRange("idelta(good_requests[90s]) / idelta(requests[90s])");
  expect(ratio).toMatchObject({ downtime: MINUTE, unknown: 10 * MINUTE });
  expect(ratio.availability.mean).toBeCloseTo(1 - 1 / 109, 12);

  await expect(fitRange("probe_success", { step: 0.1 })).rejects.toThrow("use a longer step");
  await expect(fitRange("no_such_metric")).rejects.toThrow("without any series");
  const instant = await call("query", { query: "probe_success", time: START });
  expect(() => fitHistory(instant)).toThrow("instant query");

  await vi.waitFor(() => expect(target.countScrapes()).toBeGreaterThan(10), LONG_WAIT);
  const end = Math.floor(Date.now() / 1000) + 1;
  const live = { start: end - 120, end, step: 0.125 };
  const scraped = await call("query_range", { query: "up", ...live });
  const states: string[] = JSON.parse(scraped).data.result[0].values.map(([, state]: string[]) => state);
  const failures = states.filter((state) => state === "0").length;
  expect(failures).toBeGreaterThan(0);
  expect(fitHistory(scraped)).toMatchObject({
    of: `${HOST}:${target.port}`,
    downtime: failures * live.step,
    period: { seconds: states.length * live.step },
  });
});
