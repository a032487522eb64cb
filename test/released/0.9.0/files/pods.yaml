title: What does a zone cost where six pods stand in three?
architecture: orchestrated
nodes: 3
state: stateless
platform: {name: kubernetes, settings: {toleration: 30s}}
pods: {count: 6, perNode: 3, need: 5}
autoscaling: {launch: 3min}
sites: [{name: a, kind: zone, nodes: 1}, {name: b, kind: zone, nodes: 1}, {name: c, kind: zone, nodes: 1}]
