# By a pattern of keys, what a scenario needs for them to apply. The first match is added to a pair of nodes that fail so
# often that a short run takes every path. A null removes a key.
^(mtbf|node\.mt|gpus): {node: null, mttr: null, architecture: training, nodes: null}
^service\.need: {architecture: active-active, nodes: 4}
^network\.link\.: {network: {racks: [{name: a, nodes: 1}, {name: b, nodes: 1}], link: {mtbf: 9d}}}
^downtimeCost\.after: {downtimeCost: {flat: $1/h}}
^service\.spares: {architecture: n+m, nodes: 6}
^(service|cascade): {architecture: active-active, nodes: 4, service: &load {demand: 250/s, capacityPerNode: 100/s}}
failures\.hardware\.every: {node: {failures: {hardware: {}}}}
failures\.hardware\.recovery\.0: {node: {failures: {hardware: {mtbf: 9d, recovery: [{restart: 1min}]}}}}
failures\.hardware\.recovery\.: {node: {failures: {hardware: {mtbf: 9d, recovery: {restart: 1min}}}}}
failures\.hardware\.parts: {node: {failures: {hardware: {mtbf: 9d, parts: {count: 3}}}}}
failures\.hardware\.class: {objectives: {rto: {node: 1min}}}
failures\.hardware\.mttrIsOutage: {architecture: single, nodes: 1}
^repairContracts: {mttr: null, repairContract: a, repairContracts: {a: {price: $900/y}}, workingHours: {}}
^size: {prices: cloud, size: {cores: 4, memory: 16GB}}
^standby: {standby: {latent: 50%}}
^pods\.spread:
  architecture: orchestrated
  nodes: 4
  pods: {count: 4, perNode: 3, need: 2}
  sites: [{name: a, kind: zone, nodes: 2, mtbf: 9d}, {name: b, kind: zone, nodes: 2}]
^pods\.reserve: {architecture: orchestrated, nodes: 4, pods: {perNode: 3}}
^pods\.minAvailable: {architecture: orchestrated, nodes: 4, pods: {count: 8, perNode: 2, need: 3}, maintenance: [{kind: patching, atOnce: 3}]}
^pods: {architecture: orchestrated, nodes: 4, pods: {count: 6, perNode: 3, need: 3}}
^commonCause: {commonCause: {every: 9d}}
^(backup\.(immutable|retention|dailyChange)|ransomware|data(Value|Loss)|needs\.(immutable|dataValue)): {ransomware: {every: 90d}, backup: {}}
^silentCorruption: {silentCorruption: {every: 90d}, backup: {}}
^(corruption|backup\.snapshots): {corruption: {every: 30d}}
^backup\.logs\.: {architecture: backup-and-restore, nodes: 1, backup: {logs: {every: 5min}}}
^(backup|dataSize): {architecture: backup-and-restore, nodes: 1}
^autoscaling: {architecture: active-active, nodes: 3, autoscaling: {capacityError: 30%}}
^operator: {operator: {error: 50%}}
^network\.loss\.(good|bad|to): {detection: &beat {heartbeat: {every: 1s, misses: 5}}, network: {loss: {good: 1%, bad: 10%, toBad: 0.01%, toGood: 50%}}}
^network\.jitter: {detection: *beat, network: {latency: 1s}}
^network\.(loss|latency): {detection: *beat, network: {loss: {share: 1%, burst: 1.07}, latency: 1ms}}
^quorum\.(twoNode|waitForAll|auto): {network: &pair {racks: [{name: a, nodes: 1}, {name: b, nodes: 1}], partitions: [{kind: split, between: [a, b], mtbf: 9d}]}, quorum: {policy: votequorum}}
^quorum\.(last|allow): {nodes: 5, quorum: {policy: votequorum, lastManStanding: true}}
# In a pair, both algorithms give the device one vote.
^quorum\.device(\.algorithm)?$: {nodes: 4, quorum: {policy: votequorum, device: {algorithm: ffsplit, mtbf: 9d}}}
^quorum\.device: {network: *pair, quorum: {policy: votequorum, device: {algorithm: ffsplit, mtbf: 9d}}}
^quorum\.(stab|redundancy): {architecture: quorum, nodes: 3, quorum: {policy: autopilot}}
^quorum\.witness: {network: *pair, quorum: {witness: {mtbf: 9d}}}
^fencing\.watchdog: {network: *pair, quorum: {witness: node}, fencing: {watchdog: 5s}}
^fencing: {network: *pair, quorum: {policy: none}, fencing: {success: 60%, attempts: 2}}
^network\.partitions\.0\.kind: {nodes: 5, architecture: quorum, network: {partitions: [{kind: one, mtbf: 9d}]}}
^(network|quorum):
  nodes: 3
  network:
    racks: [{name: a, nodes: 1}, {name: b, nodes: 2}]
    links: [{between: [a, b], mtbf: 9d}]
    partitions: [{kind: split, between: [a, b], mtbf: 9d}]
    switch: {mtbf: 30d}
    nic: {mtbf: 30d}
^sites: {sites: &sites [{name: a, kind: region, nodes: 1, mtbf: 30d}, {name: b, kind: region, nodes: 1, mtbf: 30d}]}
^recovery\.steps\.0\.(size|rate): {architecture: pilot-light, sites: *sites, recovery: {steps: [{name: restore, size: 1TB, rate: 50MB/s}]}}
^recovery\.strategy: {}
^recovery\.(place|lead): {recovery: {strategy: restore, place: new-hardware}}
^recovery\.declareBy:
  architecture: warm-standby
  sites: [{name: a, kind: region, nodes: 1, mtbf: 30d}, {name: b, kind: region, nodes: 1}, {name: c, kind: region, nodes: 0, mtbf: 1d}]
  recovery: {declare: automatic, thirdSite: c}
^recovery: {architecture: pilot-light, sites: *sites, recovery: {steps: [{name: scaleUp, success: 60%}], tests: {every: 90d}}}
^storage\.head: {storage: {kind: nas, head: {mtbf: 9d}}}
^storage\.zoneAware:
  nodes: 6
  sites: [{name: a, kind: zone, nodes: 2, mtbf: 9d}, {name: b, kind: zone, nodes: 2}, {name: c, kind: zone, nodes: 2}]
  storage: {kind: ceph, in: nodes}
^storage\.down: {storage: {kind: ceph, down: {every: 5d, lasts: 9h}}}
^storage: {storage: {kind: ceph, mtbf: 5d, rebuild: 2d, down: {every: 5d, lasts: 9h}}}
^volume: {volume: {kind: san}}
^replication\.(writes|link|burst|loss): {replication: {mode: async, writes: 10MB/s, link: 50MB/s, burst: 1GB, distance: 900km}}
^replication\.(lag|loss|maxLag): {replication: {mode: async}}
^replication\.line: {sites: *sites, replication: {mode: async, distance: 900km, line: {kind: fibre, mtbf: 9d}}}
^replication\.(distance|writeWithin): {replication: {mode: sync, distance: 900km, writeWithin: 3s}}
^replication: {replication: {mode: sync}}
^disruptions\.0\.perNode: {disruptions: [{kind: power, every: 9d}]}
^disruptions: {disruptions: [{kind: release, every: 9d, rollout: canary}]}
^stalls\.kind: {platform: {name: keepalived}, stalls: {every: 2d, lasts: 9s}}
^stalls: {stalls: {every: 2d, lasts: 9s}}
^maintenance\.0\.window: {maintenance: [{kind: standstill, every: 30d, takes: 20min}]}
^maintenance: {nodes: 4, maintenance: [{kind: patching}]}
^checkpoints\.stall: {architecture: training, nodes: 4, checkpoints: {asynchronous: true, takes: 5min}}
^(checkpoints|stragglers): {architecture: training, nodes: 4, stragglers: {every: 9d}}
^stream: {architecture: active-active, nodes: 4, service: *load}
^batch: {batch: {every: 5d, takes: 6h, deadline: 10h}}
^requests: {architecture: active-active, nodes: 4, service: {demand: 295/s, capacityPerNode: 100/s}, requests: {timeout: 1s, retries: 3, warmup: {share: 50%, for: 9s}}}
^pattern:
  architecture: active-active
  nodes: 4
  service: *load
  pattern: {hours: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1], months: [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]}
^(scope|changes|practices|calibration): {environment: datacenter}
^(objectives\.rtoAt|platform): {platform: {name: keepalived}}
^objectives\.(hours|days|rtoFrom|covers|compliance): {objectives: {availability: 99%, rto: 1min}, environment: datacenter}
^slo: {node: null, mttr: null, slo: {target: 99.99%}}
^downtimeCost\.:
  downtimeCost:
    flat: $1/h
    busy: {costs: $900/h, hours: 8}
    revenue: {of: $900/h, lost: 50%}
    staff: {people: 9, each: $40/h, idle: 50%}
    orders: {rate: 1/s, value: $9, lost: 50%}
^slaCredit: {slaCredit: {fee: $900/month, below: {99.9%: 1%}}}
^needs\.data\.: {recovery: {strategy: restore}, backup: {logs: 5min}}
^needs\.services: {needs: {services: [*load]}}
^stack\.pools\.p\.dataLoss:
  stack: {pools: {p: {hosts: 3, dataLoss: {node: 1min}}}, services: {a: {pool: p}}}
^stack\.(pools|services\.a\.(cores|memory|priority|replicas|perHost|pin|need|spread|minAv|restart)):
  stack: {pools: {p: {hosts: 3, cores: 8, memory: 64GB}}, services: {a: {pool: p, cores: 1, memory: 2GB, replicas: 2}, b: {pool: p, cores: 1, memory: 2GB}}}
^stack\.services\.a\.dependsOn\.0\.(failover|need|atLeast):
  stack: {services: {a: {dependsOn: [{anyOf: [b, c], failover: 1min}]}, b: {availability: 99%}, c: {availability: 99%}}}
^stack\.services\.a\.dependsOn\.0\.takesDown: {stack: {services: {a: {availability: 99%, dependsOn: [{name: b, soft: true}]}, b: {availability: 99%}}}}
^stack\.services\.a\.(availability|outage|isStorage): {stack: {services: {a: {availability: 99%}}}}
^stack:
  stack:
    sites: [{name: z, kind: zone, mtbf: 30d}, {name: y, kind: zone}]
    services: {a: {architecture: active-passive, in: [z, y], dependsOn: [{name: b}], objectives: {rto: 1min, availability: 99%}}, b: {availability: 99%}}
