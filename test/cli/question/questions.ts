// Ordinary questions for each job, and a valid value for each flag that can be added to them.
import { type CommandName, loadCommand } from "../../../src/cli/commandRegistry.js";
import { describeCommandFlags } from "../../../src/cli/help/flagCatalog.js";

const LOAD = Array.from({ length: 28 }, (_, i) => `2026-01-${`${i + 1}`.padStart(2, "0")}T12:00:00Z,${1000 + 3 * i}`);

export const TABLES = {
  "vms.csv": "Name,Count,vCPUs,Memory (GB),Disk (GB)\nweb,6,4,8,60\ndb,2,8,64,900\n",
  "quotes.csv": "Name,Cores,Memory (GB),Price\nsmall,24,384,$13500\nlarge,48,768,$24000\n",
  "tiers.csv": "Tier,Match,RTO,RPO\nCore,db,12h,26h\nOther,*,4d,26h\n",
  "load.csv": `time,requests per second\n${LOAD.join("\n")}\n`,
  "outages.csv": "start,end\n2024-02-01 10:00,2024-02-01 10:20\n2024-09-03 08:00,2024-09-03 08:05\n",
};

export const QUESTIONS = [
  "run --arch n+1 --nodes 4",
  "run --platform patroni",
  "run --arch single --history outages.csv --since 2024-01-01",
  "compare --arch single,active-passive",
  "compare --platform patroni,pacemaker",
  "drill --platform etcd",
  "drill --arch active-passive",
  "drill --arch quorum --fault all",
  "plan --rto 1h --architectures single,active-passive",
  "plan vms.csv --tiers tiers.csv --survive site",
  "plan vms.csv --quotes quotes.csv",
  "capacity --demand 2400/s --capacity-per-node 500/s",
  "capacity vms.csv --quotes quotes.csv",
  "capacity load.csv --capacity-per-node 500/s",
].map((line) => line.split(" "));

/** The values of the flags whose help has no example that fits these questions. */
const VALUES = Object.fromEntries(
  `nodes=3 need=1 spares=1 zones=2 sites=2 regions=2 standby=warm quorum=majority witness=node storage=san clients=majority
  state=stateful platform=patroni environment=datacenter survive=site recovery-strategy=restore recovery-place=cloud
  replica-kind=vm recovery-space=owned crews=2 scope=infrastructure rto-from=declaration rto-at=server covers=cluster
  prices=own-hardware years=3 seed=7 power-price=$0.2 method=monte-carlo runs=20 length=2y precision=20%
  max-events=100000 max-states=5000 services=2 fault=kill people=3 max-sites=2 third-site=true max-nodes=6 cloud=false
  settings=false new-practices=false downgrades=true safeguards=true waive=fencing automatic-site-failover=false overcommit=3
  owned=2 delivery=8w order-every=quarter demand=400/s trials=50 rto=12h rpo=30h until=2024-12-31 impact=minor dates=dmy
  count-site-loss=true site-loss-every=200y new-servers-in=5d backup-in=off-site arch=active-passive set=failures.os.mtbf=2y`
    .split(/\s+/)
    .map((pair) => pair.split(/=(.*)/, 2)),
);

/** The flags that name a file or a part of one, that need another subject or flag, or whose result depends on the clock. */
const NOT_GENERATED =
  `service cluster sheet columns env render gpus slo-name max-time history history-service tiers restores quotes
  model measured fault-at time-unit latency-unit load-unit upgrades keep-services thorough missed-heartbeats timeout`.split(
    /\s+/,
  );

/** Lists the flags that state something, each with a valid value: the example of its help, if it has one. */
export async function listFlagExamples(job: string): Promise<string[][]> {
  return describeCommandFlags(await loadCommand(job as CommandName))
    .filter(
      ({ key, group, isPositional }) =>
        !isPositional && !/^(Output|Parallel)/.test(group) && !NOT_GENERATED.includes(key),
    )
    .map(({ key, description, takesValue }) => {
      const example = /such as (?:'([^']+)'|(\S+?)[,.]?(?:\s|$))/.exec(description);
      const value = VALUES[key] ?? example?.[1] ?? example?.[2];
      if (takesValue && value === undefined) throw new Error(`--${key} needs an example in its help, or in VALUES`);
      return takesValue ? [`--${key}`, value] : [`--${key}`];
    });
}
