title: Keys that 0.3.0 named mtbf and mttr
architecture: active-passive
node: {failures: {hardware: {mtbf: 10y, mttr: 8h, mttrIsOutage: false}}}
platform: {name: repmgr, settings: {failover: manual, switchover: false}}
repairContracts: {gold: {mttr: 6h, hours: around the clock, price: $1500/y}}
repairContract: gold
operator: {error: 2%, mttr: 15min}
commonCause: {every: 20y, mttr: 2h}
network:
  racks: [{name: a, nodes: 1}, {name: b, nodes: 1}]
  links: [{between: [a, b], mtbf: 1y, mttr: 4h}]
  switch: {mtbf: 10y, mttr: 4h}
  nic: {mtbf: 20y, mttr: 4h}
  partitions: {kind: one, mtbf: 2y, mttr: 10min}
quorum: {policy: majority, witness: {kind: cloud, mtbf: 1y, mttr: 1h}}
fencing: yes
objectives: {rto: 48h, covers: cluster}
