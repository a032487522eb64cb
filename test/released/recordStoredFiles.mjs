// Has a release write the files that its users might keep, into the folder of its version.
// Usage: node test/released/recordStoredFiles.mjs [the release's built checkout, this one by default]
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { listSchemaKeys } from "./listSchemaKeys.mjs";
import { readFiles, SHARDED_COMMANDS } from "./releaseFolders.mjs";

const checkout = resolve(process.argv[2] ?? ".");
const { version } = JSON.parse(readFileSync(join(checkout, "package.json"), "utf8"));
const folder = join(import.meta.dirname, version);
const cwd = join(folder, "files");

/** The commands that write files of their own. Those with `> FILE` print theirs. */
const WRITING_COMMANDS = [
  "plan plan.yaml --save plan.json",
  "plan upgrades.yaml --save stack-plan.json",
  "plan --architectures backup-and-restore --repair-contracts four-hour --settings false --survive site --rto 48h --rpo 2d --data-size 1TB --license $350/core/y,cores=8 --draw map --chart map.svg --save map-plan.json",
  "plan vms.csv --tiers attack-tiers.csv --survive site,ransomware --restores restores.csv --json > recovery-plan.json",
  "plan applications.csv --json > applications-plan.json",
  "plan priced-stack.yaml --save priced-stack-plan.json",
  "drill drill.yaml --evidence evidence.json --history history.jsonl",
  "drill overload.yaml --measured requests.csv --fault-at 10s --time-unit s --latency-unit ms --trials 2 --evidence measured-evidence.json --history history.jsonl",
  "import patroni.yml --out imported.yaml",
  "import patroni.yml --json > import.json",
  "import repository --json > repository-import.json",
  "fit outages.csv --json > fit.json",
  "check patroni.yml --rto 30s --save check.json",
  "check deployment.yml --save deployment-check.json",
  "check repository --save repository-check.json",
  ...Object.entries(SHARDED_COMMANDS).flatMap(([name, command]) =>
    [1, 2].map((part) => `${command} --shard ${part}/2 --out ${name}-part-${part}.json`),
  ),
  `${SHARDED_COMMANDS.sweep} --keep ../keep`,
];

/** The commands that write a scenario or a question. A file that an earlier release wrote stays as it is. */
const SAVING_COMMANDS = {
  "saved-safeguards.yaml":
    "run --arch active-passive --safeguards --waive backup --heartbeat 5s --missed-heartbeats 4 --method episodes --save",
  "saved-latency.yaml":
    "capacity --demand 100/s --capacity-per-node 50/s --request-time 400ms --latency-p99 5s --availability 99% --save",
  "saved-choices.yaml":
    "plan --architectures single,backup-and-restore --repair-contracts four-hour --settings false --downtime-cost $100/h --count-site-loss false --save",
  "saved-applications.yaml": "plan impacts.csv --site-loss-every 80y --new-servers-in 2d --save",
  "exported-hosts.yaml": "capacity vms.csv --cluster prod --quotes quotes.csv --out",
  "exported-plan.yaml":
    "plan --architectures active-passive --repair-contracts four-hour --settings false --platform patroni --rto 10m --survive none --out",
};

const PAIR = "--arch active-passive --availability 99.99%";
const QUICK = "--method monte-carlo --runs 20 --workers 1";

/** One command for each kind of result in `results.jsonl`. */
const RESULT_COMMANDS = [
  `run ${PAIR} --downtime-cost $200/min ${QUICK}`,
  `run ${PAIR} --environment datacenter ${QUICK}`,
  `run stack.yaml ${QUICK}`,
  `run lost-site.yaml ${QUICK}`,
  `run gpus.yaml ${QUICK}`,
  `run one-etcd.yml ${QUICK}`,
  "compare",
  `compare --arch single,active-passive ${QUICK}`,
  "compare --arch n+1,active-passive,active-active --services 5 --method episodes",
  "compare --arch single,active-passive,warm-standby --survive site --rto 4h --downtime-cost $2000/h --method episodes",
  "compare --arch active-passive --prices cloud --zones 1,2 --downtime-cost $2000/h",
  "compare cloud.yaml upgrades.yaml --max-events 20000",
  `sweep ${PAIR} --vary nodes=2 ${QUICK}`,
  "sweep cloud.yaml --vary cards.availability=99%,99.9% --max-events 20000",
  "drill drill.yaml",
  "capacity --demand 1000/s --capacity-per-node 500/s --availability 99.9%",
  "capacity saved-latency.yaml",
  "capacity --gpus 64",
  "capacity pool.yaml",
  "capacity vms.csv --quotes quotes.csv --growth 30% --horizon 2y",
  "capacity saved-capacity.yaml",
  "capacity vms.csv --cluster prod --quotes quotes.csv --platform proxmox,hyper-v",
  "plan --gpus 64",
  "plan vms.csv --cluster prod --quotes quotes.csv --downtime-cost $2000/h",
  "plan upgrades.yaml --survive site --rto 24h --data-size 1TB",
  "plan bad-days.yaml --data-size 1TB",
  "plan vms.csv --cluster prod --quotes quotes.csv --array-price $45k --rto 1h --growth 30%",
  "plan vms.csv --cluster prod --quotes quotes.csv --survive site --rto 1h --rpo 0s",
];

/** Runs a command of the release among the stored files, so that it records no other path, and returns what it prints. */
function runRelease(command) {
  const args = [join(checkout, "bin/hasim.js"), ...command.split(" ")];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8", maxBuffer: 1 << 26 });
  // Exit code 1 only says that a target is missed.
  if (status !== 0 && status !== 1) throw new Error(`hasim ${command}: ${stderr}`);
  return stdout;
}

// Both would keep the records of the release that the folder was copied from.
rmSync(join(cwd, "history.jsonl"), { force: true });
rmSync(join(folder, "keep"), { recursive: true, force: true });

for (const line of WRITING_COMMANDS) {
  const [command, file] = line.split(" > ");
  const printed = runRelease(command);
  if (file) writeFileSync(join(cwd, file), printed);
}
rmSync(join(cwd, "map.svg"));

for (const [file, command] of Object.entries(SAVING_COMMANDS))
  if (!existsSync(join(cwd, file))) runRelease(`${command} ${file}`);

const { encodeShareLink } = await import(pathToFileURL(join(checkout, "dist/web/shareLink.js")).href);
for (const [name, text] of Object.entries(readFiles(folder)).filter(([name]) => name.endsWith("-link.json"))) {
  const { sent } = JSON.parse(text);
  const link = `hasim.html${await encodeShareLink(sent)}`;
  writeFileSync(join(cwd, name), `${JSON.stringify({ link, sent }, null, 2)}\n`);
}

const keys = listSchemaKeys(JSON.parse(runRelease("schema scenario")));
writeFileSync(join(folder, "keys.txt"), `${keys.join("\n")}\n`);

const results = RESULT_COMMANDS.map((command) =>
  JSON.stringify([command, JSON.parse(runRelease(`${command} --json`))]),
);
writeFileSync(join(folder, "results.jsonl"), `${results.join("\n")}\n`);
