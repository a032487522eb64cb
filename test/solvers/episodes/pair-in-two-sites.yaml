# Much of its downtime comes from a second failure during the long rebuild of a site, which short simulations miss.
architecture: active-passive
nodes: 2
sites:
  - {name: first site, kind: site, inside: [{name: facility of first site, kind: zone, nodes: 1}]}
  - {name: second site, kind: site, inside: [{name: facility of second site, kind: zone, nodes: 1}]}
replication: {mode: async}
repairContract: four-hour
failover: {lognormal: {mean: 15s, sigma: 0.5}}
quorum: {policy: majority, witness: {kind: cloud}, stop: immediate}
