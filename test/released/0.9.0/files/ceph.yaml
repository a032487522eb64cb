title: Does Ceph keep a copy in each zone?
architecture: n+1
nodes: 3
sites: [{name: a, kind: zone, nodes: 1}, {name: b, kind: zone, nodes: 1}, {name: c, kind: zone, nodes: 1}]
storage: {kind: ceph, in: nodes, zoneAware: true}
