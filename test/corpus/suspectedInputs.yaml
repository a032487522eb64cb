# Questions that make each handwritten reason say that an input has no effect, by the source file of the reason and the field.
# <a|b|> stands for three questions: the first has the input, the second another value, and the third lacks the input.
# A word in capitals is one of the abbreviations.

abbreviations:
  RUN: run --mtbf 1y --environment none
  PLAN: plan --mtbf 1y --environment none --settings false --availability 90%
  ONE: --architectures single
  PAIR: --architectures active-passive
  LOAD: capacity --demand 500/s --capacity-per-node 1000/s --mtbf 1y --availability 99% --environment none
  SITE: plan vms.csv --survive site --rto site=2d
  OUTSIDE: plan outside.yaml --availability 99%

files:
  vms.csv: "Name,Type,Count,CPUs,Memory (GB),Disk (GB)\nh,host,3,32,256,\nv,vm,40,4,8,200\n"
  no-hosts.csv: "Name,Type,Count,CPUs,Memory (GB),Disk (GB)\nv,vm,40,4,8,200\n"
  two.csv: "Name,Cluster,Type,Count,CPUs,Memory (GB)\nh,a,host,3,32,256\nv,a,vm,9,4,8\ni,b,host,3,32,256\nw,b,vm,9,4,8\n"
  tiers.csv: "Tier,Match,RTO,RPO\nAll,*,2d,1d\n"
  priced-tiers.csv: "Tier,Match,RTO,RPO,Downtime cost\nAll,*,2d,1d,$500/h\n"
  applications.csv: "Application,Cost per hour,Data size\nwiki,$50,100 GB\n"
  restores.csv: "Size,Duration\n1TB,2h\n2TB,4h\n"
  outside.yaml: "stack: {services: {api: {availability: 99.9%}}}"
  pool.yaml: "stack: {pools: {p: {memory: 64GB, mtbf: 1y, price: $9000/y}}, services: {vm: {pool: p, memory: 8GB}}}"
  single.yaml: "stack: {services: {db: {architecture: single, mtbf: 1y}}}\nneeds: {constraints: {keep: all}}"
  server.yaml: "stack: {services: {db: {architecture: single, mtbf: 1y}}}"
  stateless.yaml: "stack: {services: {web: {architecture: single, state: stateless, mtbf: 1y}}}"
  plain.yaml: "title: a\nneeds: {}"
  quorum.yaml: "title: a\narchitecture: quorum\nneeds: {}"
  five.yaml: "title: a\nnodes: 5\nneeds: {}"
  scoped.yaml: "title: a\nscope: production\nenvironment: none\nneeds: {}"
  sync.yaml: "title: a\nreplication: {mode: sync}\nneeds: {}"
  priced.yaml: "title: a\ndowntimeCost: $9000/h\nneeds: {}"

reasons:
  study/unusedInputs/clusterInputs.ts:
    needs: RUN --arch single <--set needs.constraints.maxNodes=1|>
    objectives.rtoFrom: RUN --arch active-passive <--set objectives.rtoFrom=declaration|>
    objectives.covers: RUN --arch active-passive <--covers all|>
    objectives.compliance: RUN --arch active-passive <--compliance 50%|--compliance 99.9%|>
    service.minimum: RUN --arch active-active <--minimum 80%|--minimum 10%|>
    service.spares: RUN --arch active-active --nodes 4 --need 2 <--spares 1|>
    standby: RUN --arch active-active <--standby cold|--standby warm|>
    coverage: RUN --arch single <--failover-success 50%|>
    crews: RUN --arch single <--crews 2|--crews 1|>
    dataSize: RUN --arch backup-and-restore --data-size 1TB <--set dataSize=90TB|>
    backup.restore: RUN --arch backup-and-restore --data-size 1TB --restore-rate 90MB/s <--set backup.restore=9d|>
    backup.restore.size: RUN --arch backup-and-restore --safeguards false --data-size 1TB <--set backup.restore.size=90TB|>
    backup.restore.rate: RUN --arch backup-and-restore --data-size 1TB --restore-rate 90MB/s <--set backup.restore.rate=1MB/s|>
    needs.data.size: RUN --arch active-active --state stateless --nodes 2 --need 1 --method exact <--data-size 90TB|>
    needs.data.restoreRate: RUN --arch backup-and-restore --set backup.restore=9h <--restore-rate 1MB/s|>
    needs.data.writeRate: RUN --arch active-passive <--write-rate 900MB/s|>
    needs.data.writePeak: RUN --arch active-passive <--set needs.data.writePeak=9|>
    safeguards: RUN --arch active-active --state stateless <--safeguards|>
    needs.safeguards.waive: RUN --arch active-passive --safeguards false <--waive fencing|>
  study/stack/stackInputs.ts:
    node: run outside.yaml --runs 4 <--mtbf 1d|>
    standby: run server.yaml --method exact <--standby cold|>
    coverage: run server.yaml --method exact <--failover-success 50%|>
    seed: OUTSIDE <--seed 2|>
    warmup: OUTSIDE <--set warmup=1y|>
    dataLossCost: plan stateless.yaml --availability 99% <--data-loss-cost $9000/min|>
    dataValue: plan stateless.yaml --availability 99% <--data-value $9M|>
    needs.dataLossCost: run stateless.yaml --method exact <--data-loss-cost $9000/min|>
    needs.dataValue: run stateless.yaml --method exact <--data-value $9M|>
  planner/advice/explanation/unusedPlanInputs.ts:
    architecture: PLAN --architectures single,active-passive <quorum.yaml|plain.yaml>
    nodes: PLAN PAIR <five.yaml|plain.yaml>
    downtimeCost: PLAN PAIR --downtime-cost $1/h <priced.yaml|plain.yaml>
    replication.mode: PLAN --architectures pilot-light --survive site <--set replication.mode=sync|>
    recovery: "PLAN ONE --survive none <--set 'recovery={declare: 9h}'|>"
    needs.data.writeRate: PLAN PAIR <--write-rate 900MB/s|>
    needs.data.writePeak: PLAN PAIR <--set needs.data.writePeak=9|>
    needs.sites.third: PLAN PAIR <--set needs.sites.third=true|>
    repairContracts: "PLAN ONE --mttr 9h <--set 'repairContracts={gold: {mttr: 1h, price: $1/y}}'|>"
    cascade: "PLAN PAIR <--set 'cascade={power: 4}'|>"
    needs.constraints.cloud: PLAN PAIR <--cloud false|>
    needs.constraints.platforms: PLAN ONE <--platforms patroni|>
    objectives.hours: PLAN ONE --mttr 9h --downtime-cost $900/h <--hours 09:00-17:00|>
    objectives.days: PLAN ONE --mttr 9h <--days 5|>
    standby: PLAN ONE <--standby cold|>
    coverage: PLAN ONE <--failover-success 50%|>
    dataLossCost: PLAN PAIR --state stateless <--data-loss-cost $9000/min|>
    dataValue: PLAN --state stateless <--data-value $9M|>
    needs.immutableCopy: "PLAN ONE <--set 'needs.immutableCopy={price: $900/y}'|>"
    needs.backup.every: PLAN PAIR --state stateless <--backup-every 1h|>
    needs.backup.takes: PLAN PAIR --state stateless <--set needs.backup.takes=9h|>
    service.spares: plan --gpus 16 --mtbf 1y <--spares 5|>
    service.demand: PLAN ONE <--demand 9/s|>
    service.capacityPerNode: PLAN ONE <--capacity-per-node 9/s|>
    needs.services.0.growth: PLAN ONE <--growth 90%|>
    needs.services.0.season: PLAN ONE <--season 3|>
    needs.services.0.peak: PLAN ONE <--peak 3|>
    horizon: PLAN PAIR <--horizon 9y|>
    scope: PLAN ONE <scoped.yaml|plain.yaml>
    partitionClients: PLAN PAIR <--set partitionClients=majority|>
    practices: PLAN ONE <--set 'practices=[on-call]'|>
    calibration: "PLAN ONE <--set 'calibration={outageRate: 100}'|>"
    slo: PLAN ONE <--set slo=99.99%|>
    drill: "PLAN ONE <--set 'drill={platform: etcd, fault: kill}'|>"
    experiment: "PLAN ONE <--set 'experiment={faults: [{at: 1min, kind: kill, target: primary}]}'|>"
  planner/stack/unusedStackPlanInputs.ts:
    needs.sites.third: plan single.yaml --availability 99% <--set needs.sites.third=true|>
    needs.constraints.architectures: OUTSIDE <--architectures quorum|>
    needs.constraints.platforms: OUTSIDE <--platforms patroni|>
    needs.constraints.automaticSiteFailover: OUTSIDE <--set needs.constraints.automaticSiteFailover=true|>
    needs.safeguards.required: OUTSIDE <--set needs.safeguards.required=true|>
    needs.safeguards.waive: OUTSIDE <--waive fencing|>
    standby: OUTSIDE <--standby cold|>
    needs.immutableCopy: "plan single.yaml --availability 99% <--set 'needs.immutableCopy={price: $900/y}'|>"
    horizon: plan single.yaml --availability 99% <--horizon 9y|>
    slo: OUTSIDE <--set slo=99.99%|>
  planner/sizing/capacity/unusedSizingInputs.ts:
    nodes: LOAD <--nodes 5|>
    objectives.hours: LOAD <--hours 09:00-17:00|>
    objectives.days: LOAD <--days 5|>
    prices.server: capacity pool.yaml <--server-price $90k|>
  planner/sizing/purchase/unusedPurchaseInputs.ts:
    purchase.delivery: LOAD <--delivery 40w|>
    purchase.orderEvery: capacity vms.csv <--order-every quarter|>
    purchase.powerPrice: capacity vms.csv <--power-price $3|>
    purchase.owned: capacity no-hosts.csv --host cores=32,memory=256GB,price=$9k <--owned all|>
    purchase.storage: capacity two.csv <--storage raid6|>
    prices.server: capacity vms.csv --host cores=32,memory=256GB,price=$9k <--server-price $90k|>
    prices.instance: capacity vms.csv --host cores=32,memory=256GB,price=$9k --set prices=cloud <--set prices.instance=$9/h|>
    standby: capacity vms.csv <--standby cold|>
    backup.in: capacity vms.csv <--backup-in off-site|>
    downtimeCost: capacity two.csv <--downtime-cost $9000/h|>
  planner/recovery/recoveryWarnings.ts:
    needs.siteLossEvery: SITE <--site-loss-every 9y|>
    needs.safeguards.waive: SITE <--waive backup|>
    needs.data.restoreRate: SITE --restores restores.csv <--restore-rate 1MB/s|>
    ransomware.restore: plan vms.csv --survive ransomware <--set ransomware.restore=90d|>
    needs.immutableCopy: SITE <--set needs.immutableCopy.price=$900/y|>
    needs.data.link: plan vms.csv --survive ransomware <--set needs.data.link=1Mbit/s|>
    recovery.place: plan vms.csv --survive ransomware <--set recovery.place=cloud|>
    mttr: SITE <--mttr 9d|>
  planner/recovery/inventoryTiers.ts:
    needs.data.size: SITE <--data-size 900TB|>
    downtimeCost: SITE --tiers priced-tiers.csv <--downtime-cost $9000/h|>
  planner/applications/applicationTiers.ts:
    downtimeCost: plan applications.csv <--downtime-cost $9000/h|>
  jobs/plan/inventoryPlan.ts:
    needs.data.restoreRate: plan vms.csv --growth 10% <--restore-rate 1MB/s|>

# Questions for which a reason suspects an input that does change the answer.
refuted:
  replication.mode: PLAN PAIR --survive site --rpo 1h <sync.yaml|plain.yaml>
  needs.backup.every: PLAN --architectures backup-and-restore <--backup-every 1h|>
  needs.backup.takes: PLAN --architectures backup-and-restore <--set needs.backup.takes=9h|>
  recovery.strategy: RUN --arch active-passive --survive site <--recovery-strategy pilot-light|>
  prices.instance: capacity vms.csv --host cores=32,memory=256GB,price=$9k <--set prices.instance=$9/h|>
  recovery.place: RUN --arch single --recovery-strategy restore --survive site <--set recovery.place=second-site|>
