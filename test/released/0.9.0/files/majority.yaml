title: Do three writers survive a server that has lost its network?
architecture: active-active
nodes: 3
state: stateful
sites: [{name: a, kind: zone, nodes: 1}, {name: b, kind: zone, nodes: 1}, {name: c, kind: zone, nodes: 1}]
quorum: {policy: majority, majorityWrites: true}
experiment:
  faults: [{at: 1min, kind: partition, target: node-1, unplugged: true, for: 1min}]
