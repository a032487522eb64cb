// Runs a command with empty caches, and prints as JSON how much work it did. V8 counts the calls, so the counts have no noise.
import { Session } from "node:inspector/promises";

const COUNTED_FUNCTIONS = {
  searches: "chooseWithRisks",
  scenarios: "buildFromDocument",
  passes: "solveAtResolution",
  trials: "runTrial",
};

const session = new Session();
session.connect();
await session.post("Profiler.enable");
await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: false });

const { main } = await import("../../dist/cli/main.js");
const { SequentialMonteCarloRun } = await import("../../dist/study/method/runMonteCarlo.js");

let events = 0;
const { advance } = SequentialMonteCarloRun.prototype;
SequentialMonteCarloRun.prototype.advance = function () {
  events -= this.events;
  advance.call(this);
  events += this.events;
};

const write = process.stdout.write.bind(process.stdout);
process.stdout.write = () => true;
await main([...process.argv.slice(2), "--workers", "1"]);
// A missed target is an answer too.
if (process.exitCode === 1) process.exitCode = 0;

const functions = (await session.post("Profiler.takePreciseCoverage")).result.flatMap((script) => script.functions);
const countCalls = (name) =>
  functions.reduce((calls, one) => calls + (one.functionName === name ? one.ranges[0].count : 0), 0);
const calls = Object.entries(COUNTED_FUNCTIONS).map(([key, name]) => [key, countCalls(name)]);
write(JSON.stringify({ ...Object.fromEntries(calls), events }));
