// The systems of the corpus, and what is asked about each. See "The corpus" in CONTRIBUTING.md.
import { DAY, HOUR, MINUTE } from "../../src/input/units/timeConstants.js";
import { isSampled, sampleCases } from "../sampling.js";
import {
  formatCommand,
  isClusterPlan,
  listRoundQuestions,
  type Series,
  type System,
  type TargetName,
  type Targets,
} from "./questions.js";

/** Returns every combination of these values. `undefined` leaves a target out. */
const cross = (values: Partial<Record<TargetName, readonly (number | undefined)[]>>): Targets[] =>
  Object.entries(values).reduce<Targets[]>(
    (sets, [name, list]) =>
      sets.flatMap((set) => list.map((value) => (value === undefined ? set : { ...set, [name]: value }))),
    [{}],
  );

/**
 * Keeps the first set of targets of a series, one in `step` of the others, and one kind of edge. The soak keeps others.
 * The sample depends on the subject, so that the systems differ in their targets.
 */
function sampleSeries(step: number, series: Series): Series {
  const [first, ...others] = series.targets;
  const edges = Object.entries(series.edges ?? {});
  const offset = series.subject.length;
  return {
    ...series,
    targets: [first, ...sampleCases(step, others, offset)],
    edges: Object.fromEntries(sampleCases(edges.length, edges, offset)),
  };
}

const perHour = (dollars: number): string => `--downtime-cost '$${dollars}/h'`;

/** Targets that nearly every design meets. The edges start from them. */
const LAX = { rto: 30 * DAY, rpo: 30 * DAY, unavailability: 0.01 };
const STRICT = { rto: 2 * MINUTE, rpo: 0, unavailability: 0.0001 };

/** Simulates a design. One design in four gets its edges, and one in two its table of faults. */
const simulate = (design: string, edges: Series["edges"] = { rto: 1 }): Series[] => [
  { subject: `run ${design}`, targets: [LAX], prices: [perHour(5000)], edges: isSampled(4, design) ? edges : {} },
  ...(isSampled(2, `drill ${design}`)
    ? [{ subject: `drill ${design} --fault all`, targets: [{ rto: STRICT.rto, rpo: STRICT.rpo }] }]
    : []),
];

const killProcess = (platform: string): Series => ({
  subject: `drill --platform ${platform} --fault kill`,
  targets: [{ rto: MINUTE }],
});

const compare = (designs: string, price = perHour(50_000)): Series => ({
  subject: `compare ${designs}`.trim(),
  targets: sampleCases(2, [{}, { rto: 2 * MINUTE, rpo: MINUTE }], designs.length),
  prices: [price],
});

/** Plans for the failures within a site. */
const planLocally = (work: string, prices = ["", perHour(5000)]): Series =>
  sampleSeries(15, {
    subject: `plan ${work}`.trim(),
    targets: [
      { rto: 2 * DAY, rpo: 26 * HOUR, unavailability: 0.01 },
      {},
      ...cross({ rto: [4 * HOUR, 15 * MINUTE, MINUTE, 30], rpo: [undefined, 15 * MINUTE, 0] }),
      ...cross({ unavailability: [0.001, 0.0001] }),
    ],
    prices,
    edges: { rto: 1, rpo: 1, unavailability: 1 },
  });

/** Plans for a failed server and a lost site. */
const planForSite = (work: string, prices = ["", perHour(5000)]): Series =>
  sampleSeries(17, {
    subject: `plan ${work}`,
    targets: cross({
      serverRto: [2 * DAY, MINUTE],
      siteRto: [14 * DAY, 4 * HOUR, 15 * MINUTE],
      rpo: [2 * DAY, 15 * MINUTE, 0],
    }),
    prices,
    edges: { siteRto: 1, rpo: 1 },
  });

/** Plans for a service without data. */
const planStateless = (work: string, prices: string[]): Series =>
  sampleSeries(8, {
    subject: `plan --state stateless ${work}`.trim(),
    targets: cross({ rto: [2 * DAY, MINUTE, 5], unavailability: [0.01, 0.001, 0.0001] }),
    prices,
    edges: { rto: 1, unavailability: 1 },
  });

/** Asks one question in several variants, each of which is a subject of its own. */
const vary = (subject: string, variants: readonly string[], targets: readonly Targets[] = [{}]): Series[] =>
  variants.map((variant) => ({ subject: `${subject} ${variant}`.trim(), targets }));

const VMS = "scenarios/inventory/vms.csv";
const QUOTES = "--quotes scenarios/inventory/quotes.csv";
const STORAGE_QUOTES = "--quotes scenarios/inventory/storage-quotes.csv";
const FILES = "test/corpus/files";
const WEB = "--demand 3800/s --capacity-per-node 600/s";
const ESTATE = "plan scenarios/recovery/vms.csv";
const TIERS = "--tiers scenarios/recovery/tiers.csv";

/** `npm test` asks the first question about some systems, so a quick one comes first. */
export const SYSTEMS: readonly System[] = [
  {
    name: "one-server",
    series: [
      planLocally("", ["", perHour(8000), perHour(300_000)]),
      {
        subject: "plan",
        targets: cross({ rto: [MINUTE], budget: [30_000, 10_000] }),
        hasScreens: true,
      },
      ...vary(
        "plan",
        ["--max-nodes 1", ...sampleCases(2, ["--today single/1", "--today active-passive/2"])],
        [{ rto: MINUTE }],
      ).map((series) => ({ ...series, hasScreens: true })),
      ...vary("plan", ["--max-sites 1", "--environment server-room", "--scope cluster"], [{ unavailability: 0.0001 }]),
      ...simulate("--arch single --storage raid --backup-every 12h", { rto: 2, rpo: 1 }),
    ],
  },
  {
    name: "five-services",
    series: [
      ...simulate("--arch n+1 --nodes 6", { rto: 2, unavailability: 1 }),
      compare("--arch active-active,active-passive,n+1 --nodes 6"),
      compare("", ""),
      { subject: "compare --survive site", targets: [{ rto: 4 * HOUR }] },
      {
        subject: "compare scenarios/five-services-one-spare.yaml scenarios/one-server.yaml --services 7",
        targets: [{}],
      },
      planLocally("--set 'needs.services=[{count: 5}]'", [""]),
    ],
  },
  {
    name: "large-archive",
    series: [
      ...simulate("--arch backup-and-restore --data-size 20TB --restore-rate 400MB/s", { rto: 1, rpo: 1 }),
      planLocally("--data-size 50TB", ["", "--data-loss-cost '$100/min'"]),
      planForSite("--data-size 100TB --daily-change 2%", [""]),
    ],
  },
  {
    name: "unfenced-pair",
    series: [
      ...simulate(
        "--arch active-passive --safeguards false --partitions 2/y,20m --set 'replication={mode: async, lag: 30s}'",
        {
          rto: 2,
          rpo: 2,
        },
      ),
      planLocally("--waive fencing --partitions 2/y,20m", [""]),
      ...simulate("--arch active-active --nodes 2 --safeguards false --partitions 1/y,10m"),
      ...simulate("--arch n+1 --nodes 4 --safeguards false", {}),
      ...simulate(`${FILES}/flaps.yaml`),
    ],
  },
  {
    name: "pair-on-a-san",
    series: [
      ...simulate("--arch active-passive --standby cold --storage san --witness disk --fencing success=95%", {
        rto: 3,
      }),
      ...vary("drill", [`${FILES}/two-faults.yaml`]),
      ...vary("run --arch active-passive", ["--survive site", "--set 'volume={kind: san, detach: 20s, attach: 10s}'"]),
      compare("--arch single,backup-and-restore,active-passive,quorum", ""),
      planLocally("--license '$350/core/y,cores=16' --server-price '$22k'", [perHour(5000)]),
    ],
  },
  {
    name: "stretched-pair",
    series: [
      ...vary(
        "plan",
        ["--max-sites 2", "--max-sites 3"],
        sampleCases(3, cross({ rto: [4 * HOUR, MINUTE], rpo: [15 * MINUTE, 0] })),
      ),
      ...simulate("--arch active-passive --sites 2 --witness cloud --set replication.mode=sync --partitions 1/y,10m"),
      planForSite("--data-size 3TB"),
    ],
  },
  {
    name: "quorum-in-a-cloud",
    series: [
      planLocally("--prices cloud"),
      { subject: "plan --prices cloud", targets: [{ unavailability: 0.00001 }] },
      ...simulate("--arch quorum --nodes 5 --zones 3 --prices cloud --scope infrastructure --partitions 4/y,10m"),
    ],
  },
  {
    name: "unreliable-servers",
    series: [
      ...simulate("--arch n+m --nodes 7 --spares 2 --mtbf 90d --mttr 3d --crews 1 --failover-success 80%", {
        rto: 1,
        unavailability: 1,
      }),
      planLocally("--mtbf 60d --mttr '{exponential: 24h}' --scope cluster --compliance 99%"),
    ],
  },
  {
    name: "dynamic-quorum",
    series: [
      ...vary("run --arch quorum --nodes 5 --mtbf 30d --mttr 5d", ["--quorum autopilot"]),
      ...simulate("--arch n+m --nodes 4 --spares 2 --zones 2 --quorum dynamic --witness cloud --mtbf 90d --mttr 5d"),
      ...vary("run --arch active-passive --nodes 5 --mtbf 30d --mttr 5d --partitions 6/y,1h", [
        "--quorum dynamic",
        "--quorum majority --clients majority",
        "--set 'quorum={policy: votequorum, lastManStanding: true, waitForAll: true, autoTieBreaker: node-1}'",
      ]),
    ],
  },
  {
    name: "pacemaker",
    series: [
      ...simulate("scenarios/pacemaker-pair-two-node.yaml"),
      ...vary("run --platform pacemaker", ["--nodes 3 --fencing yes --stalls 20s/week"], [STRICT]),
    ],
  },
  {
    name: "patroni",
    series: [
      planLocally("--platforms patroni"),
      ...simulate("--platform patroni --set replication.lag=2s", { rto: 1, rpo: 1 }),
      ...simulate("--platform patroni --nodes 4 --zones 2 --set synchronousMode=true"),
      compare("--platform patroni,repmgr,pg-auto-failover"),
      { subject: "compare --platform patroni,repmgr --safeguards true", targets: [{}] },
    ],
  },
  {
    name: "sql-server",
    series: [
      ...simulate("--platform sql-server --nodes 3 --sites 2"),
      planForSite("--platforms sql-server --distances 400km", [""]),
    ],
  },
  {
    name: "etcd",
    series: [killProcess("etcd"), ...simulate("--platform etcd --nodes 4 --zones 2 --partitions 2/y,10m")],
  },
  { name: "sentinel", series: [killProcess("sentinel"), ...simulate("--platform sentinel --stalls 40s/month")] },
  { name: "redis-cluster", series: simulate("--platform redis-cluster --nodes 6 --zones 3") },
  {
    name: "ceph-on-the-nodes",
    series: simulate("--arch n+m --nodes 6 --spares 2 --zones 3 --set storage.kind=ceph --set storage.in=nodes"),
  },
  {
    name: "cassandra",
    series: simulate("--platform cassandra --nodes 5 --set replicationFactor=4 --set consistency=quorum"),
  },
  {
    name: "managed-database",
    series: [...simulate("--platform rds --zones 2"), planForSite("--prices cloud --data-size 100GB")],
  },
  {
    name: "web-tier",
    series: [
      planStateless("", ["", perHour(12_000), `--prices cloud ${perHour(12_000)}`]),
      planStateless(WEB, [""]),
      ...simulate(
        `--arch active-active --nodes 4 --state stateless --demand 1500/s --capacity-per-node 600/s --minimum 90%`,
      ),
    ],
  },
  {
    name: "pilot-light",
    series: [
      ...simulate("--arch single --survive site --recovery-strategy pilot-light --recovery-place cloud", {
        rto: 2,
        rpo: 1,
      }),
      ...vary(
        "run --arch active-passive --survive site --data-size 4TB --recovery-strategy",
        [
          "restore --recovery-place new-hardware",
          "restore --recovery-place cloud --link 200Mbit/s",
          "pilot-light --recovery-place second-site --replica-kind vm",
          "warm-standby --recovery-place second-site",
          "hot-standby --recovery-place second-site --recovery-space owned --write-rate 20MB/s --write-peak 3",
        ],
        [{ rto: 4 * HOUR, rpo: 15 * MINUTE }],
      ),
    ],
  },
  {
    name: "two-regions",
    series: [
      ...vary(
        "run --prices cloud --survive region --recovery-strategy",
        ["restore --arch single", "pilot-light --arch single"],
        [{ rto: DAY }],
      ),
      ...simulate("--arch warm-standby --nodes 4 --regions 2 --prices cloud"),
      compare("--arch pilot-light,hot-standby --prices cloud"),
      ...vary("plan", ["--regions 2"], cross({ rto: [4 * HOUR], rpo: [15 * MINUTE, 0] })),
    ],
  },
  {
    name: "ransomware",
    series: [
      ...simulate("--arch quorum --survive ransomware --data-size 4TB"),
      {
        subject: "plan --survive site,ransomware --data-size 4TB",
        targets: cross({ rto: [2 * DAY], rpo: [2 * DAY, 15 * MINUTE] }),
        prices: [`${perHour(5000)} --data-loss-cost '$10/min'`],
      },
    ],
  },
  {
    name: "training-job",
    series: [
      { subject: "run --gpus 512 --spares 2", targets: [{ rpo: DAY, unavailability: 0.1 }], edges: { rpo: 1 } },
      { subject: "plan --gpus 128", targets: cross({ rpo: [DAY, 15 * MINUTE], unavailability: [0.1, 0.01] }) },
    ],
  },
  {
    name: "application",
    series: [
      { subject: "run scenarios/stack/shared-database.yaml", targets: [LAX, STRICT], edges: { rto: 1 } },
      { subject: "run scenarios/stack/shop-in-three-zones.yaml", targets: [STRICT] },
      {
        subject: "plan scenarios/stack/web-and-database-tiers.yaml",
        targets: cross({ unavailability: [0.02, 0.005, 0.001] }),
        prices: ["", perHour(8000)],
      },
      ...vary("plan", ["scenarios/decisions/application-budget-20k.yaml", "scenarios/repository --availability 99.9%"]),
    ],
  },
  {
    name: "load",
    series: [
      ...vary("capacity --demand 2500/s --capacity-per-node 1000/s", ["--max-utilization 100% --spares 0"]),
      {
        subject: "capacity --demand 2000/s --capacity-per-node 1000/s",
        targets: cross({ unavailability: [0.01, 0.0001] }),
        prices: ["", perHour(300_000)],
      },
      {
        subject: "capacity --demand 2000/s --capacity-per-node 1000/s --max-utilization 100%",
        targets: [{ unavailability: 0.01 }],
        prices: [perHour(10)],
      },
      { subject: `capacity ${WEB} --zones 3`, targets: [{ unavailability: 0.0001 }] },
      ...vary(
        "capacity --demand 2500/s --capacity-per-node 1000/s",
        [
          "--max-utilization 100%",
          "--max-utilization 60% --prices cloud",
          "--minimum 75%",
          "--spares 2",
          "--mtbf 1000h --mttr 24h --max-utilization 100%",
          "--peak 2",
          "--zones 2",
          "--arch n+m",
          "--arch active-passive",
          "--growth 20% --horizon 3y --owned 4",
          "--growth 20% --horizon 3y --prices cloud",
        ],
        [{ unavailability: 0.001 }],
      ),
      ...vary(`capacity ${FILES}/load.csv --capacity-per-node 1500/s`, ["--horizon 3y"], [{ unavailability: 0.001 }]),
    ],
  },
  {
    name: "virtual-machines",
    series: [
      sampleSeries(5, {
        subject: `capacity ${VMS} ${QUOTES}`,
        targets: cross({ rto: [10 * MINUTE, undefined], unavailability: [undefined, 0.001, 0.0001] }),
        prices: ["", perHour(300_000), "--license '$190/core/y,min=16' --power-price '$0.30'"],
        edges: { rto: 1 },
      }),
      {
        subject: `capacity ${VMS} ${QUOTES} --growth 12%`,
        targets: [{}, { rto: 10 * MINUTE }],
        prices: [perHour(500)],
      },
      {
        subject: `capacity ${FILES}/databases.csv ${QUOTES} --mtbf 90d --mttr 3d --horizon 8y`,
        targets: [{}],
        prices: [perHour(50_000)],
      },
      { subject: "capacity scenarios/decisions/tiers-on-shared-hosts.yaml", targets: [{}], prices: [perHour(10)] },
      ...vary(`capacity ${VMS}`, ["", "--growth 15% --horizon 5y", "--spares 2"]),
      ...vary(`capacity ${VMS} ${QUOTES}`, [
        "--growth 15% --delivery 90d --order-every quarter",
        "--owned all --growth 15%",
        "--zones 3",
        "--overcommit 2",
        "--memory-overcommit 1.25 --overcommit 8",
        "--host-overhead cores=4,memory=32GB",
        "--budget '$140k' --license '$350/core/y'",
      ]),
      ...vary(`capacity ${FILES}/databases.csv ${QUOTES}`, [
        "",
        "--license '$3500/socket'",
        "--max-utilization 70%",
        "--zones 2 --growth 25%",
      ]),
      ...vary("capacity", [
        "scenarios/decisions/vm-pool-repair-3d.yaml",
        "scenarios/decisions/vm-pool-repair-1d.yaml --growth 20% --horizon 3y",
        `scenarios/decisions/vm-pool-repair-1d.yaml ${QUOTES}`,
        "scenarios/decisions/tiers-on-shared-hosts.yaml",
      ]),
    ],
  },
  {
    name: "office",
    series: [
      ...vary(`capacity ${FILES}/office.csv ${QUOTES}`, ["", "--spares 0", "--platform proxmox", "--platform vsphere"]),
      ...vary(`capacity ${FILES}/office.csv --host 'cores=16,memory=256GB,storage=8TB,price=$9k'`, [
        "--growth 10%",
        "--witness cloud",
        "--environment server-room --availability 99.9%",
      ]),
      ...vary(
        `capacity scenarios/inventory/office.csv ${STORAGE_QUOTES}`,
        ["", "--array-price '$25k'", "--storage san --array-price '$25k' --zones 2"],
        sampleCases(3, cross({ rto: [undefined, 10 * MINUTE], rpo: [undefined, 0] })),
      ),
      {
        subject: `capacity ${FILES}/office.csv ${STORAGE_QUOTES} --array-price '$25k' --platform proxmox`,
        targets: [{ rto: 10 * MINUTE, rpo: HOUR }],
        prices: [perHour(500)],
      },
      ...vary(`capacity ${FILES}/databases.csv --host 'cores=64,memory=1TB,storage=15TB,price=$34k' --storage`, [
        "raid6",
        "vsan",
        "vsan,raid5",
        "ceph",
        "ceph,4+2",
        "s2d",
        "nutanix",
        "zfs",
        "vsan --zones 2",
      ]),
    ],
  },
  {
    name: "tiers",
    series: [
      { subject: `plan ${VMS} ${QUOTES}`, targets: [{ rto: 15 * MINUTE }], prices: ["", perHour(9000)] },
      { subject: `plan ${VMS}`, targets: [{ rto: 15 * MINUTE }], prices: [perHour(9000)] },
      { subject: `${ESTATE} ${TIERS}`, targets: [{}], prices: ["", QUOTES] },
      ...vary(`${ESTATE} ${TIERS}`, [
        "--restores scenarios/recovery/restores.csv",
        "--restore-rate 2GB/s --people 2",
        "--recovery-place second-site --growth 10%",
        "--link 100Mbit/s --daily-change 10%",
        "--survive site,ransomware",
        "--prices cloud",
      ]),
      {
        subject: "plan scenarios/inventory/office.csv --survive site",
        targets: cross({ rto: [14 * DAY, DAY, 4 * HOUR, 30 * MINUTE], rpo: [2 * DAY, 15 * MINUTE, 0] }),
        prices: ["", perHour(9000)],
        edges: { rto: 3, rpo: 2 },
      },
      {
        subject: `plan ${VMS} ${QUOTES} --survive site`,
        targets: cross({ serverRto: [15 * MINUTE], siteRto: [2 * DAY, 4 * HOUR], budget: [undefined, 100_000] }),
      },
    ],
  },
  {
    name: "applications",
    series: [
      {
        subject: "plan scenarios/recovery/applications.csv",
        targets: cross({ budget: [undefined, 60_000, 30_000, 12_000, 100] }),
      },
      {
        subject: "plan test/corpus/files/one-application.csv",
        targets: [{}, ...cross({ rto: [4 * HOUR], rpo: [HOUR, 0] })],
      },
    ],
  },
];

/** Returns the commands of some plans for one cluster, evenly spread over the corpus. */
export function samplePlanCommands(count: number): string[] {
  const plans = SYSTEMS.flatMap(({ series }) => series.filter(isClusterPlan).flatMap(listRoundQuestions));
  return Array.from({ length: count }, (_, i) => formatCommand(plans[Math.floor(((i + 0.5) * plans.length) / count)]!));
}
