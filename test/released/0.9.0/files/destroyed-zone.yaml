title: Does a pair survive a fire in one zone?
architecture: active-passive
sites: [{name: a, kind: zone, nodes: 1}, {name: b, kind: zone, nodes: 1}, {name: c, kind: zone, nodes: 0}]
quorum: {policy: votequorum, device: {algorithm: ffsplit, in: c}}
replication: {mode: sync}
experiment:
  lasts: 1h
  faults: [{at: 10s, kind: zoneDown, target: "zone:a", destroys: true}]
