// Stores some whole results of a release in results.jsonl, as a user might have kept them.
// Usage: node test/released/recordResults.mjs FOLDER [the release's bin/hasim.js, this build's by default]
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

const [folder, program = "dist/bin/hasim.js"] = process.argv.slice(2);
const PAIR = "--arch active-passive --availability 99.99%";
const QUICK = "--method crude --replications 20 --workers 1";

const COMMANDS = [
  `run ${PAIR} --downtime-cost $200/min ${QUICK}`,
  `run ${PAIR} --environment datacenter ${QUICK}`,
  `run stack.yaml ${QUICK}`,
  `compare --arch single,active-passive ${QUICK}`,
  `sweep ${PAIR} --vary nodes=2 ${QUICK}`,
  "capacity --demand 1000/s --capacity-per-node 500/s --availability 99.9%",
  // Since 0.4.0.
  "compare cloud.yaml upgrades.yaml --max-events 20000",
  "sweep cloud.yaml --vary cards.availability=99%,99.9% --max-events 20000",
  "capacity pool.yaml",
  "capacity vms.csv --quotes quotes.csv --growth 30% --horizon 2y",
  "drill drill.yaml",
  // Since 0.5.0.
  "compare --arch n+1,active-passive,active-active --services 5 --method episodes",
  "compare --arch single,active-passive,warm-standby --survive site --rto 4h --downtime-cost $2000/h --method episodes",
  `run lost-site.yaml ${QUICK}`,
  `run gpus.yaml ${QUICK}`,
  "plan upgrades.yaml --survive site --rto 24h --data-size 1TB",
  // Since 0.6.0.
  "plan --gpus 64",
  "plan bad-days.yaml --data-size 1TB",
  // Since 0.7.0.
  "capacity saved-capacity.yaml",
  "plan vms.csv --cluster prod --quotes quotes.csv --array-price $45k --rto 1h --growth 30%",
  "plan vms.csv --cluster prod --quotes quotes.csv --survive site --rto 1h --rpo 0s",
];

const lines = COMMANDS.flatMap((typed) => {
  const options = { cwd: join(folder, "files"), encoding: "utf8" };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [resolve(program), ...typed.split(" "), "--json"],
    options,
  );
  if (stdout === "" && status !== 2) throw new Error(`hasim ${typed}: ${stderr}`);
  // Exit code 2: the release does not have one of the flags or files yet.
  return status === 2 ? [] : `${JSON.stringify([typed, JSON.parse(stdout)])}\n`;
});
writeFileSync(join(folder, "results.jsonl"), lines.join(""));
