title: How long is the shop gone when its region is?
architecture: pilot-light
nodes: 6
service: {need: 2}
sites: [{name: Frankfurt, kind: region, nodes: 3}, {name: Dublin, kind: region, nodes: 3}]
recovery: {tests: {every: 90d}}
volume: {kind: san, detach: 5s, attach: 15s}
objectives: {rto: 2h}
